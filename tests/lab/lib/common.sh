# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
#
# common.sh - what all scripts of the lab share

fatal() {
	echo "lab: $*" >&2
	exit 1
}

# slack_of STATE-DIRECTORY: the seconds that a wait in that lab gets in addition for its token; 0 if it is not up.
slack_of() {
	local LAB_SLACK=0

	# shellcheck disable=SC1091
	[ ! -e "$1/conf" ] || . "$1/conf"
	echo "$LAB_SLACK"
}

# poll SECONDS PID COMMAND...: tries COMMAND until it is true. Gives up after SECONDS or when process PID (or - for none)
# is gone.
poll() {
	local deadline=$((SECONDS + $1)) pid=$2 tries=0
	shift 2

	until "$@"; do
		[ "$SECONDS" -lt "$deadline" ] || return 1
		[ "$pid" = - ] || kill -0 "$pid" 2>/dev/null || return 1
		pause_after $((tries += 1))
	done
}

# pause_after TRIES: each try takes CPU time from the nodes, so a long wait tries less often.
pause_after() {
	local pauses=(0.1 0.1 0.2 0.3 0.4 0.5 0.7)

	sleep "${pauses[$1 - 1]:-1}"
}

# Prints the node that has that disk inside, and nothing for a shared disk. It needs the lab's conf.
host_of_disk() {
	[[ $1 == d[0-9]* && $LAB_DISKS != 0 ]] || echo "${1%%[0-9]*}"
}
