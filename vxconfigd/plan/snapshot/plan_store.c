// SPDX-License-Identifier: GPL-2.0-or-later
/* The volumes that vxha makes for its links. They get the redundancy of their owner (V141). */
#include <stdio.h>
#include <string.h>
#include <sys/param.h>

#include "base/mutant.h"
#include "base/size.h"
#include "base/text.h"
#include "vxconfigd/metadata/record/disk_tags.h"
#include "vxconfigd/metadata/snapshot/snapshot.h"
#include "vxconfigd/plan/snapshot/plan_link.h"
#include "vxconfigd/plan/volume/plan_site.h"
#include "vxconfigd/plan/volume/plan_volume.h"

#define STORE_MIRRORS_MAX 3 /* unless the owner has a mirror at each site */

void plan_store_format(struct plan_work *work, Vx__Vol *vol)
{
	uint64_t random = 0;

	memcpy(&random, work->env->random, sizeof(random));
	vol->store = vol->store ?: PROTO_NEW(vx__store, Vx__Store);
	vol->store->id = (random + work->after->next_rid++) ?: 1;
	vol->store->is_formatted = false;
}

/* A mirror that is out of date counts too, because the store may outlast its repair. */
static unsigned int owner_mirrors(const Vx__Config *config, const Vx__Vol *owner)
{
	const unsigned int mirrors =
		LIFE_MUTANT(V141_STORE) ? 0 : volume_mirror_count(config, owner);

	if (owner->allsites) {
		return (unsigned int)config->dg->n_site;
	}
	return MAX(1, MIN(mirrors, STORE_MIRRORS_MAX));
}

static void layout_take_disks_of(const struct plan_work *work, const Vx__Vol *vol,
				 struct layout *layout)
{
	bool is_used[VX_DISKS_MAX];

	volume_data_disks(work->after, vol, is_used);
	for (size_t i = 0; i < work->after->n_dm; i++) {
		const Vx__Dm *dm = work->after->dm[i];

		if (is_used[i] && !dm->failing && !dm->removed &&
		    plan_disk_by_id(work, dm->diskid) != NULL) {
			layout->disk[layout->disk_count++] = dm->rid;
		}
	}
}

/* V192: returns the tag that a store with several mirrors records, or NULL. */
static const char *owner_tag(const Vx__Config *config, const Vx__Vol *owner)
{
	const struct domain_rule rule = domain_rule_of(config, owner);

	if (owner->allsites) {
		return TAG_SITE;
	}
	return rule.is_implied || rule.tag[0] == '\0' ? NULL : rule.tag;
}

/* A map on the disks of its owner adds no risk, if its mirrors lie apart there. */
static bool place_beside_owner(const struct plan_work *work, const struct store_want *want,
			       struct layout layout, struct allocation **out_allocation)
{
	char reason[VX_REASON_MAX];

	layout.keeps_rule = true;
	layout.disk_count = 0;
	layout_take_disks_of(work, want->owner, &layout);
	return layout.disk_count > 0 &&
	       plan_layout_place(work->after, &layout, want->len, out_allocation, reason) == 0;
}

/* ncachemirror= may ask for more mirrors than the owner's tag has values. It is then no rule. */
static bool place_without_rule(const struct plan_work *work, const struct store_want *want,
			       struct layout *layout, struct allocation **out_allocation,
			       char *out_reason)
{
	struct layout loose = *layout;

	if (want->mirrors == 0 || want->owner->allsites || layout->across == NULL) {
		return false;
	}
	loose.only_prefers = true;
	layout->across = NULL;
	return plan_layout_place(work->after, &loose, want->len, out_allocation, out_reason) == 0;
}

[[nodiscard]] static int store_place(struct plan_work *work, const struct store_want *want,
				     struct layout *layout, struct allocation **out_allocation)
{
	const Vx__Config *config = work->after;
	const Vx__Vol *owner = want->owner;
	const bool spanned_sites = work->spans_sites;
	char reason[VX_REASON_MAX] = "";

	for (; layout->mirrors >= MAX(want->mirrors, 1); layout->mirrors--) {
		layout->across = layout->mirrors > 1 ? owner_tag(config, owner) : NULL;
		layout->allsites = owner->allsites && layout->mirrors == config->dg->n_site;
		layout->log_max = want->is_cache && layout->mirrors > 1
					  ? plan_layout_log_count(config, layout->mirrors)
					  : 0;
		if (!want->is_cache && place_beside_owner(work, want, *layout, out_allocation)) {
			return 0;
		}
		work->spans_sites = layout->allsites;
		int error = plan_layout_named_disks(work, owner, want->disks, layout);

		work->spans_sites |= spanned_sites;
		if (error != 0 ||
		    plan_layout_place(config, layout, want->len, out_allocation, reason) == 0 ||
		    place_without_rule(work, want, layout, out_allocation, reason)) {
			return error;
		}
	}
	if (want->is_cache) {
		text_append(reason, sizeof(reason),
			    "; that is the cache for a snapshot of volume %s, so add a disk or "
			    "give a smaller cachesize=",
			    owner->name);
	} else {
		text_append(reason, sizeof(reason),
			    "; volume %s needs that for a map until it is filled", owner->name);
	}
	return plan_say(work, NO_SPACE, plan_group_name(work), size_format_exact(want->len).text,
			reason);
}

int plan_store_add(struct plan_work *work, const struct store_want *want, Vx__Vol **out_vol)
{
	const unsigned int mirrors = want->mirrors ?: owner_mirrors(work->after, want->owner);
	struct layout layout = {
		.mirrors = mirrors, .columns = 1, .usetype = "gen", .comment = ""
	};
	struct allocation *allocation = NULL;
	char name[VX_NAME_MAX + 1];
	int error = store_place(work, want, &layout, &allocation);

	if (error != 0) {
		return error;
	}
	const bool lacks_log = layout.log_max > 0 && allocation->plex_count == layout.mirrors;

	layout.log_max = lacks_log ? 0 : layout.log_max;
	plan_next_name(work->after, want->base_name, name);
	error = plan_volume_add_placed(work, name, want->len, &layout, allocation);
	allocation_free(allocation);
	if (error != 0) {
		return error;
	}
	if (lacks_log) {
		plan_warn(work,
			  "cache volume %s has no room for a log, so it is resynchronized in full "
			  "after a crash",
			  name);
	}
	if (layout.mirrors < mirrors && want->is_cache) {
		plan_warn(work,
			  "cache volume %s has only %u of the %u mirrors of volume %s, for lack of "
			  "space on other disks",
			  name, layout.mirrors, mirrors, want->owner->name);
	} else if (layout.mirrors < mirrors) {
		plan_warn(work,
			  "until volume %s is filled, it depends on a map with only %u mirror%s",
			  want->owner->name, layout.mirrors, layout.mirrors > 1 ? "s" : "");
	}
	*out_vol = config_vol(work->after, name);
	/* V142: usesite rolls a cache back with its origin, but not a volume under a fill. */
	volume_set_site_flags(work->after, *out_vol, layout.allsites,
			      layout.allsites && want->is_cache && want->owner->siteconsistent);
	return 0;
}

int plan_link_add_map(struct plan_work *work, Vx__Vol *vol)
{
	char base[VX_NAME_MAX + 1];
	const struct store_want want = { .owner = vol,
					 .base_name = base,
					 .len = cow_map_len(vol->link->len) };
	Vx__Vol *map = NULL;

	snprintf(base, sizeof(base), "%.23s_map", vol->name);
	int error = plan_store_add(work, &want, &map);

	if (error == 0) {
		plan_store_format(work, map);
		vol->link->store_rid = map->rid;
	}
	return error;
}
