/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Joins the directories of vxiod: every call that runs upward gets its target here. vxiod, the
 * simulator of the data path and the unit tests all set up their struct iod with these functions.
 */
#ifndef VX_VOLIO_WIRING_H
#define VX_VOLIO_WIRING_H

struct front_ops;
struct iod;

/*
 * Fills in the callbacks, lists and private state of an iod whose other fields the caller owns.
 * front_table has FRONT_COUNT rows; the caller starts the front ends. Returns 0 or -ENOMEM.
 */
[[nodiscard]] int wiring_init(struct iod *iod, const struct front_ops *const *front_table);
/* Frees that state and the disk groups. Also safe on a zeroed iod, or after a failure. */
void wiring_free(struct iod *iod);

/* Listens for vxconfigd and connects to vxclustd, on iod->loop. Returns 0 or an error. */
[[nodiscard]] int wiring_connect(struct iod *iod);
/* Closes whichever of the two was made. */
void wiring_disconnect(struct iod *iod);

#endif
