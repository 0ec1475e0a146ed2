/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * vxclustadm stopnode waits while a timed-out transfer of this node may still land (V54), and while
 * other nodes need the disks that this one exports (R32).
 */
#ifndef VX_AGENT_ADM_ADM_LEAVE_H
#define VX_AGENT_ADM_ADM_LEAVE_H

#include <stdint.h>

#include "agent/adm/adm.h"

/* Prints what it waits for. Returns 0, or the exit code if it still waits at end_ms (0: never). */
[[nodiscard]] int adm_leave_await_permit(const struct adm_options *options, uint64_t end_ms);

adm_verb_fn adm_maystop;

#endif
