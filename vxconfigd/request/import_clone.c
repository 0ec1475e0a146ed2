// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The master reads the configuration from the clones, gives it a new identity, and converts one
 * clone after the other. Each converted clone holds the whole new configuration. So a repeated
 * import reads it from there, and converts the remaining clones to the same identity.
 */
#include "vxconfigd/request/import_clone.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/errors.h"
#include "base/log.h"
#include "base/model/records.h"
#include "base/proto.h"
#include "base/timeouts.h"
#include "vxconfigd/api/messages.h"
#include "vxconfigd/disk/disk_clone.h"
#include "vxconfigd/disk/disk_history.h"
#include "vxconfigd/metadata/group/clone.h"
#include "vxconfigd/metadata/setback.h"
#include "vxconfigd/request/context.h"
#include "vxconfigd/request/import_find.h"
#include "vxconfigd/store/copies.h"

struct clone_import {
	struct request *req;
	struct configd *configd;
	void (*done)(struct request *req, int error);
	char old_dgid[DISK_ID_SIZE]; /* "": no clone is left */
	char new_dgid[DISK_ID_SIZE]; /* of a group with the new name on the disks; "": none */
	Vx__Checkpoint *checkpoint;  /* what each clone gets */
	size_t next;		     /* index of the record whose clone is converted next */
	struct copies *copies;
	struct loop_timer timer;
};

static const char *clone_new_name(const struct clone_import *import)
{
	return import_new_name(import->req->request);
}

/* A read of a disk that hangs keeps the store busy after it has answered. */
static void clone_free(void *ctx)
{
	struct clone_import *import = ctx;

	if (import->copies != NULL && !copies_idle(import->copies)) {
		loop_timer_set(import->configd->loop, &import->timer, VX_WANT_RETRY_MS, clone_free,
			       import);
		return;
	}
	copies_free(import->copies);
	proto_free(import->checkpoint);
	free(import);
}

static void clone_end(struct clone_import *import, int error)
{
	import->done(import->req, error);
	clone_free(import);
}

__attribute__((format(printf, 2, 3))) static int clone_fail(const struct clone_import *import,
							    const char *format, ...)
{
	const struct request *req = import->req;
	char why[2 * VX_REASON_MAX];
	va_list args;

	va_start(args, format);
	vsnprintf(why, sizeof(why), format, args);
	va_end(args);
	return request_say(req, IMPORT_FAILED, plan_group(req->request), why);
}

static bool clone_is_member(const struct clone_import *import, const struct disk *device)
{
	return device->error == -VX_E_COPY && !device->duplicate &&
	       strcmp(device->read_label.dgid, import->old_dgid) == 0;
}

/* Only a WWID other than the label's proves beyond doubt that a device is not in use as a disk. */
static int clone_check_device(const struct clone_import *import, const struct disk *device)
{
	const struct request *req = import->req;
	const struct disk_label *label = &device->read_label;
	const struct disk *first = disk_copy_of(import->configd->disks, label->diskid);

	if (first != device) {
		return clone_fail(
			import,
			"devices %s and %s are both clones of disk %s; take one set out of "
			"use on the master (vxdisk offline)",
			first->device, device->device, label->media);
	}
	if (device->verdict == IDENTITY_MISMATCH) {
		return 0;
	}
	if (disk_is_of_other_history(device) && label->host[0] != '\0' &&
	    strcmp(label->host, import->configd->host) != 0 && !request_flags(req->request).clear) {
		return clone_fail(import,
				  "host %s may use device %s as a disk (-C takes it anyway)",
				  label->host, device->device);
	}
	if (device->verdict == IDENTITY_AMBIGUOUS ||
	    (disk_udid_is_position(device->udid) && !disk_is_of_other_history(device))) {
		return clone_fail(import, "device %s has no WWID, and may be disk %s itself",
				  device->device, label->media);
	}
	if (label->cluster[0] != '\0' &&
	    strcmp(label->cluster, import->configd->cluster.cluster) != 0 &&
	    !request_flags(req->request).clear) {
		return clone_fail(import,
				  "cluster %s may use device %s as a disk (-C takes it anyway)",
				  label->cluster, device->device);
	}
	return 0;
}

static int clone_note_group(const struct clone_import *import, const struct disk_label *label,
			    char *dgid)
{
	if (dgid[0] != '\0' && strcmp(dgid, label->dgid) != 0) {
		return clone_fail(import, "two disk groups have the name %s (%s, %s)", label->group,
				  dgid, label->dgid);
	}
	memcpy(dgid, label->dgid, DISK_ID_SIZE);
	return 0;
}

static int clone_find(struct clone_import *import)
{
	const struct disk_set *disks = import->configd->disks;
	const char *word = plan_group(import->req->request);
	int rc = 0;

	for (size_t i = 0; rc == 0 && i < disk_count(disks); i++) {
		const struct disk *device = disk_at(disks, i);
		const struct disk_label *label = &device->read_label;

		if (device->duplicate || label->dgid[0] == '\0') {
			continue;
		}
		if (device->error == 0 && strcmp(label->group, clone_new_name(import)) == 0) {
			rc = clone_note_group(import, label, import->new_dgid);
		} else if (device->error == -VX_E_COPY &&
			   (strcmp(label->group, word) == 0 || strcmp(label->dgid, word) == 0)) {
			rc = clone_note_group(import, label, import->old_dgid);
			rc = rc ?: clone_check_device(import, device);
		}
	}
	if (rc == 0 && import->old_dgid[0] == '\0' && import->new_dgid[0] == '\0') {
		return clone_fail(import, "node %s, the master, sees no clone of its disks",
				  import->configd->cluster.node);
	}
	return rc;
}

/* Returns the clone that is to become the disk of the record, or NULL. */
static const struct disk *clone_of_record(const struct clone_import *import, const Vx__Dm *dm)
{
	const struct disk_set *disks = import->configd->disks;
	char diskid[DISK_ID_SIZE];

	for (size_t i = 0; i < disk_count(disks); i++) {
		const struct disk *device = disk_at(disks, i);

		clone_diskid(import->checkpoint->config->dg->dgid, device->read_label.diskid,
			     diskid);
		if (clone_is_member(import, device) && strcmp(diskid, dm->diskid) == 0) {
			return device;
		}
	}
	return NULL;
}

static void clone_hand_to_import(struct clone_import *import)
{
	struct request *req = import->req;
	Vx__Request *request = req->request;
	size_t kept = 0;

	proto_string_set(&request->operand[0], clone_new_name(import));
	for (size_t i = 0; i < request->n_flag; i++) {
		if (strncmp(request->flag[i], "o:", 2) == 0) {
			free(request->flag[i]);
		} else {
			request->flag[kept++] = request->flag[i];
		}
	}
	request->n_flag = kept;
	request_plan_import(req, import->done);
	clone_free(import);
}

static void clone_convert_next(void *ctx, int error, const char *reason)
{
	struct clone_import *import = ctx;
	const Vx__Config *config = import->checkpoint->config;

	if (error != 0 || request_is_void(import->req) || !import->configd->cluster.member) {
		clone_end(import, clone_fail(import, "%s; repeat the command to finish the import",
					     error != 0 ? reason : "the master has changed"));
		return;
	}
	while (import->next < config->n_dm) {
		const Vx__Dm *dm = config->dm[import->next++];
		const struct disk *device = clone_of_record(import, dm);

		if (device == NULL) {
			continue;
		}
		if (clone_check_device(import, device) != 0) { /* a scan may have ended meanwhile */
			clone_end(import, -VX_E_INVAL);
			return;
		}
		log_notice("dg=%s device=%s, a clone, becomes its disk %s", config->dg->name,
			   device->device, dm->name);
		disk_clone_convert(import->configd->disks, device, import->checkpoint, dm,
				   clone_convert_next, import);
		return;
	}
	clone_hand_to_import(import);
}

/* Nothing is written unless the set is complete. A dry run lists the set. */
static int clone_check_set(struct clone_import *import)
{
	const Vx__Config *config = import->checkpoint->config;
	struct request *req = import->req;
	char text[VX_REASON_MAX];

	for_each_disk (dm, config) {
		const struct disk *device = clone_of_record(import, dm);
		bool converted = disk_is_seen(import->configd->disks, dm->diskid);

		if (device == NULL && !converted && !dm->removed &&
		    !request_flags(req->request).force) {
			return clone_fail(
				import,
				"node %s, the master, sees no clone of disk %s (-f imports "
				"the clones without it)",
				import->configd->cluster.node, dm->name);
		}
		if (device != NULL && request_flags(req->request).dry_run) {
			snprintf(text, sizeof(text),
				 "update  device %.200s becomes disk %s of the new disk group %s",
				 device->device, dm->name, config->dg->name);
			PROTO_ADD(req->reply->line, req->reply->n_line, proto_string(text));
		}
	}
	return 0;
}

static const struct disk_stamp *clone_stamp_of(void *ctx, const char *diskid)
{
	const struct disk *device = disk_copy_of(ctx, diskid);

	return device != NULL ? &device->read_label.stamp : NULL;
}

static void clone_identify(struct clone_import *import, Vx__Config *config)
{
	struct configd *configd = import->configd;
	const Vx__Config *others[VX_GROUPS_MAX];
	char dgid[DISK_ID_SIZE];
	struct clone_identity identity = { .name = clone_new_name(import),
					   .dgid = dgid,
					   .others = others };
	const struct group *group;

	TAILQ_FOREACH(group, &configd->groups, next)
	{
		if (group->config != NULL && identity.other_count < VX_GROUPS_MAX) {
			others[identity.other_count++] = group->config;
		}
	}
	snprintf(dgid, sizeof(dgid), "%" PRIu64 ".%" PRIu64 ".%.20s", clock_wall_ms() / 1000,
		 (uint64_t)++configd->request_context->dgids, configd->host);
	id_make(identity.random);
	/* D25: the new labels have no close generation, so stale clones are found now or never. */
	setback_open(config, clone_stamp_of, configd->disks);
	for_each_disk (dm, config) {
		const struct disk *device = disk_copy_of(configd->disks, dm->diskid);

		if (device != NULL) {
			proto_string_set(&dm->device, device->device);
		}
	}
	clone_rename(config, &identity);
}

/* Further clones join a group only if an interrupted import of the same set has left it. */
static int clone_check_found(struct clone_import *import, const struct copies_found *found)
{
	const struct request *req = import->req;
	const Vx__Config *config = found->config;

	if (import->new_dgid[0] != '\0') {
		bool resumes = config != NULL && config->dg->clone_of[0] != '\0' &&
			       (import->old_dgid[0] == '\0' ||
				(config->epoch == CLONE_EPOCH &&
				 strcmp(config->dg->clone_of, import->old_dgid) == 0));

		return resumes ? 0
			       : clone_fail(import,
					    "the deported disk group %s (%s) has that name; choose "
					    "another one",
					    clone_new_name(import), import->new_dgid);
	}
	if (config == NULL || (found->error != 0 && !request_flags(req->request).force)) {
		return clone_fail(import, "its clones: %s",
				  found->reason[0] != '\0' ? found->reason
							   : "they hold no configuration");
	}
	return 0;
}

static void clone_on_read(void *ctx, struct copies_found *found)
{
	struct clone_import *import = ctx;
	Vx__Checkpoint *checkpoint = PROTO_NEW(vx__checkpoint, Vx__Checkpoint);
	int rc = import->req->is_withdrawn ? request_say(import->req, WITHDRAWN)
					   : clone_check_found(import, found);

	import->checkpoint = checkpoint;
	if (rc != 0) {
		clone_end(import, rc);
		return;
	}
	checkpoint->config = found->config;
	found->config = NULL;
	if (import->new_dgid[0] == '\0') {
		clone_identify(import, checkpoint->config);
	}
	for_each_disk (dm, checkpoint->config) {
		if (dm->nconfig) {
			PROTO_ADD(checkpoint->enabled, checkpoint->n_enabled,
				  proto_string(dm->diskid));
		}
	}
	rc = clone_check_set(import);
	if (rc != 0 || request_flags(import->req->request).dry_run) {
		clone_end(import, rc);
	} else {
		clone_convert_next(import, 0, "");
	}
}

/* This store has no locator, so it opens only the devices that are named here, and only reads. */
static int clone_read(struct clone_import *import)
{
	const struct disk_set *disks = import->configd->disks;
	bool resumes = import->new_dgid[0] != '\0';
	const char *dgid = resumes ? import->new_dgid : import->old_dgid;
	struct copies_disk source[VX_DISKS_MAX];
	size_t count = 0;

	for (size_t i = 0; i < disk_count(disks); i++) {
		const struct disk *device = disk_at(disks, i);

		if (device->duplicate || device->error != (resumes ? 0 : -VX_E_COPY) ||
		    strcmp(device->read_label.dgid, dgid) != 0) {
			continue;
		}
		if (count == VX_DISKS_MAX) {
			return clone_fail(import, "too many devices carry its id in their labels");
		}
		source[count++] = (struct copies_disk){
			.diskid = device->read_label.diskid,
			.path = device->target ?: device->path,
		};
	}

	int rc = copies_create(import->configd->worker, dgid, source, count, &import->copies);

	if (rc != 0) {
		return clone_fail(import, "%s", vx_strerror(rc));
	}
	copies_force(import->copies, resumes || request_flags(import->req->request).force);
	copies_read(import->copies, UINT64_MAX, clone_on_read, import);
	return 0;
}

static int clone_check_options(const struct clone_import *import)
{
	const struct request *req = import->req;
	const char *name = clone_new_name(import);
	int rc = import_check_options(import->req);

	if (rc != 0) {
		return rc;
	}
	if (name == NULL || !request_flags(req->request).use_clones ||
	    strcmp(name, plan_group(req->request)) == 0) {
		return clone_fail(import, "-o updateid needs -o useclonedev=on, and another name "
					  "for the new group (-n NEW-NAME)");
	}
	if (group_by_name_on_node(import->configd, name) != NULL) {
		return request_say(req, IMPORT_NAME_TAKEN, plan_group(req->request), name);
	}
	return 0;
}

static void clone_on_scanned(void *ctx)
{
	struct clone_import *import = ctx;
	int rc = clone_check_options(import) ?: clone_find(import) ?: clone_read(import);

	if (rc != 0) {
		clone_end(import, rc);
	}
}

void import_clone(struct request *req, void (*done)(struct request *req, int error))
{
	struct clone_import *import = record_alloc(1, sizeof(*import));

	import->req = req;
	import->configd = req->configd;
	import->done = done;
	disk_scan(req->configd->disks, clone_on_scanned, import);
}
