// SPDX-License-Identifier: GPL-2.0-or-later
/* The model and this node's I/O counters in the text format of Prometheus. */
#include "vxconfigd/cmd/status/status_metrics.h"

#include <inttypes.h>
#include <stddef.h>

#include <json-c/json_object.h>
#include <stdlib.h>
#include <string.h>

#include "base/proto.h"

#define LABELS_MAX 2048
/* The histograms have every second class of the counters: 16 us, 64 us, and so on up to 4.2 s. */
#define FIRST_BUCKET_CLASS 4
#define CLASSES_PER_BUCKET 2

/* clang-format off */
/* The value is the number at key, divided by scale; or 1 if the text at key is word, and else 0. */
static const struct gauge {
	const char *name, *list, *key, *word;
	double scale;
	const char *help;
} gauges[] = {
	{ "daemon_up", "daemons", "state", "running", 0, "1 if the daemon answers." },
	{ "node_member", "nodes", "state", "member", 0, "1 if the node is a member of the cluster." },
	{ "node_master", "nodes", "role", "master", 0, "1 if the node is the master." },
	{ "group_enabled", "groups", "state", "enabled", 0, "0 if the disk group is disabled." },
	{ "group_size_bytes", "groups", "size_bytes", NULL, 1, "The size of all disks of the group." },
	{ "group_free_bytes", "groups", "free_bytes", NULL, 1, "The free space on its accessible disks." },
	{ "site_active", "sites", "state", "active", 0, "1 if the site is attached and not being resynchronized." },
	{ "site_recovering", "sites", "state", "recovering", 0, "1 while the site is being attached again." },
	{ "site_detached", "sites", "state", "detached", 0, "1 if a failure has detached the site." },
	{ "site_offline", "sites", "state", "offline", 0, "1 if a command has detached the site." },
	{ "site_incomplete", "sites", "alone", "no", 0, "1 if the site could not carry the disk group alone." },
	{ "site_starts_alone", "sites", "alone", "starts", 0, "1 if a cluster could also start without the other sites." },
	{ "volume_started", "volumes", "state", "started", 0, "1 if the volume is started and has not failed." },
	{ "volume_failed", "volumes", "state", "failed", 0, "1 if no up-to-date mirror can be read." },
	{ "volume_frozen", "volumes", "frozen", NULL, 1, "1 while its I/O waits for a reconfiguration." },
	{ "volume_readable", "volumes", "readable", NULL, 1, "1 if the volume and all that it depends on can be read." },
	{ "volume_failures_tolerated", "volumes", "failures_tolerated", NULL, 1, "The further disks that may fail, whichever they are." },
	{ "volume_degraded", "volumes", "redundancy", "degraded", 0, "1 if a mirror or log is detached." },
	{ "volume_rebuilding", "volumes", "redundancy", "rebuilding", 0, "1 if all that it lacks is being copied." },
	{ "volume_mirrors", "volumes", "mirrors", NULL, 1, "The mirrors that the volume should have." },
	{ "volume_mirrors_up_to_date", "volumes", "mirrors_up_to_date", NULL, 1, "The mirrors that hold all data." },
	{ "volume_size_bytes", "volumes", "size_bytes", NULL, 1, "The size of the volume." },
	{ "volume_dirty_regions", "volumes", "dirty_regions", NULL, 1, "The regions that this node has marked dirty." },
	{ "volume_unreadable_bytes", "volumes", "unreadable_bytes", NULL, 1, "The data that no mirror could read." },
	{ "volume_verified_timestamp_seconds", "volumes", "verified_ms", NULL, 1000, "When its last verification ended; 0: never." },
	{ "volume_mismatches", "volumes", "mismatches", NULL, 1, "The differences which that verification has left." },
	{ "volume_backup_timestamp_seconds", "volumes", "backup_ms", NULL, 1000, "The time that its last backup shows; 0: none." },
	{ "snapshot_invalid", "snapshots", "state", "invalid", 0, "1 if the snapshot has lost its data." },
	{ "snapshot_filled_ratio", "snapshots", "percent", NULL, 100, "The part of the snapshot that its own plexes hold." },
	{ "snapshot_timestamp_seconds", "snapshots", "time_ms", NULL, 1000, "When the snapshot was taken or refreshed." },
	{ "restore_invalid", "restores", "state", "invalid", 0, "1 if the restore of the volume has failed." },
	{ "restore_progress_ratio", "restores", "percent", NULL, 100, "The finished part of the restore." },
	{ "cache_size_bytes", "caches", "size_bytes", NULL, 1, "The present size of the cache." },
	{ "cache_used_bytes", "caches", "used_bytes", NULL, 1, "The part of it that is in use." },
	{ "cache_limit_bytes", "caches", "limit_bytes", NULL, 1, "The size to which it can grow by itself." },
	{ "cache_low", "caches", "state", "low", 0, "1 if the cache nears that limit." },
	{ "cache_full", "caches", "state", "full", 0, "1 if it is above its high-water mark and does not grow." },
	{ "disk_failed", "disks", "state", "failed", 0, "1 if no member can access the disk." },
	{ "disk_failing", "disks", "failing", NULL, 1, "1 if the disk answers, but is marked as failing." },
	{ "disk_removed", "disks", "state", "removed", 0, "1 if the disk waits for its replacement." },
	{ "task_progress_ratio", "tasks", "percent", NULL, 100, "The finished part of a resync or verification." },
	{ "task_left_seconds", "tasks", "left_ms", NULL, 1000, "The time that the task will still take." },
};

static const struct counter {
	const char *name;
	size_t offset; /* in Vx__Counters */
	double scale;
	bool of_disks; /* Volumes have every counter. */
	const char *help;
} counters[] = {
	{ "read_bytes_total", offsetof(Vx__Counters, read_blocks), VX_SECTOR, true, "Bytes that this node has read." },
	{ "written_bytes_total", offsetof(Vx__Counters, write_blocks), VX_SECTOR, true, "Bytes that this node has written." },
	{ "errors_total", offsetof(Vx__Counters, errors), 1, true, "Reads and writes that failed on this node." },
	{ "log_writes_total", offsetof(Vx__Counters, log_writes), 1, false, "Writes of the dirty region log." },
	{ "freezes_total", offsetof(Vx__Counters, freezes), 1, false, "How often I/O was suspended." },
	{ "frozen_seconds_total", offsetof(Vx__Counters, frozen_ns), 1e-9, false, "How long I/O was suspended." },
};
/* clang-format on */

struct labels {
	char text[LABELS_MAX];
	size_t used;
};

struct metrics {
	FILE *out;
	const struct json_object *model;
	struct labels cluster;
};

/* The values come from the model or from records, so they are UTF-8 without control characters. */
static void labels_add(struct labels *labels, const char *name, const char *value)
{
	if (labels->used + strlen(name) + (2 * strlen(value)) + sizeof(",=\"\"") > LABELS_MAX) {
		return;
	}
	labels->used += (size_t)sprintf(labels->text + labels->used, "%s%s=\"",
					labels->used > 0 ? "," : "", name);
	for (const char *at = value; *at != '\0'; at++) {
		if (*at == '"' || *at == '\\') {
			labels->text[labels->used++] = '\\';
		}
		labels->text[labels->used++] = *at;
	}
	labels->text[labels->used++] = '"';
	labels->text[labels->used] = '\0';
}

static struct labels item_labels(const struct metrics *metrics, const char *list,
				 const struct json_object *item)
{
	struct labels labels = metrics->cluster;
	char kind[16];

	if (fact_get(item, "group") != NULL) {
		labels_add(&labels, "group", fact_text(item, "group"));
	}
	if (strcmp(list, "tasks") == 0) {
		labels_add(&labels, "volume", fact_text(item, "volume"));
		labels_add(&labels, "type", fact_text(item, "type"));
	} else if (strcmp(list, "restores") == 0) {
		labels_add(&labels, "volume", fact_text(item, "name"));
	} else {
		/* The label is the singular of the list's name. */
		snprintf(kind, sizeof(kind), "%.*s", (int)strlen(list) - 1, list);
		labels_add(&labels, kind, fact_text(item, "name"));
	}
	return labels;
}

static void print_head(FILE *out, const char *name, const char *type, const char *help)
{
	fprintf(out, "# HELP vxha_%s %s\n# TYPE vxha_%s %s\n", name, help, name, type);
}

static void print_sample(FILE *out, const char *name, const struct labels *labels, double value)
{
	fprintf(out, "vxha_%s{%s} %.17g\n", name, labels->text, value);
}

static void print_single(const struct metrics *metrics, const char *name, double value,
			 const char *help)
{
	print_head(metrics->out, name, strstr(name, "_total") != NULL ? "counter" : "gauge", help);
	print_sample(metrics->out, name, &metrics->cluster, value);
}

static void print_cluster(const struct metrics *metrics)
{
	const struct json_object *model = metrics->model, *cluster = fact_get(model, "cluster");
	const struct json_object *last =
		fact_item(model, "reconfigurations", fact_count(model, "reconfigurations") - 1);

	print_single(metrics, "health", status_code(fact_text(model, "health")),
		     "The exit code of vxstatus: 0 ok, 1 warning, 2 critical, 3 unknown.");
	print_single(metrics, "problems", (double)fact_count(model, "problems"),
		     "The problems that vxstatus lists.");
	print_single(metrics, "timestamp_seconds", (double)fact_number(model, "time_ms") / 1000,
		     "When these metrics were read.");
	if (fact_is(cluster, "state", "none") || fact_is(cluster, "state", "unknown")) {
		return;
	}
	print_single(metrics, "cluster_member", fact_is(cluster, "state", "member"),
		     "1 if this node is a member.");
	if (fact_count(model, "nodes") == 0) {
		return;
	}
	print_single(metrics, "cluster_quorate", fact_flag(cluster, "quorate"),
		     "1 if this node has quorum.");
	print_single(metrics, "cluster_frozen", fact_flag(cluster, "frozen"),
		     "1 while I/O waits for a reconfiguration.");
	print_single(metrics, "reconfigurations_total",
		     (double)fact_number(cluster, "reconfigurations"),
		     "The reconfigurations since vxclustd started.");
	print_single(metrics, "last_freeze_seconds", (double)fact_number(last, "freeze_ms") / 1000,
		     "How long the last reconfiguration suspended I/O.");
	print_single(metrics, "last_fencing_seconds",
		     (double)fact_number(last, "fencing_ms") / 1000,
		     "The part of that time that it waited for fencing.");
}

static void print_gauge(const struct metrics *metrics, const struct gauge *gauge)
{
	bool standalone = fact_is(fact_get(metrics->model, "cluster"), "state", "none");
	bool votes_only = fact_flag(fact_get(metrics->model, "cluster"), "votes_only");

	print_head(metrics->out, gauge->name, "gauge", gauge->help);
	FACT_FOR_EACH (item, metrics->model, gauge->list) {
		struct labels labels = item_labels(metrics, gauge->list, item);

		/* What is absent on purpose must raise no alert. */
		if (fact_flag(item, "votes_only") ||
		    (strcmp(gauge->list, "daemons") == 0 &&
		     ((standalone && fact_is(item, "name", "vxclustd")) ||
		      (votes_only && fact_is(item, "state", "stopped"))))) {
			continue;
		}
		print_sample(metrics->out, gauge->name, &labels,
			     gauge->word != NULL
				     ? fact_is(item, gauge->key, gauge->word)
				     : (double)fact_number(item, gauge->key) / gauge->scale);
	}
}

static void print_paths(const struct metrics *metrics)
{
	print_head(metrics->out, "disk_path_up", "gauge", "1 if the node can access the disk.");
	FACT_FOR_EACH (disk, metrics->model, "disks") {
		FACT_FOR_EACH (path, disk, "paths") {
			struct labels labels = item_labels(metrics, "disks", disk);

			labels_add(&labels, "node", fact_text(path, "node"));
			if (!fact_is(path, "state", "unknown")) {
				print_sample(metrics->out, "disk_path_up", &labels,
					     fact_is(path, "state", "up"));
			}
		}
	}
}

/* ---- this node's I/O ---- */

struct io_objects {
	const char *kind; /* "volume" or "disk" */
	struct io_object {
		const Vx__Counters *counters;
		char *labels;
	} *object;
	size_t count;
};

/* vxiod names a disk by its id. One that is in no group of the model is left out. */
static struct io_objects io_objects_find(const struct metrics *metrics, const Vx__IodReport *io,
					 bool disks)
{
	struct io_objects found = { disks ? "disk" : "volume",
				    record_alloc(io->n_stat, sizeof(struct io_object)), 0 };
	struct json_object *disk_by_id = facts_new();

	for (size_t i = 0; i < fact_count(metrics->model, "disks"); i++) {
		struct json_object *disk = fact_item(metrics->model, "disks", i);

		json_object_object_add(disk_by_id, fact_text(disk, "id"), json_object_get(disk));
	}
	for (size_t i = 0; i < io->n_stat; i++) {
		const Vx__ObjStat *stat = io->stat[i];
		const struct json_object *disk = disks ? fact_get(disk_by_id, stat->name) : NULL;

		if (strcmp(stat->type, disks ? "disk" : "vol") != 0 || (disks && disk == NULL)) {
			continue;
		}

		struct labels labels = metrics->cluster;

		labels_add(&labels, "group", disks ? fact_text(disk, "group") : stat->group);
		labels_add(&labels, found.kind, disks ? fact_text(disk, "name") : stat->name);
		found.object[found.count++] =
			(struct io_object){ stat->counters, proto_string(labels.text) };
	}
	json_object_put(disk_by_id);
	return found;
}

static void print_counter(FILE *out, const struct io_objects *objects,
			  const struct counter *counter)
{
	char name[64];

	snprintf(name, sizeof(name), "%s_%s", objects->kind, counter->name);
	print_head(out, name, "counter", counter->help);
	for (size_t i = 0; i < objects->count; i++) {
		uint64_t value;

		memcpy(&value, (const char *)objects->object[i].counters + counter->offset,
		       sizeof(value));
		fprintf(out, "vxha_%s{%s} %.17g\n", name, objects->object[i].labels,
			(double)value * counter->scale);
	}
}

static void print_latencies(FILE *out, const struct io_objects *objects, bool writes)
{
	char name[64];

	snprintf(name, sizeof(name), "%s_%s_duration_seconds", objects->kind,
		 writes ? "write" : "read");
	print_head(out, name, "histogram", "How long the requests of this node took.");
	for (size_t i = 0; i < objects->count; i++) {
		const Vx__Counters *figures = objects->object[i].counters;
		const char *labels = objects->object[i].labels;
		const uint64_t *took = writes ? figures->write_took : figures->read_took;
		size_t classes = writes ? figures->n_write_took : figures->n_read_took;
		uint64_t sum = 0;

		for (size_t k = 0; k < classes; k++) {
			sum += took[k];
			if (k >= FIRST_BUCKET_CLASS && k % CLASSES_PER_BUCKET == 0 &&
			    k + 1 < classes) {
				uint64_t limit_us = UINT64_C(1) << k;

				fprintf(out,
					"vxha_%s_bucket{%s,le=\"%" PRIu64 ".%06" PRIu64
					"\"} %" PRIu64 "\n",
					name, labels, limit_us / 1000000, limit_us % 1000000, sum);
			}
		}
		fprintf(out, "vxha_%s_bucket{%s,le=\"+Inf\"} %" PRIu64 "\n", name, labels, sum);
		fprintf(out, "vxha_%s_sum{%s} %.6f\n", name, labels,
			(double)(writes ? figures->write_ns : figures->read_ns) / 1e9);
		fprintf(out, "vxha_%s_count{%s} %" PRIu64 "\n", name, labels, sum);
	}
}

static void print_io(const struct metrics *metrics, const Vx__IodReport *io, bool disks)
{
	struct io_objects objects = io_objects_find(metrics, io, disks);

	for (size_t i = 0; i < VX_COUNT_OF(counters); i++) {
		if (!disks || counters[i].of_disks) {
			print_counter(metrics->out, &objects, &counters[i]);
		}
	}
	print_latencies(metrics->out, &objects, false);
	print_latencies(metrics->out, &objects, true);
	for (size_t i = 0; i < objects.count; i++) {
		free(objects.object[i].labels);
	}
	free(objects.object);
}

void status_metrics_print(const struct json_object *model, const Vx__IodReport *io, FILE *out)
{
	struct metrics metrics = { .out = out, .model = model };

	labels_add(&metrics.cluster, "cluster", fact_text(fact_get(model, "cluster"), "name"));
	print_cluster(&metrics);
	for (size_t i = 0; i < VX_COUNT_OF(gauges); i++) {
		print_gauge(&metrics, &gauges[i]);
	}
	print_paths(&metrics);
	if (io != NULL) {
		print_io(&metrics, io, false);
		print_io(&metrics, io, true);
	}
}
