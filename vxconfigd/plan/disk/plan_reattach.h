/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Plans that attach failed plexes again (V77), and those that record what this relies on. Pure. */
#ifndef VX_VXCONFIGD_PLAN_REATTACH_H
#define VX_VXCONFIGD_PLAN_REATTACH_H

#include "vxconfigd/plan/work/plan_work.h"

/* One transaction reattaches at most this many plexes, so that its proposal fits into a message. */
#define REATTACH_PLEXES_MAX 100

/*
 * Plans the reattach of those of the plexes that have failed and can be attached now. Returns 0, or
 * -VX_E_STALE if there is none.
 */
[[nodiscard]] int plan_reattach(const Vx__Config *config, const struct plan_env *env,
				const uint64_t *plex_rid, size_t count, struct plan **out_plan);

/* Plans detaches_mark(). Returns 0, or -VX_E_STALE if that would change nothing. */
[[nodiscard]] int plan_mark_detaches(const Vx__Config *config, struct plan **out_plan);

/* A heartbeat for a subdisk. It is valid while the plex is as it was when the master asked. */
struct subdisk_proof {
	uint64_t sd_rid, plex_since, plex_attach;
	struct heartbeat heartbeat;
};

/* Plans to record the proofs that still hold (V78). Returns 0, or -VX_E_STALE if none does. */
[[nodiscard]] int plan_record_proofs(const Vx__Config *config, const struct subdisk_proof *proof,
				     size_t count, struct plan **out_plan);

#endif
