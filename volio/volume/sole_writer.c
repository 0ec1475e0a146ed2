// SPDX-License-Identifier: GPL-2.0-or-later
/* Tells whether this node alone can write a volume. */
#include "volio/volume/sole_writer.h"

bool volume_has_no_other_writer(const struct volume *whole)
{
	const struct iod_group *group = whole->group;

	if (whole->conf->exclusive) {
		return opens_has_of(&group->iod->opens, whole) || block_lease_is_held(whole);
	}
	return group->activation == VX__ACTIVATION__ACT_EW ||
	       group->activation == VX__ACTIVATION__ACT_RO;
}
