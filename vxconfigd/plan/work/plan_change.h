/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What a planner is given and what it makes, and the plans that need no request. Pure. */
#ifndef VX_VXCONFIGD_PLAN_PLAN_CHANGE_H
#define VX_VXCONFIGD_PLAN_PLAN_CHANGE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/limits.h"
#include "vxconfigd/metadata/record/owner_index.h"
#include "vxconfigd/metadata/volume/reattach.h"
#include "vxconfigd/metadata/setback.h"
#include "vxha.pb-c.h"

/* V251: what the master has found in a volume or a plex. */
struct plan_content {
	uint64_t rid;
	int error; /* not 0: it could not be read */
	char words[96]; /* "an XFS file system"; "": it has no known signature */
	char identity[80]; /* the type and the UUID */
};

struct plan_env {
	const char *node, *host, *cluster; /* where it runs; cluster "" = not in a cluster */
	uint64_t now_s; /* wall clock: for dgid and creation times */
	uint64_t serial; /* for dgid: "now_s.serial.host" */
	uint8_t random[16]; /* for a volume's guid */
	const Vx__DiskInfo *const *disk; /* all that this node sees; diskid "" = not initialised */
	size_t disk_count;
	uint32_t protocol; /* that the cluster runs: what a later one brought is refused (R21) */
	bool has_key; /* Corosync has one, so the nodes may serve disks to each other */
	struct setback setback; /* each plan begins with what follows from it (D25) */
	heartbeat_of_disk *heartbeat_of; /* NULL: no failed plex is proven to be unchanged (V78) */
	void *heartbeat_ctx;
	struct owner_index owners; /* of the configuration that is planned on, or zeroed */
	const struct plan_content *content;
	size_t content_count;
	bool waives_content; /* The plan is made only to ask the nodes for users (V250). */
};

struct plan {
	Vx__TxnKind kind; /* CHANGE; IMPORT: init; DEPORT: deport and destroy */
	Vx__Config *config; /* IMPORT: the whole new configuration (epoch and seq 0); else NULL */
	Vx__Delta *delta; /* CHANGE: may be empty (delta_is_empty()): nothing to do; else NULL */
	uint64_t quiesce[VX_VOLUMES_MAX]; /* rids of volumes whose I/O must be quiet */
	size_t quiesce_count;
	char *need_disk[VX_DISKS_MAX]; /* diskids that every node must reach */
	size_t need_disk_count;
	/* Volumes whose dirty log must be written first: anew, or what any node has marked is folded. */
	struct plan_log {
		uint64_t vol_rid;
		bool fold;
		uint64_t merge_rid; /* not 0: the log only gains the FastResync map of this volume (V85) */
		uint64_t dirty_len; /* so much at the end of the volume needs recovery (V162) */
		uint64_t unchanged_since; /* not 0: the maps must only show no change from that generation on (T34) */
	} format_log[VX_VOLUMES_MAX];
	size_t format_log_count;
	bool format_dirty; /* new ones have every region marked (mirrors are not yet equal) */
	/* Disks (diskids) whose label changes. label_clear: the disk leaves the
	 * group. Otherwise it becomes what the new content says; DEPORT: it keeps the group and
	 * loses its owner. */
	char *label_disk[VX_DISKS_MAX];
	size_t label_disk_count;
	bool label_clear;
	uint64_t unsearched_rid; /* not 0: it must be made again, with the content of that record in plan_env */
	bool flush; /* CHANGE: those labels and all configuration copies are written, even if nothing changes */
};

void plan_free(struct plan *plan);

/*
 * Plan that detaches a plex after a write error (data: IOFAIL; the volume goes on with the others).
 * -VX_E_LAST: no other active plex is left. -VX_E_NOTFOUND: no such plex in that volume.
 * -VX_E_STALE: it is not active (any more): nothing to do.
 */
int plan_detach(const Vx__Config *config, uint64_t vol_rid, uint64_t plex_rid,
		struct plan **out_plan);
/* Plan that places the configuration copies anew (D23). -VX_E_STALE: they are where they should be. -VX_E_MINORITY: most
 * are not seen, so nothing can be changed. */
int plan_copies(const Vx__Config *config, bool (*is_seen)(void *ctx, const char *diskid), void *ctx, struct plan **out_plan);
/* Plan that detaches what is on disks that are not seen (V58). -VX_E_STALE: nothing is, or nothing stands in for it. */
int plan_gone(const Vx__Config *config, bool (*is_seen)(void *ctx, const char *diskid), void *ctx, struct plan **out_plan);
/* T35: the same, but only for the plexes that take I/O. */
int plan_leave_out(const Vx__Config *config, bool (*is_kept)(void *ctx, const char *diskid), void *ctx,
		   struct plan **out_plan);
/* Plan that makes a volume ACTIVE when its synchronisation ended, and the plexes whose attaches these
 * were. -VX_E_NOTFOUND; -VX_E_STALE: it is not in state SYNC (any more), and no such attach goes on.
 */
int plan_synced(const Vx__Config *config, uint64_t vol_rid, const uint64_t *attach, size_t count, struct plan **out_plan);
/* V120: plans the resume points of the operations with these numbers. -VX_E_STALE: none moves on. */
int plan_reached(const Vx__Config *config, uint64_t vol_rid, uint64_t sector, const uint64_t *number, size_t count,
		 struct plan **out_plan);
/* Plan that ends the comparison of a volume's plexes with that number. -VX_E_NOTFOUND; -VX_E_STALE: there is
 * none. It records the result, unless that is NULL. */
int plan_verified(const Vx__Config *config, uint64_t vol_rid, uint64_t number, const Vx__Scrub *result,
		  struct plan **out_plan);

#endif
