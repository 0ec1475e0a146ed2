// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * labarray [--cache] IMAGE DIRECTORY NODE... - serves one disk of the lab as an array, with faults
 *
 *	node a: loop devices (labdisk.c) -> DIRECTORY/a -+
 *	                                                 +-> this FUSE server -> IMAGE
 *	node b: loop devices             -> DIRECTORY/b -+
 *
 * Reading DIRECTORY/control lists the faults. Each write to it is one command:
 *
 *	slow NODE MS		delays each request of NODE; 0 also ends the delays under way
 *	cut NODE 1|0		fails the flushes of NODE, which its loop devices cannot; ends that
 *	bad SECTOR COUNT	makes sectors of 512 bytes unreadable until they are written
 *	holes HOW MS		"work", "fail" or "lie" (success, but the data stays), each after MS
 *	full			refuses writes that need new space
 *	repair			makes all sectors readable, and ends "holes" and "full"
 *	power-loss		undoes half of the writes and holes since the last flush (--cache)
 *
 * Each request has a thread, so a delay holds up no other request. A write is answered only when it
 * is in the image. So a drained loop device has no write in flight here.
 */
#define FUSE_USE_VERSION 31
#define _FILE_OFFSET_BITS 64

#include <err.h>
#include <errno.h>
#include <fcntl.h>
#include <fuse3/fuse.h>
#include <pthread.h>
#include <stdatomic.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "tests/lab/image.h"
#include "tests/lab/undo.h"

#define NODES_MAX 32
#define CONTROL NODES_MAX /* the handle of the control file; that of a node is its index */
#define SECTOR_BYTES 512
#define DELAY_STEP_MS 50
#define REQUESTS_MAX 8192 /* more than the loop devices of all nodes can have in flight */

/* The bytes from start up to, but without, end. */
struct bad_range {
	struct bad_range *next;
	off_t start, end;
};

enum holes { HOLES_WORK, HOLES_FAIL, HOLES_LIE, HOLES_COUNT };

static const char *const holes_word[HOLES_COUNT] = { "work", "fail", "lie" };

struct array {
	int image_fd;
	char **nodes;
	int node_count;
	struct undo *undo; /* NULL: it has no volatile cache */
	atomic_long delay_ms[NODES_MAX];
	atomic_bool is_cut[NODES_MAX];
	_Atomic enum holes holes;
	atomic_long hole_ms;
	atomic_bool is_full;
	pthread_mutex_t hole_lock; /* lets one hole run at a time */
	pthread_mutex_t lock;	   /* protects the list */
	struct bad_range *bad;	   /* sorted and disjoint */
};

static struct array *array_get(void)
{
	return fuse_get_context()->private_data;
}

static int node_find(const struct array *array, const char *name)
{
	for (int i = 0; i < array->node_count; i++) {
		if (strcmp(array->nodes[i], name) == 0) {
			return i;
		}
	}
	return -ENOENT;
}

/* It ends early when the value is lowered. */
static void delay(const atomic_long *delay_ms)
{
	long waited_ms = 0, left_ms;

	while ((left_ms = atomic_load(delay_ms) - waited_ms) > 0) {
		long step_ms = left_ms < DELAY_STEP_MS ? left_ms : DELAY_STEP_MS;

		usleep((useconds_t)step_ms * 1000);
		waited_ms += step_ms;
	}
}

/* ---- unreadable sectors ---- */

static void bad_insert(struct bad_range **link, off_t start, off_t end)
{
	struct bad_range *range = malloc(sizeof(*range));

	if (range == NULL) {
		errx(1, "out of memory");
	}
	*range = (struct bad_range){ .next = *link, .start = start, .end = end };
	*link = range;
}

static void bad_set(struct array *array, off_t start, off_t end, bool unreadable)
{
	struct bad_range **link = &array->bad, *range;

	pthread_mutex_lock(&array->lock);
	while ((range = *link) != NULL && range->start < end) {
		if (range->end > end) {
			bad_insert(&range->next, end, range->end);
		}
		if (range->start < start) {
			range->end = range->end < start ? range->end : start;
			link = &range->next;
		} else {
			*link = range->next;
			free(range);
		}
	}
	if (unreadable) {
		bad_insert(link, start, end);
	}
	pthread_mutex_unlock(&array->lock);
}

static bool bad_overlaps(struct array *array, off_t start, off_t end)
{
	bool found = false;

	pthread_mutex_lock(&array->lock);
	for (const struct bad_range *range = array->bad; range != NULL && !found;
	     range = range->next) {
		found = range->start < end && start < range->end;
	}
	pthread_mutex_unlock(&array->lock);
	return found;
}

/* ---- the control file ---- */

static void control_print(struct array *array, FILE *out)
{
	for (int i = 0; i < array->node_count; i++) {
		long delay_ms = atomic_load(&array->delay_ms[i]);

		if (delay_ms > 0) {
			fprintf(out, "answers node %s after %ld ms\n", array->nodes[i], delay_ms);
		}
	}
	if (array->holes != HOLES_WORK || array->hole_ms > 0) {
		fprintf(out, "has holes that %s after %ld ms\n", holes_word[array->holes],
			atomic_load(&array->hole_ms));
	}
	if (array->is_full) {
		fputs("has a full pool\n", out);
	}
	pthread_mutex_lock(&array->lock);
	for (const struct bad_range *range = array->bad; range != NULL; range = range->next) {
		fprintf(out, "has unreadable sectors %jd-%jd\n",
			(intmax_t)range->start / SECTOR_BYTES,
			(intmax_t)range->end / SECTOR_BYTES - 1);
	}
	pthread_mutex_unlock(&array->lock);
}

static int control_read(struct array *array, char *data, size_t size, size_t offset)
{
	char *text = NULL;
	size_t length = 0, count = 0;
	FILE *out = open_memstream(&text, &length);

	if (out == NULL) {
		return -ENOMEM;
	}
	control_print(array, out);
	fclose(out);
	if (offset < length) {
		count = length - offset < size ? length - offset : size;
		memcpy(data, text + offset, count);
	}
	free(text);
	return (int)count;
}

/* The lab's verbs have checked the numbers. */
static int control_write(struct array *array, const char *data, size_t size)
{
	char line[128], verb[32], first[32], second[32];

	snprintf(line, sizeof(line), "%.*s", (int)size, data);

	int words = sscanf(line, "%31s %31s %31s", verb, first, second);
	int node = words == 3 ? node_find(array, first) : -ENOENT;

	if (node >= 0 && strcmp(verb, "slow") == 0) {
		atomic_store(&array->delay_ms[node], strtol(second, NULL, 10));
	} else if (node >= 0 && strcmp(verb, "cut") == 0) {
		array->is_cut[node] = strcmp(second, "1") == 0;
	} else if (words == 3 && strcmp(verb, "bad") == 0) {
		off_t start = strtoll(first, NULL, 10) * SECTOR_BYTES;

		bad_set(array, start, start + strtoll(second, NULL, 10) * SECTOR_BYTES, true);
	} else if (words == 3 && strcmp(verb, "holes") == 0) {
		for (enum holes holes = 0; holes < HOLES_COUNT; holes++) {
			array->holes = strcmp(first, holes_word[holes]) == 0 ? holes : array->holes;
		}
		array->hole_ms = strtol(second, NULL, 10);
	} else if (words == 1 && strcmp(verb, "full") == 0) {
		array->is_full = true;
	} else if (words == 1 && strcmp(verb, "power-loss") == 0 && array->undo != NULL) {
		undo_half(array->undo, array->image_fd);
	} else if (words == 1 && strcmp(verb, "repair") == 0) {
		array->holes = HOLES_WORK;
		array->hole_ms = 0;
		array->is_full = false;
		bad_set(array, 0, INT64_MAX, false);
	} else {
		return -EINVAL;
	}
	return (int)size;
}

/* ---- FUSE operations ---- */

static void *array_init(struct fuse_conn_info *connection, struct fuse_config *config)
{
	connection->max_background = REQUESTS_MAX;
	connection->congestion_threshold = REQUESTS_MAX;
	config->direct_io = 1;
	return array_get();
}

static int handle_find(const char *path)
{
	return strcmp(path, "/control") == 0 ? CONTROL : node_find(array_get(), path + 1);
}

static int array_getattr(const char *path, struct stat *status, struct fuse_file_info *)
{
	int handle = handle_find(path);

	if (strcmp(path, "/") == 0) {
		*status = (struct stat){ .st_mode = S_IFDIR | 0700, .st_nlink = 2 };
	} else if (handle == CONTROL) {
		*status = (struct stat){ .st_mode = S_IFREG | 0600, .st_nlink = 1 };
	} else if (handle < 0) {
		return handle;
	} else if (fstat(array_get()->image_fd, status) != 0) {
		return -errno;
	}
	return 0;
}

/* The loop driver takes its discard granularity from here. */
static int array_statfs(const char *, struct statvfs *status)
{
	return fstatvfs(array_get()->image_fd, status) == 0 ? 0 : -errno;
}

static int array_open(const char *path, struct fuse_file_info *file)
{
	int handle = handle_find(path);

	if (handle < 0) {
		return handle;
	}
	file->fh = (uint64_t)handle;
	return 0;
}

static int array_read(const char *, char *data, size_t size, off_t offset,
		      struct fuse_file_info *file)
{
	struct array *array = array_get();

	if (file->fh == CONTROL) {
		return control_read(array, data, size, (size_t)offset);
	}
	delay(&array->delay_ms[file->fh]);
	if (bad_overlaps(array, offset, offset + (off_t)size)) {
		return -EIO;
	}

	ssize_t count = pread(array->image_fd, data, size, offset);

	return count >= 0 ? (int)count : -errno;
}

static int array_write(const char *, const char *data, size_t size, off_t offset,
		       struct fuse_file_info *file)
{
	struct array *array = array_get();

	if (file->fh == CONTROL) {
		return control_write(array, data, size);
	}
	delay(&array->delay_ms[file->fh]);
	if (array->is_full && lseek(array->image_fd, offset, SEEK_HOLE) < offset + (off_t)size) {
		return -ENOSPC;
	}

	undo_begin(array->undo, array->image_fd, offset, (off_t)size);

	ssize_t count = pwrite(array->image_fd, data, size, offset);

	undo_end(array->undo);
	/* The loop driver of some kernels would report a short write as a success. */
	if (count != (ssize_t)size) {
		return count < 0 ? -errno : -ENOSPC;
	}
	bad_set(array, offset, offset + count, false);
	return (int)count;
}

static int array_fallocate(const char *, int mode, off_t offset, off_t length,
			   struct fuse_file_info *file)
{
	struct array *array = array_get();

	if (file->fh == CONTROL) {
		return -EINVAL;
	}
	delay(&array->delay_ms[file->fh]);
	if ((mode & FALLOC_FL_PUNCH_HOLE) != 0) {
		pthread_mutex_lock(&array->hole_lock);
		delay(&array->hole_ms);
		pthread_mutex_unlock(&array->hole_lock);
		if (array->holes != HOLES_WORK) {
			return array->holes == HOLES_FAIL ? -EREMOTEIO : 0;
		}
	}

	undo_begin(array->undo, array->image_fd, offset, length);

	int error = image_fallocate(array->image_fd, mode, offset, length);

	undo_end(array->undo);
	if (error != 0) {
		return error;
	}
	bad_set(array, offset, offset + length, false);
	return 0;
}

/* After ENOSYS the kernel sends no further flush. */
static int array_fsync(const char *, int, struct fuse_file_info *file)
{
	if (array_get()->undo == NULL) {
		return -ENOSYS;
	}
	if (file->fh != CONTROL && array_get()->is_cut[file->fh]) {
		return -EIO;
	}
	undo_forget(array_get()->undo);
	return 0;
}

int main(int argc, char **argv)
{
	static struct undo undo = { .lock = PTHREAD_MUTEX_INITIALIZER };
	static const struct fuse_operations operations = {
		.init = array_init,
		.getattr = array_getattr,
		.statfs = array_statfs,
		.open = array_open,
		.read = array_read,
		.write = array_write,
		.fallocate = array_fallocate,
		.fsync = array_fsync,
	};
	const bool has_cache = argc > 1 && strcmp(argv[1], "--cache") == 0;
	char **operand = argv + 1 + has_cache;
	struct array array = { .hole_lock = PTHREAD_MUTEX_INITIALIZER,
			       .lock = PTHREAD_MUTEX_INITIALIZER,
			       .undo = has_cache ? &undo : NULL,
			       .node_count = argc - 3 - has_cache };
	char options[32];

	if (array.node_count < 1 || array.node_count > NODES_MAX) {
		fputs("usage: labarray [--cache] IMAGE DIRECTORY NODE...\nStarted by 'lab up'.\n",
		      stderr);
		return 2;
	}
	array.nodes = operand + 2;
	array.image_fd = open(operand[0], O_RDWR | O_CLOEXEC);
	if (array.image_fd < 0) {
		err(1, "%s", operand[0]);
	}
	snprintf(options, sizeof(options), "-omax_threads=%d", REQUESTS_MAX);

	char *arguments[] = { argv[0], options, operand[1], NULL };

	return fuse_main(3, arguments, &operations, &array);
}
