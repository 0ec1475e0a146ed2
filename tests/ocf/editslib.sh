# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=sh
#
# editslib.sh - the two lists of the parameters that restart a resource. Each function prints the names with blanks between them.

restarting_in_manual_page() {	# restarting_in_manual_page TREE AGENT
	sed -n "/^.Sh EDITS/,/^.Sh F/s/^.It Xr ocf_vxha_$2 7 Ta //p" "$1/man/ocf_vxha_vxclust.7" | sed 's/Ic //; s/ , / /g'
}

restarting_in_guide() {	# restarting_in_guide TREE AGENT
	sed -n "/^| agent | parameters that restart it |/,/^\$/s/^| .$2. | \(.*\) |\$/\1/p" "$1/docs/pacemaker.md" | tr -d '`,'
}
