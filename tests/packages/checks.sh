# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
#
# checks.sh - the assertions of the package and ublk tests. Each prints "ok - ..." or "not ok - ..." with the command's output.

# check WHAT COMMAND...: the status is that of the command.
check() {
	local what=$1 log status=0
	shift

	log=$(mktemp) # not a pipe, which a started daemon could keep open
	"$@" >"$log" 2>&1 || status=$?
	if [ "$status" = 0 ]; then
		echo "ok - $what"
	else
		echo "not ok - $what"
		tail -n 40 "$log" | sed 's/^/#   /'
	fi
	rm -f "$log"
	return "$status"
}

# prints TEXT COMMAND...: the command succeeds and prints exactly this.
prints() {
	local output

	output=$("${@:2}") && diff <(echo "$1") <(echo "$output")
}

# refuses REGEX COMMAND...: the command fails and says this.
refuses() {
	local output status=0

	output=$("${@:2}" 2>&1) || status=$?
	echo "$output"
	[ "$status" != 0 ] && grep -Eq -e "$1" <<<"$output"
}

# eventually COMMAND...: the command succeeds within EVENTUALLY_S seconds, by default a minute.
eventually() {
	local deadline=$((SECONDS + ${EVENTUALLY_S:-60}))

	until "$@"; do
		[ "$SECONDS" -lt "$deadline" ] || return 1
		sleep "${EVENTUALLY_PAUSE_S:-0.2}"
	done
}

# Lists the files below a directory with their modes, but for what the package tools add or compress.
list_files() {
	find "$1" ! -type d -printf '%P %M %l\n' | sed 's/\.gz / /' |
		grep -vE '^usr/(share/doc/[^/]*/(copyright|changelog)|share/licenses/|share/lintian/|lib/\.build-id/)' | sort
}
