// SPDX-License-Identifier: GPL-2.0-or-later
/* The bytes on a connection between two vxiods. */
#include "volio/net/wire.h"

#include <errno.h>
#include <string.h>

#include <gnutls/crypto.h>
#include <gnutls/gnutls.h>

#include "base/cursor.h"
#include "volio/net/nbd_proto.h"

#define MAGIC "VXHADISK"
#define MAGIC_BYTES 8
#define VERSION 1
#define PROOF_BYTES 32
#define KEY_PURPOSE "vxha exported disks 1"
#define CLIENT_PROOF_AT (WIRE_GREETING_BYTES + WIRE_HELLO_BYTES - PROOF_BYTES)
#define SERVER_PROOF_AT (sizeof(struct wire_handshake) - PROOF_BYTES)

#define NBD_OLDSTYLE_MAGIC UINT64_C(0x00420281861253)
#define NBD_ENOTSUP 95u

static_assert(SERVER_PROOF_AT == 208, "the handshake has no padding");

/* ---- the handshake ---- */

static int hmac(const void *key, size_t key_length, const void *text, size_t length,
		uint8_t *out_digest)
{
	return gnutls_hmac_fast(GNUTLS_MAC_SHA256, key, key_length, text, length, out_digest) == 0
		       ? 0
		       : -EACCES;
}

int wire_key_derive(const uint8_t *corosync_key, size_t length, struct wire_key *out_key)
{
	return hmac(corosync_key, length, KEY_PURPOSE, strlen(KEY_PURPOSE), out_key->bytes);
}

static int proof_make(const struct wire_handshake *handshake, const struct wire_key *key,
		      size_t proof_at, uint8_t *out_proof)
{
	uint8_t text[1 + sizeof(*handshake)] = { proof_at == CLIENT_PROOF_AT ? 'c' : 's' };

	memcpy(text + 1, handshake, proof_at);
	return hmac(key->bytes, sizeof(key->bytes), text, 1 + proof_at, out_proof);
}

static int proof_check(const struct wire_handshake *handshake, const struct wire_key *key,
		       size_t proof_at)
{
	uint8_t proof[PROOF_BYTES];

	if (proof_make(handshake, key, proof_at, proof) != 0 ||
	    gnutls_memcmp(proof, (const uint8_t *)handshake + proof_at, PROOF_BYTES) != 0) {
		return -EKEYREJECTED;
	}
	return 0;
}

void wire_greeting_encode(struct wire_handshake *handshake, const uint8_t *nonce, uint32_t flags)
{
	struct cursor cursor = cursor_write(handshake->greeting, WIRE_GREETING_BYTES);

	cursor_put_bytes(&cursor, MAGIC, MAGIC_BYTES);
	cursor_put(&cursor, VERSION, 4);
	cursor_put(&cursor, flags, 4);
	cursor_put_bytes(&cursor, nonce, WIRE_NONCE_BYTES);
}

int wire_greeting_decode(const struct wire_handshake *handshake, uint32_t *out_flags)
{
	struct cursor cursor = cursor_read(handshake->greeting, WIRE_GREETING_BYTES);

	if (memcmp(cursor_get_bytes(&cursor, MAGIC_BYTES), MAGIC, MAGIC_BYTES) != 0 ||
	    cursor_get(&cursor, 4) != VERSION) {
		return -EPROTO;
	}
	*out_flags = (uint32_t)cursor_get(&cursor, 4);
	return 0;
}

int wire_hello_encode(struct wire_handshake *handshake, const struct wire_key *key,
		      const uint8_t *nonce, const struct wire_hello *hello)
{
	struct cursor cursor = cursor_write(handshake->hello, WIRE_HELLO_BYTES);

	cursor_put_bytes(&cursor, nonce, WIRE_NONCE_BYTES);
	cursor_put(&cursor, hello->client, 4);
	cursor_put(&cursor, hello->server, 4);
	cursor_put(&cursor, hello->epoch, 8);
	cursor_put(&cursor, hello->channel, 8);
	cursor_put_text(&cursor, hello->diskid, sizeof(hello->diskid));
	return proof_make(handshake, key, CLIENT_PROOF_AT, handshake->hello + cursor.offset);
}

int wire_hello_decode(const struct wire_handshake *handshake, const struct wire_key *key,
		      struct wire_hello *out_hello)
{
	struct cursor cursor = cursor_read(handshake->hello, WIRE_HELLO_BYTES);
	const int error = proof_check(handshake, key, CLIENT_PROOF_AT);

	if (error != 0) {
		return error;
	}
	(void)cursor_get_bytes(&cursor, WIRE_NONCE_BYTES);
	out_hello->client = (uint32_t)cursor_get(&cursor, 4);
	out_hello->server = (uint32_t)cursor_get(&cursor, 4);
	out_hello->epoch = cursor_get(&cursor, 8);
	out_hello->channel = cursor_get(&cursor, 8);
	cursor_get_text(&cursor, out_hello->diskid, sizeof(out_hello->diskid));
	return cursor.bad ? -EPROTO : 0;
}

int wire_verdict_encode(struct wire_handshake *handshake, const struct wire_key *key,
			enum wire_verdict verdict)
{
	struct cursor cursor = cursor_write(handshake->verdict, WIRE_VERDICT_BYTES);

	cursor_put(&cursor, verdict, 4);
	cursor_put(&cursor, 0, 4);
	return proof_make(handshake, key, SERVER_PROOF_AT, handshake->verdict + cursor.offset);
}

int wire_verdict_decode(const struct wire_handshake *handshake, const struct wire_key *key,
			enum wire_verdict *out_verdict)
{
	struct cursor cursor = cursor_read(handshake->verdict, WIRE_VERDICT_BYTES);
	const uint64_t verdict = cursor_get(&cursor, 4);
	const int error = proof_check(handshake, key, SERVER_PROOF_AT);

	if (error != 0 || verdict > WIRE_REFUSED) {
		return error ?: -EPROTO;
	}
	*out_verdict = (enum wire_verdict)verdict;
	return 0;
}

/* ---- NBD ---- */

void wire_oldstyle_encode(uint64_t size_bytes, uint8_t *out_bytes)
{
	memset(out_bytes, 0, WIRE_OLDSTYLE_BYTES);
	nbd_put(out_bytes, 8, NBD_MAGIC);
	nbd_put(out_bytes + 8, 8, NBD_OLDSTYLE_MAGIC);
	nbd_put(out_bytes + 16, 8, size_bytes);
	nbd_put(out_bytes + 24, 4,
		NBD_FLAG_HAS_FLAGS | NBD_FLAG_SEND_FLUSH | NBD_FLAG_SEND_FUA |
			NBD_FLAG_SEND_WRITE_ZEROES);
}

void wire_request_encode(const struct disk_transfer *transfer, uint64_t cookie, uint8_t *out_bytes)
{
	static const enum nbd_command commands[] = {
		[TRANSFER_READ] = NBD_CMD_READ,		 [TRANSFER_WRITE] = NBD_CMD_WRITE,
		[TRANSFER_FLUSH] = NBD_CMD_FLUSH,	 [TRANSFER_ZERO] = NBD_CMD_WRITE_ZEROES,
		[TRANSFER_PUNCH] = NBD_CMD_WRITE_ZEROES,
	};

	nbd_put(out_bytes, 4, NBD_REQUEST_MAGIC);
	nbd_put(out_bytes + 4, 2,
		(transfer->is_durable ? NBD_CMD_FLAG_FUA : 0) |
			(transfer->kind == TRANSFER_ZERO ? NBD_CMD_FLAG_NO_HOLE : 0));
	nbd_put(out_bytes + 6, 2, commands[transfer->kind]);
	nbd_put(out_bytes + 8, 8, cookie);
	nbd_put(out_bytes + 16, 8, transfer->offset);
	nbd_put(out_bytes + 24, 4, transfer->length);
}

int wire_request_decode(const uint8_t *bytes, struct disk_transfer *out_transfer,
			uint64_t *out_cookie)
{
	const uint64_t flags = nbd_get(bytes + 4, 2), command = nbd_get(bytes + 6, 2);
	struct disk_transfer transfer = { .offset = nbd_get(bytes + 16, 8),
					  .length = nbd_get(bytes + 24, 4),
					  .is_durable = (flags & NBD_CMD_FLAG_FUA) != 0 };

	if (nbd_get(bytes, 4) != NBD_REQUEST_MAGIC) {
		return -EPROTO;
	}
	if (command == NBD_CMD_FLUSH) {
		transfer = (struct disk_transfer){ .kind = TRANSFER_FLUSH };
	} else if (command == NBD_CMD_WRITE_ZEROES && !transfer.is_durable) {
		transfer.kind =
			(flags & NBD_CMD_FLAG_NO_HOLE) != 0 ? TRANSFER_ZERO : TRANSFER_PUNCH;
	} else if (command <= NBD_CMD_WRITE && transfer.length <= REMOTE_TRANSFER_BYTES) {
		transfer.kind = command == NBD_CMD_READ ? TRANSFER_READ : TRANSFER_WRITE;
	} else {
		return -EPROTO;
	}
	*out_transfer = transfer;
	*out_cookie = nbd_get(bytes + 8, 8);
	return 0;
}

void wire_reply_encode(int error, uint64_t cookie, uint8_t *out_bytes)
{
	const uint32_t known = error == -ENOSPC ? NBD_ENOSPC : NBD_ENOTSUP;
	const uint32_t number = error == -ENOSPC || error == -EOPNOTSUPP ? known : NBD_EIO;

	nbd_put(out_bytes, 4, NBD_SIMPLE_MAGIC);
	nbd_put(out_bytes + 4, 4, error == 0 ? 0 : number);
	nbd_put(out_bytes + 8, 8, cookie);
}

int wire_reply_decode(const uint8_t *bytes, int *out_error, uint64_t *out_cookie)
{
	const uint64_t number = nbd_get(bytes + 4, 4);

	if (nbd_get(bytes, 4) != NBD_SIMPLE_MAGIC) {
		return -EPROTO;
	}
	*out_error = number == 0 ? 0 : -EIO;
	if (number == NBD_ENOSPC || number == NBD_ENOTSUP) {
		*out_error = number == NBD_ENOSPC ? -ENOSPC : -EOPNOTSUPP;
	}
	*out_cookie = nbd_get(bytes + 8, 8);
	return 0;
}
