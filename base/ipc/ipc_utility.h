/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the utilities share when they open a call to a daemon. */
#ifndef VX_BASE_IPC_IPC_UTILITY_H
#define VX_BASE_IPC_IPC_UTILITY_H

#include <unistd.h>

#include "base/errors.h"
#include "base/ipc/ipc.h"
#include "base/loop.h"

/* A callback for ipc_call_open_look(). deadline_ms points to a uint64_t of clock_ms(). */
[[nodiscard]] static inline int ipc_check_deadline(void *deadline_ms)
{
	return clock_ms() >= *(const uint64_t *)deadline_ms ? -VX_E_TIMEOUT : 0;
}

/* Tells vxclustd that the caller is a utility. */
[[nodiscard]] static inline int ipc_register_utility(struct ipc_call *call)
{
	Vx__Register hello = VX__REGISTER__INIT;
	Vx__Ipc message = VX__IPC__INIT;

	hello.client = VX__CLIENT__CLIENT_ADM;
	hello.pid = (uint32_t)getpid();
	message.body_case = VX__IPC__BODY_REG;
	message.reg = &hello;
	return ipc_call_send(call, &message);
}

#endif
