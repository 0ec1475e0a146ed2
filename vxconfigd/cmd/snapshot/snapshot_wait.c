// SPDX-License-Identifier: GPL-2.0-or-later
/* The waits of snapshots: for the recovery of an origin (V84), and for a fill (V137). */
#include "vxconfigd/cmd/snapshot/snapshot_wait.h"

#include <string.h>

#include "base/limits.h"
#include "vxconfigd/cmd/cli/complain.h"
#include "vxconfigd/cmd/operation/copy_wait.h"
#include "vxconfigd/metadata/record/record.h"
#include "vxconfigd/metadata/snapshot/instant.h"

struct wait {
	FILE *err;
	const Vx__Request *request;
	bool waited;
};

/* An operand is the name of a volume, or a tuple with a field source=VOLUME. */
static bool operand_names(const char *operand, const char *name)
{
	char field[VX_NAME_MAX + sizeof("source=")];
	size_t length = (size_t)snprintf(field, sizeof(field), "source=%s", name);
	const char *at = operand;

	if (strcmp(operand, name) == 0) {
		return true;
	}
	while (at != NULL && (strcspn(at, "/") != length || strncmp(at, field, length) != 0)) {
		at = strchr(at, '/');
		at = at != NULL ? at + 1 : NULL;
	}
	return at != NULL;
}

static bool volume_is_origin(const Vx__Config *config, const Vx__Vol *vol,
			     const Vx__Request *request)
{
	for (size_t i = 0; i < request->n_operand; i++) {
		if (operand_names(request->operand[i], vol->name)) {
			return true;
		}
	}
	for_each_plex_of (plex, config, vol) {
		if (request->n_operand == 0 && plex->snapshot && !plex->is_log) {
			return true;
		}
	}
	return false;
}

static const Vx__Vol *origin_in_recovery(const Vx__Reply *reply, const Vx__Request *request)
{
	for (size_t i = 0; reply->n_group > 0 && i < reply->group[0]->n_vol; i++) {
		const Vx__VolInfo *info = reply->group[0]->vol[i];
		const Vx__Vol *vol =
			info->recover_regions > 0 ? reply_volume(reply, info->name) : NULL;

		if (vol != NULL && volume_is_origin(reply->group[0]->config, vol, request)) {
			return vol;
		}
	}
	return NULL;
}

static int recovery_check(void *ctx, struct copy_waiter *waiter, const Vx__Reply *reply)
{
	struct wait *wait = ctx;
	const Vx__Vol *vol = origin_in_recovery(reply, wait->request);

	if (vol == NULL) {
		return 0;
	}
	if (vol->sync_paused || volume_needs_sync(vol)) {
		copy_waiter_erase(waiter);
		return complain(wait->err, wait->request->tool, MSG_SNAP_RECOVERY_STOPPED,
				vol->name,
				vol->sync_paused ? "paused (vxtask resume)"
						 : "aborted (vxrecover restarts it)");
	}
	if (!wait->waited) {
		complain(wait->err, wait->request->tool, SAY_SNAP_WAITS, vol->name);
	}
	wait->waited = true;
	copy_waiter_follow(waiter, vol->name);
	return COPY_WAIT_MORE;
}

int snapshot_wait_recovery(const struct tool_io *io, const Vx__Request *request, bool *out_waited)
{
	struct wait wait = { .err = io->err, .request = request };
	int exit_code = copy_wait(io, request, recovery_check, &wait);

	*out_waited = wait.waited;
	return exit_code;
}

struct fill_wait {
	FILE *err;
	const Vx__Request *request;
	const char *name;
	uint64_t rid; /* The volume may be renamed meanwhile. */
};

/* Returns why the fill does not go on, or NULL. */
static const char *fill_obstacle(const Vx__Config *config, const Vx__Vol *vol)
{
	const Vx__Vol *source = config_vol_rid(config, vol->link->source_rid);

	if (vol->link->is_paused) {
		return "syncing is off (vxsnap syncstart turns it on)";
	}
	return !volume_is_started(vol) || !volume_is_started(source)
		       ? "it or its source is stopped (vxvol start)"
		       : NULL;
}

static int fill_check(void *ctx, struct copy_waiter *waiter, const Vx__Reply *reply)
{
	struct fill_wait *wait = ctx;
	const char *tool = wait->request->tool;
	const Vx__Config *config = reply->n_group > 0 ? reply->group[0]->config : NULL;
	const Vx__Vol *vol = config != NULL && wait->rid != 0 ? config_vol_rid(config, wait->rid)
							      : reply_volume(reply, wait->name);

	if (vol != NULL && config != NULL && vol->link != NULL && !volume_is_cached(vol) &&
	    link_is_valid(config, vol->link) && fill_obstacle(config, vol) == NULL) {
		wait->rid = vol->rid;
		copy_waiter_follow(waiter, vol->name);
		return COPY_WAIT_MORE;
	}
	copy_waiter_erase(waiter);
	if (vol == NULL || config == NULL) {
		return complain(wait->err, tool, MSG_VOLUME_UNKNOWN, wait->name,
				wait->request->group);
	}
	if (vol->link == NULL) {
		return 0;
	}
	if (volume_is_cached(vol)) {
		return complain(wait->err, tool, MSG_INSTANT_CACHED, vol->name, "is never filled");
	}
	return link_is_valid(config, vol->link)
		       ? complain(wait->err, tool, MSG_INSTANT_PAUSED, vol->name,
				  fill_obstacle(config, vol))
		       : complain(wait->err, tool, MSG_INSTANT_INVALID, vol->name,
				  link_fault_text(vol->link), link_remedy_text(vol->link));
}

int snapshot_wait_filled(const struct tool_io *io, const Vx__Request *request, const char *volume)
{
	struct fill_wait wait = { .err = io->err, .request = request, .name = volume };

	return copy_wait(io, request, fill_check, &wait);
}
