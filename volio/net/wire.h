/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The bytes on a connection between two vxiods. Pure.
 *
 * The handshake (V187) is little-endian. Each proof is the HMAC-SHA256, under the key of the
 * cluster, of one letter for the sender's role and all earlier bytes of the handshake.
 *
 *   server    0  8   "VXHADISK"     client   48  32  nonce         server  200  4   verdict
 *             8  4   version 1               80  4   client's id           204  4   zero
 *            12  4   flags                   84  4   server's id           208  32  proof
 *            16  32  nonce                   88  8   client's epoch
 *                                            96  8   channel
 *                                           104  64  disk id
 *                                           168  32  proof
 *
 * For TLS (V199) the client answers the greeting with WIRE_START_TLS, and all the rest goes inside
 * TLS. NBD's transmission phase follows, with simple replies. A hello without a disk id is a probe
 * (V197): after the verdict the client sends WIRE_PROBE_BYTES, and the server as many.
 */
#ifndef VX_VOLIO_NET_WIRE_H
#define VX_VOLIO_NET_WIRE_H

#include <stddef.h>
#include <stdint.h>

#include "base/format/remote_path.h"
#include "volio/config/disk_transfer.h"

#define WIRE_KEY_BYTES 32
#define WIRE_NONCE_BYTES 32
#define WIRE_GREETING_BYTES 48
#define WIRE_HELLO_BYTES 152
#define WIRE_VERDICT_BYTES 40
#define WIRE_REQUEST_BYTES 28
#define WIRE_REPLY_BYTES 16
#define WIRE_OLDSTYLE_BYTES 152
#define WIRE_START_TLS "VXHA-TLS"
#define WIRE_START_TLS_BYTES 8
#define WIRE_PROBE_BYTES 10000 /* more than a jumbo frame holds */

/* The flags of the greeting. Release 0.4.0 sends none, and ignores them. */
#define WIRE_KNOWS_TLS 1u /* and probes */
#define WIRE_WANTS_TLS 2u

struct wire_key {
	uint8_t bytes[WIRE_KEY_BYTES];
};

/* Both ends keep the whole handshake. */
struct wire_handshake {
	uint8_t greeting[WIRE_GREETING_BYTES];
	uint8_t hello[WIRE_HELLO_BYTES];
	uint8_t verdict[WIRE_VERDICT_BYTES];
};

struct wire_hello {
	uint32_t client, server; /* node ids */
	uint64_t epoch;		 /* of the client's last view; 0: it is no member */
	uint64_t channel;	 /* the same for all connections that replace each other */
	char diskid[REMOTE_DISKID_SIZE];
};

static inline bool wire_hello_is_probe(const struct wire_hello *hello)
{
	return hello->diskid[0] == '\0';
}

enum wire_verdict : uint32_t {
	WIRE_ACCEPTED, /* This one and the next also say that the channel's earlier I/O has ended.
			*/
	WIRE_NO_DISK,
	WIRE_REFUSED,
};

/* The next three return 0, or -EACCES if GnuTLS refuses to compute. */
[[nodiscard]] int wire_key_derive(const uint8_t *corosync_key, size_t length,
				  struct wire_key *out_key);
[[nodiscard]] int wire_hello_encode(struct wire_handshake *handshake, const struct wire_key *key,
				    const uint8_t *nonce, const struct wire_hello *hello);
[[nodiscard]] int wire_verdict_encode(struct wire_handshake *handshake, const struct wire_key *key,
				      enum wire_verdict verdict);
void wire_greeting_encode(struct wire_handshake *handshake, const uint8_t *nonce, uint32_t flags);

/* The next three return 0, -EPROTO, or -EKEYREJECTED for a wrong proof. */
[[nodiscard]] int wire_greeting_decode(const struct wire_handshake *handshake, uint32_t *out_flags);
[[nodiscard]] int wire_hello_decode(const struct wire_handshake *handshake,
				    const struct wire_key *key, struct wire_hello *out_hello);
[[nodiscard]] int wire_verdict_decode(const struct wire_handshake *handshake,
				      const struct wire_key *key, enum wire_verdict *out_verdict);

/* NBD's oldstyle handshake, with which libnbd begins a connection to this node's vxiod. */
void wire_oldstyle_encode(uint64_t size_bytes, uint8_t *out_bytes);

void wire_request_encode(const struct disk_transfer *transfer, uint64_t cookie, uint8_t *out_bytes);
/* Returns 0, or -EPROTO for an unknown command or for more data than REMOTE_TRANSFER_BYTES. */
[[nodiscard]] int wire_request_decode(const uint8_t *bytes, struct disk_transfer *out_transfer,
				      uint64_t *out_cookie);
/* error is 0 or -errno. The wire knows only -EIO, -ENOSPC and -EOPNOTSUPP. */
void wire_reply_encode(int error, uint64_t cookie, uint8_t *out_bytes);
/* Returns 0 or -EPROTO. */
[[nodiscard]] int wire_reply_decode(const uint8_t *bytes, int *out_error, uint64_t *out_cookie);

#endif
