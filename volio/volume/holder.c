// SPDX-License-Identifier: GPL-2.0-or-later
/* The node that has a shared volume in use alone (V230 to V232). */
#include "volio/volume/holder.h"

#include <stdio.h>

#include "base/container.h"
#include "base/log.h"
#include "base/mutant.h"
#include "volio/link/cluster.h"
#include "volio/volume/volume.h"

#define USES_PER_MESSAGE 64
#define EPOCH_UNKNOWN UINT64_MAX
#define FLUSH_WAIT_MS 5000
#define NODE_LOST 0 /* in place of the holder's id, until the next view */

static bool holder_is_self(const struct volume *volume)
{
	return cluster_is_self(volume->group->iod->cluster, volume->holder.nodeid);
}

bool holder_is_other(const struct volume *volume)
{
	return volume->holder.is_late ||
	       (volume->holder.kind == VX__USE_KIND__USE_HELD && !holder_is_self(volume));
}

/* An exclusive volume has its lease for that. */
bool holder_is_ending(const struct volume *volume)
{
	return volume->holder.kind == VX__USE_KIND__USE_ENDING && !holder_is_self(volume) &&
	       !volume->conf->exclusive && !volume_is_leaving(volume) && !LIFE_MUTANT(V232_WAIT);
}

bool holder_device_is_changing(const struct volume *volume)
{
	const struct iod *iod = volume->group->iod;

	for (enum front_id id = 0; id < FRONT_COUNT; id++) {
		if (volume->device[id] != NULL && iod->front_table[id]->is_changing != NULL &&
		    iod->front_table[id]->is_changing(volume->device[id])) {
			return true;
		}
	}
	return false;
}

void holder_find_mounts(struct volume *volume, struct gather *gather)
{
	const struct iod *iod = volume->group->iod;

	for (enum front_id id = 0; id < FRONT_COUNT; id++) {
		if (volume->device[id] != NULL && iod->front_table[id]->find_mounts != NULL) {
			iod->front_table[id]->find_mounts(volume->device[id], gather);
		}
	}
	gather_end(gather, 0, NULL);
}

void holder_follow(struct volume *volume)
{
	struct holder *holder = &volume->holder;

	if ((holder->found == VX__USE_KIND__USE_NONE && !holder->has_reader) ||
	    volume->conf->exclusive) {
		holder->is_late = false;
	} else if (holder_is_other(volume) && !LIFE_MUTANT(V230_LATE)) {
		holder->is_late = true;
	}
	volume->vio->lease.guard = (holder_is_other(volume) ? GUARD_WRITES | GUARD_DEVICE : 0) |
				   (holder->is_protected ? GUARD_DEVICE : 0) |
				   (holder_is_ending(volume) ? GUARD_WAITS : 0);
	block_lease_follow(volume);
	if (holder->confirms_to != 0) {
		holders_poke(volume->group->iod);
	}
}

void holder_set_found(struct volume *volume, Vx__UseKind kind, const char *who)
{
	snprintf(volume->holder.who, sizeof(volume->holder.who), "%s", who);
	if (volume->holder.found != kind) {
		volume->holder.found = kind;
		holder_follow(volume);
		holders_poke(volume->group->iod);
	}
}

void holder_set_reader(struct volume *volume, bool has_reader)
{
	if (volume->holder.has_reader != has_reader && !LIFE_MUTANT(V231_READER)) {
		volume->holder.has_reader = has_reader;
		holder_follow(volume);
	}
}

void holder_set_protected(struct volume *volume, bool is_protected)
{
	volume->holder.is_protected = is_protected;
	holder_follow(volume);
}

static void each_shared(struct iod *iod, void (*fn)(struct volume *volume, void *ctx), void *ctx)
{
	for (struct iod_group *group = LIST_FIRST(&iod->groups); group != NULL;
	     group = LIST_NEXT(group, link)) {
		for (struct volume *volume = group->shared ? LIST_FIRST(&group->volumes) : NULL;
		     volume != NULL; volume = LIST_NEXT(volume, link)) {
			fn(volume, ctx);
		}
	}
}

/* ---- V234: flushes that wait until the other nodes have followed ---- */

static void flushes_on_admitted(struct lane_call *call)
{
	volume_busy_end(VOLUME_OF(holder.call, call));
}

static void flushes_admit(void *ctx)
{
	struct volume *volume = ctx;
	struct holder *holder = &volume->holder;

	loop_timer_cancel(&holder->timer);
	holder->flush_waits = false;
	holder->unconfirmed = 0;
	holder->call = (struct lane_call){ .lane = volume->vio->lane,
					   .vio = volume->vio,
					   .run = lease_run_flushes,
					   .done = flushes_on_admitted };
	lane_call_send(&holder->call);
}

static void flushes_follow(struct volume *volume)
{
	const struct holder *holder = &volume->holder;

	if (holder->flush_waits && !holder->is_searching &&
	    (holder->unconfirmed == 0 || !cluster_all_hear(volume->group->iod->cluster))) {
		flushes_admit(volume);
	}
}

static void flushes_on_searched(struct gather *gather)
{
	struct volume *volume = VOLUME_OF(holder.search, gather);

	volume->holder.is_searching = false;
	holders_announce(volume->group->iod);
	flushes_follow(volume);
	volume_busy_end(volume);
}

static void flushes_on_wait(struct mail *mail)
{
	const struct vio *vio = container_of(mail, struct vio, lease.flush_waits);
	struct volume *volume = vio->owner;
	struct holder *holder = &volume->holder;

	volume_busy_begin(volume);
	if (volume_is_leaving(volume) || !volume->group->shared || holder->is_searching) {
		flushes_admit(volume);
		return;
	}
	holder->flush_waits = holder->is_searching = true;
	loop_timer_set(volume->group->iod->loop, &holder->timer, FLUSH_WAIT_MS, flushes_admit,
		       volume);
	volume_busy_begin(volume);
	gather_begin(&holder->search, flushes_on_searched, NULL);
	holder_find_mounts(volume, &holder->search);
}

void holder_init(struct volume *volume)
{
	volume->vio->lease.flush_waits.fn = flushes_on_wait;
}

/* ---- announcing ---- */

struct announcement {
	Vx__Use use[USES_PER_MESSAGE], *pointer[USES_PER_MESSAGE];
	size_t count;
};

static void announcement_send(struct announcement *all, struct iod *iod)
{
	Vx__ClaimAnswer answer = VX__CLAIM_ANSWER__INIT;
	Vx__IodMsg msg = VX__IOD_MSG__INIT;

	answer.use = all->pointer;
	answer.n_use = all->count;
	msg.body_case = VX__IOD_MSG__BODY_CLAIM_ANSWER;
	msg.claim_answer = &answer;
	if (all->count > 0) {
		cluster_send(iod->cluster, &msg);
	}
	all->count = 0;
}

static void announcement_put(struct announcement *all, const struct volume *volume, Vx__Use use)
{
	use.dgid = volume->group->dgid;
	use.vol_rid = volume->conf->rid;
	all->use[all->count] = use;
	all->pointer[all->count] = &all->use[all->count];
	if (++all->count == USES_PER_MESSAGE) {
		announcement_send(all, volume->group->iod);
	}
}

static void announcement_add_confirmation(struct volume *volume, void *ctx)
{
	struct holder *holder = &volume->holder;
	Vx__Use use = VX__USE__INIT;

	if (holder->confirms_to != 0 && !holder_device_is_changing(volume)) {
		use.confirms_to = holder->confirms_to;
		use.serial = holder->confirms_serial;
		holder->confirms_to = 0;
		announcement_put(ctx, volume, use);
	}
}

/* What was sent in an earlier view may have been lost with it. */
static void announcement_add(struct volume *volume, void *ctx)
{
	struct holder *holder = &volume->holder;
	const struct cluster *cluster = volume->group->iod->cluster;
	const uint64_t epoch = cluster_view(cluster)->epoch;
	uint32_t member[VX_NODES_MAX];
	Vx__Use use = VX__USE__INIT;

	use.kind = holder->is_late ? VX__USE_KIND__USE_NONE : holder->found;
	use.who = holder->who;
	if (holder->opener != NULL) {
		use.kind = VX__USE_KIND__USE_HELD;
		use.who = (char *)holder->opener;
		holder->opener = NULL;
	}
	if (use.kind == holder->told && (holder->told_epoch == 0 || holder->told_epoch == epoch)) {
		return;
	}
	holder->told = use.kind;
	holder->told_epoch = epoch;
	use.serial = ++holder->serial;
	holder->unconfirmed = cluster_members(volume->group, member);
	announcement_put(ctx, volume, use);
}

static void holders_on_timer(void *ctx)
{
	holders_announce(ctx);
}

void holders_announce(struct iod *iod)
{
	struct announcement all = { .count = 0 };

	loop_timer_cancel(&iod->holders_timer);
	if (!cluster_all_hear(iod->cluster)) {
		return;
	}
	for (const struct open_entry *entry = LIST_FIRST(&iod->opens.list); entry != NULL;
	     entry = LIST_NEXT(entry, link)) {
		struct volume *volume = entry->volume;

		if (volume == NULL || !volume->conf->exclusive || !volume->group->shared ||
		    volume_is_leaving(volume) || opens_is_of_block(entry)) {
			continue;
		}
		if (entry->is_hold || volume->holder.is_asked ||
		    volume->holder.told == VX__USE_KIND__USE_HELD ||
		    clock_ms() - entry->since_ms >= HOLDER_OPEN_MS) {
			volume->holder.opener = entry->command;
		} else if (!iod->stopping) {
			loop_timer_set(iod->loop, &iod->holders_timer, HOLDER_OPEN_MS / 2,
				       holders_on_timer, iod);
		}
	}
	each_shared(iod, announcement_add, &all);
	each_shared(iod, announcement_add_confirmation, &all);
	announcement_send(&all, iod);
}

void holders_poke(struct iod *iod)
{
	if (!iod->stopping) {
		loop_timer_set(iod->loop, &iod->holders_timer, 0, holders_on_timer, iod);
	}
}

/* ---- hearing ---- */

static void holder_set(struct volume *volume, uint32_t nodeid, Vx__UseKind kind)
{
	if (volume->holder.is_late && volume->holder.kind == VX__USE_KIND__USE_HELD &&
	    kind != VX__USE_KIND__USE_HELD) {
		log_notice("dg=%s vol=%s stays read-only here until it is unmounted, because the "
			   "mount has missed the writes of another node",
			   volume->conf->group, volume->conf->name);
	}
	volume->holder.nodeid = kind != VX__USE_KIND__USE_NONE ? nodeid : 0;
	volume->holder.kind = kind;
	holder_follow(volume);
}

static void holder_hear(struct volume *volume, uint32_t from, const Vx__Use *use)
{
	struct holder *holder = &volume->holder;
	const bool was_other = holder_is_other(volume);

	if (use->confirms_to != 0) {
		holder->unconfirmed -=
			cluster_is_self(volume->group->iod->cluster, use->confirms_to) &&
			use->serial == holder->serial && holder->unconfirmed > 0;
		flushes_follow(volume);
		return;
	}
	if (use->serial != 0) {
		holder->confirms_to = from;
		holder->confirms_serial = use->serial;
		holders_poke(volume->group->iod);
	}
	if (from == holder->nodeid || holder->kind < use->kind) {
		holder_set(volume, from, use->kind);
	}
	if (!was_other && holder_is_other(volume)) {
		log_info("dg=%s vol=%s is read-only here while node %s uses it: %s",
			 volume->conf->group, volume->conf->name,
			 cluster_name(volume->group->iod->cluster, from), use->who);
		holders_poke(volume->group->iod);
	}
}

void holders_hear(struct iod *iod, uint32_t from, const Vx__ClaimAnswer *answer)
{
	for (size_t i = 0; i < answer->n_use; i++) {
		struct volume *volume =
			iod_volume(iod, answer->use[i]->dgid, answer->use[i]->vol_rid);

		if (volume != NULL && volume->group->shared) {
			holder_hear(volume, from, answer->use[i]);
		}
	}
}

/* V232: Pacemaker mounts the volume as soon as the fencing has ended, which is before the next
 * view. */
static void holder_on_loss(struct volume *volume, void *ctx)
{
	if (volume->holder.nodeid == *(const uint32_t *)ctx && !LIFE_MUTANT(V232_LOSS)) {
		holder_set(volume, NODE_LOST, VX__USE_KIND__USE_ENDING);
	}
}

void holders_on_loss(struct iod *iod, uint32_t nodeid)
{
	each_shared(iod, holder_on_loss, &nodeid);
}

static void holder_on_resume(struct volume *volume, void *)
{
	struct holder *holder = &volume->holder;

	if (holder->kind != VX__USE_KIND__USE_NONE && holder->nodeid == NODE_LOST) {
		holder_set(volume, 0, VX__USE_KIND__USE_NONE);
	}
	if (holder->told != VX__USE_KIND__USE_NONE && !LIFE_MUTANT(V230_JOIN)) {
		holder->told_epoch = EPOCH_UNKNOWN;
	}
}

void holders_on_resume(struct iod *iod)
{
	each_shared(iod, holder_on_resume, NULL);
	holders_announce(iod);
}
