/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The plexes of a volume are compared while it is used (V44): by the owner of its resyncs, when nothing is to be
 * copied, through the same windows. Main thread only.
 *
 * It stands in the volume's record, so the next owner goes on from its resume point (V120). What it finds all nodes hear.
 */
#ifndef VX_VOLIO_VERIFY_H
#define VX_VOLIO_VERIFY_H

#include <stdbool.h>
#include <stdint.h>

#include "vxha.pb-c.h"

struct iod;
struct volume;

/* Is it asked for, and has not ended? */
bool verify_is_wanted(const struct volume *volume);
/* Nothing of the volume is to be copied, and it is wanted. */
void verify_start(struct volume *volume);
/* As sync_stop(), sync_go(), sync_retry(), sync_ack(), when one is under way. */
void verify_stop(struct volume *volume);
void verify_go(struct volume *volume);
void verify_retry(struct volume *volume);
void verify_ack(struct volume *volume, uint32_t from, const Vx__WindowAck *ack);
/* One has ended, here or elsewhere. */
void verify_receive(struct iod *iod, const Vx__Verified *verified);

#endif
