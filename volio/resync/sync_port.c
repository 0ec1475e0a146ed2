// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * What the vxiods of a view tell each other about resyncs, as this node takes it in.
 *
 * V20: a window is acknowledged when no write of this node is in it; until the next window none
 * goes in. A node that does not have the volume yet acknowledges at once and keeps the word (a
 * note): when the volume is loaded here it begins with that window. One that is being removed may have
 * writes in flight still.
 */
#include <assert.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "base/log.h"
#include "base/format/map_size.h"
#include "base/mutant.h"
#include "base/bits.h"
#include "base/proto.h"
#include "volio/engine/vio_log.h"
#include "volio/instant/instant.h"
#include "volio/link/cluster.h"
#include "volio/net/network.h"
#include "volio/resync/differs.h"
#include "volio/resync/context.h"
#include "volio/resync/sync.h"
#include "volio/resync/sync_own.h"
#include "volio/resync/task.h"
#include "volio/resync/verify.h"
#include "volio/resync/zero_demand.h"
#include "volio/volume/events.h"
#include "volio/volume/volume.h"
#include "volio/volume/throttle.h"

/* At most one for each volume of the cluster. */
struct note {
	LIST_ENTRY(note) link;
	char dgid[128];
	uint64_t rid;
	uint64_t offset, length; /* window, sectors */
	uint32_t passed;	 /* V25 */
	bool lost;		 /* its log could not be written (V15) */
	bool done;		 /* the resync ended, */
	uint64_t done_length;	 /* of a volume of so many sectors */
	uint64_t differs;	 /* it was told so many times (V12) */
};

struct notes {
	LIST_HEAD(note_list, note) list;
};

int notes_create(struct notes **out_notes)
{
	*out_notes = calloc(1, sizeof(**out_notes));
	return *out_notes != NULL ? 0 : -ENOMEM;
}

static void notes_drop(struct notes *notes, const char *dgid)
{
	struct note *note, *next;

	for (note = LIST_FIRST(&notes->list); note != NULL; note = next) {
		next = LIST_NEXT(note, link);
		if (dgid == NULL || strcmp(note->dgid, dgid) == 0) {
			LIST_REMOVE(note, link);
			free(note);
		}
	}
}

void notes_free(struct notes *notes)
{
	if (notes != NULL) {
		notes_drop(notes, NULL);
		free(notes);
	}
}

static struct note *note_find(struct notes *notes, const char *dgid, uint64_t rid)
{
	struct note *note;

	LIST_FOREACH(note, &notes->list, link)
	{
		if (note->rid == rid && strcmp(note->dgid, dgid) == 0) {
			return note;
		}
	}
	return NULL;
}

static struct note *note_make(struct notes *notes, const char *dgid, uint64_t rid)
{
	struct note *note = note_find(notes, dgid, rid);

	if (note == NULL) {
		note = record_alloc(1, sizeof(*note));
		note->rid = rid;
		snprintf(note->dgid, sizeof(note->dgid), "%s", dgid);
		LIST_INSERT_HEAD(&notes->list, note, link);
	}
	return note;
}

void notes_clear_group(struct iod *iod, const char *dgid)
{
	notes_drop(iod->resyncs->notes, dgid);
}

void notes_differs(struct notes *notes, const char *dgid, uint64_t rid)
{
	struct note *note = note_make(notes, dgid, rid);

	note->differs++;
	note->done = false;
}

void notes_apply(struct iod *iod, struct volume *volume)
{
	struct note *note = note_find(iod->resyncs->notes, volume->group->dgid, volume->conf->rid);

	if (note == NULL) {
		return;
	}
	volume->differs.heard = note->differs;
	volume->passed = note->passed;
	volume->log_lost = note->lost && volume->conf->logs > 0;
	if (note->done && !note->lost && note->done_length >= volume->conf->length / VX_SECTOR) {
		volume_clear_map(volume, 0, volume->conf->regions - 1, false);
	} else {
		if (note->differs > 0) {
			differs_take_all(volume);
		}
		volume_set_window(volume, note->offset * VX_SECTOR, note->length * VX_SECTOR, NULL);
	}
}

void sync_forget(struct iod *iod)
{
	struct iod_group *group;
	struct volume *volume;

	notes_drop(iod->resyncs->notes, NULL);
	LIST_FOREACH(group, &iod->groups, link)
	{
		LIST_FOREACH(volume, &group->volumes, link)
		{
			if (group->shared) {
				volume->passed = 0;
				differs_forget(volume);
				exclusive_cut(&volume->exclusive);
			}
			if (group->shared && volume->window != WINDOW_CLOSED) {
				volume_set_window(volume, 0, 0, NULL);
			}
			if (group->shared) {
				task_forget(volume);
			}
		}
	}
}

/* ---- windows ---- */

struct window_answer {
	struct vio_unsaved unsaved; /* V115; its maps are 0 if the owner has not asked */
	struct gather gather;
	struct iod *iod;
	char dgid[128];
	uint64_t rid, serial;
};

/* unsaved may be NULL. */
static void window_acknowledge(struct iod *iod, char *dgid, uint64_t rid, uint64_t serial, const struct vio_unsaved *unsaved)
{
	struct volume *volume = iod_volume(iod, dgid, rid);
	Vx__WindowAck ack = VX__WINDOW_ACK__INIT;
	Vx__IodMsg msg = VX__IOD_MSG__INIT;

	ack.dgid = dgid;
	ack.vol_rid = rid;
	ack.serial = serial;
	ack.load = volume != NULL && throttle_sees_load(volume) ? VX__NODE_LOAD__LOAD_BUSY : VX__NODE_LOAD__LOAD_IDLE;
	if (unsaved != NULL) {
		ack.slots = unsaved->slots;
		ack.unsaved_from = unsaved->first;
		ack.unsaved.len = (unsaved->end - unsaved->first + 7) / 8;
		ack.unsaved.data = bits_bytes(unsaved->map, unsaved->end - unsaved->first);
		while (ack.unsaved.len > 0 && ack.unsaved.data[ack.unsaved.len - 1] == 0) {
			ack.unsaved.len--;
		}
	}
	if (volume != NULL && !volume->group->shared) {
		sync_ack(volume, 0, &ack);
	} else {
		msg.body_case = VX__IOD_MSG__BODY_ACK;
		msg.ack = &ack;
		cluster_send(iod->cluster, &msg);
	}
	free(ack.unsaved.data);
}

static void window_is_listed(struct lane_call *call)
{
	struct window_answer *answer = (struct window_answer *)call;

	window_acknowledge(answer->iod, answer->dgid, answer->rid, answer->serial, &answer->unsaved);
	free(answer->unsaved.map);
	free(answer);
}

static void window_is_free(struct gather *gather)
{
	struct window_answer *answer = gather->ctx;
	struct volume *volume = iod_volume(answer->iod, answer->dgid, answer->rid);

	if (gather->error == 0 && answer->unsaved.maps != 0 && volume != NULL) {
		answer->unsaved.map = record_alloc(bits_words(answer->unsaved.end - answer->unsaved.first), sizeof(uint64_t));
		volume_send(volume, &answer->unsaved.call, vio_run_list_unsaved, window_is_listed);
		return;
	}
	if (gather->error == 0) { /* else another window took its place */
		window_acknowledge(answer->iod, answer->dgid, answer->rid, answer->serial, NULL);
	}
	free(answer);
}

static void window_ask_unsaved(struct vio_unsaved *unsaved, const struct volconf *conf, const Vx__Window *window)
{
	if (window->maps != 0 && window->maps == conf->maps.id) {
		uint64_t grain = conf->maps.grain_bytes / VX_SECTOR;
		uint64_t first = window->offset / grain, end = (window->offset + window->len + grain - 1) / grain;

		if (end <= MAP_GRAINS_MAX && end - first <= MAP_SEGMENT_GRAINS + 1) {
			*unsaved = (struct vio_unsaved){ .maps = window->maps, .first = (uint32_t)first, .end = (uint32_t)end };
		}
	}
}

/* Whole regions only: the owner may have spoken of shorter ones, before the volume became longer. */
static void sync_take_clean(struct volume *volume, const Vx__Window *window)
{
	const struct volconf *conf = volume->conf;
	uint64_t from = window->clean_from * VX_SECTOR, to = from + window->clean_len * VX_SECTOR;
	uint64_t first = (from + conf->region_bytes - 1) / conf->region_bytes;
	uint64_t end = to == conf->length ? conf->regions : to / conf->region_bytes;

	if (to <= conf->length && first < end) {
		volume_clear_map(volume, (uint32_t)first, (uint32_t)(end - 1), true);
		stale_clear(&volume->stale, window->attach, window->n_attach, (uint32_t)first,
			    (uint32_t)(end - 1));
	}
}

/* V25 */
static void sync_take_passed(struct volume *volume, const Vx__Window *window)
{
	if (window->passed > volume->passed) {
		volume->passed = window->passed;
		volume->sync_serial = window->serial;
		sync_start_in(volume->group);
	}
}

static void sync_on_window(struct iod *iod, const Vx__Window *window)
{
	struct volume *volume = iod_volume(iod, window->dgid, window->vol_rid);
	struct window_answer *answer;

	if (volume == NULL) {
		struct note *note = note_make(iod->resyncs->notes, window->dgid, window->vol_rid);

		note->offset = window->offset;
		note->length = window->len;
		note->passed = window->passed > note->passed ? window->passed : note->passed;
		note->done = false;
		volume = iod_volume_leaving(iod, window->dgid, window->vol_rid);
		if (volume == NULL) {
			window_acknowledge(iod, window->dgid, window->vol_rid, window->serial, NULL);
			return;
		}
	}
	/* It may be behind the end: the owner runs the next configuration already. */
	if (window->len == 0) { /* given back: what was to be copied could not be */
		volume_set_window(volume, 0, 0, NULL);
		sync_take_passed(volume, window);
		return;
	}
	if (window->offset > VX_SECTORS_MAX || window->len > VX_SECTORS_MAX) {
		log_err("dg=%s vol=%s: window %llu+%llu is not possible", volume->conf->group,
			volume->conf->name, (unsigned long long)window->offset,
			(unsigned long long)window->len);
		return;
	}
	if (window->clean_len > 0 && volume->conf->regions > 0 && volume->sync == NULL &&
	    window->differs >= volume->differs.heard) {
		sync_take_clean(volume, window);
	}
	answer = record_alloc(1, sizeof(*answer));
	answer->iod = iod;
	answer->rid = window->vol_rid;
	answer->serial = window->serial;
	snprintf(answer->dgid, sizeof(answer->dgid), "%s", window->dgid);
	if (MUTANT(V20_ACK)) {
		window_acknowledge(iod, answer->dgid, answer->rid, answer->serial, NULL);
	}
	window_ask_unsaved(&answer->unsaved, volume->conf, window);
	gather_begin(&answer->gather, window_is_free, answer);
	volume_set_window(volume, window->offset * VX_SECTOR, window->len * VX_SECTOR,
			  &answer->gather);
	gather_end(&answer->gather, 0, NULL);
}

/* ---- progress and end ---- */

static void sync_on_progress(struct iod *iod, const Vx__Progress *progress)
{
	struct volume *volume = iod_volume(iod, progress->dgid, progress->vol_rid);

	if (volume != NULL) {
		task_progress(volume, progress);
	}
}

static void sync_on_done(struct iod *iod, const Vx__SyncDone *done)
{
	struct volume *volume = iod_volume(iod, done->dgid, done->vol_rid);

	if (volume == NULL) {
		struct note *note = note_make(iod->resyncs->notes, done->dgid, done->vol_rid);

		note->done = done->differs >= note->differs;
		note->done_length = done->len;
		note->lost &= !done->lost;
		return;
	}
	if ((volume->log_lost && !done->lost) || (done->differs < volume->differs.heard && !MUTANT(V12_HEARD)) ||
	    (done->len < volume->conf->length / VX_SECTOR && !MUTANT(V33_DONE))) {
		volume_set_window(volume, 0, 0, NULL);
		return; /* its owner did not know yet what else is to be recovered: it goes on */
	}
	volume->log_lost = false;
	volume->map_read = volume_reads_maps(volume) ? MAP_READ_OUTDATED : MAP_READ_NONE;
	if (volume->conf->regions > 0) {
		volume_clear_map(volume, 0, volume->conf->regions - 1, true);
		stale_clear(&volume->stale, done->attach, done->n_attach, 0,
			    volume->conf->regions - 1);
	}
	volume_set_window(volume, 0, 0, NULL); /* only now: writes may fail again (V12) */
	if (done->regions == 0) {
		task_aborted(volume);
	} else {
		task_done(volume, done);
		log_notice("dg=%s vol=%s: resync of %llu of %llu regions done in %llu ms",
			   volume->conf->group, volume->conf->name,
			   (unsigned long long)done->regions, (unsigned long long)done->all_regions,
			   (unsigned long long)done->ms);
		control_synced(volume, done->regions, done->all_regions, done->ms, done->attach,
			       (uint32_t)done->n_attach);
		if (verify_is_wanted(volume) || volume->has_departed_changes) { /* it has waited for this */
			sync_start_in(volume->group);
		}
	}
}

/* In step 5 of a view the maps are read after this. If they were read already, this comes late. */
static void sync_on_lost(struct volume *volume)
{
	if (volume->log_lost || volume->conf->logs == 0 || volume->conf->regions == 0) {
		return;
	}
	log_warning("dg=%s vol=%s: its dirty region log is lost: the whole volume will be resynchronized",
		    volume->conf->group, volume->conf->name);
	volume->log_lost = true;
	if (volume->maps_ready && !volume_reads_maps(volume)) {
		sync_cut(volume);
		volume_set_map_full(volume);
		sync_start_owned(volume->group->iod);
	}
}

static void sync_on_start(struct iod *iod, const Vx__SyncStart *start)
{
	struct volume *volume = iod_volume(iod, start->dgid, start->vol_rid);
	uint64_t *map;

	if (volume != NULL && start->lost) {
		sync_on_lost(volume);
		return;
	}
	if (start->lost) { /* V28: the master has loaded the group first */
		note_make(iod->resyncs->notes, start->dgid, start->vol_rid)->lost = true;
		return;
	}
	if (volume != NULL && volume->sync == NULL && start->attach != 0) {
		stale_set(&volume->stale, start->attach, start->map.data, start->map.len);
		return;
	}
	if (volume == NULL || volume->conf->logs > 0 || volume->sync != NULL ||
	    start->attach != 0 || volume->conf->regions != start->regions ||
	    start->map.len != (volume->conf->regions + 7) / 8) {
		return;
	}
	map = bits_of_bytes(start->map.data, volume->conf->regions);
	if (volume->differs.told != NULL) { /* its owner may not have heard of it yet */
		bits_or(map, volume->differs.told, volume->conf->regions);
	}
	volume_set_map(volume, map);
}

void sync_receive(struct iod *iod, uint32_t from, const uint8_t *data, size_t size)
{
	Vx__IodMsg *msg = vx__iod_msg__unpack(NULL, size, data);
	struct volume *volume;

	if (msg == NULL) {
		log_err("port v: a message of node %u is not understood", from);
		return;
	}
	switch (msg->body_case) {
	case VX__IOD_MSG__BODY_WINDOW:
		sync_on_window(iod, msg->window);
		break;
	case VX__IOD_MSG__BODY_ACK:
		volume = iod_volume(iod, msg->ack->dgid, msg->ack->vol_rid);
		if (volume != NULL) {
			sync_ack(volume, from, msg->ack);
		}
		break;
	case VX__IOD_MSG__BODY_DONE:
		sync_on_done(iod, msg->done);
		break;
	case VX__IOD_MSG__BODY_PROGRESS:
		sync_on_progress(iod, msg->progress);
		break;
	case VX__IOD_MSG__BODY_START:
		sync_on_start(iod, msg->start);
		break;
	case VX__IOD_MSG__BODY_DIFFERS:
		volume = iod_volume(iod, msg->differs->dgid, msg->differs->vol_rid);
		differs_receive(iod,
				cluster_is_self(iod->cluster, from) ||
					(volume != NULL && !volume->group->shared),
				from, msg->differs);
		break;
	case VX__IOD_MSG__BODY_CLAIM:
		opening_on_claim(iod, from, msg->claim);
		break;
	case VX__IOD_MSG__BODY_CLAIM_ANSWER:
		opening_on_answer(iod, from, msg->claim_answer);
		break;
	case VX__IOD_MSG__BODY_BLANK:
		zero_demand_receive(iod, msg->blank);
		break;
	case VX__IOD_MSG__BODY_COW:
		instant_receive(iod, from, msg->cow);
		break;
	case VX__IOD_MSG__BODY_CUT:
		network_on_cut(iod->network, from, msg->cut);
		break;
	case VX__IOD_MSG__BODY_VERIFIED:
		verify_receive(iod, msg->verified);
		break;
	case VX__IOD_MSG__BODY__NOT_SET:
	case ONEOF_INT_SIZE:
		log_warning(
			"port v: a message of node %u has a body that this version does not know",
			from);
		break;
	}
	vx__iod_msg__free_unpacked(msg, NULL);
}
