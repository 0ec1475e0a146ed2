// SPDX-License-Identifier: GPL-2.0-or-later
/* The events about volumes, and the log lines about their I/O errors. */
#include "volio/volume/events.h"

#include <errno.h>
#include <stdio.h>

#include "base/errors.h"
#include "base/log.h"
#include "base/mutant.h"
#include "base/timeouts.h"
#include "volio/config/disk_error.h"
#include "volio/config/disk_transfer.h"
#include "volio/link/cluster.h"
#include "volio/link/control.h"
#include "volio/volume/disk_health.h"
#include "volio/volume/volume.h"

#define CONTROL_LOG_MS 5000 /* one line about I/O errors of a group in that time */

static bool control_may_log(uint64_t *logged_ms)
{
	uint64_t now = clock_ms();

	if (now - *logged_ms <= CONTROL_LOG_MS) {
		return false;
	}
	*logged_ms = now;
	return true;
}

/* V62: returns true if a disk of the volume is healthy and refuses only this node. */
static bool control_handle_conflict(struct volume *volume, int error)
{
	const struct iodisk *disk = disk_error_find(volume->conf, -EBADE);
	struct iod *iod = volume->group->iod;
	char reason[VX_REASON_MAX];

	if (disk == NULL && error != -EBADE) {
		return false;
	}
	snprintf(reason, sizeof(reason), "reservation conflict on %.200s of volume %s/%s",
		 disk != NULL ? disk->path : "a disk", volume->conf->group, volume->conf->name);
	if (control_may_log(&iod->events.conflict_logged_ms)) {
		log_err("%s: this node has lost its access, and no plex is detached; "
			"check the disk's reservation keys",
			reason);
	}
	if (volume->group->shared) {
		cluster_abort_on_conflict(iod->cluster, reason);
	} else if (!volume_is_leaving(volume)) {
		volume_fail_writes(volume, false);
	}
	return true;
}

static void control_log_full(struct volume *volume, bool detach)
{
	const struct iodisk *disk = disk_error_find(volume->conf, -ENOSPC);

	if (disk != NULL && control_may_log(&volume->group->iod->events.full_logged_ms[detach])) {
		log_err("dg=%s vol=%s: disk %s has no space left: its thin pool is full; "
			"add space to the pool%s",
			volume->conf->group, volume->conf->name, disk->path,
			detach ? ", then attach the plex that is detached now" : "");
	}
}

/* V213. vxiod learns that a host has gone a moment before the view closes. */
static bool control_next_view_decides(const struct volume *volume, const struct volconf_plex *plex)
{
	const bool is_closed = !cluster_is_live(volume->group->iod->cluster);
	bool lacks_connection = false;

	for (uint32_t i = 0; plex != NULL && i < volume->conf->disks; i++) {
		const struct iodisk *disk = volume->conf->disk[i];

		lacks_connection |=
			disk->lacks_connection && layout_uses_disk(&plex->layout, i) &&
			(is_closed || clock_ms() - disk->remote->left_ms < VX_LINK_RETRY_MS);
	}
	return lacks_connection && !LIFE_MUTANT(V213_REPORT);
}

void control_plex_error(struct volume *volume, uint64_t plex_rid, uint64_t offset, uint64_t length,
			bool write, int error)
{
	struct iod *iod = volume->group->iod;
	const struct volconf_plex *plex = volconf_plex(volume->conf, plex_rid);
	Vx__IodPlexError event = VX__IOD_PLEX_ERROR__INIT;
	Vx__Ipc msg = VX__IPC__INIT;

	disk_health_on_error(iod);
	if (control_handle_conflict(volume, error)) {
		return;
	}
	if (write) {
		plex_losses_add(&volume->losses, volume->conf, plex_rid, clock_ms());
	}
	if (control_next_view_decides(volume, plex)) {
		return;
	}
	control_log_full(volume, write);
	if (control_may_log(&iod->events.logged_ms)) {
		log_err("dg=%s vol=%s plex=%s: %s at %llu: %s", volume->conf->group,
			volume->conf->name, plex != NULL ? plex->name : "?",
			write ? "write error" : "I/O error", (unsigned long long)offset,
			vx_strerror(error));
	}
	event.dgid = volume->group->dgid;
	event.vol_rid = volume->conf->rid;
	event.plex_rid = plex_rid;
	event.offset = offset / VX_SECTOR;
	event.len = length / VX_SECTOR;
	event.write = write;
	/* V243: the first report may come before vxconfigd has the group. */
	volume->spoilt_log = error == -VX_E_CORRUPT ? plex_rid : volume->spoilt_log;
	event.error = plex_rid == volume->spoilt_log ? -VX_E_CORRUPT : error;
	msg.body_case = VX__IPC__BODY_IOD_PLEX_ERROR;
	msg.iod_plex_error = &event;
	control_event(iod->control, &msg);
}

void control_unreadable(struct volume *volume, uint64_t offset, uint64_t length, bool is_rewritten)
{
	Vx__IodUnreadable event = VX__IOD_UNREADABLE__INIT;
	Vx__Ipc msg = VX__IPC__INIT;

	event.dgid = volume->group->dgid;
	event.vol_rid = volume->conf->rid;
	event.offset = offset / VX_SECTOR;
	event.len = length / VX_SECTOR;
	event.is_rewritten = is_rewritten;
	msg.body_case = VX__IPC__BODY_IOD_UNREADABLE;
	msg.iod_unreadable = &event;
	control_event(volume->group->iod->control, &msg);
}

void control_stranded(struct volume *volume)
{
	Vx__IodOutage event = VX__IOD_OUTAGE__INIT;
	Vx__Ipc msg = VX__IPC__INIT;

	event.dgid = volume->group->dgid;
	msg.body_case = VX__IPC__BODY_IOD_OUTAGE;
	msg.iod_outage = &event;
	control_event(volume->group->iod->control, &msg);
}

void control_log_errors(struct volume *volume, uint32_t plexes, uint32_t spoilt)
{
	for (uint32_t i = 0; i < volume->conf->logs; i++) {
		if ((plexes >> i & 1) != 0) {
			control_plex_error(volume, volume->conf->log[i].rid, 0, VX_BLOCK, true,
					   (spoilt >> i & 1) != 0 ? -VX_E_CORRUPT : -EIO);
		}
	}
}

void control_synced(struct volume *volume, uint64_t regions, uint64_t all_regions, uint64_t ms,
		    const uint64_t *attach, uint32_t attaches)
{
	Vx__IodSynced event = VX__IOD_SYNCED__INIT;
	Vx__Ipc msg = VX__IPC__INIT;

	event.dgid = volume->group->dgid;
	event.vol_rid = volume->conf->rid;
	event.regions = regions;
	event.all_regions = all_regions;
	event.ms = ms;
	event.attach = (uint64_t *)attach;
	event.n_attach = attaches;
	msg.body_case = VX__IPC__BODY_IOD_SYNCED;
	msg.iod_synced = &event;
	control_event(volume->group->iod->control, &msg);
}

void control_reached(struct volume *volume, uint64_t offset, const uint64_t *number,
		     uint32_t numbers)
{
	Vx__IodReached event = VX__IOD_REACHED__INIT;
	Vx__Ipc msg = VX__IPC__INIT;

	event.dgid = volume->group->dgid;
	event.vol_rid = volume->conf->rid;
	event.len = offset / VX_SECTOR;
	event.number = (uint64_t *)number;
	event.n_number = numbers;
	msg.body_case = VX__IPC__BODY_IOD_REACHED;
	msg.iod_reached = &event;
	control_event(volume->group->iod->control, &msg);
}

void control_verified(struct volume *volume, uint64_t number)
{
	Vx__IodSynced event = VX__IOD_SYNCED__INIT;
	Vx__Ipc msg = VX__IPC__INIT;

	event.dgid = volume->group->dgid;
	event.vol_rid = volume->conf->rid;
	event.verified = number;
	event.places = volume->verified.places;
	event.fixed = volume->verified.is_fixed;
	event.decayed = volume->verified.decayed;
	msg.body_case = VX__IPC__BODY_IOD_SYNCED;
	msg.iod_synced = &event;
	control_event(volume->group->iod->control, &msg);
}
