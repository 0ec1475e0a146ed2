/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The server for vxconfigd, and for questions of vxclustadm: requests in, answers and events out.
 * Main thread only. */
#ifndef VX_VOLIO_CONTROL_H
#define VX_VOLIO_CONTROL_H

#include <stdbool.h>
#include <stdint.h>

#include "vxha.pb-c.h"

struct control;
struct iod;
struct loop;

struct control_ops {
	/* A client has sent a request. msg is valid only during the call. */
	void (*message)(struct iod *iod, uint64_t asker, const Vx__Ipc *msg);
};

int control_create(struct loop *loop, const struct control_ops *control_ops, struct iod *iod,
		   struct control **out_control);
void control_free(struct control *control);

/* Askers are connections by number: an answer goes to one if it is still there. */
bool control_asker_is_there(const struct control *control, uint64_t asker);
void control_answer(struct control *control, uint64_t asker, uint64_t cookie, int error,
		    const char *reason);
void control_send(struct control *control, uint64_t asker, const Vx__Ipc *msg);
/* Sends an event to every connection. */
void control_event(struct control *control, const Vx__Ipc *msg);

#endif
