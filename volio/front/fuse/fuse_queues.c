// SPDX-License-Identifier: GPL-2.0-or-later
/* FUSE over io_uring. Bytes and numbers are those of linux/fuse.h 7.42, which Debian's headers do not have yet. */
#include "volio/front/fuse/fuse_queues.h"

#include <fcntl.h>
#include <linux/mount.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <sys/sysmacros.h>
#include <sys/sysinfo.h>
#include <unistd.h>

#include "base/limits.h"
#include "volio/front/fuse/fuse_slot.h"
#include "volio/os/mounts.h"

#define QUEUES_SWITCH "/sys/module/fuse/parameters/enable_uring"
#define QUEUES_DEPTH 32
#define QUEUES_MAX 8 /* with more CPUs they would take too much memory, or be too shallow */

enum queues_command { QUEUES_REGISTER = 1, QUEUES_COMMIT_AND_FETCH = 2 };

struct entry_header {
	union {
		struct fuse_in_header in;
		struct fuse_out_header out;
		uint8_t room[128];
	};
	uint8_t arguments[128];
	uint64_t flags, commit_id;
	uint32_t payload_length, padding;
	uint64_t reserved;
};

struct entry_command {
	uint64_t flags, commit_id;
	uint16_t queue;
	uint8_t padding[6];
};

struct fuse_entry {
	struct ring_op op;
	STAILQ_ENTRY(fuse_entry) link;
	struct fuse_queues *queues;
	struct iovec vector[2]; /* header, payload */
	struct entry_header header;
};

struct fuse_queues {
	struct ring_op abort_op;
	int fd, abort_fd;
	bool aborted;
	struct lane *lane;
	struct lane_end *news;
	uint32_t with_kernel; /* entries, and the abort */
	STAILQ_HEAD(fuse_entry_list, fuse_entry) arrived;
	uint8_t *memory;
	size_t count;
	struct fuse_entry entry[];
};

/* ---- life ---- */

static bool queues_are_enabled(void)
{
	int fd = open(QUEUES_SWITCH, O_RDONLY | O_CLOEXEC);
	char word = 'N';

	if (fd >= 0) {
		(void)!read(fd, &word, 1);
		close(fd);
	}
	return word == 'Y';
}

/* Entries keep /dev/fuse open, and cannot be cancelled: only this file of fusectl ends the connection. -1: none. */
static int queues_open_abort(const char *path)
{
	int system = (int)syscall(SYS_fsopen, "fusectl", FSOPEN_CLOEXEC), root = -1, fd = -1;
	dev_t device = mounts_device(path);
	char name[32];

	if (system < 0) {
		return -1;
	}
	if (syscall(SYS_fsconfig, system, FSCONFIG_CMD_CREATE, NULL, NULL, 0) == 0 && device != 0 &&
	    (root = (int)syscall(SYS_fsmount, system, FSMOUNT_CLOEXEC, 0)) >= 0) {
		snprintf(name, sizeof(name), "%u/abort", minor(device));
		fd = openat(root, name, O_WRONLY | O_CLOEXEC);
		close(root);
	}
	close(system);
	return fd;
}

struct fuse_queues *fuse_queues_open(int fd, const char *path)
{
	size_t count = queues_are_enabled() ? (size_t)get_nprocs_conf() * QUEUES_DEPTH : 0;
	struct fuse_queues *queues = NULL;

	if (count > 0 && count <= QUEUES_MAX * QUEUES_DEPTH) {
		queues = calloc(1, sizeof(*queues) + count * sizeof(queues->entry[0]));
	}
	if (queues == NULL) {
		return NULL;
	}
	STAILQ_INIT(&queues->arrived);
	queues->count = count;
	queues->fd = fd;
	queues->abort_fd = queues_open_abort(path);
	queues->memory = mmap(NULL, count * VX_IO_BYTES, PROT_READ | PROT_WRITE,
			      MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);
	if (queues->abort_fd < 0 || queues->memory == MAP_FAILED) {
		fuse_queues_free(queues);
		return NULL;
	}
	return queues;
}

void fuse_queues_free(struct fuse_queues *queues)
{
	if (queues == NULL) {
		return;
	}
	if (queues->memory != MAP_FAILED) {
		munmap(queues->memory, queues->count * VX_IO_BYTES);
	}
	if (queues->abort_fd >= 0) {
		close(queues->abort_fd);
	}
	free(queues);
}

static void queues_on_back(struct ring_op *op, int result)
{
	struct fuse_queues *queues = (struct fuse_queues *)op;

	(void)result;
	queues->with_kernel--;
	lane_at_end(queues->lane, queues->news);
}

static void queues_abort(struct fuse_queues *queues)
{
	if (!queues->aborted) {
		queues->aborted = true;
		queues->with_kernel++;
		queues->abort_op = (struct ring_op){ .done = queues_on_back, .blocks = true };
		ring_write(queues->lane->ring, &queues->abort_op, queues->abort_fd, "1", 1, 0, false);
	}
}

bool fuse_queues_stop(struct fuse_queues *queues)
{
	if (queues->with_kernel > 0) {
		queues_abort(queues);
	}
	return queues->with_kernel == 0;
}

/* ---- entries ---- */

static void entry_on_back(struct ring_op *op, int result)
{
	struct fuse_entry *entry = (struct fuse_entry *)op;

	if (result == 0) {
		STAILQ_INSERT_TAIL(&entry->queues->arrived, entry, link);
	} else if (entry->header.commit_id != 0) { /* its answer may be lost: better errors than a hang */
		queues_abort(entry->queues);
	}
	queues_on_back(&entry->queues->abort_op, result);
}

static void entry_give(struct fuse_entry *entry, enum queues_command what)
{
	struct fuse_queues *queues = entry->queues;
	const struct entry_command command = {
		.commit_id = entry->header.commit_id,
		.queue = (uint16_t)((entry - queues->entry) / QUEUES_DEPTH),
	};

	queues->with_kernel++;
	ring_command(queues->lane->ring, &entry->op, queues->fd, what, entry->vector, 2, &command,
		     sizeof(command));
}

void fuse_queues_start(struct fuse_queues *queues, struct lane *lane, struct lane_end *news)
{
	queues->lane = lane;
	queues->news = news;
	for (size_t i = 0; i < queues->count; i++) {
		struct fuse_entry *entry = &queues->entry[i];

		entry->op.done = entry_on_back;
		entry->queues = queues;
		entry->vector[0] = (struct iovec){ &entry->header, sizeof(entry->header) };
		entry->vector[1] = (struct iovec){ queues->memory + i * VX_IO_BYTES, VX_IO_BYTES };
		entry_give(entry, QUEUES_REGISTER);
	}
}

struct fuse_entry *fuse_queues_first(const struct fuse_queues *queues)
{
	return STAILQ_FIRST(&queues->arrived);
}

/* Goes on at a place in the two parts; what has no room is left out. The place behind it. */
static size_t vector_put(const struct iovec *vector, size_t at, const void *data, size_t length)
{
	for (size_t i = 0, start = 0; i < 2; start += vector[i++].iov_len) {
		size_t room = start + vector[i].iov_len > at ? start + vector[i].iov_len - at : 0;
		size_t part = length < room ? length : room;

		if (part > 0) {
			memcpy((uint8_t *)vector[i].iov_base + (at - start), data, part);
		}
		data = (const uint8_t *)data + part;
		length -= part;
		at += part;
	}
	return at;
}

size_t fuse_entry_take(struct fuse_entry *entry, const struct iovec *vector)
{
	const struct entry_header *header = &entry->header;
	size_t arguments = header->in.len - sizeof(header->in) - header->payload_length;
	size_t at = vector_put(vector, 0, &header->in, sizeof(header->in));

	STAILQ_REMOVE_HEAD(&entry->queues->arrived, link);
	if (arguments <= sizeof(header->arguments) && header->payload_length <= VX_IO_BYTES) {
		at = vector_put(vector, at, header->arguments, arguments);
		at = vector_put(vector, at, entry->vector[1].iov_base, header->payload_length);
	}
	return at;
}

void fuse_entry_reply(struct fuse_entry *entry, const struct fuse_out_header *out, const void *data)
{
	entry->header.out = *out;
	entry->header.payload_length = out->len - (uint32_t)sizeof(*out);
	if (entry->header.payload_length > 0) {
		memcpy(entry->vector[1].iov_base, data, entry->header.payload_length);
	}
	entry_give(entry, QUEUES_COMMIT_AND_FETCH);
}
