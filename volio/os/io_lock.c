// SPDX-License-Identifier: GPL-2.0-or-later
/* Locks that last as long as the I/O of a descriptor. */
#include "volio/os/io_lock.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/crc32c.h"
#include "base/paths.h"

#define LOCK_TABLE "/proc/locks"
#define LOCK_FIRST_OFFSET (INT64_C(1) << 62)
#define TABLE_BUFFER_BYTES 4096

/*
 * The kernel lists the table anew for each read(). If other locks go in between, the next read()
 * skips as many lines. So the table is scanned several times, cut at different places.
 */
#define TABLE_SCANS 8

/*
 * Several nodes may share a kernel. They differ in the network namespace, which has the name of
 * vxiod's socket, or in the run directory. Nodes whose offsets collide only wait for each other.
 */
static int io_lock_offset(int64_t *out_offset)
{
	const char *dir = path_run_dir();
	struct stat network;

	if (stat("/proc/self/ns/net", &network) != 0) {
		return -errno;
	}
	*out_offset = LOCK_FIRST_OFFSET | (int64_t)(uint32_t)network.st_ino << 30 |
		      crc32c(0, dir, strlen(dir)) >> 2;
	return 0;
}

int io_lock_take(int fd)
{
	int64_t offset = 0;
	int rc = io_lock_offset(&offset);
	struct flock lock = {
		.l_type = F_RDLCK, .l_whence = SEEK_SET, .l_start = offset, .l_len = 1
	};

	if (rc == 0 && (access(LOCK_TABLE, R_OK) != 0 || fcntl(fd, F_OFD_SETLK, &lock) != 0)) {
		rc = -errno;
	}
	return rc;
}

/* Returns 1 if a line of the table has this range, 0, or -errno. */
static int io_lock_scan(const char *range, size_t read_bytes)
{
	char buffer[TABLE_BUFFER_BYTES];
	char line[256];
	FILE *table = fopen(LOCK_TABLE, "re");
	int rc = 0;

	if (table == NULL) {
		return -errno;
	}
	setvbuf(table, buffer, _IOFBF, read_bytes);
	while (rc == 0 && fgets(line, sizeof(line), table) != NULL) {
		rc = strstr(line, range) != NULL;
	}
	if (ferror(table)) {
		rc = -EIO;
	}
	fclose(table);
	return rc;
}

int io_lock_any_held(void)
{
	char range[64];
	int64_t offset = 0;
	int rc = io_lock_offset(&offset);

	snprintf(range, sizeof(range), " %" PRId64 " %" PRId64 "\n", offset, offset);
	for (size_t scan = 0; rc == 0 && scan < TABLE_SCANS; scan++) {
		rc = io_lock_scan(range, TABLE_BUFFER_BYTES - scan * 331);
	}
	return rc;
}
