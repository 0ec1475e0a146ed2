// SPDX-License-Identifier: GPL-2.0-or-later
/* What vxiod tells: a change is needed, and the master makes it. */
#include "vxconfigd/monitor/iod_events.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/errors.h"
#include "base/log.h"
#include "base/mutant.h"
#include "base/proto.h"
#include "base/timeouts.h"
#include "vxconfigd/api/messages.h"
#include "vxconfigd/group/private.h"
#include "vxconfigd/group/partition.h"
#include "vxconfigd/monitor/context.h"
#include "vxconfigd/monitor/failing.h"
#include "vxconfigd/monitor/internal.h"
#include "vxconfigd/monitor/lookout.h"
#include "vxconfigd/monitor/outage.h"
#include "vxconfigd/monitor/shipping.h"
#include "vxconfigd/monitor/partitions.h"
#include "vxconfigd/metadata/record/record.h"
#include "vxconfigd/server/server.h"

static struct configd *event_configd(struct configd *configd, const char *dgid)
{
	const struct group *group = group_find_on_node(configd, dgid);

	return group != NULL ? group->configd : configd;
}

static void on_synced(void *ctx, const Vx__IodSynced *event)
{
	ctx = event_configd(ctx, event->dgid);
	if (event->verified != 0) {
		const uint64_t result[] = { event->verified, event->places, event->fixed, event->decayed };

		internal_for_volume(ctx, INTERNAL_VERIFIED, event->dgid, event->vol_rid, result, VX_COUNT_OF(result));
		return;
	}
	log_info("dgid=%s vol=%" PRIu64 " synchronised: %" PRIu64 " of %" PRIu64 " regions",
		 event->dgid, event->vol_rid, event->regions, event->all_regions);
	internal_for_volume(ctx, INTERNAL_SYNCED, event->dgid, event->vol_rid, event->attach, event->n_attach);
}

static void on_reached(void *ctx, const Vx__IodReached *event)
{
	const struct group *group = group_find_on_node(ctx, event->dgid);
	const Vx__Vol *vol = group != NULL && group->config != NULL ? config_vol_rid(group->config, event->vol_rid) : NULL;
	uint64_t operand[VX_PLEXES_MAX] = { event->len };
	size_t count = 1;

	if (vol == NULL || group->configd->cluster.view == NULL) {
		return;
	}
	for (size_t i = 0; i < event->n_number && count < VX_COUNT_OF(operand); i++) {
		operand[count++] = event->number[i];
	}
	internal_for_record(group, INTERNAL_REACHED, vol->rid, vol->name, operand, count);
}

static void instant_submit(struct configd *configd, const Vx__IodInstant *event, internal_answered *answered, void *ctx)
{
	static const char *const what[] = {
		[VX__INSTANT_NEED__INSTANT_FORMATTED] = "formatted", [VX__INSTANT_NEED__INSTANT_GROW] = "nearly full",
		[VX__INSTANT_NEED__INSTANT_FULL] = "full",	     [VX__INSTANT_NEED__INSTANT_OVERFLOW] = "still full",
		[VX__INSTANT_NEED__INSTANT_FAILED] = "a copy failed", [VX__INSTANT_NEED__INSTANT_FILLED] = "filled",
	};
	char subject[2 * VX_NAME_MAX];
	const struct group *group = group_find_on_node(configd, event->dgid);
	const Vx__Vol *vol = group != NULL && group->config != NULL ? config_vol_rid(group->config, event->vol_rid) : NULL;
	const uint64_t operand[] = { event->need, event->first, event->last, event->source_rid };

	if (vol != NULL && (size_t)event->need < VX_COUNT_OF(what)) {
		snprintf(subject, sizeof(subject), "%s (%s)", vol->name, what[event->need]);
		internal_submit_record(group, INTERNAL_INSTANT, vol->rid, subject, operand, VX_COUNT_OF(operand), NULL, answered, ctx);
	} else if (answered != NULL) {
		answered(ctx, &(Vx__Reply)VX__REPLY__INIT);
	}
}

struct overflow {
	struct configd *configd;
	Vx__IodInstant *event;
};

/* V136: a time-out or a lost node has not refused the growth. It would hold up the invalidation just as long. */
static void overflow_on_growth(void *ctx, const Vx__Reply *reply)
{
	struct overflow *overflow = ctx;

	if (reply->n_message > 0 && reply->message[reply->n_message - 1]->number == MSG_NODE_REFUSED &&
	    reply->exit_code != vx_exit_code(-VX_E_TIMEOUT)) {
		instant_submit(overflow->configd, overflow->event, NULL, NULL);
	}
	proto_free(overflow->event);
	free(overflow);
}

static void on_instant(void *ctx, const Vx__IodInstant *event)
{
	if (event->need != VX__INSTANT_NEED__INSTANT_OVERFLOW || LIFE_MUTANT(V136_REFUSED)) {
		instant_submit(ctx, event, NULL, NULL);
		return;
	}

	struct overflow *overflow = record_alloc(1, sizeof(*overflow));
	Vx__IodInstant full = *event;

	*overflow = (struct overflow){ ctx, proto_clone(event) };
	full.need = VX__INSTANT_NEED__INSTANT_FULL;
	instant_submit(ctx, &full, overflow_on_growth, overflow);
}

/* It may be one block, or all disks of a group that nobody changes: then the master finds that most copies are gone. */
static void event_look(struct configd *configd, const char *dgid, uint64_t vol_rid, uint64_t plex_rid)
{
	uint64_t now_ms = clock_ms();

	if (configd->monitor_context->looked_ms == 0 || now_ms - configd->monitor_context->looked_ms >= VX_LOOKOUT_MS) {
		configd->monitor_context->looked_ms = now_ms;
		internal_for_volume(configd, INTERNAL_COPIES, dgid, vol_rid, &plex_rid, 1);
	}
}

/* ---- a log plex cannot be written ---- */

struct log_failed {
	struct configd *configd;
	char dgid[DISK_ID_SIZE];
	uint64_t vol_rid, plex_rid;
	size_t waiting; /* for so many plexes with data */
	bool reaches;	/* one of them */
};

/* Blind for all of the volume, it may not take the log from the others (V37). */
static void log_failed_look(struct log_failed *failed)
{
	if (--failed->waiting > 0) {
		return;
	}
	if (!failed->reaches) {
		log_warning("dgid=%s vol=%" PRIu64 ": this node reaches neither its log nor its data: "
			    "writes of this node fail, the log stays", failed->dgid, failed->vol_rid);
		iod_fail_writes(failed->configd, failed->dgid, failed->vol_rid, !LIFE_MUTANT(V214_BLIND));
		event_look(failed->configd, failed->dgid, failed->vol_rid, failed->plex_rid);
	}
	free(failed);
}

static void log_failed_probed(void *ctx, int error, const char *diskid, const char *reason)
{
	struct log_failed *failed = ctx;

	(void)diskid;
	(void)reason;
	if (error == 0 && !failed->reaches) { /* Another plex may hang. */
		failed->reaches = true;
		internal_for_volume(failed->configd, INTERNAL_PLEXERROR, failed->dgid, failed->vol_rid,
				    &failed->plex_rid, 1);
	}
	log_failed_look(failed);
}

static void event_log_failed(struct configd *configd, const Vx__Config *config, const Vx__IodPlexError *event)
{
	struct log_failed *failed = proto_grow(NULL, 0, sizeof(*failed));

	*failed = (struct log_failed){ .configd = configd, .vol_rid = event->vol_rid, .plex_rid = event->plex_rid, .waiting = 1 };
	snprintf(failed->dgid, sizeof(failed->dgid), "%s", event->dgid);
	for (size_t i = 0; i < config->n_plex; i++) {
		const Vx__Plex *plex = config->plex[i];
		const char *diskid[VX_DISKS_MAX];

		if (plex->vol_rid == event->vol_rid && !plex->is_log &&
		    plex->kstate == VX__KSTATE__KS_ENABLED) {
			failed->waiting++;
			disk_probe(configd->disks, diskid,
				   detach_policy_disks(config, plex->rid, diskid), log_failed_probed, failed);
		}
	}
	log_failed_look(failed);
}

static void plex_error_report(struct configd *configd, const Vx__IodPlexError *event)
{
	const struct group *group = group_find(configd, event->dgid);
	const Vx__Plex *plex = group != NULL && group->config != NULL
				       ? config_plex_rid(group->config, event->plex_rid)
				       : NULL;

	log_err("dgid=%s vol=%" PRIu64 " plex=%" PRIu64 " %s at %" PRIu64 ": %s", event->dgid,
		event->vol_rid, event->plex_rid, event->write ? "write error" : "I/O error", event->offset,
		vx_strerror(event->error));
	/* T35: the master decides for all plexes at once. Until then a write is held for its detach. */
	if (plex != NULL && partition_hides_plex(group, plex) && !LIFE_MUTANT(T35_HOLD)) {
		if (event->write && partition_excludes(configd, configd->cluster.self)) {
			iod_fail_writes(configd, event->dgid, event->vol_rid, false);
		}
		return;
	}
	if (!event->write) {
		event_look(configd, event->dgid, event->vol_rid, event->plex_rid);
		return;
	}
	detach_policy_note(&configd->lost, event->plex_rid, clock_ms());
	if (event->error == -VX_E_CORRUPT) {
		internal_for_volume(configd, INTERNAL_PLEXERROR, event->dgid, event->vol_rid, (const uint64_t[]){ event->plex_rid, true }, 2);
	} else if (plex != NULL && plex->is_log) {
		event_log_failed(configd, group->config, event);
	} else {
		internal_for_volume(configd, INTERNAL_PLEXERROR, event->dgid, event->vol_rid, &event->plex_rid, 1);
	}
}

static void on_plex_error(void *ctx, const Vx__IodPlexError *event)
{
	shipping_filter_error(event_configd(ctx, event->dgid), event, plex_error_report);
}

static void on_stranded(void *ctx)
{
	outage_check(ctx);
}

static void on_disk_health(void *ctx, const Vx__IodDiskHealth *event)
{
	failing_report(ctx, event->diskid, event->failing_reason, event->is_over);
}

static void on_unreadable(void *ctx, const Vx__IodUnreadable *event)
{
	failing_report_sectors(ctx, event);
}

static void on_lease_lost(void *ctx, const char *dgid)
{
	struct configd *private = ((struct configd *)ctx)->sibling;

	group_lease_note_loss(private, dgid);
	lookout_soon(private);
}

static void on_links(void *ctx, const Vx__DataLinks *links)
{
	partitions_on_links(ctx, links);
}

static void on_connection(void *ctx)
{
	struct configd *configd = ctx;

	partitions_on_links(configd, NULL);
	if (configd->sibling != NULL) {
		private_follow_vxiod(configd->sibling);
	}
}

const struct iod_ops iod_events = { .synced = on_synced,
				    .reached = on_reached,
				    .instant = on_instant,
				    .connection = on_connection,
				    .plex_error = on_plex_error,
				    .stranded = on_stranded,
				    .links = on_links,
				    .disk_health = on_disk_health,
				    .unreadable = on_unreadable,
				    .lease_lost = on_lease_lost };
