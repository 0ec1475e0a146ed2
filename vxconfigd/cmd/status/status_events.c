// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Events are the differences between two models.
 *
 * Each model is reduced to observations: an object of some kind is in some state. A table says
 * which new state of which kind is an event. What cannot be observed for the moment, because a
 * daemon does not answer or a node has not reported, keeps its last state.
 */
#include "vxconfigd/cmd/status/status_events.h"

#include <inttypes.h>
#include <string.h>

#include "vxconfigd/api/request.h"
#include "vxconfigd/cmd/print/output.h"
#include "vxconfigd/cmd/print/print_task.h"

#define UNKNOWN_STATE NULL
#define KEY_MAX 512

/* clang-format off */
/* The text takes the object's name, and a detail. */
static const struct rule {
	const char *kind, *state, *event, *severity;
	bool if_new; /* It also applies to an object that was not there before. */
	const char *text;
} rules[] = {
	{ "daemon", "down", "daemon.down", "critical", false, "%s is %s." },
	{ "daemon", "up", "daemon.up", "info", false, "%s is %s." },
	{ "quorum", "lost", "quorum.lost", "critical", true, "Cluster %s has lost quorum.%s" },
	{ "quorum", "held", "quorum.gained", "info", false, "Cluster %s has quorum.%s" },
	{ "node", "out", "node.left", "warning", false, "Node %s has left the cluster.%s" },
	{ "node", "member", "node.joined", "info", true, "Node %s is a member.%s" },
	{ "master", NULL, "master.changed", "info", true, "Node %s is the master.%s" },
	{ "import", "here", "group.imported", "info", true, "Disk group %s is imported.%s" },
	{ "import", "deported", "group.deported", "info", false, "Disk group %s is no longer imported here.%s" },
	{ "group", "disabled", "group.disabled", "critical", true, "Disk group %s is disabled: %s." },
	{ "group", "enabled", "group.enabled", "info", false, "Disk group %s is enabled.%s" },
	{ "path", "down", "path.down", "warning", true, "Disk %s is not accessible on node %s." },
	{ "path", "up", "path.up", "info", false, "Disk %s is accessible on node %s." },
	{ "disk", "failed", "disk.failed", "warning", true, "No node can access disk %s.%s" },
	{ "disk", "online", "disk.online", "info", false, "Disk %s is back.%s" },
	{ "failing", "yes", "disk.failing", "warning", true, "Disk %s is failing: it %s." },
	{ "failing", "no", "disk.healthy", "info", false, "Disk %s is no longer failing.%s" },
	{ "unreadable", "some", "volume.unreadable", "warning", true, "Volume %s has unreadable sectors: %s." },
	{ "unreadable", "none", "volume.readable", "info", false, "Volume %s has no unreadable sectors any more.%s" },
	{ "plex", "detached", "plex.detached", "warning", true, "Plex %s of volume %s is detached." },
	{ "plex", "attaching", "plex.attaching", "info", true, "Plex %s of volume %s is being attached." },
	{ "plex", "active", "plex.attached", "info", false, "Plex %s of volume %s is attached." },
	{ "redundancy", "degraded", "volume.degraded", "warning", true, "Volume %s is degraded.%s" },
	{ "redundancy", "rebuilding", "volume.rebuilding", "warning", true, "Volume %s is being rebuilt.%s" },
	{ "redundancy", "whole", "volume.redundant", "info", false, "Volume %s has all its mirrors and logs.%s" },
	{ "volume", "failed", "volume.failed", "critical", true, "Volume %s cannot be read.%s" },
	{ "volume", "started", "volume.started", "info", false, "Volume %s is started.%s" },
	{ "volume", "stopped", "volume.stopped", "info", false, "Volume %s is stopped.%s" },
	{ "goes-on", "yes", "volume.continues", "info", true, "Volume %s goes on while a lost node is fenced.%s" },
	{ "snapshot", "invalid", "snapshot.invalid", "warning", true, "Snapshot %s is invalid: %s." },
	{ "snapshot", "unreachable", "snapshot.unreachable", "warning", true, "Snapshot %s cannot be read: %s." },
	{ "snapshot", "filling", "snapshot.filling", "info", true, "Snapshot %s is being filled.%s" },
	{ "snapshot", "paused", "snapshot.paused", "info", true, "Snapshot %s is valid, but is not being filled.%s" },
	{ "snapshot", "valid", "snapshot.ready", "info", true, "Snapshot %s is ready.%s" },
	{ "restore", "invalid", "restore.invalid", "critical", true, "The restore of volume %s has failed: %s." },
	{ "restore", "filling", "restore.running", "info", true, "Volume %s is being restored.%s" },
	{ "restore", "paused", "restore.paused", "info", true, "The restore of volume %s is paused.%s" },
	{ "restore", "stopped", "restore.stopped", "warning", true, "Volume %s is stopped before the end of its restore.%s" },
	{ "restore", "none", "restore.ended", "info", false, "The restore of volume %s has ended.%s" },
	{ "cache", "full", "cache.full", "warning", true, "Cache %s is %s%% full and does not grow." },
	{ "cache", "low", "cache.low", "warning", true, "Cache %s is %s%% full and nears its limit." },
	{ "cache", "ok", "cache.ok", "info", false, "Cache %s has room again: it is %s%% full." },
	{ "task", "running", "task.started", "info", true, "Volume %s: task %s has started." },
	{ "end", "done", "task.ended", "info", true, "Volume %s: task %s is done." },
	{ "end", "aborted", "task.ended", "warning", true, "Volume %s: task %s was aborted." },
	{ "health", "ok", "health.changed", "info", false, "The health of %s is ok.%s" },
	{ "health", "warning", "health.changed", "warning", false, "The health of %s is warning: %s" },
	{ "health", "unknown", "health.changed", "warning", false, "The health of %s is unknown: %s" },
	{ "health", "critical", "health.changed", "critical", false, "The health of %s is critical: %s" },
};
/* clang-format on */

/* The observations are kept in one part for each daemon, and in one that is always known. */
struct diff {
	const struct json_object *model;
	const struct status_replies *replies;
	struct json_object *before, *now; /* of the present part: from key to state */
	struct json_object *result;
	bool is_first; /* The first call only learns the state, and reports nothing. */
};

struct observation {
	const char *kind, *group, *object;
	const char *state;
	const char *detail; /* NULL: none */
	const char *key;    /* tells objects apart in place of group and object; may be NULL */
};

struct json_object *event_new(const struct json_object *model, const char *name,
			      const char *severity)
{
	struct json_object *event = facts_new();

	fact_set_number(event, "time_ms", fact_number(model, "time_ms"));
	json_add_text(event, "node", fact_text(model, "node"));
	json_add_text(event, "role", "none");
	FACT_FOR_EACH (node, model, "nodes") {
		if (fact_flag(node, "local")) {
			json_add_text(event, "role", fact_text(node, "role"));
		}
	}
	json_add_text(event, "event", name);
	json_add_text(event, "severity", severity);
	json_add_text(event, "group", "");
	json_add_text(event, "object", "");
	return event;
}

static struct json_object *diff_add(struct diff *diff, const char *name, const char *severity,
				    const char *group, const char *object)
{
	struct json_object *event = event_new(diff->model, name, severity);

	json_add_text(event, "group", group);
	json_add_text(event, "object", object);
	json_object_array_add(fact_get(diff->result, "events"), event);
	return event;
}

static void diff_report(struct diff *diff, const struct observation *seen, bool is_new)
{
	for (size_t i = 0; i < VX_COUNT_OF(rules) && !diff->is_first; i++) {
		const struct rule *rule = &rules[i];
		char name[KEY_MAX], text[2 * VX_REASON_MAX];

		if (strcmp(rule->kind, seen->kind) != 0 || (is_new && !rule->if_new) ||
		    (rule->state != NULL && strcmp(rule->state, seen->state) != 0)) {
			continue;
		}
		snprintf(name, sizeof(name), "%s%s%s", seen->group,
			 seen->group[0] != '\0' && seen->object[0] != '\0' ? "/" : "",
			 seen->object);
		snprintf(text, sizeof(text), rule->text, name,
			 seen->detail != NULL ? seen->detail : "");
		json_add_text(
			diff_add(diff, rule->event, rule->severity, seen->group, seen->object),
			"text", text);
	}
}

static void observe(struct diff *diff, struct observation seen)
{
	char key[KEY_MAX];

	if (seen.key != NULL) {
		snprintf(key, sizeof(key), "%s %s", seen.kind, seen.key);
	} else {
		snprintf(key, sizeof(key), "%s %s/%s", seen.kind, seen.group, seen.object);
	}

	bool is_new = fact_get(diff->before, key) == NULL;

	if (seen.state == UNKNOWN_STATE) {
		if (!is_new) {
			json_add_text(diff->now, key, fact_text(diff->before, key));
		}
		return;
	}
	json_add_text(diff->now, key, seen.state);
	if (!fact_is(diff->before, key, seen.state)) {
		diff_report(diff, &seen, is_new);
	}
}

/* The members after state may be left out. */
#define OBSERVATION(...) (&(struct observation){ .kind = __VA_ARGS__ })
#define OBSERVE(diff, ...) observe(diff, *OBSERVATION(__VA_ARGS__))

/* ---- the parts ---- */

static void observe_daemons(struct diff *diff)
{
	FACT_FOR_EACH (daemon, diff->model, "daemons") {
		OBSERVE(diff, "daemon", "", fact_text(daemon, "name"),
			fact_is(daemon, "state", "running") ? "up" : "down",
			fact_text(daemon, "state"));
	}
}

static void observe_cluster(struct diff *diff)
{
	const struct json_object *cluster = fact_get(diff->model, "cluster");
	const char *master = fact_text(cluster, "master");
	const char *quorum = fact_flag(cluster, "quorate") ? "held" : "lost";

	if (fact_count(diff->model, "nodes") == 0) {
		OBSERVE(diff, "node", "", fact_text(diff->model, "node"), "out");
		return;
	}
	FACT_FOR_EACH (node, diff->model, "nodes") {
		OBSERVE(diff, "node", "", fact_text(node, "name"), fact_text(node, "state"));
	}
	OBSERVE(diff, "quorum", "", fact_text(cluster, "name"), quorum);
	OBSERVE(diff, "master", "", master, master[0] != '\0' ? master : UNKNOWN_STATE, NULL, "");
}

static const char *path_state(const struct json_object *path)
{
	if (fact_is(path, "state", "unknown")) {
		return UNKNOWN_STATE;
	}
	return fact_is(path, "state", "up") ? "up" : "down";
}

static void observe_path(struct diff *diff, const struct json_object *disk, const char *node,
			 const char *state)
{
	const char *group = fact_text(disk, "group"), *name = fact_text(disk, "name");
	char key[KEY_MAX];

	snprintf(key, sizeof(key), "%s/%s %s", group, name, node);
	OBSERVE(diff, "path", group, name, state, node, key);
}

static void observe_disk(struct diff *diff, const struct json_object *disk)
{
	const char *group = fact_text(disk, "group"), *name = fact_text(disk, "name");
	const char *state = fact_is(disk, "state", "failed") ? "failed" : UNKNOWN_STATE;

	/* The model has no path for a node that has left. Its last state counts when it is back. */
	FACT_FOR_EACH (node, diff->model, "nodes") {
		observe_path(diff, disk, fact_text(node, "name"), UNKNOWN_STATE);
	}
	FACT_FOR_EACH (path, disk, "paths") {
		observe_path(diff, disk, fact_text(path, "node"), path_state(path));
		state = fact_is(path, "state", "up") ? "online" : state;
	}
	OBSERVE(diff, "disk", group, name, state);
	OBSERVE(diff, "failing", group, name, fact_flag(disk, "failing") ? "yes" : "no",
		fact_text(disk, "failing_text"));
}

static void observe_volume(struct diff *diff, const struct json_object *volume)
{
	const char *group = fact_text(volume, "group"), *name = fact_text(volume, "name");
	bool whole = fact_is(volume, "redundancy", "full") ||
		     fact_is(volume, "redundancy", "unmirrored");

	FACT_FOR_EACH (plex, volume, "plexes") {
		const char *state = fact_is(plex, "state", "stopped") ? UNKNOWN_STATE
								      : fact_text(plex, "state");

		OBSERVE(diff, "plex", group, fact_text(plex, "name"), state, name);
	}
	OBSERVE(diff, "unreadable", group, name,
		fact_number(volume, "unreadable_bytes") > 0 ? "some" : "none",
		fact_text(volume, "unreadable_sectors"));
	if (fact_is(volume, "parent", "")) {
		OBSERVE(diff, "redundancy", group, name,
			whole ? "whole" : fact_text(volume, "redundancy"));
		OBSERVE(diff, "volume", group, name, fact_text(volume, "state"));
		OBSERVE(diff, "goes-on", group, name, fact_flag(volume, "goes_on") ? "yes" : "no");
	}
}

static void observe_link(struct diff *diff, const char *kind, const struct json_object *item)
{
	OBSERVE(diff, kind, fact_text(item, "group"), fact_text(item, "name"),
		fact_text(item, "state"), fact_text(item, "reason"));
}

/* A restore that has ended is no longer listed. */
static void observe_restores(struct diff *diff)
{
	FACT_FOR_EACH (restore, diff->model, "restores") {
		observe_link(diff, "restore", restore);
	}
	FACT_FOR_EACH (volume, diff->model, "volumes") {
		const char *group = fact_text(volume, "group"), *name = fact_text(volume, "name");
		char key[KEY_MAX];

		snprintf(key, sizeof(key), "restore %s/%s", group, name);
		if (fact_get(diff->before, key) != NULL && fact_get(diff->now, key) == NULL) {
			diff_report(diff, OBSERVATION("restore", group, name, "none"), false);
		}
	}
}

static void observe_cache(struct diff *diff, const struct json_object *cache)
{
	const char *state = fact_is(cache, "state", "idle") ? "ok" : fact_text(cache, "state");

	OBSERVE(diff, "cache", fact_text(cache, "group"), fact_text(cache, "name"),
		fact_is(cache, "state", "unknown") ? UNKNOWN_STATE : state,
		fact_text(cache, "percent"));
}

static bool outcome_is_after(const Vx__Outcome *outcome, uint64_t epoch, uint64_t seq)
{
	return outcome->epoch > epoch || (outcome->epoch == epoch && outcome->seq > seq);
}

/* A running copy commits its resume point again and again (V120), which is no news. */
static void report_change(struct diff *diff, const char *group, const Vx__Author *author)
{
	const char *line = author != NULL ? author->command_line : "?";
	char text[2 * VX_REASON_MAX];

	snprintf(text, sizeof(text), CONFIGD_NAME " %s ", internal_verb_name(INTERNAL_REACHED));
	if (strncmp(line, text, strlen(text)) == 0) {
		return;
	}

	struct json_object *event = diff_add(diff, "config.changed", "info", group, "");

	snprintf(text, sizeof(text), "Disk group %s was changed from node %s: %s", group,
		 author != NULL ? author->node : "?", line);
	json_add_text(event, "text", text);
	json_add_bool(event, "automatic", author != NULL && author_is_daemon(author));
}

/* The records list the last transactions, so a poll misses some only if all of them are new. */
static void observe_changes(struct diff *diff, const Vx__Config *config)
{
	const char *group = config->dg->name;
	char key[KEY_MAX];

	snprintf(key, sizeof(key), "version %s", config->dg->dgid);

	struct json_object *before = fact_get(diff->before, key);
	uint64_t epoch = (uint64_t)fact_number(before, "epoch"),
		 seq = (uint64_t)fact_number(before, "seq");

	if (config->n_dm == 0) { /* The node knows only the group's name for now. */
		json_object_object_add(diff->now, key, json_object_get(before));
		return;
	}
	if (before != NULL && config->n_outcome == VX_OUTCOMES_MAX &&
	    outcome_is_after(config->outcome[0], epoch, seq)) {
		fact_set_text(diff_add(diff, "missed", "warning", group, ""), "text",
			      "Some changes of disk group %s may be missing before the next %d.",
			      group, VX_OUTCOMES_MAX);
	}
	for (size_t i = 0; before != NULL && i < config->n_outcome; i++) {
		if (config->outcome[i]->committed &&
		    outcome_is_after(config->outcome[i], epoch, seq)) {
			report_change(diff, group, config->outcome[i]->author);
		}
	}
	struct json_object *now = json_add_object(diff->now, key);

	json_add_number(now, "epoch", config->epoch);
	json_add_number(now, "seq", config->seq);
}

/* A restarted vxconfigd lists the groups of a member only after it has rejoined the view. */
static bool storage_is_known(const struct event_state *state, const struct json_object *model,
			     const Vx__Reply *storage)
{
	return storage != NULL &&
	       !(storage->groups_pending &&
		 fact_is(fact_get(model, "cluster"), "state", "member") &&
		 storage->n_group < fact_count(fact_get(state->known, "storage"), "groups"));
}

static void report_deported(struct diff *diff)
{
	for (size_t i = 0; i < fact_count(diff->before, "groups"); i++) {
		const char *name = fact_word(diff->before, "groups", i);
		char key[KEY_MAX];

		snprintf(key, sizeof(key), "import %s/", name);
		if (fact_get(diff->now, key) == NULL) {
			diff_report(diff, OBSERVATION("import", name, "", "deported"), false);
		}
	}
}

static void observe_storage(struct diff *diff)
{
	FACT_FOR_EACH (group, diff->model, "groups") {
		const char *name = fact_text(group, "name");

		fact_add_word(diff->now, "groups", name);
		OBSERVE(diff, "import", name, "", "here");
		OBSERVE(diff, "group", name, "", fact_text(group, "state"),
			fact_text(group, "reason"));
	}
	report_deported(diff);
	FACT_FOR_EACH (disk, diff->model, "disks") {
		observe_disk(diff, disk);
	}
	for (size_t i = 0; i < diff->replies->storage->n_group; i++) {
		observe_changes(diff, diff->replies->storage->group[i]->config);
	}
	FACT_FOR_EACH (volume, diff->model, "volumes") {
		observe_volume(diff, volume);
	}
	FACT_FOR_EACH (snapshot, diff->model, "snapshots") {
		observe_link(diff, "snapshot", snapshot);
	}
	observe_restores(diff);
	FACT_FOR_EACH (cache, diff->model, "caches") {
		observe_cache(diff, cache);
	}
}

static void observe_task(struct diff *diff, const char *kind, const Vx__Task *task,
			 const char *state)
{
	char key[KEY_MAX], detail[64];

	snprintf(key, sizeof(key), "%s/%s %" PRIu64 " %" PRIu64, task->group, task->volume,
		 task->id, task->started_ms);
	snprintf(detail, sizeof(detail), "%" PRIu64 " (%.16s)", task->id, task->type);
	OBSERVE(diff, kind, task->group, task->volume, state, detail, key);
}

/* vxiod keeps the tasks that have ended, so even a short one has an event. */
static void observe_tasks(struct diff *diff)
{
	const Vx__IodReport *io = diff->replies->io;

	for (size_t i = 0; i < io->n_finished; i++) {
		observe_task(diff, "end", io->finished[i], print_task_state(io->finished[i]));
	}
	for (size_t i = 0; i < io->n_task; i++) {
		observe_task(diff, "task", io->task[i], "running");
	}
}

/* These problems end by themselves, and have events of their own. */
static bool problem_is_transient(const struct json_object *problem)
{
	return fact_is(problem, "id", "volume.rebuilding") ||
	       fact_is(problem, "id", "cluster.frozen") ||
	       fact_is(problem, "id", "cluster.changing");
}

/* Returns the worst new problem, or NULL. Problems of one object and severity count as one. */
static const struct json_object *observe_problems(struct diff *diff)
{
	const struct json_object *added = NULL;
	char key[KEY_MAX];

	FACT_FOR_EACH (problem, diff->model, "problems") {
		snprintf(key, sizeof(key), "problem %s %s", fact_text(problem, "severity"),
			 fact_text(problem, fact_is(problem, "object", "") ? "id" : "object"));
		fact_set_flag(diff->now, key, true);
		if (added == NULL && !fact_flag(diff->before, key) &&
		    !problem_is_transient(problem)) {
			added = problem;
		}
	}
	return added;
}

/* A problem that leaves the health as bad as it was has an event in place of health.changed. */
static void observe_health(struct diff *diff)
{
	const struct json_object *added = observe_problems(diff);

	if (added != NULL && fact_is(diff->before, "health ", fact_text(diff->model, "health"))) {
		const char *severity =
			fact_is(added, "severity", "critical") ? "critical" : "warning";

		json_add_text(diff_add(diff, "problem.added", severity, "", ""), "text",
			      fact_text(added, "text"));
	}
	OBSERVE(diff, "health", "", fact_text(diff->model, "node"),
		fact_text(diff->model, "health"),
		fact_text(fact_item(diff->model, "problems", 0), "text"), "");
}

struct json_object *status_events(struct event_state *state, const struct json_object *model,
				  const struct status_replies *replies)
{
	const struct {
		const char *name;
		bool is_known;
		void (*observe)(struct diff *diff);
	} parts[] = {
		{ "daemons", true, observe_daemons },
		{ "cluster",
		  replies->cluster != NULL || fact_is(fact_get(model, "cluster"), "state", "out"),
		  observe_cluster },
		{ "storage", storage_is_known(state, model, replies->storage), observe_storage },
		{ "tasks", replies->io != NULL, observe_tasks },
		{ "health", true, observe_health },
	};
	struct diff diff = { .model = model,
			     .replies = replies,
			     .result = facts_new(),
			     .is_first = state->known == NULL };

	json_list(diff.result, "events");
	if (state->known == NULL) {
		state->known = facts_new();
	}
	for (size_t i = 0; i < VX_COUNT_OF(parts); i++) {
		if (parts[i].is_known) {
			diff.before = fact_get(state->known, parts[i].name);
			diff.now = facts_new();
			parts[i].observe(&diff);
			json_object_object_add(state->known, parts[i].name, diff.now);
		}
	}
	return diff.result;
}

void event_state_free(struct event_state *state)
{
	json_object_put(state->known);
	state->known = NULL;
}
