#!/usr/bin/env bash
# SPDX-License-Identifier: GPL-2.0-or-later
# test: tier=ci lab=own seconds=110 cpu=70
#
# An emulated guest writes all the time. It moves onto a volume as docs/moving-in.md says, and Pacemaker takes it over with the
# example libvirt. It migrates there and back, and its host crashes. Each write that it had acknowledged must be there.
#
#	a, b, each with libvirtd and an ssh server	data: d1 d2	the guest's journal: d3
# shellcheck disable=SC2016 # the nodes expand these
# shellcheck source=tests/lab/testlib.sh
. "$(dirname "$0")/../../lab/testlib.sh"
# shellcheck source=tests/story/check.sh
. "$TEST_DIR/../story/check.sh"
# shellcheck source=tests/lab/pagelib.sh
. "$TEST_DIR/pagelib.sh"
# shellcheck source=tests/ublk/initramfs.sh
. "$TREE/tests/ublk/initramfs.sh"
PATH=$PATH:/usr/sbin:/sbin

NODES='a b' VOLUME=web
KERNEL=$TREE/build/ublk-kernel
IMAGES=/var/lib/libvirt/images CONSOLE=/var/log/libvirt/web.console
PAGE_PROMPT='^(n1)# (.+)$'

page_shell() {
	on a sh -ec "$2"
}

make_guest() {
	initramfs_begin "$WORK/root" "$STAMP"{,_check} && initramfs_add_modules "$WORK/root" "$KERNEL" virtio_pci virtio_blk ext4 &&
		install "$TEST_DIR/libvirt-guest-init" "$WORK/root/init" && initramfs_pack "$WORK/root" >"$WORK/initramfs" || return
	cat >"$WORK/web.xml" <<-EOF
		<domain type='qemu'>
		<name>web</name>
		<memory unit='MiB'>192</memory>
		<os>
		<type arch='x86_64' machine='pc'>hvm</type>
		<kernel>$IMAGES/vmlinuz</kernel>
		<initrd>$IMAGES/initramfs</initrd>
		<cmdline>console=ttyS0 loglevel=4 mitigations=off no_timer_check cryptomgr.notests</cmdline>
		</os>
		<features><acpi/></features>
		<cpu check='none'><model>Nehalem</model></cpu>
		<devices>
		<disk type='file' device='disk'>
		<driver name='qemu' type='qcow2' cache='none'/><source file='$IMAGES/web.qcow2'/><target dev='vda' bus='virtio'/>
		</disk>
		<disk type='block' device='disk'>
		<driver name='qemu' type='raw' cache='none'/><source dev='/dev/vxdisk/d3'/><target dev='vdb' bus='virtio'/>
		</disk>
		<serial type='file'><source path='$CONSOLE' append='on'/></serial>
		<controller type='usb' model='none'/>
		<memballoon model='none'/>
		</devices>
		</domain>
	EOF
}

# libvirt keeps its defaults: qemu runs as its own user and with its own /dev, and gets the ownership of its disks.
# The nodes have the machine's hardware id, so each needs another for libvirt.
start_libvirt() {
	on "$1" sh -ec 'getent passwd libvirt-qemu || useradd --system --user-group libvirt-qemu
		mkdir -p "$1" /var/log/libvirt; cp "$2/vmlinuz" "$3/initramfs" "$1"
		echo "host_uuid_source = \"machine-id\"" >/etc/libvirt/libvirtd.conf
		virtlogd --daemon; libvirtd --daemon; virsh version' sh "$IMAGES" "$KERNEL" "$WORK"
}

start_ssh() {
	on "$1" sh -ec 'install -D -m 600 "$1/key" /root/.ssh/id_ed25519; cp "$1/key.pub" /root/.ssh/authorized_keys
		echo "StrictHostKeyChecking accept-new" >/root/.ssh/config
		mkdir -p /etc/dropbear; dropbear -R -s' sh "$WORK"
}

console_lines() {	# console_lines NODE TEXT
	on "$1" cat $CONSOLE | grep -c "^guest: $2" || true
}

console_exceeds() {	# console_exceeds NODE TEXT COUNT
	on "$1" tail -n 20 $CONSOLE
	[ "$(console_lines "$1" "$2")" -gt "$3" ]
}

guest_writes_on() {
	wait_for 180 "the guest writes on $1" console_exceeds "$1" writes $(($(console_lines "$1" writes 2>/dev/null) + 2))
}

guest_is_only_on() {
	on a crm_resource --wait --timeout 20s && output_has "running on: $1" on a crm_resource --resource guest-web --locate &&
		output_has '^web$' on "$1" virsh list --name && ! output_has web on "$(others_of "$1" | xargs)" virsh list --name
}

# migrate FROM TO
migrate() {
	inject "$1 goes into standby" set_standby a "$1" on
	wait_for 300 "the guest is on $2" guest_is_only_on "$2"
	check "$1 has left" not is_member "$1"
	guest_writes_on "$2"
	check_is "it has not booted again" 1 $(($(console_lines a boots) + $(console_lines b boots)))
	check "no action has failed" not output_has 'Failed Resource' failed_operations a
	check "$1 returns" set_standby a "$1" off
	wait_for 120 "both nodes are members" all_members
}

[ "$(uname -m)" = x86_64 ] || skip "the guest is x86-64, and runs the programs of this machine"
check "libvirt, qemu and an ssh server are installed" \
	"$TREE/tests/deps" libvirt-daemon libvirt-daemon-driver-qemu libvirt-clients qemu-system-x86 dropbear-bin openssh-client busybox kmod
check "a Debian kernel is unpacked" "$TREE/tests/ublk/fetch-kernel" "$KERNEL"
check "the guest is built" make_guest
check "root has a key" ssh-keygen -q -t ed25519 -N '' -f "$WORK/key"

lab_start 2 --pacemaker --disks 3 --size 192 --no-autoboot
story_conf
check "three-nodes is loaded" load_example pcs three-nodes
for node in $NODES; do
	check "$node runs libvirtd" start_libvirt "$node"
	check "$node runs an ssh server" start_ssh "$node"
done
wait_for 120 "both nodes are members" all_members
check "a disk group is made" on a sh -ec 'vxdisk setup d1 d2; vxdg -s init data d1 d2'
check "shared-group is loaded" load_example pcs shared-group DG=data

echo "# the guest moves from a file onto a volume"
check "the guest starts" on a sh -ec "mkfs.ext4 -q /dev/vxdisk/d3 16m; qemu-img create -f qcow2 $IMAGES/web.qcow2 128M
	virsh define $WORK/web.xml; virsh start web"
guest_writes_on a
page_run_section docs/moving-in.md "From a guest's disk"
check "it uses the volume" output_has 'vda +/dev/vx/dsk/data/web' on a virsh domblklist web
check "the old file is removed" on a rm $IMAGES/web.qcow2
guest_writes_on a

echo "# Pacemaker takes it over, and migrates it"
check "b gets the definition" eval 'on a cat /etc/libvirt/web.xml | on b tee /etc/libvirt/web.xml'
check "libvirt is loaded" load_example pcs libvirt DG=data GUEST=web GUEST_XML=/etc/libvirt/web.xml
wait_for 120 "the guest stays on a" guest_is_only_on a
migrate a b
migrate b a

echo "# its host crashes"
guest_writes_on a
inject "a loses power" lab crash a
wait_for 300 "the guest boots on b, and checks its disk" console_exceeds b check 0
check "no acknowledged write is lost" console_exceeds b 'check passed' 0
on b grep -v '^guest: writes' $CONSOLE | sed 's/^/# /'
guest_writes_on b
check "the guest is suspended" on b virsh suspend web
wait_for 120 "the volume is recovered" volume_synced
check "its mirrors are equal on the disks" plexes_equal
