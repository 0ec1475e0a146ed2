# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
#
# tell.sh - how `tests/story/faults` tells the story (words.sh), and the list of its checks
#
# A check is a line of step-N.sh or story.sh that says prove, await, typed or refused. Its name is its
# text as it stands there: 'node $n says enabled,shared'. What mistake() checks counts for each of its
# calls: 'vxdisk setup d4: the reason is told'.
#
#	checks_read			fills CHECKS (FILE|TEXT), CHECK_WORD by them, and CHECK_AT by FILE:LINE
#	SEEN				folder: what the story leaves there for who watches it
#	hook "check" COMMAND...		right before that check is made
# shellcheck disable=SC2034,SC2154

declare -A CHECK_AT CHECK_WORD
CHECKS=()
PATIENCE=${PATIENCE:-25}
TRICK=''

checks_read() {
	local file line at function
	local -A mistakes=() parts=()
	for file in "$TREE"/tests/story/story.sh "$TREE"/tests/story/step-{1,2,3,4,5,6,7,8,9,10,11}.sh; do
		at=0 function=''
		while IFS= read -r line; do
			at=$((at + 1))
			case $line in
			[a-z]*'() {'*) function=${line%%(*} ;;
			esac
			check_read "${file##*/}" "$at" "$line"
		done <"$file"
	done
	for at in "${!mistakes[@]}"; do
		for line in "${!parts[@]}"; do
			check_add "${at%%:*}" "${mistakes[$at]}: $line" "${parts[$line]}"
		done
	done
}

check_read() {	# check_read FILE NUMBER LINE
	local word rest text
	[[ $3 =~ ^[[:space:]]*(prove|await|typed|refused|mistake)[[:space:]]+(.*)$ ]] || return 0
	word=${BASH_REMATCH[1]} rest=${BASH_REMATCH[2]}
	[ "$word" = prove ] || rest=${rest#* } # limit or node
	[[ $rest =~ ^\"([^\"]*)\" ]] || return 0
	text=${BASH_REMATCH[1]}
	if [ "$word" = mistake ]; then
		mistakes[$1:$2]=$text
	elif [ "$function" = mistake ]; then
		[ "$word" != refused ] || text="must be refused"
		parts[$text]=$word
	else
		check_add "$1" "$text" "$word"
	fi
	CHECK_AT[$1:$2]=$text
}

check_add() {	# check_add FILE TEXT WORD
	[ -z "${CHECK_WORD["$1|$2"]:-}" ] || return 0
	CHECK_WORD["$1|$2"]=$3
	CHECKS+=("$1|$2")
}

# check_find STEP TEXT: its key, FILE|TEXT; the step's own file counts first.
check_find() {
	local file
	for file in "step-$1.sh" story.sh step-6.sh; do
		if [ -n "${CHECK_WORD["$file|$2"]:-}" ]; then
			echo "$file|$2"
			return 0
		fi
	done
	return 1
}

# Sets CHECK to the key of the check that is being made: the innermost line of the story that is one.
check_now() {
	local i at text
	for ((i = 1; i < ${#BASH_SOURCE[@]}; i++)); do
		at=${BASH_SOURCE[i]##*/}:${BASH_LINENO[i - 1]}
		text=${CHECK_AT[$at]:-}
		[ -n "$text" ] && break
	done
	if [ "${FUNCNAME[i]}" = mistake ]; then
		at=${BASH_SOURCE[i + 1]##*/}:${BASH_LINENO[i]}
		text="${CHECK_AT[$at]}: $text"
	fi
	CHECK="${at%%:*}|$text"
	echo "$CHECK" >"$SEEN/now"
	if [ "$CHECK" = "${HOOK_CHECK:-}" ]; then
		HOOK_CHECK=''
		"${HOOK[@]}"
	fi
}

hook() {
	HOOK_CHECK=$(check_find "$STEP" "$1") || { echo "no check '$1' in step $STEP"; exit 2; }
	shift
	HOOK=("$@")
}

# ---- for words.sh ----

begins() {
	check_now
	[ -z "$TRICK" ] || [ $# = 1 ] || trick "$@"
}

passes() {
	echo "$CHECK" >>"$SEEN/passed"
	echo "ok - ${CHECK#*|}${2:+ ($2 ms)}"
}

fails() {	# the first check that fails ends the story
	echo "$CHECK" >"$SEEN/failed"
	printf 'FAILS - %s\n%s: %s\n' "$CHECK" "$1" "$2"
	exit 3
}

say() {
	:
}

show() {
	printf '%s\n' "$@"
}

picture() {
	:
}

# The check is made once with a program that does the opposite of what it should: refuses, or accepts without a deed.
trick() {	# trick typed|refused NODE COMMAND: did the check fail?
	local program=${3#cd /tmp && } wrong=0 status=0 verdict=seen
	! grep -qF -e " $2 $CHECK" "$SEEN/tricked" 2>/dev/null || return 0
	[ "$1" = refused ] || wrong=1
	wrap "$2" "${program%% *}" "[ -n \"\${STORY_TYPED:-}\" ] || exec \"\$real\" \"\$@\"
		echo 'broken on purpose'; exit $wrong"
	(TRICK='' && "$1" "$2" "export STORY_TYPED=1; $3") >/dev/null 2>&1 || status=$?
	[ "$status" = 3 ] && [ "$(cat "$SEEN/failed")" = "$CHECK" ] || verdict=unnoticed
	echo "$verdict $2 $CHECK" >>"$SEEN/tricked"
	undo_all
	rm -f "$SEEN/undo" "$SEEN/failed"
}

not() {
	! "$@"
}
