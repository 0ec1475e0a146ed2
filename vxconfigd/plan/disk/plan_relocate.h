/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Hot relocation: rebuilds on other disks what lay on failed ones (V81). Pure. */
#ifndef VX_VXCONFIGD_PLAN_RELOCATE_H
#define VX_VXCONFIGD_PLAN_RELOCATE_H

#include "vxconfigd/plan/work/plan_change.h"

struct relocate_disks {
	const uint64_t *failed_rid; /* the disks whose subdisks are to be rebuilt */
	size_t failed_count;
	/* Returns true if every node can access the disk. Only these are sources and targets. */
	bool (*is_usable)(void *ctx, const char *diskid);
	void *ctx;
};

struct relocate_result {
	size_t relocated; /* plexes and logs that the plan rebuilds */
	size_t left;	  /* those that stay on a failed disk */
	bool more;	  /* some stay only because the transaction is full: plan again after it */
	char reason[VX_REASON_MAX]; /* names the first that stays, and says why; or "" */
};

/*
 * Gives the detached plexes on the failed disks new subdisks, and begins to attach them. Of env it
 * reads the disks and setback. Returns 0 and a plan for as many plexes as can be
 * rebuilt, or -VX_E_STALE if none can. Fills in *out_result in both cases.
 */
[[nodiscard]] int plan_relocate(const Vx__Config *config, const struct plan_env *env,
				const struct relocate_disks *disks, struct plan **out_plan,
				struct relocate_result *out_result);

#endif
