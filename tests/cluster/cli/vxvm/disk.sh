# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016
#
# The lines of vxdisk, vxdisksetup, vxdiskunsetup and vxdmpadm, and those that call a utility by one of VxVM's paths.

is_blank() {	# is_blank DEVICE: as node b reads it
	shows "^$1 auto:none - - online invalid$" on b vxdisk list
}

is_free() {	# is_free DEVICE
	shows "^$1 auto:cdsdisk - - online$" on b vxdisk list
}

kernel_name() {	# kernel_name DEVICE: on node a; a disk that is a file has none but its own
	basename "$(on a readlink -f "/dev/vxdisk/$1")"
}

# shellcheck disable=SC2034 # the checks use it
D1_ROW='^d1 auto:cdsdisk disk01 dg1 online shared'
D1_PATH=$(kernel_name d1)

# ---- vxdisk list ----
right 'vxdisk list' 'has "^DEVICE TYPE DISK GROUP STATUS$" "$D1_ROW$" "^d5 auto:cdsdisk - - online$" "^d6 auto:none - - online invalid$"'
right 'vxdisk list d1' 'has "^Device: d1$" "^info: format=cdsdisk" "^group: name=dg1 id=." "^numpaths: 1$" "^$D1_PATH state=enabled$"'
right 'vxdisk list d5' 'has "^hostid: $" "^group: name= id=$" "^info: format=cdsdisk"'
also 'vxdisk list d6' 'has "^flags: .*invalid" "^info: format=none" "^disk: name= id=$"'
right 'vxdisk list disk01' 'has "^Device: d1$" "^disk: name=disk01 "'
right 'vxdisk list -g dg1' 'has "$D1_ROW$" "^d4 [^ ]+ disk04 "; lacks "^d[56] "'
right 'vxdisk -p list' 'has "^DISK : d1$" "^DISK : d6$" "^LUN_SIZE : 327680$" "^VID : " "^PID : "'
right 'vxdisk -e list' 'has " STATUS OS_NATIVE_NAME ATTR$" "$D1_ROW $D1_PATH -$"'
right 'vxdisk -s list' 'has "^Disk: d1$" "^dgname: dg1$" "^dgid: ." "^hostid: $" "^flags: online shared autoimport imported$"'
also_refused 'vxdisk -sp list' 'only one of'
also_refused 'vxdisk -o thick list' 'only alldgs'
also 'vxdisk -o thin list' 'has "^DEVICE SIZE.mb. PHYS_ALLOC.mb. GROUP TYPE$" "^d2 160 N/A dg1 thinrclm$"'
right 'vxdisk path' 'has "^SUBPATH DANAME DMNAME GROUP STATE$" "^$D1_PATH d1 disk01 dg1 ENABLED$"; [ "$(wc -l <<<"$OUT")" = 7 ]'
also 'vxdisk path --nodes' 'has "^NODE " "^a d1 disk01 dg1 ENABLED$" "^b d1 disk01 dg1 ENABLED$"'

# ---- vxdmpadm ----
refused 'vxdisk settag d5 tag1' 'd5.*disk group'
given 'vxdisk settag d1 d2 enclosure=encl0'
right 'vxdmpadm listenclosure all' 'has "^ENCLR_NAME ENCLR_TYPE ENCLR_SNO STATUS " "^=+$" "^encl0 Disk - CONNECTED - 2 " "^disk Disk - CONNECTED - 4 "'
right 'vxdmpadm getdmpnode enclosure=encl0' 'has "^NAME STATE ENCLR-TYPE PATHS ENBL DSBL " "^d1 ENABLED Disk 1 1 0 encl0$" "^d2 "; lacks "^d[3-6] "'
right 'vxdmpadm getsubpaths' 'has "^NAME STATE" "^$D1_PATH ENABLED - d1 encl0 " " d6 disk "'
right 'vxdmpadm list dmpnode dmpnodename=d1' 'has "^dmpdev = d1$" "^state = enabled$" "^num_paths = 1$" "^path = $D1_PATH enabled "; lacks "= d2$"'
right 'vxdmpadm listctlr all' 'has "^CTLR_NAME " "^c- Disk ENABLED encl0 2$" "^c- Disk ENABLED disk 4$"'
also "vxdmpadm --json getdmpnode nodename=$D1_PATH" '[ "$(jq -r ".dmpnodes[] | .name + .enclosure" <<<"$OUT")" = d1encl0 ]'
also_refused 'vxdmpadm getsubpaths ctlr=c99' 'No path or device has ctlr=c99'
also_refused 'vxdmpadm disable ctlr=c1' 'multipath-tools'
refused 'vxdiskadm' 'no menu for disks.*vxdg adddisk'
refused 'vxlist' 'vxprint -ht and vxdisk list'
refused 'vxvset -g dg1 list' 'no volume sets.*vxassist'

# ---- the paths of VxVM; /opt of a node is read-only, and may hold the tree ----
check "the links are made" env -u MAKEFLAGS make -s -C "$TEST_DIR/../.." install-links DESTDIR="$WORK/links" PREFIX=/usr
given "cp -a '$WORK/links' /tmp; cp -a /tmp/links/etc/vx /etc; mount -t overlay -o lowerdir=/tmp/links/opt:/opt links /opt"
right '/etc/vx/bin/vxclustadm nidmap' 'has "^a .*Joined: Master" "^b .*Joined: Slave"'
right '/opt/VRTS/bin/vxprint -g dg1' 'has "^dg dg1 " "^v vol1 "'
given 'umount -l /opt'

# ---- preparing and releasing disks ----
also_refused 'vxdisksetup d6' '-i writes the label'
also_refused 'vxdisksetup -i d6 format=hpdisk' 'format=hpdisk'
also 'vxdisksetup -in d6' 'has "^setup device d6"; is_blank d6'
right 'vxdisksetup -i d6' 'is_free d6'
also 'vxdiskunsetup -n d6' 'has "^erase the label of device d6"; is_free d6'
also 'vxdiskunsetup d6' 'is_blank d6'
also_refused 'vxdiskunsetup d6' 'has no label'
right 'vxdisksetup -i d6 format=cdsdisk' 'is_free d6'
also 'vxdiskunsetup -f /dev/vxdisk/d6' 'is_blank d6'
right 'vxdisk init d6 format=cdsdisk' 'is_free d6'
right 'vxdiskunsetup -C d5' 'is_blank d5'
also 'vxdisksetup -i d5 privlen=1m format=sliced' 'shows "^private: offset=0 len=2048$" vxdisk list d5'
also_refused 'vxdiskunsetup -Cf d1' 'owned by disk group dg1'
also_refused 'vxdisksetup -if d1' 'owned by disk group dg1'
right 'vxdisk rm d5' 'OUT=$(vxdisk list); has "^d6 "; lacks "^d5 "'
right 'vxdisk scandisks' 'shows "^d5 .* online$" vxdisk list'
given 'vxdisk offline d5; vxdisk list | grep -q "^d5 .*offline"'
right 'vxdisk online d5' 'shows "^d5 .* online$" vxdisk list'
given 'vxdisk -g dg1 resize disk01 length=100m; vxdisk list d1 | grep -q "^public:.* len=202752$"'
right 'vxdisk -g dg1 resize disk01' 'record "^dm disk01 .* 325632 "'

# ---- the disks of another host's private group ----
NODE=b given 'vxdg init own d5 d6'
for line in 'vxdisk -f setup d5' 'vxdisk -f init d5' 'vxdisksetup -if d5' 'vxdiskunsetup d5' 'vxdiskunsetup -f d5'; do
	also_refused "$line" 'disk group own, which is locked by host b.*vxdisk clearimport d5'
done
also_refused 'vxdisk -f setup d5' 'locked by host b'
also 'vxdisk -s list d5' 'has "^dgname: own$" "^hostid: b$"; lacks " imported"'
NODE=b given 'vxdg -h elsewhere deport own'
right 'vxdisk clearimport d5' 'shows "^hostid: $" on b vxdisk list d5'
also_refused 'vxdisk -f setup d5 d6' 'Device d6: .*locked by host elsewhere'
also_refused 'vxdiskunsetup d5' 'disk group own'
also 'vxdisk -f setup d5' 'is_free d5'
also 'vxdiskunsetup -C d6' 'is_blank d6'
also 'vxdisksetup -i d6' 'is_free d6'

# ---- a lost label, a deported group, and a failed disk ----
given 'dd if=/dev/zero of=/dev/vxdisk/d4 bs=4k count=2 oflag=direct conv=notrunc status=none'
also 'vxdisk list' 'has "^d4 auto:none - - online invalid label_lost$"'
given 'vxdisk flush d4'
given 'vxdg deport dg1'
right 'vxdisk list # dg1 deported' 'has "^d1 auto:cdsdisk - \(dg1\) online"; lacks " dg1 "'
right 'vxdisk -o alldgs list' 'has "^d1 auto:cdsdisk - \(dg1\) online" "^d5 auto:cdsdisk - - online$"'
right 'vxdisk -e -o alldgs list' 'has "^d1 auto:cdsdisk - \(dg1\) online $D1_PATH -$"'
given 'vxdg -s import dg1'
inject "d3 fails on all nodes" lab_everywhere disk-fail d3
right 'vxdisk list # disk03 lost on all nodes' 'has "^- - disk03 dg1 failed was:d3$" "^d3 .* error$"'
also 'vxdmpadm getdmpnode' 'has "^d3 DISABLED Disk 1 0 1 " "^d4 ENABLED "'
check "d3 is back" lab_everywhere disk-heal d3
given 'vxdisk scandisks'
NODE=b given 'vxdisk scandisks'
also true 'soon no_record NODEVICE'
