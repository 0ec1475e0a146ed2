/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Keeps udev's mark on a member disk in step with the disk's label.
 *
 * udev probes a disk again only after a write on this node, and other nodes write labels too. The
 * probe (packaging/udev/vxha_id.c) therefore records a digest of what it saw, and vxconfigd asks
 * for another probe when a label has another digest.
 */
#ifndef VX_VXCONFIGD_DISK_UDEV_H
#define VX_VXCONFIGD_DISK_UDEV_H

#include "vxconfigd/format/disk_label.h"

#define DISK_UDEV_DIGEST_PROPERTY "VXHA_DIGEST"
#define DISK_UDEV_DIGEST_SIZE 9

/* Digests what the mark shows of a label. A disk without a label is a label of zeroes. */
void disk_udev_digest(const struct disk_label *label, char out_digest[DISK_UDEV_DIGEST_SIZE]);

/*
 * Causes a change event for the open device fd if udev's mark does not fit the label. It does
 * nothing for a file, or where udev does not run. The call does no I/O on the disk and does not
 * wait for udev. It is for worker threads.
 */
void disk_udev_refresh(int fd, const struct disk_label *label);

#endif
