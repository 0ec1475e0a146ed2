/* SPDX-License-Identifier: GPL-2.0-or-later */
/* One NBD connection after it chose its export, served in the volume's lane. */
#ifndef VX_VOLIO_NBD_SERVE_H
#define VX_VOLIO_NBD_SERVE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "volio/engine/lane.h"
#include "volio/front/nbd/nbd_context.h"

struct vio;
struct nbd_conn;

struct nbd_conn_setup {
	struct vio *vio;
	int fd; /* taken over; blocking mode does not matter */
	bool structured, has_status, read_only;
	bool write_only; /* V203 */
	const uint8_t *early;		   /* bytes that came behind the negotiation */
	size_t early_length;		   /* at most NBD_EARLY_MAX */
	void (*closed)(struct mail *mail); /* main thread: the connection is over, nothing of it is
					      left in the lane */
	/* Main thread: a block status, which nbd_conn_status_end() ends. There is one at a time. */
	void (*status)(void *owner, const struct nbd_status_request *request);
	void *owner;
};

#define NBD_EARLY_MAX 16384

/* Main thread. 0 or -ENOMEM. */
int nbd_conn_create(const struct nbd_conn_setup *setup, struct nbd_conn **out_conn);
/* Main thread, when closed() was called. */
void nbd_conn_free(struct nbd_conn *conn);
void *nbd_conn_owner_of(struct mail *mail);
/* Main thread. Takes 0 and the chunks of the reply, from malloc(); or -errno and NULL. */
void nbd_conn_status_end(struct nbd_conn *conn, int error, uint8_t *chunks, size_t length);

/* Lane calls; call->ctx is the connection. */
void nbd_run_start(struct lane_call *call);
void nbd_run_stop(struct lane_call *call); /* begins its end; closed() tells when it is over */

#endif
