// SPDX-License-Identifier: GPL-2.0-or-later
/* Decides on the opens, closes and truncations of a volume's file. */
#include "volio/front/fuse_device.h"

#include <errno.h>
#include <stdlib.h>

#include "base/container.h"
#include "base/log.h"
#include "base/proto.h"
#include "volio/front/block_users.h"
#include "volio/front/fronts.h"
#include "volio/os/file_position.h"
#include "volio/os/users.h"

static void fuse_log_refusal(struct fuse_device *device, pid_t pid, const char *why)
{
	if (pid != device->refused_pid) {
		log_warning("%s: process %d may not open it for writing: %s", device->path,
			    (int)pid, why);
	}
	device->refused_pid = pid;
}

static void fuse_opened(struct opening *opening, int error, const char *)
{
	struct fuse_ask *ask = container_of(opening, struct fuse_ask, opening);
	struct fuse_device *device = fuse_server_owner(ask->server);
	struct opens *opens = &device->front->iod->opens;

	if (error == 0 && opening->look) { /* A full list is no reason for the monitor to fail. */
		(void)opens_add(opens, NULL, ask->pid, opening->how, false, &opening->entry);
	}
	ask->handle = (uint64_t)(uintptr_t)opening->entry |
		      (opening->of_loop ? FUSE_HANDLE_OF_LOOP : 0) |
		      (opening->look ? FUSE_HANDLE_OF_PROBE : 0);
	ask->result = error;
	ask->file = NULL;
	if (error == 0 && ask->write) {
		ask->file = record_alloc(1, sizeof(*ask->file));
		ask->file->handle = ask->handle;
		ask->file->thread = ask->pid;
		ask->file->of_block_device = opening->of_loop;
	}
	fuse_answer(ask);
}

static void fuse_open_volume(struct fuse_device *device, struct fuse_ask *ask)
{
	if (device->done != NULL) {
		ask->opening.done(&ask->opening, -ENODEV, "");
	} else {
		volume_open(device->volume, &ask->opening);
	}
}

/* V69: an open for writing must not reach a file system that is mounted from the volume. */
struct fuse_guard {
	struct worker_job job;
	struct fuse_device *device;
	struct fuse_ask *ask;
	struct user user;
	char anchor[BLOCK_PATH_MAX];
};

static void fuse_guard_run(struct worker_job *job)
{
	struct fuse_guard *guard = (struct fuse_guard *)job;

	users_find(&guard->user, 1, USERS_MOUNTS, guard->device->path);
	block_users_probe(&guard->user, &guard->anchor, 1);
}

/* Not EBUSY: mount(8) repeats that for ever when it sets up a loop device. */
static void fuse_guard_done(struct worker_job *job)
{
	struct fuse_guard *guard = (struct fuse_guard *)job;
	struct fuse_device *device = guard->device;
	struct fuse_ask *ask = guard->ask;

	if (job->error != 0) {
		fuse_opened(&ask->opening, -EAGAIN, "");
	} else if (guard->user.who[0] != '\0') {
		fuse_log_refusal(device, ask->pid, guard->user.who);
		fuse_opened(&ask->opening, -ETXTBSY, "");
	} else {
		fuse_open_volume(device, ask);
	}
	free(guard);
}

static void fuse_on_open(struct fuse_device *device, struct fuse_ask *ask)
{
	struct iod *iod = device->front->iod;
	struct fuse_guard *guard;

	ask->opening = (struct opening){
		.pid = ask->pid,
		.how = front_fuse.name,
		.write = ask->write,
		.look = ask->look,
		.of_loop = iod->opens.is_block != NULL &&
			   iod->opens.is_block(iod->opens.ctx, ask->pid),
		.done = fuse_opened,
	};
	if (!ask->write || ask->opening.of_loop || device->done != NULL ||
	    (device->volume->block_opens == 0 && !opens_has_of(&iod->opens, device->volume))) {
		fuse_open_volume(device, ask);
		return;
	}
	guard = record_alloc(1, sizeof(*guard));
	guard->device = device;
	guard->ask = ask;
	guard->user.device = front_block_device(device->volume, guard->anchor);
	guard->job.run = fuse_guard_run;
	guard->job.done = fuse_guard_done;
	worker_submit(iod->worker, "", &guard->job);
}

static struct open_entry *fuse_entry_of(const struct opens *opens, uint64_t handle)
{
	uintptr_t address = handle & ~(FUSE_HANDLE_OF_LOOP | FUSE_HANDLE_OF_PROBE);
	/* NOLINTNEXTLINE(performance-no-int-to-ptr): the kernel returns the handle as a number */
	struct open_entry *entry = (struct open_entry *)address;

	return opens_has(opens, entry) ? entry : NULL;
}

/* The probe's entry takes the place of the new one, because the kernel knows its handle. */
static void fuse_counted(struct opening *opening, int error, const char *)
{
	struct fuse_ask *ask = container_of(opening, struct fuse_ask, opening);
	const struct fuse_device *device = fuse_server_owner(ask->server);
	struct opens *opens = &device->front->iod->opens;
	struct open_entry *probe = fuse_entry_of(opens, ask->handle);

	if (error == 0 && probe != NULL) {
		probe->volume = opening->entry->volume;
	}
	if (error == 0) {
		opens_remove(opens, opening->entry);
	}
	ask->result = error == 0 && probe == NULL ? -EMFILE : error;
	fuse_answer(ask);
}

/* V233 */
static void fuse_on_count(struct fuse_device *device, struct fuse_ask *ask)
{
	ask->opening =
		(struct opening){ .pid = ask->pid, .how = front_fuse.name, .done = fuse_counted };
	fuse_open_volume(device, ask);
}

static void fuse_on_release(struct fuse_device *device, struct fuse_ask *ask)
{
	struct opens *opens = &device->front->iod->opens;
	struct open_entry *entry = fuse_entry_of(opens, ask->handle);

	if (entry != NULL) {
		opens_remove(opens, entry);
	}
	free(ask->file);
	ask->result = 0;
	fuse_answer(ask);
}

/* V65. A program that goes on after the error must not fill the log. */
static void fuse_on_refused(struct fuse_device *device, struct fuse_ask *ask)
{
	if (ask->result == -ESPIPE && ask->pid != device->refused_pid) {
		device->refused_pid = ask->pid;
		log_warning(
			"%s: process %d expects zeroes after a truncation, but a volume keeps its "
			"data: "
			"write every byte (cp --sparse=never, dd without conv=sparse), or do not "
			"truncate (dd conv=notrunc)",
			device->path, (int)ask->pid);
	}
	fuse_answer(ask);
}

static void fuse_position_run(struct worker_job *job)
{
	struct fuse_ask *ask = container_of(job, struct fuse_ask, job);
	const struct fuse_device *device = fuse_server_owner(ask->server);

	if (file_position_of_writer(ask->pid, device->file_system) > ask->apparent_size) {
		ask->result = -ESPIPE;
	}
}

static void fuse_position_done(struct worker_job *job)
{
	struct fuse_ask *ask = container_of(job, struct fuse_ask, job);

	fuse_on_refused(fuse_server_owner(ask->server), ask);
}

void fuse_on_ask(struct mail *mail)
{
	struct fuse_ask *ask = container_of(mail, struct fuse_ask, mail);
	struct fuse_device *device = fuse_server_owner(ask->server);

	switch (ask->kind) {
	case FUSE_ASK_OPEN:
		fuse_on_open(device, ask);
		break;
	case FUSE_ASK_RELEASE:
		fuse_on_release(device, ask);
		break;
	case FUSE_ASK_COUNT:
		fuse_on_count(device, ask);
		break;
	case FUSE_ASK_POSITION:
		ask->result = 0;
		ask->job.run = fuse_position_run;
		ask->job.done = fuse_position_done;
		worker_submit(device->front->iod->worker, "", &ask->job);
		break;
	case FUSE_ASK_REFUSED:
		fuse_on_refused(device, ask);
		break;
	}
}
