/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The unique disk identifier (UDID): what a device is, whatever its name and its content are.
 *
 * A UDID is text of the form SCHEME:VALUE. The first scheme that applies to a device is used:
 *
 *	wwid:	the WWID of a SCSI or NVMe disk, or of the paths below a multipath map. A loop
 *		device whose reference (losetup --loop-ref) is "wwid:VALUE" has that WWID, and so
 *		has a file with the extended attribute user.vxha.wwid.
 *	uuid:	the UUID of another device-mapper device, or of an md array
 *	serial:	the serial number of a virtio disk
 *	loop:	the backing file and the offset of a loop device
 *	bus:	the place of any other block device in sysfs
 *	file:	the inode number and the time of birth of a regular file
 *
 * A partition has the UDID of its disk, followed by "#" and its number. Only a WWID means the same
 * on every node. All calls may block, and any thread may make them.
 */
#ifndef VX_BASE_DEVICE_UDID_H
#define VX_BASE_DEVICE_UDID_H

#define UDID_XATTR "user.vxha.wwid"
#define UDID_SIZE 128 /* with the NUL; a longer value is cut and ends in its checksum */

/* Fills out_udid (UDID_SIZE) for an open block device or regular file. Returns 0 or -errno. */
[[nodiscard]] int udid_of_fd(int fd, char *out_udid);

/* Does the same for the device with this sysfs directory, but ignores a loop reference. */
void udid_of_sysfs(const char *dir, char *out_udid);

/* Returns true if all nodes that reach the device find this UDID. */
bool udid_is_global(const char *udid);

#endif
