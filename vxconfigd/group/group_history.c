// SPDX-License-Identifier: GPL-2.0-or-later
/* Chooses, forks and records the history of a disk group (D38 to D40). */
#include "vxconfigd/group/group_history.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/errors.h"
#include "base/id.h"
#include "base/log.h"
#include "base/mutant.h"
#include "base/text.h"
#include "vxconfigd/metadata/group/missing_hosts.h"
#include "base/proto.h"
#include "vxconfigd/api/request.h"
#include "vxconfigd/disk/disk_history.h"
#include "vxconfigd/metadata/record/record.h"

/* ---- choosing ---- */

bool group_history_is_chosen(const Vx__Request *request)
{
	return request != NULL && (request_flags(request).select_copy != NULL ||
				   request_flags(request).override_history);
}

/* Returns family->count if no disk has that id, device or name. */
static size_t index_of_name(const struct disk_family *family, const char *name)
{
	for (size_t i = 0; i < family->count; i++) {
		const struct disk *disk = family->disk[i];

		if (strcmp(disk->read_label.diskid, name) == 0 || strcmp(disk->device, name) == 0 ||
		    strcmp(disk->read_label.media, name) == 0) {
			return i;
		}
	}
	return family->count;
}

/* Returns the side with the most forced imports, or NULL if two have as many. */
static const Vx__CopySummary *side_forced_last(const struct disk_family *family)
{
	const Vx__CopySummary *best = NULL;
	size_t most = 0;

	for (size_t i = 0; i < family->count; i++) {
		const Vx__CopySummary *side = history_side(family->member, family->count, i);
		size_t forks = side != NULL && side->history != NULL ? side->history->n_fork : 0;

		if (forks > most) {
			best = side;
			most = forks;
		} else if (forks == most && side != best) {
			best = NULL;
		}
	}
	return best;
}

int group_history_pin(struct configd *configd, const char *dgid, const Vx__Request *request,
		      char *out_reason)
{
	const char *name = request != NULL ? request_flags(request).select_copy : NULL;
	struct disk_family family = disk_family_find(configd->disks, dgid);
	const Vx__CopySummary *side = NULL;
	bool is_split =
		!history_choose(family.member, family.count, &side) && !LIFE_MUTANT(D40_REFUSE);

	if (name != NULL && index_of_name(&family, name) == family.count) {
		is_split = true;
	} else if (name != NULL && (is_split || side != NULL)) {
		side = history_side(family.member, family.count, index_of_name(&family, name));
		is_split = side == NULL;
	} else if (is_split && group_history_is_chosen(request)) {
		side = side_forced_last(&family);
		is_split = side == NULL;
	}
	disk_family_free(&family);
	if (is_split || side == NULL) {
		disk_history_unpin(configd->disks, dgid);
	} else {
		disk_history_pin(configd->disks, dgid, side->history);
	}
	if (is_split && name != NULL) {
		snprintf(out_reason, VX_REASON_MAX,
			 "%.100s is no disk of a side that has a configuration copy (vxsplitlines "
			 "lists them)",
			 name);
	} else if (is_split) {
		snprintf(out_reason, VX_REASON_MAX,
			 "its disks have diverged: two sides were used apart (vxsplitlines shows "
			 "them, and vxdg -o selectcp=DISK import chooses one, with -s for a "
			 "shared group)");
	}
	return is_split ? -VX_E_CORRUPT : 0;
}

bool group_history_is_old_side(const struct configd *configd, const Vx__Config *config,
			       char *out_reason)
{
	for_each_disk (dm, config) {
		const uint64_t id =
			disk_history_last_seen(configd->disks, config->dg->dgid, dm->diskid);

		if (history_lacks_fork(config->dg->history, dm->diskid, id) &&
		    !disk_is_seen(configd->disks, dm->diskid)) {
			snprintf(out_reason, VX_REASON_MAX,
				 "the missing disk %s was imported by force without the accessible "
				 "disks, and may have newer data (bring it back, or name an "
				 "accessible disk in vxdg %s-o selectcp=DISK import, which "
				 "invalidates instant snapshots)",
				 dm->name, config->dg->shared ? "-s " : "");
			return true;
		}
	}
	return false;
}

void group_history_offer_choice(const struct configd *configd, const Vx__Config *config,
				const char *node, char *out_reason)
{
	for_each_disk (dm, config) {
		if (dm->nconfig && disk_is_seen(configd->disks, dm->diskid)) {
			text_append(
				out_reason, VX_REASON_MAX,
				"; only if those data are gone for good, give up the last writes "
				"of node %s: vxdg %s-o selectcp=%s import %s",
				node, config->dg->shared ? "-s " : "", dm->name, config->dg->name);
			return;
		}
	}
}

bool group_history_is_outdated(const struct configd *configd, const Vx__Config *config,
			       char *out_reason)
{
	const char *host = NULL;
	const Vx__Vol *vol =
		missing_hosts_find_outdated(config, disk_is_seen, configd->disks, &host);

	if (vol == NULL || LIFE_MUTANT(D72_OUTDATED)) {
		return false;
	}
	snprintf(out_reason, VX_REASON_MAX,
		 "the accessible disks are out of date: node %s has newer data of volume %s", host,
		 vol->name);
	group_history_offer_choice(configd, config, host, out_reason);
	return true;
}

/* ---- recording ---- */

void group_history_fork(struct configd *configd, Vx__Config *config, uint64_t base_seq,
			bool is_chosen)
{
	Vx__Fork fork = VX__FORK__INIT;
	uint8_t random[ID_BYTES];

	id_make(random);
	memcpy(&fork.id, random, sizeof(fork.id));
	fork.id |= 1;
	fork.base_epoch = config->epoch;
	fork.base_seq = base_seq;
	fork.is_chosen = is_chosen;

	struct disk_family family = disk_family_find(configd->disks, config->dg->dgid);

	/* The other side may have disks that this configuration does not know. */
	for (size_t i = 0; i < family.count; i++) {
		const char *diskid = family.member[i].diskid;

		if (family.disk[i]->error != 0 && config_dm_disk(config, diskid) == NULL) {
			PROTO_ADD(fork.left_out, fork.n_left_out, (char *)diskid);
		}
	}
	history_fork(config, &fork, disk_is_seen, configd->disks);
	free((void *)fork.left_out);
	disk_family_free(&family);
}

Vx__History *group_history_copy(const struct configd *configd, const char *dgid)
{
	const Vx__History *pinned = disk_history_pinned(configd->disks, dgid);

	return pinned != NULL ? proto_clone(pinned) : NULL;
}

static void history_add_label(struct group_labels *labels, const Vx__Config *config,
			      const char *diskid)
{
	group_labels_give_up(labels, DISK_HISTORY, config->dg->dgid, diskid);
	labels->relabel[labels->count - 1].label.history = history_id(config->dg->history);
}

/* D39: returns true if only the other side of a fork has removed the disk from the group. */
static bool history_takes_back(struct configd *configd, const Vx__Config *config,
			       const struct disk *disk)
{
	const struct group *group = group_find(configd, config->dg->dgid);

	return disk->label.dgid[0] == '\0' && group != NULL && group->pending.propose == NULL &&
	       history_has_left_out(config->dg->history, disk->label.diskid) &&
	       !LIFE_MUTANT(D39_FREE);
}

void group_history_label(struct group_labels *labels, const Vx__Config *config)
{
	uint64_t id = history_id(config->dg->history);
	const char *witness = NULL;
	bool lacks_id = false;

	if (id == 0) {
		return;
	}
	for_each_disk (dm, config) {
		const char *diskid = dm->diskid;
		const struct disk *disk = disk_by_id(labels->configd->disks, diskid);

		if (disk == NULL || (strcmp(disk->label.dgid, config->dg->dgid) != 0 &&
				     !history_takes_back(labels->configd, config, disk))) {
			continue;
		}
		if (disk->label.history != id) {
			/* Having missed a forced import, the label may name the former owner. */
			group_labels_own(labels, config, dm);
			if (disk->label.dgid[0] == '\0') {
				labels->relabel[labels->count - 1].erases_copy =
					!LIFE_MUTANT(D39_ERASE);
			}
			history_add_label(labels, config, diskid);
			lacks_id = true;
		} else if (disk_is_writable(labels->configd->disks, diskid)) {
			witness = diskid;
		}
	}
	/* D48: a disk may refuse its label only if the label of another one is written too. */
	if (lacks_id && witness != NULL) {
		history_add_label(labels, config, witness);
	}
}

static void history_on_kept(void *, int error, const char *reason)
{
	if (error != 0) {
		log_info("the history of a disk group is not recorded yet: %s", reason);
	}
}

void group_history_update_labels(struct configd *configd)
{
	struct group_labels labels;

	group_labels_init(&labels, configd);
	for (const struct group *group = TAILQ_FIRST(&configd->groups); group != NULL;
	     group = TAILQ_NEXT(group, next)) {
		if (!group->gone && group->state == GROUP_ENABLED &&
		    cview_is_settled(&configd->cluster)) {
			group_history_label(&labels, group->config);
		}
	}
	(void)group_labels_write(&labels, history_on_kept, NULL);
}
