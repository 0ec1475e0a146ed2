# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=sh
#
# examplelib.sh - loads a directory of crm-examples with the parameters of its page, and plays its drill
# shellcheck source=tests/ocf/simulate.sh
. "${0%/*}/simulate.sh"

for program in pcs crm crm_simulate fence_scsi fence_mpath fence_sbd fence_ipmilan fence_apc; do
	command -v $program >/dev/null || { skip "the examples" "$program is not installed (make deps)"; exit 77; }
done
install_agents || { skip "the examples" "the agents cannot be mounted"; exit 77; }

# Runs one transition, whatever its actions are.
settles() {
	crm_simulate -x "$cib" -S -O "$work/next.xml" --quorum true "$@" >"$work/played" && mv "$work/next.xml" "$cib"
}

# new_cluster COUNT: saves so many running nodes as the base bare-COUNT, and with a fence device as fenced-COUNT.
new_cluster() {
	cibadmin --empty | sed "s|<nodes/>|<nodes>$(seq "$1" | sed 's|.*|<node id="&" uname="n&"/>|' | tr -d '\n')</nodes>|" >"$cib"
	# shellcheck disable=SC2046 # a list of options
	settles $(seq -f '--node-up n%g' "$1") && cp "$cib" "$work/bare-$1.xml" &&
		cibadmin --create --scope resources --xml-text '<primitive id="fence" class="stonith" type="fence_vxlab"/>' &&
		settles && cp "$cib" "$work/fenced-$1.xml"
}

page_parameters() {
	sed -n 's/^    n1# export /export /p' "$examples/$1/README.md"
}

# load TOOL NAME [PARAMETER-TO-LEAVE-OUT]
load() (
	eval "$(page_parameters "$2")"
	unset CIB_file ${3:+"$3"}
	cd "$examples/$2" || exit
	if [ "$1" = pcs ]; then CIB=$cib sh "$2.pcs.sh"; else CIB=$cib sh ../load-crm.sh "$2.crm"; fi </dev/null
)

needs_each_parameter() {
	before=$(cat "$cib")
	for parameter in $(page_parameters "$2" | sed 's/^export //; s/=.*//'); do
		! load "$1" "$2" "$parameter" 2>"$work/refusal" && grep -q " $parameter: " "$work/refusal" &&
			[ "$(cat "$cib")" = "$before" ] && continue
		echo "the example does not refuse to load without $parameter"
		return 1
	done
}

# These warnings are no fault of an example:
# - pcs finds no systemd, and cannot check node names in a file.
# - pcs 0.12 lets the agents look for devices, networks and programs, and indents what they report.
# - crmsh 5 does not know the meta attribute "provides", and needs sudo to read no-quorum-policy.
loads_without_warning() {
	load "$@" >"$work/loaded" 2>&1 || { cat "$work/loaded"; return 1; }
	! grep -vE -e 'detect init system|Validation for node existence' -e 'using the resource agent itself|result from agent|^  ' \
		-e "unknown attribute 'provides'|DLM cluster best practice" "$work/loaded" | grep -iE 'warning|deprecat|error'
}

# Pacemaker may choose other nodes than the page shows.
shows_as_on_page() {
	crm_mon -1 | squeeze | sed 's/ n[0-9]/ NODE/g' >"$work/status"
	grep '^       *\* ' "$examples/$1/README.md" | squeeze | sed 's/ n[0-9]/ NODE/g' >"$work/expected"
	[ -s "$work/expected" ] && ! grep -vxFf "$work/status" "$work/expected" && return
	cat "$work/status"
	return 1
}

# value XPATH
value() {
	xmllint --xpath "string($1)" "$cib"
}

# R52: vxdctl check would find nothing in the constraints and parameters.
is_complete() {
	"$tree/build/bin/vxclustadm" settings pacemaker | jq -e '.state == "running" and
		([.missing[]?, (.resources[]? | .faults[]?, .unknown[]?)] | debug | length == 0)' >/dev/null
}

# passes TOOL NAME BASE DRILL...
passes() {
	cp "$work/$3.xml" "$cib" && needs_each_parameter "$1" "$2" && loads_without_warning "$1" "$2" &&
		settles && crm_verify -x "$cib" && cp "$cib" "$work/$2.xml" && shows_as_on_page "$2" && is_complete || return
	xmllint --xpath '//configuration//nvpair' "$cib" | sed 's/ id="[^"]*"//' | sort >"$work/$2.$1"
	[ "$1" = pcs ] || diff "$work/$2.pcs" "$work/$2.crm" || return
	shift 3
	"$@"
}

# example NAME BASE WHAT DRILL...: both tools must set the same values. The running example is saved as the base NAME.
example() {
	name=$1 base=$2 effect=$3
	shift 3
	for tool in pcs crm; do
		check "$tool, $name: $effect" passes $tool "$name" "$base" "$@"
	done
}

node_of() {
	crm_resource --resource "$1" --locate --quiet
}

# prefers RESOURCE NODE: weakly, so that only the stickiness of the example keeps the resource from moving there.
prefers() {
	cibadmin --create --scope constraints --xml-text "<rsc_location id=\"preference\" rsc=\"$1\" node=\"$2\" score=\"5\"/>"
}

# fails_over RESOURCE...: they start in this order on one other node after the fencing, and stay there.
fails_over() {
	from=$(node_of "$1") && settles --node-fail "$from" && to=$(node_of "$1") &&
		in_order "fence $from $(printf ", %s start on $to" "$@")" &&
		prefers "$1" "$from" && settles --node-up "$from" && equal "node after the return" "$(node_of "$1")" "$to"
}
