// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * vxnotify: events as they happen, printed or given to hooks.
 *
 * It polls the daemons, which therefore keep nothing for it and never wait for it.
 */
#include <errno.h>
#include <fnmatch.h>
#include <poll.h>
#include <string.h>
#include <unistd.h>

#include <json-c/linkhash.h>

#include "base/loop.h"
#include "base/paths.h"
#include "base/text.h"
#include "base/timeouts.h"
#include "vxconfigd/cmd/cli/complain.h"
#include "vxconfigd/cmd/cli/utilities.h"
#include "vxconfigd/cmd/print/json.h"
#include "vxconfigd/cmd/print/unit.h"
#include "vxconfigd/cmd/status/event_hooks.h"
#include "vxconfigd/cmd/status/event_queue.h"
#include "vxconfigd/cmd/status/status_events.h"
#include "vxconfigd/cmd/status/status_screen.h"

#define QUEUE_DEFAULT 8192
#define NUMBER_MAX 1000000000
#define QUEUE_MAX 1000000

static const struct tool_option vxnotify_options[] = {
	OPTION_ROW_GROUP,
	{ 'e', "event", "PATTERN", OPTION_MANY,
	  "only such events, for example 'disk.*'; may be repeated" },
	{ 's', "state", NULL, OPTION_LOCAL, "begin with the present state" },
	{ 'n', "count", "NUMBER", OPTION_LOCAL, "end after so many events" },
	{ 't', "timeout", "SECONDS", OPTION_LOCAL, "end after this time" },
	{ 0, "hooks", NULL, OPTION_LOCAL,
	  "also run the programs in " PATH_HOOK_DIR " for each event" },
	{ 0, "hook-dir", "DIRECTORY", OPTION_LOCAL, "as --hooks, with another directory" },
	{ 0, "queue", "NUMBER", OPTION_LOCAL,
	  "keep so many events for a slow reader (default: 8192)" },
	{ 0, "json", NULL, OPTION_LOCAL, "print one JSON object on each line" },
	OPTION_ROW_END,
};

static const struct tool_example vxnotify_examples[] = {
	{ "see what happens", "vxnotify --state" },
	{ "wait up to an hour for the end of a resync",
	  "vxnotify -g data -e task.ended -n 1 -t 3600" },
	{ "feed a program", "vxnotify --json --state" },
	EXAMPLE_ROW_END,
};

const struct tool vxnotify_tool = {
	.name = "vxnotify",
	.purpose = "report events as they happen, and run hooks for them",
	.option = vxnotify_options,
	.verbless = true,
	.example = vxnotify_examples,
	.see_also = "vxstatus(8), vxintro(8)",
};

/* What the thread of the queue needs. */
struct delivery {
	FILE *out;
	bool json;
	struct event_hooks hooks; /* without a directory: none */
};

struct watch {
	const struct command *command;
	struct status_source *source;
	struct event_queue *queue;
	struct event_state state;
	uint32_t count, count_max; /* of the events that were wanted; count_max 0: no limit */
	uint64_t polled_ms;
};

static void print_event(struct json_object *event, FILE *out)
{
	const struct unit_text when =
		unit_format_time(fact_number(event, "time_ms") / 1000, "%FT%T%z");

	fprintf(out, "%s %-8s %-17s %s\n", when.text, fact_text(event, "severity"),
		fact_text(event, "event"), fact_text(event, "text"));
	if (fact_get(event, "status") != NULL) {
		status_screen_print(fact_get(event, "status"), (struct screen_style){ 0 }, out);
		fputc('\n', out);
	}
}

static bool deliver(void *ctx, struct json_object *event)
{
	const struct delivery *delivery = ctx;

	if (delivery->json) {
		fprintf(delivery->out, "%s\n", json_line(event));
	} else {
		print_event(event, delivery->out);
	}

	bool written = fflush(delivery->out) == 0;

	if (delivery->hooks.directory != NULL) {
		event_hooks_run(&delivery->hooks, event);
	}
	return written;
}

/* -g keeps the events of the whole cluster, and -e never drops the event "missed". */
static bool is_wanted(const struct command *command, const struct json_object *event)
{
	const char *group = command_request(command)->group, *pattern;
	bool matches = !command_has(command, "event") || fact_is(event, "event", "missed");

	for (size_t i = 0; (pattern = command_argument_at(command, "event", i)) != NULL; i++) {
		matches |= fnmatch(pattern, fact_text(event, "event"), 0) == 0;
	}
	return matches &&
	       (group[0] == '\0' || fact_is(event, "group", "") || fact_is(event, "group", group));
}

static bool watch_is_complete(const struct watch *watch)
{
	return watch->count_max != 0 && watch->count >= watch->count_max;
}

/* The event becomes the owner of the model. */
static void put_state(struct watch *watch, struct json_object *model)
{
	struct json_object *event = event_new(model, "state", "info");

	json_add_text(event, "text", "This is the present state.");
	json_object_object_add(event, "status", model);
	event_queue_put(watch->queue, event);
}

/* The event becomes the owner of missed, which has the number of dropped events for each name. */
static void put_missed(struct watch *watch, const struct json_object *model,
		       struct json_object *missed)
{
	struct json_object *event = event_new(model, "missed", "warning");
	char names[VX_REASON_MAX] = "";
	int64_t total = 0;
	struct json_object_iter entry;

	json_object_object_foreachC(missed, entry)
	{
		total += json_object_get_int64(entry.val);
		text_append(names, sizeof(names), "%s%s %s", names[0] != '\0' ? ", " : "",
			    json_object_get_string(entry.val), entry.key);
	}
	fact_set_text(event, "text", "The reader was too slow, and has missed %s.", names);
	fact_set_number(event, "count", total);
	json_object_object_add(event, "events", missed);
	event_queue_put(watch->queue, event);
}

/* json-c counts references without a lock, so each event leaves the list before it is queued. */
static void put_events(struct watch *watch, struct json_object *found)
{
	struct json_object *list = fact_get(found, "events");

	for (size_t i = 0; i < json_object_array_length(list) && !watch_is_complete(watch); i++) {
		struct json_object *event = json_object_array_get_idx(list, i);

		if (is_wanted(watch->command, event)) {
			json_object_get(event);
			json_object_array_put_idx(list, i, NULL);
			event_queue_put(watch->queue, event);
			watch->count++;
		}
	}
	json_object_put(found);
}

static void watch_poll(struct watch *watch, bool with_state)
{
	struct json_object *missed = event_queue_take_missed(watch->queue);
	bool changed = status_source_changed(watch->source);

	if (!changed && missed == NULL && clock_ms() - watch->polled_ms < VX_NOTIFY_REFRESH_MS) {
		return;
	}

	const struct status_replies *replies = status_source_ask(watch->source, STATUS_RECORDS);
	struct json_object *model = status_model(replies);
	struct json_object *events = status_events(&watch->state, model, replies);

	watch->polled_ms = clock_ms();
	if (missed != NULL) {
		put_missed(watch, model, missed);
	}
	if (with_state || missed != NULL) {
		put_state(watch, model);
	} else {
		json_object_put(model);
	}
	put_events(watch, events); /* No event may come between "missed" and "state". */
}

/* Sleeps until the next poll. Returns false if the reader has closed its end. */
static bool watch_sleep(FILE *out)
{
	struct pollfd reader = { .fd = fileno(out) };

	return poll(&reader, 1, VX_NOTIFY_POLL_MS) <= 0;
}

static int check_access(const struct tool_io *io, struct status_source *source,
			const char *hook_dir)
{
	if (hook_dir != NULL && access(hook_dir, R_OK | X_OK) != 0) {
		return complain(io->err, vxnotify_tool.name, SAY_FILE_UNREADABLE, hook_dir,
				strerror(errno));
	}
	if (status_source_ask(source, STATUS_BRIEF)->error[STATUS_CONFIGD] == -EACCES) {
		return complain(io->err, vxnotify_tool.name, SAY_NO_ACCESS);
	}
	return 0;
}

[[nodiscard]] static int watch_run(const struct tool_io *io, struct watch *watch,
				   uint32_t timeout_s, uint32_t capacity)
{
	const struct command *command = watch->command;
	const char *hook_dir = command_argument(command, "hook-dir");
	struct delivery delivery = { io->out,
				     command_has(command, "json"),
				     { hook_dir, VX_HOOK_MS, io->err } };
	uint64_t end_ms = timeout_s > 0 ? clock_ms() + (1000 * (uint64_t)timeout_s) : UINT64_MAX;

	if (hook_dir == NULL && command_has(command, "hooks")) {
		delivery.hooks.directory = PATH_HOOK_DIR;
	}

	int exit_code = check_access(io, watch->source, delivery.hooks.directory);

	if (exit_code != 0) {
		return exit_code;
	}
	watch->queue = event_queue_new(capacity, deliver, &delivery);
	watch_poll(watch, command_has(command, "state"));
	while (!watch_is_complete(watch) && clock_ms() < end_ms && watch_sleep(io->out) &&
	       !event_queue_is_broken(watch->queue)) {
		watch_poll(watch, false);
	}
	event_queue_free(watch->queue);
	if (watch->count < watch->count_max && clock_ms() >= end_ms) {
		return complain(io->err, vxnotify_tool.name, SAY_NOTIFY_TIMEOUT, watch->count,
				watch->count_max, timeout_s);
	}
	return 0;
}

static int notify_run(const struct tool_io *io, const struct command *command)
{
	struct watch watch = { .command = command };
	uint32_t timeout_s, capacity;

	if (command_number(command, "count", 1, NUMBER_MAX, 0, io->err, &watch.count_max) != 0 ||
	    command_number(command, "timeout", 1, NUMBER_MAX, 0, io->err, &timeout_s) != 0 ||
	    command_number(command, "queue", 8, QUEUE_MAX, QUEUE_DEFAULT, io->err, &capacity) !=
		    0) {
		return 2;
	}
	watch.source = status_source_new(VX_STATUS_ANSWER_MS);

	int exit_code = watch_run(io, &watch, timeout_s, capacity);

	event_state_free(&watch.state);
	status_source_free(watch.source);
	return exit_code;
}

int vxnotify_run(const struct tool_io *io, int argc, char **argv)
{
	return tool_main(io, &vxnotify_tool, argc, argv, notify_run);
}
