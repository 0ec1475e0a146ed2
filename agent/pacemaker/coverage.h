/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Decides whether fencing by SCSI-3 reservations keeps a fenced node off a disk (R26). */
#ifndef VX_AGENT_COVERAGE_H
#define VX_AGENT_COVERAGE_H

#include "agent/pacemaker/fence_methods.h"
#include "vxha.pb-c.h"

/*
 * identity is the disk in the form in which the methods list their disks; "" matches nothing.
 * reservation is NULL if it could not be read. Returns true if the disk is covered. Otherwise
 * out_reason (VX_REASON_MAX) gets the cause and the remedy, as words that follow the disk's name.
 */
bool coverage_holds(const struct fence_methods *methods, const char *identity,
		    const Vx__Reservation *reservation, char *out_reason);

/*
 * Returns true if the keys on a covered disk are as the fence agents assume: none belongs to the
 * node `fenced` (may be NULL), and none shows that the keys have shifted. out_reason is as above.
 */
bool coverage_keys_hold(const struct fence_methods *methods, const struct fence_cluster *cluster,
			const char *fenced, const Vx__Reservation *reservation, char *out_reason);

#endif
