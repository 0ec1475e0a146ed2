// SPDX-License-Identifier: GPL-2.0-or-later
/* What is mounted where a process looks. */
#include "volio/os/mounts.h"

#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>

/* Blanks and such are \ooo there. */
static void mounts_unescape(char *text)
{
	char *out = text;

	while (*text != '\0') {
		unsigned int code;

		if (*text == '\\' && sscanf(text + 1, "%3o", &code) == 1) {
			*out++ = (char)code;
			text += 4;
		} else {
			*out++ = *text++;
		}
	}
	*out = '\0';
}

void mounts_each(const char *process, void (*fn)(void *ctx, const struct mounts_entry *mount),
		 void *ctx)
{
	char path[64], line[3 * PATH_MAX], point[PATH_MAX], type[64], source[PATH_MAX];

	snprintf(path, sizeof(path), "/proc/%.32s/mountinfo", process);

	FILE *file = fopen(path, "re");

	while (file != NULL && fgets(line, sizeof(line), file) != NULL) {
		const char *rest = strstr(line, " - ");
		unsigned int major, minor;
		unsigned long id;
		char mode[3] = "";

		if (rest != NULL &&
		    sscanf(line, "%lu %*s %u:%u %*s %4095s", &id, &major, &minor, point) == 4 &&
		    sscanf(rest, " - %63s %4095s %2s", type, source, mode) >= 2) {
			mounts_unescape(point);
			mounts_unescape(source);
			fn(ctx,
			   &(struct mounts_entry){ makedev(major, minor), point, type, source, id,
						   strcmp(mode, "ro") == 0 });
		}
	}
	if (file != NULL) {
		fclose(file);
	}
}

dev_t mounts_device(const char *file)
{
	struct statx status;

	return statx(AT_FDCWD, file, AT_STATX_DONT_SYNC, STATX_TYPE, &status) == 0
		       ? makedev(status.stx_dev_major, status.stx_dev_minor)
		       : 0;
}
