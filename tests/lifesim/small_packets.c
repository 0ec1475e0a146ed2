// SPDX-License-Identifier: GPL-2.0-or-later
/* R18: the changes of a run are too small to span packets, so a feature makes the packets small. */
#include "tests/lifesim/world.h"
#include "tests/lifesim/wrap.h"
#include "vxconfigd/link/message_parts.h"

#define SMALL_PART_BYTES 256

WRAP(size_t, message_part_bytes, void)
{
	return world.has_small_packets ? SMALL_PART_BYTES : __real_message_part_bytes();
}
