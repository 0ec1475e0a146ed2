// SPDX-License-Identifier: GPL-2.0-or-later
/* vxrelayout: watch and steer the relayouts that vxassist has begun. */
#include <string.h>

#include "base/model/plex.h"
#include "base/proto.h"
#include "vxconfigd/cmd/cli/complain.h"
#include "vxconfigd/cmd/cli/requests.h"
#include "vxconfigd/cmd/cli/utilities.h"
#include "vxconfigd/cmd/operation/copy_wait.h"
#include "vxconfigd/cmd/operation/operation.h"
#include "vxconfigd/cmd/print/output.h"
#include "vxconfigd/cmd/volume/relayout_wait.h"
#include "vxconfigd/metadata/record/record.h"
#include "vxconfigd/metadata/volume/relayout.h"

static const struct tool_option vxrelayout_options[] = {
	OPTION_ROW_GROUP,
	OPTION_ROW_DRY_RUN('n'),
	{ 'b', "background", NULL, OPTION_FLAG, "do not wait for the relayout" },
	OPTION_ROW_WORDS("bg, slow[=MS], iosize=SIZE"),
	OPTION_ROW_FORCE,
	OPTION_ROW_TASK_TAG,
	OPTION_ROW_JSON,
	OPTION_ROW_PROGRESS('v'),
	OPTION_ROW_END,
};

static const struct tool_example vxrelayout_examples[] = {
	{ "how far has it come?", "vxrelayout -g data status vol1" },
	{ "go on after vxtask abort, without waiting", "vxrelayout -g data -o bg start vol1" },
	{ "go back to the old layout", "vxrelayout -g data reverse vol1" },
	EXAMPLE_ROW_END,
};

const struct tool vxrelayout_tool = {
	.name = "vxrelayout",
	.purpose = "show, resume or reverse a change of a volume's layout",
	.option = vxrelayout_options,
	.example = vxrelayout_examples,
	.see_also = "vxassist(8), vxtask(8), vxintro(8)",
};

struct progress {
	const char *state;
	unsigned int mirrors, done;
	double percent;
};

/* Returns the part of the volume's present copy that is complete, from 0 to 1. */
static double copy_fraction(const Vx__Reply *tasks, const char *group, const Vx__Vol *vol)
{
	for (size_t i = 0; tasks != NULL && i < tasks->n_node; i++) {
		const Vx__IodReport *report = tasks->node[i]->io;

		for (size_t k = 0; report != NULL && k < report->n_task; k++) {
			const Vx__Task *task = report->task[k];

			if (strcmp(task->group, group) == 0 &&
			    strcmp(task->volume, vol->name) == 0 && task->total > 0) {
				return (double)task->done / (double)task->total;
			}
		}
	}
	return 0;
}

static struct progress progress_of(const Vx__Config *config, const Vx__Vol *vol,
				   const Vx__Reply *tasks)
{
	struct progress progress = { relayout_state(vol), volume_mirror_count(config, vol), 0, 0 };
	const Vx__Plex *target = relayout_target(config, vol);

	for_each_plex_of (plex, config, vol) {
		if (plex_role(plex) == PLEX_IS_MIRROR &&
		    plex_has_geometry(plex, vol->relayout->to)) {
			progress.done += vol->layered ? progress.mirrors : 1;
		}
	}
	const double copied = target != NULL && plex_is_attaching(target)
				      ? copy_fraction(tasks, config->dg->name, vol)
				      : 0;

	progress.percent = 100 * (progress.done + copied) / (progress.mirrors ?: 1);
	return progress;
}

static void geometry_add_json(struct json_object *entry, const char *key,
			      const Vx__Geometry *geometry, unsigned int mirrors)
{
	struct json_object *object = json_add_object(entry, key);

	json_add_text(object, "layout", geometry_word(geometry, mirrors));
	json_add_number(object, "columns", geometry->columns);
	json_add_number(object, "stripe_width", geometry->stripe_width);
}

static void status_add_json(struct json_object *list, const Vx__Vol *vol,
			    const struct progress *progress)
{
	struct json_object *entry = json_entry(list);

	json_add_text(entry, "volume", vol->name);
	json_add_text(entry, "state", progress->state);
	json_add_text(entry, "obstacle", vol->relayout->obstacle);
	json_add_number(entry, "percent", (uint64_t)progress->percent);
	json_add_number(entry, "mirrors", progress->mirrors);
	json_add_number(entry, "mirrors_done", progress->done);
	geometry_add_json(entry, "from", vol->relayout->from, progress->mirrors);
	geometry_add_json(entry, "to", vol->relayout->to, progress->mirrors);
}

static void status_print(const Vx__Vol *vol, const struct progress *progress, FILE *out)
{
	char from[GEOMETRY_TEXT_SIZE], to[GEOMETRY_TEXT_SIZE];

	fprintf(out, "%s: %s --> %s\nRelayout %s, %.2f%% completed.\n", vol->name,
		geometry_text(vol->relayout->from, progress->mirrors, from),
		geometry_text(vol->relayout->to, progress->mirrors, to), progress->state,
		progress->percent);
	if (vol->relayout->obstacle[0] != '\0') {
		fprintf(out, "Reason: %s\n", vol->relayout->obstacle);
	} else if (!volume_is_started(vol)) {
		fputs("Reason: the volume is stopped\n", out);
	}
}

static int status_show(const struct tool_io *io, const struct command *command,
		       const Vx__GroupInfo *group)
{
	const Vx__Config *config = group->config;
	const Vx__Request *request = command_request(command);
	struct json_object *root = command_has(command, "json") ? json_object_new_object() : NULL;
	struct json_object *list = root != NULL ? json_list(root, "relayouts") : NULL;
	Vx__Reply *tasks = NULL;
	int exit_code = copy_wait_tasks(io, request, &tasks);

	for_each_volume (vol, config) {
		if (vol->relayout == NULL ||
		    (request->n_operand > 0 && !request_names(request, vol->name, NULL))) {
			continue;
		}
		const struct progress progress = progress_of(config, vol, tasks);

		if (list != NULL) {
			status_add_json(list, vol, &progress);
		} else {
			status_print(vol, &progress, io->out);
		}
	}
	if (root != NULL) {
		json_print(root, io->out);
	}
	for (size_t i = 0; i < request->n_operand; i++) {
		const Vx__Vol *vol = config_vol(config, request->operand[i]);

		if (vol == NULL) {
			exit_code = complain(io->err, request->tool, MSG_VOLUME_UNKNOWN,
					     request->operand[i], config->dg->name);
		} else if (vol->relayout == NULL) {
			exit_code = complain(io->err, request->tool, MSG_RELAYOUT_NONE, vol->name);
		}
	}
	proto_free(tasks);
	return exit_code;
}

static int relayout_run(const struct tool_io *io, const struct command *command)
{
	if (command_is(command, VERB_vxrelayout_cancel)) {
		return operation_command(io, command);
	}
	return command_verb(command)->changes ? relayout_command(io, command)
					      : command_with_group(io, command, status_show);
}

int vxrelayout_run(const struct tool_io *io, int argc, char **argv)
{
	return tool_main(io, &vxrelayout_tool, argc, argv, relayout_run);
}
