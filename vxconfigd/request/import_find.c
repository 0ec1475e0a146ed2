// SPDX-License-Identifier: GPL-2.0-or-later
/* Finds the disk group that vxdg import means. */
#include "vxconfigd/request/import_find.h"

#include <stdio.h>
#include <string.h>

#include "base/errors.h"
#include "vxconfigd/api/messages.h"
#include "vxconfigd/group/group_history.h"
#include "vxconfigd/metadata/record/record.h"
#include "vxconfigd/request/ownership.h"

const char *import_new_name(const Vx__Request *request)
{
	return request_flags(request).new_name;
}

struct group *import_group(struct configd *configd, const Vx__Request *request)
{
	const char *word = plan_group(request);

	if (word == NULL || import_new_name(request) != NULL || request_flags(request).update_id) {
		return NULL;
	}
	return group_by_name(configd, word) ?: group_find(configd, word);
}

/* Returns the label of a group's disk, or of a clone if clones are wanted; otherwise NULL. */
static const struct disk_label *import_label(const struct disk *disk, bool clones)
{
	bool wanted = !disk->duplicate && disk->error == (clones ? -VX_E_COPY : 0);

	return wanted && disk->read_label.dgid[0] != '\0' ? &disk->read_label : NULL;
}

int import_check_options(struct request *req)
{
	const Vx__Request *request = req->request;
	const char *name = import_new_name(request);
	const struct verb *verb = &verb_table[VERB_vxdg_import];
	const char *flag = verb_unknown_flag(verb, request);

	if (flag != NULL && strncmp(flag, "o:", 2) == 0) {
		return request_say(req, ATTR_UNKNOWN, flag + 2, verb->words);
	}
	if (name != NULL && !record_name_valid(name)) {
		return request_say(req, NAME_INVALID, name);
	}
	return ownership_check_options(req);
}

static int import_not_found(struct request *req, bool clones)
{
	const struct disk_set *disks = req->configd->disks;
	const char *word = plan_group(req->request);
	const char *node = req->configd->cluster.node;

	for (size_t i = 0; i < disk_count(disks); i++) {
		const struct disk *disk = disk_at(disks, i);
		const struct disk_label *label = import_label(disk, disk->error != 0);

		if (label == NULL ||
		    (strcmp(label->group, word) != 0 && strcmp(label->dgid, word) != 0)) {
			continue;
		}
		if (group_find_on_node(req->configd, label->dgid) != NULL) {
			return import_refuse_imported(
				req, group_find_on_node(req->configd, label->dgid));
		}
		if (clones) {
			return request_say(req, IMPORT_FAILED, word,
					   "no device is a copy of one of its disks: import it "
					   "without -o useclonedev=on");
		}
		return request_say(req, IMPORT_COPIES, word, node, disk->device, disk->reason,
				   word);
	}
	return request_say(req, GROUP_NOT_FOUND, word, node);
}

/* A disk that was away while its group got a new name has the old one, and does not count. */
static int import_find_id(struct request *req, bool clones, struct import_target *target)
{
	const struct disk_set *disks = req->configd->disks;
	const char *word = plan_group(req->request);

	for (size_t i = 0; i < disk_count(disks); i++) {
		const struct disk_label *label = import_label(disk_at(disks, i), clones);

		if (label == NULL || group_find_on_node(req->configd, label->dgid) != NULL ||
		    (strcmp(label->group, word) != 0 && strcmp(label->dgid, word) != 0)) {
			continue;
		}
		if (target->dgid[0] != '\0' && strcmp(target->dgid, label->dgid) != 0) {
			return request_say(req, GROUP_TWICE, word, target->dgid, label->dgid);
		}
		snprintf(target->dgid, sizeof(target->dgid), "%s", label->dgid);
	}
	return target->dgid[0] != '\0' ? 0 : import_not_found(req, clones);
}

/* The clones must form one set, and none of the original disks may be accessible. */
static int import_add_clone(struct request *req, const struct disk *clone,
			    struct import_target *target)
{
	const struct disk *disk = disk_of_group(req->configd->disks, target->dgid);
	const char *word = plan_group(req->request);

	if (disk != NULL) {
		return request_say(req, IMPORT_MIXED, word, disk->device, clone->device);
	}
	for (size_t i = 0; i < target->copy_count; i++) {
		if (strcmp(target->copy[i]->read_label.diskid, clone->read_label.diskid) == 0) {
			return request_say(req, IMPORT_TWO_COPIES, word, target->copy[i]->device,
					   clone->device, clone->read_label.media);
		}
	}
	if (target->copy_count == VX_DISKS_MAX) {
		return request_say(req, LIMIT, word, VX_DISKS_MAX, "disks");
	}
	target->copy[target->copy_count++] = clone;
	return 0;
}

static int import_pin_history(struct request *req, const char *dgid)
{
	char reason[VX_REASON_MAX];

	return group_history_pin(req->configd, dgid, req->request, reason) != 0
		       ? request_say(req, IMPORT_FAILED, plan_group(req->request), reason)
		       : 0;
}

int import_find(struct request *req, bool clones, struct import_target *out_target)
{
	const struct configd *configd = req->configd;
	int rc = import_check_options(req);

	memset(out_target, 0, sizeof(*out_target));
	rc = rc ?: import_find_id(req, clones, out_target);
	rc = rc != 0 || clones ? rc : import_pin_history(req, out_target->dgid);
	rc = rc != 0 || !clones ? rc : ownership_check_clones(req, out_target->dgid);
	out_target->by_name = strcmp(out_target->dgid, plan_group(req->request)) != 0 &&
			      import_new_name(req->request) == NULL;
	for (size_t i = 0; rc == 0 && i < disk_count(configd->disks); i++) {
		const struct disk *disk = disk_at(configd->disks, i);
		const struct disk_label *label = import_label(disk, clones);

		if (label == NULL || strcmp(label->dgid, out_target->dgid) != 0) {
			continue;
		}
		out_target->ours |= !configd->is_private &&
				    strcmp(label->cluster, configd->cluster.cluster) == 0;
		out_target->is_locked |= label->cluster[0] != '\0' || label->host[0] != '\0';
		rc = clones ? import_add_clone(req, disk, out_target) : 0;
	}
	return rc;
}

int import_refuse_imported(struct request *req, const struct group *group)
{
	char hint[VX_REASON_MAX] = "";

	if (request_flags(req->request).shared && group->config != NULL &&
	    !group->config->dg->shared) {
		snprintf(hint, sizeof(hint),
			 ", as a private group; to share it, first run vxdg deport %s on host %s",
			 group->name, req->configd->host);
	}
	return request_say(req, GROUP_IMPORTED, group->name, hint);
}
