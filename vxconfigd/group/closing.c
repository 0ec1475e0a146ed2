// SPDX-License-Identifier: GPL-2.0-or-later
/* The stamp that the disks of a group get when it is closed or deported (D25). */
#include "vxconfigd/group/closing.h"

#include <stdlib.h>

#include "base/log.h"
#include "base/proto.h"
#include "vxconfigd/group/group.h"
#include "vxconfigd/metadata/record/record.h"
#include "vxconfigd/metadata/setback.h"

struct closing {
	struct configd *configd;
	Vx__Config *config;
	struct disk_stamp *stamp; /* of each disk of config; zeroes: it was not seen at the begin, and gets none */
	bool on_all;		  /* the second round */
	bool (*goes_on)(void *ctx);
	void (*done)(void *ctx);
	void *ctx;
};

static void closing_end(struct closing *closing)
{
	closing->done(closing->ctx);
	proto_free(closing->config);
	free(closing->stamp);
	free(closing);
}

static void closing_round(struct closing *closing);

static void closing_on_written(void *ctx, int error, const char *reason)
{
	struct closing *closing = ctx;

	if (error != 0) {
		log_warning("dg=%s the close was not recorded in all disk labels, so a stale disk may go undetected "
			    "when the group is next used: %s",
			    closing->config->dg->name, reason);
	}
	if (error != 0 || closing->on_all || !closing->goes_on(closing->ctx)) {
		closing_end(closing);
		return;
	}
	closing->on_all = true;
	closing_round(closing);
}

static void closing_round(struct closing *closing)
{
	const Vx__Config *config = closing->config;
	struct group_labels labels;

	group_labels_init(&labels, closing->configd);
	for (size_t i = 0; i < config->n_dm; i++) {
		if (closing->stamp[i].epoch != 0) {
			closing->stamp[i].on_all = closing->on_all;
			group_labels_stamp(&labels, config->dg->dgid, config->dm[i]->diskid, &closing->stamp[i]);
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
				     .stamp = record_alloc(config->n_dm, sizeof(struct disk_stamp)),
				     .goes_on = goes_on,
				     .done = done,
				     .ctx = ctx };
	setback_find(config, disk_stamp_of, configd->disks, &setback);
	for (size_t i = 0; i < config->n_dm; i++) {
		const struct disk_stamp *has = disk_stamp_of(configd->disks, config->dm[i]->diskid);

		if (has != NULL) {
			closing->stamp[i] = (struct disk_stamp){ .epoch = config->epoch,
								 .seq = config->seq,
								 .next_rid = config->next_rid,
								 .doubt_rid = setback_doubt_rid(&setback, config->dm[i], has) };
		}
	}
	setback_free(&setback);
	closing_round(closing);
}

void closing_add_handovers(struct group_labels *labels, const Vx__Config *before, const Vx__Config *after)
{
	struct disk_set *disks = labels->configd->disks;
	struct setback setback = { 0 };

	if (!after->dg->fss) {
		return;
	}
	setback.last = setback_last(before, disk_stamp_of, disks);
	for_each_disk (dm, after) {
		static const struct disk_stamp none;

		if (dm->handover == NULL || dm->handover->number <= before->next_rid) {
			continue;
		}

		const struct disk_stamp stamp = {
			.epoch = after->epoch,
			.seq = after->seq,
			.next_rid = dm->handover->number,
			.doubt_rid = setback_doubt_rid(&setback, config_dm_rid(before, dm->rid),
						       disk_stamp_of(disks, dm->diskid) ?: &none),
		};

		group_labels_stamp(labels, after->dg->dgid, dm->diskid, &stamp);
	}
}
