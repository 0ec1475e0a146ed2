// SPDX-License-Identifier: GPL-2.0-or-later
/* Chooses the devices that vxiod claims (D28). */
#include "vxconfigd/group/group_claims.h"

#include <stdio.h>
#include <string.h>

#include "base/errors.h"
#include "base/format/remote_path.h"
#include "base/log.h"
#include "base/proto.h"
#include "vxconfigd/disk/disk_history.h"
#include "vxconfigd/group/context.h"
#include "vxconfigd/group/group.h"
#include "vxconfigd/group/group_move_state.h"

/*
 * multipathd cannot make a map of a path that is claimed. Without the map the loss of one path
 * would cost a mirror, so a path that multipathd may want stays free until the map is there.
 */
static bool claims_await_map(const struct disk *disk)
{
	for (const struct disk *path = disk; path != NULL; path = path->next_path) {
		if (path->multipath == MULTIPATH_EXPECTED ||
		    (path->multipath == MULTIPATH_POSSIBLE && !disk_is_same_device(path, disk))) {
			return true;
		}
	}
	return false;
}

static void claims_add(Vx__IodClaimDisks *claims, const char *node)
{
	for (size_t i = 0; i < claims->n_path; i++) {
		if (strcmp(claims->path[i], node) == 0) {
			return;
		}
	}
	PROTO_ADD(claims->path, claims->n_path, proto_string(node));
}

/* A group without a configuration waits for the master after a restart of vxconfigd. */
static bool claims_is_in_use(struct configd *configd, const struct disk *disk)
{
	const struct group *group = group_with_disk(configd, disk->label.diskid, GROUP_HAS, NULL);
	const Vx__Dm *dm = NULL;

	if (disk_is_of_other_history(disk)) {
		return false; /* It may become a disk of another group (D35). */
	}
	group = group ?: group_with_staged_disk(configd, disk->label.diskid);
	if (disk->error != 0) {
		group = group_misses_device(configd, disk, &dm);
	} else if (group == NULL) {
		group = group_find_on_node(configd, disk->label.dgid);
		return group != NULL && !group->configd->leaving && group->config == NULL &&
		       group->state == GROUP_DISABLED;
	}
	return group != NULL && !group->configd->leaving && group->loaded;
}

static Vx__IodClaimDisks *claims_list(struct configd *configd)
{
	Vx__IodClaimDisks *claims = PROTO_NEW(vx__iod_claim_disks, Vx__IodClaimDisks);

	for (size_t i = 0; i < disk_count(configd->disks); i++) {
		const struct disk *disk = disk_at(configd->disks, i);

		if (disk->duplicate || disk->udid[0] == '\0' || !claims_is_in_use(configd, disk) ||
		    claims_await_map(disk)) {
			continue;
		}
		for (const struct disk *path = disk; path != NULL; path = path->next_path) {
			if (path->target != NULL && !path_is_remote(path->target) &&
			    (path == disk || disk->multipath < MULTIPATH_PATH)) {
				claims_add(claims, path->target);
			}
		}
	}
	return claims;
}

static void claims_on_reply(void *ctx, int error, const char *reason, const Vx__Ipc *)
{
	struct group_claims *claims = ctx;
	bool failed = error != 0 && error != -VX_E_NODAEMON;

	if (failed && strcmp(claims->failure, reason) != 0) {
		log_warning("a disk in use is not protected from other programs: %s", reason);
	}
	snprintf(claims->failure, sizeof(claims->failure), "%s", failed ? reason : "");
	if (failed) {
		proto_free(claims->sent);
		claims->sent = NULL;
	}
}

void group_claims_update(struct configd *configd)
{
	struct group_claims *claims = &group_shared_configd(configd)->group_context->claims;
	uint64_t connection = configd->iod != NULL ? iod_connection(configd->iod) : 0;
	Vx__Ipc msg = VX__IPC__INIT;

	if (connection == 0) {
		return;
	}
	msg.body_case = VX__IPC__BODY_IOD_CLAIM_DISKS;
	msg.iod_claim_disks = claims_list(configd);
	if (claims->sent == NULL || claims->connection != connection ||
	    !proto_equal(claims->sent, msg.iod_claim_disks)) {
		iod_call(configd->iod, &msg, claims_on_reply, claims);
	}
	proto_free(claims->sent);
	claims->sent = msg.iod_claim_disks;
	claims->connection = connection;
}
