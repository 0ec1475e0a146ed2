#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=check lab=own seconds=110 cpu=45
#
# vxstatus answers when a daemon or a disk hangs, and says which. vxnotify runs hooks, and tells a slow reader what it missed.
#
#	a, b	d1 d2 d3: the group data, with vol1 mirrored on d1 and d2
# shellcheck source=tests/lab/testlib.sh
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"
NODES='a b'
TEXT='$(touch /run/obeyed) "quoted"'

says() {	# says NODE STATUS REGEX [COMMAND...]: vxstatus -q, or the command, ends within 15 s
	local status=0 command=("${@:4}")

	[ $# -gt 3 ] || command=(vxstatus -q)
	on "$1" timeout 15 "${command[@]}" >"$WORK/said" 2>&1 || status=$?
	cat "$WORK/said"
	[ "$status" = "$2" ] && grep -Eq -e "$3" "$WORK/said"
}

background() {	# background NODE 'COMMANDS'
	on "$1" setsid -f sh -c "exec </dev/null >/dev/null 2>&1; $2"
}

lab_start 2 --disks 3 --size 96 --array
check "node b has a path to d3 that can hang" on b "$TREE/build/tests/hangdisk" /dev/vxdisk/d3
for node in a b; do
	check "node $node joins" eval "daemons_start $node && on $node vxclustadm startnode"
done
check "a mirrored volume is made" on a sh -ec "vxdisk setup d1 d2 d3 privlen=1m; vxdg -s init data d1=d1 d2=d2 d3=d3
	vxassist -g data make vol1 8m layout=mirror init=active d1 d2"
wait_for 20 "all is well" says b 0 '^OK: 2 nodes, 1 disk group, 1 volume$'
check "a wrong option is unknown, not a warning" says a 3 'not a number' vxstatus -t soon
check "another user is told what to do" says a 3 'group vxha' setpriv --reuid=nobody --regid=nogroup --clear-groups vxstatus
# Remedy: daemon.denied: sudo vxstatus
check "a member of that group may ask" says a 0 ^OK setpriv --reuid=nobody --regid=nogroup --groups=vxha vxstatus
check "--watch repeats" says a 0 '^2$' sh -c 'vxstatus --json --watch -i 1 | head -2 | jq -s length'

# ---- hooks ----
check "hooks are installed, and a mail command that keeps its letters" on a bash -e <<'END'
mkdir -p /run/hooks && cd /run/hooks
printf '#!/bin/sh\n{ echo "$@"; cat; } >>/run/mail\n' >/run/mail-command && chmod 755 /run/mail-command
printf '#!/bin/sh\nexit 7\n' >10-fails
printf '#!/bin/sh\nprintf "%%s\\n" "$VXHA_TEXT" >>/run/texts; cat >>/run/hook-input\n' >20-keeps
printf '#!/bin/sh\ntouch /run/obeyed\n' | tee 30-writable >40-backup.old
chmod 755 ./* && chmod 777 30-writable
END
check "the sample is enabled" on a sh -c "sed 's,| mail ,| /run/mail-command ,' >/run/hooks/mail && chmod 755 /run/hooks/mail" \
	<"$TREE/packaging/hooks/mail.sample"
background a 'vxnotify --state --hook-dir /run/hooks 2>/run/complaints'
wait_for 20 "a hook hears of the state" on a jq -se 'any(.event == "state")' /run/hook-input
check "a comment has shell syntax" on b vxedit -g data set "comment=$TEXT" vol1
wait_for 20 "a hook gets it as text" on a grep -F 'touch /run/obeyed' /run/texts
check "a plex is detached" on b vxplex -g data det vol1-02
wait_for 20 "the sample mails the problem and its remedy" on a grep -F -e '-> vxrecover -g data vol1' /run/mail
inject "a second problem arises" lab_everywhere disk-fail d3
wait_for 30 "the sample mails that too" on a grep -E '^-s vxha: .* access disk data/d3' /run/mail
check "it ends" lab_everywhere disk-heal d3
check "a failed hook is named" on a grep '10-fails.*status 7' /run/complaints
check "so is one that others can change" on a grep '30-writable.*other users' /run/complaints
check "neither that, nor a backup, nor the comment was run" not on a test -e /run/obeyed
check "vxnotify gives up at its time-out" says a 8 'only 0 of 1' vxnotify -e 'quorum.*' -n 1 -t 1
check "the remedy works" on a vxrecover -g data vol1
wait_for 30 "... and all is well" says a 0 ^OK

inject "vxconfigd of b hangs" lab pause b vxconfigd
check "that of a is killed" lab kill a vxconfigd
wait_for 20 "its successor waits for b, and has no groups yet" says a 0 '^0$' sh -c \
	'vxstatus --json | jq "select(all(.daemons[]; .state == \"running\")) | .groups | length"'
check "none comes or goes while it waits" says a 8 'only 0 of 1' vxnotify -e 'group.*' -n 1 -t 1
check "d1 is slow on a, so that vxnotify asks while a reads the group" lab disk-slow a d1 400
check "b goes on" lab cont b vxconfigd
wait_for 30 "the group changes" on b vxedit -g data set comment=afterwards vol1
check "d1 is quick again" lab disk-heal a d1
wait_for 20 "a hook hears of that" on a grep afterwards /run/texts
check "... and of no deport" on a jq -se 'all(.event != "group.deported")' /run/hook-input

# ---- a slow reader ----
check "a hook blocks" on b sh -ec 'mkdir /run/slow; cd /run/slow
	printf "#!/bin/sh\nuntil test -e /run/go; do sleep 0.1; done\n" >wait; chmod 755 wait'
background b 'vxnotify --json --state --queue 8 -e config.changed --hook-dir /run/slow >/run/events'
wait_for 20 "its reader has begun" on b test -s /run/events
check "changes go on meanwhile" on a sh -ec 'for i in $(seq 30); do vxedit -g data set comment=$i vol1; done'
wait_for 20 "... and another reader gets them" on a grep 'comment=30 ' /run/texts
check "the hook goes on" on b touch /run/go
wait_for 40 "the slow reader is told how many it missed, and then the state" on b jq -se '
	(map(.event) | index("missed")) as $at | $at and .[$at + 1].event == "state" and
	(map(select(.event == "missed").count) | add) + (map(select(.event == "config.changed")) | length) >= 30' /run/events

# ---- reports and changes that exceed a cluster message; with LONG=1 ----
if [ -n "${LONG:-}" ]; then
	check "500 more mirrored volumes are made" on a sh -c \
		'seq 500 | xargs -P 4 -I % vxassist -g data make many% 128k layout=mirror,nolog init=active d1 d2'
	wait_for 20 "b writes to one" on b dd if=/dev/zero of=/dev/vx/rdsk/data/many500 bs=4k count=7 oflag=direct conv=nocreat,notrunc
	check_is "a gets all counters of b" '[2505,7]' "$(on a vxstat -g data -vps -n b --json |
		jq -c '.objects | [length, (.[] | select(.name == "many500").writes)]')"
	check "all are stopped" on b vxvol -g data stopall
	check "vxstatus shows that" says b 0 '^\["stopped"\]$' sh -c 'vxstatus --json | jq -c "[.volumes[].state] | unique"'
fi

# ---- what hangs ----
check "vxconfigd of b hangs" lab pause b vxconfigd
check "... and so do its metrics" says b 0 'vxha_daemon_up.*vxconfigd"} 0' vxstat --prometheus
check "a names the node" says a 1 'A daemon on node b does not answer'
# Remedy: node.silent: On
check "b names the daemon and its remedy" says b 3 'vxconfigd does not answer' vxstatus -q -t 1
# Remedy: daemon.hung: vxconfigd -k
check "it is replaced" on b vxconfigd -k
wait_for 40 "all is well" says b 0 ^OK
inject "vxconfigd of b ends" on b vxdctl stop
wait_for 20 "b says so" says b 3 '-> vxconfigd$'
# Remedy: daemon.stopped: vxconfigd
check "it is started" on b vxconfigd
wait_for 40 "all is well" says b 0 ^OK
for daemon in vxiod vxclustd; do
	check "$daemon of b hangs" lab pause b $daemon
	check "b says so" says b 2 "$daemon does not answer" vxstatus -t 1
	check "a names the node" says a 1 'A daemon on node b does not answer'
	check "it goes on" lab cont b $daemon
done
wait_for 30 "all is well" says b 0 ^OK
check "d3 hangs on b" lab pause b hangdisk
wait_for 40 "b names the disk" says b 2 'Disk data/d3 does not answer on node b'
wait_for 20 "a names the disk and the node" says a 1 'Node b cannot access disk data/d3'
# Remedy: path.hung: Repair the path
check "it answers again" lab cont b hangdisk
wait_for 40 "all is well" says b 0 ^OK

# ---- a file system for one host ----
V=/dev/vx/dsk/data/files
check "a volume gets ext4" on a sh -ec "vxassist -g data make files 8m exclusive=off d3; mkfs.ext4 -q $V"
wait_for 20 "b mounts it read-only, in a mount namespace of its own" on b unshare -m sh -ec \
	"mount -r $V /mnt; setsid -f sleep 600 </dev/null >/dev/null 2>&1"
check "one mount is no problem" says b 0 ^OK
check "a mounts it too, writable" on a mount $V /mnt
for node in a b; do
	check "$node calls that critical" says $node 2 '^CRITICAL: The ext4 file system of volume data/files .* on [ab] \(/mnt\) and on'
done
# Remedy: volume.mounted_twice: On each node
check "it is unmounted on b" on b sh -ec 'nsenter -m -t "$(pgrep -xf "sleep 600")" umount /mnt'
check "... and on a, checked, and made exclusive" on a sh -c "umount /mnt; fsck -fy $V; [ \$? -le 1 ] && vxvol -g data set exclusive=on files"
check "two read-only mounts are no problem" on a sh -ec "vxvol -g data set exclusive=off files; mount -o ro $V /mnt"
wait_for 20 "... so b mounts it that way" on b mount -o ro $V /mnt
check "... and the status lists both" says a 0 '^\[true,true\]$' sh -c 'vxstatus -q && vxstatus --json | jq -c "[.volumes[].mounts[].read_only]"'
check "both unmount it" on_all umount /mnt

# ---- backups ----
check "the last backup is old" on a vxassist -g data settag files vxbackup=1000
check "the status warns" says b 1 'vxbackup -g data make DIRECTORY files; or.*: vxassist -g data removetag files vxbackup$'
# Remedy: backup.overdue: vxbackup
check "the volume's backups end" on b vxassist -g data removetag files vxbackup
check "... and so does the warning" says b 0 ^OK
check "a new backup replaces an old one" on a sh -ec 'vxassist -g data settag files vxbackup=1000; mkdir /tmp/backups
	vxbackup -g data make /tmp/backups files'
wait_for 20 "... and ends the warning too" says b 0 ^OK

# ---- a disk that vxha.conf did not name ----
check "a file is no disk" on a sh -ec 'truncate -s 40m /tmp/extra; vxdisk scandisks && ! vxdisk list | grep extra'
check "a scan takes the new line, and keeps the disks in use" on a sh -ec 'echo "disks = /tmp/extra" >/etc/vxha/vxha.conf
	vxdisk scandisks; vxdisk list | grep extra; vxdisk list | grep "d1 .*online"'
