# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
#
# hangs.sh - makes n2 hang while both nodes write, for the tests of sbd

# configure_sbd NAME=VALUE...
configure_sbd() {
	on_all "printf '%s\n' $* >>/etc/default/sbd" && enable_units sbd && on_all systemctl daemon-reload
}

# freeze_on_n2 kernel|PROCESS-PATTERN
freeze_on_n2() {
	if [ "$1" = kernel ]; then
		# With panic=0 the kernel spins for ever, so only the watchdog device can reset it.
		on n2 'sync; echo 0 >/proc/sys/kernel/panic; (sleep 1; echo c >/proc/sysrq-trigger) >/dev/null 2>&1 &'
	else
		on n2 "sync; pkill -STOP -x '$1'"
	fi
}

wait_for_reset() {
	timeout 1200 tail --pid "$(cat "$STATE/$1/pid")" -s 0.2 -f /dev/null
}

# Prints the earliest time on the host's clock at which n1 can have counted the lost node as fenced.
fencing_confirmed_ms() {
	local host_ms reply

	host_ms=$(date +%s%3N)
	reply=$(on n1 'date +%s%3N; vxclustadm --json -v nodestate') || return
	jq -s --argjson host "$host_ms" '$host - .[0] + (.[1].reconfigurations[-1] | .wall_ms + .fence_ms)' <<<"$reply"
}

# check_hang kernel|PROCESS-PATTERN: n2 must be reset before n1 goes on without it.
check_hang() {
	local hang_ms reset_ms confirmed_ms

	check "n2 writes" writer_start n2 data vol1
	check "$1 hangs on n2" freeze_on_n2 "$1"
	hang_ms=$(date +%s%3N)
	check "n2 resets itself" wait_for_reset n2
	reset_ms=$(date +%s%3N)
	wait_for 600 "n1 goes on alone" members_are n1 n1
	confirmed_ms=$(fencing_confirmed_ms)
	note "$1 hung: n2 was reset after $(((reset_ms - hang_ms) / 1000)) s, and n1 went on after $(((confirmed_ms - hang_ms) / 1000)) s"
	check "n2 was reset before n1 went on" test "$reset_ms" -lt "$confirmed_ms"
	check "n1 writes again" writer_advances n1 vol1
	check "n1 saw no I/O error" writer_stop n1 vol1
	check "no acknowledged write is lost" writes_intact n1 data vol1
	wait_for 600 "the dirty regions are resynchronized" volume_in_sync data vol1
	check "the mirrors are equal on the LUNs" plexes_equal data vol1
}

# check_hangs kernel|PROCESS-PATTERN...: one after the other, with a boot of n2 in between.
check_hangs() {
	local what

	for what; do
		if is_off n2; then
			check "n2 boots" vm on n2
			check "n2 starts the cluster" on n2 'systemctl is-system-running --wait || true; systemctl start pacemaker'
			wait_for 900 "n2 has the group again" runs_everywhere vxdg-data
		fi
		check "n1 writes" writer_start n1 data vol1
		check_hang "$what"
	done
}
