// SPDX-License-Identifier: GPL-2.0-or-later
/* The simulator of the data path: vxiod of a node, from its start (as vxiod.c does it) to its loss. */
#include <stdlib.h>

#include "tests/datasim/dsim.h"
#include "volio/control/wiring.h"
#include "volio/engine/engine.h"
#include "volio/front/fronts.h"
#include "volio/volume/volume.h"

struct dsim_start {
	struct iod iod;
	bool has_box;
	bool lane_wakes, main_wakes; /* it is on its way */
};

bool node_has_box(uint32_t node)
{
	return dsim.node[node].start->has_box;
}

struct iod *node_iod(uint32_t node)
{
	return dsim.node[node].up ? &dsim.node[node].start->iod : NULL;
}

/* ---- threads ---- */

static void node_lane_round(void *ctx, uint64_t arg)
{
	struct dsim_start *start = ctx;

	(void)arg;
	start->lane_wakes = false;
	lane_round(start->iod.lane[0]);
}

void node_lane_wake(uint32_t node)
{
	struct dsim_start *start = dsim.node[node].start;

	if (!start->lane_wakes) {
		start->lane_wakes = true;
		dsim_later(dsim_delay(1, 200), node, node_lane_round, start, 0);
	}
}

static void node_main_mail(void *ctx, uint64_t arg)
{
	struct dsim_start *start = ctx;

	(void)arg;
	start->main_wakes = false;
	mailbox_deliver(&start->iod.box);
}

void node_main_wake(uint32_t node)
{
	struct dsim_start *start = dsim.node[node].start;

	if (!start->main_wakes) {
		start->main_wakes = true;
		dsim_later(dsim_delay(1, 300), node, node_main_mail, start, 0);
	}
}

/* ---- life ---- */

static void node_begins(void *ctx, uint64_t arg)
{
	struct dsim_start *start = calloc(1, sizeof(*start));
	struct iod *iod = &start->iod;

	(void)ctx;
	(void)arg;
	if (start == NULL) {
		abort();
	}
	dsim.node[dsim.self].start = start;
	if (loop_create(&iod->loop) != 0 || wiring_init(iod, front_table) != 0 ||
	    mailbox_open(&iod->box) != 0) {
		abort();
	}
	start->has_box = true;
	if (lane_create(&iod->box, &iod->budget, &iod->lane[0]) != 0 ||
	    lane_begin(iod->lane[0]) != 0 ||
	    wiring_connect(iod) != 0) {
		abort();
	}
	iod->lanes = 1;
	iod->limits = dsim.options.seed % 2 == 0 ? (struct disk_limits){ 1000, 0 } : (struct disk_limits){ 2000, 600 };
	iod->outage_wait_s = dsim.options.seed % 3 == 0; /* V55: what fails begins anew for a while */
	iod->dirty_max_bytes = dsim.options.seed % 4 == 0; /* V51: as few as can be */
	if (dsim.options.seed % 4 == 1 && dsim_chance(80)) { /* V179: fine marks far from the limit, beside whole ones */
		iod->dirty_max_bytes = 1 << 20;
	}
	dsim.node[dsim.self].up = true;
	link_again(dsim.self);
	dsim_trace(0, "node %u is up", dsim.self);
	clustd_joins(dsim.self);
	rivals_start(dsim.self);
	app_start(dsim.self);
}

void node_start(uint32_t node)
{
	dsim_later(dsim_delay(1, 50 * DSIM_MS), node, node_begins, NULL, 0);
}

void node_crash(uint32_t node)
{
	dsim.node[node].life++;
	dsim.node[node].up = false;
	dsim.node[node].paused_until = 0;
	disk_hold(node);
}

/* ---- for who reads and writes ---- */

/* A front end has a device from the moment on at which the volume was loaded. */
struct vio *node_vio(uint32_t node)
{
	const struct iod *iod = node_iod(node);
	const struct iod_group *group = iod != NULL ? LIST_FIRST(&iod->groups) : NULL;
	const struct volume *volume = group != NULL ? LIST_FIRST(&group->volumes) : NULL;
	struct vio *vio;

	if (volume == NULL || volume_is_leaving(volume) || !volconf_is_usable(volume->conf) ||
	    group->activation == VX__ACTIVATION__ACT_OFF) {
		return NULL;
	}
	LIST_FOREACH(vio, &iod->lane[0]->volumes, link)
	{
		if (vio == volume->vio && vio->dead == 0) {
			return vio;
		}
	}
	return NULL;
}
