// SPDX-License-Identifier: GPL-2.0-or-later
/* The simulator of the data path: what goes wrong and what is done, the healing after it, and the end. */
#include <string.h>

#include "tests/datasim/dsim.h"
#include "vxconfigd/metadata/record/record.h"

#define FAULT_EVENTS 4000 /* they come within that many events */
#define FAULT_CLOSE 200	  /* every third so soon after another one */
#define REST_EVENTS 300	  /* between the last one and the healing */
#define HEAL_MS 300000	  /* all is well by then */

const char *fault_name(enum dsim_fault_kind kind)
{
	static const char *const name[] = {
#define DSIM_FAULT_NAME(name) #name,
		DSIM_FAULTS(DSIM_FAULT_NAME)
#undef DSIM_FAULT_NAME
	};

	return kind < FAULT_COUNT ? name[kind] : "none";
}

void fault_make(void)
{
	const uint32_t all = BIT(FAULT_COUNT) - 1;
	const uint64_t rng = dsim.rng; /* of their own chance: the run is the same with any of them */
	uint32_t kinds = dsim.options.kinds;

	if (dsim.options.fault != NULL) {
		dsim.fault_count = dsim.options.fault_count;
		memcpy(dsim.fault, dsim.options.fault, dsim.fault_count * sizeof(dsim.fault[0]));
		return;
	}
	dsim.rng = dsim.options.seed * 0x9e3779b97f4a7c15u + 7;
	kinds = kinds != 0 ? kinds : dsim_chance(50) ? all : all & (uint32_t)dsim_below(all + 1);
	dsim.fault_count = kinds != 0 ? dsim.options.faults : 0;
	for (size_t i = 0; i < dsim.fault_count; i++) {
		struct dsim_fault fault = { .at = 100 + dsim_below(FAULT_EVENTS),
					    .node = 1 + (uint32_t)dsim_below(dsim.nodes),
					    .how = (uint32_t)dsim_below(UINT32_MAX) };
		size_t at = i;

		do {
			fault.kind = (enum dsim_fault_kind)dsim_below(FAULT_COUNT);
		} while ((kinds & BIT(fault.kind)) == 0);
		for (; at > 0 && dsim.fault[at - 1].at > fault.at; at--) {
			dsim.fault[at] = dsim.fault[at - 1];
		}
		if (at > 0 && fault.how % 3 == 0) {
			fault.at = dsim.fault[at - 1].at + fault.how / 3 % FAULT_CLOSE;
		}
		dsim.fault[at] = fault;
	}
	dsim.rng = rng;
}

/* ---- each of them ---- */

/* A plex of the volume, by chance. */
static const char *fault_plex(uint32_t how, bool is_log)
{
	const Vx__Config *config = configd_config();
	uint32_t count = 0;

	for (size_t i = 0; i < config->n_plex; i++) {
		count += config->plex[i]->is_log == is_log;
	}
	for (size_t i = 0; i < config->n_plex && count > 0; i++) {
		if (config->plex[i]->is_log == is_log && how-- % count == 0) {
			return config->plex[i]->name;
		}
	}
	return "none";
}

static void fault_lose_all(void)
{
	for (uint32_t node = 1; node <= dsim.nodes; node++) {
		clustd_lost(node);
	}
}

/* The disks' power: all nodes go with it. */
static void fault_power(void)
{
	fault_lose_all();
	for (uint32_t node = 1; node <= dsim.nodes; node++) {
		disk_settle(node);
		app_settled(node);
	}
	disk_power_loss();
	app_power_loss();
}

static void fault_pause(uint32_t node, uint32_t how)
{
	static const uint64_t length[] = { 20 * DSIM_MS, 500 * DSIM_MS, 3 * DSIM_S };

	uint64_t until = dsim.now + length[how % VX_COUNT_OF(length)];

	if (until > dsim.node[node].paused_until) {
		dsim.node[node].paused_until = until;
	}
}

/* One disk for all nodes, or for one; or all disks for one. */
static void fault_disk(enum dsim_io_kind kind, const struct dsim_fault *fault)
{
	uint32_t disk = fault->how / 4 % DSIM_DISKS_MAX;
	bool blind = fault->how % 16 == 0;

	for (uint32_t i = 0; i < DSIM_DISKS_MAX; i++) {
		if (i == disk || blind) {
			disk_break(i, kind, fault->how % 4 == 0 ? BIT(fault->node) : BIT(0));
		}
	}
}

static void fault_resize(bool grows, uint32_t by)
{
	const Vx__Config *config = configd_config();
	uint64_t length = config->n_vol > 0 ? config->vol[0]->len : 0;

	if (grows && length + by < 800 && configd_is_idle()) {
		configd_command("vxassist -g data growby v %us init=zero", by);
	} else if (!grows && length > by + 100) {
		configd_command("vxassist -g data -f shrinkby v %us", by);
	}
}

/* ... when it is stopped, or is not. */
static void fault_opens_again(void *ctx, uint64_t arg)
{
	(void)ctx;
	(void)arg;
	if (configd_is_idle()) {
		app_close(false);
	} else {
		dsim_later(20 * DSIM_MS, 0, fault_opens_again, NULL, 0);
	}
}

/* Who stops a volume has closed it before: else it is refused. But somebody may open it just then. */
static void fault_stop_volume(void *ctx, uint64_t tries)
{
	(void)ctx;
	app_close(true);
	if (app_is_quiet()) {
		configd_command("vxvol -g data stop v");
		app_close(dsim_chance(50));
		dsim_later(20 * DSIM_MS, 0, fault_opens_again, NULL, 0);
	} else if (tries > 0) {
		dsim_later(5 * DSIM_MS, 0, fault_stop_volume, NULL, tries - 1);
	} else {
		app_close(false);
	}
}

/* V120: a copy that is paused reports at once how far it has come. */
static void fault_rest_briefly(void *ctx, uint64_t resumes)
{
	(void)ctx;
	configd_command("vxtask %s v", resumes ? "resume" : "pause");
	if (!resumes) {
		dsim_later(40 * DSIM_MS, 0, fault_rest_briefly, NULL, 1);
	}
}

static void fault_do(const struct dsim_fault *fault)
{
	uint32_t how = fault->how;

	dsim.coverage[fault->kind]++;
	dsim_trace(0, "---- %s, node %u", fault_name(fault->kind), fault->node);
	switch (fault->kind) {
	case FAULT_CRASH:
		(how % 3 == 0 ? clustd_lost : clustd_cut_off)(fault->node);
		return;
	case FAULT_CRASH_ALL:
		fault_lose_all();
		return;
	case FAULT_POWER_LOSS:
		fault_power();
		return;
	case FAULT_PAUSE:
		fault_pause(fault->node, how);
		return;
	case FAULT_LEAVE:
	case FAULT_ABORT:
		clustd_leave(BIT(fault->node), fault->kind == FAULT_ABORT);
		return;
	case FAULT_LEAVE_ALL:
		clustd_leave(UINT32_MAX, false);
		return;
	case FAULT_MASTER:
		clustd_switch(fault->node);
		return;
	case FAULT_DISK_WRITES:
		fault_disk(DSIM_WRITE, fault);
		return;
	case FAULT_DISK_READS:
		fault_disk(DSIM_READ, fault);
		app_reads_fail(true);
		return;
	case FAULT_DISK_FLUSH:
		fault_disk(DSIM_FLUSH, fault);
		return;
	case FAULT_DISK_HANGS:
		dsim.node[fault->node].hang_us = DSIM_S + how % (DSIM_HANG_MAX - DSIM_S);
		dsim.node[fault->node].hangs_in_merge = dsim.options.faults >= MANY_FAULTS && how % 4 != 0;
		dsim.node[fault->node].hangs_in_copy = how % 2 == 1 && !dsim.node[fault->node].hangs_in_merge;
		app_reads_fail(true);
		return;
	case FAULT_DETACH:
		configd_command("vxplex -g data det %s", fault_plex(how, false));
		return;
	case FAULT_ATTACH: /* the disks here come back as they went */
		configd_command("vxrecover -g data %srecover v", how % 4 != 0 ? "-o fmr " : "");
		if (how / 4 % 3 == 0) {
			dsim_later((5 + how / 12 % 60) * DSIM_MS, 0, fault_rest_briefly, NULL, 0);
		}
		return;
	case FAULT_GROW:
	case FAULT_SHRINK:
		fault_resize(fault->kind == FAULT_GROW, 8 * (1 + how % 20));
		return;
	case FAULT_LOG:
		configd_command("vxplex -g data det %s", fault_plex(how, true));
		return;
	case FAULT_RESTING:
		configd_command("vxtask %s v", how % 2 == 0 ? "pause" : "resume");
		return;
	case FAULT_VERIFY:
		configd_command("vxvol -g data verify v");
		return;
	case FAULT_STOP_VOLUME:
		if (how % 3 == 0) {
			configd_command("vxvol -g data start v");
		} else {
			fault_stop_volume(NULL, 100);
		}
		return;
	case FAULT_MIRROR: /* on a disk that is full of other data */
		if (how % 3 == 0) {
			configd_command("vxplex -g data -o rm dis %s", fault_plex(how / 3, false));
		} else {
			configd_command("vxassist -g data %s", how % 3 == 1 ? "mirror v layout=nolog" : "addlog v nlog=1");
		}
		return;
	case FAULT_UPGRADE:
		configd_upgrade();
		return;
	case FAULT_COUNT:
		return;
	}
}

/* ---- healing, and the end ---- */

static bool volume_is_whole(void)
{
	const Vx__Config *config = configd_config();
	const Vx__Vol *vol = config->n_vol > 0 ? config->vol[0] : NULL;

	for (size_t i = 0; i < config->n_plex && vol != NULL; i++) {
		if (config->plex[i]->kstate != VX__KSTATE__KS_ENABLED ||
		    (!config->plex[i]->is_log && config->plex[i]->state != VX__PLEX_STATE__PLEX_ACTIVE)) {
			return false;
		}
	}
	return vol != NULL && !vol->sync_paused && vol->state == VX__VOL_STATE__VOL_ACTIVE && vol->kstate == VX__KSTATE__KS_ENABLED;
}

static void heal_look(void *ctx, uint64_t tries)
{
	bool all_here = clustd_is_settled();

	(void)ctx;
	for (uint32_t node = 1; node <= dsim.nodes; node++) {
		all_here = all_here && clustd_is_member(node);
	}
	if (all_here && configd_is_idle() && configd_config()->n_vol > 0 &&
	    !volume_is_whole() && tries % 10 == 0) {
		if (tries > 100 && configd_config()->vol[0]->blank != 0 && configd_config()->vol[0]->kstate != VX__KSTATE__KS_ENABLED) {
			configd_command("vxassist -g data -f remove log v nlog=0"); /* V243: they are damaged. */
		}
		configd_command("vxvol -g data init active v"); /* V244: this vxconfigd detaches a last log too. */
		configd_command("vxvol -g data start v");
		configd_command("vxtask resume v");
		configd_command("vxrecover -g data -o fmr recover v");
	} else if (all_here && configd_is_idle() && configd_config()->n_vol == 0) {
		configd_make_volume(); /* its disks failed */
	} else if (all_here && configd_is_idle() && volume_is_whole() && tries > 4) {
		app_stop();
		if (app_is_quiet() && check_is_equal()) {
			app_check_all();
			dsim.over = true;
			return;
		}
	}
	if (tries * 500 > HEAL_MS) {
		dsim_fail("LIVE after %d s: %s%s%s%s", HEAL_MS / 1000, all_here ? "" : "no view of all, ",
			  configd_is_idle() ? "" : "a change does not end, ",
			  volume_is_whole() ? "" : "the volume is not whole, ",
			  app_is_quiet() ? check_is_equal() ? "" : "plexes differ, or marks stay" :
					   "I/O does not end");
		return;
	}
	dsim_later(500 * DSIM_MS, 0, heal_look, NULL, tries + 1);
}

/* What was read before comes late, of a node that is paused very late. */
static void heal_reads(void *ctx, uint64_t arg)
{
	uint64_t until = dsim.hangs_until;

	(void)ctx;
	(void)arg;
	for (uint32_t node = 1; node <= dsim.nodes; node++) {
		dsim.node[node].hang_us = 0;
		until = dsim.node[node].paused_until > until ? dsim.node[node].paused_until : until;
	}
	if (until > dsim.now) {
		dsim_later(until + 50 * DSIM_MS - dsim.now, 0, heal_reads, NULL, 0);
	} else {
		app_reads_fail(false);
	}
}

void fault_look(void)
{
	uint64_t last = dsim.fault_count > 0 ? dsim.fault[dsim.fault_count - 1].at : FAULT_EVENTS / 4;

	while (dsim.fault_next < dsim.fault_count && dsim.fault[dsim.fault_next].at <= dsim.events) {
		fault_do(&dsim.fault[dsim.fault_next++]);
	}
	if (!dsim.healing && dsim.events >= last + REST_EVENTS) {
		dsim.healing = true;
		disk_mend_all();
		configd_look();
		dsim_later(50 * DSIM_MS, 0, heal_reads, NULL, 0);
		dsim_trace(0, "---- from here on all heals");
		heal_look(NULL, 0);
	}
}
