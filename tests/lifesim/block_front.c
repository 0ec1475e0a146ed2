// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The kernel's side of a block device: its read-only flag, one page of its cache, and a mount.
 * A transfer reads the volume's first block, or writes back what it has read.
 */
#include "tests/lifesim/block_front.h"

#include <errno.h>
#include <string.h>

#include "base/proto.h"
#include "tests/lifesim/host.h"
#include "tests/lifesim/player.h"
#include "volio/volume/volume.h"

#define HELPER_US (3 * MS)
#define SEARCH_US (200 * MS)
#define PATIENCE_US (2 * SECONDS)
#define PENDING 1

struct device {
	LIST_ENTRY(device) link;
	struct process *vxiod;
	struct volume *volume; /* NULL: it was removed */
	struct open_entry *entry;
	bool is_read_only, is_changing, is_dirty, has_lost_page;
	bool is_listed, is_mounted; /* A file system outlives its entry in the mount table. */
	bool has_reader;	    /* a read-only mount */
	bool falls_back; /* mount(8) has found the device read-only, and tries it that way */
	bool open_waits;
	/* the transfer under way */
	struct lane_call call;
	void (*next)(struct device *device, int error);
	int result;
	uint8_t block[VX_BLOCK];
	uint64_t lag_us;
};

static LIST_HEAD(, device) devices;

/* ---- transfers ---- */

static void transfer_on_io(struct io_request *request, int error)
{
	struct device *device = request->front;

	if (error == 0 && request->kind == IO_READ) {
		memcpy(device->block, request->data, VX_BLOCK);
	}
	io_request_put(request);
	lane_call_end(&device->call, error);
}

static void transfer_run(struct lane_call *call)
{
	struct device *device = call->ctx;
	struct io_request *request = io_request_get(call->vio);

	request->kind = (enum io_kind)call->bits;
	request->of_block_device = true;
	request->offset = 0;
	request->length = request->kind == IO_FLUSH ? 0 : VX_BLOCK;
	request->data = memcpy(request->buffer, device->block, VX_BLOCK);
	request->done = transfer_on_io;
	request->front = device;
	io_submit(request);
}

static void transfer_on_done(struct lane_call *call)
{
	struct device *device = call->ctx;

	device->next(device, call->result);
}

static void transfer(struct device *device, enum io_kind kind,
		     void (*next)(struct device *device, int error))
{
	device->next = next;
	device->call = (struct lane_call){ .lane = device->volume->vio->lane,
					   .vio = device->volume->vio,
					   .bits = kind,
					   .run = transfer_run,
					   .done = transfer_on_done,
					   .ctx = device };
	lane_call_send(&device->call);
}

static void transfer_end(struct device *device, int error)
{
	device->result = error;
}

/* ---- the operations that vxiod calls ---- */

static int block_start(struct iod *iod, void **out_front)
{
	*out_front = iod;
	return player_has(WITH_DEVICES) ? 0 : -ENODEV;
}

static void block_stop(void *)
{
}

static void block_follow(void *ctx);

static void block_on_flag_changed(void *ctx)
{
	struct device *device = ctx;

	device->is_changing = false;
	device->is_read_only = !device->is_read_only;
	if (!device->is_read_only && device->is_dirty) {
		device->is_dirty = false;
		device->has_lost_page = true;
	}
	if (device->volume != NULL) {
		holder_set_protected(device->volume, device->is_read_only);
	}
}

static void block_follow(void *ctx)
{
	struct device *device = ctx;

	if (!device->is_changing && device->is_read_only != holder_is_other(device->volume)) {
		device->is_changing = true;
		world_later(HELPER_US, device->vxiod, block_on_flag_changed, device);
	}
	if (device->open_waits && !device->is_changing && !block_lease_is_asking(device->volume)) {
		device->open_waits = false;
		device->result = 0;
	}
}

static bool block_is_changing(const void *ctx)
{
	const struct device *device = ctx;

	return device->is_changing || device->is_read_only != holder_is_other(device->volume);
}

static int block_add(void *front, struct volume *volume, void **out_device)
{
	struct iod *iod = front;
	struct device *device = world_alloc(sizeof(*device));

	*device = (struct device){ .vxiod = world.running, .volume = volume };
	LIST_INSERT_HEAD(&devices, device, link);
	*out_device = device;
	block_follow(device);
	return opens_add_block(&iod->opens, volume, true, &device->entry);
}

static void block_remove(void *front, void *state, void (*done)(void *ctx), void *ctx)
{
	struct iod *iod = front;
	struct device *device = state;

	opens_remove(&iod->opens, device->entry);
	LIST_REMOVE(device, link);
	device->volume = NULL;
	world_later(1, device->vxiod, done, ctx);
}

static void block_notice(void *ctx)
{
	const struct device *device = ctx;

	holder_set_found(device->volume,
			 device->is_listed && block_lease_is_held(device->volume) ? "mounted" : "");
}

static void block_find_mounts(void *device, struct gather *)
{
	block_notice(device);
}

static void block_find_user(void *ctx, struct gather *)
{
	const struct device *device = ctx;

	opens_use(&device->volume->group->iod->opens, device->volume, 0,
		  device->is_mounted || device->has_reader ? "mounted" : "");
}

static void block_look(void *front, const Vx__IodQuery *, struct gather *gather)
{
	for (struct device *device = LIST_FIRST(&devices); device != NULL;
	     device = LIST_NEXT(device, link)) {
		if (device->vxiod->alive && device->volume->group->iod == front) {
			block_find_user(device, gather);
		}
	}
}

static void block_list_mounts(void *front, Vx__IodReport *report, struct gather *)
{
	for (const struct device *device = LIST_FIRST(&devices); device != nullptr;
	     device = LIST_NEXT(device, link)) {
		if (device->vxiod->alive && device->volume->group->iod == front &&
		    (device->is_listed || device->has_reader)) {
			Vx__VolumeMount *mount = PROTO_NEW(vx__volume_mount, Vx__VolumeMount);

			proto_string_set(&mount->dgid, device->volume->group->dgid);
			proto_string_set(&mount->type, "xfs");
			mount->vol_rid = device->volume->conf->rid;
			mount->read_only = !device->is_listed;
			PROTO_ADD(report->mount, report->n_mount, mount);
		}
	}
}

static void block_on_searched(void *gather)
{
	gather_end(gather, 0, "");
}

static void block_cache(void *ctx, enum front_cache_step step, struct gather *gather)
{
	struct device *device = ctx;

	if (step == FRONT_CACHE_PURGE) {
		device->has_lost_page |= device->is_dirty;
		device->is_dirty = false;
	}
	gather_add(gather);
	if (step == FRONT_CACHE_USERS) { /* It reads all of /proc. */
		world_later(SEARCH_US, device->vxiod, block_on_searched, gather);
		return;
	}
	if (step == FRONT_CACHE_CLAIM) {
		gather_end(gather, device->is_mounted || device->falls_back ? -EBUSY : 0, "");
		return;
	}
	gather_end(gather, device->is_dirty ? -ESTALE : 0, "");
}

static void block_where(void *, const struct volume *volume, char *out, size_t size)
{
	snprintf(out, size, "block:%s", volume->conf->name);
}

static struct front_driver block_driver(const void *)
{
	return (struct front_driver){ "sim", "", true };
}

static uint64_t block_length(const void *device)
{
	return ((const struct device *)device)->volume->conf->length;
}

static const char *block_trouble(const void *)
{
	return "";
}

const struct front_ops front_sim_block = { .name = "block",
					   .start = block_start,
					   .stop = block_stop,
					   .add = block_add,
					   .remove = block_remove,
					   .look = block_look,
					   .find_user = block_find_user,
					   .find_mounts = block_find_mounts,
					   .list_mounts = block_list_mounts,
					   .follow_holder = block_follow,
					   .is_changing = block_is_changing,
					   .cache = block_cache,
					   .trouble = block_trouble,
					   .driver = block_driver,
					   .length = block_length,
					   .where = block_where };

/* ---- steps ---- */

static struct device *step_device(const struct step *step)
{
	struct device *device = LIST_FIRST(&devices);

	while (device != NULL && (!device->vxiod->alive || device->vxiod->host != step_host(step) ||
				  strcmp(device->volume->conf->name, step->volume) != 0)) {
		device = LIST_NEXT(device, link);
	}
	if (device == NULL) {
		world_fail("EXPECT volume %s has no block device", step->volume);
	}
	return device;
}

void block_play_await(const struct step *step)
{
	const struct device *device = step_device(step);
	const uint64_t until_us = world.now_us + (step->within_us ?: step->throughout_us ?: PATIENCE_US);

	while (device->result == PENDING && world.now_us < until_us) {
		thread_sleep(100);
	}
	if (step->result != (device->result == PENDING ? RESULT_WAITS
			     : device->result == 0     ? RESULT_OK
						       : RESULT_FAILS)) {
		world_fail("EXPECT the block device gives %s",
			   device->result == PENDING ? "no answer" : strerror(-device->result));
	}
}

static void step_run(const struct step *step, event_fn *begin)
{
	struct device *device = step_device(step);

	device->result = PENDING;
	device->lag_us = step->lag_us;
	world_later(1, device->vxiod, begin, device);
	block_play_await(step);
}

static void open_begin(void *ctx)
{
	struct device *device = ctx;

	block_lease_ask_for_open(device->volume);
	device->open_waits = true;
	block_follow(device);
}

void block_play_open(const struct step *step)
{
	step_run(step, open_begin);
}

static void mount_on_written(struct device *device, int error)
{
	device->is_listed = device->is_mounted = error == 0;
	device->has_reader &= error != 0;
	world_later(device->lag_us + MS, device->vxiod, block_notice, device);
	transfer_end(device, error);
}

static void mount_on_read(struct device *device, int error)
{
	if (error != 0) {
		mount_on_written(device, error);
	} else {
		transfer(device, IO_WRITE, mount_on_written);
	}
}

static void mount_on_fallback(struct device *device, int error)
{
	if (error == 0) {
		world_fail("EXPECT the mount has come up read-only");
	}
	device->falls_back = false;
	transfer_end(device, error);
}

static void mount_begin(void *ctx)
{
	struct device *device = ctx;

	if (device->is_read_only && device->volume->conf->exclusive) {
		device->falls_back = true;
		transfer(device, IO_READ, mount_on_fallback);
	} else if (device->is_read_only) {
		transfer_end(device, -EROFS);
	} else {
		device->is_mounted = true;
		transfer(device, IO_READ, mount_on_read);
	}
}

void block_play_mount(const struct step *step)
{
	step_run(step, mount_begin);
}

void block_play_mount_read_only(const struct step *step)
{
	step_device(step)->has_reader = true;
}

static void unmount_end(void *ctx)
{
	struct device *device = ctx;

	device->is_mounted = false;
	world_later(device->lag_us + MS, device->vxiod, block_notice, device);
}

void block_play_unmount(const struct step *step)
{
	struct device *device = step_device(step);

	device->is_listed = device->has_reader = false;
	device->lag_us = step->lag_us;
	world_later(step->lag_us + MS, device->vxiod, block_notice, device);
	world_later(step->for_us != FOREVER ? step->for_us : 0, device->vxiod, unmount_end, device);
}

static void flush_begin(void *ctx)
{
	struct device *device = ctx;

	device->volume->vio->lane->mount_changes++;
	transfer(device, IO_FLUSH, transfer_end);
}

void block_play_flush(const struct step *step)
{
	step_run(step, flush_begin);
}

static void read_begin(void *ctx)
{
	transfer(ctx, IO_READ, transfer_end);
}

void block_play_read(const struct step *step)
{
	step_run(step, read_begin);
}

static void cache_begin(void *ctx)
{
	struct device *device = ctx;

	device->is_dirty |= !device->is_read_only;
	transfer_end(device, device->is_read_only ? -EPERM : 0);
}

void block_play_cache(const struct step *step)
{
	step_run(step, cache_begin);
}

static void write_on_done(struct device *device, int error)
{
	device->is_dirty = false;
	transfer_end(device, device->has_lost_page ? -EIO : error);
	device->has_lost_page = false;
}

static void write_begin(void *ctx)
{
	transfer(ctx, IO_WRITE, write_on_done);
}

void block_play_write(const struct step *step)
{
	step_run(step, write_begin);
}
