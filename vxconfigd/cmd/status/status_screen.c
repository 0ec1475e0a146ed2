// SPDX-License-Identifier: GPL-2.0-or-later
/* The model as one screen of text. */
#include "vxconfigd/cmd/status/status_screen.h"

#include <ctype.h>
#include <inttypes.h>

#include <json-c/json_object.h>

#include "base/limits.h"
#include "base/text.h"
#include "vxconfigd/cmd/print/print_table.h"
#include "vxconfigd/cmd/print/unit.h"
#include "vxconfigd/cmd/status/status_model.h"
#include "vxconfigd/metadata/snapshot/fill_task.h"

#define PROBLEMS_OF_A_KIND 3
#define ROWS_MAX 10

struct section {
	const char *list, *header;
	/* Returns false for an item that has no row. */
	bool (*is_listed)(const struct json_object *item);
	/* The rows of items that need attention come first. */
	bool (*is_healthy)(const struct json_object *item);
	void (*add_cells)(struct table *table, const struct json_object *item);
};

static const char *plural(size_t count)
{
	return count == 1 ? "" : "s";
}

static bool is_top_volume(const struct json_object *volume)
{
	return fact_is(volume, "parent", "");
}

/* A monitoring system shows only this line. */
static void print_headline(const struct json_object *model, FILE *out)
{
	size_t problems = fact_count(model, "problems"), groups = fact_count(model, "groups");
	size_t volumes = 0;

	for (const char *at = fact_text(model, "health"); *at != '\0'; at++) {
		fputc(toupper((unsigned char)*at), out);
	}
	if (problems > 0) {
		fprintf(out, ": %s", fact_text(fact_item(model, "problems", 0), "text"));
		if (problems > 1) {
			fprintf(out, " (%zu more problem%s)", problems - 1, plural(problems - 1));
		}
		fputc('\n', out);
		return;
	}
	FACT_FOR_EACH (volume, model, "volumes") {
		volumes += is_top_volume(volume);
	}
	fputs(fact_flag(fact_get(model, "cluster"), "votes_only") ? ": this node only votes; "
								  : ": ",
	      out);
	if (fact_count(model, "nodes") > 0) {
		fprintf(out, "%zu node%s, ", fact_count(model, "nodes"),
			plural(fact_count(model, "nodes")));
	}
	fprintf(out, "%zu disk group%s, %zu volume%s\n", groups, plural(groups), volumes,
		plural(volumes));
}

static void print_problems(const struct json_object *model, bool all, FILE *out)
{
	struct json_object *seen = facts_new();
	size_t hidden = 0;

	FACT_FOR_EACH (problem, model, "problems") {
		const char *id = fact_text(problem, "id");

		fact_set_number(seen, id, fact_number(seen, id) + 1);
		if (!all && fact_number(seen, id) > PROBLEMS_OF_A_KIND) {
			hidden++;
			continue;
		}
		fprintf(out, "%s%-9s %s\n          -> %s\n", problem_index == 0 ? "\n" : "",
			fact_text(problem, "severity"), fact_text(problem, "text"),
			fact_text(problem, "remedy"));
	}
	if (hidden > 0) {
		fprintf(out, "... and %zu more of these kinds (vxstatus --all)\n", hidden);
	}
	json_object_put(seen);
}

static void print_cluster(const struct json_object *model, FILE *out)
{
	const struct json_object *cluster = fact_get(model, "cluster");
	const struct json_object *last =
		fact_item(model, "reconfigurations", fact_count(model, "reconfigurations") - 1);

	if (fact_count(model, "nodes") == 0) {
		return;
	}
	fprintf(out, "\nCluster %s %s quorum, and runs protocol %s.\n", fact_text(cluster, "name"),
		fact_flag(cluster, "quorate") ? "has" : "has no", fact_text(cluster, "protocol"));
	if (fact_is(cluster, "fencing", "unsafe-none")) {
		fputs("It runs without fencing (fencing = unsafe-none), which is only for tests.\n",
		      out);
	}
	if (last != NULL) {
		const struct unit_text when =
			unit_format_time(fact_number(last, "time_ms") / 1000, "%F %T");

		fprintf(out, "%s freeze: %s ms at %s (%s), of which %s ms for fencing.\n",
			fact_flag(last, "done") ? "Last" : "Present", fact_text(last, "freeze_ms"),
			when.text, fact_text(last, "cause"), fact_text(last, "fencing_ms"));
	}
}

static void text_cell(struct table *table, const struct json_object *item, const char *key)
{
	table_cell(table, "%s", fact_text(item, key));
}

static void size_cell(struct table *table, const struct json_object *item, const char *key)
{
	table_cell(table, "%s",
		   unit_format((uint64_t)fact_number(item, key) / VX_SECTOR, 'h').text);
}

static void node_cells(struct table *table, const struct json_object *node)
{
	text_cell(table, node, "name");
	table_cell(table, "%s",
		   fact_flag(node, "votes_only") ? "votes only" : fact_text(node, "state"));
	table_cell(table, "%s%s", fact_is(node, "role", "none") ? "-" : fact_text(node, "role"),
		   fact_flag(node, "local") ? " (this node)" : "");
}

static void group_cells(struct table *table, const struct json_object *group)
{
	text_cell(table, group, "name");
	text_cell(table, group, "state");
	table_cell(table, "%s", fact_flag(group, "shared") ? "shared" : "private");
	size_cell(table, group, "size_bytes");
	size_cell(table, group, "free_bytes");
	text_cell(table, group, "activation");
}

static void volume_cells(struct table *table, const struct json_object *volume)
{
	char nodes[VX_REASON_MAX] = "";

	table_cell(table, "%s/%s", fact_text(volume, "group"), fact_text(volume, "name"));
	text_cell(table, volume, "state");
	text_cell(table, volume, "redundancy");
	size_cell(table, volume, "size_bytes");
	table_cell(table, "%s/%s", fact_text(volume, "mirrors_up_to_date"),
		   fact_text(volume, "mirrors"));
	table_cell(table, "%s/%s", fact_text(volume, "logs_attached"), fact_text(volume, "logs"));
	FACT_FOR_EACH (mount, volume, "mounts") {
		if (!text_list_has(nodes, fact_text(mount, "node"))) {
			text_append(nodes, sizeof(nodes), "%s%s", nodes[0] != '\0' ? " " : "",
				    fact_text(mount, "node"));
		}
	}
	table_cell(table, "%s", nodes);
}

static void disk_cells(struct table *table, const struct json_object *disk)
{
	char paths[VX_REASON_MAX] = "";

	FACT_FOR_EACH (path, disk, "paths") {
		text_append(paths, sizeof(paths), "%s%s:%s", paths[0] != '\0' ? " " : "",
			    fact_text(path, "node"), fact_text(path, "state"));
	}
	table_cell(table, "%s/%s", fact_text(disk, "group"), fact_text(disk, "name"));
	table_cell(table, "%s%s", fact_text(disk, "state"),
		   fact_flag(disk, "spare") ? ",spare" : "");
	text_cell(table, disk, "device");
	size_cell(table, disk, "size_bytes");
	size_cell(table, disk, "free_bytes");
	table_cell(table, "%s", paths);
}

static void task_cells(struct table *table, const struct json_object *task)
{
	int64_t left_s = (fact_number(task, "left_ms") + 999) / 1000;

	table_cell(table, "%s %s",
		   fact_is(task, "type", FILL_TASK_TYPE) ? "-" : fact_text(task, "id"),
		   fact_text(task, "type"));
	text_cell(table, task, "state");
	table_cell(table, "%s/%s", fact_text(task, "group"), fact_text(task, "volume"));
	table_cell(table, "%s%%", fact_text(task, "percent"));
	size_cell(table, task, "bytes_per_s");
	table_cell(table, left_s > 0 ? "%" PRId64 ":%02" PRId64 : "-", left_s / 60, left_s % 60);
}

static void link_cells(struct table *table, const struct json_object *item, const char *source_key)
{
	table_cell(table, "%s/%s", fact_text(item, "group"), fact_text(item, "name"));
	text_cell(table, item, "state");
	text_cell(table, item, source_key);
	table_cell(table,
		   fact_is(item, "type", "spaceopt") || fact_is(item, "state", "invalid") ? "-"
											  : "%s%%",
		   fact_text(item, "percent"));
}

static void snapshot_cells(struct table *table, const struct json_object *snapshot)
{
	link_cells(table, snapshot, "origin");
	text_cell(table, snapshot, "type");
	text_cell(table, snapshot, "cache");
}

static void restore_cells(struct table *table, const struct json_object *restore)
{
	link_cells(table, restore, "source");
}

static void cache_cells(struct table *table, const struct json_object *cache)
{
	table_cell(table, "%s/%s", fact_text(cache, "group"), fact_text(cache, "name"));
	text_cell(table, cache, "state");
	table_cell(table, "%s%%", fact_text(cache, "percent"));
	size_cell(table, cache, "size_bytes");
	size_cell(table, cache, "limit_bytes");
	text_cell(table, cache, "snapshots");
}

static void backup_cells(struct table *table, const struct json_object *volume)
{
	const int64_t age_min = fact_number(volume, "backup_age_s") / 60;

	table_cell(table, "%s/%s", fact_text(volume, "group"), fact_text(volume, "name"));
	table_cell(table, "%" PRId64 ":%02" PRId64, age_min / 60, age_min % 60);
	table_cell(table, "%s",
		   unit_format_time(fact_number(volume, "backup_ms") / 1000, "%F %T").text);
}

static bool volume_has_backup(const struct json_object *volume)
{
	return fact_number(volume, "backup_ms") != 0;
}

static void site_cells(struct table *table, const struct json_object *site)
{
	table_cell(table, "%s/%s", fact_text(site, "group"), fact_text(site, "name"));
	text_cell(table, site, "state");
	text_cell(table, site, "alone");
}

static void host_cells(struct table *table, const struct json_object *host)
{
	table_cell(table, "%s/%s", fact_text(host, "group"), fact_text(host, "name"));
	table_cell(table, "%lld/%lld", (long long)fact_number(host, "disks_available"),
		   (long long)fact_number(host, "disks"));
	table_cell(table, "%s%s",
		   fact_flag(host, "can_stop") ? "yes" : "no: ", fact_text(host, "reason"));
}

static void data_link_cells(struct table *table, const struct json_object *link)
{
	text_cell(table, link, "name");
	text_cell(table, link, "state");
	table_cell(table, "%s", fact_flag(link, "encrypted") ? "TLS" : "none");
	table_cell(table, "%s", fact_flag(link, "has_token") ? "yes" : "no");
	text_cell(table, link, "address");
}

static bool data_link_works(const struct json_object *link)
{
	return !fact_is(link, "state", "down");
}

static bool host_can_stop(const struct json_object *host)
{
	return fact_flag(host, "can_stop");
}

static bool site_is_healthy(const struct json_object *site)
{
	return !fact_is(site, "alone", "no");
}

static bool link_is_healthy(const struct json_object *item)
{
	return !fact_is(item, "state", "invalid") && !fact_is(item, "state", "unreachable");
}

static bool cache_is_healthy(const struct json_object *cache)
{
	return !fact_is(cache, "state", "full") && !fact_is(cache, "state", "low");
}

static bool always(const struct json_object *)
{
	return true;
}

static bool state_is_good(const struct json_object *item)
{
	return fact_is(item, "state", "enabled") || fact_is(item, "state", "online");
}

static bool volume_is_healthy(const struct json_object *volume)
{
	return !fact_is(volume, "state", "failed") && (fact_is(volume, "redundancy", "full") ||
						       fact_is(volume, "redundancy", "unmirrored"));
}

static void print_section(const struct json_object *model, const struct section *section, bool all,
			  FILE *out)
{
	static const struct table_column column[] = { { 16, false }, { 9, false }, { 11, false },
						      { 9, false },  { 9, false }, { 9, false },
						      { 0, false } };
	size_t rows = 0;
	bool has_rows = false;

	FACT_FOR_EACH (item, model, section->list) {
		has_rows |= section->is_listed(item);
	}
	if (!has_rows) {
		return;
	}

	struct table *table = table_new(column, VX_COUNT_OF(column));

	table_words(table, section->header);
	for (int healthy = 0; healthy <= 1; healthy++) {
		FACT_FOR_EACH (item, model, section->list) {
			if (section->is_listed(item) && section->is_healthy(item) == healthy &&
			    (++rows <= ROWS_MAX || all)) {
				section->add_cells(table, item);
				table_end_row(table);
			}
		}
	}
	fputc('\n', out);
	table_print(table, out);
	if (rows > ROWS_MAX && !all) {
		fprintf(out, "... and %zu more (vxstatus --all)\n", rows - ROWS_MAX);
	}
}

/* A mirror may lack its log on purpose, so this is no problem and leaves the health alone. */
static void print_unlogged(const struct json_object *model, FILE *out)
{
	const struct json_object *first = NULL;
	size_t count = 0;

	FACT_FOR_EACH (volume, model, "volumes") {
		if (is_top_volume(volume) && fact_number(volume, "mirrors") > 1 &&
		    fact_number(volume, "logs") == 0) {
			first = first ?: volume;
			count++;
		}
	}
	if (count > 0) {
		fprintf(out,
			"\n%zu mirrored volume%s no dirty region log, so a crash costs a full "
			"resync.\n"
			"To add one: vxassist -g %s addlog %s\n",
			count, count == 1 ? " has" : "s have", fact_text(first, "group"),
			fact_text(first, "name"));
	}
}

void status_screen_print(const struct json_object *model, struct screen_style style, FILE *out)
{
	static const struct section sections[] = {
		{ "nodes", "NODE STATE ROLE", always, always, node_cells },
		{ "groups", "GROUP STATE TYPE SIZE FREE ACTIVATION", always, state_is_good,
		  group_cells },
		{ "sites", "SITE STATE ALONE", always, site_is_healthy, site_cells },
		{ "hosts", "HOST DISKS STOPPABLE", always, host_can_stop, host_cells },
		{ "data_links", "LINK STATE ENCRYPTION TOKEN ADDRESS", always, data_link_works,
		  data_link_cells },
		{ "volumes", "VOLUME STATE REDUNDANCY SIZE MIRRORS LOGS MOUNTED", is_top_volume,
		  volume_is_healthy, volume_cells },
		{ "snapshots", "SNAPSHOT STATE ORIGIN FILLED TYPE CACHE", always, link_is_healthy,
		  snapshot_cells },
		{ "restores", "RESTORE STATE SOURCE FILLED", always, link_is_healthy,
		  restore_cells },
		{ "caches", "CACHE STATE USED SIZE LIMIT SNAPSHOTS", always, cache_is_healthy,
		  cache_cells },
		{ "volumes", "BACKUP HOURS TIME", volume_has_backup, always, backup_cells },
		{ "disks", "DISK STATE DEVICE SIZE FREE PATHS", always, state_is_good, disk_cells },
		{ "tasks", "TASK STATE VOLUME DONE RATE LEFT", always, always, task_cells },
	};

	print_headline(model, out);
	print_problems(model, style.all, out);
	if (style.only_problems) {
		return;
	}
	print_cluster(model, out);
	for (size_t i = 0; i < VX_COUNT_OF(sections); i++) {
		print_section(model, &sections[i], style.all, out);
	}
	print_unlogged(model, out);
}
