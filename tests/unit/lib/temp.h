/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Where tests make files: in TMPDIR, which tests/run removes with all that an interrupted test left. */
#ifndef VX_TESTS_UNIT_TEMP_H
#define VX_TESTS_UNIT_TEMP_H

#include <check.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#define TEMP_PATH_MAX 256

/* A template for mkdtemp() or mkstemp(). */
static inline void temp_template(char out[TEMP_PATH_MAX])
{
	const char *folder = getenv("TMPDIR");

	snprintf(out, TEMP_PATH_MAX, "%s/vxha-unit-XXXXXX", folder != NULL ? folder : "/tmp");
}

/* A folder of a test: it is the working folder, and what the variable names (VXHA_STATE_DIR, VXHA_RUN_DIR). */
static inline void temp_folder_enter(char out[TEMP_PATH_MAX], const char *variable)
{
	temp_template(out);
	ck_assert_ptr_nonnull(mkdtemp(out));
	ck_assert_int_eq(chdir(out), 0);
	setenv(variable, out, 1);
}

static inline void temp_folder_remove(const char *folder)
{
	char command[TEMP_PATH_MAX + 32];

	snprintf(command, sizeof(command), "/bin/rm -rf %s", folder);
	ck_assert_int_eq(system(command), 0);
}

#endif
