// SPDX-License-Identifier: GPL-2.0-or-later
/* The last fencing of each node, in a file of that node's name (T46). */
#include "agent/pacemaker/fence_store.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/file_sum.h"
#include "base/paths.h"
#include "base/state_file.h"

/* The suffix keeps a node from having the name of another node's temporary file. */
static bool store_path(const char *node, char out[PATH_MAX])
{
	return strchr(node, '/') == NULL && snprintf(out, PATH_MAX, "%s/" PATH_FENCINGS "/%s.time",
						     path_state_dir(), node) < PATH_MAX;
}

uint64_t fence_store_get(const char *node)
{
	char path[PATH_MAX];
	char value[FILE_SUM_VALUE_SIZE];

	if (!store_path(node, path) || file_sum_load_value(path, value) != FILE_SUM_GOOD) {
		return 0;
	}
	return strtoull(value, NULL, 10);
}

[[nodiscard]] static int store_write(const char *node, uint64_t when_s)
{
	char path[PATH_MAX];
	char value[FILE_SUM_VALUE_SIZE];
	char text[FILE_SUM_VALUE_FILE_SIZE];

	if (!store_path(node, path)) {
		return -EINVAL;
	}
	if (fence_store_get(node) >= when_s) {
		return 0;
	}
	snprintf(value, sizeof(value), "%" PRIu64, when_s);
	file_sum_format_value(value, text);
	return state_file_write(path, text, strlen(text), sizeof(text));
}

int fence_store_add(const char *node, uint64_t when_s)
{
	char directory[PATH_MAX];

	if (fence_store_get(node) >= when_s) {
		return 0;
	}
	snprintf(directory, sizeof(directory), "%s/" PATH_FENCINGS, path_state_dir());
	if ((mkdir(path_state_dir(), 0750) != 0 && errno != EEXIST) ||
	    (mkdir(directory, 0750) != 0 && errno != EEXIST)) {
		return -errno;
	}

	int fd = open(directory, O_RDONLY | O_DIRECTORY | O_CLOEXEC);

	if (fd < 0) {
		return -errno;
	}

	int error = flock(fd, LOCK_EX) == 0 ? store_write(node, when_s) : -errno;

	close(fd);
	return error;
}
