// SPDX-License-Identifier: GPL-2.0-or-later
/* vxdg import: the group is found on the disks by its name or id, read, and proposed as it is there. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/errors.h"
#include "base/format/remote_path.h"
#include "base/log.h"
#include "base/model/own_name.h"
#include "base/mutant.h"
#include "base/proto.h"
#include "base/text.h"
#include "vxconfigd/api/author.h"
#include "vxconfigd/metadata/placement/copies_place.h"
#include "vxconfigd/group/identity_report.h"
#include "vxconfigd/metadata/snapshot/instant.h"
#include "vxconfigd/metadata/snapshot/maps.h"
#include "vxconfigd/metadata/volume/new_space.h"
#include "vxconfigd/request/context.h"
#include "vxconfigd/request/import_clone.h"
#include "vxconfigd/request/import_find.h"
#include "vxconfigd/metadata/volume/losses.h"
#include "vxconfigd/metadata/volume/moves.h"
#include "vxconfigd/metadata/volume/plex_state.h"
#include "vxconfigd/api/messages.h"
#include "vxconfigd/metadata/record/record.h"
#include "vxconfigd/request/ownership.h"
#include "vxconfigd/request/request_queue.h"
#include "vxconfigd/metadata/setback.h"
#include "vxconfigd/group/shelf.h"
#include "vxconfigd/metadata/snapshot/since.h"
#include "vxconfigd/metadata/snapshot/snapshot.h"
#include "vxconfigd/txn/txn_run.h"
#include "vxconfigd/disk/disk_exports.h"
#include "vxconfigd/disk/disk_history.h"
#include "vxconfigd/group/exports.h"
#include "vxconfigd/group/group_history.h"
#include "vxconfigd/metadata/placement/sites.h"

#define EPOCH_VIEWS_MAX 5 /* Each of them pauses the I/O of all groups. */

struct import {
	struct request *req;
	void (*done)(struct request *req, int error);
	struct import_target target;
};

static const char *import_tool(const struct import *import)
{
	return import->req->request->tool;
}

static bool import_is_forced(const Vx__Request *request)
{
	return request_flags(request).force || group_history_is_chosen(request);
}

/* T36: an import takes leases, asks for views and relabels clones before it is proposed. */
static bool import_is_withdrawn(const struct request *req)
{
	return req->is_withdrawn && !LIFE_MUTANT(T36_IMPORT);
}

static void import_end(struct import *import, int error)
{
	struct configd *configd = import->req->configd;

	if (group_find_on_node(configd, import->target.dgid) == NULL) {
		disk_history_unpin(configd->disks, import->target.dgid);
	}
	import->done(import->req, error);
	free(import);
}

/* Every node must see what this one sees. */
static void import_need_disks(struct configd *configd, const Vx__Config *config,
			      Vx__Propose *propose)
{
	for (size_t i = 0; i < config->n_dm; i++) {
		if (disk_is_seen(configd->disks, config->dm[i]->diskid)) {
			PROTO_ADD(propose->need_disk, propose->n_need_disk,
				  proto_string(config->dm[i]->diskid));
		}
	}
}

/* Without -f all disks must be there. */
static int import_check_disks(struct import *import, const Vx__Config *config)
{
	struct request *req = import->req;
	char reason[VX_REASON_MAX];

	if (!import_is_forced(req->request) && group_history_is_old_side(req->configd, config, reason) &&
	    !LIFE_MUTANT(D56_IMPORT)) {
		return message_add(req->reply, import_tool(import), MSG_IMPORT_FAILED, config->dg->name, reason);
	}
	for (size_t i = 0; i < config->n_dm && req->configd->is_private; i++) {
		const struct disk *disk = disk_by_id(req->configd->disks, config->dm[i]->diskid);

		if (disk != NULL && path_is_remote(disk->path)) {
			return message_add(req->reply, import_tool(import), MSG_EXPORT_NEEDS_FSS, disk->device,
					   disk_exporter(req->configd->disks, config->dm[i]->diskid));
		}
	}
	if (request_flags(req->request).keeps_kind && config->dg->shared == req->configd->is_private) {
		return message_add(req->reply, import_tool(import), MSG_IMPORT_FAILED, config->dg->name,
				   config->dg->shared ? "it is shared, and -o keepkind does not make it private"
						      : "it is private, and -o keepkind does not make it shared");
	}
	if (request_flags(req->request).degraded) {
		return 0;
	}
	for (size_t i = 0; i < config->n_dm && !import_is_forced(req->request); i++) {
		const Vx__Dm *dm = config->dm[i];

		if (!dm->removed && !disk_is_seen(req->configd->disks, dm->diskid)) {
			snprintf(reason, sizeof(reason),
				 "node %s does not see disk %s (%s); use -o degraded; -f imports the group without that "
				 "disk too",
				 req->configd->cluster.node, dm->name, dm->diskid);
			return message_add(req->reply, import_tool(import), MSG_IMPORT_FAILED,
					   config->dg->name, reason);
		}
	}
	return 0;
}

/* V146: returns true if no newer configuration can exist. Only such a one could have let a write pass the maps and links. */
static bool import_is_newest(const struct import *import, const struct copies_found *found)
{
	const struct request *req = import->req;
	const Vx__Config *config = found->config;
	char reason[VX_REASON_MAX];
	struct memory_group known;

	if (request_flags(req->request).use_clones || group_history_is_chosen(req->request)) {
		return false;
	}
	if (!import_is_forced(req->request) || LIFE_MUTANT(V146_MAJORITY)) {
		return true;
	}
	if (memory_get(req->configd->memory, config->dg->dgid, &known) &&
	    (known.epoch > config->epoch || (known.epoch == config->epoch && known.seq > config->seq))) {
		return false;
	}
	return found->error == 0 && found->has_majority && !group_history_is_old_side(req->configd, config, reason);
}

static void import_warn_of_snapshots(Vx__Reply *reply, const Vx__Config *config)
{
	for (size_t i = 0; i < config->n_vol; i++) {
		const Vx__Link *link = config->vol[i]->link;
		char text[VX_REASON_MAX];

		if (link != NULL && link->fault == VX__LINK_FAULT__LINK_VALID && !link_is_valid(config, link)) {
			snprintf(text, sizeof(text), "warning: snapshot %s is invalid, because %s; %s", config->vol[i]->name,
				 link_fault_text(link), link_remedy_text(link));
			PROTO_ADD(reply->line, reply->n_line, proto_string(text));
		}
	}
}

/* The contents as they will be once they are in force. */
static int import_propose(struct import *import, Vx__Config *config, bool is_newest)
{
	struct request *req = import->req;
	struct configd *configd = req->configd;
	Vx__Propose *propose = PROTO_NEW(vx__propose, Vx__Propose);
	Vx__Config *found = proto_clone(config);

	req->propose = propose;
	propose->txid.data = proto_grow(NULL, 0, ID_BYTES);
	propose->txid.len = ID_BYTES;
	memcpy(propose->txid.data, req->request->txid.data, ID_BYTES);
	propose->attempt = req->attempt;
	propose->kind = VX__TXN_KIND__TXN_IMPORT;
	propose->nodeid = req->nodeid;
	propose->dry_run = request_flags(req->request).dry_run;
	propose->forced = import_is_forced(req->request);
	propose->by_name = import->target.by_name;
	dg_take_own_name(config->dg);
	if (request_flags(req->request).temporary && strcmp(config->dg->name, req->group->name) != 0) {
		proto_string_set(&config->dg->own_name, config->dg->name); /* D55 */
	}
	proto_string_set(&config->dg->name, req->group->name);
	proto_string_set(&propose->dgid, config->dg->dgid);
	proto_string_set(&propose->group, config->dg->name);
	propose->author = author_new(req->request, cview_name(&configd->cluster, req->nodeid));
	propose->base_epoch = config->epoch;
	propose->base_seq = config->seq;
	if (propose->forced && !propose->dry_run) {
		disk_history_forget(configd->disks, config->dg->dgid); /* D56 */
	}
	if (propose->forced) {
		group_history_fork(configd, config, config->seq, group_history_is_chosen(req->request));
		copies_place_drop(config, disk_is_writable, configd->disks);
	}
	disk_history_pin(configd->disks, config->dg->dgid, config->dg->history);
	propose->history = group_history_copy(configd, config->dg->dgid);
	if (request_flags(req->request).use_clones) { /* The copies need not be of one instant. */
		setback_open(config, disk_stamp_of, configd->disks);
	} else {
		gone_detach_stale(configd, config);
	}

	Vx__Config *trusted = proto_clone(config);

	losses_leave_out(config, disk_is_seen, configd->disks, false);
	sites_follow(trusted, config);
	exports_open_group(configd, trusted, config->epoch, config->seq, config);
	proto_free(trusted);
	moves_follow(config);
	since_carry(config, config->epoch, 0); /* T19: who used it meanwhile is not known */
	snapshot_import(config, cview_epoch(&configd->cluster), is_newest);
	new_space_carry(config, cview_epoch(&configd->cluster), is_newest);
	maps_carry(config, cview_epoch(&configd->cluster), is_newest);
	losses_tell(found, config);
	exports_record_hosts(configd, config);
	propose->delta = config_diff(found, config);
	proto_free(found);
	import_need_disks(configd, config, propose);
	group_config_own(configd, config);
	propose->temporary = config->dg->temporary = request_flags(req->request).temporary;
	propose->locked_s = config->dg->locked_s;
	propose->is_managed = group_is_managed(config->dg) && !LIFE_MUTANT(T45_IMPORT);
	config->epoch = cview_epoch(&configd->cluster);
	config->seq++;
	if (!is_newest) {
		import_warn_of_snapshots(req->reply, config);
	}
	propose->hash = config_hash(config);
	config_outcome_add(config, propose->txid.data, true, propose->author);
	propose->config = proto_clone(config);
	if (vx__propose__get_packed_size(propose) > VX_CPG_MSG_MAX - 64) {
		proto_free(propose->config); /* the members read it from the disks */
		propose->config = NULL;
	}
	return 0;
}

/* T17: the disks came after the survey of this view. The next one sees them, and waits for the proof. */
static int import_check_proof(struct import *import, const struct copies_found *found)
{
	struct request *req = import->req;
	struct configd *configd = req->configd;
	const Vx__Member *life = cview_unproven(configd->cluster.view, found);
	char reason[VX_REASON_MAX];

	if (life == NULL || !import->target.ours) {
		return 0;
	}
	if (req->view_asked || request_flags(req->request).dry_run) {
		snprintf(reason, sizeof(reason), UNPROVEN_TEXT "%s", life->name,
			 req->view_asked
				 ? ": try again"
				 : "; the import starts a reconfiguration, which waits for its fencing");
		return message_add(req->reply, import_tool(import), MSG_IMPORT_FAILED,
				   found->config->dg->name, reason);
	}
	snprintf(reason, sizeof(reason), "disk group %s: " UNPROVEN_TEXT, found->config->dg->name,
		 life->name);
	req->view_asked = true;
	configd->cluster.wait_view = configd->cluster.wait_fencing = true;
	clust_ask_view(configd->clust, reason);
	return -VX_E_AGAIN;
}

/* D40: the side that is given up may have counted further, and the nodes may remember that. */
static uint64_t import_highest_epoch(const struct import *import, const struct copies_found *found)
{
	const struct configd *configd = import->req->configd;
	uint64_t highest = 0;
	struct memory_group known;

	if (!group_history_is_chosen(import->req->request)) {
		return 0;
	}
	if (memory_get(configd->memory, found->config->dg->dgid, &known)) {
		highest = known.epoch;
	}
	for (size_t i = 0; i < disk_count(configd->disks); i++) {
		const struct disk *disk = disk_at(configd->disks, i);

		if (disk->copy != NULL && strcmp(disk->read_label.dgid, import->target.dgid) == 0 &&
		    disk->copy->epoch > highest) {
			highest = disk->copy->epoch;
		}
	}
	return highest;
}

/*
 * A view claims the copies of each group of this cluster, also of one that it leaves out for its name (D30), and those of
 * a group that it was to take over by force, and has found deported.
 */
static bool import_needs_epoch(const struct import *import, const struct copies_found *found)
{
	uint64_t epoch = cview_epoch(&import->req->configd->cluster);
	bool was_forced = strcmp(import->req->force_dgid, import->target.dgid) == 0 && !LIFE_MUTANT(D40_DEPORTED);
	bool claimed = (import->target.ours || was_forced) && found->config->epoch < epoch &&
		       (found->claimed == epoch || import_is_forced(import->req->request)); /* D48 */

	return found->max_epoch > epoch || (found->max_epoch == epoch && !claimed) ||
	       import_highest_epoch(import, found) >= epoch;
}

/* The group comes from a cluster that counted further, so it needs a view with a higher epoch (R5). */
static int import_raise_epoch(struct import *import, const struct copies_found *found, const char *name)
{
	struct request *req = import->req;

	if (req->epoch_views == EPOCH_VIEWS_MAX) {
		return request_say(req, IMPORT_FAILED, name,
				   "its epoch rises with each reconfiguration of this cluster: try again");
	}
	req->epoch_views++;
	req->configd->cluster.epoch_floor = MAX(found->max_epoch, import_highest_epoch(import, found));
	req->configd->cluster.wait_view = true;
	clust_ask_view(req->configd->clust, "a disk group with a higher epoch is imported");
	return -VX_E_AGAIN;
}

static void import_on_read(void *ctx, struct copies_found *found)
{
	struct import *import = ctx;
	struct request *req = import->req;
	struct configd *configd = req->configd;
	const char *name = import_new_name(req->request);
	char reason[VX_REASON_MAX];
	int rc = 0;

	name = name == NULL && found->config != NULL ? dg_own_name(found->config->dg) : name;
	/* The node may have aborted while it read the copies. */
	if (!configd->cluster.member && !LIFE_MUTANT(R13_IMPORT)) {
		rc = -VX_E_NOTMEMBER;
	} else if (import_is_withdrawn(req)) {
		rc = request_say(req, WITHDRAWN);
	} else if (group_find_on_node(configd, import->target.dgid) == NULL &&
		   ownership_check_import(req, import->target.dgid, found) != 0) {
		rc = -VX_E_OWNER;
	} else if (found->config == NULL || (found->error != 0 && !import_is_forced(req->request))) {
		rc = message_add(req->reply, import_tool(import), MSG_IMPORT_FAILED,
				 plan_group(req->request),
				 found->reason[0] != '\0' ? found->reason
							  : "its disks hold no configuration");
	} else if (!found->has_majority && !group_history_is_chosen(req->request) &&
		   group_history_is_outdated(configd, found->config, reason)) {
		rc = message_add(req->reply, import_tool(import), MSG_IMPORT_FAILED, plan_group(req->request), reason);
	} else if (group_find_on_node(configd, import->target.dgid) != NULL) {
		rc = message_add(req->reply, import_tool(import), MSG_GROUP_IMPORTED, plan_group(req->request), "");
	} else if (group_by_name_on_node(configd, name) != NULL) {
		rc = message_add(req->reply, import_tool(import), MSG_IMPORT_NAME_TAKEN, plan_group(req->request), name);
	} else if (import_check_disks(import, found->config) != 0) {
		rc = -VX_E_NODISK;
	} else if ((rc = import_check_proof(import, found)) != 0) {
		log_info("dg=%s import: %s", plan_group(req->request), vx_strerror(rc));
	} else if ((rc = ownership_acquire(req, found)) != 0) {
		log_debug("dg=%s import: %s", plan_group(req->request), vx_strerror(rc));
	} else if (!request_flags(req->request).dry_run && import_needs_epoch(import, found)) {
		rc = import_raise_epoch(import, found, name);
	} else {
		struct group *group;

		rc = group_add(configd, found->config->dg->dgid, name, &group);
		if (rc != 0) {
			message_add(req->reply, import_tool(import), MSG_LIMIT,
				    plan_group(req->request), VX_GROUPS_MAX, "disk groups");
		} else {
			req->group = group;
			group->found_unlocked = !import->target.is_locked;
			steps_open_group(group);
			rc = import_propose(import, found->config, import_is_newest(import, found));
		}
	}
	import_end(import, rc);
}

static void import_on_scanned(void *ctx);

static void import_on_promoted(void *ctx, int error, const char *reason)
{
	struct import *import = ctx;
	struct request *req = import->req;

	if (error != 0) {
		import_end(import, message_add(req->reply, import_tool(import), MSG_IMPORT_FAILED,
					       plan_group(req->request), reason));
		return;
	}
	req->promoted = true;
	disk_scan(req->configd->disks, import_on_scanned, import);
}

/* D26: the copies become the disks of the group, whatever becomes of the import. */
static void import_promote(struct import *import)
{
	const struct import_target *target = &import->target;
	struct request *req = import->req;

	if (request_flags(req->request).dry_run) {
		for (size_t i = 0; i < target->copy_count; i++) {
			char text[VX_REASON_MAX];

			snprintf(text, sizeof(text), "update  device %.200s (%s) becomes disk %s", target->copy[i]->device,
				 target->copy[i]->udid, target->copy[i]->read_label.media);
			PROTO_ADD(req->reply->line, req->reply->n_line, proto_string(text));
		}
		import_end(import, 0);
		return;
	}
	log_warning("dg=%s %zu copies replace its disks", plan_group(req->request), target->copy_count);
	disk_promote(req->configd->disks, target->copy, target->copy_count, import_on_promoted, import);
}

static void import_on_scanned(void *ctx)
{
	struct import *import = ctx;
	struct request *req = import->req;
	struct copies *copies;
	bool promotes = request_flags(req->request).use_clones && !req->promoted;
	int rc = req->configd->cluster.member ? import_find(req, promotes, &import->target) : -VX_E_NOTMEMBER;

	if (rc == 0 && import_is_withdrawn(req)) {
		rc = request_say(req, WITHDRAWN);
	}
	if (rc != 0) {
		import_end(import, rc);
		return;
	}
	if (promotes) {
		import_promote(import);
		return;
	}
	identity_report_send(req->configd, true); /* a member may still take a replaced disk for the disk */
	copies = shelf_open(req->configd->shelf, import->target.dgid, NULL);
	if (copies == NULL) {
		import_end(import, message_add(req->reply, import_tool(import), MSG_IMPORT_FAILED,
					       plan_group(req->request),
					       "too many disks carry its id in their labels"));
		return;
	}
	if (import_is_forced(req->request)) {
		log_warning("dg=%s forced import: a majority of its configuration copies is not required",
			    plan_group(req->request));
		copies_force(copies, true);
	}
	copies_read(copies, UINT64_MAX, import_on_read, import);
}

bool request_import_may(const struct group *group, const Vx__Request *request)
{
	return group->state == GROUP_DISABLED && request_is(request, VERB_vxdg_import);
}

void request_import_refuse(struct request *req, const struct group *group)
{
	char reason[2 * VX_REASON_MAX];

	if (group->state != GROUP_DISABLED) {
		(void)import_refuse_imported(req, group);
		return;
	}
	snprintf(reason, sizeof(reason), "it is disabled: %s%s", group->reason,
		 disk_of_group(req->configd->disks, group->dgid) != NULL && strstr(group->reason, "selectcp") == NULL ?
			 " (-f imports it with the configuration copies and disks that are accessible, gives up any writes that only "
			 "the others have, and invalidates its instant snapshots unless the nodes still run it)" : "");
	message_add(req->reply, req->request->tool, MSG_IMPORT_FAILED, group->name, reason);
}

/* The group of this cluster that is disabled: the master looks at it again in a new view, and takes it over
 * by force if that is wanted. */
static int import_again(struct request *req, const struct group *group)
{
	struct configd *configd = req->configd;
	char reason[2 * VX_REASON_MAX];

	if (group->state != GROUP_DISABLED) {
		if (req->force_dgid[0] != '\0' && group->config != NULL) {
			import_warn_of_snapshots(req->reply, group->config);
		}
		return 0;
	}
	if (!import_is_forced(req->request)) {
		if (req->view_asked || request_flags(req->request).dry_run) {
			request_import_refuse(req, group);
			return -VX_E_INVAL;
		}
		req->view_asked = true;
		configd->cluster.wait_view = true;
		clust_ask_view(configd->clust, "a disabled disk group is looked at again");
		return -VX_E_AGAIN;
	}
	if (request_flags(req->request).dry_run) {
		snprintf(reason, sizeof(reason),
			 "it is disabled: %s (a forced import of a disabled group has no dry run)",
			 group->reason);
		return message_add(req->reply, req->request->tool, MSG_IMPORT_FAILED, group->name,
				   reason);
	}
	if (req->force_dgid[0] != '\0') {
		return message_add(req->reply, req->request->tool, MSG_IMPORT_FAILED, group->name,
				   group->reason);
	}
	if (req->view_asked || group_history_is_chosen(req->request)) { /* V146: the first view tries it without force. */
		snprintf(req->force_dgid, sizeof(req->force_dgid), "%s", group->dgid);
	}
	req->view_asked = true;
	configd->cluster.wait_view = true;
	clust_ask_view(configd->clust, "a disk group is imported by force");
	return -VX_E_AGAIN;
}

const Vx__Request *request_import_waiting(const struct configd *configd, const char *dgid)
{
	const struct request *req;

	TAILQ_FOREACH(req, &configd->request_context->creating, next)
	{
		if (strcmp(req->force_dgid, dgid) == 0) {
			return request_is_void(req) || import_is_withdrawn(req) ? NULL : req->request;
		}
	}
	return NULL;
}

void request_plan_import(struct request *req, void (*done)(struct request *req, int error))
{
	const struct group *group = import_group(req->configd, req->request);

	if (request_flags(req->request).update_id) {
		import_clone(req, done);
		return;
	}
	if (group != NULL && ((request_flags(req->request).use_clones && !req->promoted) ||
			      (group_history_is_chosen(req->request) && group->state == GROUP_DISABLED &&
			       group->config != NULL))) {
		done(req, message_add(req->reply, req->request->tool, MSG_IMPORT_FAILED, group->name,
				      "it is imported, although disabled: deport it first (vxdg -f deport)"));
		return;
	}
	if (group != NULL) {
		done(req, import_again(req, group));
		return;
	}

	struct import *import = proto_grow(NULL, 0, sizeof(*import));

	memset(import, 0, sizeof(*import));
	import->req = req;
	import->done = done;
	disk_scan(req->configd->disks, import_on_scanned, import);
}
