// SPDX-License-Identifier: GPL-2.0-or-later
/* vxconfigd/disk_reservation: replies to PERSISTENT RESERVE IN, as SPC-4 lays them out. */
#include "vxconfigd/disk/disk_reservation.h"

#include <check.h>
#include <stdio.h>

#include "base/proto.h"
#include "tests/unit/lib/suite.h"

#define HEADER(length) "\0\0\0\x07\0\0\0" length
#define KEY_ONE "\0\0\0\0\x12\x34\0\x01"
#define KEY_WIDE "\xfe\xdc\xba\x98\x76\x54\x32\x10"

static const uint8_t keys[] = HEADER("\x18") KEY_ONE KEY_WIDE KEY_ONE;
static const uint8_t held[] = HEADER("\x10") KEY_ONE "\0\0\0\0\0\x05\0\0";
static const uint8_t empty[] = HEADER("\0");

START_TEST(keys_and_holder_are_big_endian)
{
	Vx__Reservation *reservation = PROTO_NEW(vx__reservation, Vx__Reservation);

	ck_assert(disk_reservation_parse_keys(empty, sizeof(empty) - 1, reservation));
	ck_assert(disk_reservation_parse_holder(empty, sizeof(empty) - 1, reservation));
	ck_assert_uint_eq(reservation->n_key + reservation->type, 0);
	ck_assert(disk_reservation_parse_keys(keys, sizeof(keys) - 1, reservation));
	ck_assert_uint_eq(reservation->n_key, 3);
	ck_assert_uint_eq(reservation->key[1], 0xfedcba9876543210);
	ck_assert(disk_reservation_parse_holder(held, sizeof(held) - 1, reservation));
	ck_assert_uint_eq(reservation->holder, 0x12340001);
	ck_assert_uint_eq(reservation->type, 5);
	proto_free(reservation);
}
END_TEST

START_TEST(a_reply_that_is_cut_off_is_refused)
{
	Vx__Reservation reservation = VX__RESERVATION__INIT;

	for (size_t length = 0; length < sizeof(keys) - 1; length++) {
		ck_assert(!disk_reservation_parse_keys(keys, length, &reservation));
	}
	for (size_t length = 0; length < sizeof(held) - 1; length++) {
		ck_assert(!disk_reservation_parse_holder(held, length, &reservation));
	}
}
END_TEST

START_TEST(a_file_has_no_reservations)
{
	FILE *file = tmpfile();

	ck_assert_ptr_nonnull(file);

	Vx__Reservation *reservation = disk_reservation_read(fileno(file));

	ck_assert_ptr_nonnull(reservation);
	ck_assert(!reservation->supported);
	proto_free(reservation);
	fclose(file);
}
END_TEST
