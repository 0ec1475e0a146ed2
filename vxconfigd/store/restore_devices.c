// SPDX-License-Identifier: GPL-2.0-or-later
/* Decides which device is which disk of a backup (D37). */
#include "vxconfigd/store/restore_devices.h"

#include <stdio.h>
#include <string.h>

#include "base/errors.h"

const char *restore_identifying_udid(const struct restore_wanted *wanted)
{
	/* Another disk can take the same place on a bus. */
	if (wanted->known_udid[0] != '\0' && !disk_udid_is_position(wanted->known_udid)) {
		return wanted->known_udid;
	}
	return udid_is_global(wanted->backup_udid) ? wanted->backup_udid : "";
}

static bool is_other(const char *found, const char *wanted)
{
	return found[0] != '\0' && strcmp(found, wanted) != 0;
}

static bool label_is_free(const struct restore_wanted *wanted, const struct disk_label *label,
			  char *out_text)
{
	if (is_other(label->dgid, wanted->dgid) ||
	    (label->dgid[0] != '\0' && is_other(label->diskid, wanted->diskid))) {
		snprintf(out_text, VX_REASON_MAX, "is disk %s of disk group %s (%s) now",
			 label->media, label->group, label->dgid);
		return false;
	}
	if (is_other(label->cluster, wanted->cluster) || label->host[0] != '\0') {
		snprintf(out_text, VX_REASON_MAX,
			 "is in use by %s %s (vxdisk clearimport removes a lock that is stale)",
			 label->host[0] != '\0' ? "host" : "cluster",
			 label->host[0] != '\0' ? label->host : label->cluster);
		return false;
	}
	snprintf(out_text, VX_REASON_MAX, "%s",
		 is_other(label->diskid, wanted->diskid) ? "was set up anew" : "has its label");
	return true;
}

bool restore_may_write(const struct restore_wanted *wanted, const struct disk *device,
		       const char *last_id, char *out_text)
{
	if (device->error == 0) {
		return label_is_free(wanted, &device->label, out_text);
	}
	if (device->error != -VX_E_NOTFOUND && device->error != -VX_E_CORRUPT) {
		snprintf(out_text, VX_REASON_MAX, "cannot be used: %.400s", device->reason);
		return false;
	}
	if (is_other(last_id, wanted->diskid)) {
		snprintf(out_text, VX_REASON_MAX, "was last used as another disk (%s)", last_id);
		return false;
	}
	snprintf(out_text, VX_REASON_MAX, "has lost its label");
	return true;
}
