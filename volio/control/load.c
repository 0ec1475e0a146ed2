// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * IodLoad: makes the volumes of a group what a configuration says, in stages that do not block.
 * IodChange: the same with those volumes that changed (V45); of others nothing is looked at.
 *
 *   open disks -> compare -> quiesce what changes -> apply, remove, create -> fold -> read maps
 *   -> devices -> answer
 *
 * V3: a volume changes only while it is held and drained, all at one time for its I/O. Nothing has
 * changed when a stage up to "quiesce" fails. V28: of a group that nobody used (`first`), every
 * active map is folded before a volume is seen, by the master alone; vxconfigd lets the other nodes
 * load it only after the master's answer.
 */
#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "base/errors.h"
#include "base/log.h"
#include "base/mutant.h"
#include "base/proto.h"
#include "base/timeouts.h"
#include "volio/control/context.h"
#include "volio/instant/instant.h"
#include "volio/link/cluster.h"
#include "volio/link/control.h"
#include "volio/resync/fold.h"
#include "base/bits.h"
#include "volio/control/load.h"
#include "volio/drl/reshape.h"
#include "volio/resync/sync.h"
#include "volio/volume/volume.h"

static void load_compare(struct gather *gather);
static void load_apply(struct gather *gather);
static void load_fold(struct gather *gather);
static void load_maps(struct gather *gather);
static void load_done(struct gather *gather);

/* V45: what the group runs from here on, as its changes know it; nobody's: only the whole is taken. */
static void load_note(struct load *load, bool known)
{
	load->group->asker = known ? load->op.asker : 0;
	load->group->epoch = load->config->epoch;
	load->group->seq = load->config->seq;
}

/* V133: the links are those of the new configuration before its volumes resume. */
static void load_follow_links(const struct load *load)
{
	bool has_links = false;

	for (size_t i = 0; i < load->entries; i++) {
		has_links |= load->entry[i].volume != NULL && load->entry[i].volume->conf->linked != 0;
	}
	if (load->group != NULL) {
		instant_on_load(load->group, has_links);
	}
}

static void load_end(struct load *load, int error, const char *reason)
{
	struct iod *iod = load->op.iod;

	loop_timer_cancel(&load->timer);
	load_follow_links(load);
	for (size_t i = 0; i < load->entries; i++) {
		struct load_entry *entry = &load->entry[i];

		if (entry->held) {
			volume_release(entry->volume, VIO_HOLD_CONF);
		}
		if (entry->volume != NULL) {
			volume_busy_end(entry->volume);
		}
		volconf_free(&iod->disks, entry->conf);
	}
	load_close_disks(load);
	free(load->entry);
	if (load->group != NULL && !load->refused) {
		load_note(load, error == 0);
	}
	if (error == 0) {
		suspensions_lift(iod, load->op.dgid, false);
	} else if (load->group != NULL && load->new_group && LIST_EMPTY(&load->group->volumes)) {
		LIST_REMOVE(load->group, link);
		free(load->group);
	}
	op_end(&load->op, error, reason);
}

/* A stage ended: true if the next may begin, else the operation is over. */
static bool load_goes_on(struct load *load)
{
	struct gather part = load->part;

	if (part.error == 0 && load->op.aborted) {
		part.error = -VX_E_NOTMEMBER;
		snprintf(part.reason, sizeof(part.reason), "the node leaves the cluster");
	}
	if (part.error != 0) {
		load_end(load, part.error, part.reason);
		return false;
	}
	return true;
}

/* ---- begin: the group and its disks ---- */

static struct iod_group *load_group(struct load *load, const Vx__Dg *dg)
{
	struct iod_group *group = iod_group(load->op.iod, dg->dgid);

	if (group == NULL) {
		group = record_alloc(1, sizeof(*group));
		group->iod = load->op.iod;
		group->shared = dg->shared;
		snprintf(group->dgid, sizeof(group->dgid), "%s", dg->dgid);
		snprintf(group->name, sizeof(group->name), "%s", dg->name);
		LIST_INSERT_HEAD(&group->iod->groups, group, link);
		load->new_group = true;
	}
	return group;
}

static void load_take_whole(struct load *load, const Vx__IodLoad *request)
{
	load->config = request->config;
	load->path = request->path;
	load->paths = request->n_path;
	load->first = request->first;
	load->force = request->force;
	load->is_imported = request->is_imported;
	load->group = load_group(load, request->config->dg);
	load->activation = request->activation;
	if (load->group != NULL) {
		snprintf(load->group->site, sizeof(load->group->site), "%s", request->site);
	}
}

/* False: it does not follow what runs here. */
static bool load_take_change(struct load *load, const Vx__IodChange *request)
{
	load->config = request->config;
	load->path = request->path;
	load->paths = request->n_path;
	load->force = true; /* whether a volume may go was asked before */
	load->change = request;
	load->group = iod_group(load->op.iod, load->op.dgid);
	if (load->group == NULL || load->group->asker != load->op.asker ||
	    load->group->epoch != request->base_epoch || load->group->seq != request->base_seq) {
		load->refused = true;
		return false;
	}
	load->activation = load->group->activation;
	return true;
}

/* What was suspended for the change goes on. */
static void load_resume(struct op *op)
{
	const Vx__IodChange *change =
		op->msg->body_case == VX__IPC__BODY_IOD_CHANGE ? op->msg->iod_change : NULL;

	if (change != NULL && change->resume.len > 0) {
		suspensions_resume(op->iod, &change->resume, true);
	}
}

static void load_start(struct op *op)
{
	struct load *load = (struct load *)op;

	if (op->shared && cluster_has_left(op->iod->cluster)) { /* V16: this node's part of it is over */
		load_resume(op);
		load_end(load, 0, "the volumes of this node are gone");
		return;
	}
	if (op->shared && !cluster_has_view(op->iod->cluster)) {
		load_end(load, -VX_E_NOTMEMBER,
			 "this node is in no cluster: a shared group cannot be loaded");
		return;
	}
	if (op->msg->body_case == VX__IPC__BODY_IOD_LOAD) {
		load_take_whole(load, op->msg->iod_load);
	} else if (!load_take_change(load, op->msg->iod_change)) {
		load_end(load, -VX_E_STALE, "the change is of another content than this one");
		return;
	}
	if (load->group->shared != load->config->dg->shared) {
		load_end(load, -VX_E_INVAL, "a loaded group cannot become shared or private");
		return;
	}
	gather_begin(&load->part, load_compare, load);
	load_open_disks(load);
	gather_end(&load->part, 0, NULL);
}

/* ---- compare ---- */

static struct iodisk *load_find_disk(void *ctx, const char *diskid)
{
	return load_disk(ctx, diskid);
}

static void load_entry_take(struct load_entry *entry, struct volume *volume)
{
	entry->volume = volume;
	volume_busy_begin(volume); /* it cannot vanish under this operation */
}

static struct load_entry *load_add_entry(struct load *load, enum load_action action)
{
	struct load_entry *entry = &load->entry[load->entries++];

	*entry = (struct load_entry){ .action = action };
	return entry;
}

static int load_compare_volume(struct load *load, struct load_entry *entry, const Vx__Vol *vol,
			       char *reason)
{
	int rc = volconf_make(&load->index, vol, load_find_disk, load, &entry->conf, reason);

	if (rc == 0 && entry->volume != NULL) {
		entry->action = volconf_is_same(entry->volume->conf, entry->conf) ? LOAD_KEEP
										  : LOAD_CHANGE;
	}
	return rc;
}

/* An entry for each volume of the configuration, in its order, with the one that runs. */
static void load_match(struct load *load)
{
	const Vx__Config *config = load->index.config;

	for (size_t i = 0; i < config->n_vol; i++) {
		struct load_entry *entry = load_add_entry(load, LOAD_CREATE);
		struct volume *volume = iod_volume(load->op.iod, load->op.dgid, config->vol[i]->rid);

		if (volume != NULL && volconf_index_vol(&load->index, volume->conf->rid) == i) {
			load_entry_take(entry, volume);
		}
	}
}

/* Adds an entry for each running volume that the change removes. */
static void load_match_removed(struct load *load)
{
	const uint64_t *rid = load->change->gone_rid;

	for (size_t i = 0; i < load->change->n_gone_rid; i++) {
		struct volume *volume = iod_volume(load->op.iod, load->op.dgid, rid[i]);
		size_t first = 0;

		while (rid[first] != rid[i]) {
			first++;
		}
		if (volume != NULL && first == i) {
			load_entry_take(load_add_entry(load, LOAD_REMOVE), volume);
		}
	}
}

/* Returns the most volumes that the load can remove. */
static size_t load_removals_max(const struct load *load)
{
	const struct volume *volume;
	size_t count = 0;

	if (load->change != NULL) {
		return load->change->n_gone_rid;
	}
	LIST_FOREACH(volume, &load->group->volumes, link)
	{
		count++;
	}
	return count;
}

static bool load_is_volume(void *ctx, const struct volume *volume)
{
	return volume == ctx;
}

/* Volumes that are not in the configuration go, and without activation their devices, unless they
 * are open. */
static int load_compare_gone(struct load *load, char *reason)
{
	bool off = load->activation == VX__ACTIVATION__ACT_OFF;
	struct volume *volume;

	if (load->change != NULL) {
		load_match_removed(load);
		return 0;
	}
	LIST_FOREACH(volume, &load->group->volumes, link)
	{
		bool stays = volume_is_leaving(volume) ||
			     volconf_index_vol(&load->index, volume->conf->rid) < load->config->n_vol;

		if (stays && !off) {
			continue;
		}
		if (!load->force &&
		    opens_text(&load->op.iod->opens, load_is_volume, volume, "; ", reason, VX_REASON_MAX) > 0) {
			return -VX_E_OPEN;
		}
		if (!stays) {
			load_entry_take(load_add_entry(load, LOAD_REMOVE), volume);
		}
	}
	return 0;
}

static void load_on_drain_timeout(void *ctx);

static void load_compare(struct gather *gather)
{
	struct load *load = gather->ctx;
	const Vx__Config *config = load->config;
	char reason[VX_REASON_MAX] = "";
	size_t count = config->n_vol + load_removals_max(load);
	int rc = load_take_disks(load);

	if (gather->error == 0 && rc != 0) {
		gather->error = rc;
	}
	if (!load_goes_on(load)) {
		return;
	}
	load->entry = record_alloc(count, sizeof(*load->entry));
	load_match(load);
	for (size_t i = 0; i < config->n_vol && rc == 0; i++) {
		rc = load_compare_volume(load, &load->entry[i], config->vol[i], reason);
	}
	rc = rc == 0 ? load_compare_gone(load, reason) : rc;
	if (rc != 0) {
		load_end(load, rc, reason);
		return;
	}
	gather_begin(&load->part, load_apply, load);
	for (size_t i = 0; i < load->entries; i++) {
		struct load_entry *entry = &load->entry[i];

		if (entry->action == LOAD_CHANGE || entry->action == LOAD_REMOVE) {
			entry->held = true;
			volume_hold(entry->volume, VIO_HOLD_CONF, &load->part);
		}
	}
	load_resume(&load->op); /* held for this by now */
	loop_timer_set(load->op.iod->loop, &load->timer, VX_DRAIN_MS, load_on_drain_timeout, load);
	gather_end(&load->part, 0, NULL);
}

/* ---- quiesce takes too long: everything as before, and the slow request is named ---- */

static void load_slowest_said(void *ctx, const char *text)
{
	struct load *load = ctx;

	load->timed_out = true;
	snprintf(load->reason, sizeof(load->reason), "volumes did not become quiet in %d s: %s",
		 VX_DRAIN_MS / 1000, text);
	for (size_t i = 0; i < load->entries; i++) {
		if (load->entry[i].held) {
			load->entry[i].held = false;
			volume_release(load->entry[i].volume, VIO_HOLD_CONF);
		}
	}
	gather_end(&load->part, -VX_E_TIMEOUT, load->reason);
}

static void load_on_drain_timeout(void *ctx)
{
	struct load *load = ctx;

	for (size_t i = 0; i < load->entries; i++) {
		struct load_entry *entry = &load->entry[i];

		if (entry->held && !volume_is_leaving(entry->volume) &&
		    atomic_load_explicit(&entry->volume->vio->shown_in_flight,
					 memory_order_relaxed) > 0) {
			gather_add(&load->part); /* so that it cannot end before the word comes */
			volume_slowest(entry->volume, load_slowest_said, load);
			return;
		}
	}
}

/* ---- apply ---- */

static void load_create(struct load *load, struct load_entry *entry)
{
	uint32_t holds = VIO_HOLD_MAPS | (iod_gate_is_open(load->group) ? 0 : VIO_HOLD_CLUSTER);

	if (volume_create(load->group, entry->conf, holds, &entry->volume) != 0) {
		log_bug("out of memory");
	}
	entry->conf = NULL;
	volume_busy_begin(entry->volume);
	notes_apply(load->op.iod, entry->volume);
}

static void load_change(struct load *load, struct load_entry *entry)
{
	struct volume *volume = entry->volume;
	bool reshape = reshape_is_needed(volume->conf, entry->conf);
	uint64_t *map = NULL; /* of a volume without a log */

	entry->reread = reshape && entry->conf->logs > 0; /* V33 */
	if (entry->reread && (volume->conf->logs == 0 || reshape_is_of_regions(volume->conf, entry->conf))) {
		volume->maps_ready = false; /* the whole log was written anew */
	} else if (entry->reread && volume->map != NULL) {
		bits_put(volume->map, entry->conf->regions - 1, true); /* RESUME reads it too */
	} else if (reshape && volume->map != NULL) {
		map = bits_new(entry->conf->regions);
		reshape_map(volume->conf, volume->map, entry->conf, map);
	} else if (entry->conf->logs > 0 && volume->conf->logs == 0) {
		volume->maps_ready = false; /* it has a log now: read like a new one */
	} else if (entry->conf->regions > 0 && volume->conf->regions == 0) {
		volume->maps_ready = false;
	}
	if (reshape_renews_log(volume->conf, entry->conf)) {
		volume->maps_ready = false;
	}
	volume_apply(volume, entry->conf, map, &load->part);
	entry->conf = NULL;
}

static void load_apply(struct gather *gather)
{
	struct load *load = gather->ctx;

	loop_timer_cancel(&load->timer);
	if (load->timed_out) {
		gather->error = -VX_E_TIMEOUT;
		memcpy(gather->reason, load->reason, sizeof(gather->reason));
	}
	if (!load_goes_on(load)) {
		return;
	}
	load->group->activation = load->activation;
	snprintf(load->group->name, sizeof(load->group->name), "%s", load->config->dg->name);
	gather_begin(&load->part, load_fold, load);
	for (size_t i = 0; i < load->entries; i++) {
		struct load_entry *entry = &load->entry[i];

		if (entry->volume != NULL && entry->conf != NULL && entry->conf->is_new &&
		    !entry->volume->conf->is_new && !volconf_is_usable(entry->volume->conf)) {
			entry->volume->maps_ready = false; /* it was CLEAN, and lost the log that knew more (V35) */
		}
		switch (entry->action) {
		case LOAD_KEEP: /* states that no lane looks at */
			entry->volume->conf->is_new = entry->conf->is_new;
			entry->volume->conf->was_clean = entry->conf->was_clean;
			entry->volume->conf->pace = entry->conf->pace;
			entry->volume->conf->exclusive = entry->conf->exclusive;
			entry->volume->conf->awaits_image = entry->conf->awaits_image;
			entry->volume->conf->is_of_backup = entry->conf->is_of_backup;
			entry->volume->conf->is_snapshot = entry->conf->is_snapshot;
			entry->volume->conf->permissions = entry->conf->permissions;
			entry->volume->conf->link = entry->conf->link;
			entry->volume->conf->snapshot = entry->conf->snapshot;
			entry->volume->conf->store = entry->conf->store;
			break;
		case LOAD_CREATE:
			load_create(load, entry);
			break;
		case LOAD_CHANGE:
			load_change(load, entry);
			break;
		case LOAD_REMOVE:
			entry->held = false;
			volume_busy_end(entry->volume);
			if (!volume_is_leaving(entry->volume)) { /* V184: the space of its log may have a new owner already. */
				volume_remove(entry->volume, LIFE_MUTANT(V184_FREED), -ENODEV, &load->part);
			}
			entry->volume = NULL;
			break;
		}
	}
	gather_end(&load->part, 0, NULL);
}

/* ---- fold, maps, devices ---- */

static bool load_is_first(const struct load *load)
{
	/* A private group that this process has not loaded was used by nobody else since. */
	return load->first || (!load->op.shared && load->new_group);
}

static void load_fold(struct gather *gather)
{
	struct load *load = gather->ctx;
	bool alone = !load->op.shared || cluster_is_master(load->op.iod->cluster);

	if (!load_goes_on(load)) {
		return;
	}
	gather_begin(&load->part, load_maps, load);
	for (size_t i = 0; load_is_first(load) && alone && i < load->entries; i++) {
		struct volume *volume = load->entry[i].volume;

		if (load->entry[i].action == LOAD_CREATE && volume->conf->logs > 0) {
			fold_volume(volume, FOLD_ALL_SLOTS, false, &load->part);
		}
	}
	gather_end(&load->part, 0, NULL);
}

static void load_maps(struct gather *gather)
{
	struct load *load = gather->ctx;

	if (!load_goes_on(load)) {
		return;
	}
	gather_begin(&load->part, load_done, load);
	for (size_t i = 0; i < load->entries; i++) {
		struct volume *volume = load->entry[i].volume;

		if (volume == NULL || volume_is_leaving(volume)) {
			continue;
		}
		if (volume_reads_maps(volume) || (volume->maps_ready && !load->entry[i].reread &&
					!stale_is_in_log(&volume->stale))) {
			continue;
		}
		if (load->entry[i].action == LOAD_CHANGE) {
			volume_hold(volume, VIO_HOLD_MAPS, NULL);
		}
		if (iod_gate_is_open(load->group)) {
			bool full = volume->conf->is_new ||
				    ((load_is_first(load) || load->is_imported) && !volume->conf->was_clean) ||
				    (load->entry[i].action == LOAD_CHANGE &&
				     volume->conf->plexes > 1);

			volume_read_maps(volume, full, &load->part);
		}
	}
	gather_end(&load->part, 0, NULL);
}

/* The device of a layered volume depends on its subvolumes, which can change without it. */
static void load_update_devices(const struct load *load, struct volume *volume)
{
	struct volume *upper = load->change != NULL && volume->conf->upper_rid != 0 ?
				       iod_volume(load->op.iod, load->op.dgid, volume->conf->upper_rid) :
				       NULL;

	devices_update(volume);
	if (upper != NULL) {
		devices_update(upper);
	}
}

/* The resyncs start after the load has released its volumes, which also frees the load. */
static void load_end_change(struct load *load)
{
	struct iod *iod = load->op.iod;
	size_t count = load->config->n_vol;
	uint64_t *rid = record_alloc(count, sizeof(*rid));
	char dgid[sizeof(load->op.dgid)];

	memcpy(dgid, load->op.dgid, sizeof(dgid));
	for (size_t i = 0; i < count; i++) {
		rid[i] = load->config->vol[i]->rid;
	}
	load_end(load, 0, NULL);
	for (size_t i = 0; i < count; i++) {
		struct volume *volume = iod_volume(iod, dgid, rid[i]);

		if (volume != NULL) {
			sync_start_changed(volume);
		}
	}
	free(rid);
	sync_start_unfinished(iod);
}

static void load_done(struct gather *gather)
{
	struct load *load = gather->ctx;
	struct iod *iod = load->op.iod;
	bool whole = load->change == NULL;

	if (!load_goes_on(load)) {
		return;
	}
	for (size_t i = load->entries; i > 0; i--) {
		struct volume *volume = load->entry[i - 1].volume;

		if (volume != NULL && !volume_is_leaving(volume)) {
			load_update_devices(load, volume);
		}
	}
	if (load->change != NULL) { /* vxconfigd says whose change it is */
		log_debug("dg=%s: configuration %llu.%llu: %zu volumes changed", load->group->name,
			  (unsigned long long)load->config->epoch,
			  (unsigned long long)load->config->seq, load->config->n_vol);
	} else {
		log_notice("dg=%s: configuration %llu.%llu loaded, %zu volumes", load->group->name,
			   (unsigned long long)load->config->epoch,
			   (unsigned long long)load->config->seq, load->config->n_vol);
	}
	load->op.awaits_devices = iod_gate_is_open(load->group); /* a freeze waits for none */
	if (whole) {
		load_end(load, 0, NULL);
		sync_start_owned(iod);
	} else {
		load_end_change(load);
	}
}

static bool load_is_sane(const Vx__Config *config)
{
	return config != NULL && config->dg != NULL && config->dg->dgid[0] != '\0' &&
	       config->n_vol <= VX_VOLUMES_MAX;
}

void load_submit(struct iod *iod, uint64_t asker, const Vx__Ipc *msg)
{
	const Vx__Config *config = msg->body_case == VX__IPC__BODY_IOD_LOAD ?
					   msg->iod_load->config :
					   msg->iod_change->config;

	if (!load_is_sane(config)) {
		control_answer(iod->control, asker, msg->cookie, -VX_E_PROTO,
			       "no configuration in the request");
		return;
	}
	op_submit(iod, asker, msg, sizeof(struct load), config->dg->dgid, config->dg->shared,
		  load_start);
}
