// SPDX-License-Identifier: GPL-2.0-or-later
/* vxprint: show the records of disk groups. */
#include <stdlib.h>
#include <string.h>

#include "base/errors.h"
#include "base/proto.h"
#include "vxconfigd/cmd/cli/complain.h"
#include "vxconfigd/cmd/print/json.h"
#include "vxconfigd/cmd/print/no_device.h"
#include "vxconfigd/cmd/records/open_volumes.h"
#include "vxconfigd/cmd/records/pattern.h"
#include "vxconfigd/cmd/print/print_group.h"
#include "vxconfigd/cmd/records/print_listing.h"
#include "vxconfigd/cmd/print/unit.h"
#include "vxconfigd/cmd/cli/utilities.h"

static const struct tool_option vxprint_options[] = {
	OPTION_ROW_GROUP,
	{ 'A', "all-groups", NULL, OPTION_LOCAL, "all imported disk groups, even if there is a default group" },
	{ 'e', "pattern", "PATTERN", OPTION_LOCAL, "only records that match, as in 'v_len > 1g'" },
	{ 'h', "hierarchy", NULL, OPTION_LOCAL, "show each record with the records that belong to it" },
	{ 'r', "layers", NULL, OPTION_LOCAL, "as -h, with the subvolumes inside their layered volume" },
	{ 'L', "layers-apart", NULL, OPTION_LOCAL, "as -h, with each subvolume by itself, even with -r" },
	{ 'f', "plain", NULL, OPTION_LOCAL,
	  "one line a record, in the same columns for all types (the default)" },
	{ 't', "typed", NULL, OPTION_LOCAL, "one line a record, with separate columns for each record type" },
	{ 'l', "long", NULL, OPTION_LOCAL, "everything about each record" },
	{ 'm', "description", NULL, OPTION_LOCAL, "a description that vxmake -d reads" },
	{ 'a', "attributes", NULL, OPTION_LOCAL, "the description of each record in one line" },
	{ 'n', "names", NULL, OPTION_LOCAL, "only the names" },
	{ 'F', "format", "FORMAT", OPTION_MANY, "one line a record, as in '%name %{len:12}' or 'sd:%device'" },
	{ 'S', "summary", NULL, OPTION_LOCAL, "count the records" },
	{ 'u', "unit", "UNIT", OPTION_LOCAL, "lengths in s, k, m, g, t, p, e, or h: the one that fits" },
	{ 'G', "groups", NULL, OPTION_LOCAL, "disk group records" },
	{ 'd', "disks", NULL, OPTION_LOCAL, "disk media records" },
	{ 'v', "volumes", NULL, OPTION_LOCAL, "volumes" },
	{ 'p', "plexes", NULL, OPTION_LOCAL, "plexes" },
	{ 's', "subdisks", NULL, OPTION_LOCAL, "subdisks" },
	OPTION_ROW_QUIET,
	{ 'Q', "no-group", NULL, OPTION_LOCAL, "no line that names the disk group" },
	OPTION_ROW_JSON,
	OPTION_ROW_END,
};

static const struct tool_example vxprint_examples[] = {
	{ "the whole configuration; the same on every node", "vxprint -ht" },
	{ "one volume with its plexes and subdisks", "vxprint -g data -ht vol1" },
	{ "names of all volumes, for a script", "vxprint -g data -vn" },
	{ "the volumes on disk d1, with their sizes",
	  "vxprint -g data -u h -F '%name %len' -e 'v_plex.pl_sd.sd_disk == \"d1\"'" },
	{ "save what vxmake needs to make a volume again", "vxprint -g data -hm vol1 >vol1.desc" },
	EXAMPLE_ROW_END,
};

const struct tool vxprint_tool = {
	.name = "vxprint",
	.purpose = "show the records of disk groups",
	.option = vxprint_options,
	.verbless = true,
	.example = vxprint_examples,
	.see_also = "vxdg(8), vxinfo(8), vxintro(8)",
};

/* What the options ask for. */
struct vxprint {
	const struct command *command;
	struct listing_choice choice;
	struct listing_style style;
	struct pattern *pattern;
	struct format **format;
	size_t format_count;
	Vx__Ipc *opens;
	char unit;
	bool group_line;
};

static unsigned int vxprint_classes(const struct command *command)
{
	static const struct {
		const char *option;
		enum listing_class class;
	} map[] = {
		{ "groups", LISTING_DG },   { "disks", LISTING_DM },	{ "volumes", LISTING_VOL },
		{ "plexes", LISTING_PLEX }, { "subdisks", LISTING_SD },
	};
	unsigned int classes = 0;

	for (size_t i = 0; i < VX_COUNT_OF(map); i++) {
		if (command_has(command, map[i].option)) {
			classes |= LISTING_BIT(map[i].class);
		}
	}
	if (classes == 0 && command_has(command, "pattern")) {
		return LISTING_BIT(LISTING_VOL) | LISTING_BIT(LISTING_PLEX) | LISTING_BIT(LISTING_SD);
	}
	return classes;
}

static enum listing_form vxprint_form(const struct command *command)
{
	static const struct {
		const char *option;
		enum listing_form form;
	} precedence[] = {
		{ "description", FORM_DESCRIPTION }, { "attributes", FORM_ATTRIBUTES }, { "long", FORM_LONG },
		{ "names", FORM_NAMES },	     { "typed", FORM_TYPED },
	};

	for (size_t i = 0; i < VX_COUNT_OF(precedence); i++) {
		if (command_has(command, precedence[i].option)) {
			return precedence[i].form;
		}
	}
	return FORM_PLAIN;
}

static int vxprint_check_conflicts(const struct command *command, FILE *err)
{
	static const struct {
		const char *option, *shown, *others_shown, *other[14];
	} conflicts[] = {
		{ "json", "--json", "-a, -F, -m, -n or -u", { "attributes", "format", "description", "names", "unit" } },
		{ "description", "-m, which vxmake reads,", "-u", { "unit" } },
		{ "attributes", "-a", "-u", { "unit" } },
		{ "summary", "-S", "options that select records or a format",
		  { "pattern", "format", "typed", "long", "description", "attributes", "names", "groups", "disks",
		    "volumes", "plexes", "subdisks" } },
	};

	for (size_t i = 0; i < VX_COUNT_OF(conflicts); i++) {
		for (const char *const *other = conflicts[i].other; *other != NULL; other++) {
			if (command_has(command, conflicts[i].option) && command_has(command, *other)) {
				return complain(err, "vxprint", SAY_PRINT_CONFLICT, conflicts[i].shown,
						conflicts[i].others_shown);
			}
		}
	}
	if (command_has(command, "summary") && command_request(command)->n_operand > 0) {
		return complain(err, "vxprint", SAY_PRINT_CONFLICT, "-S", "names (-g selects a disk group)");
	}
	return 0;
}

static bool vxprint_filter(const void *ctx, const struct listing *list, const struct listing_item *item)
{
	return pattern_matches(ctx, list, item);
}

/* Parses the arguments of -u, -e and -F. A later format overrides an earlier one. Returns 0 or an exit code. */
static int vxprint_parse(struct vxprint *job, FILE *err)
{
	const char *unit = command_argument(job->command, "unit");
	const char *text = command_argument(job->command, "pattern");
	struct syntax_error error;
	struct format *format;

	if (!unit_parse(unit, &job->unit)) {
		return complain(err, "vxprint", SAY_PRINT_UNIT, unit);
	}
	if (text != NULL && pattern_parse(text, job->choice.classes, &job->pattern, &error) != 0) {
		return complain(err, "vxprint", SAY_PRINT_SYNTAX, 'e', text, error.position, error.reason);
	}
	job->choice.filter = job->pattern != NULL ? vxprint_filter : NULL;
	job->choice.filter_ctx = job->pattern;
	while ((text = command_argument_at(job->command, "format", job->format_count)) != NULL) {
		if (format_parse(text, &format, &error) != 0) {
			return complain(err, "vxprint", SAY_PRINT_SYNTAX, 'F', text, error.position, error.reason);
		}
		PROTO_ADD(job->format, job->format_count, format);
		for (int class = 0; class < LISTING_CLASS_COUNT; class ++) {
			if ((format_classes(format) & LISTING_BIT(class)) != 0) {
				job->style.format[class] = format;
			}
		}
	}
	return 0;
}

static void vxprint_choose(struct vxprint *job)
{
	const struct command *command = job->command;
	const Vx__Request *request = command_request(command);
	enum listing_form form = vxprint_form(command);
	bool formatted = command_has(command, "format"), json = command_has(command, "json");
	struct listing_choice *choice = &job->choice;
	bool implied;

	choice->classes = vxprint_classes(command);
	choice->name = request->operand;
	choice->name_count = request->n_operand;
	choice->by_class = !json && form != FORM_DESCRIPTION;
	choice->nest = command_has(command, "layers") && !command_has(command, "layers-apart");
	implied = choice->by_class ? form == FORM_PLAIN && !formatted : request->n_operand == 0 && form != FORM_LONG;
	choice->hierarchy = command_has(command, "hierarchy") || command_has(command, "layers") ||
			    command_has(command, "layers-apart") || (implied && choice->classes == 0);
	job->style.form = form;
	job->style.header = !command_has(command, "quiet");
	job->style.all_headers = choice->classes == 0 && request->n_operand == 0;
	job->group_line = job->style.header && !command_has(command, "no-group") &&
			  (request->group[0] == '\0' || command_has(command, "all-groups"));
}

static void vxprint_group_json(struct json_object *groups, const struct listing *list)
{
	struct json_object *entry = json_entry(groups);
	struct json_object *records;

	json_add_text(entry, "group", list->config->dg->name);
	records = json_list(entry, "records");
	for (size_t i = 0; i < list->count; i++) {
		struct json_object *record = json_entry(records);

		json_record(record, list->config, &list->item[i]);
		if (list->item[i].class != LISTING_DG) {
			json_add_bool(record, "nodevice", no_device(list, &list->item[i]));
		}
	}
}

static void vxprint_group(const struct vxprint *job, const struct listing *list, bool first, FILE *out)
{
	if (!first) {
		fputc('\n', out);
	}
	if (job->group_line) {
		fprintf(out, "%sDisk group: %s\n\n", job->style.form == FORM_DESCRIPTION ? "# " : "",
			list->config->dg->name);
	}
	if (command_has(job->command, "summary")) {
		print_listing_summary(list->config, job->style.header, out);
	} else {
		print_listing(list, &job->style, out);
	}
}

/* VxVM tells by its exit status that the group of "vxprint -g GROUP -v" has no volumes. */
static bool vxprint_lacks_volumes(const struct vxprint *job, const struct listing *list)
{
	return list->count == 0 && command_has(job->command, "volumes") &&
	       command_has(job->command, "group") && job->pattern == NULL && job->choice.name_count == 0;
}

static int vxprint_show(struct vxprint *job, const Vx__Reply *reply, FILE *out, FILE *err)
{
	const struct command *command = job->command;
	const Vx__Request *request = command_request(command);
	bool *found = record_alloc(request->n_operand, sizeof(*found));
	bool json = command_has(command, "json"), first = true;
	struct json_object *root = json ? json_object_new_object() : NULL;
	struct json_object *groups = json ? json_list(root, "groups") : NULL;
	const Vx__GroupInfo **group;
	size_t count = print_group_sort(reply, request->group, &group);
	int exit_code = 0;

	for (size_t i = 0; i < count; i++) {
		struct listing list;

		job->choice.missing_disk = group[i]->missing_disk;
		job->choice.missing_disk_count = group[i]->n_missing_disk;
		job->choice.opens = job->opens;
		listing_make(&list, group[i]->config, &job->choice, found);
		list.unit = job->unit;
		if (json && command_has(command, "summary")) {
			print_listing_summary_json(list.config, json_entry(groups));
		} else if (json) {
			vxprint_group_json(groups, &list);
		} else if (vxprint_lacks_volumes(job, &list)) {
			exit_code = complain(err, "vxprint", SAY_PRINT_NO_VOLUMES, list.config->dg->name);
		} else if (list.count > 0 || (request->n_operand == 0 && job->pattern == NULL)) {
			vxprint_group(job, &list, first, out);
			first = false;
		}
		listing_free(&list);
	}
	if (json) {
		json_print(root, out);
	}
	exit_code = tool_missing(command, found, err) ?: exit_code;
	free(found);
	free(group);
	return exit_code;
}

/* Only the field devopen needs vxiod, so nothing else waits for it. Without vxiod nothing is open. */
static int vxprint_ask_opens(struct vxprint *job, FILE *err)
{
	const char *pattern = command_argument(job->command, "pattern");
	bool wanted = pattern != NULL && strstr(pattern, "devopen") != NULL;
	int error;

	for (size_t i = 0; i < job->format_count; i++) {
		wanted |= strstr(command_argument_at(job->command, "format", i), "devopen") != NULL;
	}
	error = wanted ? open_volumes_ask(&job->opens) : 0;
	return error != 0 && error != -VX_E_NODAEMON ? complain(err, "vxprint", SAY_PRINT_OPENS, vx_strerror(error)) : 0;
}

static int vxprint_ask(struct vxprint *job, const struct tool_io *io)
{
	Vx__Reply *reply;
	int exit_code;

	exit_code = tool_ask(io, job->command, &reply);
	if (exit_code == 0 && reply != NULL) {
		exit_code = vxprint_show(job, reply, io->out, io->err);
	}
	proto_free(reply);
	return exit_code;
}

int vxprint_run(const struct tool_io *io, int argc, char **argv)
{
	struct vxprint job = { 0 };
	struct command *command;
	int exit_code;

	if (!tool_begin(io, &vxprint_tool, argc, argv, &command, &exit_code)) {
		return exit_code;
	}
	job.command = command;
	vxprint_choose(&job);
	exit_code = vxprint_check_conflicts(command, io->err) ?: vxprint_parse(&job, io->err) ?:
		    vxprint_ask_opens(&job, io->err) ?: vxprint_ask(&job, io);
	proto_free(job.opens);
	for (size_t i = 0; i < job.format_count; i++) {
		format_free(job.format[i]);
	}
	free(job.format);
	pattern_free(job.pattern);
	return tool_end(io, command, exit_code);
}
