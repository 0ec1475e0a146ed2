// SPDX-License-Identifier: GPL-2.0-or-later
/* Which disks of a group hold a copy of its configuration. */
#include "vxconfigd/metadata/placement/copies_place.h"

#include <stddef.h>
#include <string.h>

#include "base/limits.h"
#include "base/mutant.h"
#include "vxconfigd/api/failing_reason.h"
#include "vxconfigd/metadata/record/disk_tags.h"
#include "vxconfigd/metadata/placement/sites.h"

#define COPIES_DEFAULT 5 /* as the original */

void copies_place_drop(Vx__Config *config, bool (*is_seen)(void *ctx, const char *diskid), void *ctx)
{
	bool has_copy = false;

	for (size_t i = 0; i < config->n_dm; i++) {
		config->dm[i]->nconfig = config->dm[i]->nconfig && is_seen(ctx, config->dm[i]->diskid);
		has_copy |= config->dm[i]->nconfig;
	}
	/* D48: a forced import may have read its configuration from disks that all refuse writes. */
	for (size_t i = 0; i < config->n_dm && !has_copy; i++) {
		has_copy = is_seen(ctx, config->dm[i]->diskid);
		config->dm[i]->nconfig = has_copy;
	}
}

/* How many disks hold one; of them seen. */
static size_t copies_place_count(const Vx__Config *config, bool (*is_seen)(void *ctx, const char *diskid), void *ctx,
				 size_t *out_seen)
{
	size_t all = 0;

	*out_seen = 0;
	for (size_t i = 0; i < config->n_dm; i++) {
		all += config->dm[i]->nconfig;
		*out_seen += config->dm[i]->nconfig && is_seen(ctx, config->dm[i]->diskid);
	}
	return all;
}

bool copies_place_sees_most(const Vx__Config *config, bool (*is_seen)(void *ctx, const char *diskid), void *ctx)
{
	size_t seen, all = copies_place_count(config, is_seen, ctx, &seen);

	return 2 * seen > all;
}

static bool copies_place_may_add(const Vx__Dm *dm)
{
	return !dm->nconfig && failing_reason_of(dm) != VX__FAILING_REASON__FAILING_WRITES;
}

/* Returns a disk of the enclosure that holds more than half of all copies, or NULL. */
static const Vx__Dm *copies_place_majority(const Vx__Config *config, size_t all)
{
	for (size_t i = 0; i < config->n_dm; i++) {
		size_t held = 0;

		for (size_t k = 0; config->dm[i]->nconfig && k < config->n_dm; k++) {
			held += config->dm[k]->nconfig && disk_tag_is_shared(config->dm[i], config->dm[k], TAG_ENCLOSURE);
		}
		if (2 * held > all) {
			return config->dm[i];
		}
	}
	return NULL;
}

/* D23: adds copies in other enclosures, so that half of them survive the loss of any one (D22). */
static bool copies_place_spread(Vx__Config *config, size_t all, bool (*is_seen)(void *ctx, const char *diskid), void *ctx)
{
	const Vx__Dm *majority = copies_place_majority(config, all);
	size_t had = all;

	for (size_t i = 0; majority != NULL && i < config->n_dm && all < VX_COPIES_MAX; i++) {
		Vx__Dm *dm = config->dm[i];

		if (copies_place_may_add(dm) && disk_tag_value(dm, TAG_ENCLOSURE) != NULL &&
		    !disk_tag_is_shared(dm, majority, TAG_ENCLOSURE) && is_seen(ctx, dm->diskid)) {
			dm->nconfig = true;
			majority = copies_place_majority(config, ++all);
		}
	}
	return all > had;
}

/* The places over which the copies are spread evenly. */
struct places {
	int of_disk[VX_DISKS_MAX]; /* -1: the disk gets no copy */
	size_t quota[VX_DISKS_MAX + NO_SITE + 1];
};

static bool copies_place_may_hold(const Vx__Dm *dm, bool (*is_seen)(void *ctx, const char *diskid), void *ctx)
{
	return (dm->nconfig || copies_place_may_add(dm)) && is_seen(ctx, dm->diskid);
}

/* D61: each host is a place, and all shared disks are one more. Returns false if fewer than two have disks. */
static bool copies_place_at_hosts(const Vx__Config *config, bool (*is_seen)(void *ctx, const char *diskid), void *ctx,
				  struct places *out)
{
	size_t count = 0, each = 2;

	for (size_t i = 0; i < config->n_dm; i++) {
		int first = 0;

		while (strcmp(config->dm[first]->host, config->dm[i]->host) != 0) {
			first++;
		}
		out->of_disk[i] = copies_place_may_hold(config->dm[i], is_seen, ctx) ? first : -1;
		if (out->of_disk[i] >= 0 && (out->quota[first] > 0 || count < VX_COPIES_MAX)) {
			count += out->quota[first]++ == 0;
		}
	}
	for (size_t place = 0; place < config->n_dm; place++) {
		each = out->quota[place] == 1 || count > 2 ? 1 : each;
	}
	for (size_t place = 0; place < config->n_dm; place++) {
		out->quota[place] = out->quota[place] == 0 ? 0 : each;
	}
	return count > 1;
}

/* D54: each site is a place, and NO_SITE is the third one. Returns false if fewer than two places have disks. */
static bool copies_place_at_sites(const Vx__Config *config, bool (*is_seen)(void *ctx, const char *diskid), void *ctx,
				  struct places *out)
{
	size_t *out_quota = out->quota;
	size_t each = config->dg->n_site == 2 ? 2 : 1, places = 0;

	for (size_t i = 0; i < config->n_dm; i++) {
		const size_t site = site_of_disk(config, config->dm[i]);
		const bool counts = site != NO_SITE || disk_is_at_third_place(config, config->dm[i]);

		out->of_disk[i] = counts && copies_place_may_hold(config->dm[i], is_seen, ctx) ? (int)site : -1;
		if (out->of_disk[i] >= 0) {
			places += out_quota[site]++ == 0;
		}
	}
	for (size_t site = 0; site < NO_SITE; site++) {
		each = out_quota[site] == 1 ? 1 : each;
	}
	for (size_t place = 0; place <= NO_SITE; place++) {
		out_quota[place] = out_quota[place] == 0 ? 0 : place == NO_SITE ? 1 : each;
	}
	return places > 1;
}

/* The disks that have a copy keep it, as far as the quota of their place goes. */
static bool copies_place_by_quota(Vx__Config *config, struct places *places)
{
	size_t *quota = places->quota;
	bool holds[VX_DISKS_MAX] = { false }, changed = false;

	for (int had = 1; had >= 0; had--) {
		for (size_t i = 0; i < config->n_dm; i++) {
			int place = config->dm[i]->nconfig == had ? places->of_disk[i] : -1;

			if (place >= 0 && quota[place] > 0) {
				quota[place]--;
				holds[i] = true;
			}
		}
	}
	for (size_t i = 0; i < config->n_dm; i++) {
		changed |= holds[i] != config->dm[i]->nconfig;
		config->dm[i]->nconfig = holds[i];
	}
	return changed;
}

bool copies_place(Vx__Config *config, bool (*is_seen)(void *ctx, const char *diskid), void *ctx)
{
	size_t wanted = config->dg->copies != 0 ? config->dg->copies : COPIES_DEFAULT;
	size_t seen, all = copies_place_count(config, is_seen, ctx, &seen);
	struct places places = { .quota = { 0 } };
	bool changed = false;

	if (config->dg->copies == 0 && (2 * seen > all || (all == 0 && config->dg->fss)) &&
	    (config->dg->n_site > 1 ? copies_place_at_sites(config, is_seen, ctx, &places)
				    : config->dg->fss && !LIFE_MUTANT(D61_COPIES) &&
					      copies_place_at_hosts(config, is_seen, ctx, &places))) {
		return copies_place_by_quota(config, &places);
	}
	if (seen < all && 2 * seen > all) {
		copies_place_drop(config, is_seen, ctx);
		all = seen;
		changed = true;
	}
	for (size_t i = 0; i < config->n_dm && all < wanted; i++) {
		if (copies_place_may_add(config->dm[i]) && is_seen(ctx, config->dm[i]->diskid)) {
			config->dm[i]->nconfig = true;
			all++;
			changed = true;
		}
	}
	return (config->dg->copies == 0 && copies_place_spread(config, all, is_seen, ctx)) || changed;
}

bool copies_place_by_itself(Vx__Config *config, bool (*is_seen)(void *ctx, const char *diskid), void *ctx)
{
	size_t seen, all = copies_place_count(config, is_seen, ctx, &seen);

	if (config->dg->transit == NULL || LIFE_MUTANT(T26_COPIES)) {
		return copies_place(config, is_seen, ctx);
	}
	copies_place_drop(config, is_seen, ctx);
	return seen < all;
}
