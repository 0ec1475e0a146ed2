// SPDX-License-Identifier: GPL-2.0-or-later
/* The only front end of the simulated vxiod. It also watches that a private group has one writer.
 */
#include "tests/lifesim/front.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "tests/lifesim/backups.h"
#include "tests/lifesim/block_front.h"
#include "tests/lifesim/model.h"
#include "volio/engine/vio.h"
#include "volio/front/fronts.h"
#include "volio/volume/opening.h"
#include "volio/volume/volume.h"

struct device {
	LIST_ENTRY(device) link;
	struct process *vxiod;
	struct iod *iod;
	struct volume *volume; /* NULL: the device was removed */
	uint64_t vol_rid;
	bool is_private;
	uint64_t added_us;
	unsigned int in_flight;
	void (*removed)(void *ctx);
	void *ctx;
};

struct transfer {
	struct opening opening; /* first, because its callback gets no other pointer */
	struct lane_call call;
	struct front_io io;
	struct device *device;
	struct thread *thread;
	uint64_t began_us;
	int error;
};

static LIST_HEAD(, device) devices;

/* The youngest device that has acknowledged a write, and when it first did. */
static const struct device *youngest_writer;
static uint64_t youngest_writer_us;

static struct device *device_find(const struct host *host, uint64_t vol_rid)
{
	struct device *device = LIST_FIRST(&devices);

	while (device != NULL && (!device->vxiod->alive || device->vxiod->host != host ||
				  device->volume->conf->rid != vol_rid ||
				  !model_has_group(device->volume->group->dgid))) {
		device = LIST_NEXT(device, link);
	}
	return device;
}

static struct device *device_find_named(const struct host *host, const char *name)
{
	struct device *device = LIST_FIRST(&devices);

	while (device != NULL && (!device->vxiod->alive || device->vxiod->host != host ||
				  strcmp(device->volume->conf->name, name) != 0)) {
		device = LIST_NEXT(device, link);
	}
	return device;
}

bool front_has_device_named(const struct host *host, const char *name)
{
	return device_find_named(host, name) != NULL;
}

bool front_has_device(const struct host *host, uint64_t vol_rid)
{
	return device_find(host, vol_rid) != NULL;
}

void front_renew_devices(const struct host *host)
{
	for (struct device *device = LIST_FIRST(&devices); device != NULL;
	     device = LIST_NEXT(device, link)) {
		if (device->vxiod->host == host) {
			device->added_us = world.now_us;
		}
	}
}

/* ---- the operations that vxiod calls ---- */

static int front_start(struct iod *iod, void **out_front)
{
	*out_front = iod;
	return 0;
}

static int front_start_none(struct iod *iod, void **out_front)
{
	(void)iod, (void)out_front;
	return -ENODEV;
}

static void front_stop(void *)
{
}

static int front_add(void *front, struct volume *volume, void **out_device)
{
	struct device *device = world_alloc(sizeof(*device));

	*device = (struct device){ .vxiod = world.running,
				   .iod = front,
				   .volume = volume,
				   .vol_rid = volume->conf->rid,
				   .is_private = !volume->group->shared,
				   .added_us = world.now_us };
	LIST_INSERT_HEAD(&devices, device, link);
	*out_device = device;
	return 0;
}

static void device_finish_removal(void *ctx)
{
	const struct device *device = ctx;

	device->removed(device->ctx);
}

static void front_remove(void *front, void *state, void (*done)(void *ctx), void *ctx)
{
	struct iod *iod = front;
	struct device *device = state;

	opens_remove_all(&iod->opens, device->volume, "sim");
	LIST_REMOVE(device, link);
	device->volume = NULL;
	device->removed = done;
	device->ctx = ctx;
	if (device->in_flight == 0) {
		world_later(1, device->vxiod, device_finish_removal, device);
	}
}

static void front_where(void *, const struct volume *volume, char *out, size_t size)
{
	snprintf(out, size, "sim:%s", volume->conf->name);
}

static const char *front_trouble(const void *)
{
	return "";
}

static const struct front_ops front_sim = { .name = "sim",
					    .start = front_start,
					    .stop = front_stop,
					    .add = front_add,
					    .remove = front_remove,
					    .trouble = front_trouble,
					    .where = front_where };
static const struct front_ops front_none = { .name = "none", .start = front_start_none };

const struct front_ops *const front_table[FRONT_COUNT] = { [FRONT_fuse] = &front_sim,
							   [FRONT_nbd] = &front_none,
							   [FRONT_block] = &front_sim_block };

/* ---- one transfer ---- */

static void check_one_writer(const struct transfer *transfer)
{
	const struct device *device = transfer->device, *other = youngest_writer;

	if (other == NULL || device->added_us > other->added_us) {
		youngest_writer = device;
		youngest_writer_us = world.now_us;
	} else if (other->vxiod->host != device->vxiod->host &&
		   (device->is_private || other->is_private) && device->vol_rid == other->vol_rid &&
		   transfer->began_us > youngest_writer_us) {
		world_fail(
			"OWNER host %s still writes after host %s has taken the group and written",
			device->vxiod->host->node, other->vxiod->host->node);
	}
}

static void transfer_end(struct transfer *transfer, int error)
{
	if (transfer->opening.entry != NULL && transfer->device->volume != NULL) {
		opens_remove(&transfer->device->volume->group->iod->opens, transfer->opening.entry);
	}
	transfer->error = error;
	thread_wake(transfer->thread);
}

static void transfer_on_lane_done(struct lane_call *call)
{
	struct transfer *transfer = call->ctx;
	struct device *device = transfer->device;

	if (call->result == 0 && transfer->io.kind == IO_WRITE && transfer->io.name == NULL) {
		check_one_writer(transfer);
	}
	transfer_end(transfer, call->result);
	if (--device->in_flight == 0 && device->volume == NULL) {
		device_finish_removal(device);
	}
}

static void transfer_on_io_done(struct io_request *request, int error)
{
	struct transfer *transfer = request->front;

	if (error == 0 && transfer->io.kind == IO_READ) {
		memcpy(transfer->io.data, request->data, transfer->io.length);
	}
	error = error == 0 && transfer->io.kind == IO_DISCARD && request->not_zeroed ? -EOPNOTSUPP
										     : error;
	io_request_put(request);
	lane_call_end(&transfer->call, error);
}

static void transfer_submit(struct lane_call *call)
{
	struct transfer *transfer = call->ctx;
	const struct front_io *io = &transfer->io;
	bool fits = io->offset + io->length <= call->vio->conf->length;
	struct io_request *request = fits ? io_request_get(call->vio) : NULL;

	if (request == NULL) {
		lane_call_end(call, -ENODEV);
		return;
	}
	request->kind = io->kind;
	request->durable = io->is_durable;
	request->fail_fast = io->is_probe;
	request->offset = io->kind != IO_FLUSH ? io->offset : 0;
	request->length = io->kind != IO_FLUSH ? io->length : 0;
	request->data = request->buffer;
	request->done = transfer_on_io_done;
	request->front = transfer;
	if (io->kind == IO_WRITE) {
		memcpy(request->buffer, io->data, io->length);
	}
	io_submit(request);
}

static void transfer_on_open(struct opening *opening, int error, const char *)
{
	struct transfer *transfer = (struct transfer *)opening;
	const struct volume *volume = transfer->device->volume;

	if (volume == NULL && opening->entry != NULL) { /* A rename has overtaken the open. */
		opens_remove(&transfer->device->iod->opens, opening->entry);
	}
	if (error != 0 || volume == NULL) {
		transfer_end(transfer, -ENODEV);
		return;
	}
	if (!transfer->io.is_of_backup) {
		backups_on_open(volume->conf->rid);
	}
	transfer->device->in_flight++;
	transfer->call = (struct lane_call){ .lane = volume->vio->lane,
					     .vio = volume->vio,
					     .run = transfer_submit,
					     .done = transfer_on_lane_done,
					     .ctx = transfer };
	lane_call_send(&transfer->call);
}

static void transfer_open(void *ctx)
{
	struct transfer *transfer = ctx;

	if (transfer->device->volume == NULL) {
		transfer_end(transfer, -ENODEV);
	} else {
		volume_open(transfer->device->volume, &transfer->opening);
	}
}

int front_transfer(const struct front_io *io)
{
	/* No real process has pid 0, so vxiod finds nothing about it in /proc. */
	struct transfer transfer = {
		.opening = { .pid = 0,
			     .how = "sim",
			     .write = io->kind != IO_READ,
			     .look = io->is_probe,
			     .serves_backups = io->is_of_backup,
			     .done = transfer_on_open },
		.io = *io,
		.device = io->name != NULL ? device_find_named(world.running->host, io->name)
					   : device_find(world.running->host, io->vol_rid),
		.thread = thread_self(),
		.began_us = world.now_us,
	};

	if (transfer.device == NULL) {
		return -ENODEV;
	}
	world_later(1, transfer.device->vxiod, transfer_open, &transfer);
	thread_wait(FOREVER);
	return transfer.error;
}

/* ---- a volume that stays open ---- */

static struct transfer *held[HOSTS_MAX];

static void hold_on_open(struct opening *opening, int error, const char *)
{
	struct transfer *transfer = (struct transfer *)opening;

	transfer->error = error;
	thread_wake(transfer->thread);
}

struct transfer *front_open(const struct host *host, const char *name, uint64_t limit_us)
{
	struct device *device = device_find_named(host, name);

	if (device == NULL) {
		return NULL;
	}

	struct transfer *transfer = world_alloc(sizeof(*transfer));

	*transfer =
		(struct transfer){ .opening = { .how = "sim", .write = true, .done = hold_on_open },
				   .device = device,
				   .thread = thread_self() };
	world_later(1, device->vxiod, transfer_open, transfer);
	return thread_wait(limit_us) && transfer->error == 0 ? transfer : NULL;
}

bool front_is_open(const struct transfer *transfer)
{
	return transfer != NULL && transfer->device->vxiod->alive &&
	       transfer->device->volume != NULL;
}

static void hold_end(void *ctx)
{
	transfer_end(ctx, 0);
}

bool front_close(struct transfer *transfer, uint64_t limit_us)
{
	if (!front_is_open(transfer)) {
		return false;
	}
	transfer->thread = thread_self();
	world_later(1, transfer->device->vxiod, hold_end, transfer);
	return thread_wait(limit_us);
}

bool front_hold(const struct host *host, const char *name)
{
	if (held[host->index] != NULL && held[host->index]->device->vxiod->alive) {
		return false;
	}
	held[host->index] = front_open(host, name, 60 * SECONDS);
	return held[host->index] != NULL;
}

bool front_release(const struct host *host)
{
	struct transfer *transfer = held[host->index];

	held[host->index] = NULL;
	return front_close(transfer, SECONDS);
}
