// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The steps of a reconfiguration as vxclustd asks for them (docs/design/PROTOCOL.md 5): what each does to
 * shared volumes.
 *
 *   STOP     gate shut; resyncs and windows end; acknowledged when nothing is in flight (V17).
 *            During a fencing some volumes go on, until a second STOP (V206)
 *   ROLE     only with exported disks: what other nodes sent before the view has landed, or never will (R31)
 *   RECOVER  the master, or its deputy, folds the maps of leavers that were not clean (V15)
 *   RESUME   recovery maps are read (V18), the gate opens, owned resyncs begin (V25).
 *            A provisional view resumes only the volumes that go on during the fencing (R57)
 *   LEAVE    waits until nothing is open, then everything is cleaned and removed (V16)
 *   ABORT    queued I/O fails, issued I/O is waited for, everything is removed (V8)
 *
 * Private groups are not touched.
 */
#include <assert.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "base/errors.h"
#include "base/log.h"
#include "base/mutant.h"
#include "base/proto.h"
#include "base/timeouts.h"
#include "base/bits.h"
#include "volio/control/context.h"
#include "volio/instant/instant.h"
#include "volio/link/cluster_own.h"
#include "volio/net/network.h"
#include "volio/resync/fold.h"
#include "volio/volume/op.h"
#include "volio/resync/sync.h"
#include "volio/volume/volume.h"

/* A step whose parts run; it counts only while it is the newest (serial). */
struct step_parts {
	struct gather gather;
	struct cluster *cluster;
	uint64_t serial;
	Vx__Step step;
};

static void step_done(struct cluster *cluster, int error, const char *reason)
{
	Vx__Step step = cluster->step;

	cluster->step = VX__STEP__STEP_NONE;
	cluster->step_waits = false;
	cluster_ack(cluster, step, cluster->serial, false, error, reason);
}

/* Begins the parts of the present step; done() is called also when a newer step took its place. */
static struct step_parts *step_parts_begin(struct cluster *cluster,
					   void (*done)(struct gather *gather))
{
	struct step_parts *parts = record_alloc(1, sizeof(*parts));

	parts->cluster = cluster;
	parts->serial = cluster->serial;
	parts->step = cluster->step;
	gather_begin(&parts->gather, done, parts);
	return parts;
}

static bool step_is_present(const struct step_parts *parts)
{
	return parts->cluster->step == parts->step && parts->cluster->serial == parts->serial;
}

static void each_shared(struct cluster *cluster,
			void (*fn)(struct cluster *cluster, struct volume *volume, void *ctx),
			void *ctx)
{
	struct iod_group *group;
	struct volume *volume, *next;

	LIST_FOREACH(group, &cluster->iod->groups, link)
	{
		for (volume = LIST_FIRST(&group->volumes); group->shared && volume != NULL;
		     volume = next) {
			next = LIST_NEXT(volume, link);
			fn(cluster, volume, ctx);
		}
	}
}

/* ---- progress ---- */

static void progress_said(void *ctx, const char *text)
{
	struct cluster *cluster = ctx;

	if (cluster->step != VX__STEP__STEP_NONE) {
		cluster_ack(cluster, cluster->step, cluster->serial, true, 0,
			    text[0] != '\0' ? text : "waiting for disks");
	}
}

/* What is in flight, and the volume with the most of it. */
struct progress {
	uint64_t left;
	uint32_t most;
	struct volume *volume;
};

static void progress_count(struct cluster *cluster, struct volume *volume, void *ctx)
{
	struct progress *progress = ctx;
	uint32_t in_flight =
		atomic_load_explicit(&volume->vio->shown_in_flight, memory_order_relaxed);

	(void)cluster;
	progress->left += in_flight;
	if (in_flight > progress->most && !volume_is_leaving(volume)) {
		progress->most = in_flight;
		progress->volume = volume;
	}
}

/* Told only when something ended since it was told last: a disk that hangs is no progress, and
 * vxclustd's time-out then ends this node instead of the cluster's patience. */
static void progress_tell(struct cluster *cluster)
{
	struct progress progress = { .left = cluster->iod->shared_jobs };

	each_shared(cluster, progress_count, &progress);
	if (progress.left == cluster->left) {
		if (network_own_disk_hangs(cluster->iod->network)) {
			cluster_ack_own_disk(cluster);
		}
		return;
	}
	cluster->left = progress.left;
	if (progress.volume != NULL) {
		volume_slowest(progress.volume, progress_said, cluster);
	} else {
		progress_said(cluster, "");
	}
}

static bool opens_shared(void *ctx, const struct volume *volume)
{
	(void)ctx;
	return volume->group->shared;
}

static void leave_tell(struct cluster *cluster)
{
	char text[VX_REASON_MAX] = "volumes are being flushed and removed";

	if (cluster->leave == LEAVE_WAITING &&
	    opens_text(&cluster->iod->opens, opens_shared, NULL, "\n", text, sizeof(text)) == 0) {
		snprintf(text, sizeof(text), "a reconfiguration runs");
	}
	cluster_ack(cluster, VX__STEP__STEP_LEAVE, cluster->leave_serial, true, 0, text);
}

static void progress_on_timer(void *ctx)
{
	struct cluster *cluster = ctx;

	bool leaves = cluster->leave == LEAVE_WAITING || cluster->leave == LEAVE_REMOVING;

	if (cluster->step == VX__STEP__STEP_NONE && !leaves) {
		return;
	}
	if (cluster->step != VX__STEP__STEP_NONE) {
		progress_tell(cluster);
	}
	if (leaves) {
		leave_tell(cluster);
	}
	loop_timer_set(cluster->iod->loop, &cluster->progress, VX_PROGRESS_MS, progress_on_timer,
		       cluster);
}

/* ---- stop ---- */

static void stop_drained(struct gather *gather)
{
	struct step_parts *parts = gather->ctx;

	if (step_is_present(parts)) {
		parts->cluster->step_waits = true;
		steps_poke(parts->cluster);
	}
	free(parts);
}

static void stop_begin(struct cluster *cluster, Vx__IoScope scope)
{
	struct step_parts *parts = step_parts_begin(cluster, stop_drained);
	const bool may_keep_links = cluster_is_provisional(cluster) && scope != VX__IO_SCOPE__SCOPE_NONE;

	cluster->gate_open = false;
	cluster->live = false;
	if (!may_keep_links) {
		network_stop(cluster->iod->network);
	}

	const uint32_t running = stop_shared_volumes(cluster->iod, scope, &parts->gather);

	if (may_keep_links && running == 0) {
		network_stop(cluster->iod->network);
	}
	if (running > 0) {
		log_notice("I/O goes on during the fencing, on %u shared volume%s", running, running == 1 ? "" : "s");
		cluster->step = VX__STEP__STEP_NONE;
		cluster_ack_running(cluster);
	}
	gather_end(&parts->gather, 0, NULL);
}

/* ---- recover ---- */

static uint32_t leavers_unclean(const Vx__View *view)
{
	uint32_t slots = 0;

	for (size_t i = 0; view != NULL && i < view->n_leaver; i++) {
		if (view->leaver[i]->how != VX__LEAVE_HOW__LEFT_CLEAN &&
		    view->leaver[i]->nid < VX_NODES_MAX) {
			slots |= 1u << view->leaver[i]->nid;
		}
	}
	return slots;
}

/*
 * Whose maps are folded. In a cold view nobody is left who could name all who did not leave
 * cleanly: the last view may have ended before its own fold (R10). All of them then.
 */
static uint32_t slots_to_fold(const Vx__View *view)
{
	if (view != NULL && view->cold) {
		return UINT32_MAX;
	}
	return leavers_unclean(view);
}

/* Is it this node that folds the maps of the group: the master, or its deputy (T20)? */
static bool recover_is_mine(const Vx__View *view, const struct iod_group *group)
{
	return view->self == (group->deputy_epoch == view->epoch ? group->deputy : view->master);
}

static void recover_volume(struct cluster *cluster, struct volume *volume, void *ctx)
{
	uint32_t slots = slots_to_fold(cluster->view);

	if (volume->conf->logs > 0 && slots != 0 && !volume_is_leaving(volume) && recover_is_mine(cluster->view, volume->group)) {
		fold_volume(volume, slots, true, ctx);
	}
}

static void step_parts_done(struct gather *gather)
{
	struct step_parts *parts = gather->ctx;

	if (step_is_present(parts)) {
		step_done(parts->cluster, gather->error, gather->reason);
	}
	free(parts);
}

static void recover_begin(struct cluster *cluster)
{
	struct step_parts *parts = step_parts_begin(cluster, step_parts_done);

	each_shared(cluster, recover_volume, &parts->gather);
	gather_end(&parts->gather, 0, NULL);
}

/* ---- resume ---- */

/* A volume without a log: is all of it to be recovered as far as this node knows (V26)? */
static bool resume_is_full(const Vx__View *view, const struct volume *volume)
{
	if (MUTANT(V26_FULL)) {
		return false;
	}
	if (leavers_unclean(view) != 0) {
		return true;
	}
	if (volume->maps_ready) {
		return false;
	}
	if (view->n_joiner < view->n_member && !volume->conf->was_clean) {
		return true; /* until its owner says what it knows */
	}
	return volume->conf->is_new || !volume->conf->was_clean;
}

/* A load behind a closed gate only holds the volume, and leaves the reading to this step. */
static bool volume_awaits_maps(const struct volume *volume)
{
	return !volume->maps_ready || (volume->holds & VIO_HOLD_MAPS) != 0;
}

static void resume_volume(struct cluster *cluster, struct volume *volume, void *ctx)
{
	const Vx__View *view = cluster->view;
	bool folded = slots_to_fold(view) != 0;
	bool has_bits = volume->map != NULL && bits_count(volume->map, volume->conf->regions) > 0;

	if (volume_is_leaving(volume) || volume_reads_maps(volume)) {
		return;
	}
	if (volume->conf->logs > 0 && (slots_to_fold(view) >> cluster_slot(volume->group) & 1) != 0 && !MUTANT(V18_OWN)) {
		volume->maps_ready = false; /* its own map was folded, too: what memory calls marked is not on disk any more */
	}
	if (volume_awaits_maps(volume) || stale_is_in_log(&volume->stale) ||
	    (volume->conf->regions > 0 && ((folded && !MUTANT(V18_READ)) || cview_is_joiner(view, view->self))) ||
	    ((has_bits || volume->log_lost) && volume->conf->logs > 0)) {
		volume_read_maps(volume, resume_is_full(view, volume), ctx);
	}
}

/* V15: a node that has loaded the volume since its log was lost does not know that, even if it is the master. */
static void resume_tell_lost(struct cluster *cluster, struct volume *volume, void *ctx)
{
	(void)cluster;
	(void)ctx;
	if (volume->log_lost && !volume_is_leaving(volume)) {
		(void)sync_tell_lost(volume);
	}
}

static void resume_release(struct cluster *cluster, struct volume *volume, void *ctx)
{
	(void)cluster;
	(void)ctx;
	volume_release(volume, VIO_HOLD_CLUSTER);
}

/* Volumes that were loaded or changed while the others' maps were read. */
static void resume_late_volume(struct cluster *cluster, struct volume *volume, void *ctx)
{
	if (volume_awaits_maps(volume) && !volume_reads_maps(volume) && !volume_is_leaving(volume)) {
		volume_read_maps(volume, resume_is_full(cluster->view, volume), ctx);
	}
}

static void resume_late_read(struct gather *gather)
{
	struct step_parts *parts = gather->ctx;

	sync_start_owned(parts->cluster->iod);
	free(parts);
}

static void resume_late(struct cluster *cluster)
{
	struct step_parts *parts = step_parts_begin(cluster, resume_late_read);

	each_shared(cluster, resume_late_volume, &parts->gather);
	gather_end(&parts->gather, 0, NULL);
}

/* V208: no session can begin once the provisional view has closed. */
static void resume_await_sessions(void *ctx)
{
	struct cluster *cluster = ctx;

	if (cluster->step != VX__STEP__STEP_RESUME || !cluster->step_waits) {
		return;
	}
	if (instants_can_await_view(cluster->iod) || clock_ms() - cluster->resumed_ms >= VX_PROVISIONAL_MS ||
	    LIFE_MUTANT(R57_SESSION)) {
		step_done(cluster, 0, NULL);
	} else {
		loop_timer_set(cluster->iod->loop, &cluster->sessions, VX_PROVISIONAL_POLL_MS, resume_await_sessions, cluster);
	}
}

static void resume_read(struct gather *gather)
{
	struct step_parts *parts = gather->ctx;
	struct cluster *cluster = parts->cluster;

	if (step_is_present(parts) && gather->error == 0 && cluster_is_provisional(cluster) && !LIFE_MUTANT(R57_SCOPE)) {
		stop_resume_scope(cluster->iod, cluster->scope);
		cluster->resumed_ms = clock_ms();
		cluster->step_waits = true;
		resume_await_sessions(cluster);
	} else if (step_is_present(parts)) {
		if (gather->error == 0) {
			loop_timer_cancel(&cluster->grace);
			cluster->gate_open = true;
			each_shared(cluster, resume_release, NULL);
			holders_on_resume(cluster->iod);
			log_info("view=%llu: gate open", (unsigned long long)cluster->view->epoch);
		}
		step_done(cluster, gather->error, gather->reason);
		if (gather->error == 0) {
			resume_late(cluster);
			sync_start_owned(cluster->iod);
			steps_poke(cluster);
		}
	}
	free(parts);
}

static void resume_begin(struct cluster *cluster)
{
	struct step_parts *parts = step_parts_begin(cluster, resume_read);

	if (cluster->view == NULL && cluster_has_left(cluster)) { /* V16: it left between the view and this step */
		free(parts);
		step_done(cluster, 0, NULL);
		return;
	}
	if (cluster->view == NULL) {
		gather_end(&parts->gather, -VX_E_NOTMEMBER, "no view");
		return;
	}
	each_shared(cluster, resume_tell_lost, NULL);
	each_shared(cluster, resume_volume, &parts->gather);
	gather_end(&parts->gather, 0, NULL);
}

/* ---- leave, abort ---- */

static void leave_removed(struct gather *gather)
{
	struct step_parts *parts = gather->ctx;
	struct cluster *cluster = parts->cluster;

	cluster->leave = LEAVE_LEFT;
	for (struct iod_group *group = LIST_FIRST(&cluster->iod->groups); group != NULL; group = LIST_NEXT(group, link)) {
		if (group->shared) {
			suspensions_go_on(cluster->iod, group->dgid); /* V184 */
		}
	}
	ops_drop_empty_groups(cluster->iod);
	iod_release_claims(cluster->iod);
	cluster_set_view(cluster, NULL);
	cluster->gate_open = false;
	log_notice("left: every shared volume is %s",
		   cluster->iod->marks_left ? "removed, some need recovery" : "flushed and removed");
	cluster_ack_left(cluster, cluster->iod->marks_left);
	free(parts);
	steps_poke(cluster);
}

static void leave_volume(struct cluster *cluster, struct volume *volume, void *ctx)
{
	(void)cluster;
	if (!volume_is_leaving(volume)) {
		volume_remove(volume, true, -ENODEV, ctx);
	}
}

static void leave_try(struct cluster *cluster)
{
	char text[VX_REASON_MAX];
	struct step_parts *parts;

	if (opens_text(&cluster->iod->opens, opens_shared, NULL, "\n", text, sizeof(text)) > 0) {
		if (strcmp(text, cluster->told) != 0) {
			snprintf(cluster->told, sizeof(cluster->told), "%s", text);
			leave_tell(cluster);
		}
		return;
	}
	if ((!cluster->gate_open && !iod_is_clean(cluster->iod)) || ops_busy_shared(cluster->iod) ||
	    suspensions_free_space(cluster->iod) ||
	    opens_has_block(&cluster->iod->opens, opens_shared, NULL)) { /* V47: it lets go, or is used */
		return;
	}
	cluster->leave = LEAVE_REMOVING;
	cluster->iod->marks_left = false;
	parts = step_parts_begin(cluster, leave_removed);
	each_shared(cluster, leave_volume, &parts->gather);
	gather_end(&parts->gather, 0, NULL);
}

static void leave_begin(struct cluster *cluster, uint64_t serial)
{
	cluster->leave = LEAVE_WAITING;
	cluster->leave_serial = serial;
	cluster->told[0] = '\0';
	devices_leaving(cluster->iod);
	steps_poke(cluster);
}

static void leave_cancel(struct cluster *cluster, uint64_t serial)
{
	if (cluster->leave == LEAVE_REMOVING || cluster->leave == LEAVE_LEFT) {
		cluster_ack(cluster, VX__STEP__STEP_LEAVE_CANCEL, serial, false, -VX_E_INVAL,
			    "too late: volumes are being removed");
		return;
	}
	if (cluster->leave == LEAVE_WAITING) {
		cluster->leave = LEAVE_NONE;
		devices_leaving(cluster->iod);
		cluster_ack(cluster, VX__STEP__STEP_LEAVE, cluster->leave_serial, false, -ECANCELED,
			    "cancelled");
	}
	cluster_ack(cluster, VX__STEP__STEP_LEAVE_CANCEL, serial, false, 0, NULL);
}

static void abort_volume(struct cluster *cluster, struct volume *volume, void *ctx)
{
	(void)cluster;
	if (!volume_is_leaving(volume)) {
		volume_remove(volume, false, -EIO, ctx);
	}
}

static void abort_removed(struct gather *gather)
{
	struct step_parts *parts = gather->ctx;
	struct cluster *cluster = parts->cluster;

	free(parts);
	steps_poke(cluster);
}

static void abort_begin(struct cluster *cluster)
{
	struct step_parts *parts = step_parts_begin(cluster, abort_removed);

	cluster->gate_open = false;
	loop_timer_cancel(&cluster->grace);
	cluster_set_view(cluster, NULL);
	network_stop(cluster->iod->network);
	ops_abort_shared(cluster->iod);
	if (cluster->leave == LEAVE_WAITING) {
		cluster->leave = LEAVE_NONE;
		cluster_ack(cluster, VX__STEP__STEP_LEAVE, cluster->leave_serial, false, -ECANCELED,
			    "aborted");
	}
	each_shared(cluster, abort_volume, &parts->gather);
	sync_forget(cluster->iod); /* only now: who waited for a window must fail, not write (V20) */
	cluster->step_waits = true;
	gather_end(&parts->gather, 0, NULL);
}

/* ---- the connection is gone ---- */

static void lost_grace_over(void *ctx)
{
	struct cluster *cluster = ctx;

	log_err("vxclustd: gone for %d s: I/O to shared volumes fails, they are removed",
		VX_GATE_GRACE_MS / 1000);
	cluster->step = VX__STEP__STEP_ABORT;
	cluster->serial = 0; /* nobody asked */
	abort_begin(cluster);
}

static void lost_drained(struct gather *gather)
{
	free(gather->ctx);
}

void steps_lost(struct cluster *cluster)
{
	struct step_parts *parts = step_parts_begin(cluster, lost_drained);

	if (cluster->leave == LEAVE_WAITING || cluster->leave == LEAVE_LEFT) {
		cluster->leave = LEAVE_NONE;
		devices_leaving(cluster->iod);
	}
	if (cluster->step != VX__STEP__STEP_ABORT) {
		cluster->step = VX__STEP__STEP_NONE;
	}
	cluster->gate_open = false;
	cluster->live = false;
	network_set_peers(cluster->iod->network, NULL);
	(void)stop_shared_volumes(cluster->iod, VX__IO_SCOPE__SCOPE_NONE, &parts->gather);
	gather_end(&parts->gather, 0, NULL);
	if (!iod_is_clean(cluster->iod)) {
		log_err("vxclustd: the connection is lost: I/O to shared volumes stops");
		loop_timer_set(cluster->iod->loop, &cluster->grace, VX_GATE_GRACE_MS,
			       lost_grace_over, cluster);
	}
}

/* ---- what is waited for ---- */

void steps_poke(struct cluster *cluster)
{
	struct iod *iod = cluster->iod;

	if (cluster->step == VX__STEP__STEP_STOP && cluster->step_waits && iod->shared_jobs == 0 &&
	    cluster->leave != LEAVE_REMOVING && network_is_drained(iod->network)) {
		log_info("stopped: nothing is in flight");
		step_done(cluster, 0, NULL);
	}
	if (cluster->step == VX__STEP__STEP_ROLE && network_is_drained(iod->network)) {
		step_done(cluster, 0, NULL);
	}
	if (cluster->step == VX__STEP__STEP_ABORT && cluster->step_waits && iod_is_clean(iod) &&
	    iod->shared_jobs == 0 && !ops_busy_shared(iod) && network_is_drained(iod->network)) {
		ops_drop_empty_groups(iod);
		iod_release_claims(iod);
		log_notice("aborted: every shared volume is removed");
		if (cluster->serial != 0) {
			step_done(cluster, 0, NULL);
		} else {
			cluster->step = VX__STEP__STEP_NONE;
			cluster->step_waits = false;
		}
	}
	if (cluster->said_unclean && iod_is_clean(iod) && iod->shared_jobs == 0 &&
	    ipc_client_is_connected(cluster->client)) {
		cluster_register(cluster); /* clean now */
	}
	if (cluster->leave == LEAVE_WAITING) {
		leave_try(cluster);
	}
}

/* Returns why this node must do no I/O in the view, or NULL. */
static const char *view_obstacle(const struct cluster *cluster)
{
	/* R21: vxclustd is of an older release. */
	return cluster->view != NULL && cluster->view->protocol < VX_PROTOCOL_MIN ? VX_PROTOCOL_TOO_OLD : NULL;
}

void iosteps_run(struct cluster *cluster, const Vx__StepRun *run)
{
	bool is_leave =
		run->step == VX__STEP__STEP_LEAVE || run->step == VX__STEP__STEP_LEAVE_CANCEL;

	log_info("step %d (%llu): %s", (int)run->step, (unsigned long long)run->serial,
		 run->reason);
	if (!is_leave) {
		cluster->step = run->step;
		cluster->serial = run->serial;
		cluster->scope = run->io_scope;
		cluster->step_waits = false;
		cluster->left = UINT64_MAX;
	}
	loop_timer_set(cluster->iod->loop, &cluster->progress, VX_PROGRESS_MS, progress_on_timer,
		       cluster);
	if ((run->step == VX__STEP__STEP_RECOVER || run->step == VX__STEP__STEP_RESUME) &&
	    view_obstacle(cluster) != NULL) {
		log_err("%s", view_obstacle(cluster));
		step_done(cluster, -VX_E_VERSION, view_obstacle(cluster));
	} else if (run->step == VX__STEP__STEP_STOP) {
		stop_begin(cluster, run->io_scope);
	} else if (run->step == VX__STEP__STEP_ROLE) {
		network_begin_view(cluster->iod->network);
		steps_poke(cluster);
	} else if (run->step == VX__STEP__STEP_RECOVER) {
		recover_begin(cluster);
	} else if (run->step == VX__STEP__STEP_RESUME) {
		network_resume(cluster->iod->network);
		resume_begin(cluster);
	} else if (run->step == VX__STEP__STEP_LEAVE) {
		leave_begin(cluster, run->serial);
	} else if (run->step == VX__STEP__STEP_LEAVE_CANCEL) {
		leave_cancel(cluster, run->serial);
	} else if (run->step == VX__STEP__STEP_ABORT) {
		abort_begin(cluster);
	} else {
		step_done(cluster, 0, NULL); /* not a step of vxiod: nothing to do */
	}
}

static void steps_on_poke(void *ctx)
{
	steps_poke(ctx);
}

void steps_poke_later(struct cluster *cluster)
{
	if (cluster != NULL && cluster->leave == LEAVE_WAITING) {
		loop_timer_set(cluster->iod->loop, &cluster->poke, 0, steps_on_poke, cluster);
	}
}
