// SPDX-License-Identifier: GPL-2.0-or-later
/* V69: no node gains the page cache of /dev/vx/dsk unasked. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/conf/conf_level.h"
#include "base/limits.h"
#include "base/paths.h"
#include "tests/unit/lib/suite.h"
#include "tests/unit/lib/temp.h"

static void file_write(const char *name, const char *text)
{
	FILE *file = fopen(name, "we");

	ck_assert_ptr_nonnull(file);
	fputs(text, file);
	ck_assert_int_eq(fclose(file), 0);
}

static enum conf_level start_with(const char *text)
{
	char reason[VX_REASON_MAX] = "";
	struct conf *conf;

	file_write("vxha.conf", text);
	ck_assert_int_eq(conf_read(NULL, &conf, reason), 0);
	conf_level_note_new();

	const enum conf_level level = conf_level_judge(conf, reason);

	ck_assert((level == CONF_LEVEL_REFUSED) == (strstr(reason, "compat = 2") != NULL));
	conf_free(conf);
	return level;
}

static const struct {
	const char *earlier_file, *text;
	enum conf_level first, later; /* later: with state, and without the key */
} starts[] = {
	{ NULL, "", CONF_LEVEL_NEW, CONF_LEVEL_NEW },
	{ NULL, "compat = 1", CONF_LEVEL_REFUSED, CONF_LEVEL_NEW },
	{ NULL, "compat = 2", CONF_LEVEL_CONFIRMED, CONF_LEVEL_CONFIRMED },
	{ PATH_NODE_STATE, "", CONF_LEVEL_REFUSED, CONF_LEVEL_REFUSED },
	{ PATH_GROUP_MEMORY, "", CONF_LEVEL_REFUSED, CONF_LEVEL_REFUSED },
	{ PATH_GROUP_MEMORY, "compat = 1", CONF_LEVEL_REFUSED, CONF_LEVEL_REFUSED },
	{ PATH_GROUP_MEMORY, "compat = 2", CONF_LEVEL_CONFIRMED, CONF_LEVEL_CONFIRMED },
	/* The package has read only the standard file. */
	{ "level-2.package", "", CONF_LEVEL_NEW, CONF_LEVEL_NEW },
};

START_LOOP_TEST(a_start_is_judged_by_the_key_and_the_state, 0, VX_COUNT_OF(starts))
{
	char directory[TEMP_PATH_MAX];

	temp_folder_enter(directory, "VXHA_STATE_DIR");
	file_write("vxha.conf", "");
	ck_assert_int_eq(path_conf_file_use("vxha.conf"), 0);
	if (starts[_i].earlier_file != NULL) {
		file_write(starts[_i].earlier_file, "");
	}
	ck_assert_int_eq(start_with(starts[_i].text), starts[_i].first);
	file_write(PATH_NODE_STATE, "");
	ck_assert_int_eq(start_with(""), starts[_i].later);
	temp_folder_remove(directory);
}
END_TEST
