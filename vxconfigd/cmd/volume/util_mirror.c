// SPDX-License-Identifier: GPL-2.0-or-later
/* vxmirror: add a mirror to each unmirrored volume of a disk, or of a disk group. */
#include <stdlib.h>
#include <string.h>

#include "base/model/plex.h"
#include "base/proto.h"
#include "vxconfigd/cmd/cli/complain.h"
#include "vxconfigd/cmd/cli/requests.h"
#include "vxconfigd/cmd/cli/utilities.h"
#include "vxconfigd/cmd/operation/copy_wait.h"
#include "vxconfigd/cmd/operation/operation.h"
#include "vxconfigd/metadata/record/record.h"

static const struct tool_option vxmirror_options[] = {
	OPTION_ROW_GROUP,
	OPTION_ROW_DRY_RUN('n'),
	{ 'a', "all", NULL, OPTION_LOCAL, "all volumes of the group; each operand is a NEW-DISK" },
	{ 'b', "background", NULL, OPTION_FLAG, "do not wait for the copies" },
	{ 'd', "default", "yes|no", OPTION_LOCAL,
	  "only no: a new volume is mirrored if its command says so" },
	{ 'D', "show-default", NULL, OPTION_LOCAL,
	  "print whether new volumes are mirrored by default" },
	OPTION_ROW_WORDS("slow[=MS], iosize=SIZE: throttle the copies"),
	OPTION_ROW_TASK_TAG,
	OPTION_ROW_PROGRESS('v'),
	OPTION_ROW_END,
};

static const struct tool_example vxmirror_examples[] = {
	{ "mirror the volumes of d1 onto d2", "vxmirror -g data d1 d2" },
	{ "mirror every volume that has no mirror", "vxmirror -g data -a" },
	EXAMPLE_ROW_END,
};

const struct tool vxmirror_tool = {
	.name = "vxmirror",
	.purpose = "mirror the volumes of a disk or of a disk group",
	.option = vxmirror_options,
	.verbless = true,
	.example = vxmirror_examples,
	.see_also = "vxassist(8), vxevac(8), vxtask(8), vxintro(8)",
};

/*
 * Returns true if the volume has one mirror, with a subdisk on that disk (NULL: on any). A layered
 * volume has no subdisks, so its subvolumes are judged one by one.
 */
static bool volume_needs_mirror(const Vx__Config *config, const Vx__Vol *vol, const Vx__Dm *dm)
{
	if (volume_plexes(config, vol).mirrors != 1) {
		return false;
	}
	for_each_plex_of (plex, config, vol) {
		for_each_subdisk_of (sd, config, plex) {
			if (plex_role(plex) == PLEX_IS_MIRROR &&
			    (dm == NULL || sd->dm_rid == dm->rid)) {
				return true;
			}
		}
	}
	return false;
}

/* Has vxassist add the mirror. The audit trail shows what was typed. */
static int volume_mirror(const struct tool_io *io, const struct command *command, char *volume)
{
	const Vx__Request *typed = command_request(command);
	size_t first_new = command_has(command, "all") ? 0 : 1;
	Vx__Request request = *typed;

	request.tool = "vxassist";
	request.n_operand = 1 + typed->n_operand - first_new;
	request.operand = record_alloc(request.n_operand, sizeof(*request.operand));
	request.operand[0] = volume;
	for (size_t i = 1; i < request.n_operand; i++) {
		request.operand[i] = typed->operand[first_new + i - 1];
	}
	request.txid = TXID_NEW();

	int exit_code = operation_run(
		io, &request, command_changes(command) && !command_has(command, "background"));

	free(request.operand);
	return exit_code;
}

/* A volume that is refused does not keep the others from their mirrors. */
static int volumes_mirror(const struct tool_io *io, const struct command *command,
			  const Vx__GroupInfo *group)
{
	const Vx__Config *config = group->config;
	const Vx__Request *typed = command_request(command);
	const char *disk = command_has(command, "all") ? NULL : typed->operand[0];
	const Vx__Dm *dm = disk != NULL ? config_dm(config, disk) : NULL;
	size_t count = 0;
	int exit_code = 0;

	if (disk != NULL && dm == NULL) {
		return complain(io->err, typed->tool, MSG_DISK_MEDIA_UNKNOWN, disk, typed->group);
	}
	for_each_volume (vol, config) {
		if (!volume_reclaims(vol) && volume_needs_mirror(config, vol, dm)) {
			int result = volume_mirror(io, command, vol->name);

			exit_code = exit_code ?: result;
			count++;
		}
	}
	if (count == 0) {
		complain(io->err, typed->tool, SAY_MIRROR_NOTHING,
			 disk != NULL ? "Disk" : "Disk group", disk != NULL ? disk : typed->group);
	}
	return exit_code;
}

static int mirror_run(const struct tool_io *io, const struct command *command)
{
	const Vx__Request *typed = command_request(command);
	const char *by_default = command_argument(command, "default");
	bool shows_default = command_has(command, "show-default");

	if (by_default != NULL && strcmp(by_default, "no") != 0) {
		return complain(io->err, typed->tool, SAY_ASSIST_LACKS, "-d", "defaults file",
				"give vxassist make the attribute layout=mirror");
	}
	if (shows_default) {
		fputs("no\n", io->out);
	}
	if (typed->n_operand == 0 && !command_has(command, "all")) {
		return by_default != NULL || shows_default
			       ? 0
			       : complain(io->err, typed->tool, MSG_USAGE,
					  "name the disk whose volumes are to be mirrored, or give "
					  "-a");
	}
	return command_with_group(io, command, volumes_mirror);
}

int vxmirror_run(const struct tool_io *io, int argc, char **argv)
{
	return tool_main(io, &vxmirror_tool, argc, argv, mirror_run);
}
