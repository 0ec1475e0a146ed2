// SPDX-License-Identifier: GPL-2.0-or-later
/* Changes that vxconfigd itself wants. */
#include "vxconfigd/monitor/internal.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "base/text.h"
#include "vxconfigd/group/group.h"
#include "vxconfigd/server/server.h"

static void internal_send(struct configd *configd, enum internal_verb verb, const char *dgid, char **operand,
			  size_t count, char *line, internal_answered *answered, void *ctx)
{
	Vx__Request request = VX__REQUEST__INIT;

	request.tool = CONFIGD_NAME;
	request.verb = (char *)(uintptr_t)internal_verb_name(verb);
	request.group = (char *)(uintptr_t)dgid;
	request.operand = operand;
	request.n_operand = count;
	request.pid = (uint32_t)getpid();
	request.node = configd->cluster.node;
	request.command_line = line;
	server_change_internal(configd, &request, answered, ctx);
}

void internal_for_volume(struct configd *configd, enum internal_verb verb, const char *dgid, uint64_t vol_rid,
			 const uint64_t *of, size_t count)
{
	char number[1 + VX_PLEXES_MAX][24], *operand[1 + VX_PLEXES_MAX], line[VX_REASON_MAX];
	size_t used = (size_t)snprintf(line, sizeof(line), "%s %s", CONFIGD_NAME, internal_verb_name(verb));

	count = 1 + (count < VX_PLEXES_MAX ? count : VX_PLEXES_MAX);
	for (size_t i = 0; i < count; i++) {
		snprintf(number[i], sizeof(number[i]), "%" PRIu64, i == 0 ? vol_rid : of[i - 1]);
		operand[i] = number[i];
		if (used < sizeof(line)) {
			used += (size_t)snprintf(line + used, sizeof(line) - used, " %s %s",
						 i == 0 ? "volume" : "plex", number[i]);
		}
	}
	internal_send(configd, verb, dgid, operand, count, line, NULL, NULL);
}

void internal_for_record(const struct group *group, enum internal_verb verb, uint64_t rid, const char *name,
			 const uint64_t *of, size_t count)
{
	internal_submit_record(group, verb, rid, name, of, count, NULL, NULL, NULL);
}

void internal_submit_record(const struct group *group, enum internal_verb verb, uint64_t rid, const char *name,
			    const uint64_t *of, size_t count, const char *text, internal_answered *answered, void *ctx)
{
	char number[1 + VX_PLEXES_MAX][24], *operand[2 + VX_PLEXES_MAX], line[VX_REASON_MAX];

	snprintf(line, sizeof(line), "%s %s %s", CONFIGD_NAME, internal_verb_name(verb), name);
	for (size_t i = 0; i <= count; i++) {
		snprintf(number[i], sizeof(number[i]), "%" PRIu64, i == 0 ? rid : of[i - 1]);
		operand[i] = number[i];
		if (i > 0) {
			text_append(line, sizeof(line), " %s", number[i]);
		}
	}
	operand[1 + count] = (char *)(uintptr_t)text;
	internal_send(group->configd, verb, group->dgid, operand, 1 + count + (text != NULL), line, answered, ctx);
}

void internal_for_group(const struct group *group, enum internal_verb verb)
{
	internal_submit(group, verb, NULL, NULL);
}

void internal_submit(const struct group *group, enum internal_verb verb, internal_answered *answered, void *ctx)
{
	char line[VX_REASON_MAX];

	snprintf(line, sizeof(line), "%s %s of disk group %s", CONFIGD_NAME, internal_verb_name(verb), group->name);
	internal_send(group->configd, verb, group->dgid, NULL, 0, line, answered, ctx);
}
