// SPDX-License-Identifier: GPL-2.0-or-later
/* The node that uses an exclusive volume (V230 to V232). */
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

bool holder_is_other(const struct volume *volume)
{
	return volume->holder.nodeid != 0 &&
	       !cluster_is_self(volume->group->iod->cluster, volume->holder.nodeid);
}

bool holder_device_is_changing(const struct volume *volume)
{
	const struct front_ops *front = volume->group->iod->front_table[FRONT_block];

	return volume->device[FRONT_block] != NULL && front->is_changing != NULL &&
	       front->is_changing(volume->device[FRONT_block]);
}

void holder_follow(struct volume *volume)
{
	struct holder *holder = &volume->holder;

	holder->is_found &= volume->conf->exclusive;
	volume->vio->lease.is_read_only = holder_is_other(volume) || holder->is_protected;
	block_lease_follow(volume);
	if (holder->confirms_to != 0 || (holder->is_told && !volume->conf->exclusive)) {
		holders_poke(volume->group->iod);
	}
}

void holder_set_found(struct volume *volume, const char *who)
{
	const bool is_found = who[0] != '\0' && volume->conf->exclusive;

	snprintf(volume->holder.who, sizeof(volume->holder.who), "%s", who);
	if (volume->holder.is_found != is_found) {
		volume->holder.is_found = is_found;
		holders_poke(volume->group->iod);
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
	volume_send(volume, &holder->call, lease_run_flushes, flushes_on_admitted);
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
	if (volume_is_leaving(volume) || holder->is_searching) {
		flushes_admit(volume);
		return;
	}
	holder->flush_waits = holder->is_searching = true;
	loop_timer_set(volume->group->iod->loop, &holder->timer, FLUSH_WAIT_MS, flushes_admit,
		       volume);
	volume_busy_begin(volume);
	gather_begin(&holder->search, flushes_on_searched, NULL);
	if (volume->device[FRONT_block] != NULL) {
		volume->group->iod->front_table[FRONT_block]->find_mounts(
			volume->device[FRONT_block], &holder->search);
	}
	gather_end(&holder->search, 0, NULL);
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
	const bool is_used = holder->is_found || holder->opener != NULL;

	use.kind = is_used ? VX__USE_KIND__USE_HELD : VX__USE_KIND__USE_NONE;
	use.who = (char *)holder->opener ?: holder->who;
	holder->opener = NULL;
	if (is_used == holder->is_told &&
	    (holder->told_epoch == 0 || holder->told_epoch == epoch)) {
		return;
	}
	holder->is_told = is_used;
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
		if (entry->is_hold || volume->holder.is_asked || volume->holder.is_told ||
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
	if (holder->nodeid == from || holder->nodeid == 0) {
		holder->nodeid = use->kind == VX__USE_KIND__USE_HELD ? from : 0;
		holder_follow(volume);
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
		volume->holder.nodeid = 0;
		holder_follow(volume);
	}
}

void holders_on_loss(struct iod *iod, uint32_t nodeid)
{
	each_shared(iod, holder_on_loss, &nodeid);
}

static void holder_on_resume(struct volume *volume, void *)
{
	struct holder *holder = &volume->holder;

	if (holder->is_told && !LIFE_MUTANT(V230_JOIN)) {
		holder->told_epoch = EPOCH_UNKNOWN;
	}
}

void holders_on_resume(struct iod *iod)
{
	each_shared(iod, holder_on_resume, NULL);
	holders_announce(iod);
}
