// SPDX-License-Identifier: GPL-2.0-or-later
/* Tells whether a node may have run with level 1 of release 0.5.0 or earlier (V69). */
#include "base/conf/conf_level.h"

#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "base/limits.h"
#include "base/paths.h"

/* Empty files in the state directory. The loss of one can only cause a refusal. */
#define MARK_NEW "level-none"
#define MARK_CONFIRMED "level-2"
#define MARK_OF_PACKAGE "level-2.package" /* packaging/upgrade-check has read the standard file */

static bool state_has(const char *name)
{
	char path[PATH_MAX];

	snprintf(path, sizeof(path), "%s/%s", path_state_dir(), name);
	return access(path, F_OK) == 0;
}

static bool state_exists(void)
{
	return state_has(PATH_NODE_STATE) || state_has(PATH_GROUP_MEMORY);
}

static void mark_set(const char *name)
{
	char path[PATH_MAX];

	snprintf(path, sizeof(path), "%s/%s", path_state_dir(), name);

	const int fd = state_has(name) ? -1 : open(path, O_WRONLY | O_CREAT | O_CLOEXEC, 0600);

	if (fd >= 0) {
		(void)fsync(fd);
		close(fd);
	}
}

void conf_level_note_new(void)
{
	if (!state_exists()) {
		mark_set(MARK_NEW);
	}
}

enum conf_level conf_level_judge(const struct conf *conf, char *out_reason)
{
	if (conf_get_number(conf, CONF_compat) == 1) {
		snprintf(out_reason, VX_REASON_MAX, "compat = 1 has ended: " CONF_LEVEL_DANGER);
		return CONF_LEVEL_REFUSED;
	}
	if (conf_is_set(conf, CONF_compat) || state_has(MARK_CONFIRMED) ||
	    (state_has(MARK_OF_PACKAGE) && strcmp(path_conf_file(), PATH_CONF_FILE) == 0)) {
		mark_set(MARK_CONFIRMED);
		return CONF_LEVEL_CONFIRMED;
	}
	if (state_exists() && !state_has(MARK_NEW)) {
		snprintf(out_reason, VX_REASON_MAX,
			 "an earlier release may have run here at level 1: " CONF_LEVEL_DANGER);
		return CONF_LEVEL_REFUSED;
	}
	return CONF_LEVEL_NEW;
}
