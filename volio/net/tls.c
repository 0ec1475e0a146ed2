// SPDX-License-Identifier: GPL-2.0-or-later
/* TLS 1.3 with a pre-shared key, from GnuTLS. */
#include "volio/net/tls.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include <gnutls/gnutls.h>

/*
 * These follow the system's default priorities, so its crypto policy chooses the curves. With
 * ECDHE, a key that is stolen later reveals no recorded traffic. The finite fields would be too
 * slow for the main thread. GnuTLS ties a pre-shared key to SHA-256, which rules AES-256 out.
 * ChaCha20 is for a policy that forbids AES-128.
 */
#define PRIORITIES \
	"-VERS-ALL:+VERS-TLS1.3:-KX-ALL:+ECDHE-PSK:-GROUP-DH-ALL:" \
	"-CIPHER-ALL:+AES-128-GCM:+CHACHA20-POLY1305"
#define IDENTITY "vxha"
#define RECORD_ROOM (TLS_RECORD_BYTES + 256) /* with its header and tag, and a key update */
#define BUFFER_BYTES ((size_t)4 * RECORD_ROOM)

struct tls {
	gnutls_session_t session;
	gnutls_psk_client_credentials_t client;
	gnutls_psk_server_credentials_t server;
	struct wire_key key;
	int failure; /* GnuTLS's reason why the handshake cannot succeed, or 0 */
	size_t input_begin, input_end, output_end;
	uint8_t input[BUFFER_BYTES], output[BUFFER_BYTES];
};

/* ---- the buffers ---- */

static ssize_t tls_pull(gnutls_transport_ptr_t ctx, void *data, size_t length)
{
	struct tls *tls = ctx;

	length = MIN(length, tls->input_end - tls->input_begin);
	if (length == 0) {
		gnutls_transport_set_errno(tls->session, EAGAIN);
		return -1;
	}
	memcpy(data, tls->input + tls->input_begin, length);
	tls->input_begin += length;
	return (ssize_t)length;
}

static int tls_has_input(gnutls_transport_ptr_t ctx, unsigned int)
{
	const struct tls *tls = ctx;

	return tls->input_begin < tls->input_end;
}

static ssize_t tls_push(gnutls_transport_ptr_t ctx, const void *data, size_t length)
{
	struct tls *tls = ctx;

	if (length > BUFFER_BYTES - tls->output_end) {
		gnutls_transport_set_errno(tls->session, ENOBUFS);
		return -1;
	}
	memcpy(tls->output + tls->output_end, data, length);
	tls->output_end += length;
	return (ssize_t)length;
}

struct iovec tls_input(struct tls *tls)
{
	tls->input_begin = tls->input_end = 0;
	return (struct iovec){ tls->input, BUFFER_BYTES };
}

void tls_received(struct tls *tls, size_t length)
{
	tls->input_end += length;
}

struct iovec tls_output(struct tls *tls)
{
	return (struct iovec){ tls->output, tls->output_end };
}

void tls_sent(struct tls *tls, size_t length)
{
	tls->output_end -= length;
	memmove(tls->output, tls->output + length, tls->output_end);
}

/* ---- the session ---- */

static int tls_find_key(gnutls_session_t session, const char *identity, gnutls_datum_t *out_key)
{
	const struct tls *tls = gnutls_transport_get_ptr(session);

	out_key->data = strcmp(identity, IDENTITY) == 0 ? gnutls_malloc(WIRE_KEY_BYTES) : NULL;
	if (out_key->data == NULL) {
		return -1;
	}
	out_key->size = WIRE_KEY_BYTES;
	memcpy(out_key->data, tls->key.bytes, WIRE_KEY_BYTES);
	return 0;
}

static int server_set_key(struct tls *tls)
{
	const int error = gnutls_psk_allocate_server_credentials(&tls->server);

	if (error != 0) {
		return error;
	}
	gnutls_psk_set_server_credentials_function(tls->server, tls_find_key);
	return gnutls_credentials_set(tls->session, GNUTLS_CRD_PSK, tls->server);
}

static int client_set_key(struct tls *tls)
{
	const gnutls_datum_t key = { tls->key.bytes, WIRE_KEY_BYTES };
	int error = gnutls_psk_allocate_client_credentials(&tls->client);

	error = error
			?: gnutls_psk_set_client_credentials(tls->client, IDENTITY, &key,
							     GNUTLS_PSK_KEY_RAW);
	return error ?: gnutls_credentials_set(tls->session, GNUTLS_CRD_PSK, tls->client);
}

struct tls *tls_create(bool is_server, const struct wire_key *key)
{
	const unsigned int role = is_server ? GNUTLS_SERVER : GNUTLS_CLIENT | GNUTLS_KEY_SHARE_TOP;
	struct tls *tls = malloc(sizeof(*tls));

	if (tls == NULL) {
		return NULL;
	}
	memset(tls, 0, offsetof(struct tls, input));
	tls->key = *key;
	if (gnutls_init(&tls->session, role | GNUTLS_NONBLOCK | GNUTLS_NO_TICKETS) != 0) {
		tls->session = NULL;
	}
	if (tls->session == NULL || (is_server ? server_set_key(tls) : client_set_key(tls)) != 0) {
		tls_free(tls);
		return NULL;
	}
	tls->failure = gnutls_set_default_priority_append(tls->session, PRIORITIES, NULL, 0);
	gnutls_handshake_set_timeout(tls->session, 0); /* handshake.c has the time limit. */
	gnutls_transport_set_ptr(tls->session, tls);
	gnutls_transport_set_pull_function(tls->session, tls_pull);
	gnutls_transport_set_pull_timeout_function(tls->session, tls_has_input);
	gnutls_transport_set_push_function(tls->session, tls_push);
	return tls;
}

void tls_free(struct tls *tls)
{
	if (tls == NULL) {
		return;
	}
	if (tls->session != NULL) {
		gnutls_deinit(tls->session);
	}
	if (tls->client != NULL) {
		gnutls_psk_free_client_credentials(tls->client);
	}
	if (tls->server != NULL) {
		gnutls_psk_free_server_credentials(tls->server);
	}
	explicit_bzero(&tls->key, sizeof(tls->key));
	free(tls);
}

/* GnuTLS also returns GNUTLS_E_AGAIN after a message of its own, such as a key update. */
static bool tls_goes_on(struct tls *tls, ssize_t result)
{
	return result == GNUTLS_E_AGAIN && tls_has_input(tls, 0);
}

int tls_handshake(struct tls *tls)
{
	/* An alert record. gnutls_alert_send() crashes in a session without priorities. */
	static const uint8_t alert[] = {
		21, 3, 3, 0, 2, GNUTLS_AL_FATAL, GNUTLS_A_HANDSHAKE_FAILURE
	};
	int result = 0;

	do {
		result = tls->failure ?: gnutls_handshake(tls->session);
	} while (tls_goes_on(tls, result));
	if (result == 0 || result == GNUTLS_E_AGAIN) {
		return result == 0 ? 0 : -EAGAIN;
	}
	tls->failure = result;
	/* The server says this of a client whose proof of the key is wrong. */
	if (result == GNUTLS_E_RECEIVED_ILLEGAL_PARAMETER) {
		return -EKEYREJECTED;
	}
	(void)tls_push(tls, alert, sizeof(alert));
	return -ENOPROTOOPT;
}

const char *tls_failure(const struct tls *tls)
{
	return gnutls_strerror(tls->failure);
}

ssize_t tls_read(struct tls *tls, void *data, size_t length)
{
	ssize_t result = 0;

	do {
		result = gnutls_record_recv(tls->session, data, length);
	} while (tls_goes_on(tls, result));
	if (result == GNUTLS_E_AGAIN) {
		return -EAGAIN;
	}
	return result > 0 ? result : -EBADMSG;
}

bool tls_can_write(const struct tls *tls)
{
	return BUFFER_BYTES - tls->output_end >= RECORD_ROOM;
}

int tls_write(struct tls *tls, const void *data, size_t length)
{
	return gnutls_record_send(tls->session, data, length) == (ssize_t)length ? 0 : -EBADMSG;
}
