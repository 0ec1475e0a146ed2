// SPDX-License-Identifier: GPL-2.0-or-later
/* Keeps vxiod and vxclustd informed of the disks that this node exports. */
#include "vxconfigd/group/exports.h"

#include <stdlib.h>
#include <string.h>

#include "base/errors.h"
#include "base/log.h"
#include "base/model/volume.h"
#include "base/mutant.h"
#include "base/proto.h"
#include "vxconfigd/disk/disk_exports.h"
#include "vxconfigd/group/context.h"
#include "vxconfigd/group/group.h"
#include "vxconfigd/metadata/handover.h"
#include "vxconfigd/metadata/placement/hosts.h"

struct exports_call {
	struct configd *configd;
	Vx__Exports *exports;
	void (*done)(void *ctx, int error, const char *reason);
	void *ctx;
};

/* Other nodes learn no path. Only a WWID means something to them, and goes with the disk (D26). */
static void export_make_public(Vx__Export *export)
{
	char udid[UDID_SIZE];

	proto_string_set(&export->path, "");
	export->pub_offset = export->heartbeat_offset = export->heartbeat_len = 0;
	if (!udid_is_global(export->udid)) {
		snprintf(udid, sizeof(udid), "export:%s", export->diskid);
		proto_string_set(&export->udid, udid);
	}
}

/* vxiod has the disks open before any node hears of them. */
static void exports_on_opened(void *ctx, int error, const char *reason, const Vx__Ipc *)
{
	struct exports_call *call = ctx;

	call->configd->group_context->exports_are_open = error == 0;
	if (error != 0 && error != -VX_E_NODAEMON) {
		log_warning("vxiod cannot serve an exported disk: %s", reason);
	}
	for (size_t i = 0; i < call->exports->n_disk; i++) {
		export_make_public(call->exports->disk[i]);
	}
	clust_send_exports(call->configd->clust, call->exports);
	if (call->done != NULL) {
		call->done(call->ctx, error, reason);
	}
	proto_free(call->exports);
	free(call);
}

static void exports_offer_shared(const struct configd *configd, Vx__Exports *exports)
{
	for (const struct group *group = TAILQ_FIRST(&configd->groups); group != NULL;
	     group = TAILQ_NEXT(group, next)) {
		if (group->gone || group->config == NULL || !group->config->dg->ioship) {
			continue;
		}
		for_each_disk (dm, group->config) {
			if (dm->host[0] == '\0' && !dm->removed) {
				disk_offer(configd->disks, dm->diskid, exports);
			}
		}
	}
}

/* Returns false if there is nothing to send. */
static bool exports_call(struct exports_call call, bool repeats)
{
	struct group_context *context = call.configd->group_context;
	const Vx__Exports *before = context->exports;
	Vx__Ipc msg = VX__IPC__INIT;

	call.exports = disk_own_exports(call.configd->disks, before);
	exports_offer_shared(call.configd, call.exports);
	if (before == NULL
		    ? call.exports->n_disk == 0 && !disk_set_is_announced(call.configd->disks)
		    : !repeats && proto_equal(before, call.exports)) {
		proto_free(call.exports);
		return false;
	}
	proto_free(context->exports);
	context->exports = proto_clone(call.exports);
	msg.body_case = VX__IPC__BODY_EXPORTS;
	msg.exports = call.exports;
	iod_call(call.configd->iod, &msg, exports_on_opened,
		 memcpy(record_alloc(1, sizeof(call)), &call, sizeof(call)));
	return true;
}

bool exports_reclaim(struct configd *configd, const Vx__Config *config)
{
	bool has_reclaimed = false;

	if (configd->is_private || !config->dg->fss || !configd->cluster.has_key ||
	    LIFE_MUTANT(R36_RECLAIM)) {
		return false;
	}
	for_each_disk (dm, config) {
		if (!dm->removed && strcmp(dm->host, configd->cluster.node) == 0 &&
		    disk_lacks_export(configd->disks, dm->diskid)) {
			log_notice(
				"dg=%s disk %s is exported again: the disk group has it as a disk "
				"of this node, whose local state does not",
				config->dg->name, dm->name);
			disk_set_exported(configd->disks, dm->diskid, true, NULL, NULL);
			has_reclaimed = true;
		}
	}
	return has_reclaimed;
}

void exports_update(struct configd *configd)
{
	for (const struct group *group = TAILQ_FIRST(&configd->groups); group != NULL;
	     group = TAILQ_NEXT(group, next)) {
		if (!group->gone && group->config != NULL) {
			(void)exports_reclaim(configd, group->config);
		}
	}
	if (!configd->is_private) {
		(void)exports_call((struct exports_call){ .configd = configd },
				   !configd->group_context->exports_are_open);
	}
}

void exports_send(struct configd *configd, void (*done)(void *ctx, int error, const char *reason),
		  void *ctx)
{
	if (!exports_call((struct exports_call){ .configd = configd, .done = done, .ctx = ctx },
			  true)) {
		done(ctx, 0, "");
	}
}

void exports_open_group(const struct configd *configd, const Vx__Config *found, uint64_t epoch,
			uint64_t seq, Vx__Config *config)
{
	const struct handover_disks disks = { disk_stamp_of, disk_heartbeat_peers_of,
					      configd->disks };

	if (!configd->is_private && config->dg->fss) {
		handover_open(found, (struct disk_stamp){ .epoch = epoch, .seq = seq }, &disks,
			      config);
	}
}

static const char *host_if_moved(const struct configd *configd, const Vx__Dm *dm)
{
	const char *host = configd->is_private ? "" : disk_exporter(configd->disks, dm->diskid);

	return host[0] != '\0' && !dm->removed && strcmp(host, dm->host) != 0 ? host : NULL;
}

bool exports_have_moved(const struct configd *configd, const Vx__Config *config)
{
	for_each_disk (dm, config) {
		if (host_if_moved(configd, dm) != NULL) {
			return true;
		}
	}
	return false;
}

void exports_record_hosts(const struct configd *configd, Vx__Config *config)
{
	for_each_disk (dm, config) {
		const char *host = host_if_moved(configd, dm);

		if (host != NULL) {
			proto_string_set(&dm->host, host);
			config->dg->fss = true;
		}
	}
	if (!configd->is_private) {
		hosts_record_absences(config, configd->cluster.view);
	}
}
