// SPDX-License-Identifier: GPL-2.0-or-later
/* TLS between two vxiods (V199), with the real GnuTLS and without a socket. */
#include <check.h>
#include <errno.h>
#include <string.h>

#include "tests/unit/lib/suite.h"
#include "volio/net/tls.h"

#define SECRET "the data of a volume"

static const struct wire_key ours = { { 1 } }, other = { { 2 } };
static struct tls *client, *server;

static void carry(struct tls *from, struct tls *to)
{
	const struct iovec output = tls_output(from);

	memcpy(tls_input(to).iov_base, output.iov_base, output.iov_len);
	tls_received(to, output.iov_len);
	tls_sent(from, output.iov_len);
}

/* Returns the server's result. */
static int shake_hands(const struct wire_key *client_key)
{
	int result = -EAGAIN;

	client = tls_create(false, client_key);
	server = tls_create(true, &ours);
	for (int flight = 0; flight < 2 && result == -EAGAIN; flight++) {
		(void)tls_handshake(client);
		carry(client, server);
		result = tls_handshake(server);
		carry(server, client);
	}
	return result;
}

static void teardown(void)
{
	tls_free(client);
	tls_free(server);
}

TEST_CASE("tls", .teardown = teardown);

START_TEST(another_key_is_refused)
{
	ck_assert_int_eq(shake_hands(&other), -EKEYREJECTED);
}
END_TEST

START_TEST(the_data_arrive_and_cannot_be_read_on_the_way)
{
	char text[sizeof(SECRET)] = "";

	ck_assert_int_eq(shake_hands(&ours), 0);
	ck_assert_int_eq(tls_write(client, SECRET, sizeof(SECRET)), 0);

	const struct iovec output = tls_output(client);

	ck_assert_ptr_null(memmem(output.iov_base, output.iov_len, SECRET, strlen(SECRET)));
	ck_assert_int_eq(tls_read(server, text, sizeof(text)), -EAGAIN);
	carry(client, server);
	ck_assert_int_eq(tls_read(server, text, sizeof(text)), sizeof(text));
	ck_assert_str_eq(text, SECRET);
}
END_TEST

START_TEST(a_changed_byte_ends_the_connection)
{
	char text[sizeof(SECRET)];

	ck_assert_int_eq(shake_hands(&ours), 0);
	ck_assert_int_eq(tls_write(client, SECRET, sizeof(SECRET)), 0);
	((uint8_t *)tls_output(client).iov_base)[10] ^= 1;
	carry(client, server);
	ck_assert_int_eq(tls_read(server, text, sizeof(text)), -EBADMSG);
}
END_TEST

START_TEST(whole_records_fit_as_long_as_there_is_room)
{
	static uint8_t record[TLS_RECORD_BYTES];
	size_t count = 0;

	ck_assert_int_eq(shake_hands(&ours), 0);
	for (; tls_can_write(client); count++) {
		ck_assert_int_eq(tls_write(client, record, sizeof(record)), 0);
	}
	ck_assert_uint_gt(count, 1);
	carry(client, server);
	while (count-- > 0) {
		ck_assert_int_eq(tls_read(server, record, sizeof(record)), sizeof(record));
	}
}
END_TEST
