// SPDX-License-Identifier: GPL-2.0-or-later
/* The file that lists the disk groups which Pacemaker has a resource for (T45). */
#include "base/managed_groups.h"

#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/file_sum.h"
#include "base/paths.h"

#define LIST_BYTES_MAX ((size_t)1024 * 1024)

static void list_path(const char *suffix, char out[PATH_MAX])
{
	snprintf(out, PATH_MAX, "%s/" PATH_MANAGED_GROUPS "%s", path_run_dir(), suffix);
}

static int list_replace(const char *path, const char *list)
{
	char temporary[PATH_MAX];

	list_path(".new", temporary);

	FILE *file = fopen(temporary, "we");

	if (file == NULL) {
		return -errno;
	}

	bool is_written = file_sum_write(file, list, strlen(list));

	return fclose(file) == 0 && is_written && rename(temporary, path) == 0 ? 0 : -errno;
}

int managed_groups_save(const char *list)
{
	char path[PATH_MAX];

	list_path("", path);
	if (list[0] == '\0') {
		return unlink(path) == 0 || errno == ENOENT ? 0 : -errno;
	}
	return list_replace(path, list);
}

bool managed_groups_have(const char *name, const char *dgid)
{
	char path[PATH_MAX];
	char *list = NULL;
	size_t length = 0;
	bool is_listed = false;

	list_path("", path);
	if (file_sum_load(path, LIST_BYTES_MAX, &list, &length) != 0) {
		return false;
	}
	for (char *rest = list; rest != NULL && !is_listed;) {
		const char *line = strsep(&rest, "\n");

		is_listed = line[0] != '\0' && (strcmp(line, name) == 0 || strcmp(line, dgid) == 0);
	}
	free(list);
	return is_listed;
}
