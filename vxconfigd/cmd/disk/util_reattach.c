// SPDX-License-Identifier: GPL-2.0-or-later
/* vxreattach: attach the failed plexes of disks that are accessible again. */
#include <stdlib.h>
#include <string.h>

#include "base/model/volume.h"
#include "base/proto.h"
#include "vxconfigd/cmd/cli/complain.h"
#include "vxconfigd/cmd/cli/requests.h"
#include "vxconfigd/cmd/cli/utilities.h"

static const struct tool_option vxreattach_options[] = {
	OPTION_ROW_GROUP,
	{ 'b', "background", NULL, OPTION_LOCAL,
	  "as in VxVM (the copies always run in the background)" },
	{ 'r', "recover", NULL, OPTION_LOCAL, "as in VxVM (the plexes are always recovered)" },
	{ 'c', "check", NULL, OPTION_LOCAL,
	  "only print the group and name of each disk that can be reattached" },
	OPTION_ROW_DRY_RUN(0),
	OPTION_ROW_PROGRESS('v'),
	OPTION_ROW_END,
};

static const struct tool_example vxreattach_examples[] = {
	{ "attach every mirror and log whose disks are back", "vxreattach" },
	{ "see whether disk d2 would be copied in full", "vxreattach -g data --dry-run d2" },
	EXAMPLE_ROW_END,
};

const struct tool vxreattach_tool = {
	.name = "vxreattach",
	.purpose = "attach the failed plexes of disks that are back",
	.option = vxreattach_options,
	.verbless = true,
	.example = vxreattach_examples,
	.see_also = "vxrecover(8), vxinfo(8), vxha.conf(5), vxintro(8)",
};

struct reattach {
	const struct tool_io *io;
	const struct command *command;
	Vx__Reply *devices, *groups; /* as this node reports them */
};

static bool disk_has_name(const struct reattach *job, const Vx__Dm *dm, const char *name)
{
	for (size_t i = 0; i < job->devices->n_disk; i++) {
		const Vx__DiskInfo *device = job->devices->disk[i];

		if (strcmp(device->diskid, dm->diskid) == 0 && name[0] != '\0' &&
		    (strcmp(device->device, name) == 0 || strcmp(device->path, name) == 0)) {
			return true;
		}
	}
	return strcmp(dm->name, name) == 0;
}

/* Returns true if an operand names the disk, and sets the flags of those operands in found. */
static bool disk_is_named(const struct reattach *job, const Vx__Dm *dm, bool *found)
{
	const Vx__Request *typed = command_request(job->command);
	bool named = false;

	for (size_t i = 0; i < typed->n_operand; i++) {
		if (disk_has_name(job, dm, typed->operand[i])) {
			named = found[i] = true;
		}
	}
	return named;
}

/* Sends one transaction for these disks of the group, or for all its disks if count is 0. */
[[nodiscard]] static int reattach_send(const struct reattach *job, const Vx__Config *config,
				       char **disk, size_t count)
{
	bool check = command_has(job->command, "check");
	Vx__Request request = *command_request(job->command);
	struct client client = job->io->client;
	char *dry_run[] = { "dry-run" };

	request.txid = TXID_NEW();
	request.group = config->dg->name;
	request.operand = disk;
	request.n_operand = count;
	if (check) {
		request.flag = dry_run;
		request.n_flag = 1;
	}
	client.progress |= command_has(job->command, "verbose");
	return request_send_and_print(&client, &request, !check && command_changes(job->command),
				      check ? NULL : job->io->out);
}

static int reattach_group(const struct reattach *job, const Vx__Config *config, bool *found)
{
	char **disk = record_alloc(config->n_dm, sizeof(*disk));
	size_t count = 0;
	int exit_code = 0;

	for_each_disk (dm, config) {
		if (disk_is_named(job, dm, found)) {
			disk[count++] = dm->name;
		}
	}
	if (count > 0 || command_request(job->command)->n_operand == 0) {
		exit_code = reattach_send(job, config, disk, count);
	}
	for (size_t i = 0; i < count && exit_code == 0 && command_has(job->command, "check"); i++) {
		fprintf(job->io->out, "%s %s\n", config->dg->name, disk[i]);
	}
	free((void *)disk);
	return exit_code;
}

static int reattach_all(const struct reattach *job)
{
	const Vx__Request *typed = command_request(job->command);
	bool *found = record_alloc(typed->n_operand, sizeof(*found));
	int exit_code = 0;

	/* A mistyped operand stops the command before it changes anything. */
	for (size_t i = 0; i < job->groups->n_group; i++) {
		for_each_disk (dm, job->groups->group[i]->config) {
			(void)disk_is_named(job, dm, found);
		}
	}
	for (size_t i = 0; i < typed->n_operand; i++) {
		if (!found[i]) {
			exit_code = complain(job->io->err, typed->tool, SAY_REATTACH_UNKNOWN,
					     typed->operand[i]);
		}
	}

	size_t groups = exit_code == 0 ? job->groups->n_group : 0;

	for (size_t i = 0; i < groups; i++) {
		int result = reattach_group(job, job->groups->group[i]->config, found);

		exit_code = exit_code ?: result;
	}
	free(found);
	return exit_code;
}

static int reattach_run(const struct tool_io *io, const struct command *command)
{
	const Vx__Request *typed = command_request(command);
	struct reattach job = { .io = io, .command = command };

	if (command_has(command, "check") && typed->n_operand == 0) {
		return complain(io->err, "vxreattach", SAY_REATTACH_CHECK);
	}
	int exit_code = client_list(&io->client, VERB_vxprint_print, typed->group, &job.groups);

	exit_code =
		exit_code ?: client_list(&io->client, VERB_vxdisk_list, typed->group, &job.devices);
	exit_code = exit_code ?: reattach_all(&job);
	proto_free(job.groups);
	proto_free(job.devices);
	return exit_code;
}

int vxreattach_run(const struct tool_io *io, int argc, char **argv)
{
	return tool_main(io, &vxreattach_tool, argc, argv, reattach_run);
}
