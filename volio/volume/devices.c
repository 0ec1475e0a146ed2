// SPDX-License-Identifier: GPL-2.0-or-later
/* The devices of volumes. */
#include "volio/volume/devices.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/proto.h"
#include "base/timeouts.h"
#include "volio/link/control.h"
#include "volio/volume/volume.h"

struct devices_asked {
	uint64_t asker, cookie;
};

static void device_gone(void *ctx)
{
	struct volume *volume = ctx;

	if (--volume->devices_going == 0 && volume->renaming) {
		volume->renaming = false;
		if (!volume_is_leaving(volume)) {
			devices_update(volume);
		}
	}
	devices_poke(volume->group->iod);
	if (volume->devices_going == 0 && volume->devices_waiter != NULL) {
		gather_end(volume->devices_waiter, 0, NULL);
	}
}

static void device_remove(struct volume *volume, enum front_id id)
{
	struct iod *iod = volume->group->iod;
	void *device = volume->device[id];

	if (device != NULL) {
		volume->device[id] = NULL;
		volume->devices_going++;
		iod->front_table[id]->remove(iod->front[id], device, device_gone, volume);
	}
}

void devices_remove(struct volume *volume, struct gather *gather)
{
	for (enum front_id id = 0; id < FRONT_COUNT; id++) {
		device_remove(volume, id);
	}
	if (volume->devices_going > 0) {
		gather_add(gather);
		volume->devices_waiter = gather;
	}
}

/* V88: the old devices go first, because the end of a device drops the opens that its front end recorded. */
static void devices_follow_name(struct volume *volume)
{
	if (strcmp(volume->device_name, volume->conf->name) == 0) {
		return;
	}
	snprintf(volume->device_name, sizeof(volume->device_name), "%s", volume->conf->name);
	for (enum front_id id = 0; id < FRONT_COUNT; id++) {
		device_remove(volume, id);
	}
	volume->renaming = volume->devices_going > 0;
}

void devices_update(struct volume *volume)
{
	Vx__Activation activation = volume->group->activation;
	bool wanted = activation != VX__ACTIVATION__ACT_OFF && volconf_is_usable(volume->conf) &&
		      volume->conf->upper_rid == 0 && !volume->conf->withheld;
	struct iod *iod = volume->group->iod;

	volume->vio->read_only =
		activation == VX__ACTIVATION__ACT_SR || activation == VX__ACTIVATION__ACT_RO;
	block_lease_require(volume, volume->conf->exclusive && volume->group->shared);
	holder_follow(volume);
	permissions_update(volume);
	devices_follow_name(volume);
	for (enum front_id id = 0; id < FRONT_COUNT; id++) {
		const struct front_ops *front = iod->front_table[id];

		if (!wanted || volume->renaming || iod->front[id] == NULL ||
		    (front->wanted != NULL && !front->wanted(volume))) {
			device_remove(volume, id);
		} else if (volume->device[id] == NULL) {
			(void)front->add(iod->front[id], volume, &volume->device[id]);
		} else if (front->changed != NULL) {
			front->changed(volume->device[id]);
		}
	}
	if (!wanted) {
		openings_end(volume, -ENODEV, "");
		opens_drop_hold(&iod->opens, volume);
	}
	if (volume->holder.is_told) {
		holders_poke(iod);
	}
}

void devices_leaving(struct iod *iod)
{
	for (enum front_id id = 0; id < FRONT_COUNT; id++) {
		if (iod->front[id] != NULL && iod->front_table[id]->leaving != NULL) {
			iod->front_table[id]->leaving(iod);
		}
	}
}

void devices_opens_changed(struct iod *iod)
{
	for (enum front_id id = 0; id < FRONT_COUNT; id++) {
		if (iod->front[id] != NULL && iod->front_table[id]->opens_changed != NULL) {
			iod->front_table[id]->opens_changed(iod);
		}
	}
}

/* ---- answers that wait for them ---- */

static bool devices_are_busy(const struct iod *iod)
{
	for (enum front_id id = 0; id < FRONT_COUNT; id++) {
		const struct front_ops *front = iod->front_table[id];

		if (iod->front[id] != NULL && front->is_busy != NULL && front->is_busy(iod->front[id])) {
			return true;
		}
	}
	return iod->devices.lookups > 0;
}

void devices_answer_all(struct iod *iod)
{
	struct devices_wait *wait = &iod->devices;

	loop_timer_cancel(&wait->timer);
	for (size_t i = 0; i < wait->count; i++) {
		control_answer(iod->control, wait->asked[i].asker, wait->asked[i].cookie, 0, NULL);
	}
	free(wait->asked);
	wait->asked = NULL;
	wait->count = 0;
}

static void devices_on_time(void *ctx)
{
	devices_answer_all(ctx);
}

void devices_poke(struct iod *iod)
{
	if (iod->devices.count > 0 && !devices_are_busy(iod)) {
		devices_answer_all(iod);
	}
}

void devices_answer(struct iod *iod, uint64_t asker, uint64_t cookie)
{
	struct devices_wait *wait = &iod->devices;
	const struct devices_asked asked = { asker, cookie };

	PROTO_ADD(wait->asked, wait->count, asked);
	devices_poke(iod);
	if (wait->count == 1) {
		loop_timer_set(iod->loop, &wait->timer, VX_DEVICE_WAIT_MS, devices_on_time, iod);
	}
}
