// SPDX-License-Identifier: GPL-2.0-or-later
/* The links and caches of instant snapshots, as the utilities show them. */
#include "vxconfigd/cmd/print/print_link.h"

#include "vxconfigd/cmd/print/output.h"
#include "vxconfigd/metadata/record/record.h"
#include "vxconfigd/metadata/snapshot/fill_task.h"
#include "vxconfigd/metadata/snapshot/instant.h"

const char *print_link_volume(const Vx__Config *config, uint64_t rid)
{
	const Vx__Vol *vol = config_vol_rid(config, rid);

	return vol != NULL ? vol->name : "";
}

const char *print_link_cache(const Vx__Config *config, const Vx__Vol *vol)
{
	const Vx__Vol *store =
		volume_is_cached(vol) ? config_vol_rid(config, vol->link->store_rid) : NULL;

	return store != NULL && volume_is_cache(store) ? store->store->cache : "";
}

const char *print_link_kind(const Vx__Vol *vol)
{
	if (volume_is_cached(vol)) {
		return "spaceopt";
	}
	return volume_is_restoring(vol) ? "restore" : "fullinst";
}

const char *print_link_state(const Vx__Config *config, const Vx__Vol *vol)
{
	if (!link_is_valid(config, vol->link)) {
		return "invalid";
	}
	if (volume_is_cached(vol)) {
		return "valid";
	}
	return fill_is_running(config, vol) ? "filling" : "paused";
}

void print_link_json(struct json_object *object, const Vx__Config *config, const Vx__Vol *vol)
{
	if (vol->link != NULL) {
		struct json_object *link = json_add_object(object, "link");

		json_add_text(link, "kind", print_link_kind(vol));
		json_add_text(link, "state", print_link_state(config, vol));
		json_add_text(link, "reason",
			      link_is_valid(config, vol->link) ? "" : link_fault_text(vol->link));
		json_add_text(link, "source", print_link_volume(config, vol->link->source_rid));
		json_add_text(link, "store", print_link_volume(config, vol->link->store_rid));
		json_add_text(link, "cache", print_link_cache(config, vol));
	}
	if (volume_is_cache(vol)) {
		struct json_object *cache = json_add_object(object, "cache");

		json_add_text(cache, "name", vol->store->cache);
		json_add_bool(cache, "stopped", vol->store->is_stopped);
		json_add_bool(cache, "autogrow", vol->store->autogrow);
		json_add_number(cache, "autogrowby", vol->store->grow_len ?: vol->len / 5);
		json_add_number(cache, "maxautogrow", vol->store->max_len);
		json_add_number(cache, "highwatermark", vol->store->highwater);
	} else if (vol->store != NULL) {
		json_add_bool(object, "map_volume", true);
	}
}
