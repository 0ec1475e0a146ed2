// SPDX-License-Identifier: GPL-2.0-or-later
/* Snapshots, their origins and snapshot mirrors as a table or as JSON. */
#include "vxconfigd/cmd/snapshot/print_snapshot.h"

#include <stdlib.h>

#include "base/limits.h"
#include "base/model/records.h"
#include "vxconfigd/cmd/cli/requests.h"
#include "vxconfigd/cmd/cli/words.h"
#include "vxconfigd/cmd/print/output.h"
#include "vxconfigd/cmd/print/print_group.h"
#include "vxconfigd/cmd/print/unit.h"
#include "vxconfigd/metadata/snapshot/instant.h"

struct row {
	const char *name, *group, *object, *type, *parent, *state;
	const char *resync; /* of a snapshot: what a snapback would copy */
	uint64_t time_s;    /* 0: it is no snapshot */
};

static void row_print(const struct output *output, const struct row *row)
{
	if (output->list != NULL) {
		struct json_object *entry = json_entry(output->list);

		json_add_text(entry, "name", row->name);
		json_add_text(entry, "group", row->group);
		json_add_text(entry, "object", row->object);
		json_add_text(entry, "type", row->type);
		json_add_text(entry, "parent", row->parent);
		json_add_text(entry, "state", row->state);
		json_add_text(entry, "resync", row->resync);
		json_add_number(entry, "time_s", row->time_s);
		return;
	}

	const struct unit_text date = unit_format_time((time_t)row->time_s, "%Y-%m-%d %H:%M:%S");

	TABLE_ROW(output->table, row->name, row->group, row->object, row->type, row->parent,
		  row->state, row->resync, row->time_s != 0 ? date.text : "");
}

static bool volume_is_snapshot_or_origin(const struct listing *list, const Vx__Vol *vol)
{
	const struct listing_item *plex = NULL;
	size_t count = listing_plexes_of(list, vol, &plex);

	if (vol->snapshot_of != 0 || vol->link != NULL) {
		return true;
	}
	for (size_t i = 0; i < count; i++) {
		if (plex[i].plex->snapshot) {
			return true;
		}
	}
	for_each_volume (snapshot, list->config) {
		if (snapshot->snapshot_of == vol->rid) {
			return true;
		}
	}
	return false;
}

static void volume_print(const struct output *output, const struct listing *list,
			 const Vx__Vol *vol)
{
	const Vx__Vol *origin = listing_origin_of(list->config, vol);
	const struct listing_item *plex = NULL;
	size_t count = listing_plexes_of(list, vol, &plex);
	struct row row = {
		.name = vol->name,
		.group = list->config->dg->name,
		.object = "vol",
		.type = "",
		.parent = "",
		.state = word_enum(&vx__vol_state__descriptor, (int)vol->state),
		.resync = "",
	};

	if (origin != NULL) {
		row.type = "mirbrk";
		row.parent = origin->name;
		row.resync = vol->origin_since != 0 ? "changes" : "all";
		row.time_s = vol->snapshot_time_s;
	}
	if (snapshot_is_instant(vol)) {
		row.type = volume_is_cached(vol) ? "spaceopt" : "fullinst";
		row.resync = volume_is_cached(vol) ? "" : row.resync;
	}
	if (vol->link != NULL && !link_is_valid(list->config, vol->link)) {
		row.state = "INVALID";
	} else if (vol->link != NULL && !volume_is_cached(vol)) {
		row.state = volume_is_restoring(vol) ? "RESTORE" : "SYNCING";
	}
	row_print(output, &row);
	for (size_t i = 0; i < count; i++) {
		if (plex[i].plex->snapshot && !plex[i].plex->is_log) {
			row = (struct row){ .name = plex[i].plex->name,
					    .group = row.group,
					    .object = "plex",
					    .type = "mirror",
					    .parent = vol->name,
					    .state = word_plex_state(plex[i].plex),
					    .resync = "" };
			row_print(output, &row);
		}
	}
}

static void group_print(const struct output *output, const Vx__Config *config,
			const Vx__Request *request, bool *found)
{
	const struct listing_choice choice = { .classes = LISTING_BIT(LISTING_VOL) };
	struct listing list;

	listing_make(&list, config, &choice, NULL);
	for (size_t i = 0; i < list.count; i++) {
		const Vx__Vol *vol = list.item[i].vol, *origin = listing_origin_of(config, vol);

		if (request_names(request, vol->name, found) ||
		    (origin != NULL && request_names(request, origin->name, found)) ||
		    (request->n_operand == 0 && volume_is_snapshot_or_origin(&list, vol))) {
			volume_print(output, &list, vol);
		}
	}
	listing_free(&list);
}

void print_snapshots(const Vx__Reply *reply, const Vx__Request *request, bool *found, bool json,
		     FILE *out)
{
	static const struct table_column column[] = {
		{ 12, false }, { 8, false }, { 7, false }, { 8, false },
		{ 12, false }, { 8, false }, { 7, false }, { 8, false },
	};
	const struct output output =
		output_begin(json, "objects", column, VX_COUNT_OF(column),
			     "NAME DG OBJTYPE SNAPTYPE PARENT STATE RESYNC SNAPDATE");
	const Vx__GroupInfo **group = NULL;
	size_t count = print_group_sort(reply, request->group, &group);

	for (size_t i = 0; i < count; i++) {
		group_print(&output, group[i]->config, request, found);
	}
	output_end(&output, out);
	free(group);
}
