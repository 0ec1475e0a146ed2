# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
#
# writers.sh - writes stamped blocks from the guests, and checks that no acknowledged write is lost
#
# The journals are in /share, so they outlast the node. Node N writes every fourth block of the first 16 MiB.

# writer_start NODE GROUP VOLUME: returns when the first writes are acknowledged.
writer_start() {
	on "$1" "setsid /share/stamp write /dev/vx/dsk/$2/$3 --volume $3 --node $1 \
		--count 4096 --step 4 --phase $((${1#n} - 1)) --rate 2 --journal /share/$3.$1.journal \
		>/share/$3.$1.out 2>&1 </dev/null & echo \$! >/run/writer.$3" && writer_advances "$1" "$3"
}

journal_size() {
	stat -c %s "$STATE/share/$2.$1.journal" 2>/dev/null || echo 0
}

journal_exceeds() {
	[ "$(journal_size "$1" "$2")" -gt "$3" ]
}

# writer_advances NODE VOLUME [SECONDS]: further writes are acknowledged within that time.
writer_advances() {
	RETRY_PAUSE=0.2 retry "${3:-300}" journal_exceeds "$1" "$2" $(($(journal_size "$1" "$2") + 256)) ||
		{ cat "$STATE/share/$2.$1.out" && return 1; }
}

# writer_stop NODE VOLUME: fails if the writer has ended before, as it does after an I/O error.
writer_stop() {
	on "$1" "pid=\$(cat /run/writer.$2); kill \$pid || { cat /share/$2.$1.out; exit 1; }
		while [ -e /proc/\$pid ]; do sleep 0.5; done; cat /share/$2.$1.out"
}

# writer_summary NODE VOLUME: the last line of a stopped writer, which has its longest pause.
writer_summary() {
	tail -n 1 "$STATE/share/$2.$1.out"
}

# writes_intact NODE GROUP VOLUME: reads the volume on NODE, against the journals of all writers, which have ended.
writes_intact() {
	on "$1" "/share/stamp check /dev/vx/dsk/$2/$3 --volume $3 \$(printf ' --journal %s' /share/$3.*.journal)"
}
