// SPDX-License-Identifier: GPL-2.0-or-later
/* vxtask: what runs in the background on all nodes, and how. */
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/proto.h"
#include "vxconfigd/cmd/cli/default_group.h"
#include "vxconfigd/cmd/print/print_task.h"
#include "vxconfigd/cmd/operation/progress_bars.h"
#include "vxconfigd/cmd/operation/task_control.h"
#include "vxconfigd/cmd/cli/utilities.h"

#define VXTASK_INTERVAL_S 5 /* as the original */
#define VXTASK_BARS_INTERVAL_S 1
#define VXTASK_INTERVAL_MAX_S 86400

/* When monitor stops although tasks are left. */
struct vxtask_limit {
	uint32_t reports, time_s;
};

static const struct tool_option vxtask_options[] = {
	OPTION_ROW_GROUP,
	{ 'l', "long", NULL, OPTION_LOCAL, "everything about each task, also regions" },
	{ 'a', "all", NULL, OPTION_LOCAL, "also tasks that ended lately" },
	{ 'h', "hierarchy", NULL, OPTION_LOCAL, "tasks below their parents; no task of vxha has one" },
	{ 'p', "paused", NULL, OPTION_LOCAL, "only paused tasks" },
	{ 'r', "running", NULL, OPTION_LOCAL, "only running tasks" },
	{ 'v', "volume", "VOLUME", OPTION_LOCAL, "only the tasks of this volume" },
	{ 'c', "count", "NUMBER", OPTION_LOCAL, "monitor: stop after this number of reports" },
	{ 't', "time", "SECONDS", OPTION_LOCAL, "monitor: stop after this time" },
	{ 'w', "interval", "SECONDS", OPTION_LOCAL, "monitor: time between two reports (5; bars: 1)" },
	OPTION_ROW_QUIET,
	OPTION_ROW_JSON,
	OPTION_ROW_DRY_RUN('n'),
	OPTION_ROW_END,
};

static const struct tool_example vxtask_examples[] = {
	{ "a node died: how far is the recovery?", "vxtask list" },
	{ "and how much was to be copied? (regions)", "vxtask -l -a list" },
	{ "wait until vol1 is recovered", "vxtask monitor vol1" },
	{ "throttle a recovery that slows the application down", "vxtask set slow=100 33" },
	{ "pause the copies that were begun with -t nightly", "vxtask pause nightly" },
	EXAMPLE_ROW_END,
};

const struct tool vxtask_tool = {
	.name = "vxtask",
	.purpose = "show and control background tasks",
	.option = vxtask_options,
	.example = vxtask_examples,
	.see_also = "vxrecover(8), vxstat(8), vxintro(8)",
};

/* Only a copy needs the records. If they cannot be had, its progress is shown in regions. */
static void vxtask_show_long(const struct tool_io *io, const struct task_row *row, size_t count)
{
	Vx__Reply *groups = NULL;
	bool has_copies = false;

	for (size_t i = 0; i < count; i++) {
		has_copies |= row[i].task->author == NULL;
	}
	if (has_copies) {
		(void)default_group_list(&io->client, vxtask_tool.name, &groups);
	}
	print_task_long(row, count, groups, io->out);
	proto_free(groups);
}

/* Shows the tasks of the answer; returns how many were chosen. */
static size_t vxtask_show(const struct tool_io *io, const struct command *command, const Vx__Reply *reply,
			  bool header, struct progress_bars *bars)
{
	FILE *out = io->out;
	const Vx__Request *request = command_request(command);
	const struct task_choice choice = {
		.group = request->group,
		.word = request->operand,
		.word_count = request->n_operand,
		.finished = command_has(command, "all"),
		.volume = command_argument(command, "volume"),
		.paused = command_has(command, "paused"),
		.running = command_has(command, "running"),
	};
	struct task_row *row;
	size_t count = print_task_collect(reply, &choice, &row);

	if (bars != NULL) {
		progress_bars_draw(bars, row, count);
	} else if (command_has(command, "json")) {
		print_task_json(row, count, out);
	} else if (command_has(command, "long")) {
		vxtask_show_long(io, row, count);
	} else {
		print_task_list(row, count, header, out);
	}
	free(row);
	return count;
}

/* The first look is one of "list", which knows each name and number; later they may be gone. */
static int vxtask_loop(const struct tool_io *io, const struct command *command, uint32_t interval_s,
		       struct vxtask_limit left, struct progress_bars *bars)
{
	bool monitor = strcmp(command_request(command)->verb, "monitor") == 0;
	bool header = !command_has(command, "quiet");
	size_t count;

	command_verb_set(command, "list");
	do {
		Vx__Reply *reply;
		int exit_code = tool_ask(io, command, &reply);

		count = 0;
		if (exit_code == 0) {
			if (bars != NULL) {
				progress_bars_erase(bars);
			}
			tool_warn_silent(command, reply, io->err);
			count = vxtask_show(io, command, reply, header, bars);
		}
		proto_free(reply);
		if (exit_code != 0) {
			return exit_code;
		}
		header = false;
		command_verb_set(command, "monitor");
		if (fflush(io->out) != 0 || --left.reports == 0 || left.time_s == 0) {
			break;
		}
		if (monitor && count > 0) {
			uint32_t pause_s = interval_s < left.time_s ? interval_s : left.time_s;

			sleep(pause_s);
			left.time_s -= pause_s;
		}
	} while (monitor && count > 0);
	return 0;
}

static bool vxtask_controls(const struct command *command)
{
	const char *verb = command_request(command)->verb;

	return strcmp(verb, "list") != 0 && strcmp(verb, "monitor") != 0;
}

/* An option that chooses a format keeps that format on a terminal too. */
static bool vxtask_wants_bars(const struct command *command)
{
	return strcmp(command_request(command)->verb, "monitor") == 0 && !command_has(command, "json") &&
	       !command_has(command, "long") && !command_has(command, "quiet") && !command_has(command, "all");
}

int vxtask_run(const struct tool_io *io, int argc, char **argv)
{
	struct command *command;
	struct progress_bars bars;
	struct vxtask_limit limit;
	bool with_bars;
	uint32_t interval_s;
	int exit_code;

	if (!tool_begin(io, &vxtask_tool, argc, argv, &command, &exit_code)) {
		return exit_code;
	}
	if (vxtask_controls(command)) {
		return tool_end(io, command, task_control(io, command));
	}
	with_bars = vxtask_wants_bars(command) && progress_bars_open(&bars, io->out);
	if (command_number(command, "interval", 1, VXTASK_INTERVAL_MAX_S,
			   with_bars ? VXTASK_BARS_INTERVAL_S : VXTASK_INTERVAL_S, io->err, &interval_s) != 0 ||
	    command_number(command, "count", 1, UINT32_MAX, UINT32_MAX, io->err, &limit.reports) != 0 ||
	    command_number(command, "time", 1, UINT32_MAX, UINT32_MAX, io->err, &limit.time_s) != 0) {
		return tool_end(io, command, 2);
	}
	return tool_end(io, command, vxtask_loop(io, command, interval_s, limit, with_bars ? &bars : NULL));
}
