// SPDX-License-Identifier: GPL-2.0-or-later
/* The verbs of vxassist that only print. */
#include "vxconfigd/cmd/volume/assist_listings.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "base/limits.h"
#include "base/model/volume.h"
#include "base/proto.h"
#include "vxconfigd/api/request.h"
#include "vxconfigd/cmd/cli/complain.h"
#include "vxconfigd/cmd/cli/requests.h"
#include "vxconfigd/cmd/cli/usage.h"
#include "vxconfigd/cmd/operation/copy_wait.h"
#include "vxconfigd/cmd/print/output.h"
#include "vxconfigd/cmd/print/print_group.h"

#define SECTORS_PER_MB 2048

/* ---- help ---- */

static const struct {
	const char *name;
	const char *text; /* NULL: the text of --help */
} topics[] = {
	{ "usage", NULL },
	{ "options", NULL },
	{ "attrs", NULL },
	{ "showattrs", "#Attributes:\n"
		       " layout=nomirror,nostripe,span,nocontig,nolog\n"
		       " mirrors=2 columns=0 regionlogs=2 logtype=none\n"
		       " min_columns=2 max_columns=8\n"
		       " stripe_stwid=128\n"
		       " usetype=fsgen init=default\n"
		       " user=root group=root mode=0600 exclusive=on block=off\n"
		       " alloc=\n"
		       " mirror=disk\n" },
	{ "layout", "layout=WORD[,WORD...]:\n"
		    "  concat, stripe               one copy of the data\n"
		    "  mirror, mirror-concat        mirrors, each concatenated\n"
		    "  mirror-stripe                mirrors, each striped\n"
		    "  stripe-mirror, concat-mirror a layered volume with mirrored subvolumes\n"
		    "  log, nolog                   a mirrored volume with or without a log\n"
		    "  nospan, contig               each column on one disk, or in one piece\n" },
	{ "alloc",
	  "Disks follow the other operands, or stand in alloc=WORD[,WORD...]:\n"
	  "  DISK, dm:DISK   use this disk\n"
	  "  enclr:NAME      use the disks with the tag enclosure=NAME\n"
	  "  !WORD           do not use these disks\n"
	  "-o ordered fills the disks in their order. logdisk= chooses those of the logs.\n" },
	{ "mirror", "Two mirrors never share a disk.\n"
		    "  nmirror=NUMBER     so many mirrors\n"
		    "  mirror=enclosure   each mirror in an enclosure of its own\n"
		    "  mirror=TAG         each mirror on disks with another value of that tag\n" },
	{ "space", "vxdg free lists the free space of each disk.\n"
		   "vxassist maxsize and vxassist maxgrow print what fits into it.\n" },
};

int assist_help(const struct tool_io *io, const struct command *command)
{
	const Vx__Request *request = command_request(command);
	const char *name = request->n_operand > 0 ? request->operand[0] : "usage";

	for (size_t i = 0; i < VX_COUNT_OF(topics); i++) {
		if (strcmp(topics[i].name, name) != 0) {
			continue;
		}
		if (topics[i].text != NULL) {
			fputs(topics[i].text, io->out);
		} else {
			usage_print(command_tool(command), io->out);
		}
		return 0;
	}
	return complain(io->err, request->tool, MSG_USAGE,
			"help: the topics are usage, options, attrs, showattrs, layout, alloc, "
			"mirror and space");
}

/* ---- tags ---- */

struct tag_listing {
	const Vx__Request *request;
	const char *wanted; /* list: NAME or NAME=VALUE; listtag: NULL */
	bool *found;	    /* for each operand */
	struct output output;
};

static bool tag_is_wanted(const char *wanted, const Vx__Tag *tag)
{
	size_t length = strlen(tag->name);

	return strncmp(wanted, tag->name, length) == 0 &&
	       (wanted[length] == '\0' ||
		(wanted[length] == '=' && strcmp(wanted + length + 1, tag->value) == 0));
}

static void tag_add(const struct tag_listing *list, const char *group, const Vx__Vol *vol,
		    const Vx__Tag *tag)
{
	struct table *table = list->output.table;

	if (table == NULL) {
		struct json_object *entry = json_entry(list->output.list);

		json_add_text(entry, "volume", vol->name);
		json_add_text(entry, "group", group);
		json_add_text(entry, "name", tag->name);
		json_add_text(entry, "value", tag->value);
		return;
	}
	if (list->wanted != NULL) {
		table_cell(table, "%s", vol->name);
	} else {
		table_cell(table, "v");
		table_cell(table, "%s", vol->name);
		table_cell(table, "%s", group);
		table_cell(table, "%s%s%s", tag->name, tag->value[0] != '\0' ? "=" : "",
			   tag->value);
	}
	table_end_row(table);
}

static void tags_add_volume(const struct tag_listing *list, const char *group, const Vx__Vol *vol)
{
	bool selected = list->request->n_operand == 0 ||
			request_names(list->request, vol->name, list->found);

	for (size_t i = 0; selected && i < vol->n_tag; i++) {
		if (list->wanted == NULL || tag_is_wanted(list->wanted, vol->tag[i])) {
			tag_add(list, group, vol, vol->tag[i]);
		}
	}
}

static void tags_print(const struct command *command, struct tag_listing *list,
		       const Vx__Reply *reply, FILE *out)
{
	static const struct table_column column[] = {
		{ 2, false }, { 15, false }, { 15, false }, { 3, false }
	};
	const Vx__GroupInfo **group = NULL;
	size_t count = print_group_sort(reply, list->request->group, &group);

	list->output =
		output_begin(command_has(command, "json"), "tags", column, VX_COUNT_OF(column),
			     list->wanted == NULL ? "TY NAME DISKGROUP TAG" : NULL);
	for (size_t i = 0; i < count; i++) {
		for_each_volume (vol, group[i]->config) {
			tags_add_volume(list, group[i]->config->dg->name, vol);
		}
	}
	output_end(&list->output, out);
	free((void *)group);
}

int assist_list_tags(const struct tool_io *io, const struct command *command)
{
	const Vx__Request *request = command_request(command);
	struct tag_listing list = { .request = request, .wanted = request_attr(request, "tag") };
	Vx__Reply *reply = NULL;

	if (strcmp(request->verb, "list") == 0 && list.wanted == NULL) {
		return complain(io->err, request->tool, MSG_USAGE,
				"list: name a tag: vxassist list tag=NAME[=VALUE]");
	}

	int exit_code = copy_wait_query(io, request, &reply);

	if (exit_code != 0) {
		return exit_code;
	}
	list.found = record_alloc(request->n_operand, sizeof(*list.found));
	tags_print(command, &list, reply, io->out);
	exit_code = tool_missing(command, list.found, io->err);
	free(list.found);
	proto_free(reply);
	return exit_code;
}

/* ---- sizes ---- */

int assist_show_size(const struct command *command, const Vx__Reply *reply, FILE *out, FILE *)
{
	const Vx__Request *request = command_request(command);
	bool grows = strcmp(request->verb, "maxgrow") == 0;

	tool_print_lines(reply, out);
	if (command_has(command, "json")) {
		struct json_object *object = json_object_new_object();

		json_add_number(object, "max_size", reply->max_size);
		if (grows) {
			json_add_number(object, "max_growth", reply->max_growth);
		}
		json_print(object, out);
		return 0;
	}
	if (command_has(command, "parsable")) {
		fprintf(out, "%" PRIu64 "\n", reply->max_size);
		return 0;
	}
	if (grows) {
		fprintf(out, "Volume %s can be extended by %" PRIu64 " to:", request->operand[0],
			reply->max_growth);
	} else {
		fputs("Maximum volume size:", out);
	}
	fprintf(out, " %" PRIu64 " (%" PRIu64 "Mb)\n", reply->max_size,
		reply->max_size / SECTORS_PER_MB);
	return 0;
}
