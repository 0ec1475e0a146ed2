# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=sh
#
# lib.sh - lets a pcs script of the examples reach the cluster in one change, or not at all
#
# After "begin", pcs edits a copy of the configuration. "commit" sends the difference to the cluster.
# With CIB=FILE, that file takes the place of the cluster.

begin() {
	draft=$(mktemp -d)
	trap 'rm -rf "$draft"' EXIT
	trap 'exit 130' INT TERM HUP
	if [ -n "${CIB:-}" ]; then cat "$CIB"; else cibadmin --query; fi >"$draft/old.xml"
	cp "$draft/old.xml" "$draft/new.xml"
}

pcs() {
	command pcs -f "$draft/new.xml" "$@"
}

commit() {
	if [ -n "${CIB:-}" ]; then
		cp "$draft/new.xml" "$CIB"
	else
		command pcs cluster cib-push "$draft/new.xml" diff-against="$draft/old.xml"
	fi
}
