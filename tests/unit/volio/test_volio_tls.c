// SPDX-License-Identifier: GPL-2.0-or-later
/* TLS between two vxiods (V199), with the real GnuTLS and without a socket. */
#include <check.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>

#include <gnutls/gnutls.h>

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

/* Returns the server's result. It takes a third flight if it wants another curve. */
static int negotiate(void)
{
	int result = -EAGAIN;

	for (int flight = 0; flight < 3 && result == -EAGAIN; flight++) {
		(void)tls_handshake(client);
		carry(client, server);
		result = tls_handshake(server);
		carry(server, client);
	}
	return result;
}

static int shake_hands(const struct wire_key *client_key)
{
	client = tls_create(false, client_key);
	server = tls_create(true, &ours);
	return negotiate();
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

/* ---- the system's crypto policy ---- */

#define NO_POLICY "[overrides]\n"
#define WITHOUT(group) "tls-disabled-group = GROUP-" group "\n"
#define LARGE_CURVES NO_POLICY WITHOUT("X25519") WITHOUT("SECP256R1") WITHOUT("X448")
#define WITHOUT_AES_128 NO_POLICY "tls-disabled-cipher = AES-128-GCM\n"
/* RHEL writes its policies in this form, and builds GnuTLS with that default priority string. */
#define ALLOW_LIST(curve) \
	"[global]\noverride-mode = allowlist\n[priorities]\nSYSTEM = NONE\n[overrides]\n" \
	"default-priority-string = @SYSTEM\nsecure-hash = SHA256\n" \
	"tls-enabled-mac = AEAD\ntls-enabled-cipher = AES-256-GCM\ntls-enabled-kx = ECDHE-RSA\n" \
	"secure-sig = RSA-PSS-SHA256\nenabled-version = TLS1.3\nenabled-curve = X25519\n" \
	"enabled-curve = SECP256R1\nenabled-curve = SECP384R1\ntls-enabled-group = GROUP-" curve \
	"\n"

static const struct {
	const char *client, *server;
	const char *failure; /* a part of the reason that one end gives, or NULL */
} policies[] = {
	{ LARGE_CURVES, LARGE_CURVES, NULL },
	{ NO_POLICY, LARGE_CURVES, NULL },
	{ LARGE_CURVES WITHOUT("SECP384R1"), NO_POLICY, NULL },
	{ WITHOUT_AES_128, NO_POLICY, NULL },
	{ ALLOW_LIST("SECP384R1"), ALLOW_LIST("SECP384R1"), NULL },
	{ LARGE_CURVES, NO_POLICY WITHOUT("SECP384R1") WITHOUT("SECP521R1"), "key share" },
	{ ALLOW_LIST("X25519"), ALLOW_LIST("SECP256R1"), "key share" },
	{ WITHOUT_AES_128, NO_POLICY "tls-disabled-cipher = CHACHA20-POLY1305\n", "cipher suites" },
	{ NO_POLICY, NO_POLICY "disabled-version = TLS1.3\n", "priorities" },
};

/* GnuTLS reads the file when it starts, and a session keeps what was allowed at its creation. */
static struct tls *create_under(const char *policy, bool is_server)
{
	const int fd = memfd_create("policy", 0);
	char path[32];

	ck_assert_int_gt(dprintf(fd, "%s", policy), 0);
	ck_assert_int_eq(futimens(fd, (struct timespec[]){ { fd, 0 }, { fd, 0 } }), 0);
	snprintf(path, sizeof(path), "/proc/self/fd/%d", fd);
	setenv("GNUTLS_SYSTEM_PRIORITY_FILE", path, 1);
	gnutls_global_deinit();
	ck_assert_int_eq(gnutls_global_init(), 0);
	return tls_create(is_server, &ours);
}

START_LOOP_TEST(the_policy_is_followed_or_named_at_both_ends, 0, VX_COUNT_OF(policies))
{
	client = create_under(policies[_i].client, false);
	(void)tls_handshake(client);
	server = create_under(policies[_i].server, true);

	const int result = negotiate();

	if (policies[_i].failure == NULL) {
		ck_assert_msg(result == 0, "%s", tls_failure(server));
		return;
	}
	ck_assert_int_eq(result, -ENOPROTOOPT);
	ck_assert_msg(strstr(tls_failure(server), policies[_i].failure), "%s", tls_failure(server));
	ck_assert_int_eq(tls_handshake(client), -ENOPROTOOPT);
}
END_TEST
