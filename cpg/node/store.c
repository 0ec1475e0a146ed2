// SPDX-License-Identifier: GPL-2.0-or-later
/* What vxclustd remembers on the node's own disk. */
#include "cpg/node/store.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "base/crc32c.h"
#include "base/cursor.h"
#include "base/errors.h"
#include "base/paths.h"
#include "base/state_file.h"
#include "vxha.pb-c.h"

#define STORE_REASON "last-reason"
#define STORE_HEAD 4 /* crc32c of the packed message behind it */
#define STORE_BYTES_MAX 512 /* older programs read no more */

/* The head, 11 for each number, 17 for each life. */
_Static_assert(STORE_HEAD + 2 * 11 + VX_PAST_MAX * 17 <= STORE_BYTES_MAX, "the state file has room for all");

static void store_path(const char *name, char out[PATH_MAX])
{
	snprintf(out, PATH_MAX, "%s/%s", path_state_dir(), name);
}

int store_read(struct store *out_store)
{
	char path[PATH_MAX];
	uint8_t data[STORE_BYTES_MAX];

	memset(out_store, 0, sizeof(*out_store));
	store_path(PATH_NODE_STATE, path);

	int fd = open(path, O_RDONLY | O_CLOEXEC);

	if (fd < 0) {
		return errno == ENOENT ? 0 : -errno;
	}

	ssize_t length = read(fd, data, sizeof(data));

	close(fd);
	if (length < STORE_HEAD) {
		return -VX_E_CORRUPT;
	}

	struct cursor cursor = cursor_read(data, (size_t)length);
	uint64_t crc = cursor_get(&cursor, STORE_HEAD);
	size_t packed = (size_t)length - STORE_HEAD;

	if (crc != crc32c(0, data + STORE_HEAD, packed)) {
		return -VX_E_CORRUPT;
	}

	Vx__NodeFile *file = vx__node_file__unpack(NULL, packed, data + STORE_HEAD);

	if (file == NULL) {
		return -VX_E_CORRUPT;
	}
	out_store->memory.last_epoch = file->last_epoch;
	out_store->preference = file->preference;
	for (size_t i = 0; i < file->n_past && i < VX_PAST_MAX; i++) {
		out_store->memory.past[i] =
			(struct view_past){ file->past[i]->nodeid, file->past[i]->incarnation };
	}
	vx__node_file__free_unpacked(file, NULL);
	return 0;
}

static void store_write_reason(const struct store *store)
{
	char line[VX_REASON_MAX + 1], path[PATH_MAX];

	store_path(STORE_REASON, path);
	if (store->reason[0] != '\0') {
		snprintf(line, sizeof(line), "%s\n", store->reason);
		(void)state_file_write(path, line, strlen(line), 0);
	} else if (store->joined) {
		(void)unlink(path);
	}
}

int store_write(const struct store *store)
{
	Vx__NodeFile file = VX__NODE_FILE__INIT;
	Vx__Past life[VX_PAST_MAX], *past[VX_PAST_MAX];
	uint8_t data[STORE_BYTES_MAX];
	char path[PATH_MAX];

	file.last_epoch = store->memory.last_epoch;
	file.preference = store->preference;
	file.past = past;
	for (size_t i = 0; i < VX_PAST_MAX && store->memory.past[i].incarnation != 0; i++) {
		vx__past__init(&life[i]);
		life[i].nodeid = store->memory.past[i].nodeid;
		life[i].incarnation = store->memory.past[i].incarnation;
		past[file.n_past++] = &life[i];
	}

	size_t length = vx__node_file__pack(&file, data + STORE_HEAD);
	struct cursor cursor = cursor_write(data, STORE_HEAD);

	cursor_put(&cursor, crc32c(0, data + STORE_HEAD, length), STORE_HEAD);
	store_path(PATH_NODE_STATE, path);
	store_write_reason(store);
	return state_file_write(path, data, length + STORE_HEAD, STORE_BYTES_MAX);
}

int store_reserve(void)
{
	char path[PATH_MAX];

	store_path(PATH_NODE_STATE, path);
	return state_file_reserve(path, STORE_BYTES_MAX);
}

void store_explain(int error, char out_reason[VX_REASON_MAX])
{
	snprintf(out_reason, VX_REASON_MAX, "%s/" PATH_NODE_STATE " cannot be written: %s",
		 path_state_dir(), vx_strerror(error));
}
