/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The server's side of one connection: an I/O thread carries out the client's requests on one disk.
 * The session has buffers of its own, so that two nodes never wait for each other's pool (V74).
 * The main thread makes all these calls.
 */
#ifndef VX_VOLIO_NET_SESSION_H
#define VX_VOLIO_NET_SESSION_H

#include "volio/config/iodisk.h"
#include "volio/engine/lane.h"
#include "volio/net/handshake.h"

struct session;

/* In bytes. */
struct session_layout {
	uint64_t size;
	uint64_t private_end;		   /* The writes below it change the configuration, ... */
	uint64_t heartbeat, heartbeat_end; /* ... except these. */
};

struct session_spec {
	struct lane *lane;
	struct connection connection;
	struct iodisk *disk;
	struct session_layout layout;
	uint32_t depth; /* the requests that run at one time; at most VX_SESSION_DEPTH */
	/* The session has ended, and none of its transfers is in flight. The owner frees it. */
	void (*ended)(void *ctx);
	void *ctx;
};

/* Returns NULL if there is no memory for the buffers. The caller keeps the connection and the disk.
 */
struct session *session_start(const struct session_spec *spec);
/* The session begins no further transfer, whatever has arrived at its socket. */
void session_cut(struct session *session);
/* Returns false if the session was cut, and no write to the configuration is in flight any more. */
bool session_may_configure(const struct session *session);
void session_free(struct session *session);

#endif
