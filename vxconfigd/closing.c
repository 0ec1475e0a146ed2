// SPDX-License-Identifier: GPL-2.0-or-later
/* Disks that were set back while their group was closed (D25). */
#include "vxconfigd/closing.h"

#include <stdlib.h>
#include <string.h>

#include "base/log.h"
#include "base/proto.h"
#include "vxconfigd/follow.h"
#include "vxconfigd/group.h"
#include "vxconfigd/losses.h"

/* ---- at the end ---- */

struct closing {
	struct configd *configd;
	Vx__Config *config;
	struct disk_stamp stamp;
	bool *seen; /* of each disk of config, at the begin: both rounds are for the same disks */
	bool (*goes_on)(void *ctx);
	void (*done)(void *ctx);
	void *ctx;
};

static void closing_end(struct closing *closing)
{
	closing->done(closing->ctx);
	proto_free(closing->config);
	free(closing->seen);
	free(closing);
}

static void closing_round(struct closing *closing);

static void closing_on_written(void *ctx, int error, const char *reason)
{
	struct closing *closing = ctx;

	if (error != 0) {
		log_warning("dg=%s a disk that is set back before its next use may not be found out: %s",
			    closing->config->dg->name, reason);
	}
	if (error != 0 || closing->stamp.on_all || !closing->goes_on(closing->ctx)) {
		closing_end(closing);
		return;
	}
	closing->stamp.on_all = true;
	closing_round(closing);
}

static void closing_round(struct closing *closing)
{
	const Vx__Config *config = closing->config;
	struct group_labels labels;

	group_labels_init(&labels, closing->configd);
	for (size_t i = 0; i < config->n_dm; i++) {
		if (closing->seen[i]) {
			group_labels_stamp(&labels, config->dg->dgid, config->dm[i]->diskid, &closing->stamp);
		}
	}
	if (!group_labels_write(&labels, closing_on_written, closing)) {
		closing_end(closing);
	}
}

void closing_stamp(struct configd *configd, const Vx__Config *config, bool (*goes_on)(void *ctx),
		   void (*done)(void *ctx), void *ctx)
{
	struct closing *closing = proto_grow(NULL, 0, sizeof(*closing));

	*closing = (struct closing){ .configd = configd,
				     .config = proto_clone(config),
				     .stamp = { .epoch = config->epoch, .seq = config->seq },
				     .seen = proto_grow(NULL, config->n_dm, sizeof(bool)),
				     .goes_on = goes_on,
				     .done = done,
				     .ctx = ctx };
	for (size_t i = 0; i < config->n_dm; i++) {
		closing->seen[i] = disk_is_seen(configd->disks, config->dm[i]->diskid);
	}
	closing_round(closing);
}

/* ---- at the next use ---- */

static bool closing_has_stamp(const struct disk *disk, const Vx__Config *config)
{
	return disk->label.stamp.epoch == config->epoch && disk->label.stamp.seq == config->seq;
}

static bool closing_was_whole(const Vx__Config *config, const struct disk_set *disks)
{
	for (size_t i = 0; i < config->n_dm; i++) {
		const struct disk *disk = disk_by_id(disks, config->dm[i]->diskid);

		if (disk != NULL && disk->label.stamp.on_all && closing_has_stamp(disk, config)) {
			return true;
		}
	}
	return false;
}

static bool closing_is_other(void *ctx, const char *diskid)
{
	return strcmp(ctx, diskid) != 0;
}

/* One disk at a time: of a mirror that is on such disks alone one plex stays, not several that may differ. */
static void closing_distrust_disk(Vx__Config *config, const Vx__Dm *dm)
{
	Vx__Config *before = proto_clone(config);

	log_warning("dg=%s disk=%s has missed the last stop of the group: it was away then, or has been set back since; "
		    "mirrors on it are detached, other volumes on it may have old data",
		    config->dg->name, dm->name);
	losses_distrust(config, closing_is_other, dm->diskid);
	config_follow(before, config, 0); /* as below FastResync: a source that stays may be older than its log */
	proto_free(before);
}

bool closing_distrust(Vx__Config *config, const struct disk_set *disks)
{
	bool any = false;

	if (!closing_was_whole(config, disks)) {
		return false;
	}
	for (size_t i = 0; i < config->n_dm; i++) {
		const struct disk *disk = disk_by_id(disks, config->dm[i]->diskid);

		if (disk != NULL && !closing_has_stamp(disk, config)) {
			closing_distrust_disk(config, config->dm[i]);
			any = true;
		}
	}
	return any;
}
