// SPDX-License-Identifier: GPL-2.0-or-later
/* Snapshots, their origins and snapshot mirrors as a table or as JSON. */
#include "vxconfigd/cmd/snapshot/print_snapshot.h"

#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "base/limits.h"
#include "vxconfigd/cmd/cli/words.h"
#include "vxconfigd/cmd/print/json.h"
#include "vxconfigd/cmd/print/print_group.h"
#include "vxconfigd/cmd/print/print_table.h"
#include "vxconfigd/metadata/snapshot/instant.h"

/* Where the rows go: exactly one of the two is set. */
struct output {
	struct table *table;
	struct json_object *list;
};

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

	time_t time_s = (time_t)row->time_s;
	char date[32] = "";
	struct tm local;

	if (row->time_s != 0 && localtime_r(&time_s, &local) != NULL) {
		strftime(date, sizeof(date), "%Y-%m-%d %H:%M:%S", &local);
	}

	const char *const cell[] = { row->name,	  row->group, row->object, row->type,
				     row->parent, row->state, row->resync, date };

	for (size_t i = 0; i < VX_COUNT_OF(cell); i++) {
		table_cell(output->table, "%s", cell[i]);
	}
	table_end_row(output->table);
}

static bool volume_takes_part(const struct listing *list, const Vx__Vol *vol)
{
	const struct listing_item *plex = NULL;
	size_t count = listing_plexes_of(list, vol, &plex);
	bool part = vol->snapshot_of != 0 || vol->link != NULL;

	for (size_t i = 0; !part && i < count; i++) {
		part = plex[i].plex->snapshot;
	}
	for (size_t i = 0; !part && i < list->config->n_vol; i++) {
		part = list->config->vol[i]->snapshot_of == vol->rid;
	}
	return part;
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

static bool volume_is_named(const Vx__Request *request, const Vx__Vol *vol, bool *found)
{
	bool named = false;

	for (size_t i = 0; vol != NULL && i < request->n_operand; i++) {
		if (strcmp(request->operand[i], vol->name) == 0) {
			named = found[i] = true;
		}
	}
	return named;
}

static void group_print(const struct output *output, const Vx__Config *config,
			const Vx__Request *request, bool *found)
{
	const struct listing_choice choice = { .classes = LISTING_BIT(LISTING_VOL) };
	struct listing list;

	listing_make(&list, config, &choice, NULL);
	for (size_t i = 0; i < list.count; i++) {
		const Vx__Vol *vol = list.item[i].vol;

		if (volume_is_named(request, vol, found) ||
		    volume_is_named(request, listing_origin_of(config, vol), found) ||
		    (request->n_operand == 0 && volume_takes_part(&list, vol))) {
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
	struct json_object *root = json ? json_object_new_object() : NULL;
	struct output output = { 0 };
	const Vx__GroupInfo **group = NULL;
	size_t count = print_group_sort(reply, request->group, &group);

	if (json) {
		output.list = json_list(root, "objects");
	} else {
		output.table = table_new(column, VX_COUNT_OF(column));
		table_words(output.table, "NAME DG OBJTYPE SNAPTYPE PARENT STATE RESYNC SNAPDATE");
	}
	for (size_t i = 0; i < count; i++) {
		group_print(&output, group[i]->config, request, found);
	}
	if (json) {
		json_print(root, out);
	} else {
		table_print(output.table, out);
	}
	free(group);
}
