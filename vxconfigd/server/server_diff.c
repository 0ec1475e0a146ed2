// SPDX-License-Identifier: GPL-2.0-or-later
/* V140: one part of vxsnap diff. vxconfigd checks the names, and this node's vxiod compares. */
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/errors.h"
#include "base/proto.h"
#include "vxconfigd/api/messages.h"
#include "vxconfigd/api/request.h"
#include "vxconfigd/group/group.h"
#include "vxconfigd/metadata/record/record.h"
#include "vxconfigd/metadata/snapshot/checkpoint.h"
#include "vxconfigd/metadata/snapshot/instant.h"
#include "vxconfigd/server/server.h"

static void diff_on_reply(void *ctx, int error, const char *reason, const Vx__Ipc *answer)
{
	struct ask *ask = ctx;
	const Vx__Request *request = ask->request;
	Vx__Reply *reply = ask_reply_new();

	if (error == 0 && answer->body_case == VX__IPC__BODY_IOD_DIFF) {
		reply->diff.len = answer->iod_diff->bits.len;
		reply->diff.data = memcpy(record_alloc(reply->diff.len, 1),
					  answer->iod_diff->bits.data, reply->diff.len);
	} else {
		message_add(reply, request->tool, MSG_INSTANT_DIFF, request->operand[0],
			    request->operand[1],
			    reason != NULL && reason[0] != '\0' ? reason : vx_strerror(error));
	}
	ask_answer(ask, reply);
}

/* Returns 0, or the error of the message that it adds to the reply. */
static int snapshot_find(const Vx__Request *request, const Vx__Config *config, size_t operand,
			 const Vx__Vol **out_vol, Vx__Reply *reply)
{
	const char *name = request->operand[operand];
	const Vx__Vol *vol = config_vol(config, name);

	if (vol == NULL) {
		return message_add(reply, request->tool, MSG_VOLUME_UNKNOWN, name,
				   config->dg->name);
	}
	if (vol->link != NULL && !link_is_valid(config, vol->link)) {
		return message_add(reply, request->tool, MSG_INSTANT_INVALID, name,
				   link_fault_text(vol->link), "make a full backup instead");
	}
	if (vol->snapshot_of == 0) {
		return message_add(reply, request->tool, MSG_SNAP_NOT_SNAPSHOT, name, "", "",
				   config->dg->name);
	}
	*out_vol = vol;
	return 0;
}

/* The operands are a snapshot or a checkpoint (V202), a snapshot, and the first region. */
static int diff_read(const struct ask *ask, Vx__IodDiff *diff, Vx__Reply *reply)
{
	const Vx__Request *request = ask->request;
	struct group *group = group_by_name(ask->configd, request->group);
	const Vx__Vol *base = NULL, *vol = NULL;

	if (request->n_operand != 3) {
		return message_add(reply, request->tool, MSG_USAGE,
				   "usage: vxsnap -g GROUP diff SNAPSHOT SNAPSHOT");
	}
	if (group == NULL || group->config == NULL) {
		return message_add(reply, request->tool, MSG_GROUP_UNKNOWN, request->group);
	}
	struct checkpoint checkpoint;
	const bool has_checkpoint = checkpoint_parse(request->operand[0], &checkpoint);
	int error = snapshot_find(request, group->config, has_checkpoint, &base, reply)
			    ?: snapshot_find(request, group->config, 1, &vol, reply);

	if (base == NULL || vol == NULL) {
		return error;
	}
	if (base->snapshot_of != vol->snapshot_of ||
	    MAX(base->len, vol->len) > COW_VOLUME_MAX_SECTORS) {
		return message_add(reply, request->tool, MSG_INSTANT_DIFF, base->name, vol->name,
				   base->snapshot_of != vol->snapshot_of
					   ? "they are snapshots of different volumes"
					   : "they are longer than 128 TiB");
	}
	uint32_t regions = cow_regions(MAX(base->len, vol->len) * VX_SECTOR);

	diff->dgid = group->dgid;
	diff->for_restore = request_is(request, VERB_vxsnap_restorepart);
	if (has_checkpoint) {
		diff->maps = checkpoint.maps;
		diff->since = checkpoint.generation;
		diff->len = checkpoint.len;
	} else {
		diff->base_rid = base->rid;
	}
	diff->vol_rid = vol->rid;
	diff->first = (uint32_t)MIN(strtoull(request->operand[2], NULL, 10), regions - 1);
	diff->count = MIN(regions - diff->first, VX_EXTENT_REGIONS_MAX);
	return 0;
}

void server_diff(struct ask *ask)
{
	Vx__Reply *reply = ask_reply_new();
	Vx__IodDiff diff = VX__IOD_DIFF__INIT;
	Vx__Ipc msg = VX__IPC__INIT;

	if (diff_read(ask, &diff, reply) != 0) {
		ask_answer(ask, reply);
		return;
	}
	proto_free(reply);
	msg.body_case = VX__IPC__BODY_IOD_DIFF;
	msg.iod_diff = &diff;
	iod_call(ask->configd->iod, &msg, diff_on_reply, ask);
}
