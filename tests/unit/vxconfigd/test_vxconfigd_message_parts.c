// SPDX-License-Identifier: GPL-2.0-or-later
/* R18: a message in several packets arrives whole, or not at all. */
#include <stdlib.h>
#include <string.h>

#include "base/limits.h"
#include "tests/unit/lib/suite.h"
#include "vxconfigd/link/message_parts.h"

#define ALL UINT32_MAX

static const size_t lengths[] = { 1, VX_CPG_MSG_MAX - 1024, VX_CPG_MSG_MAX + 1, VX_PORT_MSG_MAX };
static struct message_parts parts;

/* Sends the parts whose bits are set, and all after the 32nd. Returns whether the message arrived.
 */
static bool arrives(size_t length, uint8_t first_byte, uint32_t delivered)
{
	ProtobufCBinaryData sent = { .len = length, .data = malloc(length) }, got = { 0 };
	Vx__MessagePart part = VX__MESSAGE_PART__INIT;
	Vx__CfgMsg packet = VX__CFG_MSG__INIT;
	bool is_whole = false;

	packet.body_case = VX__CFG_MSG__BODY_PART;
	packet.part = &part;
	ck_assert_ptr_nonnull(sent.data);
	for (size_t i = 0; i < length; i++) {
		sent.data[i] = (uint8_t)(first_byte + (i % 251));
	}
	for (unsigned int i = 0; message_parts_next(sent, message_part_bytes(), &part); i++) {
		ck_assert(!is_whole);
		ck_assert_uint_le(vx__cfg_msg__get_packed_size(&packet), VX_CPG_MSG_MAX - 64);
		is_whole = (i >= 32 || (delivered >> i & 1) != 0) &&
			   message_parts_add(&parts, &part, &got);
	}
	ck_assert(!is_whole || (got.len == length && memcmp(got.data, sent.data, length) == 0));
	free(got.data);
	free(sent.data);
	return is_whole;
}

START_LOOP_TEST(a_message_arrives_with_its_last_part, 0, VX_COUNT_OF(lengths))
{
	ck_assert(arrives(lengths[_i], 1, ALL));
	ck_assert_ptr_null(parts.data);
}
END_TEST

START_LOOP_TEST(a_lost_part_costs_only_its_message, 0, 3)
{
	ck_assert(!arrives(150000, 1, ~(1U << _i)));
	ck_assert(arrives(150000, 2, ALL));
}
END_TEST

START_TEST(the_parts_of_two_messages_are_not_joined)
{
	ck_assert(!arrives(150000, 1, 1));
	ck_assert(!arrives(150000, 2, ~1U));
}
END_TEST

START_TEST(a_message_beyond_the_limit_is_dropped)
{
	ck_assert(!arrives(VX_PORT_MSG_MAX + 1, 1, ALL));
	ck_assert_ptr_null(parts.data);
}
END_TEST
