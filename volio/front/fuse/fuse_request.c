// SPDX-License-Identifier: GPL-2.0-or-later
/* What each FUSE request to a volume means. What is not here is answered with ENOSYS. */
#include <errno.h>
#include <fcntl.h>
#include <linux/falloc.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "volio/front/fuse/fuse_slot.h"

#define FUSE_ATTR_SECONDS 1
#define FUSE_OVERWRITE_BYTES (2 << 20) /* V9: the longest overwrite that a block device waits for */

/* Arguments behind the header; what did not fit into head went on in the buffer. */
static bool fuse_arguments(const struct fuse_slot *slot, const struct fuse_in_header *in, void *out,
			   size_t size)
{
	size_t head = sizeof(slot->head) - sizeof(*in), length = in->len - sizeof(*in);

	if (length < size) {
		return false;
	}
	memcpy(out, slot->head + sizeof(*in), size < head ? size : head);
	if (size > head) {
		memcpy((uint8_t *)out + head, slot->request->buffer, size - head);
	}
	return true;
}

static void fuse_init(struct fuse_slot *slot, const struct fuse_in_header *in)
{
	struct fuse_init_in args;
	struct fuse_init_out *out = &slot->reply.init;

	memset(&args, 0, sizeof(args));
	if (!fuse_arguments(slot, in, &args, 16)) { /* the part that every version has */
		fuse_reply(slot, -EINVAL, NULL, 0);
		return;
	}
	memset(out, 0, sizeof(*out));
	out->major = FUSE_KERNEL_VERSION;
	out->minor =
		args.minor < FUSE_KERNEL_MINOR_VERSION ? args.minor : FUSE_KERNEL_MINOR_VERSION;
	out->max_readahead = 0;
	out->flags =
		args.flags & (FUSE_ASYNC_READ | FUSE_BIG_WRITES | FUSE_ASYNC_DIO | FUSE_MAX_PAGES);
	out->max_background = FUSE_SLOTS;
	out->congestion_threshold = FUSE_SLOTS;
	out->max_write = VX_IO_BYTES;
	out->max_pages = (uint16_t)(VX_IO_BYTES / sysconf(_SC_PAGESIZE));
	out->time_gran = 1;
	fuse_reply(slot, args.major == FUSE_KERNEL_VERSION ? 0 : -EPROTO, out, sizeof(*out));
}

static void fuse_getattr(struct fuse_slot *slot)
{
	struct fuse_attr_out *out = &slot->reply.attr;
	uint64_t length = slot->server->vio->conf->length;

	memset(out, 0, sizeof(*out));
	out->attr_valid = slot->server->files.truncated > 0 ? 0 : FUSE_ATTR_SECONDS; /* fuse_stat() */
	out->attr.ino = FUSE_ROOT_ID;
	out->attr.size = length;
	out->attr.blocks = length / 512;
	out->attr.mode = S_IFREG | slot->server->mode;
	out->attr.uid = slot->server->uid;
	out->attr.gid = slot->server->gid;
	out->attr.nlink = 1;
	out->attr.blksize = 4096;
	out->attr.atime = out->attr.mtime = out->attr.ctime = slot->server->since_s;
	fuse_reply(slot, 0, out, sizeof(*out));
}

static void fuse_ask_main(struct fuse_slot *slot, enum fuse_ask_kind kind)
{
	slot->ask.kind = kind;
	slot->ask.mail.fn = slot->server->ask;
	mailbox_post(slot->server->vio->lane->main, &slot->ask.mail);
}

static void fuse_refuse(struct fuse_slot *slot, int error)
{
	slot->ask.result = error;
	fuse_ask_main(slot, FUSE_ASK_REFUSED);
}

/*
 * V65: dd conv=sparse skips the zeroes at the end of its input, and extends the file only if fstat()
 * calls it too short. That fstat() is the last chance to report that the zeroes are not there.
 */
static void fuse_stat(struct fuse_slot *slot)
{
	const struct fuse_file *file = fuse_files_truncated_by(&slot->server->files, slot->ask.pid);

	if (file == NULL) {
		fuse_getattr(slot);
		return;
	}
	slot->ask.apparent_size = file->apparent_size;
	fuse_ask_main(slot, FUSE_ASK_POSITION);
}

static void fuse_range_next(struct fuse_slot *slot);

/* V65: the volume keeps its size. What a program cuts off and then adds again becomes zeroes. */
static void fuse_resize(struct fuse_slot *slot, uint64_t handle, uint64_t size)
{
	int rc = fuse_files_resize(&slot->server->files, handle, slot->ask.pid, size,
				   slot->server->vio->conf->length, &slot->start);

	if (rc != 0) {
		fuse_refuse(slot, rc);
	} else if (slot->start == size) {
		fuse_getattr(slot);
	} else {
		slot->range_kind = IO_HOLE;
		slot->range_handle = handle;
		slot->range_is_resize = true;
		slot->overwrite_end = slot->checked = 0;
		slot->cursor = slot->start;
		slot->end = size;
		fuse_range_next(slot);
	}
}

void fuse_server_set_permissions(struct fuse_server *server, const struct device_permissions *permissions)
{
	server->uid = permissions->uid;
	server->gid = permissions->gid;
	server->mode = permissions->mode;
}

/* V67: the kernel has checked the caller's rights. It lasts until the record changes or the device is made anew. */
static void fuse_chown(struct fuse_server *server, const struct fuse_setattr_in *args)
{
	if ((args->valid & FATTR_UID) != 0) {
		server->uid = args->uid;
	}
	if ((args->valid & FATTR_GID) != 0) {
		server->gid = args->gid;
	}
	if ((args->valid & FATTR_MODE) != 0) {
		server->mode = args->mode & 0777;
	}
}

static void fuse_setattr(struct fuse_slot *slot, const struct fuse_in_header *in)
{
	struct fuse_setattr_in args;

	if (!fuse_arguments(slot, in, &args, sizeof(args))) {
		fuse_reply(slot, -EINVAL, NULL, 0);
		return;
	}
	fuse_chown(slot->server, &args);
	if ((args.valid & FATTR_SIZE) != 0) {
		fuse_resize(slot, (args.valid & FATTR_FH) != 0 ? args.fh : 0, args.size);
	} else {
		fuse_getattr(slot);
	}
}

static void fuse_statfs(struct fuse_slot *slot)
{
	const struct volconf *conf = slot->server->vio->conf;
	struct fuse_statfs_out *out = &slot->reply.statfs;

	memset(out, 0, sizeof(*out));
	out->st.bsize = out->st.frsize = conf->block; /* V9 */
	/* No blocks and no inodes: df and monitors would take the volume for a full file system. */
	out->st.namelen = VX_NAME_MAX;
	fuse_reply(slot, 0, out, sizeof(*out));
}

static void fuse_lseek(struct fuse_slot *slot, const struct fuse_in_header *in)
{
	struct fuse_lseek_in args;
	uint64_t length = slot->server->vio->conf->length;

	if (!fuse_arguments(slot, in, &args, sizeof(args)) ||
	    (args.whence != SEEK_DATA && args.whence != SEEK_HOLE)) {
		fuse_reply(slot, -EINVAL, NULL, 0);
	} else if (args.offset >= length) {
		fuse_reply(slot, -ENXIO, NULL, 0);
	} else { /* all of a volume is data */
		slot->reply.lseek.offset = args.whence == SEEK_DATA ? args.offset : length;
		fuse_reply(slot, 0, &slot->reply.lseek, sizeof(slot->reply.lseek));
	}
}

static void fuse_read_begin(struct fuse_slot *slot);

static void fuse_ask_answered(struct mail *mail)
{
	struct fuse_ask *ask = (struct fuse_ask *)((char *)mail - offsetof(struct fuse_ask, mail));
	struct fuse_slot *slot =
		(struct fuse_slot *)((char *)ask - offsetof(struct fuse_slot, ask));

	if (ask->kind == FUSE_ASK_POSITION && ask->result == 0) {
		fuse_getattr(slot);
	} else if (ask->kind == FUSE_ASK_COUNT && ask->result == 0) {
		fuse_read_begin(slot);
	} else if (ask->kind == FUSE_ASK_OPEN && ask->result == 0) {
		if (ask->file != NULL) {
			fuse_files_add(&slot->server->files, ask->file);
		}
		if ((ask->handle & FUSE_HANDLE_OF_LOOP) != 0) {
			slot->server->loop_opener = ask->pid;
		}
		slot->reply.open = (struct fuse_open_out){
			.fh = ask->handle,
			/* NOFLUSH: a close asks nothing; it could not be killed while it waits */
			.open_flags = FOPEN_DIRECT_IO | FOPEN_PARALLEL_DIRECT_WRITES | FOPEN_NOFLUSH,
		};
		fuse_reply(slot, 0, &slot->reply.open, sizeof(slot->reply.open));
	} else {
		fuse_reply(slot, ask->result, NULL, 0);
	}
}

void fuse_answer(struct fuse_ask *ask)
{
	ask->mail.fn = fuse_ask_answered;
	mailbox_post(&ask->server->vio->lane->in, &ask->mail);
}

static bool fuse_is_look(uint32_t flags)
{
	return (flags & O_ACCMODE) == O_RDONLY && (flags & (O_NONBLOCK | O_DIRECT)) == (O_NONBLOCK | O_DIRECT);
}

static void fuse_open(struct fuse_slot *slot, const struct fuse_in_header *in)
{
	struct fuse_open_in args;

	if (!fuse_arguments(slot, in, &args, sizeof(args))) {
		fuse_reply(slot, -EINVAL, NULL, 0);
		return;
	}
	slot->ask.write = (args.flags & O_ACCMODE) != O_RDONLY;
	slot->ask.look = fuse_is_look(args.flags);

	int rc = slot->ask.write ? fuse_files_open(&slot->server->files, slot->ask.pid) : 0;

	if (rc != 0) {
		fuse_refuse(slot, rc);
		return;
	}
	fuse_ask_main(slot, FUSE_ASK_OPEN);
}

static void fuse_release(struct fuse_slot *slot, const struct fuse_in_header *in)
{
	struct fuse_release_in args;

	if (!fuse_arguments(slot, in, &args, sizeof(args))) {
		fuse_reply(slot, -EINVAL, NULL, 0);
		return;
	}
	slot->ask.handle = args.fh;
	slot->ask.file = fuse_files_remove(&slot->server->files, args.fh);
	fuse_ask_main(slot, FUSE_ASK_RELEASE);
}

/* ---- data ---- */

static void fuse_read_done(struct io_request *request, int error)
{
	fuse_reply(request->front, error, request->data, request->length);
}

static void fuse_write_done(struct io_request *request, int error)
{
	struct fuse_slot *slot = request->front;

	slot->reply.write = (struct fuse_write_out){ .size = (uint32_t)request->length };
	fuse_reply(slot, error, &slot->reply.write, sizeof(slot->reply.write));
}

static void fuse_flush_done(struct io_request *request, int error)
{
	fuse_reply(request->front, error, NULL, 0);
}

static void fuse_range_done(struct io_request *request, int error)
{
	struct fuse_slot *slot = request->front;

	/* V131: under a link the zeroes would fill a cache. If the kernel needs them, it writes them itself. */
	if (error == 0 && request->not_zeroed &&
	    ((slot->end - slot->start <= FUSE_OVERWRITE_BYTES && request->vio->conf->linked == 0) ||
	     !fuse_files_is_block_device(&slot->server->files, slot->range_handle))) {
		slot->cursor = slot->piece;
		slot->overwrite_end = slot->end;
	} else if (error == 0 && request->not_zeroed) {
		error = -EOPNOTSUPP; /* a punched hole must read as zeroes */
	}
	if (error == 0 && slot->cursor < slot->end) {
		io_request_renew(request);
		fuse_range_next(slot);
		return;
	}
	if (error == 0) {
		fuse_files_filled(&slot->server->files, slot->range_handle, slot->ask.pid, slot->start,
				  slot->end);
	}
	if (error == 0 && slot->range_is_resize) {
		fuse_getattr(slot);
	} else {
		fuse_reply(slot, error, NULL, 0);
	}
}

static void fuse_submit(struct fuse_slot *slot, enum io_kind kind, uint64_t offset, uint64_t length,
			void (*done)(struct io_request *request, int error))
{
	struct io_request *request = slot->request;

	request->front = slot;
	request->kind = kind;
	request->offset = offset;
	request->length = length;
	request->data = request->buffer;
	request->done = done;
	io_submit(request);
}

static void fuse_read_begin(struct fuse_slot *slot)
{
	fuse_submit(slot, IO_READ, slot->start, slot->end - slot->start, fuse_read_done);
}

static void fuse_read(struct fuse_slot *slot, const struct fuse_in_header *in)
{
	struct fuse_read_in args;
	uint64_t length = slot->server->vio->conf->length;

	if (!fuse_arguments(slot, in, &args, sizeof(args)) || args.size > VX_IO_BYTES) {
		fuse_reply(slot, -EINVAL, NULL, 0);
		return;
	}
	if (args.offset >= length || args.size == 0) {
		fuse_reply(slot, 0, NULL, 0);
		return;
	}
	slot->request->of_block_device = (args.fh & FUSE_HANDLE_OF_LOOP) != 0;
	slot->start = args.offset;
	slot->end = args.size < length - args.offset ? args.offset + args.size : length;
	if ((args.fh & FUSE_HANDLE_OF_PROBE) != 0 && slot->end > VX_BLOCK) {
		slot->ask.handle = args.fh;
		fuse_ask_main(slot, FUSE_ASK_COUNT);
		return;
	}
	slot->request->fail_fast = (args.fh & FUSE_HANDLE_OF_PROBE) != 0;
	fuse_read_begin(slot);
}

/* V9: the kernel cuts a write of whole blocks anywhere, but only its last piece can be so short. */
static bool fuse_is_part_of_block(const struct fuse_write_in *args, uint32_t block)
{
	return (args->flags & O_DIRECT) != 0 && block > VX_SECTOR && args->size < block &&
	       (args->offset + args->size) % block != 0;
}

static void fuse_write(struct fuse_slot *slot, const struct fuse_in_header *in)
{
	struct fuse_write_in args;
	uint64_t length = slot->server->vio->conf->length;

	_Static_assert(sizeof(struct fuse_in_header) + sizeof(struct fuse_write_in) ==
			       FUSE_HEAD_BYTES,
		       "aligned data");
	if (!fuse_arguments(slot, in, &args, sizeof(args)) || args.size > VX_IO_BYTES ||
	    in->len != FUSE_HEAD_BYTES + args.size ||
	    fuse_is_part_of_block(&args, slot->server->vio->conf->block)) {
		fuse_reply(slot, -EINVAL, NULL, 0);
		return;
	}
	if (args.offset >= length || args.size == 0) {
		fuse_reply(slot, args.size == 0 ? 0 : -ENOSPC, NULL, 0);
		return;
	}

	int rc = fuse_files_write(&slot->server->files, args.fh, slot->ask.pid, args.offset, args.size);

	if (rc != 0) {
		fuse_refuse(slot, rc);
		return;
	}
	/* O_SYNC contains it, RWF_DSYNC becomes it: for direct I/O the kernel flushes nothing itself */
	slot->request->of_block_device = (args.fh & FUSE_HANDLE_OF_LOOP) != 0;
	slot->server->loop_opener = slot->request->of_block_device ? 0 : slot->server->loop_opener;
	slot->request->durable = (args.flags & O_DSYNC) != 0;
	fuse_submit(slot, IO_WRITE, args.offset,
		    args.size < length - args.offset ? args.size : length - args.offset,
		    fuse_write_done);
}

static bool fuse_is_zero(const uint8_t *data, uint64_t length)
{
	return data[0] == 0 && memcmp(data, data + 1, length - 1) == 0;
}

/* Returns the end of the pages from offset on that are all zeroes, or that all have data. */
static uint64_t fuse_run_end(const struct io_request *read, uint64_t offset, bool zeroes)
{
	uint64_t end = read->offset + read->length;

	while (offset < end) {
		uint64_t next = offset - offset % IO_EDGE + IO_EDGE;

		next = next < end ? next : end;
		if (fuse_is_zero(read->data + (offset - read->offset), next - offset) != zeroes) {
			break;
		}
		offset = next;
	}
	return offset;
}

/* The same piece of the same plex is read again, for the data behind this write. */
static void fuse_overwritten(struct io_request *request, int error)
{
	struct fuse_slot *slot = request->front;

	slot->checked = request->offset + request->length;
	fuse_range_done(request, error);
}

/*
 * V9: a page with data has its space already, so zeroes over it take none. Other pages are left alone.
 * Every plex is read: where nothing was written since init=active, they may differ.
 */
static void fuse_overwrite(struct io_request *request, int error)
{
	struct fuse_slot *slot = request->front;
	uint64_t from, end = request->offset + request->length;

	if (error != 0) {
		fuse_range_done(request, error);
		return;
	}
	from = fuse_run_end(request, slot->checked > request->offset ? slot->checked : request->offset, true);
	if (from >= end) {
		slot->checked = 0;
		request->read_from = request->has_next_plex ? request->read_from + 1 : 0;
		slot->cursor = request->has_next_plex ? request->offset : end;
		fuse_range_done(request, 0);
		return;
	}
	end = fuse_run_end(request, from, false);
	io_request_renew(request);
	memset(request->buffer, 0, end - from);
	fuse_submit(slot, IO_WRITE, from, end - from, fuse_overwritten);
}

/* A hole is punched into whole blocks, and its edges are overwritten. */
static void fuse_range_next(struct fuse_slot *slot)
{
	const struct volconf *conf = slot->server->vio->conf;
	bool any_block = slot->range_kind == IO_HOLE || (conf->layered && !conf->block_is_fixed);
	uint64_t unit = any_block ? IO_EDGE : conf->block;
	uint64_t offset = slot->cursor, length = slot->end - offset;

	if (slot->range_kind != IO_ZERO && offset >= slot->overwrite_end) {
		if (length < unit) {
			slot->overwrite_end = slot->end;
		} else if (offset % unit != 0) {
			slot->overwrite_end = offset - offset % unit + unit;
		} else {
			length -= length % unit;
		}
	}
	if (offset < slot->overwrite_end) {
		slot->request->read_from += slot->request->read_from == 0;
		fuse_submit(slot, IO_READ, offset, io_cut(IO_READ, offset, slot->overwrite_end - offset),
			    fuse_overwrite);
		return;
	}
	length = io_cut(slot->range_kind, offset, length);
	slot->piece = offset;
	slot->cursor += length;
	fuse_submit(slot, slot->range_kind, offset, length, fuse_range_done);
}

static void fuse_fallocate(struct fuse_slot *slot, const struct fuse_in_header *in)
{
	struct fuse_fallocate_in args;
	uint64_t length = slot->server->vio->conf->length;

	if (!fuse_arguments(slot, in, &args, sizeof(args))) {
		fuse_reply(slot, -EINVAL, NULL, 0);
		return;
	}
	slot->range_kind = IO_ZERO;
	if (args.mode == (FALLOC_FL_PUNCH_HOLE | FALLOC_FL_KEEP_SIZE)) {
		slot->range_kind = IO_DISCARD;
	} else if ((args.mode & ~(uint32_t)FALLOC_FL_KEEP_SIZE) != FALLOC_FL_ZERO_RANGE) {
		fuse_reply(slot, -EOPNOTSUPP, NULL, 0);
		return;
	}
	if (args.offset >= length || args.length == 0) {
		fuse_reply(slot, args.length == 0 ? -EINVAL : 0, NULL, 0);
		return;
	}
	slot->request->of_block_device = (args.fh & FUSE_HANDLE_OF_LOOP) != 0;
	slot->server->loop_opener = slot->request->of_block_device ? 0 : slot->server->loop_opener;
	slot->range_handle = args.fh;
	slot->range_is_resize = false;
	slot->overwrite_end = slot->checked = 0;
	slot->start = slot->cursor = args.offset;
	slot->end = args.length < length - args.offset ? args.offset + args.length : length;
	fuse_range_next(slot);
}

/* ---- dispatch ---- */

/*
 * Newer kernels flush a file when a loop device is attached to it. That device has written nothing yet, and a flush that waited for
 * a disk or a link (V55, V200) would hold up all block devices of the node, and its leave.
 */
static void fuse_fsync(struct fuse_slot *slot, const struct fuse_in_header *in)
{
	struct fuse_fsync_in args;
	const bool of_loop = fuse_arguments(slot, in, &args, sizeof(args)) && (args.fh & FUSE_HANDLE_OF_LOOP) != 0;

	if (in->pid != 0 && in->pid == slot->server->loop_opener && of_loop) {
		fuse_reply(slot, 0, NULL, 0);
	} else {
		slot->request->of_block_device = of_loop;
		fuse_submit(slot, IO_FLUSH, 0, 0, fuse_flush_done);
	}
}

void fuse_dispatch(struct fuse_slot *slot, const struct fuse_in_header *in)
{
	switch (in->opcode) {
	case FUSE_READ:
		fuse_read(slot, in);
		break;
	case FUSE_WRITE:
		fuse_write(slot, in);
		break;
	case FUSE_FSYNC:
		fuse_fsync(slot, in);
		break;
	case FUSE_FALLOCATE:
		fuse_fallocate(slot, in);
		break;
	case FUSE_INIT:
		fuse_init(slot, in);
		break;
	case FUSE_GETATTR:
		fuse_stat(slot);
		break;
	case FUSE_SETATTR:
		fuse_setattr(slot, in);
		break;
	case FUSE_STATFS:
		fuse_statfs(slot);
		break;
	case FUSE_LSEEK:
		fuse_lseek(slot, in);
		break;
	case FUSE_OPEN:
		fuse_open(slot, in);
		break;
	case FUSE_RELEASE:
		fuse_release(slot, in);
		break;
	case FUSE_FORGET:
	case FUSE_BATCH_FORGET:
		fuse_no_reply(slot);
		break;
	case FUSE_DESTROY:
		fuse_reply(slot, 0, NULL, 0);
		break;
	default: /* the kernel remembers that it is not there; INTERRUPT: V30 looks for itself */
		fuse_reply(slot, -ENOSYS, NULL, 0);
		break;
	}
}
