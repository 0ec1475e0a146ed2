// SPDX-License-Identifier: GPL-2.0-or-later
/* Tells vxiod which counters a request of vxstat -r selects. */
#include "vxconfigd/server/server_reset.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/array.h"
#include "base/limits.h"
#include "base/proto.h"
#include "vxconfigd/api/request.h"
#include "vxconfigd/group/group.h"
#include "vxconfigd/metadata/record/record.h"
#include "vxconfigd/metadata/stat_select.h"

struct reset {
	const Vx__Config *config;
	Vx__IodQuery *query;
};

/* vxiod knows a disk by its id. A plex has no counters but those of its subdisks. */
static void reset_add(void *ctx, char type, const char *name)
{
	struct reset *reset = ctx;
	char key[2 * VX_WORD_MAX];

	if (type == 'p') {
		stat_select(reset->config, name, "s", reset_add, reset);
		return;
	}
	snprintf(key, sizeof(key), "%s/%s", type == 'd' ? "" : reset->config->dg->name,
		 type == 'd' ? config_dm(reset->config, name)->diskid : name);
	PROTO_ADD(reset->query->reset_key, reset->query->n_reset_key, proto_string(key));
}

static void reset_add_group(struct reset *reset, const Vx__Request *request, const char *types)
{
	if (request->n_operand == 0) {
		stat_select(reset->config, NULL, types, reset_add, reset);
	}
	for (size_t i = 0; i < request->n_operand; i++) {
		stat_select(reset->config, request->operand[i], types, reset_add, reset);
	}
}

static int key_compare(const void *left, const void *right)
{
	return strcmp(*(char *const *)left, *(char *const *)right);
}

void server_reset_select(const struct configd *configd, const Vx__Request *request,
			 Vx__IodQuery *query)
{
	const char *name = request_attr(request, "group") ?: request->group;
	const char *types = request_flags(request).reset_types;
	const struct group *group;

	if (types == NULL) {
		return;
	}
	query->reset_some = true;
	TAILQ_FOREACH(group, &configd->groups, next)
	{
		if (group->config != NULL && !group->gone &&
		    (name[0] == '\0' || strcmp(name, group->name) == 0)) {
			reset_add_group(&(struct reset){ group->config, query }, request, types);
		}
	}
	if (query->n_reset_key > 0) {
		qsort(query->reset_key, query->n_reset_key, sizeof(char *), key_compare);
	}
}

void server_reset_release(Vx__IodQuery *query)
{
	list_free((void **)query->reset_key, query->n_reset_key);
}
