// SPDX-License-Identifier: GPL-2.0-or-later
/* Each implementation of CRC-32C that runs on this host, against known vectors and the definition.
 */
#include <stdio.h>
#include <string.h>

#include "base/crc32c.h"
#include "base/limits.h"
#include "tests/unit/lib/suite.h"

static uint32_t (*const implementations[])(uint32_t crc, const void *data, size_t length) = {
	crc32c,
	crc32c_by_table,
};

static uint32_t crc32c_by_bits(uint32_t crc, const uint8_t *byte, size_t length)
{
	crc = ~crc;
	for (size_t bit = 0; bit < 8 * length; bit++) {
		bool carry = ((crc ^ (uint32_t)(byte[bit / 8] >> bit % 8)) & 1) != 0;

		crc = carry ? (crc >> 1) ^ 0x82f63b78u : crc >> 1;
	}
	return ~crc;
}

TEST_CASE("all", .timeout_s = 60);

/* RFC 3720, B.4 */
START_LOOP_TEST(known_vectors, 0, VX_COUNT_OF(implementations))
{
	uint8_t bytes[32];

	memset(bytes, 0, sizeof(bytes));
	ck_assert_uint_eq(implementations[_i](0, bytes, sizeof(bytes)), 0x8a9136aa);
	memset(bytes, 0xff, sizeof(bytes));
	ck_assert_uint_eq(implementations[_i](0, bytes, sizeof(bytes)), 0x62a8ab43);
	for (size_t i = 0; i < sizeof(bytes); i++) {
		bytes[i] = (uint8_t)i;
	}
	ck_assert_uint_eq(implementations[_i](0, bytes, sizeof(bytes)), 0x46dd794e);
	ck_assert_uint_eq(implementations[_i](0, "123456789", 9), 0xe3069283);
	ck_assert_uint_eq(implementations[_i](7, NULL, 0), 7);
}
END_TEST

START_LOOP_TEST(every_alignment_length_and_split, 0, VX_COUNT_OF(implementations))
{
	uint8_t bytes[8192];
	uint32_t state = 1;

	for (size_t i = 0; i < sizeof(bytes); i++) {
		state = state * 1664525 + 1013904223;
		bytes[i] = (uint8_t)(state >> 24);
	}
	for (size_t start = 0; start < 16; start++) {
		for (size_t length = 0; start + length <= sizeof(bytes);
		     length += 1 + length / 32) {
			const uint8_t *data = bytes + start;
			uint32_t wanted = crc32c_by_bits(0, data, length);
			size_t head = length / 3;

			ck_assert_uint_eq(implementations[_i](0, data, length), wanted);
			ck_assert_uint_eq(
				implementations[_i](implementations[1 - _i](0, data, head),
						    data + head, length - head),
				wanted);
		}
	}
}
END_TEST
