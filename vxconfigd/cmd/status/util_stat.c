// SPDX-License-Identifier: GPL-2.0-or-later
/* vxstat: I/O statistics of volumes, plexes, subdisks, disks, added up over the nodes. */
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "base/errors.h"
#include "base/loop.h"
#include "base/proto.h"
#include "vxconfigd/api/request.h"
#include "vxconfigd/metadata/stat_select.h"
#include "vxconfigd/cmd/cli/complain.h"
#include "vxconfigd/cmd/status/stat_set.h"
#include "vxconfigd/cmd/print/unit.h"
#include "vxconfigd/cmd/status/metrics_command.h"
#include "vxconfigd/cmd/cli/utilities.h"

#define VXSTAT_INTERVAL_MAX_S 86400
#define VXSTAT_COUNT_MAX 1000000000

static const struct tool_option vxstat_options[] = {
	OPTION_ROW_GROUP,
	{ 'v', "volumes", NULL, OPTION_LOCAL, "volumes (without any of -v -p -s -d: these)" },
	{ 'p', "plexes", NULL, OPTION_LOCAL, "plexes" },
	{ 's', "subdisks", NULL, OPTION_LOCAL, "subdisks" },
	{ 'd', "disks", NULL, OPTION_LOCAL, "disks" },
	{ 't', "times", NULL, OPTION_LOCAL, "latencies: median, 99th percentile and maximum" },
	{ 'e', "events", NULL, OPTION_LOCAL, "errors, bad blocks, dirty regions, log writes, freezes" },
	{ 'f', "fields", "LETTERS", OPTION_LOCAL, "s: operations (the default), f: failed, c: corrected" },
	{ 'u', "unit", "UNIT", OPTION_LOCAL, "blocks in s, k, m, g, t, p, e, or h: the one that fits" },
	{ 'o', "option", "WORD", OPTION_LOCAL, "alldgs: all disk groups, each after a line DG NAME" },
	{ 'S', "per-second", NULL, OPTION_LOCAL, "with -i: operations and blocks per second" },
	{ 'i', "interval", "SECONDS", OPTION_LOCAL,
	  "repeat; each report shows the activity since the one before" },
	{ 'c', "count", "NUMBER", OPTION_LOCAL, "with -i: stop after this number of reports" },
	{ 'n', "nodes", "NODE[,NODE]", OPTION_LOCAL, "only these nodes (without: the total of all)" },
	{ 'r', "reset", NULL, OPTION_FLAG, "set the counters to zero instead of printing them" },
	{ 0, "prometheus", NULL, OPTION_LOCAL, "the state and this node's I/O as metrics for Prometheus" },
	{ 0, "output", "FILE", OPTION_LOCAL, "with --prometheus: replace this file in one step" },
	OPTION_ROW_QUIET,
	OPTION_ROW_JSON,
	OPTION_ROW_END,
};

static const struct tool_example vxstat_examples[] = {
	{ "the activity of each second, summed over all nodes", "vxstat -g data -i 1" },
	{ "how much of it comes from node a?", "vxstat -g data -n a -i 1 -c 5" },
	{ "is the load even over the disks?", "vxstat -g data -d" },
	{ "is one of them slow now and then?", "vxstat -g data -dt -i 10" },
	{ "has any I/O failed, or been suspended?", "vxstat -g data -vde" },
	{ "the plexes and subdisks of one volume, with units", "vxstat -g data -ps -u h vol1" },
	EXAMPLE_ROW_END,
};

const struct tool vxstat_tool = {
	.name = "vxstat",
	.purpose = "show I/O statistics",
	.option = vxstat_options,
	.verbless = true,
	.example = vxstat_examples,
	.see_also = "vxtask(8), vxprint(8), vxintro(8)",
};

static struct stat_choice vxstat_choice(const struct command *command)
{
	const Vx__Request *request = command_request(command);

	return (struct stat_choice){
		.class = {
			[STAT_VOL] = command_has(command, "volumes"),
			[STAT_PLEX] = command_has(command, "plexes"),
			[STAT_SD] = command_has(command, "subdisks"),
			[STAT_DM] = command_has(command, "disks"),
		},
		.group = request->group,
		.name = request->operand,
		.name_count = request->n_operand,
		.nodes = command_argument(command, "nodes"),
	};
}

/* Takes the letters of -f. Returns 0 or an exit code. */
static int vxstat_take_fields(const char *fields, struct stat_style *style, FILE *err)
{
	static const char letters[] = "sfc";
	static const enum stat_table tables[] = { STAT_TABLE_COUNT, STAT_TABLE_FAILED, STAT_TABLE_CORRECTED };

	style->table_count = 0;
	for (const char *at = fields; *at != '\0'; at++) {
		if (strchr(letters, *at) == NULL) {
			return complain(err, "vxstat", SAY_STAT_FIELD, fields);
		}
		if (strchr(fields, *at) == at) {
			style->table[style->table_count++] = tables[strchr(letters, *at) - letters];
		}
	}
	return 0;
}

static int vxstat_check_options(const struct command *command, FILE *err)
{
	const char *option = command_argument(command, "option");
	bool other_table = command_has(command, "events") || command_has(command, "times");
	bool scaled = command_has(command, "unit") || command_has(command, "per-second");

	if (option != NULL && strcmp(option, "alldgs") != 0) {
		return complain(err, "vxstat", SAY_STAT_OPTION, option);
	}
	if (option != NULL && command_names_group(command)) {
		return complain(err, "vxstat", SAY_PRINT_CONFLICT, "-o alldgs", "-g");
	}
	if (other_table && (scaled || command_has(command, "fields"))) {
		return complain(err, "vxstat", SAY_PRINT_CONFLICT, "-e or -t", "-f, -S or -u");
	}
	if (scaled && command_has(command, "json")) {
		return complain(err, "vxstat", SAY_PRINT_CONFLICT, "--json", "-S or -u");
	}
	if (command_has(command, "per-second") && !command_has(command, "interval")) {
		return complain(err, "vxstat", SAY_OPTION_NEEDS, "per-second", "interval");
	}
	if (command_has(command, "reset") && command_has(command, "nodes")) {
		return complain(err, "vxstat", SAY_PRINT_CONFLICT, "-r, which resets the counters of all nodes,", "-n");
	}
	return 0;
}

/* Returns 0 or an exit code. */
static int vxstat_style(const struct command *command, struct stat_style *style, FILE *err)
{
	const char *fields = command_argument(command, "fields"), *unit = command_argument(command, "unit");

	*style = (struct stat_style){
		.table = { command_has(command, "events") ? STAT_TABLE_EVENTS :
			   command_has(command, "times")  ? STAT_TABLE_TOOK :
							    STAT_TABLE_COUNT },
		.table_count = 1,
		.header = !command_has(command, "quiet"),
		.group_lines = command_has(command, "option"),
		.seconds = 1,
	};
	if (!unit_parse(unit, &style->unit)) {
		return complain(err, "vxstat", SAY_PRINT_UNIT, unit);
	}
	return vxstat_check_options(command, err) ?: fields != NULL ? vxstat_take_fields(fields, style, err) : 0;
}

/* Resets the counters of the group, the names and the types that are given. */
static void vxstat_select_reset(const struct command *command)
{
	const struct stat_choice choice = vxstat_choice(command);
	Vx__Request *request = command_request(command);
	char types[STAT_CLASS_COUNT + 1], flag[32];

	stat_choice_types(&choice, types);
	snprintf(flag, sizeof(flag), STAT_SELECT_FLAG "%s", types[0] != '\0' ? types : STAT_SELECT_ALL);
	while (request->n_flag > 1) { /* a repeated -r must not fill the array */
		free(request->flag[--request->n_flag]);
	}
	request->flag[request->n_flag++] = proto_string(flag);
}

/* Most of a node's report is about plexes and subdisks, which are seldom shown. A name alone may be of any type. */
static void vxstat_select_shown(const struct command *command)
{
	const struct stat_choice choice = vxstat_choice(command);
	Vx__Request *request = command_request(command);
	char types[STAT_CLASS_COUNT + 1], flag[32];

	stat_choice_types(&choice, types);
	snprintf(flag, sizeof(flag), STAT_SHOW_FLAG "%s", types[0] == '\0' && choice.name_count == 0 ? "v" : types);
	request->flag[request->n_flag++] = proto_string(flag);
}

static void vxstat_print(const struct tool_io *io, const struct command *command, const struct stat_style *style,
			 const struct stat_set *set, bool dated)
{
	char text[64];
	time_t now = time(NULL);
	struct tm parts;

	if (command_has(command, "json")) {
		stat_set_json(set, style, io->out);
		return;
	}
	if (dated && localtime_r(&now, &parts) != NULL &&
	    strftime(text, sizeof(text), "%a %d %b %Y %H:%M:%S %Z", &parts) > 0) {
		fprintf(io->out, "%s\n", text);
	}
	stat_set_print(set, style, io->out);
	if (dated) {
		fputs(style->group_lines ? "\n\n" : "\n", io->out); /* one empty line only ends a group */
	}
}

/* One look. before: what the look before saw, becomes what this one saw. */
static int vxstat_look(const struct tool_io *io, const struct command *command, const struct stat_style *style,
		       Vx__Reply **before, bool dated)
{
	const struct stat_choice choice = vxstat_choice(command);
	struct stat_set shown;
	Vx__Reply *reply;
	int exit_code = tool_ask(io, command, &reply);

	if (exit_code == 0 && !command_has(command, "reset")) {
		exit_code = vx_exit_code(stat_set_make(*before, reply, &choice, io->err, &shown));
		if (exit_code == 0) {
			vxstat_print(io, command, style, &shown, dated);
			stat_set_free(&shown);
		}
	}
	proto_free(*before);
	*before = reply;
	return exit_code;
}

static int vxstat_loop(const struct tool_io *io, const struct command *command, struct stat_style *style,
		       uint32_t interval_s, uint32_t count)
{
	Vx__Reply *before = NULL;
	uint64_t asked_ms = clock_ms();
	int exit_code = vxstat_look(io, command, style, &before, interval_s > 0);

	for (uint32_t i = 1; interval_s > 0 && exit_code == 0 && (count == 0 || i < count); i++) {
		if (fflush(io->out) != 0) {
			break;
		}
		sleep(interval_s);
		/* The nodes read their counters at once, but a silent node delays the reply by seconds. */
		style->interval_ms = clock_ms() - asked_ms;
		asked_ms += style->interval_ms;
		if (command_has(command, "per-second")) {
			style->seconds = (uint32_t)(style->interval_ms / 1000) ?: 1;
		}
		exit_code = vxstat_look(io, command, style, &before, true);
	}
	proto_free(before);
	return exit_code;
}

int vxstat_run(const struct tool_io *io, int argc, char **argv)
{
	struct command *command;
	struct stat_style style;
	uint32_t interval_s, count;
	int exit_code;

	if (!tool_begin(io, &vxstat_tool, argc, argv, &command, &exit_code)) {
		return exit_code;
	}
	if (command_has(command, "prometheus")) {
		return tool_end(io, command, metrics_command_run(io, command));
	}
	if (command_has(command, "output")) {
		return tool_end(io, command, complain(io->err, "vxstat", SAY_OPTION_NEEDS, "output", "prometheus"));
	}
	if (command_number(command, "interval", 1, VXSTAT_INTERVAL_MAX_S, 0, io->err,
			   &interval_s) != 0 ||
	    command_number(command, "count", 1, VXSTAT_COUNT_MAX, 0, io->err, &count) != 0) {
		return tool_end(io, command, 2);
	}
	if (count > 0 && interval_s == 0) {
		return tool_end(io, command,
				complain(io->err, "vxstat", SAY_OPTION_NEEDS, "count", "interval"));
	}
	exit_code = vxstat_style(command, &style, io->err);
	if (exit_code != 0) {
		return tool_end(io, command, exit_code);
	}
	if (command_has(command, "reset")) {
		vxstat_select_reset(command);
		interval_s = 0;
	} else {
		vxstat_select_shown(command);
	}
	return tool_end(io, command, vxstat_loop(io, command, &style, interval_s, count));
}
