/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Which records of a listing lie on a disk that no member can access (NODEVICE). Pure. */
#ifndef VX_CMD_NO_DEVICE_H
#define VX_CMD_NO_DEVICE_H

#include "vxconfigd/cmd/print/listing.h"

/*
 * Returns true for such a disk, a subdisk on it, a plex with such a subdisk, and a volume that has
 * no other up-to-date plex or has such a column.
 */
bool no_device(const struct listing *list, const struct listing_item *item);

/*
 * Returns "NODEVICE" for such a record, and state for any other. A plex that was detached for the
 * failure keeps IOFAIL, which also says that the plex is out of date.
 */
const char *no_device_state(const struct listing *list, const struct listing_item *item,
			    const char *state);

#endif
