// SPDX-License-Identifier: GPL-2.0-or-later
/* vxvol hold and release: vxconfigd checks the names, and this node's vxiod keeps the hold. */
#include <stdio.h>
#include <string.h>

#include "base/errors.h"
#include "vxconfigd/api/messages.h"
#include "vxconfigd/group/group.h"
#include "vxconfigd/metadata/record/record.h"
#include "vxconfigd/server/server.h"

static void hold_on_reply(void *ctx, int error, const char *reason, const Vx__Ipc *)
{
	struct ask *ask = ctx;
	const Vx__Request *request = ask->request;
	const char *volume = request->operand[0];
	Vx__Reply *reply = ask_reply_new();

	if (error == -VX_E_OPEN) {
		message_add(reply, request->tool, MSG_HOLD_TAKEN, volume, reason);
	} else if (error != 0) {
		message_add(reply, request->tool, MSG_HOLD_FAILED, volume, request->verb,
			    reason != NULL && reason[0] != '\0' ? reason : vx_strerror(error));
	}
	ask_answer(ask, reply);
}

/* Returns 0, or the error of the message that it added to reply. */
static int hold_check(const struct ask *ask, Vx__Reply *reply)
{
	const Vx__Request *request = ask->request;
	const struct group *group = group_by_name(ask->configd, request->group);

	if (request->n_operand != 1) {
		return message_add(reply, request->tool, MSG_USAGE,
				   "usage: vxvol -g GROUP hold|release VOLUME");
	}
	if (group == NULL || group->config == NULL) {
		return message_add(reply, request->tool, MSG_GROUP_UNKNOWN, request->group);
	}

	const Vx__Vol *vol = config_vol(group->config, request->operand[0]);

	if (vol == NULL) {
		return message_add(reply, request->tool, MSG_VOLUME_UNKNOWN, request->operand[0],
				   group->name);
	}
	if (vol->upper_rid != 0) {
		return message_add(reply, request->tool, MSG_SUBVOLUME, vol->name,
				   volume_whole(group->config, vol)->name);
	}
	if (!volume_is_started(vol) && strcmp(request->verb, "hold") == 0) {
		return message_add(reply, request->tool, MSG_VOLUME_NOT_STARTED, vol->name);
	}
	return 0;
}

void server_hold(struct ask *ask)
{
	Vx__Reply *reply = ask_reply_new();
	Vx__IodSet set = VX__IOD_SET__INIT;
	Vx__Ipc msg = VX__IPC__INIT;
	char path[2 * VX_NAME_MAX + 2];

	if (hold_check(ask, reply) != 0) {
		ask_answer(ask, reply);
		return;
	}
	vx__reply__free_unpacked(reply, NULL);
	snprintf(path, sizeof(path), "%s/%s", ask->request->group, ask->request->operand[0]);
	set.name = ask->request->verb;
	set.value = path;
	msg.body_case = VX__IPC__BODY_IOD_SET;
	msg.iod_set = &set;
	iod_call(ask->configd->iod, &msg, hold_on_reply, ask);
}
