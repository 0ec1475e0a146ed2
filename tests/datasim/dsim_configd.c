// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The simulator of the data path: vxconfigd as vxiod knows it. What is planned is planned by the real planners; the
 * agreement on it (vxconfigd/protocol/txn.c, takeover.c) is played: one place decides, each vxiod is told at its own moment.
 *
 *   IDLE -> SUSPENDING -> FORMATTING -> WRITING -> COMMITTED -> IDLE       a view that closes before WRITING: never was
 */
#include <errno.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/timeouts.h"
#include "tests/datasim/dsim.h"
#include "tests/unit/vxconfigd/vxconfigd_sample.h"
#include "vxconfigd/metadata/follow.h"
#include "vxconfigd/metadata/volume/losses.h"
#include "vxconfigd/metadata/snapshot/maps.h"
#include "vxconfigd/plan/volume/plan_maps.h"
#include "vxconfigd/metadata/volume/new_space.h"
#include "vxconfigd/protocol/quiesce.h"
#include "vxconfigd/metadata/snapshot/since.h"

#define WANTS_MAX 24

enum txn_phase { TXN_IDLE, TXN_SUSPENDING, TXN_FORMATTING, TXN_WRITING, TXN_COMMITTED };

/* What is to be changed: a command, or what a vxiod told. */
struct want {
	char command[100]; /* "": */
	uint64_t plex_rid; /* it failed, */
	uint32_t node;	   /* for this one, */
	bool is_spoilt;	   /* or for all, because it is a damaged log (V243), */
	uint64_t attach[VX_PLEXES_MAX];
	size_t attaches;   /* or these have ended, */
	uint64_t verified; /* or that comparison */
	uint64_t reached;  /* or these attaches are complete below that sector */
	bool converts;	   /* or the log is to get change maps */
};

static struct {
	struct sample *s; /* the content on the copies: s->config */
	Vx__Config *told[DSIM_NODES_MAX + 1], *after;
	uint64_t told_by[DSIM_NODES_MAX + 1]; /* the connection that told it */
	size_t disks[DSIM_NODES_MAX + 1];     /* that were seen then */
	uint32_t suspended, waits, loaded;    /* nodes, bit sets */
	enum txn_phase phase;
	uint64_t round, txid;
	size_t format_next;
	struct plan *plan;
	struct want current, want[WANTS_MAX];
	size_t wants;
	bool half;	  /* a log was written for a change that did not come about */
	uint32_t formats; /* logs that were written */
	bool closed, taking_over; /* the view; step 4 of the next one */
	uint32_t members, master;
} c;

const Vx__Config *configd_config(void)
{
	return c.s->config;
}

bool configd_is_idle(void)
{
	return c.phase == TXN_IDLE && c.wants == 0 && !c.taking_over && c.waits == 0;
}

bool configd_may_stop(void)
{
	return c.phase < TXN_WRITING;
}

void configd_init(void)
{
	if (c.s != NULL) {
		sample_free(c.s);
	}
	for (uint32_t node = 1; node <= DSIM_NODES_MAX; node++) {
		proto_free(c.told[node]);
	}
	proto_free(c.after);
	memset(&c, 0, sizeof(c));
	call_init();
	detach_init();
	c.s = sample_create(DSIM_DISKS_MAX);
	sample_do(c.s, "vxdg -s init data d0=dev0 d1=dev1 d2=dev2 d3=dev3 d4=dev4");
	c.s->config->dg->shares_new_volumes = true;
	if (dsim_chance(30)) {
		sample_do(c.s, "vxdg -g data set diskdetpolicy=local");
	}
	if (dsim_chance(25)) {
		c.s->has_old_logs = true;
	}
	configd_make_volume();
}

/* ---- loading: as vxconfigd/group/group_load.c ---- */

static ProtobufCBinaryData txn_name(void)
{
	return (ProtobufCBinaryData){ sizeof(c.txid), (uint8_t *)&c.txid };
}

static void configd_resume(uint32_t node)
{
	if ((c.suspended & BIT(node)) != 0) {
		c.suspended &= ~BIT(node);
		call_resume(node, c.txid);
	}
}

static Vx__DiskPath paths[DSIM_DISKS_MAX], *path_list[DSIM_DISKS_MAX];

/* A disk that nobody can read is not seen. */
static size_t configd_paths(Vx__DiskPath ***out_path)
{
	static char name[DSIM_DISKS_MAX][2];
	size_t count = 0;

	for (uint32_t i = 0; i < DSIM_DISKS_MAX; i++) {
		if (disk_can(i, DSIM_READ, 0)) {
			vx__disk_path__init(path_list[count++] = &paths[i]);
			name[i][0] = (char)('0' + i);
			paths[i].diskid = c.s->disk_text[i][1];
			paths[i].path = name[i];
		}
	}
	*out_path = path_list;
	return count;
}

static void load_whole(uint32_t node, bool first,
		       void (*done)(uint32_t node, int error, const char *reason))
{
	Vx__IodLoad load = VX__IOD_LOAD__INIT;
	Vx__Ipc msg = VX__IPC__INIT;

	load.config = c.s->config;
	load.first = first;
	load.force = true;
	load.activation = first ? VX__ACTIVATION__ACT_OFF : VX__ACTIVATION__ACT_SW;
	load.n_path = c.disks[node] = configd_paths(&load.path);
	msg.body_case = VX__IPC__BODY_IOD_LOAD;
	msg.iod_load = &load;
	call_send(node, &msg, done);
}

/* False: the whole must be told. */
static bool load_change(uint32_t node, void (*done)(uint32_t node, int error, const char *reason))
{
	Vx__IodChange change = VX__IOD_CHANGE__INIT;
	struct touched touched = { 0 };
	Vx__Ipc msg = VX__IPC__INIT;
	Vx__Config part;

	touched_add(&touched, c.told[node], c.s->config);
	change.n_path = configd_paths(&change.path);
	if (c.told[node] == NULL || c.told_by[node] != link_number(node) || touched.all ||
	    c.disks[node] != change.n_path) {
		return false;
	}
	touched_pick_indexed(&touched, c.s->config, &(struct owner_index){ 0 }, &part, &change.gone_rid, &change.n_gone_rid);
	change.config = &part;
	change.base_epoch = c.told[node]->epoch;
	change.base_seq = c.told[node]->seq;
	if ((c.suspended & BIT(node)) != 0) {
		c.suspended &= ~BIT(node);
		change.resume = txn_name();
	}
	msg.body_case = VX__IPC__BODY_IOD_CHANGE;
	msg.iod_change = &change;
	call_send(node, &msg, done);
	touched_free(&part);
	free(change.gone_rid);
	return true;
}

static void configd_load(uint32_t node, void (*done)(uint32_t node, int error, const char *reason))
{
	if (!load_change(node, done)) {
		load_whole(node, false, done);
	}
	proto_free(c.told[node]);
	c.told[node] = proto_clone(c.s->config);
	c.told_by[node] = link_number(node);
	c.loaded |= BIT(node);
	configd_resume(node);
}

/* A node that cannot run what the others run must not go on beside them. */
static void load_must_work(uint32_t node, int error, const char *reason)
{
	if (error == -EIO || error == -VX_E_DISKIO) {
		clustd_lost(node);
	} else if (error != 0 && clustd_is_member(node) && !clustd_is_leaving(node)) {
		dsim_fail("LOAD fails on node %u: %d %s", node, error, reason);
	}
}

static void configd_looks(void *ctx, uint64_t arg)
{
	(void)ctx;
	(void)arg;
	configd_look();
}

void configd_look(void)
{
	Vx__DiskPath **path;
	size_t seen = configd_paths(&path);

	if (c.phase != TXN_IDLE || c.taking_over || c.closed) {
		dsim_later(DSIM_S, 0, configd_looks, NULL, 0);
		return;
	}
	for (uint32_t node = 1; node <= dsim.nodes; node++) {
		if ((c.members & c.loaded & BIT(node)) != 0 && c.disks[node] < seen) {
			configd_load(node, load_must_work);
		}
	}
}

static void content_set(Vx__Config *config)
{
	proto_free(c.s->config);
	c.s->config = config;
	dsim.changes++;
	if (config->n_vol > 0) {
		app_resized(config->vol[0]->len);
	}
	check_config();
}

/* ---- transactions ---- */

static void txn_end(void)
{
	proto_free(c.after);
	c.after = NULL;
	plan_free(c.plan);
	c.plan = NULL;
	c.phase = TXN_IDLE;
	c.txid++;
}

bool configd_left_half(void)
{
	return c.half;
}

bool configd_wrote_log(void)
{
	return c.formats > 1;
}

static void txn_gives_up(const char *why)
{
	c.half = c.half || c.phase == TXN_FORMATTING;
	dsim_trace(0, "txn %llu is given up: %s", (unsigned long long)c.txid, why);
	for (uint32_t node = 1; node <= dsim.nodes; node++) {
		configd_resume(node);
	}
	c.waits = 0;
	txn_end();
	configd_kick();
}

/* Everybody has said that it remembers: it is in force. */
static void txn_applies(void *ctx, uint64_t round)
{
	(void)ctx;
	if (round != c.round) {
		return;
	}
	for (uint32_t node = 1; node <= dsim.nodes; node++) {
		if ((c.members & BIT(node)) != 0) {
			configd_load(node, load_must_work);
		}
	}
	txn_end();
	configd_kick();
}

static void txn_is_stored(void *ctx, uint64_t round)
{
	(void)ctx;
	if (round == c.round) {
		dsim_trace(0, "txn %llu is stored", (unsigned long long)c.txid);
		content_set(c.after);
		c.after = NULL;
		c.phase = TXN_COMMITTED;
		dsim_later(dsim_delay(100, 3000), 0, txn_applies, NULL, c.round);
	}
}

static void txn_format_next(void);

static void txn_is_formatted(uint32_t node, int error, const char *reason)
{
	(void)node;
	if (c.phase != TXN_FORMATTING || c.closed) {
		return;
	}
	if (error != 0) {
		txn_gives_up(reason);
		return;
	}
	txn_format_next();
}

static void txn_format_next(void)
{
	Vx__IodFormatLog format = VX__IOD_FORMAT_LOG__INIT;
	Vx__Ipc msg = VX__IPC__INIT;

	c.phase = TXN_FORMATTING;
	if (c.format_next == c.plan->format_log_count) {
		c.phase = TXN_WRITING;
		dsim_later(dsim_delay(100, 5000), 0, txn_is_stored, NULL, c.round);
		return;
	}
	format.config = c.after;
	format.vol_rid = c.plan->format_log[c.format_next].vol_rid;
	format.fold = c.plan->format_log[c.format_next].fold;
	format.dirty = c.plan->format_dirty;
	format.is_new = c.s->config->n_vol == 0;
	format.n_path = configd_paths(&format.path);
	msg.body_case = VX__IPC__BODY_IOD_FORMAT_LOG;
	msg.iod_format_log = &format;
	c.format_next++;
	c.formats++;
	call_send(c.master, &msg, txn_is_formatted);
}

static void txn_is_suspended(uint32_t node, int error, const char *reason)
{
	if (c.phase != TXN_SUSPENDING || (c.waits & BIT(node)) == 0) {
		return;
	}
	c.waits &= ~BIT(node);
	if (error != 0) {
		txn_gives_up(reason);
	} else if (c.waits == 0) {
		txn_format_next();
	}
}

static void txn_suspend(uint32_t node)
{
	Vx__IodSuspend suspend = VX__IOD_SUSPEND__INIT;
	Vx__Ipc msg = VX__IPC__INIT;

	suspend.txid = txn_name();
	suspend.dgid = c.s->config->dg->dgid;
	suspend.vol_rid = c.plan->quiesce;
	suspend.n_vol_rid = c.plan->quiesce_count;
	suspend.timeout_ms = VX_SUSPEND_MS;
	quiesce_needs(c.s->config, c.after, &suspend);
	msg.body_case = VX__IPC__BODY_IOD_SUSPEND;
	msg.iod_suspend = &suspend;
	c.suspended |= BIT(node);
	call_send(node, &msg, txn_is_suspended);
	quiesce_needs_free(&suspend);
}

static void txn_begin(struct plan *plan)
{
	char reason[VX_REASON_MAX];

	c.plan = plan;
	c.format_next = 0;
	c.after = proto_clone(c.s->config);
	if (config_apply(c.after, plan->delta, reason) != 0) {
		dsim_fail("PLAN %s", reason);
		return;
	}
	c.after->seq = c.s->config->seq + 1;
	c.waits = 0;
	if (plan->quiesce_count == 0) {
		txn_format_next();
		return;
	}
	c.phase = TXN_SUSPENDING;
	c.waits = c.members;
	for (uint32_t node = 1; node <= dsim.nodes; node++) {
		if ((c.members & BIT(node)) != 0) {
			txn_suspend(node);
		}
	}
}

/* ---- what is wanted ---- */

static bool want_plan(const struct want *want, struct plan **out_plan)
{
	const Vx__Config *config = c.s->config;
	uint64_t volume = config->n_vol > 0 ? config->vol[0]->rid : 0;

	if (want->command[0] != '\0') {
		if (sample_plan(c.s, want->command) != 0) {
			dsim_trace(0, "%s: %s", want->command, c.s->text);
			return false;
		}
		*out_plan = c.s->plan;
		c.s->plan = NULL;
		return true;
	}
	if (want->plex_rid != 0) {
		if (!want->is_spoilt && detach_is_local(want->node, want->plex_rid)) {
			detach_stays(want->node, volume);
			return false;
		}
		return plan_detach(config, volume, want->plex_rid, out_plan) == 0;
	}
	if (want->converts) {
		return plan_maps_convert(config, &c.s->env, out_plan) == 0;
	}
	if (want->verified != 0) {
		return plan_verified(config, volume, want->verified, NULL, out_plan) == 0;
	}
	if (want->reached != 0) {
		return plan_reached(config, volume, want->reached, want->attach, want->attaches, out_plan) == 0;
	}
	return plan_synced(config, volume, want->attach, want->attaches, out_plan) == 0;
}

/* What vxconfigd itself wants comes first, as in request_share.c. */
static struct want want_take(void)
{
	struct want want;
	size_t at = 0;

	while (at < c.wants && c.want[at].command[0] != '\0') {
		at++;
	}
	at = at < c.wants ? at : 0;
	want = c.want[at];
	memmove(&c.want[at], &c.want[at + 1], (--c.wants - at) * sizeof(want));
	return want;
}

void configd_kick(void)
{
	while (c.wants > 0 && c.phase == TXN_IDLE && clustd_is_settled() && !dsim.over) {
		const struct want want = want_take();
		struct plan *plan;

		if (!want_plan(&want, &plan)) {
			continue;
		}
		dsim_trace(0, "txn %llu begins: %s", (unsigned long long)c.txid,
			   want.command[0] != '\0' ? want.command :
			   want.plex_rid != 0	   ? "a plex failed" :
			   want.converts	   ? "the log is converted" :
			   want.reached != 0	   ? "a resume point" :
						     "a resync ended");
		c.current = want;
		txn_begin(plan);
	}
}

static void want_add(const struct want *want)
{
	for (size_t i = 0; i < c.wants; i++) {
		if (memcmp(&c.want[i], want, sizeof(*want)) == 0) {
			return;
		}
	}
	if (c.wants < WANTS_MAX) { /* else it is told again */
		c.want[c.wants++] = *want;
	}
	configd_kick();
}

void configd_command(const char *format, ...)
{
	struct want want;
	va_list args;

	memset(&want, 0, sizeof(want));
	va_start(args, format);
	vsnprintf(want.command, sizeof(want.command), format, args);
	va_end(args);
	want_add(&want);
}

void configd_upgrade(void)
{
	struct want want;

	memset(&want, 0, sizeof(want));
	want.converts = true;
	c.s->has_old_logs = false;
	want_add(&want);
}

void configd_on_message(uint32_t node, const Vx__Ipc *msg)
{
	struct want want;

	memset(&want, 0, sizeof(want));
	if (msg->cookie != 0) {
		call_answered(msg);
	} else if (msg->body_case == VX__IPC__BODY_IOD_PLEX_ERROR && msg->iod_plex_error->write) {
		want.plex_rid = msg->iod_plex_error->plex_rid;
		want.node = node;
		want.is_spoilt = msg->iod_plex_error->error == -VX_E_CORRUPT;
		detach_note(node, want.plex_rid);
		check_plex_failed(want.plex_rid);
		if (want.is_spoilt) {
			check_log_is_spoilt();
		}
		want_add(&want);
	} else if (msg->body_case == VX__IPC__BODY_IOD_SYNCED) {
		const Vx__IodSynced *event = msg->iod_synced;

		want.verified = event->verified;
		want.attaches = event->n_attach;
		for (size_t i = 0; i < event->n_attach; i++) {
			want.attach[i] = event->attach[i];
		}
		dsim.resyncs++;
		want_add(&want);
	} else if (msg->body_case == VX__IPC__BODY_IOD_REACHED) {
		want.reached = msg->iod_reached->len;
		want.attaches = msg->iod_reached->n_number;
		memcpy(want.attach, msg->iod_reached->number, want.attaches * sizeof(want.attach[0]));
		want_add(&want);
	}
}

/* ---- views ---- */

void configd_closed(void)
{
	c.round++;
	c.closed = true;
	c.taking_over = false;
	c.waits = 0;
}

void configd_forget(uint32_t node)
{
	proto_free(c.told[node]);
	c.told[node] = NULL;
	c.loaded &= ~BIT(node);
	call_forget(node);
	if (dsim.node[node].up) {
		configd_resume(node);
	}
	c.suspended &= ~BIT(node);
}

static void take_over_loaded(uint32_t node, int error, const char *reason)
{
	load_must_work(node, error, reason);
	if (c.taking_over && (c.waits & BIT(node)) != 0) {
		c.waits &= ~BIT(node);
		if (c.waits == 0) {
			c.taking_over = false;
			clustd_configured();
		}
	}
}

/* What is still suspended for a transaction goes on with this. */
static void take_over_load(void)
{
	c.waits = c.members;
	for (uint32_t node = 1; node <= dsim.nodes; node++) {
		if ((c.members & BIT(node)) != 0) {
			configd_load(node, take_over_loaded);
		}
	}
	txn_end();
}

static void take_over_first(uint32_t node, int error, const char *reason)
{
	load_must_work(node, error, reason);
	if (c.taking_over && node == c.master) {
		take_over_load();
	}
}

static void take_over_stored(void *ctx, uint64_t round)
{
	(void)ctx;
	if (round != c.round) {
		return;
	}
	c.closed = false;
	c.taking_over = true;
	if (c.loaded == 0) {
		load_whole(c.master, true, take_over_first);
	} else {
		take_over_load();
	}
}

/* T8: what was being written came about, if its master is still there, or by chance. Else it never was. */
void configd_take_over(uint64_t epoch, uint32_t members, uint32_t joiners, uint32_t master)
{
	bool done = c.phase == TXN_WRITING &&
		    ((members & ~joiners & BIT(c.master)) != 0 || dsim_chance(50));
	Vx__Config *config = proto_clone(done ? c.after : c.s->config), *before;

	c.half = c.half || ((c.phase == TXN_FORMATTING || c.phase == TXN_WRITING) && !done);
	if (c.phase != TXN_IDLE && c.phase < TXN_COMMITTED && !done && c.wants < WANTS_MAX) {
		c.want[c.wants++] = c.current; /* it was put aside (R9) */
	}
	c.members = members;
	c.master = master;
	new_space_carry(config, epoch, true);
	maps_carry(config, epoch, true);
	since_carry(config, epoch, false);
	if (joiners != 0 || c.loaded == 0) {
		before = proto_clone(config);
		losses_leave_out(config, disk_id_is_good, NULL, c.loaded != 0);
		config_follow(before, config);
		proto_free(before);
	}
	config->seq = c.s->config->seq + 2;
	content_set(config);
	if (joiners != 0) {
		check_seen();
	}
	/* by then all vxiods have their view: steps 3 and 4 take their time */
	dsim_later(dsim_delay(5 * DSIM_MS, 10 * DSIM_MS), 0, take_over_stored, NULL, c.round);
}
