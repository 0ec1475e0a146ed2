# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034 # the scripts that source this file read the variables
#
# lib.sh - the settings and the helpers that all provisioning scripts share
set -euo pipefail
export LC_ALL=C PATH=$PATH:/usr/sbin:/sbin

PROVISION=$(dirname "$(realpath "${BASH_SOURCE[0]}")")
TREE=$(realpath "$PROVISION/../../..")
SETTINGS=/etc/vxha-lab.conf
SUITE=$(sed -n 's/^VERSION_CODENAME=//p' /etc/os-release)
LOCAL_DISKS=/etc/vxha/disks # With STORAGE=local, a link in it gives each disk its short name.
TARGET=iqn.2025-01.example.vxha-lab:san
# shellcheck source=crm-examples/vagrant/provision/packages.sh
. "$PROVISION/packages.sh"

say() { echo "$*"; }

die() {
	echo "${0##*/} on $HOSTNAME: $*" >&2
	exit 1
}

# Sets the defaults, reads $SETTINGS over them, and checks the result. ../README.md describes each setting.
read_settings() {
	local entry
	STORAGE=san DATA_ADDRESSES=''
	NODES='' QNETD='' PORTALS='' TOOL=pcs FENCE=sbd PCSD=yes SLOW=1 CLUSTER=vxha DEBS=$TREE/build/deb
	# LIO makes a WWID of 36001405 and the 25 digits of the LUN's serial number.
	DISKS=$(printf 'd%s=360014050000000000000000000000d0%s ' 1 1 2 2 3 3 4 4)
	SBD_DISK=3600140500000000000000000000005bd
	[ "$(id -u)" = 0 ] || die "run this script as root."
	[ -r "$SETTINGS" ] || die "$SETTINGS is missing. $TREE/crm-examples/vagrant/README.md shows what it holds."
	# shellcheck source=/dev/null
	. "$SETTINGS"

	NODE_NAMES=() NODE_ADDRESSES=() DISK_NAMES=()
	for entry in $NODES; do
		[[ $entry =~ ^[a-z0-9][a-z0-9-]*=[0-9.]+$ ]] || die "$SETTINGS: \"$entry\" in NODES is not NAME=IPV4-ADDRESS."
		NODE_NAMES+=("${entry%=*}")
		NODE_ADDRESSES+=("${entry#*=}")
	done
	for entry in $DISKS; do
		[[ $entry =~ ^[a-z][a-z0-9]*=[^=]+$ ]] || die "$SETTINGS: \"$entry\" in DISKS is not NAME=WWID or NAME=PATH."
		DISK_NAMES+=("${entry%=*}")
	done
	[ ${#NODE_NAMES[@]} -ge 2 ] || die "$SETTINGS: NODES must name at least two nodes."
	read -ra NODE_DATA_ADDRESSES <<<"$DATA_ADDRESSES"
	case $STORAGE in
	san) [ ${#DISK_NAMES[@]} -ge 3 ] || die "$SETTINGS: DISKS must name at least three disks." ;;
	local) check_local_settings ;;
	*) die "$SETTINGS: STORAGE is \"$STORAGE\"; expected san or local." ;;
	esac
	[[ $TOOL =~ ^(pcs|crm)$ ]] || die "$SETTINGS: TOOL is \"$TOOL\"; expected pcs or crm."
	[[ $FENCE =~ ^(sbd|scsi)$ ]] || die "$SETTINGS: FENCE is \"$FENCE\"; expected sbd or scsi."
	[[ $PCSD =~ ^(yes|no)$ ]] || die "$SETTINGS: PCSD is \"$PCSD\"; expected yes or no."
	[[ $SLOW =~ ^[1-4]$ ]] || die "$SETTINGS: SLOW is \"$SLOW\"; expected a number from 1 to 4."
	! uses_qdevice || [ -n "$QNETD" ] || die "$SETTINGS: an even number of nodes needs a quorum server; set QNETD."

	# After a node is lost, Corosync needs TOKEN_S and CONSENSUS_S to notice, and sbd MSGWAIT_S to be sure that the
	# node has reset itself. sbd distrusts a quorum device that may take longer to decide than the watchdog waits.
	TOKEN_S=$((5 * SLOW))
	CONSENSUS_S=$((6 * SLOW))
	QDEVICE_S=$((5 * SLOW))
	QDEVICE_SYNC_S=$((14 * SLOW))
	WATCHDOG_S=$((15 * SLOW))
	MSGWAIT_S=$((2 * WATCHDOG_S))
	FENCE_TIMEOUT_S=$((2 * MSGWAIT_S))
}

check_local_settings() {
	[[ $DISKS = *=/* ]] || die "$SETTINGS: with STORAGE=local, DISKS must name this machine's disks as NAME=PATH."
	[ "$FENCE" = sbd ] || die "$SETTINGS: with STORAGE=local, FENCE must be sbd."
	[ ${#NODE_DATA_ADDRESSES[@]} = ${#NODE_NAMES[@]} ] || die "$SETTINGS: DATA_ADDRESSES must have one address for each node."
}

is_local() { [ "$STORAGE" = local ]; }

uses_qdevice() { [ $((${#NODE_NAMES[@]} % 2)) = 0 ]; }

# The reservation key of the node with this index, in hexadecimal.
reservation_key() { printf '%x' $((0xa1 + $1)); }

# Sets FENCE_AGENT, FENCE_PARAMETERS and FENCE_META. With STORAGE=local the watchdog fences, and there is no device.
describe_fence_device() {
	local index keys=() devices=("${DISK_NAMES[@]/#//dev/mapper/}")
	if [ "$FENCE" = sbd ]; then
		FENCE_AGENT=fence_sbd
		FENCE_PARAMETERS=(devices=/dev/mapper/sbd "pcmk_host_list=${NODE_NAMES[*]}" "power_timeout=$FENCE_TIMEOUT_S")
		FENCE_META=(failure-timeout=120s)
		return
	fi
	for index in "${!NODE_NAMES[@]}"; do keys+=("${NODE_NAMES[index]}:$(reservation_key "$index")"); done
	# A reservation protects only the disks that are listed, so the spare disks are listed too.
	FENCE_AGENT=fence_mpath
	FENCE_PARAMETERS=("devices=$(IFS=, && echo "${devices[*]}")" "pcmk_host_map=$(IFS=';' && echo "${keys[*]}")"
		pcmk_host_argument=plug pcmk_reboot_action=off pcmk_monitor_action=metadata)
	FENCE_META=(failure-timeout=120s provides=unfencing)
}

# on ADDRESS COMMAND...: runs the command as root on another machine.
on() { ssh -o BatchMode=yes -o ConnectTimeout=$((20 * SLOW)) "root@$1" "${@:2}"; }

# wait_for SECONDS WHAT COMMAND...: repeats the command until it succeeds. SLOW multiplies the time.
wait_for() {
	local limit_s=$(($1 * SLOW)) what=$2 start_s=$SECONDS output
	shift 2
	until output=$("$@" 2>&1); do
		[ $((SECONDS - start_s)) -lt "$limit_s" ] || die "waited $limit_s s for $what.${output:+ Last output: $output}"
		sleep $((2 * SLOW))
	done
}

# update_file PATH [MODE]: gives the file the content of the standard input. Fails if it had that content already.
update_file() {
	local content
	content=$(cat)
	[ ! -e "$1" ] || [ "$content" != "$(<"$1")" ] || return 1
	install -D -m "${2:-644}" /dev/stdin "$1" <<<"$content" || die "cannot write $1."
	say "Wrote $1"
}

write_file() { update_file "$@" || true; }

# update_block PATH: like update_file, for a marked block at the end of a file that has other content too.
update_block() {
	local begin='# begin of vxha lab' end='# end of vxha lab'
	update_file "$1" <<<"$(sed "/^$begin\$/,/^$end\$/d" "$1" && echo "$begin" && cat && echo "$end")"
}

write_block() { update_block "$@" || true; }

# Debian starts a service when its package is installed; Corosync would form a cluster of one node without fencing.
apt_get() (
	local policy=/usr/sbin/policy-rc.d
	if [ ! -e $policy ]; then
		trap 'rm -f $policy' EXIT
		install -m 755 /dev/stdin $policy <<<$'#!/bin/sh\nexit 101'
	fi
	export DEBIAN_FRONTEND=noninteractive
	apt-get -qq update
	apt-get -qq -y -o DPkg::Lock::Timeout=300 --no-install-recommends "$@"
)

# Calls apt only if a package is missing.
install_packages() {
	local installed package missing=()
	installed=$(dpkg-query -W -f '${db:Status-Status}:${Package}\n')
	for package in "$@"; do
		[[ $'\n'$installed$'\n' = *$'\n'installed:$package$'\n'* ]] || missing+=("$package")
	done
	[ ${#missing[@]} != 0 ] || return 0
	say "Installing ${missing[*]}"
	apt_get install "${missing[@]}"
}

# Each change makes systemd reload, which takes long on a slow machine, so these first look whether one is needed.
is_enabled() { [ "$(systemctl is-enabled "$1" 2>/dev/null)" = enabled ]; }

enable_units() {
	local unit missing=()
	for unit in "$@"; do is_enabled "$unit" || missing+=("$unit"); done
	[ ${#missing[@]} = 0 ] || SYSTEMCTL_SKIP_SYSV=1 systemctl --quiet enable "${missing[@]}"
}

disable_unit() { ! is_enabled "$1" || SYSTEMCTL_SKIP_SYSV=1 systemctl --quiet disable "$1"; }

runs_everywhere() { [ "$(crm_resource --locate --resource "$1" | grep -c 'is running on')" = ${#NODE_NAMES[@]} ]; }

all_joined() { [ "$(vxclustadm nidmap | grep -c Joined)" = ${#NODE_NAMES[@]} ]; }
