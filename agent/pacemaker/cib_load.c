// SPDX-License-Identifier: GPL-2.0-or-later
/* Reads Pacemaker's whole configuration. */
#include "agent/pacemaker/cib_load.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/inotify.h>
#include <sys/stat.h>
#include <unistd.h>

#include <crm_config.h>

#include "base/process/capture.h"
#include "base/timeouts.h"

#define CIB_SAVED_FILE CRM_CONFIG_DIR "/cib.xml"

/* Reads the whole file and closes it. */
static int cib_take_file(int fd, char **out_xml, size_t *out_length)
{
	struct stat st;
	char *xml = fstat(fd, &st) == 0 ? malloc((size_t)st.st_size + 1) : NULL;
	bool is_whole = xml != NULL && pread(fd, xml, (size_t)st.st_size, 0) == st.st_size;

	close(fd);
	if (!is_whole) {
		free(xml);
		return -EIO;
	}
	xml[st.st_size] = '\0';
	*out_xml = xml;
	*out_length = (size_t)st.st_size;
	return 0;
}

static int cib_query(bool must_run, char **out_xml, size_t *out_length)
{
	static const char *const argv[] = { "cibadmin", "--query", "--scope", "configuration",
					    NULL };
	struct capture query = { .argv = argv };

	capture_run(&query, 1, VX_CIB_LOAD_MS);
	if (query.status == 0) {
		*out_xml = query.out;
		*out_length = strlen(query.out);
		free(query.err);
		return 0;
	}

	bool is_absent = !query.timed_out;

	capture_free(&query, 1);
	if (must_run && is_absent) {
		return -ENOTCONN;
	}

	int fd = open(CIB_SAVED_FILE, O_RDONLY | O_CLOEXEC);

	return fd < 0 ? -errno : cib_take_file(fd, out_xml, out_length);
}

int cib_load(char **out_xml, size_t *out_length)
{
	return cib_query(false, out_xml, out_length);
}

int cib_load_live(char **out_xml, size_t *out_length)
{
	return cib_query(true, out_xml, out_length);
}

int cib_saved_watch(void)
{
	int fd = inotify_init1(IN_NONBLOCK | IN_CLOEXEC);

	if (fd >= 0 && inotify_add_watch(fd, CRM_CONFIG_DIR, IN_MOVED_TO) < 0) {
		close(fd);
		return -1;
	}
	return fd;
}

uint64_t cib_saved_stamp(void)
{
	struct stat st;

	if (stat(CIB_SAVED_FILE, &st) != 0) {
		return 0;
	}
	return ((uint64_t)st.st_mtim.tv_sec * 1000000000U) + (uint64_t)st.st_mtim.tv_nsec;
}
