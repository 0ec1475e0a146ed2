/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Decides which device is which disk of a backup (D37). Pure. */
#ifndef VX_VXCONFIGD_STORE_RESTORE_DEVICES_H
#define VX_VXCONFIGD_STORE_RESTORE_DEVICES_H

#include "vxconfigd/disk/disk.h"

/* No text is NULL; "" means not known. */
struct restore_wanted {
	const char *dgid, *diskid;
	const char *cluster;	 /* of this node */
	const char *known_udid;	 /* the device on which this node last found the disk */
	const char *backup_udid; /* the same of the node that wrote the backup */
};

/* Returns the UDID that identifies the disk's device on this node, or "" if none does. */
const char *restore_identifying_udid(const struct restore_wanted *wanted);

/*
 * Returns true if the device, which has the disk's label or its identifying UDID, may be written.
 * last_id is the disk that the node last found on it. out_text (VX_REASON_MAX) says what the device
 * holds, or why it is refused.
 */
bool restore_may_write(const struct restore_wanted *wanted, const struct disk *device,
		       const char *last_id, char *out_text);

#endif
