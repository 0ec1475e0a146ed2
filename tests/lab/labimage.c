// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * labimage IMAGE FILE - mounts the image of a disk on FILE, with the zeroing that a tmpfs lacks
 *
 * image.h says why the loop devices need that. This FUSE server answers fallocate(2). The kernel
 * passes reads and writes straight to the image, so they cost no context switch, unlike those of
 * labarray. The server speaks the protocol itself, because libfuse 3.14 has no passthrough.
 *
 * Without FUSE passthrough, FILE becomes a bind mount of the image. That is enough before Linux
 * 6.9, whose loop driver does not remember a refusal.
 */
#define _FILE_OFFSET_BITS 64

#include <err.h>
#include <linux/fuse.h>
#include <stdint.h>
#include <stdio.h>
#include <sys/ioctl.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <sys/uio.h>
#include <unistd.h>

#include "tests/lab/image.h"

/* These parts of protocol 7.40 are missing from the headers of Debian 12. */
#define PROTOCOL_MINOR 40
#define INIT_EXTENDED (1U << 30)
#define INIT2_PASSTHROUGH (1U << 5)
#define OPEN_PASSTHROUGH (1U << 7)
#define BACKING_OPEN _IOW(229, 1, struct backing_map)

struct backing_map {
	int32_t fd;
	uint32_t unused[3];
};

struct init_reply {
	uint32_t major, minor, max_readahead, flags;
	uint32_t defaults[4];
	uint32_t flags2, max_stack_depth;
	uint32_t unused[6];
};

struct open_reply {
	uint64_t handle;
	uint32_t flags;
	int32_t backing_id;
};

struct request {
	struct fuse_in_header header;
	union {
		struct fuse_fallocate_in fallocate;
		char bytes[FUSE_MIN_READ_BUFFER];
	};
};

struct server {
	int image_fd, fuse_fd, backing_id;
	struct stat image;
	struct request request;
};

/* Returns false when the file has been unmounted. */
static bool request_read(struct server *server)
{
	while (read(server->fuse_fd, &server->request, sizeof(server->request)) < 0) {
		if (errno == ENODEV) {
			return false;
		}
		if (errno != EINTR && errno != ENOENT) {
			err(1, "cannot read a request");
		}
	}
	return true;
}

static void reply(const struct server *server, int error, void *body, size_t size)
{
	struct fuse_out_header header = {
		.len = (uint32_t)(sizeof(header) + size),
		.error = error,
		.unique = server->request.header.unique,
	};
	const struct iovec parts[] = { { &header, sizeof(header) }, { body, size } };

	if (writev(server->fuse_fd, parts, 2) < 0 && errno != ENOENT) {
		err(1, "cannot reply");
	}
}

static void request_serve(const struct server *server)
{
	const struct fuse_fallocate_in *range = &server->request.fallocate;
	struct open_reply opened = { .flags = OPEN_PASSTHROUGH, .backing_id = server->backing_id };
	struct fuse_attr_out status = {
		.attr_valid = INT32_MAX,
		.attr = { .size = server->image.st_size, .mode = S_IFREG | 0600, .nlink = 1 },
	};
	/* The loop driver takes its discard granularity from here. */
	struct fuse_statfs_out space = { .st.bsize = (uint32_t)getpagesize() };
	int error;

	switch (server->request.header.opcode) {
	case FUSE_OPEN:
		reply(server, 0, &opened, sizeof(opened));
		break;
	case FUSE_GETATTR:
		reply(server, 0, &status, sizeof(status));
		break;
	case FUSE_STATFS:
		reply(server, 0, &space, sizeof(space));
		break;
	case FUSE_FALLOCATE:
		error = image_fallocate(server->image_fd, (int)range->mode, (off_t)range->offset,
					(off_t)range->length);
		reply(server, error, NULL, 0);
		break;
	case FUSE_FORGET:
	case FUSE_INTERRUPT:
		break;
	default: /* For a flush, the kernel takes this as success and does not ask again. */
		reply(server, -ENOSYS, NULL, 0);
	}
}

/* Returns false, with nothing mounted, if the kernel has no FUSE passthrough. */
static bool server_mount(struct server *server, const char *path)
{
	struct backing_map map = { .fd = server->image_fd };
	struct init_reply init = {
		.major = FUSE_KERNEL_VERSION,
		.minor = PROTOCOL_MINOR,
		.flags = INIT_EXTENDED,
		.flags2 = INIT2_PASSTHROUGH,
		.max_stack_depth = 1,
	};
	char options[64];

	server->fuse_fd = open("/dev/fuse", O_RDWR | O_CLOEXEC);
	if (server->fuse_fd < 0) {
		return false;
	}
	snprintf(options, sizeof(options), "fd=%d,rootmode=%o,user_id=0,group_id=0,allow_other",
		 server->fuse_fd, S_IFREG);
	if (mount("labimage", path, "fuse", 0, options) != 0 || !request_read(server)) {
		err(1, "cannot mount %s", path);
	}
	reply(server, 0, &init, sizeof(init));
	server->backing_id = ioctl(server->fuse_fd, BACKING_OPEN, &map);
	if (server->backing_id > 0) {
		return true;
	}
	close(server->fuse_fd);
	if (umount2(path, MNT_DETACH) != 0) {
		err(1, "cannot unmount %s", path);
	}
	return false;
}

int main(int argc, char **argv)
{
	struct server server = { 0 };

	if (argc != 3) {
		fputs("usage: labimage IMAGE FILE\nStarted by 'lab up'.\n", stderr);
		return 2;
	}
	server.image_fd = open(argv[1], O_RDWR | O_CLOEXEC);
	if (server.image_fd < 0 || fstat(server.image_fd, &server.image) != 0) {
		err(1, "%s", argv[1]);
	}
	if (!server_mount(&server, argv[2])) {
		if (mount(argv[1], argv[2], NULL, MS_BIND, NULL) != 0) {
			err(1, "cannot bind %s", argv[2]);
		}
		return 0;
	}
	if (daemon(0, 1) != 0) {
		err(1, "cannot fork");
	}
	while (request_read(&server)) {
		request_serve(&server);
	}
	return 0;
}
