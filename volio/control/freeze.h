/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * V87: the file systems on the origins of a snapshot are frozen from this node's vote until the
 * volumes are suspended.
 *
 * vxconfigd asks for that with an IodSuspend that has split_rid but no vol_rid. It gets the reply
 * when all are frozen. The freeze belongs to the transaction, and ends as its suspension would.
 */
#ifndef VX_VOLIO_CONTROL_FREEZE_H
#define VX_VOLIO_CONTROL_FREEZE_H

#include <stdint.h>

#include "vxha.pb-c.h"

struct iod;

void freeze_request(struct iod *iod, uint64_t client_id, const Vx__Ipc *msg);
/*
 * Thaws the file systems of a transaction, unless that would release other nodes, which may not be
 * drained yet. Returns 0 if all were still frozen, and else -VX_E_TIMEOUT with a text in out_reason
 * (VX_REASON_MAX).
 */
[[nodiscard]] int freeze_on_drained(struct iod *iod, const ProtobufCBinaryData *txid,
				    char *out_reason);
/* Thaws the file systems of a transaction. */
void freeze_end(struct iod *iod, const ProtobufCBinaryData *txid);
/* Thaws a group's file systems whose client has disconnected, or all of them. */
void freeze_lift(struct iod *iod, const char *dgid, bool all);

#endif
