// SPDX-License-Identifier: GPL-2.0-or-later
/* Opens on their way. */
#include "volio/volume/opening.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "base/log.h"
#include "base/mutant.h"
#include "volio/link/cluster.h"
#include "volio/os/killed.h"
#include "volio/volume/volume.h"

#define OPENING_LOG_MS 1000 /* mount(8) repeats a refused open without a pause */

/* ---- the end of one ---- */

static int opening_check(const struct opening *opening)
{
	const struct volume *volume = opening->volume;

	if (volume_is_leaving(volume) || volume->group->iod->stopping) {
		return -ENODEV;
	}
	if (volume->conf->awaits_image && !opening->serves_backups && !LIFE_MUTANT(V203_OPEN)) {
		return -ENODATA;
	}
	if (opening->write && volume->vio->read_only) {
		return -EROFS;
	}
	return volconf_is_usable(volume->conf) ? 0 : -EIO;
}

/* Takes it out; without anybody who waits there is nothing to ask for. */
static void opening_remove(struct opening *opening)
{
	struct volume *volume = opening->volume;

	TAILQ_REMOVE(&volume->openings, opening, link);
	opening->volume = NULL;
	if (TAILQ_EMPTY(&volume->openings)) {
		exclusive_drop(&volume->exclusive);
	}
}

static void opening_end(struct opening *opening, int error, const char *reason)
{
	struct volume *volume = opening->volume;

	error = error == 0 ? opening_check(opening) : error;
	opening->entry = NULL;
	if (error == 0 && !opening->look && !opening->lease &&
	    opens_add(&volume->group->iod->opens, volume, opening->pid, opening->how,
		      opening->write, &opening->entry) != 0) {
		error = -EMFILE;
	}
	if (opening->entry != NULL) {
		opening->entry->yields = opening->serves_backups && volume->conf->is_of_backup;
	}
	opening_remove(opening);
	opening->done(opening, error, reason);
}

void openings_end(struct volume *volume, int error, const char *reason)
{
	struct opening *opening;

	while ((opening = TAILQ_FIRST(&volume->openings)) != NULL) {
		opening_end(opening, error, reason);
	}
}

void opening_cancel(struct opening *opening)
{
	if (opening->volume != NULL) {
		opening_remove(opening);
	}
}

void openings_look(struct volume *volume)
{
	struct opening *opening, *next;

	for (opening = TAILQ_FIRST(&volume->openings); opening != NULL; opening = next) {
		next = TAILQ_NEXT(opening, link);
		if (!opening->lease && killed_look(opening->pid, &opening->process)) {
			opening_end(opening, -EINTR, "");
		}
	}
}

/* ---- asking ---- */

static bool opening_must_ask(const struct volume *volume)
{
	const struct iod *iod = volume->group->iod;

	return volume->conf->exclusive && volume->group->shared && !opens_has_of(&iod->opens, volume) && volume->lease.state != LEASE_HELD;
}

static void opening_ask(struct volume *volume)
{
	struct iod *iod = volume->group->iod;
	uint32_t member[VX_NODES_MAX];
	Vx__Claim claim = VX__CLAIM__INIT;
	Vx__IodMsg msg = VX__IOD_MSG__INIT;

	block_lease_end_look(volume);
	exclusive_ask(&volume->exclusive, ++iod->claims, cluster_members(volume->group, member));
	claim.dgid = volume->group->dgid;
	claim.vol_rid = volume->conf->rid;
	claim.serial = iod->claims;
	msg.body_case = VX__IOD_MSG__BODY_CLAIM;
	msg.claim = &claim;
	cluster_send(iod->cluster, &msg);
}

static void openings_go_on(struct volume *volume)
{
	if (volume->closed || TAILQ_EMPTY(&volume->openings)) {
		return; /* until the transaction is over */
	}
	if (!opening_must_ask(volume)) {
		openings_end(volume, 0, "");
		return;
	}
	exclusive_want(&volume->exclusive);
	if (cluster_is_provisional(volume->group->iod->cluster) && !LIFE_MUTANT(R57_OPEN)) {
		return; /* R57: the unfenced node may have it open. */
	}
	if (volume->exclusive.state == EXCLUSIVE_WANTED && cluster_all_hear(volume->group->iod->cluster)) {
		opening_ask(volume);
	}
}

/* vxiod may be told to go on before it has taken the new configuration. */
void openings_reopen(struct volume *volume)
{
	const struct iod_group *group = volume->group;

	if (volume->closed && (volume->holds & VIO_HOLD_TXN) == 0 &&
	    !ops_busy_group(group->iod, group->dgid)) {
		volume->closed = volume->is_kept = false;
		openings_go_on(volume);
	}
}

void openings_on_view(struct iod *iod)
{
	struct iod_group *group;
	struct volume *volume;

	LIST_FOREACH(group, &iod->groups, link)
	{
		LIST_FOREACH(volume, &group->volumes, link)
		{
			exclusive_cut(&volume->exclusive); /* whoever did not hear did not answer */
			openings_go_on(volume);
		}
	}
}

void volume_open(struct volume *volume, struct opening *opening)
{
	opening->volume = volume;
	opening->process = 0;
	TAILQ_INSERT_TAIL(&volume->openings, opening, link);
	if (opening->look || opening->of_loop || opening_check(opening) != 0) {
		opening_end(opening, 0, "");
	} else {
		openings_go_on(volume);
	}
}

/* ---- what the vxiods say ---- */

static void opening_take(struct volume *volume, enum exclusive_result result, const char *reason)
{
	if (result == EXCLUSIVE_OPENED) {
		openings_end(volume, 0, "");
	} else if (result == EXCLUSIVE_REFUSED) {
		if (strstr(reason, OPENING_UNDER_WAY) == NULL && clock_ms() - volume->refusal_logged_ms >= OPENING_LOG_MS) {
			volume->refusal_logged_ms = clock_ms();
			log_notice("dg=%s vol=%s: an open is refused: %s", volume->conf->group,
				   volume->conf->name, reason);
		}
		openings_end(volume, -EBUSY, reason);
	}
}

/* One that is being removed may have I/O in flight still. */
void opening_reply(struct iod *iod, const char *dgid, uint64_t vol_rid, uint32_t nodeid, uint64_t serial)
{
	struct volume *volume = iod_volume(iod, dgid, vol_rid);
	Vx__ClaimAnswer answer = VX__CLAIM_ANSWER__INIT;
	Vx__IodMsg msg = VX__IOD_MSG__INIT;
	char taken[VX_REASON_MAX] = "";

	volume = volume != NULL ? volume : iod_volume_leaving(iod, dgid, vol_rid);
	if (volume != NULL) {
		bool open = opens_has_of(&iod->opens, volume) || block_lease_is_held(volume) || volume->lease.look.is_dirty;
		bool named = open && opens_text_of(&iod->opens, volume, taken, sizeof(taken)) > 0;

		if (!named && exclusive_is_taken(&volume->exclusive, open)) {
			snprintf(taken, sizeof(taken), "%s/%s: %s", volume->conf->group,
				 volume->conf->name, open ? "its block device is in use" : OPENING_UNDER_WAY);
		}
		if (taken[0] == '\0') {
			block_lease_passed(volume);
		}
		volume->holder.is_asked = !cluster_is_self(iod->cluster, nodeid);
		holders_announce(iod);
		volume->holder.is_asked = false;
	}
	answer.dgid = (char *)(uintptr_t)dgid;
	answer.vol_rid = vol_rid;
	answer.serial = serial;
	answer.nodeid = nodeid;
	answer.taken = taken;
	msg.body_case = VX__IOD_MSG__BODY_CLAIM_ANSWER;
	msg.claim_answer = &answer;
	cluster_send(iod->cluster, &msg);
}

void opening_on_claim(struct iod *iod, uint32_t from, const Vx__Claim *claim)
{
	struct volume *volume = iod_volume(iod, claim->dgid, claim->vol_rid);

	if (!cluster_is_self(iod->cluster, from)) {
		if (volume == NULL || !block_lease_defers(volume, from, claim->serial)) {
			opening_reply(iod, claim->dgid, claim->vol_rid, from, claim->serial);
		}
	} else if (volume != NULL) {
		opening_take(volume, exclusive_hear(&volume->exclusive, claim->serial), "");
	}
}

void opening_on_answer(struct iod *iod, uint32_t from, const Vx__ClaimAnswer *answer)
{
	struct volume *volume = iod_volume(iod, answer->dgid, answer->vol_rid);
	bool taken = answer->taken[0] != '\0' && volume != NULL && volume->conf->exclusive;
	char reason[VX_REASON_MAX];

	holders_hear(iod, from, answer);
	if (volume == NULL || !cluster_is_self(iod->cluster, answer->nodeid)) {
		return;
	}
	snprintf(reason, sizeof(reason), "one node at a time may have it open: node %s: %.300s; " OPENING_SHARE_ADVICE,
		 cluster_name(iod->cluster, from), answer->taken, volume->conf->group, volume->conf->name);
	opening_take(volume, exclusive_answer(&volume->exclusive, answer->serial, taken), reason);
}
