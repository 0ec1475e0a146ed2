// SPDX-License-Identifier: GPL-2.0-or-later
/* The disks of a group that no node can access, until the records say so (V58). */
#include "vxconfigd/group/failed_disks.h"

#include <stdlib.h>
#include <string.h>

#include "base/proto.h"
#include "vxconfigd/group/group.h"
#include "vxconfigd/metadata/volume/losses.h"

bool report_has_path(const Vx__IodReport *report, const char *diskid)
{
	for (size_t i = 0; report != NULL && i < report->n_path; i++) {
		if (strcmp(report->path[i]->diskid, diskid) == 0) {
			return true;
		}
	}
	return false;
}

bool gone_is_reached(const Vx__Reply *paths, const char *diskid)
{
	for (size_t i = 0; i < paths->n_node; i++) {
		if (report_has_path(paths->node[i]->io, diskid)) {
			return true;
		}
	}
	return false;
}

bool gone_matters(const struct group *group, bool (*is_seen)(void *ctx, const char *diskid),
		  void *ctx)
{
	Vx__Config *config = proto_clone(group->config);
	bool changed = losses_distrust(config, is_seen, ctx);

	proto_free(config);
	return changed;
}

bool gone_is_trusted(void *ctx, const char *diskid)
{
	const struct gone_note *note = ctx;

	for (size_t i = 0; i < note->count; i++) {
		if (strcmp(note->diskid[i], diskid) == 0) {
			return false;
		}
	}
	return true;
}

void gone_forget(struct gone_note *note)
{
	while (note->count > 0) {
		free(note->diskid[--note->count]);
	}
	free(note->diskid);
	note->diskid = NULL;
}

void gone_review(struct group *group)
{
	if (group->lost.count > 0 &&
	    (group->config == NULL || !gone_matters(group, gone_is_trusted, &group->lost))) {
		gone_forget(&group->lost);
	}
}

void gone_add(struct gone_note *note, const char *diskid)
{
	if (gone_is_trusted(note, diskid)) {
		PROTO_ADD(note->diskid, note->count, proto_string(diskid));
	}
}

void gone_tell(const struct group *group, Vx__GroupState *state)
{
	for (size_t i = 0; i < group->lost.count; i++) {
		PROTO_ADD(state->lost, state->n_lost, proto_string(group->lost.diskid[i]));
	}
}

void gone_hear(struct configd *configd, const Vx__CfgState *state)
{
	struct group *group;

	TAILQ_FOREACH(group, &configd->groups, next)
	{
		const Vx__GroupState *reported = exchange_find(state, group->dgid);

		if (reported == NULL || reported->n_lost == 0) {
			continue;
		}
		for (size_t i = 0; i < reported->n_lost; i++) {
			gone_add(&group->lost, reported->lost[i]);
		}
		gone_review(group);
	}
}
