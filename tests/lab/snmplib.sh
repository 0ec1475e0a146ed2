# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
#
# snmplib.sh - the real snmpd, snmptrapd and vxsnmpd on the loopback interface of a lab node; read it after testlib.sh
#
#	reason=$(snmp_missing) && skip "$reason"	is true, and says why, if a program is missing
#	snmp_start NODE [OPTION...]		starts all three, and waits for current data; the options are for vxsnmpd
#	snmp_get NODE OBJECT			prints a value: vxhaHealth.0, 'vxhaVolumeState."dg1"."vol1"', vxhaNodeState.2
#	snmp_is NODE OBJECT VALUE		the object has that value, such as degraded, true or 2
#	snmp_walk NODE [OBJECT]			prints "OBJECT = VALUE" for each instance below the object, or in the MIB
#	snmp_traps NODE				prints the traps so far, one on each line, with their objects
#	snmp_trapped NODE TRAP [REGEX]		that trap has come, such as vxhaDiskFailed, and its line matches
#	snmp_forget_traps NODE			empties that list
#	snmp_run NODE PROGRAM [OPTION...]	starts snmptrapd, snmpd or vxsnmpd alone
#	snmp_signal NODE PROGRAM SIGNAL		signals it
#
# snmp_is and snmp_trapped ask once: give them to wait_for. The programs end with their node.

SNMP_DIR=/run/snmp-test # in the node
SNMP_AGENT=127.0.0.1:1161
SNMP_RECEIVER=127.0.0.1:1162
# Debian's net-snmp comes without the IETF's base MIBs. The package erlang-snmp has them.
SNMP_BASE_MIBS=$(printf '%s\n' /usr/lib/erlang/lib/snmp-*/mibs | tail -n 1)

snmp_missing() {
	local program

	for program in snmpd snmptrapd snmpget snmpwalk; do
		PATH=$PATH:/usr/sbin command -v "$program" >/dev/null ||
			{ echo "$program is not installed (packages snmp, snmpd and snmptrapd)" && return; }
	done
	[ -e "$SNMP_BASE_MIBS/SNMPv2-SMI.mib" ] || { echo "the base MIBs are not installed (package erlang-snmp)" && return; }
	pkg-config --exists netsnmp-agent || { echo "vxsnmpd is not built (package libsnmp-dev)" && return; }
	return 1
}

snmp_tool() {	# snmp_tool NODE COMMAND...: with the MIB, and without the machine's configuration
	lab run "$1" env MIBDIRS="$SNMP_DIR/mibs" MIBS=SNMPv2-MIB:VXHA-MIB SNMPCONFPATH="$SNMP_DIR/none" \
		SNMP_PERSISTENT_DIR="$SNMP_DIR/state" "${@:2}"
}

snmp_configure() {
	lab run "$1" sh -ec "mkdir -p $SNMP_DIR/mibs $SNMP_DIR/state/cert_indexes; cd $SNMP_DIR
		cp $SNMP_BASE_MIBS/SNMPv2-*.mib /usr/share/snmp/mibs/NET-SNMP-MIB.txt /usr/share/snmp/mibs/VXHA-MIB.txt mibs
		printf '%s\n' 'master agentx' 'rocommunity public 127.0.0.1' 'trap2sink $SNMP_RECEIVER public' >snmpd.conf
		printf '%s\n' 'authCommunity log public' 'format2 %v\\n' >snmptrapd.conf
		: >snmptrapd.log"
}

snmp_run() {
	local node=$1 program=$2 options=()

	case $program in
	snmptrapd) options=(-f -Lo -X -n -OQs -C -c "$SNMP_DIR/snmptrapd.conf" "udp:$SNMP_RECEIVER") ;;
	snmpd) options=(-f -LOw -I '-smux,mteTrigger,mteTriggerConf' -C -c "$SNMP_DIR/snmpd.conf" "udp:$SNMP_AGENT") ;;
	esac
	# shellcheck disable=SC2016 # for the node's shell
	snmp_tool "$node" sh -c 'setsid "$@" </dev/null >>"$0.log" 2>&1 & echo $! >"$0.pid"' \
		"$SNMP_DIR/$program" "$program" "${options[@]}" "${@:3}"
}

snmp_signal() {
	lab run "$1" sh -c "kill -s $3 \$(cat $SNMP_DIR/$2.pid)"
}

snmp_await() {	# snmp_await NODE COMMAND...: prints the logs if the command is not true within a minute
	local deadline=$((SECONDS + 60))

	until "${@:2}" >/dev/null 2>&1; do
		if [ "$SECONDS" -ge "$deadline" ]; then
			"${@:2}"
			lab run "$1" sh -c "tail $SNMP_DIR/*.log"
			return 1
		fi
		sleep 0.2
	done
}

snmp_start() {
	local node=$1

	snmp_configure "$node" &&
		snmp_run "$node" snmptrapd && snmp_await "$node" lab run "$node" grep -q 'NET-SNMP version' "$SNMP_DIR/snmptrapd.log" &&
		snmp_run "$node" snmpd && snmp_await "$node" lab run "$node" test -S /var/agentx/master &&
		snmp_run "$node" vxsnmpd --interval 1 "${@:2}" &&
		snmp_await "$node" snmp_is "$node" vxhaDataState.0 fresh &&
		snmp_await "$node" snmp_is "$node" vxhaEventsRunning.0 true
}

snmp_get() {
	snmp_tool "$1" snmpget -v2c -c public -OQvU "$SNMP_AGENT" "VXHA-MIB::$2"
}

snmp_is() {
	local value

	value=$(snmp_get "$1" "$2") || return
	echo "$2 = $value"
	[ "$value" = "$3" ]
}

snmp_walk() {
	snmp_tool "$1" snmpwalk -v2c -c public -OQsU "$SNMP_AGENT" "VXHA-MIB::${2:-vxhaMIB}"
}

snmp_traps() {
	lab run "$1" sed -n 's/.*snmpTrapOID\.0 = \(vxha\)/\1/p' "$SNMP_DIR/snmptrapd.log"
}

snmp_trapped() {
	snmp_traps "$1" | tee /dev/stderr | grep -E "^$2\b" | grep -E -e "${3:-}" >/dev/null
}

snmp_forget_traps() {
	lab run "$1" truncate -s 0 "$SNMP_DIR/snmptrapd.log"
}
