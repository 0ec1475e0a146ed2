// SPDX-License-Identifier: GPL-2.0-or-later
/* The snapshots, restores and caches of the model. */
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/proto.h"
#include "vxconfigd/cmd/print/json.h"
#include "vxconfigd/cmd/print/print_group.h"
#include "vxconfigd/cmd/print/print_link.h"
#include "vxconfigd/cmd/status/status_model.h"
#include "vxconfigd/metadata/record/record.h"
#include "vxconfigd/metadata/snapshot/fill_task.h"
#include "vxconfigd/metadata/snapshot/instant.h"

/* A cache that grows by itself is low on space from this part of its limit on. */
#define CACHE_LOW_PERCENT 80

/* Returns what this node's vxiod reports about the volume, or zeroes. */
static const Vx__VolInfo *local_info(const Vx__IodReport *io, const Vx__Config *config,
				     const Vx__Vol *vol)
{
	static const Vx__VolInfo absent = VX__VOL_INFO__INIT;

	for (size_t i = 0; io != NULL && i < io->n_vol; i++) {
		if (io->vol[i]->rid == vol->rid &&
		    strcmp(io->vol[i]->dgid, config->dg->dgid) == 0) {
			return io->vol[i];
		}
	}
	return &absent;
}

static struct json_object *add_item(struct json_object *model, const char *list,
				    const Vx__Config *config, const char *name)
{
	struct json_object *item = fact_add_item(model, list);

	json_add_text(item, "group", config->dg->name);
	json_add_text(item, "name", name);
	return item;
}

/* link is NULL if the volume has all its data in its own plexes. */
static void add_link(struct json_object *item, const Vx__Config *config, const Vx__Vol *vol,
		     const Vx__Link *link, const Vx__IodReport *io)
{
	const bool is_invalid = link != NULL && !link_is_valid(config, link);

	json_add_text(item, "state", link != NULL ? print_link_state(config, vol) : "valid");
	json_add_text(item, "reason", is_invalid ? link_fault_text(link) : "");
	json_add_number(item, "percent",
			link != NULL ? MIN(100, 100 * local_info(io, config, vol)->filled /
							MAX(link->len, 1))
				     : 100);
}

/* V136: without its origin or store, a link cannot be read, but is valid until a write needs it. */
static void mark_unreachable(struct json_object *snapshot, const Vx__Vol *vol,
			     const struct availability *availability)
{
	const Vx__Vol *cause = availability->cause;

	if (cause == vol) {
		return;
	}
	json_add_text(snapshot, "state", "unreachable");
	json_add_text(snapshot, "reason",
		      availability->condition == VOLUME_STOPPED
			      ? "a volume whose data it shows is stopped"
		      : volume_is_cache(cause) ? "its cache has failed"
		      : cause->store != NULL   ? "its map volume has failed"
					       : "its origin has failed");
}

static void add_snapshot(struct json_object *model, const Vx__Config *config, const Vx__Vol *vol,
			 const struct availability *availability, const Vx__IodReport *io)
{
	struct json_object *snapshot = add_item(model, "snapshots", config, vol->name);
	const Vx__Link *link = volume_is_restoring(vol) ? NULL : vol->link;

	json_add_text(snapshot, "origin", print_link_volume(config, vol->snapshot_of));
	json_add_text(snapshot, "type",
		      volume_is_cached(vol)		? "spaceopt"
		      : link != NULL || vol->is_instant ? "fullinst"
							: "mirbrk");
	json_add_text(snapshot, "cache", print_link_cache(config, vol));
	json_add_number(snapshot, "time_ms", vol->snapshot_time_s * 1000);
	add_link(snapshot, config, vol, link, io);
	if (link != NULL) {
		mark_unreachable(snapshot, vol, availability);
	}
}

static void add_restore(struct json_object *model, const Vx__Config *config, const Vx__Vol *vol,
			const Vx__IodReport *io)
{
	struct json_object *restore = add_item(model, "restores", config, vol->name);

	json_add_text(restore, "source", print_link_volume(config, vol->link->source_rid));
	add_link(restore, config, vol, vol->link, io);
	if (link_is_valid(config, vol->link) && !volume_is_started(vol) &&
	    volume_is_started(config_vol_rid(config, vol->link->source_rid))) {
		json_add_text(restore, "state", "stopped");
	}
}

/*
 * A cache grows as soon as it passes its high-water mark. One that is halfway from there to its end
 * has found no space, or still waits for the master.
 */
static const char *cache_state(const Vx__Vol *vol, uint64_t used, uint64_t limit)
{
	const Vx__Store *store = vol->store;
	const uint64_t mark = limit > vol->len ? (store->highwater + 100) / 2 : store->highwater;

	if (100 * used >= mark * vol->len) {
		return "full";
	}
	return store->autogrow && 100 * used >= CACHE_LOW_PERCENT * limit ? "low" : "ok";
}

static uint64_t group_free_sectors(const struct json_object *model, const Vx__Config *config)
{
	FACT_FOR_EACH (group, model, "groups") {
		if (fact_is(group, "id", config->dg->dgid)) {
			return (uint64_t)fact_number(group, "free_bytes") / VX_SECTOR;
		}
	}
	return 0;
}

static void add_cache(struct json_object *model, const Vx__GroupInfo *group, size_t index,
		      const Vx__IodReport *io)
{
	const Vx__Config *config = group->config;
	const Vx__Vol *vol = config->vol[index];
	const Vx__Store *store = vol->store;
	struct json_object *cache = add_item(model, "caches", config, store->cache);
	const uint64_t used = local_info(io, config, vol)->cache_used;
	const uint64_t room =
		group_free_sectors(model, config) / MAX(group->vol[index]->mirrors, 1);
	const uint64_t limit = cache_limit(vol, room);
	uint64_t snapshots = 0;

	for (const Vx__Vol *user = NULL; (user = link_next_user(config, vol, user)) != NULL;) {
		snapshots += link_is_valid(config, user->link);
	}
	json_add_text(cache, "volume", vol->name);
	json_add_text(cache, "state",
		      snapshots == 0 ? "idle"
		      : used == 0    ? "unknown"
				     : cache_state(vol, used, limit));
	json_add_number(cache, "snapshots", snapshots);
	json_add_number(cache, "size_bytes", vol->len * VX_SECTOR);
	json_add_number(cache, "used_bytes", used * VX_SECTOR);
	json_add_number(cache, "limit_bytes", limit * VX_SECTOR);
	json_add_number(cache, "percent", 100 * used / MAX(vol->len, 1));
	json_add_number(cache, "highwater_percent", store->highwater);
	json_add_bool(cache, "autogrow", store->autogrow);
}

static void add_fill(struct json_object *model, const Vx__Config *config, const Vx__VolInfo *info)
{
	Vx__Task *task = fill_task_make(config, info);

	if (task != NULL) {
		status_add_task(model, task);
		proto_free(task);
	}
}

static void add_group(struct json_object *model, const Vx__GroupInfo *group,
		      const Vx__IodReport *io)
{
	const Vx__Config *config = group->config;
	struct availability *availability = status_availability(group);

	for (size_t i = 0; i < config->n_vol; i++) {
		const Vx__Vol *vol = config->vol[i];

		if (volume_is_restoring(vol)) {
			add_restore(model, config, vol, io);
		}
		if (vol->snapshot_of != 0 || (vol->link != NULL && !volume_is_restoring(vol))) {
			add_snapshot(model, config, vol, &availability[i], io);
		}
		if (volume_is_cache(vol)) {
			add_cache(model, group, i, io);
		}
		if (fill_is_running(config, vol)) {
			add_fill(model, config, local_info(io, config, vol));
		}
	}
	free(availability);
}

void status_add_snapshots(struct json_object *model, const struct status_replies *replies)
{
	const Vx__GroupInfo **group = NULL;
	size_t count =
		replies->storage != NULL ? print_group_sort(replies->storage, "", &group) : 0;

	json_list(model, "snapshots");
	json_list(model, "restores");
	json_list(model, "caches");
	for (size_t i = 0; i < count; i++) {
		add_group(model, group[i], replies->io);
		status_add_sites(model, group[i]->config);
		status_add_hosts(model, group[i]);
	}
	free((void *)group);
}
