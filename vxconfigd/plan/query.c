// SPDX-License-Identifier: GPL-2.0-or-later
/* Answers from a configuration. */
#include "vxconfigd/plan/query.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/format/cow_size.h"
#include "base/proto.h"
#include "vxconfigd/plan/allocation/allocate.h"
#include "vxconfigd/plan/plan.h"
#include "vxconfigd/plan/allocation/plan_layout.h"
#include "vxconfigd/plan/volume/plan_plex.h"
#include "vxconfigd/plan/work/plan_work.h"
#include "vxconfigd/plan/query_growth.h"

enum query_condition query_volume_condition(const Vx__Config *config, const Vx__Vol *vol)
{
	bool usable = volume_is_cached(vol); /* It has no plexes. */

	if (vol->kstate != VX__KSTATE__KS_ENABLED) {
		return volume_is_startable(config, vol) ? QUERY_STARTABLE : QUERY_UNSTARTABLE;
	}
	for (size_t i = 0; i < config->n_plex; i++) {
		usable = usable ||
			 (config->plex[i]->vol_rid == vol->rid && plex_serves_reads(config->plex[i]));
	}
	usable = usable && (vol->link == NULL || link_is_valid(config, vol->link));
	return usable ? QUERY_STARTED : QUERY_STARTED_UNUSABLE;
}

const char *query_condition_text(enum query_condition condition)
{
	static const char *const text[] = {
#define QUERY_TEXT(name, text) [QUERY_##name] = text,
		QUERY_CONDITIONS(QUERY_TEXT)
#undef QUERY_TEXT
	};

	return text[condition];
}

Vx__FreeExtent **query_free(const Vx__Config *config, size_t *out_count)
{
	size_t count;
	struct allocate_extent *extent = allocate_free_extents(config, &count);
	Vx__FreeExtent **list = count > 0 ? record_alloc(count, sizeof(*list)) : NULL;

	for (size_t i = 0; i < count; i++) {
		const Vx__Dm *dm = config_dm_rid(config, extent[i].dm_rid);

		list[i] = record_alloc(1, sizeof(**list));
		vx__free_extent__init(list[i]);
		proto_string_set(&list[i]->disk, dm->name);
		proto_string_set(&list[i]->device, dm->device);
		list[i]->offset = extent[i].offset;
		list[i]->len = extent[i].len;
		list[i]->spare = dm->spare;
		list[i]->nohotuse = dm->nohotuse;
		list[i]->reserve = dm->reserve;
	}
	free(extent);
	*out_count = count;
	return list;
}

static void reply_line_add(Vx__Reply *reply, const char *line)
{
	PROTO_ADD(reply->line, reply->n_line, proto_string(line));
}

/* Nothing is edited by a query: the configuration stands for its own copy. */
static int query_begin(const Vx__Config *config, const Vx__Request *request, Vx__Reply *reply,
		       struct plan_work *out_work)
{
	struct plan_work work = {
		.before = config, .after = (Vx__Config *)config, .request = request, .reply = reply,
		.flags = request_flags(request)
	};
	const char *group = plan_group(request);

	if (config == NULL) {
		return group == NULL ? plan_say(&work, GROUP_NONE) :
				       plan_say(&work, GROUP_UNKNOWN, group);
	}
	*out_work = work;
	return 0;
}

int query_max_size(const Vx__Config *config, const Vx__Request *request, Vx__Reply *reply)
{
	const struct verb *verb = &verb_table[VERB_vxassist_maxsize];
	const char *flag = verb_unknown_flag(verb, request);
	struct plan_work work;
	struct layout layout;
	int error = query_begin(config, request, reply, &work);

	if (error == 0 && flag != NULL && strncmp(flag, "o:", 2) == 0) {
		error = plan_say(&work, USAGE, "maxsize: -o takes only the word ordered");
	}
	if (error == 0 && request_is(request, VERB_vxassist_maxgrow)) {
		return query_max_growth(&work);
	}
	error = error ?: attributes_check(verb, request, reply) ?: attributes_decode(verb, request, &work.attrs, reply);
	error = error == 0 ? plan_layout_read(&work, 0, &layout) : error;
	return error == 0 ? plan_layout_largest(&work, &layout, &reply->max_size) : error;
}

int query_startable(const Vx__Config *config, const Vx__Request *request, Vx__Reply *reply)
{
	struct plan_work work;
	int error = query_begin(config, request, reply, &work);

	error = error == 0 ? plan_recover_check(&work) : error;
	for (size_t i = 0; error == 0 && i < config->n_vol; i++) {
		char line[VX_NAME_MAX + 32];

		if (plan_recover_startable(&work, config->vol[i])) {
			snprintf(line, sizeof(line), "%s %s", config->vol[i]->name,
				 query_condition_text(QUERY_STARTABLE));
			reply_line_add(reply, line);
		}
	}
	return error;
}
