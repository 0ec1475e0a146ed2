// SPDX-License-Identifier: GPL-2.0-or-later
/* Whose disks are: the labels that a group's disks get, keep and lose. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/model/own_name.h"
#include "base/proto.h"
#include "vxconfigd/group/context.h"
#include "vxconfigd/group/group.h"
#include "vxconfigd/group/group_lease.h"
#include "vxconfigd/metadata/record/record.h"
#include "vxconfigd/format/history.h"

struct group_labels_call {
	struct configd *configd;
	void (*done)(void *ctx, int error, const char *reason);
	void *ctx;
};

void group_labels_init(struct group_labels *labels, struct configd *configd)
{
	memset(labels, 0, sizeof(*labels));
	labels->configd = configd;
}

static struct disk_label *group_labels_add(struct group_labels *labels, enum disk_relabel_kind kind,
					   const char *diskid)
{
	struct disk_relabel *relabel;

	labels->relabel = proto_grow(labels->relabel, labels->count, sizeof(labels->relabel[0]));
	relabel = &labels->relabel[labels->count++];
	*relabel = (struct disk_relabel){ .kind = kind };
	snprintf(relabel->label.diskid, sizeof(relabel->label.diskid), "%s", diskid);
	return &relabel->label;
}

static bool group_label_same(const struct disk_label *a, const struct disk_label *b)
{
	return strcmp(a->dgid, b->dgid) == 0 && strcmp(a->group, b->group) == 0 &&
	       strcmp(a->media, b->media) == 0 && strcmp(a->cluster, b->cluster) == 0 &&
	       strcmp(a->host, b->host) == 0 && a->host_id == b->host_id &&
	       a->shared == b->shared && a->temporary == b->temporary &&
	       a->pub_len == b->pub_len;
}

void group_labels_own(struct group_labels *labels, const Vx__Config *config, const Vx__Dm *dm)
{
	struct disk_label *label = group_labels_add(labels, DISK_TAKE, dm->diskid);
	const struct disk *disk = disk_by_id(labels->configd->disks, dm->diskid);
	const Vx__Dg *dg = config->dg;

	snprintf(label->dgid, sizeof(label->dgid), "%s", dg->dgid);
	snprintf(label->group, sizeof(label->group), "%s", dg_own_name(dg));
	snprintf(label->media, sizeof(label->media), "%s", dm->name);
	snprintf(label->cluster, sizeof(label->cluster), "%s", dg->shared ? dg->cluster : "");
	snprintf(label->host, sizeof(label->host), "%s", dg->shared ? "" : dg->host);
	if (!dg->shared) {
		label->host_id = group_host_id(labels->configd);
		host_identity_store(&labels->configd->group_leases->identity, labels->configd->worker);
	}
	label->shared = dg->shared;
	label->temporary = dg->temporary;
	label->pub_len = dm->pub_len;
	if (labels->from_dgid != NULL) {
		snprintf(labels->relabel[labels->count - 1].from_dgid, DISK_ID_SIZE, "%s", labels->from_dgid);
		label->history = history_id(dg->history);
	}
	if (!labels->always && disk != NULL && group_label_same(&disk->label, label) &&
	    disk->label.has_guard && !disk_lacks_udid(labels->configd->disks, disk)) {
		labels->count--;
	}
}

void group_labels_own_disk(struct group_labels *labels, const Vx__Config *config,
			   const char *diskid)
{
	const Vx__Dm *dm = config_dm_disk(config, diskid);

	if (dm != NULL) {
		group_labels_own(labels, config, dm);
	}
}

/* Of a disk that is ours. */
static struct disk_label *group_labels_add_ours(struct group_labels *labels, enum disk_relabel_kind kind,
						const char *dgid, const char *diskid)
{
	struct disk_label *label = group_labels_add(labels, kind, diskid);

	snprintf(label->dgid, sizeof(label->dgid), "%s", dgid);
	snprintf(label->cluster, sizeof(label->cluster), "%.63s", labels->configd->cluster.cluster);
	snprintf(label->host, sizeof(label->host), "%s", labels->configd->host);
	label->host_id = group_host_id(labels->configd);
	return label;
}

/* The host may have got a new name since vxconfigd started. */
static bool group_host_is_self(const struct configd *configd, const char *host)
{
	char now[VX_NODENAME_MAX + 1] = "";

	(void)gethostname(now, sizeof(now) - 1);
	return host[0] != '\0' && (strcmp(host, configd->host) == 0 || strcmp(host, now) == 0);
}

void group_labels_pass(struct group_labels *labels, const Vx__Config *config, const Vx__Dm *dm,
		       const char *name, const char *host)
{
	struct disk_label *label = group_labels_add(labels, DISK_TAKE, dm->diskid);

	snprintf(label->dgid, sizeof(label->dgid), "%s", config->dg->dgid);
	snprintf(label->group, sizeof(label->group), "%s", name[0] != '\0' ? name : dg_own_name(config->dg));
	snprintf(label->media, sizeof(label->media), "%s", dm->name);
	snprintf(label->host, sizeof(label->host), "%s", host);
	label->host_id = group_host_is_self(labels->configd, host) ? group_host_id(labels->configd) : 0;
}

void group_labels_stamp(struct group_labels *labels, const char *dgid, const char *diskid,
			const struct disk_stamp *stamp)
{
	group_labels_add_ours(labels, DISK_STAMP, dgid, diskid)->stamp = *stamp;
}

void group_labels_give_up(struct group_labels *labels, enum disk_relabel_kind kind,
			  const char *dgid, const char *diskid)
{
	group_labels_add_ours(labels, kind, dgid, diskid);
}

void group_labels_give_up_all(struct group_labels *labels, enum disk_relabel_kind kind,
			      const char *dgid)
{
	const struct disk_set *disks = labels->configd->disks;

	for (size_t i = 0; i < disk_count(disks); i++) {
		const struct disk *disk = disk_at(disks, i);

		if (disk->error == 0 && !disk->duplicate && strcmp(disk->label.dgid, dgid) == 0) {
			group_labels_give_up(labels, kind, dgid, disk->label.diskid);
		}
	}
}

static void group_labels_on_written(void *ctx, int error, const char *reason)
{
	struct group_labels_call *call = ctx;

	call->done(call->ctx, error, reason);
	call->configd->group_context->disk_writes--; /* R4: what done() goes on to write is waited for, too */
	call->configd->ops->label_written(call->configd);
	free(call);
}

bool group_labels_write(struct group_labels *labels,
			void (*done)(void *ctx, int error, const char *reason), void *ctx)
{
	bool any = labels->count > 0;

	if (any) {
		struct group_labels_call *call = proto_grow(NULL, 0, sizeof(*call));

		*call = (struct group_labels_call){ .configd = labels->configd,
						    .done = done,
						    .ctx = ctx };
		labels->configd->group_context->disk_writes++;
		disk_label_write(labels->configd->disks, labels->relabel, labels->count,
				 group_labels_on_written, call);
	}
	free(labels->relabel);
	labels->relabel = NULL;
	labels->count = 0;
	return any;
}

unsigned int group_label_writes(const struct configd *configd)
{
	return configd->group_context->disk_writes;
}
