// SPDX-License-Identifier: GPL-2.0-or-later
/* Ids mean the same on all nodes. tests/portability runs this on a big-endian processor too. */
#include <check.h>

#include "base/id.h"
#include "tests/unit/lib/suite.h"

START_TEST(the_number_of_an_id_is_little_endian)
{
	const uint8_t id[ID_BYTES] = { [ID_BYTES - 8] = 2, 3, 4, 5, 6, 7, 8, 9 };

	ck_assert_uint_eq(id_number(id), 0x0908070605040303);
}
END_TEST
