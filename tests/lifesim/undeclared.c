// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * V238: with the feature "undeclared", the cluster acts like one of release 0.6.0 until a step. It
 * makes volumes that are neither exclusive nor declared shared, and holds protocol 29 back.
 */
#include <string.h>

#include "tests/lifesim/player.h"
#include "tests/lifesim/script.h"
#include "tests/lifesim/wrap.h"
#include "vxconfigd/api/feature.h"
#include "vxconfigd/disk/disk_content.h"

static bool is_raised;

static bool is_old(void)
{
	return player_has(WITH_UNDECLARED) && !is_raised;
}

void undeclared_play_raise(const struct step *)
{
	is_raised = true;
}

WRAP(void, sharing_begin, const Vx__Dg *dg, Vx__Vol *vol)
{
	if (!is_old()) {
		__real_sharing_begin(dg, vol);
	}
}

WRAP(bool, protocol_has, uint32_t protocol, enum feature feature)
{
	return __real_protocol_has(is_old() ? VX_PROTOCOL_MIN : protocol, feature);
}

/* libblkid is left out, so this names the signature of the step sign-disk. */
WRAP(int, disk_content_find, struct disk_io *io, struct disk_content *out_content)
{
	const int error = __real_disk_content_find(io, out_content);

	if (error == 0 && strstr(out_content->words, "XFS") != nullptr) {
		memcpy(out_content->type, "xfs", sizeof("xfs"));
	}
	return error;
}
