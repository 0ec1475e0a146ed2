// SPDX-License-Identifier: GPL-2.0-or-later
/* A command without -g gets the group of its object, and help shows the letters of both levels. */
#include <stdlib.h>
#include <string.h>

#include "base/limits.h"
#include "base/text.h"
#include "tests/unit/lib/suite.h"
#include "vxconfigd/cmd/cli/default_group.h"
#include "vxconfigd/cmd/cli/qualified_name.h"
#include "vxconfigd/cmd/cli/usage.h"
#include "vxconfigd/cmd/cli/utilities.h"

#define WORDS_MAX 8

/* A group with one disk and three volumes. */
struct scene_group {
	Vx__GroupInfo info;
	Vx__Config config;
	Vx__Dg dg;
	Vx__Dm dm, *dms[1];
	Vx__Vol vol[3], *vols[3];
};

static void scene_fill(struct scene_group *group, char *name, char *disk, char *const volume[3])
{
	vx__group_info__init(&group->info);
	vx__config__init(&group->config);
	vx__dg__init(&group->dg);
	vx__dm__init(&group->dm);
	group->info.config = &group->config;
	group->config.dg = &group->dg;
	group->dg.name = name;
	group->dm.name = disk;
	group->dms[0] = &group->dm;
	group->config.dm = group->dms;
	group->config.n_dm = 1;
	for (size_t i = 0; i < 3; i++) {
		vx__vol__init(&group->vol[i]);
		group->vol[i].name = volume[i];
		group->vols[i] = &group->vol[i];
	}
	group->config.vol = group->vols;
	group->config.n_vol = 3;
}

static const struct {
	const struct tool *tool;
	const char *line;
	const char *group;   /* "": refused */
	const char *message; /* part of the refusal */
	bool second_is_unknown;
} cases[] = {
	{ &vxvol_tool, "vxvol stop one", "dg1", "", false },
	{ &vxvol_tool, "vxvol stop both", "", "-g: dg1, dg2", false },
	{ &vxvol_tool, "vxvol stop both one", "", "ambiguous", false },
	{ &vxvol_tool, "vxvol stop nosuch", "", "no disk group given", false },
	{ &vxvol_tool, "vxvol stop one", "", "dg1, dg2 (disabled)", true },
	{ &vxassist_tool, "vxassist remove volume one", "dg1", "", false },
	{ &vxassist_tool, "vxassist remove volume both", "", "ambiguous", false },
	{ &vxassist_tool, "vxassist growto both 30m", "", "ambiguous", false },
	{ &vxassist_tool, "vxassist make one 30m", "", "no disk group given", false },
	{ &vxassist_tool, "vxassist make one 1m !sdc", "dg2", "", false },
	{ &vxdg_tool, "vxdg adddisk sdb", "", "no disk group given", false },
	{ &vxdg_tool, "vxdg -k adddisk sdb=sdc", "dg1", "", false },
	{ &vxdg_tool, "vxdg rmdisk sdc", "dg2", "", false },
};

/* Returns the group and the words of the request, separated by blanks. */
static const char *parsed(const struct tool *tool, const char *typed, char out[VX_REASON_MAX])
{
	char *line = strdup(typed), *argv[WORDS_MAX + 1] = { NULL };
	struct command *command = NULL;
	int argc = 0, exit_code = 0;

	for (char *word = strtok(line, " "); word != NULL; word = strtok(NULL, " ")) {
		argv[argc++] = word;
	}
	ck_assert_int_eq(command_parse(tool, argc, argv, stderr, &command, &exit_code), 0);

	const Vx__Request *request = command_request(command);

	snprintf(out, VX_REASON_MAX, "%s:", request->group);
	for (size_t i = 0; i < request->n_operand; i++) {
		text_append(out, VX_REASON_MAX, " %s", request->operand[i]);
	}
	for (size_t i = 0; i < request->n_attr; i++) {
		text_append(out, VX_REASON_MAX, " %s=%s", request->attr[i]->key,
			    request->attr[i]->value);
	}
	command_free(command);
	free(line);
	return out;
}

static const struct {
	const struct tool *tool;
	const char *line, *meant;
} qualified[] = {
	{ &vxresize_tool, "vxresize data/db +1g", "data: db +1g" },
	{ &vxassist_tool, "vxassist -g data move data/db !data/d1", "data: db !d1" },
	{ &vxvol_tool, "vxvol stop data/db other/db", "data: db other/db" },
	{ &vxvol_tool, "vxvol -g data stop other/db", "data: other/db" },
	{ &vxvol_tool, "vxvol stop /dev/vx/dsk/data/db", ": /dev/vx/dsk/data/db" },
	{ &vxedit_tool, "vxedit set comment=a/b data/db", "data: db comment=a/b" },
	{ &vxsnap_tool, "vxsnap make source=data/db/newvol=s", "data: source=db/newvol=s" },
	{ &vxsnap_tool, "vxsnap make source=db/newvol=s", ": source=db/newvol=s" },
	{ &vxsnap_tool, "vxsnap restore data/db source=data/s", "data: db source=s" },
	{ &vxbackup_tool, "vxbackup make data/db data/db", "data: data/db db" },
	{ &vxbackup_tool, "vxbackup restore old/db data/db=new", "data: old/db db=new" },
	{ &vxdg_tool, "vxdg -g mapper adddisk mapper/lun1", "mapper: mapper/lun1" },
	{ &vxdisk_tool, "vxdisk resize mapper/lun1", ": mapper/lun1" },
};

START_LOOP_TEST(test_a_name_may_have_its_group, 0, VX_COUNT_OF(qualified))
{
	char text[VX_REASON_MAX];

	ck_assert_str_eq(parsed(qualified[_i].tool, qualified[_i].line, text), qualified[_i].meant);
}
END_TEST

/* A path in the help of a new verb needs a word that qualified_name.c knows. */
START_LOOP_TEST(test_each_volume_may_have_its_group, 0, VERB_COUNT)
{
	const struct verb *verb = &verb_table[_i];
	Vx__Request request = VX__REQUEST__INIT;
	char word[] = "data/db";

	if (verb->group == GROUP_UNUSED || verb->operands == NULL) {
		return;
	}
	ck_assert_ptr_null(strstr(verb->operands, "FILE"));
	ck_assert_ptr_null(strstr(verb->operands, "PATH"));
	if (strstr(verb->operands, "VOLUME") != NULL ||
	    strstr(verb->operands, "SNAPSHOT") != NULL) {
		request.n_operand = 1;
		qualified_name_split(verb, &request, word);
		ck_assert_str_eq(word, "db");
		ck_assert_str_eq(request.group, "data");
		free(request.group);
	}
}
END_TEST

START_LOOP_TEST(test_group_of_the_object, 0, VX_COUNT_OF(cases))
{
	struct scene_group group[2];
	Vx__GroupInfo *infos[] = { &group[0].info, &group[1].info };
	Vx__Reply reply = VX__REPLY__INIT;
	char *line = strdup(cases[_i].line), *argv[WORDS_MAX + 1] = { NULL }, *said = NULL;
	struct command *command;
	int argc = 0, exit_code = 0;
	size_t size;
	FILE *err = open_memstream(&said, &size);

	scene_fill(&group[0], "dg1", "sdb", (char *[]){ "both", "one", "other" });
	scene_fill(&group[1], "dg2", "sdc", (char *[]){ "both", "volume", "30m" });
	if (cases[_i].second_is_unknown) {
		group[1].config.n_dm = group[1].config.n_vol = 0;
	}
	reply.group = infos;
	reply.n_group = 2;
	for (char *word = strtok(line, " "); word != NULL; word = strtok(NULL, " ")) {
		argv[argc++] = word;
	}
	ck_assert_int_eq(command_parse(cases[_i].tool, argc, argv, err, &command, &exit_code), 0);
	exit_code = default_group_find(command, &reply, err);
	fclose(err);
	ck_assert_int_eq(exit_code, cases[_i].group[0] == '\0' ? 1 : 0);
	ck_assert_str_eq(command_request(command)->group, cases[_i].group);
	ck_assert_ptr_nonnull(strstr(said, cases[_i].message));
	command_free(command);
	free(said);
	free(line);
}
END_TEST
