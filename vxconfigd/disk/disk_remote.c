// SPDX-License-Identifier: GPL-2.0-or-later
/* Blocking transfers to a disk that another node exports. */
#include "vxconfigd/disk/disk_remote.h"

#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <sys/param.h>

#include <libnbd.h>

#include "base/format/remote_path.h"
#include "base/ipc/sockets.h"
#include "base/paths.h"
#include "base/worker.h"

/* Returns the connection, on which NBD's handshake comes next. */
static int remote_ask(const char *path, struct remote_reply *out_reply)
{
	char name[PATH_MAX], request[REMOTE_PATH_SIZE] = "";
	uint8_t reply[REMOTE_REPLY_BYTES];

	snprintf(name, sizeof(name), "%s/" PATH_REMOTE_SOCKET, path_run_dir());
	snprintf(request, sizeof(request), "%s", path);

	const int fd = socket_connect_local(name);

	if (fd < 0) {
		return fd;
	}

	int error = socket_send(fd, request, sizeof(request))
			    ?: socket_receive_all(fd, reply, sizeof(reply));

	if (error == 0) {
		*out_reply = remote_reply_decode(reply);
		error = out_reply->error;
	}
	if (error != 0) {
		socket_close(fd);
	}
	return error ?: fd;
}

int disk_remote_open(const char *path, struct disk_io *io)
{
	struct remote_reply reply = { 0 };
	const int fd = remote_ask(path, &reply);

	if (fd < 0) {
		return fd;
	}
	io->remote = nbd_create();
	if (io->remote == NULL) {
		socket_close(fd);
		return -ENOMEM;
	}

	const int64_t bytes =
		nbd_connect_socket(io->remote, fd) == 0 ? nbd_get_size(io->remote) : -1;

	if (bytes < 0) {
		disk_remote_close(io);
		io->remote = NULL;
		return -EIO;
	}
	io->len = (uint64_t)bytes / VX_SECTOR;
	io->sector_bytes = reply.sector_bytes;
	snprintf(io->udid, sizeof(io->udid), "%s", reply.udid);
	return 0;
}

static int remote_result(int result)
{
	if (result == 0) {
		worker_note_progress();
		return 0;
	}
	return nbd_get_errno() == ENOSPC || nbd_get_errno() == EOPNOTSUPP ? -nbd_get_errno() : -EIO;
}

int disk_remote_read(const struct disk_io *io, uint64_t offset, size_t length, uint8_t *out)
{
	int error = 0;

	for (size_t done = 0; done < length && error == 0; done += REMOTE_TRANSFER_BYTES) {
		error = remote_result(nbd_pread(io->remote, out + done,
						MIN(length - done, REMOTE_TRANSFER_BYTES),
						offset + done, 0));
	}
	return error;
}

int disk_remote_write(const struct disk_io *io, uint64_t offset, size_t length, const uint8_t *data)
{
	int error = 0;

	for (size_t done = 0; done < length && error == 0; done += REMOTE_TRANSFER_BYTES) {
		error = remote_result(nbd_pwrite(io->remote, data + done,
						 MIN(length - done, REMOTE_TRANSFER_BYTES),
						 offset + done, LIBNBD_CMD_FLAG_FUA));
	}
	return error;
}

int disk_remote_punch(const struct disk_io *io, uint64_t offset, size_t length)
{
	return remote_result(nbd_zero(io->remote, length, offset, 0));
}

int disk_remote_flush(const struct disk_io *io)
{
	return remote_result(nbd_flush(io->remote, 0));
}

void disk_remote_close(const struct disk_io *io)
{
	nbd_close(io->remote);
}
