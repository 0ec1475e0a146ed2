/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * V199: TLS 1.3 with a pre-shared key, between two buffers. The caller moves the bytes from and to
 * the socket. The main thread makes the handshake, and then gives the object to one I/O thread.
 */
#ifndef VX_VOLIO_NET_TLS_H
#define VX_VOLIO_NET_TLS_H

#include <sys/types.h>
#include <sys/uio.h>

#include "volio/net/wire.h"

#define TLS_RECORD_BYTES 16384

struct tls;

/* Returns NULL if GnuTLS fails. */
struct tls *tls_create(bool is_server, const struct wire_key *key);
/* tls may be NULL. */
void tls_free(struct tls *tls);

/* Returns the room for bytes from the socket, after a call below has returned -EAGAIN. */
struct iovec tls_input(struct tls *tls);
void tls_received(struct tls *tls, size_t length);
/* Returns the bytes for the socket. They stay in their place until tls_sent(). */
struct iovec tls_output(struct tls *tls);
void tls_sent(struct tls *tls, size_t length);

/*
 * Returns 0 when it is complete, -EAGAIN if it needs input, -EKEYREJECTED, or -ENOPROTOOPT for any
 * other reason, such as a crypto policy. The output then tells the other end.
 */
[[nodiscard]] int tls_handshake(struct tls *tls);
/* Returns GnuTLS's words for the failure of the handshake, in static memory. */
const char *tls_failure(const struct tls *tls);
/* Returns the bytes that it has decrypted, -EAGAIN if it needs input, or -EBADMSG. */
[[nodiscard]] ssize_t tls_read(struct tls *tls, void *data, size_t length);
/* Returns true if the output has room for one more record. */
bool tls_can_write(const struct tls *tls);
/* Adds a record of at most TLS_RECORD_BYTES to the output. Returns 0 or -EBADMSG. */
[[nodiscard]] int tls_write(struct tls *tls, const void *data, size_t length);

#endif
