// SPDX-License-Identifier: GPL-2.0-or-later
/* The disk groups that this node's vxconfigd last ran. */
#include "vxconfigd/cmd/group/last_known.h"

#include <limits.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>

#include "base/file_sum.h"
#include "base/paths.h"
#include "base/proto.h"

#define NOTES_MAX (4 * 1024 * 1024)

static Vx__CfgState *last_known_read(const char *name)
{
	char path[PATH_MAX];
	Vx__CfgState *notes = NULL;
	char *data = NULL;
	size_t length = 0;

	snprintf(path, sizeof(path), "%s/%s", path_run_dir(), name);
	if (file_sum_load(path, NOTES_MAX, &data, &length) == 0) {
		notes = vx__cfg_state__unpack(NULL, length, (uint8_t *)data);
		free(data);
	}
	return notes;
}

static Vx__GroupInfo *last_known_group(const Vx__GroupState *state, bool shared)
{
	Vx__GroupInfo *group = PROTO_NEW(vx__group_info, Vx__GroupInfo);

	group->state = proto_string("disabled");
	group->config = record_alloc(1, sizeof(*group->config));
	vx__config__init(group->config);
	group->config->dg = record_alloc(1, sizeof(*group->config->dg));
	vx__dg__init(group->config->dg);
	group->config->dg->name = proto_string(state->name);
	group->config->dg->dgid = proto_string(state->dgid);
	group->config->dg->shared = shared;
	return group;
}

static void last_known_add(Vx__Reply *reply, const char *name, bool shared)
{
	Vx__CfgState *notes = last_known_read(name);

	for (size_t i = 0; notes != NULL && i < notes->n_group; i++) {
		PROTO_ADD(reply->group, reply->n_group, last_known_group(notes->group[i], shared));
	}
	proto_free(notes);
}

Vx__Reply *last_known_groups(void)
{
	Vx__Reply *reply = PROTO_NEW(vx__reply, Vx__Reply);

	last_known_add(reply, PATH_GROUP_NOTES, true);
	last_known_add(reply, PATH_PRIVATE_NOTES, false);
	return reply;
}
