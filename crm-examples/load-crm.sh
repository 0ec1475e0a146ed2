#!/bin/sh
# SPDX-License-Identifier: GPL-2.0-or-later
#
# load-crm.sh - loads a crmsh file of the examples in one change, with each @NAME@ replaced by the variable NAME
#
#   NAME=VALUE... sh load-crm.sh FILE
#
# With CIB=FILE, that file takes the place of the cluster.
set -eu
[ $# = 1 ] || { echo "usage: NAME=VALUE... sh load-crm.sh FILE" >&2; exit 2; }

filled=$(mktemp)
trap 'rm -f "$filled"' EXIT
trap 'exit 130' INT TERM HUP
awk '
function refuse(name, reason) {
	if (!reported[name]++)
		print "load-crm.sh: " name ": " reason >"/dev/stderr"
	failed = 1
}
!/^#/ {
	while (match($0, /@[A-Z][A-Z0-9_]*@/)) {
		name = substr($0, RSTART + 1, RLENGTH - 2)
		if (ENVIRON[name] == "")
			refuse(name, "this parameter is missing; the head of " FILENAME " explains it")
		if (ENVIRON[name] ~ /["\\\n]/)
			refuse(name, "the value must not contain a double quote, a backslash or a newline")
		printf "%s%s", substr($0, 1, RSTART - 1), ENVIRON[name]
		$0 = substr($0, RSTART + RLENGTH)
	}
	print
}
END { exit failed }' "$1" >"$filled"
[ -z "${CIB:-}" ] || export CIB_file="$CIB"
crm configure load update "$filled"
