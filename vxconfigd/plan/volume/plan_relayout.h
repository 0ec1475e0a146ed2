/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The steps of a relayout (docs/design/RELAYOUT.md). Each returns 0 or the error of a message. */
#ifndef VX_VXCONFIGD_PLAN_RELAYOUT_H
#define VX_VXCONFIGD_PLAN_RELAYOUT_H

#include "vxconfigd/plan/work/plan_work.h"

/* Plans the next step of the volume's relayout, which has no new mirror at present. */
[[nodiscard]] int plan_relayout_advance(struct plan_work *work, Vx__Vol *vol);
/* Removes the new mirror of the volume's relayout, if there is one. */
void plan_relayout_drop_target(struct plan_work *work, Vx__Vol *vol);
/* V161: removes that mirror if it shares a disk or tag value with a newly associated plex. */
[[nodiscard]] int plan_relayout_give_way(struct plan_work *work, Vx__Vol *vol,
					 const Vx__Plex *plex);
/*
 * Plans all the steps that are left on a copy of the records, and changes nothing. *out_peak is
 * the most sectors that they use beyond the present ones, and *out_copies the number of copies.
 */
[[nodiscard]] int plan_relayout_rehearse(const struct plan_work *work, const Vx__Vol *vol,
					 uint64_t *out_peak, unsigned int *out_copies);

/* V162: makes a layered volume of a mirrored one, or the reverse. */
[[nodiscard]] int plan_layers_convert(struct plan_work *work, Vx__Vol *vol);
/* Warns if the plan takes a snapshot that a pending conversion will have to wait for. */
void plan_layers_warn(struct plan_work *work);

#endif
