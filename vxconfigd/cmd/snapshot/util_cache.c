// SPDX-License-Identifier: GPL-2.0-or-later
/* vxcache: the caches of space-optimized snapshots. */
#include <string.h>

#include "base/model/volume.h"
#include "vxconfigd/cmd/cli/complain.h"
#include "vxconfigd/cmd/cli/requests.h"
#include "vxconfigd/cmd/cli/utilities.h"
#include "vxconfigd/cmd/operation/copy_wait.h"
#include "vxconfigd/cmd/operation/operation.h"
#include "vxconfigd/cmd/print/output.h"
#include "vxconfigd/metadata/snapshot/instant.h"

#define SECTORS_PER_MIB 2048

static const struct tool_option vxcache_options[] = {
	OPTION_ROW_GROUP, OPTION_ROW_DRY_RUN('n'),  OPTION_ROW_FORCE,
	OPTION_ROW_JSON,  OPTION_ROW_PROGRESS('v'), OPTION_ROW_END,
};

static const struct tool_example vxcache_examples[] = {
	{ "make a cache of a volume", "vxcache -g data make cache1 cachevolname=cachevol" },
	{ "let it take snapshots", "vxcache -g data start cache1" },
	{ "let it grow by itself up to 20 GiB", "vxcache -g data set maxautogrow=20g cache1" },
	{ "how full the caches are", "vxcache -g data stat" },
	EXAMPLE_ROW_END,
};

const struct tool vxcache_tool = {
	.name = "vxcache",
	.purpose = "manage the caches of space-optimized snapshots",
	.option = vxcache_options,
	.example = vxcache_examples,
	.see_also = "vxsnap(8), vxmake(8), vxintro(8)",
};

static uint64_t cache_used(const Vx__GroupInfo *group, const Vx__Vol *vol)
{
	for (size_t i = 0; i < group->n_vol; i++) {
		if (strcmp(group->vol[i]->name, vol->name) == 0) {
			return group->vol[i]->cache_used;
		}
	}
	return 0;
}

static size_t cache_count_snapshots(const Vx__Config *config, const Vx__Vol *vol)
{
	size_t count = 0;

	for (const Vx__Vol *user = NULL; (user = link_next_user(config, vol, user)) != NULL;) {
		count++;
	}
	return count;
}

static void cache_add_json(struct json_object *list, const Vx__GroupInfo *group, const Vx__Vol *vol)
{
	struct json_object *entry = json_entry(list);
	const Vx__Store *store = vol->store;

	json_add_text(entry, "name", store->cache);
	json_add_text(entry, "volume", vol->name);
	json_add_bool(entry, "started", !store->is_stopped && volume_is_started(vol));
	json_add_number(entry, "length_sectors", vol->len);
	json_add_number(entry, "used_sectors", cache_used(group, vol));
	json_add_number(entry, "snapshots", cache_count_snapshots(group->config, vol));
	json_add_bool(entry, "autogrow", store->autogrow);
	json_add_number(entry, "autogrowby_sectors", store->grow_len ?: vol->len / 5);
	json_add_number(entry, "maxautogrow_sectors", store->max_len);
	json_add_number(entry, "highwatermark", store->highwater);
}

/* The first five columns are those of VxVM. */
static void cache_add_row(struct table *table, const Vx__GroupInfo *group, const Vx__Vol *vol)
{
	const uint64_t used = cache_used(group, vol);
	const bool grows = vol->store->autogrow && vol->store->max_len > vol->len;

	table_cell(table, "%s", vol->store->cache);
	table_cell(table, "%.1f", (double)vol->len / SECTORS_PER_MIB);
	table_cell(table, "%.1f (%u)", (double)used / SECTORS_PER_MIB,
		   (unsigned int)(used * 100 / vol->len));
	table_cell(table, "%.1f (%u)", (double)(vol->len - used) / SECTORS_PER_MIB,
		   100 - (unsigned int)(used * 100 / vol->len));
	table_cell(table, "%zu", cache_count_snapshots(group->config, vol));
	table_cell(table, "%.1f",
		   (double)(grows ? vol->store->max_len : vol->len) / SECTORS_PER_MIB);
	table_end_row(table);
}

static void caches_print(const Vx__GroupInfo *group, const Vx__Request *request, bool is_json,
			 FILE *out)
{
	static const struct table_column column[] = {
		{ 16, false }, { 10, true }, { 14, true }, { 14, true }, { 5, true }, { 10, true },
	};
	const struct output output =
		output_begin(is_json, "caches", column, VX_COUNT_OF(column),
			     "CACHE TOTAL(MiB) USED(MiB)(%) AVAIL(MiB)(%) SDCNT LIMIT(MiB)");

	for_each_volume (vol, group->config) {
		if (!volume_is_cache(vol) ||
		    (request->n_operand > 0 && !request_names(request, vol->store->cache, NULL))) {
			continue;
		}
		if (is_json) {
			cache_add_json(output.list, group, vol);
		} else {
			cache_add_row(output.table, group, vol);
		}
	}
	output_end(&output, out);
}

static void snapshots_print(const Vx__Config *config, const Vx__Vol *cache, bool is_json, FILE *out)
{
	struct json_object *root = is_json ? json_object_new_object() : NULL;
	struct json_object *list = is_json ? json_list(root, "snapshots") : NULL;

	for (const Vx__Vol *user = NULL; (user = link_next_user(config, cache, user)) != NULL;) {
		if (is_json) {
			json_add_text(json_entry(list), "name", user->name);
		} else {
			fprintf(out, "%s\n", user->name);
		}
	}
	if (is_json) {
		json_print(root, out);
	}
}

static int caches_list(const struct tool_io *io, const struct command *command,
		       const Vx__GroupInfo *group)
{
	const Vx__Request *request = command_request(command);
	const char *name = group->config->dg->name;

	for (size_t i = 0; i < request->n_operand; i++) {
		if (config_cache(group->config, request->operand[i]) == NULL) {
			return complain(io->err, request->tool, MSG_CACHE_UNKNOWN,
					request->operand[i], name, name);
		}
	}
	if (command_is(command, VERB_vxcache_stat)) {
		caches_print(group, request, command_has(command, "json"), io->out);
	} else {
		snapshots_print(group->config, config_cache(group->config, request->operand[0]),
				command_has(command, "json"), io->out);
	}
	return 0;
}

static int cache_run(const struct tool_io *io, const struct command *command)
{
	return command_verb(command)->changes ? operation_command(io, command)
					      : command_with_group(io, command, caches_list);
}

int vxcache_run(const struct tool_io *io, int argc, char **argv)
{
	return tool_main(io, &vxcache_tool, argc, argv, cache_run);
}
