// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * IodSuspend and IodResume: the gate of the volumes that a transaction touches.
 *
 * A suspension outlives the connection of who asked for it: if vxconfigd dies between suspend and
 * commit, this node must not do I/O under a configuration that the others may have left. V27: it is
 * lifted by IodResume or IodChange, by the removal of the group, or when another connection has loaded the
 * group's configuration.
 */
#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "base/errors.h"
#include "base/id.h"
#include "base/log.h"
#include "base/mutant.h"
#include "base/proto.h"
#include "base/timeouts.h"
#include "volio/control/context.h"
#include "volio/control/freeze.h"
#include "volio/instant/instant.h"
#include "volio/link/cluster.h"
#include "volio/link/control.h"
#include "volio/volume/unreadable.h"
#include "volio/volume/volume.h"

struct suspension {
	LIST_ENTRY(suspension) link;
	struct iod *iod;
	struct gather drained;
	Vx__IodSuspend *asked;
	uint64_t asker, cookie;
	bool answered, dropped;
	bool waits; /* for the end of what is being loaded */
	bool over;  /* ... then it ends */
	struct loop_timer timer;
};

static bool suspension_covers(const struct suspension *suspension, const struct volume *volume)
{
	for (size_t i = 0; i < suspension->asked->n_vol_rid; i++) {
		if (suspension->asked->vol_rid[i] == volume->conf->rid &&
		    strcmp(suspension->asked->dgid, volume->group->dgid) == 0) {
			return true;
		}
	}
	return false;
}

static void suspension_answer(struct suspension *suspension, int error, const char *reason)
{
	if (!suspension->answered) {
		suspension->answered = true;
		control_answer(suspension->iod->control, suspension->asker, suspension->cookie, error,
			       reason);
	}
}

static void suspension_free(struct suspension *suspension)
{
	loop_timer_cancel(&suspension->timer);
	proto_free(suspension->asked);
	free(suspension);
}

/* Takes it out; its volumes go on unless another one covers them. */
static void suspension_end(struct suspension *suspension)
{
	struct iod *iod = suspension->iod;

	LIST_REMOVE(suspension, link);
	loop_timer_cancel(&suspension->timer);
	for (size_t i = 0; i < suspension->asked->n_vol_rid; i++) {
		struct volume *volume = iod_volume(iod, suspension->asked->dgid, suspension->asked->vol_rid[i]);
		const struct suspension *other;
		bool covered = false;

		LIST_FOREACH(other, &iod->dispatch->suspensions, link)
		{
			covered = covered || (volume != NULL && suspension_covers(other, volume));
		}
		if (volume != NULL && !covered) {
			volume_release(volume, VIO_HOLD_TXN);
		}
	}
	suspension->dropped = true;
	if (suspension->asked->n_settled_rid > 0) {
		steps_poke_later(iod->cluster);
	}
	if (suspension->waits) {
		suspension_answer(suspension, -ECANCELED, "resumed before the volumes were quiet");
	}
	if (suspension->answered) {
		suspension_free(suspension);
	}
}

/* V54; asked last, when nothing more can become overdue. A volume that is being removed was not waited for. */
static int suspension_check_settled(const struct suspension *suspension, char *out_reason)
{
	const Vx__IodSuspend *asked = suspension->asked;

	for (size_t i = 0; i < asked->n_settled_rid && !MUTANT(V54_SETTLED); i++) {
		uint64_t rid = asked->settled_rid[i];
		const struct volume *volume = iod_volume(suspension->iod, asked->dgid, rid);

		volume = volume != NULL ? volume : iod_volume_leaving(suspension->iod, asked->dgid, rid);
		if (volume != NULL && ((volume_is_leaving(volume) && volume->vio->shown_in_flight > 0) ||
				       volume_is_overdue(volume))) {
			return vx_fail(out_reason, -VX_E_BUSY,
				       "volume %s: a disk has not answered yet, and may still be written: restore its "
				       "path, or fence the node",
				       volume->conf->name);
		}
	}
	return 0;
}

/* V184: returns true while this node closes a volume whose space may be freed, and so still writes its log. */
static bool suspension_meets_closing(const struct suspension *suspension)
{
	const Vx__IodSuspend *asked = suspension->asked;

	for (size_t i = 0; i < asked->n_settled_rid && !LIFE_MUTANT(V184_LEAVER); i++) {
		const struct volume *volume = iod_volume_leaving(suspension->iod, asked->dgid, asked->settled_rid[i]);

		if (volume != NULL && volume->removal == REMOVAL_CLEAN && !volume_is_overdue(volume)) {
			return true;
		}
	}
	return false;
}

bool suspensions_free_space(const struct iod *iod)
{
	const struct suspension *suspension;

	LIST_FOREACH(suspension, &iod->dispatch->suspensions, link)
	{
		if (suspension->asked->n_settled_rid > 0 && !LIFE_MUTANT(V184_VOTED)) {
			return true;
		}
	}
	return false;
}

static void suspension_ready(struct gather *gather)
{
	struct suspension *suspension = gather->ctx;

	loop_timer_cancel(&suspension->timer);
	if (suspension->dropped) {
		suspension_answer(suspension, -ECANCELED, "resumed before the volumes were quiet");
		suspension_free(suspension);
		return;
	}
	if (gather->error == 0) {
		gather->error = suspension_check_settled(suspension, gather->reason);
	}
	if (gather->error == 0) { /* V87: what the thaw writes waits at the gate */
		gather->error = freeze_on_drained(suspension->iod, &suspension->asked->txid, gather->reason);
	}
	suspension_answer(suspension, gather->error, gather->reason);
}

/* V35: CLEAN says that the plexes are equal, or that a log says where they are not. */
static void suspension_clean(struct volume *volume, struct gather *gather)
{
	char reason[VX_REASON_MAX];

	if (!volume_is_equal(volume)) {
		snprintf(reason, sizeof(reason), "volume %s: its recovery has not ended",
			 volume->conf->name);
		gather_add(gather);
		gather_end(gather, -VX_E_DIFFERS, reason);
	} else if (!MUTANT(V35_CLEAN)) {
		volume_clean(volume, gather);
	}
}

static void suspension_keep(struct volume *volume, struct gather *)
{
	volume->is_kept = true;
}

/* V46: nobody opens it before the change. Only the node that has voted as its user may have it open (V236). */
static void suspension_close(struct volume *volume, struct gather *gather)
{
	char reason[VX_REASON_MAX];

	if (!volume->is_kept && opens_text_of(&volume->group->iod->opens, volume, reason, sizeof(reason)) > 0) {
		gather_add(gather);
		gather_end(gather, -VX_E_OPEN, reason);
	}
	volume->closed = true;
	volume->group->has_closed = true;
}

/* V16: of volumes that this node lets go of, only its LEAVE says what it left. */
static void suspension_left(struct suspension *suspension)
{
	const struct iod_group *group = iod_group(suspension->iod, suspension->asked->dgid);
	bool left = cluster_has_left(suspension->iod->cluster) && (group == NULL || group->shared);

	if (left && suspension->asked->n_clean_rid + suspension->asked->n_logged_rid +
			    suspension->asked->n_split_rid + suspension->asked->n_point_rid +
			    suspension->asked->n_unwritten_rid > 0) {
		gather_add(&suspension->drained);
		gather_end(&suspension->drained, suspension->asked->n_clean_rid > 0 ? -VX_E_DIFFERS : -VX_E_AGAIN,
			   "this node is leaving the cluster");
	}
}

static void suspension_each(struct suspension *suspension, const uint64_t *rid, size_t rids,
			    void (*look)(struct volume *volume, struct gather *gather))
{
	for (size_t i = 0; i < rids; i++) {
		struct volume *volume = iod_volume(suspension->iod, suspension->asked->dgid, rid[i]);

		if (volume != NULL) {
			look(volume, &suspension->drained);
		}
	}
}

/*
 * V36: an earlier change that is still being loaded comes first: it makes volumes that are to be held, and reads and
 * exchanges maps.
 */
static void suspension_drained(struct gather *gather)
{
	struct suspension *suspension = gather->ctx;
	const Vx__IodSuspend *asked = suspension->asked;

	if (gather->error != 0 || suspension->dropped) {
		suspension_ready(gather);
		return;
	}
	if ((ops_busy_group(suspension->iod, suspension->asked->dgid) && !MUTANT(V36_LOAD)) ||
	    suspension_meets_closing(suspension)) {
		suspension->waits = true;
		return;
	}
	gather_begin(gather, suspension_ready, suspension);
	suspension_left(suspension);
	suspension_each(suspension, asked->vol_rid, asked->n_vol_rid, volume_map_wait);
	suspension_each(suspension, asked->clean_rid, asked->n_clean_rid, suspension_clean);
	suspension_each(suspension, asked->saved_rid, asked->n_saved_rid, volume_save);
	suspension_each(suspension, asked->cleared_rid, asked->n_cleared_rid, volume_clear_marks);
	suspension_each(suspension, asked->kept_rid, asked->n_kept_rid, suspension_keep);
	suspension_each(suspension, asked->closed_rid, asked->n_closed_rid, suspension_close);
	suspension_each(suspension, asked->logged_rid, asked->n_logged_rid, volume_is_even);
	suspension_each(suspension, asked->split_rid, asked->n_split_rid, volume_prepare_split);
	suspension_each(suspension, asked->point_rid, asked->n_point_rid, volume_prepare_point);
	suspension_each(suspension, asked->unwritten_rid, asked->n_unwritten_rid, instant_check_unwritten);
	for (size_t i = 0; i < asked->n_unreadable_rid && i < asked->n_unreadable_sector; i++) {
		struct volume *volume = iod_volume(suspension->iod, asked->dgid, asked->unreadable_rid[i]);

		if (volume != NULL && !instant_accepts_loss(volume, asked->unreadable_sector[i] * VX_SECTOR)) {
			unreadable_confirm(volume, asked->unreadable_sector[i] * VX_SECTOR, gather);
		}
	}
	gather_end(gather, 0, NULL);
}

static void suspension_slow(void *ctx, const char *text)
{
	struct suspension *suspension = ctx;
	char reason[VX_REASON_MAX];

	snprintf(reason, sizeof(reason), "volumes did not become quiet in time: %s", text);
	suspension_answer(suspension, -VX_E_TIMEOUT, reason);
	if (!suspension->dropped) {
		suspension->answered = false; /* suspension_drained() frees it: the holds end now */
		suspension_end(suspension);
		suspension->answered = true;
	}
	gather_end(&suspension->drained, 0, NULL);
}

static void suspension_hold(struct suspension *suspension)
{
	gather_begin(&suspension->drained, suspension_drained, suspension);
	for (size_t i = 0; i < suspension->asked->n_vol_rid; i++) {
		struct volume *volume =
			iod_volume(suspension->iod, suspension->asked->dgid, suspension->asked->vol_rid[i]);

		if (volume != NULL && !volume_is_leaving(volume)) {
			volume_hold(volume, VIO_HOLD_TXN, &suspension->drained);
		}
	}
	gather_end(&suspension->drained, 0, NULL);
}

void suspensions_go_on(struct iod *iod, const char *dgid)
{
	struct suspension *suspension, *next;

	for (suspension = LIST_FIRST(&iod->dispatch->suspensions); suspension != NULL; suspension = next) {
		next = LIST_NEXT(suspension, link);
		if (strcmp(suspension->asked->dgid, dgid) != 0) {
			continue;
		}
		if (suspension->over) {
			suspension_end(suspension);
		} else if (suspension->waits) {
			suspension->waits = false;
			suspension_hold(suspension);
		}
	}
}

static void suspension_on_timer(void *ctx)
{
	struct suspension *suspension = ctx;

	if (suspension->waits) {
		suspension_answer(suspension, -VX_E_TIMEOUT,
				  suspension_meets_closing(suspension) ? "this node is still closing the volume" :
									 "an earlier change is still being loaded");
		suspension_end(suspension);
		return;
	}
	for (size_t i = 0; i < suspension->asked->n_vol_rid; i++) {
		struct volume *volume =
			iod_volume(suspension->iod, suspension->asked->dgid, suspension->asked->vol_rid[i]);

		if (volume != NULL && !volume_is_leaving(volume) &&
		    (volume->map_writes > 0 || atomic_load_explicit(&volume->vio->shown_in_flight,
								    memory_order_relaxed) > 0)) {
			gather_add(&suspension->drained);
			volume_slowest(volume, suspension_slow, suspension);
			return;
		}
	}
}

void suspend_request(struct iod *iod, uint64_t asker, const Vx__Ipc *msg)
{
	const Vx__IodSuspend *request = msg->iod_suspend;
	struct suspension *suspension = record_alloc(1, sizeof(*suspension));
	uint32_t timeout_ms = request->timeout_ms != 0 ? request->timeout_ms : VX_DRAIN_MS;

	if (request->txid.len > ID_BYTES || request->n_vol_rid > VX_VOLUMES_MAX ||
	    request->n_clean_rid > request->n_vol_rid ||
	    request->n_closed_rid > request->n_vol_rid ||
	    request->n_kept_rid > request->n_closed_rid ||
	    request->n_settled_rid > request->n_vol_rid ||
	    request->n_split_rid > request->n_vol_rid ||
	    request->n_point_rid > request->n_vol_rid ||
	    request->n_unwritten_rid > request->n_vol_rid ||
	    request->n_saved_rid > request->n_vol_rid ||
	    request->n_cleared_rid > request->n_vol_rid ||
	    request->n_logged_rid > request->n_vol_rid) {
		control_answer(iod->control, asker, msg->cookie, -VX_E_PROTO,
			       "transaction id or list of volumes too long");
		free(suspension);
		return;
	}
	suspension->iod = iod;
	suspension->asker = asker;
	suspension->cookie = msg->cookie;
	suspension->asked = proto_clone(request);
	LIST_INSERT_HEAD(&iod->dispatch->suspensions, suspension, link);
	loop_timer_set(iod->loop, &suspension->timer, timeout_ms, suspension_on_timer, suspension);
	suspension_hold(suspension);
}

/* V45: with a load that was told before, the volumes go on when they are what it says. */
static bool suspension_awaits_load(struct suspension *suspension)
{
	suspension->over = !suspension->waits && ops_load_group(suspension->iod, suspension->asked->dgid) &&
			   !MUTANT(V45_RESUME);
	return suspension->over;
}

void suspensions_resume(struct iod *iod, const ProtobufCBinaryData *txid, bool during)
{
	struct suspension *suspension, *next;

	freeze_end(iod, txid);
	for (suspension = LIST_FIRST(&iod->dispatch->suspensions); suspension != NULL; suspension = next) {
		next = LIST_NEXT(suspension, link);
		if (suspension->asked->txid.len == txid->len &&
		    (txid->len == 0 || memcmp(suspension->asked->txid.data, txid->data, txid->len) == 0) &&
		    (during || !suspension_awaits_load(suspension))) {
			suspension_end(suspension);
		}
	}
}

void resume_request(struct iod *iod, uint64_t asker, const Vx__Ipc *msg)
{
	suspensions_resume(iod, &msg->iod_resume->txid, false);
	control_answer(iod->control, asker, msg->cookie, 0, NULL);
}

void suspensions_lift(struct iod *iod, const char *dgid, bool all)
{
	struct suspension *suspension, *next;

	freeze_lift(iod, dgid, all);
	for (suspension = LIST_FIRST(&iod->dispatch->suspensions); suspension != NULL; suspension = next) {
		next = LIST_NEXT(suspension, link);
		if (strcmp(suspension->asked->dgid, dgid) == 0 &&
		    (all || !control_asker_is_there(iod->control, suspension->asker))) {
			log_info("dg=%s: a suspension whose asker is gone is lifted", dgid);
			suspension_end(suspension);
		}
	}
}
