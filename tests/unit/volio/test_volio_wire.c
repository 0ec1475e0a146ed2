// SPDX-License-Identifier: GPL-2.0-or-later
/* The handshake and the requests between two vxiods (V187). */
#include <check.h>
#include <errno.h>
#include <string.h>

#include "tests/unit/lib/suite.h"
#include "volio/net/wire.h"

static const struct wire_hello sent = { 2, 1, 0x300, 77, "disk" };

static struct wire_key key_of(const char *secret)
{
	struct wire_key key;

	ck_assert_int_eq(wire_key_derive((const uint8_t *)secret, strlen(secret), &key), 0);
	return key;
}

static struct wire_handshake handshake_with(uint8_t server_nonce, uint8_t client_nonce)
{
	const uint8_t server[WIRE_NONCE_BYTES] = { server_nonce };
	const uint8_t client[WIRE_NONCE_BYTES] = { client_nonce };
	const struct wire_key key = key_of("ours");
	struct wire_handshake handshake = { 0 };

	wire_greeting_encode(&handshake, server, WIRE_KNOWS_TLS);
	ck_assert_int_eq(wire_hello_encode(&handshake, &key, client, &sent), 0);
	ck_assert_int_eq(wire_verdict_encode(&handshake, &key, WIRE_NO_DISK), 0);
	return handshake;
}

START_TEST(only_the_same_key_is_accepted)
{
	const struct wire_handshake handshake = handshake_with(1, 2);
	const struct wire_key ours = key_of("ours"), other = key_of("other");
	enum wire_verdict verdict = WIRE_ACCEPTED;
	struct wire_hello hello;

	ck_assert_int_eq(wire_hello_decode(&handshake, &other, &hello), -EKEYREJECTED);
	ck_assert_int_eq(wire_verdict_decode(&handshake, &other, &verdict), -EKEYREJECTED);
	ck_assert_int_eq(wire_hello_decode(&handshake, &ours, &hello), 0);
	ck_assert_int_eq(wire_verdict_decode(&handshake, &ours, &verdict), 0);
	ck_assert_mem_eq(&hello, &sent, sizeof(hello));
	ck_assert_int_eq(verdict, WIRE_NO_DISK);
}
END_TEST

START_TEST(every_byte_is_covered_by_a_proof)
{
	const struct wire_key key = key_of("ours");

	for (size_t at = 0; at < sizeof(struct wire_handshake); at++) {
		struct wire_handshake handshake = handshake_with(1, 2);
		enum wire_verdict verdict = WIRE_REFUSED;
		struct wire_hello hello;

		((uint8_t *)&handshake)[at] ^= 1;
		ck_assert_int_ne(wire_verdict_decode(&handshake, &key, &verdict), 0);
		ck_assert(at >= WIRE_GREETING_BYTES + WIRE_HELLO_BYTES ||
			  wire_hello_decode(&handshake, &key, &hello) != 0);
	}
}
END_TEST

START_TEST(a_recorded_answer_is_refused)
{
	const struct wire_handshake recorded = handshake_with(1, 2);
	struct wire_handshake at_server = handshake_with(3, 2), at_client = handshake_with(1, 4);
	const struct wire_key key = key_of("ours");
	enum wire_verdict verdict = WIRE_REFUSED;
	struct wire_hello hello;

	memcpy(at_server.hello, recorded.hello, sizeof(recorded.hello));
	memcpy(at_client.verdict, recorded.verdict, sizeof(recorded.verdict));
	ck_assert_int_eq(wire_hello_decode(&at_server, &key, &hello), -EKEYREJECTED);
	ck_assert_int_eq(wire_verdict_decode(&at_client, &key, &verdict), -EKEYREJECTED);
}
END_TEST

START_TEST(a_request_has_a_bounded_length)
{
	struct disk_transfer transfer = { TRANSFER_WRITE, NULL, 4096, REMOTE_TRANSFER_BYTES, true };
	struct disk_transfer decoded;
	uint8_t bytes[WIRE_REQUEST_BYTES];
	uint64_t cookie = 0;

	wire_request_encode(&transfer, 9, bytes);
	ck_assert_int_eq(wire_request_decode(bytes, &decoded, &cookie), 0);
	ck_assert(decoded.kind == TRANSFER_WRITE && decoded.is_durable && cookie == 9);
	ck_assert(decoded.offset == transfer.offset && decoded.length == transfer.length);
	transfer.length++;
	wire_request_encode(&transfer, 9, bytes);
	ck_assert_int_eq(wire_request_decode(bytes, &decoded, &cookie), -EPROTO);
}
END_TEST
