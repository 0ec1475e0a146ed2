// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * When this host takes its private disk groups into use, and when it gives them up (T21, T22).
 *
 * A membership lasts as long as one vxiod, whose pid is its incarnation. So a restarted vxconfigd
 * finds its notes valid exactly if the volumes are still loaded.
 */
#include "vxconfigd/group/private.h"

#include <string.h>

#include "base/daemon.h"
#include "base/log.h"
#include "base/proto.h"
#include "vxconfigd/link/solo.h"
#include "vxconfigd/disk/disk_history.h"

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
	struct solo *solo = clust_solo(configd->clust);
	uint64_t pid = (uint64_t)daemon_running("vxiod");

	if (pid == solo_incarnation(solo)) {
		return;
	}
	solo_leave(solo);
	if (pid != 0) {
		solo_join(solo, pid);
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
	}
	if (configd->cluster.member) {
		private_expect_owned(configd);
	}
}

void private_follow_vxiod(struct configd *configd)
{
	if (iod_connection(configd->iod) == 0) {
		solo_leave(clust_solo(configd->clust));
	} else if (configd->scanned) {
		private_on_scanned(configd);
	}
}

/* One label is not enough: a disk that was absent at a forced import names the previous owner. */
bool private_is_taken_over(const struct configd *configd, const char *dgid)
{
	bool foreign = false;

	for (size_t i = 0; configd->is_private && i < disk_count(configd->disks); i++) {
		const struct disk *disk = disk_at(configd->disks, i);
		const struct disk_label *label = &disk->read_label;

		if ((disk->error != 0 && !disk_is_of_other_history(disk)) ||
		    strcmp(label->dgid, dgid) != 0) {
			continue;
		}
		if (group_owns_label(configd, label)) {
			return false;
		}
		foreign |= label->host[0] != '\0' || label->cluster[0] != '\0';
	}
	return foreign;
}
