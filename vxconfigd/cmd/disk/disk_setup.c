// SPDX-License-Identifier: GPL-2.0-or-later
/* What vxdisk init, vxdisksetup and vxdiskunsetup have in common. */
#include "vxconfigd/cmd/disk/disk_setup.h"

#include <stdlib.h>
#include <string.h>

#include "base/proto.h"
#include "base/text.h"
#include "vxconfigd/cmd/cli/complain.h"
#include "vxconfigd/cmd/cli/requests.h"
#include "vxconfigd/cmd/disk/device_names.h"

/* vxha has one format, which serves wherever one of VxVM's formats for data disks would. */
static int setup_check_format(const Vx__Request *request, FILE *err)
{
	for (size_t i = 0; i < request->n_attr; i++) {
		const Vx__Attr *attr = request->attr[i];

		if (strcmp(attr->key, "privlen") != 0 &&
		    !text_list_has("auto cdsdisk sliced simple", attr->value)) {
			return complain(
				err, request->tool, MSG_ATTR_INVALID, attr->key, attr->value,
				"auto, cdsdisk, sliced or simple, which all give one format");
		}
	}
	return 0;
}

/* As in InfoScale, the last word of vxdisksetup may be "export". */
static bool setup_take_export(const struct command *command)
{
	Vx__Request *request = command_request(command);

	if (!command_is(command, VERB_vxdisksetup_setup) || request->n_operand < 2 ||
	    strcmp(request->operand[request->n_operand - 1], "export") != 0) {
		return false;
	}
	free(request->operand[--request->n_operand]);
	return true;
}

static int setup_export(const struct tool_io *io, const struct command *command)
{
	const Vx__Request *setup = command_request(command);
	Vx__Request request = request_of_verb(VERB_vxdisk_export);
	Vx__Reply *list = NULL;

	if (command_has(command, "dry-run")) {
		return 0;
	}
	request.txid = TXID_NEW();
	request.command_line = setup->command_line;
	request.operand = setup->operand;
	request.n_operand = setup->n_operand;

	const int exit_code = request_send_and_print(&io->client, &request, false, io->out)
				      ?: client_list(&io->client, VERB_vxdisk_list, "", &list);

	for (size_t i = 0; exit_code == 0 && i < request.n_operand; i++) {
		const Vx__DiskInfo *disk = device_find(list, request.operand[i]);

		if (disk != NULL) {
			fprintf(io->out, "The disk is exported as %s_%s.\n", disk->exported_by,
				disk->device);
		}
	}
	proto_free(list);
	return exit_code;
}

int disk_setup_run(const struct tool_io *io, struct command *command, const char *verb)
{
	Vx__Request *request = command_request(command);
	const bool exports = setup_take_export(command);
	int exit_code = setup_check_format(request, io->err);

	proto_string_set(&request->tool, "vxdisk");
	command_verb_set(command, verb);
	exit_code = exit_code ?: device_rename(io, command);
	exit_code = exit_code ?: request_send_and_print(&io->client, request, false, io->out);
	return tool_end(io, command,
			exit_code == 0 && exports ? setup_export(io, command) : exit_code);
}
