// SPDX-License-Identifier: GPL-2.0-or-later
/* Tests whether a hole in a disk reads as zeroes (D60). */
#include "vxconfigd/disk/disk_holes.h"

#include <errno.h>
#include <string.h>

#include "base/mutant.h"

#define HOLE_TEST_BYTE 0xa5
#define LABEL_FIRST_BYTE 'v' /* Another host has written its label meanwhile. */

void disk_label_test_holes(struct disk_io *io, struct disk_label *label,
			   const struct disk_label_turn *turn, uint8_t *block)
{
	if (label->holes_tested || LIFE_MUTANT(D60_TEST)) {
		return;
	}
	memset(block, HOLE_TEST_BYTE, VX_BLOCK);
	if (disk_io_write_flushed(io, turn->first, 1, block) != 0) {
		return;
	}
	int error = disk_io_punch(io, turn->first, 1);

	if (error != 0) { /* A disk that does not offer holes may do so later. */
		label->holes_tested = true;
		label->has_bad_holes = error == -EIO || error == -EREMOTEIO;
	} else if (disk_io_read(io, turn->first, 1, block) == 0 && block[0] != LABEL_FIRST_BYTE) {
		label->holes_tested = true;
		label->has_bad_holes = block[0] != 0 || memcmp(block, block + 1, VX_BLOCK - 1) != 0;
	}
}
