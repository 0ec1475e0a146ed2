# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
#
# crashlib.sh - what the tests of tests/crash/operations share

daemon_of() {	# daemon_of POINT[:N]
	sed -n "s/^\tX(${1%:*}, \([a-z]*\), .*/\1/p" "$TREE/base/fault.h"
}

arm() {	# arm POINT[:N] NODE...
	local node
	for node in "${@:2}"; do
		on "$node" sh -c "rm -f /run/vxha/fault.hit /run/vxha/vxclustd.aborts; echo ${1/:/ } >/run/vxha/fault" || return 1
	done
}

# Sets STOPPED to the node whose daemon has reached the point, and disarms the others.
has_stopped() {	# has_stopped NODE...
	local node other
	for node; do
		on "$node" test -e /run/vxha/fault.hit || continue
		# shellcheck disable=SC2034 # for the tests
		STOPPED=$node
		for other; do
			on "$other" rm -f /run/vxha/fault
		done
		return 0
	done
	return 1
}

command_begin() {	# command_begin NODE COMMAND...
	rm -f "$WORK/status"
	{
		local status=0
		on "$@" >"$WORK/said" 2>&1 </dev/null || status=$?
		echo "$status" >"$WORK/status"
	} &
}

command_has_ended() {
	[ -s "$WORK/status" ] && cat "$WORK/said" "$WORK/status"
}

command_has_succeeded() {
	[ "$(cat "$WORK/status")" = 0 ]
}

no_black_box() {
	local node
	for node in $NODES; do
		on "$node" sh -c '! ls /var/lib/vxha/*.blackbox' || return 1
	done
}

# Runs row() for each argument. Without one, it runs the rows of CI whose operation matches.
rows_run() {	# rows_run REGEX [ROW...]
	local rows=("${@:2}") words began
	[ $# -gt 1 ] || mapfile -t rows < <(sed -nE "/^($1)\t/s/[[:space:]]+check\$//p" "$TREE/tests/crash/operations")
	for words in "${rows[@]}"; do
		began=$SECONDS OUTCOME=-
		read -ra words <<<"$words"
		echo "# ---- ${words[*]}"
		row "${words[@]}"
		sed 's/^/# the utility said: /' "$WORK/said"
		printf '# row: %-9s %-13s %-9s %-12s %4s s\n' "${words[@]}" "$OUTCOME" $((SECONDS - began))
	done
}
