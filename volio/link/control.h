/* SPDX-License-Identifier: GPL-2.0-or-later */
/* vxiod's server for vxconfigd and vxclustadm: requests, replies and events. Main thread only. */
#ifndef VX_VOLIO_CONTROL_H
#define VX_VOLIO_CONTROL_H

#include <stdint.h>

#include "vxha.pb-c.h"

struct control;
struct iod;
struct loop;

struct control_ops {
	/* A client has sent a request. msg is valid only during the call. */
	void (*message)(struct iod *iod, uint64_t asker, const Vx__Ipc *msg);
};

[[nodiscard]] int control_create(struct loop *loop, const struct control_ops *control_ops,
				 struct iod *iod, struct control **out_control);
void control_free(struct control *control);

/* An asker is the number of a connection. A reply is dropped if that connection has closed. */
bool control_asker_is_there(const struct control *control, uint64_t asker);
void control_answer(struct control *control, uint64_t asker, uint64_t cookie, int error,
		    const char *reason);
void control_send(struct control *control, uint64_t asker, const Vx__Ipc *msg);
/* Sends an event to every connection. */
void control_event(struct control *control, const Vx__Ipc *msg);

#endif
