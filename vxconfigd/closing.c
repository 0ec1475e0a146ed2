// SPDX-License-Identifier: GPL-2.0-or-later
/* The stamp that the disks of a group get when it is closed or deported (D25). */
#include "vxconfigd/closing.h"

#include <stdlib.h>

#include "base/log.h"
#include "base/proto.h"
#include "vxconfigd/group.h"
#include "vxconfigd/setback.h"

struct closing {
	struct configd *configd;
	Vx__Config *config;
	struct disk_stamp stamp;
	bool *gets; /* of each disk of config: both rounds are for the same disks */
	bool (*goes_on)(void *ctx);
	void (*done)(void *ctx);
	void *ctx;
};

static void closing_end(struct closing *closing)
{
	closing->done(closing->ctx);
	proto_free(closing->config);
	free(closing->gets);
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
		if (closing->gets[i]) {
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
	struct setback setback;

	*closing = (struct closing){ .configd = configd,
				     .config = proto_clone(config),
				     .stamp = { .epoch = config->epoch, .seq = config->seq, .next_rid = config->next_rid },
				     .gets = proto_grow(NULL, config->n_dm, sizeof(bool)),
				     .goes_on = goes_on,
				     .done = done,
				     .ctx = ctx };
	setback_find(config, disk_stamp_of, configd->disks, &setback); /* what is in doubt stays so */
	for (size_t i = 0; i < config->n_dm; i++) {
		closing->gets[i] = disk_is_seen(configd->disks, config->dm[i]->diskid) &&
				   !setback_has_disk(&setback, config->dm[i]->rid);
	}
	setback_free(&setback);
	closing_round(closing);
}
