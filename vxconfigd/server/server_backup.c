// SPDX-License-Identifier: GPL-2.0-or-later
/* vxconfigbackup: waits for the backups of this node. */
#include "vxconfigd/server/server.h"

#include <string.h>

#include "base/proto.h"
#include "vxconfigd/api/messages.h"
#include "vxconfigd/group/backups.h"
#include "vxconfigd/group/group.h"

static void backup_on_flushed(void *ctx, int error, const char *reason)
{
	struct ask *ask = ctx;
	Vx__Reply *reply = ask->reply;

	ask->reply = NULL;
	if (error != 0) {
		message_add(reply, ask->request->tool, MSG_BACKUP_FAILED, ask->configd->host,
			    reason);
	}
	ask_answer(ask, reply);
}

/*
 * Replies once the backups have caught up, with the record and the version of each imported group.
 * The verb "backup" writes each current version again.
 */
void server_backup(struct ask *ask)
{
	const struct group *group;

	ask->reply = ask_reply_new();
	GROUP_FOREACH_ON_NODE(group, ask->configd)
	{
		if (group->config != NULL && !group->gone) {
			Vx__GroupInfo *info = PROTO_NEW(vx__group_info, Vx__GroupInfo);

			info->config = PROTO_NEW(vx__config, Vx__Config);
			info->config->dg = proto_clone(group->config->dg);
			info->config->epoch = group->config->epoch;
			info->config->seq = group->config->seq;
			PROTO_ADD(ask->reply->group, ask->reply->n_group, info);
		}
	}
	if (!backups_flush(ask->configd, strcmp(ask->request->verb, "backup") == 0,
			   backup_on_flushed, ask)) {
		backup_on_flushed(ask, -1, "its file system does not respond");
	}
}
