// SPDX-License-Identifier: GPL-2.0-or-later
/* vxmend: the administrator says what the cluster cannot know. */
#include <stdlib.h>
#include <string.h>

#include "base/limits.h"
#include "base/proto.h"
#include "base/text.h"
#include "vxconfigd/cmd/cli/complain.h"
#include "vxconfigd/cmd/cli/utilities.h"
#include "vxconfigd/cmd/operation/copy_wait.h"
#include "vxconfigd/cmd/print/listing.h"

#define UTILITY_FIELDS "all putil putil0 putil1 putil2 tutil tutil0 tutil1 tutil2"

static const struct tool_option vxmend_options[] = {
	OPTION_ROW_GROUP,
	OPTION_ROW_DRY_RUN('n'),
	OPTION_ROW_FORCE,
	OPTION_ROW_WORDS("force: the same as -f"),
	{ 'r', "recursive", NULL, OPTION_LOCAL, "clear: also the records below the named ones" },
	{ 'v', "volumes", NULL, OPTION_LOCAL, "clear: the names are volumes" },
	{ 'p', "plexes", NULL, OPTION_LOCAL, "clear: the names are plexes" },
	{ 's', "subdisks", NULL, OPTION_LOCAL, "clear: the names are subdisks" },
	OPTION_ROW_END,
};

static const struct tool_example vxmend_examples[] = {
	{ "no mirror of a volume is trusted: choose one", "vxmend -g data fix clean vol1-01" },
	{ "the last up-to-date plex is permanently lost: continue with older data", "vxmend -g data -f fix clean vol1-02" },
	EXAMPLE_ROW_END,
};

const struct tool vxmend_tool = {
	.name = "vxmend",
	.purpose = "change the states of plexes",
	.option = vxmend_options,
	.example = vxmend_examples,
	.see_also = "vxvol(8), vxrecover(8), vxplex(8), vxintro(8)",
};

static int clear_check_fields(const char *fields, FILE *err)
{
	for (const char *at = fields;; at++) {
		size_t length = strcspn(at, ",");

		if (text_list_find(UTILITY_FIELDS, at, length) < 0) {
			return complain(err, vxmend_tool.name, MSG_ATTR_UNKNOWN, fields, UTILITY_FIELDS);
		}
		at += length;
		if (*at == '\0') {
			return 0;
		}
	}
}

static int clear_check_names(const struct command *command, const Vx__Config *config, FILE *err)
{
	const Vx__Request *request = command_request(command);
	struct listing_choice choice = { .name = request->operand + 1, .name_count = request->n_operand - 1 };
	bool *found = record_alloc(request->n_operand, sizeof(*found));
	struct listing list;

	choice.classes = (command_has(command, "volumes") ? LISTING_BIT(LISTING_VOL) : 0) |
			 (command_has(command, "plexes") ? LISTING_BIT(LISTING_PLEX) : 0) |
			 (command_has(command, "subdisks") ? LISTING_BIT(LISTING_SD) : 0);
	found[0] = true; /* It names the fields. */
	listing_make(&list, config, &choice, found + 1);

	int exit_code = tool_missing(command, found, err);

	listing_free(&list);
	free(found);
	return exit_code;
}

/* VxVM locks records in these fields, and an interrupted utility leaves them set. vxha leaves no lock. */
static int mend_clear(const struct tool_io *io, const struct command *command)
{
	const Vx__Request *request = command_request(command);
	char typed[VX_WORD_MAX + sizeof("clear ")];
	Vx__Reply *reply = NULL;
	int exit_code = clear_check_fields(request->operand[0], io->err) ?: copy_wait_query(io, request, &reply);

	if (exit_code == 0) {
		exit_code = reply->n_group > 0 ? clear_check_names(command, reply->group[0]->config, io->err)
					       : complain(io->err, request->tool, MSG_GROUP_UNKNOWN, request->group);
	}
	if (exit_code == 0) {
		snprintf(typed, sizeof(typed), "clear %s", request->operand[0]);
		(void)complain(io->err, request->tool, SAY_NO_EFFECT, typed,
			       "records have no utility fields; vxtask list shows what is busy");
	}
	proto_free(reply);
	return exit_code;
}

int vxmend_run(const struct tool_io *io, int argc, char **argv)
{
	struct command *command;
	int exit_code;

	if (!tool_begin(io, &vxmend_tool, argc, argv, &command, &exit_code)) {
		return exit_code;
	}
	return command_is(command, VERB_vxmend_clear) ? tool_end(io, command, mend_clear(io, command))
						      : tool_do(io, command, NULL);
}
