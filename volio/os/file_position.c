// SPDX-License-Identifier: GPL-2.0-or-later
/* Another process's position in the file of a volume. */
#include "volio/os/file_position.h"

#include <dirent.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "volio/os/mounts.h"

/* Returns UINT64_MAX unless the descriptor is open for writing. */
static uint64_t descriptor_position(pid_t thread, const char *descriptor)
{
	char path[PATH_MAX];
	char line[128];
	uint64_t position = UINT64_MAX;
	unsigned long flags = O_RDONLY;

	snprintf(path, sizeof(path), "/proc/%d/fdinfo/%s", (int)thread, descriptor);

	FILE *info = fopen(path, "re");

	if (info == NULL) {
		return UINT64_MAX;
	}
	while (fgets(line, sizeof(line), info) != NULL) {
		if (strncmp(line, "pos:", strlen("pos:")) == 0) {
			position = strtoull(line + strlen("pos:"), NULL, 10);
		} else if (strncmp(line, "flags:", strlen("flags:")) == 0) {
			flags = strtoul(line + strlen("flags:"), NULL, 8);
		}
	}
	fclose(info);
	return (flags & O_ACCMODE) != O_RDONLY ? position : UINT64_MAX;
}

uint64_t file_position_of_writer(pid_t thread, dev_t file_system)
{
	char path[PATH_MAX];
	uint64_t lowest = UINT64_MAX;
	const struct dirent *entry;

	snprintf(path, sizeof(path), "/proc/%d/fd", (int)thread);

	DIR *descriptors = opendir(path);

	if (descriptors == NULL) {
		return 0;
	}
	while ((entry = readdir(descriptors)) != NULL) {
		snprintf(path, sizeof(path), "/proc/%d/fd/%s", (int)thread, entry->d_name);
		if (mounts_device(path) == file_system) {
			uint64_t position = descriptor_position(thread, entry->d_name);

			lowest = position < lowest ? position : lowest;
		}
	}
	closedir(descriptors);
	return lowest != UINT64_MAX ? lowest : 0;
}
