// SPDX-License-Identifier: GPL-2.0-or-later
/* What the owner of a volume says to the vxiods of the view, in or outside of a resync. */
#include <stdlib.h>

#include "base/proto.h"
#include "base/bits.h"
#include "volio/link/cluster.h"
#include "volio/resync/sync.h"
#include "volio/resync/sync_own.h"
#include "volio/resync/task.h"
#include "volio/volume/volume.h"

void sync_send(struct volume *volume, const Vx__IodMsg *msg)
{
	struct iod *iod = volume->group->iod;

	if (volume->group->shared) {
		cluster_send(iod->cluster, msg);
	} else {
		size_t size;
		uint8_t *data = proto_pack(msg, &size);

		sync_receive(iod, 0, data, size);
		free(data);
	}
}

void sync_send_range(struct volume *volume, uint64_t serial, uint64_t offset, uint64_t length)
{
	sync_send_scan_range(volume, serial, offset, length, 0);
}

void sync_send_scan_range(struct volume *volume, uint64_t serial, uint64_t offset, uint64_t length, uint64_t maps)
{
	Vx__Window window = VX__WINDOW__INIT;
	Vx__IodMsg msg = VX__IOD_MSG__INIT;

	window.dgid = volume->group->dgid;
	window.vol_rid = volume->conf->rid;
	window.serial = serial;
	window.offset = offset / VX_SECTOR;
	window.len = length / VX_SECTOR;
	window.maps = maps;
	window.passed = length == 0 ? volume->passed : 0;
	msg.body_case = VX__IOD_MSG__BODY_WINDOW;
	msg.window = &window;
	sync_send(volume, &msg);
}

void sync_send_done(struct volume *volume, uint64_t regions, uint64_t ms, const uint64_t *attach,
		    uint32_t attaches, const struct further_plexes *further)
{
	Vx__SyncDone done = VX__SYNC_DONE__INIT;
	Vx__IodMsg msg = VX__IOD_MSG__INIT;
	Vx__Progress also[VX_PLEXES_MAX], *list[VX_PLEXES_MAX];

	done.also = list;
	for (uint32_t i = 0; further != NULL && i < further->count; i++) {
		vx__progress__init(list[done.n_also++] = &also[i]);
		also[i].id = task_new_number(volume);
		also[i].plex = (char *)further->plex[i].name;
		also[i].regions = further->plex[i].regions;
	}
	done.dgid = volume->group->dgid;
	done.vol_rid = volume->conf->rid;
	done.regions = regions;
	done.all_regions = volume->conf->regions;
	done.ms = ms;
	done.attach = (uint64_t *)(uintptr_t)attach;
	done.n_attach = attaches;
	done.lost = volume->log_lost;
	done.differs = volume->differs.heard;
	done.len = volume->conf->length / VX_SECTOR;
	msg.body_case = VX__IOD_MSG__BODY_DONE;
	msg.done = &done;
	sync_send(volume, &msg);
}

static void sync_send_map(struct volume *volume, uint64_t attach, const uint64_t *map)
{
	uint32_t regions = volume->conf->regions;
	Vx__SyncStart start = VX__SYNC_START__INIT;
	Vx__IodMsg msg = VX__IOD_MSG__INIT;
	uint8_t *bytes = bits_bytes(map, regions);

	start.dgid = volume->group->dgid;
	start.vol_rid = volume->conf->rid;
	start.map.data = bytes;
	start.map.len = (regions + 7) / 8;
	start.regions = regions;
	start.attach = attach;
	msg.body_case = VX__IOD_MSG__BODY_START;
	msg.start = &start;
	sync_send(volume, &msg);
	free(bytes);
}

void sync_send_start(struct volume *volume)
{
	if (!volume->group->shared) {
		return;
	}
	if (volume->conf->logs == 0) {
		sync_send_map(volume, 0, volume->map);
	}
	for (uint32_t i = 0; i < volume->stale.count; i++) {
		sync_send_map(volume, volume->stale.plex[i].attach, volume->stale.plex[i].map);
	}
}

bool sync_tell_lost(struct volume *volume)
{
	Vx__SyncStart start = VX__SYNC_START__INIT;
	Vx__IodMsg msg = VX__IOD_MSG__INIT;

	if (!cluster_has_view(volume->group->iod->cluster)) {
		return false;
	}
	start.dgid = volume->group->dgid;
	start.vol_rid = volume->conf->rid;
	start.lost = true;
	msg.body_case = VX__IOD_MSG__BODY_START;
	msg.start = &start;
	sync_send(volume, &msg);
	return true;
}
