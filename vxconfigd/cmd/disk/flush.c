// SPDX-License-Identifier: GPL-2.0-or-later
/* vxdisk flush and vxdg flush: a request to this node, then a transaction for each group. */
#include "vxconfigd/cmd/disk/flush.h"

#include <stdlib.h>
#include <string.h>

#include "base/proto.h"
#include "vxconfigd/cmd/cli/requests.h"

static bool flush_is_first_of_group(const Vx__Reply *list, size_t index)
{
	for (size_t i = 0; i < index; i++) {
		if (strcmp(list->disk[i]->group, list->disk[index]->group) == 0) {
			return false;
		}
	}
	return true;
}

/* The restored labels alone may have enabled the group, so only the flush reports a failure. */
static void flush_enable(const struct tool_io *io, const struct command *command,
			 Vx__DiskInfo *listed)
{
	Vx__Request request = request_of_verb(VERB_vxdg_import);
	struct client quiet = io->client;
	char *flag[] = { "f", "s" };

	request.txid = TXID_NEW();
	request.command_line = command_request(command)->command_line;
	request.operand = &listed->group;
	request.n_operand = 1;
	request.flag = flag;
	request.n_flag = listed->host[0] != '\0' ? 1 : 2;
	quiet.caller_tells = true;
	(void)request_send_and_print(&quiet, &request, true, NULL);
}

[[nodiscard]] static int flush_group(const struct tool_io *io, const struct command *command,
				     const Vx__Reply *list, char *group)
{
	Vx__Request request = *command_request(command);

	request.txid = TXID_NEW();
	request.group = group;
	request.operand = NULL;
	request.n_operand = 0;
	for (size_t i = 0; i < list->n_disk; i++) {
		if (list->disk[i]->disk[0] != '\0' && strcmp(list->disk[i]->group, group) == 0) {
			PROTO_ADD(request.operand, request.n_operand, list->disk[i]->disk);
		}
	}

	int exit_code = request_send_and_print(&io->client, &request, true, io->out);

	free(request.operand);
	return exit_code;
}

int flush_run(const struct tool_io *io, const struct command *command)
{
	Vx__Request request = *command_request(command);
	Vx__Reply *list = NULL;

	request.verb = "relabel";

	int exit_code = client_call(&io->client, &request, false, &list);

	if (list == NULL) {
		return exit_code;
	}
	tool_print_lines(list, io->out);
	for (size_t i = 0; i < list->n_disk; i++) {
		if (!flush_is_first_of_group(list, i)) {
			continue;
		}
		if (strcmp(list->disk[i]->status, "disabled") == 0 && command_changes(command)) {
			flush_enable(io, command, list->disk[i]);
		}

		int flushed = flush_group(io, command, list, list->disk[i]->group);

		exit_code = exit_code ?: flushed;
	}
	proto_free(list);
	return exit_code;
}
