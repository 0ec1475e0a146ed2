// SPDX-License-Identifier: GPL-2.0-or-later
/* vxrecover: make mirrors equal again and start volumes after a failure. */
#include <stdlib.h>
#include <string.h>

#include "base/id.h"
#include "base/proto.h"
#include "vxconfigd/cmd/cli/complain.h"
#include "vxconfigd/cmd/cli/default_group.h"
#include "vxconfigd/cmd/operation/copy_wait.h"
#include "vxconfigd/cmd/operation/operation.h"
#include "vxconfigd/cmd/cli/utilities.h"
#include "vxconfigd/metadata/record/record.h"

static const struct tool_option vxrecover_options[] = {
	OPTION_ROW_GROUP,
	{ 's', "start", NULL, OPTION_FLAG, "start volumes that are not started" },
	{ 'm', "moved", NULL, OPTION_FLAG, "after vxdg split, join or move: the same as -s" },
	{ 'b', "background", NULL, OPTION_FLAG, "do not wait for the copies" },
	{ 'n', "no-recovery", NULL, OPTION_FLAG, "recover nothing (with -s: only start)" },
	{ 'p', "print", NULL, OPTION_FLAG, "only print the volumes that -s would start" },
	{ 'c', "cluster", NULL, OPTION_FLAG, "volumes of shared groups only" },
	OPTION_ROW_WORDS("fmr: copy only changes; nofmr: copy all; bg, slow[=MS], iosize=SIZE"),
	OPTION_ROW_TASK_TAG,
	OPTION_ROW_DRY_RUN(0),
	OPTION_ROW_PROGRESS('v'),
	OPTION_ROW_END,
};

static const struct tool_example vxrecover_examples[] = {
	{ "start every volume of a group and resynchronize mirrors in the background",
	  "vxrecover -g data -sb" },
	{ "recover what is on a disk that came back", "vxrecover -g data d2" },
	{ "only its cable was pulled: copy no more than what was written since",
	  "vxrecover -g data -o fmr d2" },
	EXAMPLE_ROW_END,
};

const struct tool vxrecover_tool = {
	.name = "vxrecover",
	.purpose = "recover and start volumes after a failure",
	.option = vxrecover_options,
	.verbless = true,
	.example = vxrecover_examples,
	.see_also = "vxvol(8), vxplex(8), vxtask(8), vxintro(8)",
};

/* Recovers what the operands name in this group, and marks those operands in found. */
static int recover_group(const struct tool_io *io, const Vx__Request *typed,
			 const Vx__Config *config, bool waits, bool *found)
{
	Vx__Request request = *typed;
	int exit_code = 0;

	request.group = config->dg->name;
	request.operand = (char **)record_alloc(typed->n_operand, sizeof(*request.operand));
	request.n_operand = 0;
	for (size_t i = 0; i < typed->n_operand; i++) {
		if (config_vol(config, typed->operand[i]) != NULL || config_dm(config, typed->operand[i]) != NULL) {
			request.operand[request.n_operand++] = typed->operand[i];
			found[i] = true;
		}
	}
	if (request.n_operand > 0 || typed->n_operand == 0) {
		id_make_txn(request.txid.data);
		exit_code = operation_run(io, &request, waits);
	}
	free((void *)request.operand);
	return exit_code;
}

/* A group that fails does not keep the others from being recovered. */
static int recover_all(const struct tool_io *io, const struct command *command, bool waits)
{
	const Vx__Request *request = command_request(command);
	Vx__Reply *reply = NULL;
	int exit_code = copy_wait_query(io, request, &reply);

	exit_code = exit_code != 0 ? exit_code : default_group_check_names(command, reply, io->err);
	if (exit_code != 0) {
		proto_free(reply);
		return exit_code;
	}

	bool *found = record_alloc(request->n_operand, sizeof(*found));

	for (size_t i = 0; i < reply->n_group; i++) {
		int one = recover_group(io, request, reply->group[i]->config, waits, found);

		exit_code = exit_code != 0 ? exit_code : one;
	}

	int missing = tool_missing(command, found, io->err);

	free(found);
	proto_free(reply);
	return exit_code != 0 ? exit_code : missing;
}

int vxrecover_run(const struct tool_io *io, int argc, char **argv)
{
	struct tool_io verbose_io = *io;
	struct command *command;
	int exit_code;

	if (!tool_begin(io, &vxrecover_tool, argc, argv, &command, &exit_code)) {
		return exit_code;
	}

	Vx__Request *request = command_request(command);
	bool waits = command_waits(command) && !command_has(command, "no-recovery") &&
		     !command_has(command, "print");

	verbose_io.client.progress |= command_has(command, "verbose");
	exit_code = request->group[0] != '\0' ? operation_run(&verbose_io, request, waits)
					      : recover_all(&verbose_io, command, waits);
	return tool_end(io, command, exit_code);
}
