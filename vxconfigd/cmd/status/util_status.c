// SPDX-License-Identifier: GPL-2.0-or-later
/* vxstatus: the state of the cluster on one screen, or as JSON. */
#include <unistd.h>

#include "base/timeouts.h"
#include "vxconfigd/cmd/cli/complain.h"
#include "vxconfigd/cmd/cli/utilities.h"
#include "vxconfigd/cmd/print/json.h"
#include "vxconfigd/cmd/status/status_model.h"
#include "vxconfigd/cmd/status/status_screen.h"

#define EXIT_UNKNOWN 3
#define INTERVAL_DEFAULT_S 2
#define SECONDS_MAX 3600
#define CLEAR_SCREEN "\033[H\033[2J"

static const struct tool_option vxstatus_options[] = {
	{ 'a', "all", NULL, OPTION_LOCAL, "list everything, even if it exceeds a screen" },
	{ 'q', "quiet", NULL, OPTION_LOCAL, "only the health and the problems" },
	{ 'w', "watch", NULL, OPTION_LOCAL, "repeat until interrupted" },
	{ 'i', "interval", "SECONDS", OPTION_LOCAL, "the pause of --watch (default: 2)" },
	{ 't', "timeout", "SECONDS", OPTION_LOCAL,
	  "a daemon that is silent so long hangs (default: 3)" },
	OPTION_ROW_JSON,
	OPTION_ROW_END,
};

static const struct tool_example vxstatus_examples[] = {
	{ "is all well, and what is to be done if not?", "vxstatus" },
	{ "as a plugin of Nagios, Icinga or Checkmk", "vxstatus -q" },
	{ "follow a repair", "vxstatus --watch" },
	EXAMPLE_ROW_END,
};

const struct tool vxstatus_tool = {
	.name = "vxstatus",
	.purpose = "show the state of the cluster and what needs attention",
	.option = vxstatus_options,
	.verbless = true,
	.example = vxstatus_examples,
	.see_also = "vxnotify(8), vxstat(8), vxprint(8), vxintro(8)",
};

/* Returns the exit code of a monitoring plugin. */
static int vxstatus_show(const struct command *command, struct status_source *source, FILE *out)
{
	struct json_object *model = status_model(status_source_ask(source, STATUS_PING));
	const struct screen_style style = { command_has(command, "all"),
					    command_has(command, "quiet") };
	int exit_code = status_code(fact_text(model, "health"));
	bool watch = command_has(command, "watch");

	if (!command_has(command, "json")) {
		bool clears = watch && isatty(fileno(out)) == 1;

		fputs(clears ? CLEAR_SCREEN : "", out);
		status_screen_print(model, style, out);
		fputs(watch && !clears ? "\n" : "", out);
	} else if (watch) {
		fprintf(out, "%s\n", json_line(model));
	} else {
		json_print(json_object_get(model), out);
	}
	json_object_put(model);
	return exit_code;
}

int vxstatus_run(const struct tool_io *io, int argc, char **argv)
{
	struct command *command;
	uint32_t interval_s, timeout_s;
	int exit_code;

	if (!tool_begin(io, &vxstatus_tool, argc, argv, &command, &exit_code)) {
		return exit_code != 0 ? EXIT_UNKNOWN : 0;
	}
	if (command_number(command, "interval", 1, SECONDS_MAX, INTERVAL_DEFAULT_S, io->err,
			   &interval_s) != 0 ||
	    command_number(command, "timeout", 1, SECONDS_MAX, VX_STATUS_ANSWER_MS / 1000, io->err,
			   &timeout_s) != 0) {
		return tool_end(io, command, EXIT_UNKNOWN);
	}
	if (command_has(command, "interval") && !command_has(command, "watch")) {
		complain(io->err, vxstatus_tool.name, SAY_OPTION_NEEDS, "interval", "watch");
		return tool_end(io, command, EXIT_UNKNOWN);
	}

	struct status_source *source = status_source_new(timeout_s * 1000);

	exit_code = vxstatus_show(command, source, io->out);
	while (command_has(command, "watch") && fflush(io->out) == 0) {
		sleep(interval_s);
		exit_code = vxstatus_show(command, source, io->out);
	}
	status_source_free(source);
	return tool_end(io, command, 0) != 0 ? EXIT_UNKNOWN : exit_code;
}
