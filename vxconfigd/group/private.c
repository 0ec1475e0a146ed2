// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * When this host takes its private disk groups into use, and when it gives them up (T21, T22).
 *
 * A membership lasts as long as one vxiod, whose pid is its incarnation. So the runtime state
 * of a restarted vxconfigd is valid exactly if the volumes are still loaded.
 */
#include "vxconfigd/group/private.h"

#include <string.h>

#include "base/errors.h"
#include "base/log.h"
#include "base/model/records.h"
#include "base/mutant.h"
#include "base/process/daemon.h"
#include "base/proto.h"
#include "vxconfigd/disk/disk_history.h"
#include "vxconfigd/disk/disk_watch.h"
#include "vxconfigd/group/group_history.h"
#include "vxconfigd/link/standalone.h"

/* A private view takes over only the groups that are in the list. */
static void private_expect(struct configd *configd, const char *dgid, const char *name)
{
	struct group *group;

	if (group_find_on_node(configd, dgid) == NULL &&
	    group_add(configd, dgid, name, &group) == 0) {
		group->state = GROUP_DISABLED;
		strcpy(group->reason, "vxconfigd was started again and reads the disk group");
	}
}

static void private_expect_loaded(struct configd *configd)
{
	Vx__CfgState *notes = group_notes_read(configd);

	for (size_t i = 0; notes != NULL && i < notes->n_group; i++) {
		private_expect(configd, notes->group[i]->dgid, notes->group[i]->name);
	}
	group_leases_reset(configd, notes);
	proto_free(notes);
}

static void private_expect_owned(struct configd *configd)
{
	for (size_t i = 0; i < disk_count(configd->disks); i++) {
		const struct disk *disk = disk_at(configd->disks, i);
		const struct disk_label *label = &disk->label;

		if (disk->error != 0 || !group_owns_label(configd, label) || label->temporary) {
			continue;
		}
		if (group_name_is_shared(configd, label->group, label->dgid)) {
			log_err("dg=%s dgid=%s is not imported: a shared disk group has that name "
				"(vxdg -n NEW-NAME import %s)",
				label->group, label->dgid, label->dgid);
		} else {
			private_expect(configd, label->dgid, label->group);
		}
	}
}

void private_start(struct configd *configd)
{
	struct standalone *service = clust_standalone(configd->clust);
	uint64_t pid = (uint64_t)daemon_running("vxiod");

	if (pid == standalone_incarnation(service)) {
		return;
	}
	standalone_leave(service);
	if (pid != 0) {
		standalone_join(service, pid);
		private_expect_loaded(configd);
	}
}

static bool private_has_disk(const struct configd *configd)
{
	for (size_t i = 0; i < disk_count(configd->disks); i++) {
		if (group_owns_label(configd, &disk_at(configd->disks, i)->label)) {
			return true;
		}
	}
	return false;
}

static void private_on_scanned(void *ctx)
{
	struct configd *configd = ctx;

	if (iod_connection(configd->iod) == 0 || configd->cluster.member) {
		return;
	}
	if (private_has_disk(configd) || group_notes_exist(configd)) {
		private_start(configd);
	} else {
		group_leases_reset(configd, NULL);
	}
	if (configd->cluster.member) {
		private_expect_owned(configd);
	}
}

void private_follow_vxiod(struct configd *configd)
{
	if (iod_connection(configd->iod) == 0) {
		standalone_leave(clust_standalone(configd->clust));
	} else if (configd->scanned) {
		private_on_scanned(configd);
	}
}

bool private_is_expected(struct configd *configd, const char *dgid)
{
	return group_find(configd, dgid) != NULL && !private_is_taken_over(configd, dgid);
}

void private_log_refusal(const struct configd *configd, const char *dgid, const char *name,
			 const struct owner_decision *decision)
{
	const struct lease_record *occupant =
		disk_find_occupant(configd->disks, dgid, configd->group_leases->identity.holder);

	if (decision->verdict != OWNER_IS_OTHER) {
		log_warning("dg=%s is not imported: host %s uses it, which has the name or the "
			    "identity of this host",
			    name, occupant != NULL ? occupant->host : decision->name);
	} else if (decision->name[0] != '\0') {
		log_warning(
			"dg=%s is not imported: %s %s uses it, although a disk that it could not "
			"access names this owner",
			name, decision->is_cluster ? "cluster" : "host", decision->name);
	} else {
		log_warning("dg=%s is not imported: it was deported while a disk that names this "
			    "owner was away",
			    name);
	}
}

/* Returns true if vxiod runs the group, also after a restart of vxconfigd. */
static bool private_is_loaded(struct configd *configd, const char *dgid)
{
	Vx__CfgState *notes = group_notes_read(configd);
	bool is_loaded = notes != NULL && exchange_find(notes, dgid) != NULL;

	proto_free(notes);
	return is_loaded;
}

bool private_must_wait(struct configd *configd, const char *dgid, const struct copies_found *found,
		       bool is_forced)
{
	const struct owner_intent intent = { .action = OWNER_RESUMES, .is_forced = is_forced };
	struct group *group = group_find(configd, dgid);
	struct owner_decision decision;

	/* D43: an import that has failed elsewhere may have left too few leases to this host. */
	if (is_forced && found->config != NULL) {
		group_lease_release_if_lost(configd, found->config);
	}
	if (group == NULL || group_lease_is_held(configd, dgid) || found->config == NULL ||
	    (found->error != 0 && !is_forced)) {
		return false;
	}

	char reason[VX_REASON_MAX];

	/* D56: a bid on the old side would take the group from the host that has the new side. */
	if (!is_forced && group_history_is_old_side(configd, found->config, reason) &&
	    !private_is_loaded(configd, dgid) && !LIFE_MUTANT(D56_LEASES)) {
		log_warning("dg=%s is not imported: %s", group->name, reason);
		group->is_refused = true;
		return false;
	}

	int error = group_lease_acquire(configd, found, &intent, &decision);

	group->is_refused = error == -VX_E_OWNER && decision.verdict != OWNER_MAY_TAKE;
	group->lacks_leases = error != 0 && error != -VX_E_AGAIN;
	if (group->is_refused) {
		private_log_refusal(configd, dgid, group->name, &decision);
	}
	return error == -VX_E_AGAIN;
}

/* Returns true if another host has the leases of most copies, which suffices for an import. */
static bool copies_are_taken(const struct configd *configd, const Vx__Config *config)
{
	int lead = 0;

	for_each_disk (dm, config) {
		const struct disk *disk = disk_by_id(configd->disks, dm->diskid);

		if (dm->nconfig) {
			lead += disk != NULL && group_lease_has_lost(configd, disk) ? 1 : -1;
		}
	}
	return lead > 0;
}

/*
 * One disk is not enough, because it may have been absent at an import, or the bid for it may have
 * been given up. A label counts only if a cluster or an older release has written it: any other
 * host takes the leases first.
 */
bool private_is_taken_over(struct configd *configd, const char *dgid)
{
	const struct group *group = configd->is_private ? group_find(configd, dgid) : NULL;
	size_t own = 0, foreign = 0, usable = 0, lost = 0;

	for (size_t i = 0; configd->is_private && i < disk_count(configd->disks); i++) {
		const struct disk *disk = disk_at(configd->disks, i);
		const struct disk_label *label = &disk->read_label;

		if ((disk->error != 0 && !disk_is_of_other_history(disk)) || disk->duplicate ||
		    strcmp(label->dgid, dgid) != 0) {
			continue;
		}

		bool is_lost = group_lease_has_lost(configd, disk);

		usable += disk->error == 0;
		lost += disk->error == 0 && is_lost;
		own += !is_lost && group_owns_label(configd, label);
		foreign += is_lost || label->cluster[0] != '\0' ||
			   (label->host[0] != '\0' &&
			    (label->host_id == 0 || !group_lease_is_held(configd, dgid)));
	}
	return (group != NULL && group->is_refused) || (own == 0 && foreign > 0) ||
	       2 * lost > usable ||
	       (group != NULL && group->config != NULL && copies_are_taken(configd, group->config));
}
