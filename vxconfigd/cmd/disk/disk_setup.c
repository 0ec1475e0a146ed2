// SPDX-License-Identifier: GPL-2.0-or-later
/* What vxdisk init, vxdisksetup and vxdiskunsetup have in common. */
#include "vxconfigd/cmd/disk/disk_setup.h"

#include <string.h>

#include "base/proto.h"
#include "base/text.h"
#include "vxconfigd/cmd/cli/complain.h"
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

int disk_setup_run(const struct tool_io *io, struct command *command, const char *verb)
{
	Vx__Request *request = command_request(command);
	int exit_code = setup_check_format(request, io->err);

	proto_string_set(&request->tool, "vxdisk");
	command_verb_set(command, verb);
	exit_code = exit_code ?: device_rename(io, command);
	return exit_code != 0 ? tool_end(io, command, exit_code) : tool_do(io, command, NULL);
}
