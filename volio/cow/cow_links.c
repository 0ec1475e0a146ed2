// SPDX-License-Identifier: GPL-2.0-or-later
/* Where the data of a linked volume lies, and what a write needs first. */
#include "volio/cow/cow_links.h"

#include <errno.h>
#include <stdlib.h>

#include "base/bits.h"
#include "base/mutant.h"
#include "base/proto.h"

/* ---- the index ---- */

static int compare(uint64_t a, uint64_t b)
{
	return (a > b) - (a < b);
}

static int compare_volumes(const void *a, const void *b)
{
	return compare(((const struct cow_link *)a)->volume, ((const struct cow_link *)b)->volume);
}

static int compare_sources(const void *a, const void *b)
{
	const struct cow_link *x = *(struct cow_link *const *)a, *y = *(struct cow_link *const *)b;

	return compare(x->conf.source, y->conf.source) ?: compare(y->conf.id, x->conf.id);
}

void cow_links_index(struct cow_links *links)
{
	if (links->count == 0) {
		return;
	}
	qsort(links->link, links->count, sizeof(*links->link), compare_volumes);
	links->by_source = record_alloc(links->count, sizeof(struct cow_link *));
	for (size_t i = 0; i < links->count; i++) {
		struct cow_link *link = links->by_source[i] = &links->link[i];
		struct cow_link *source = cow_link_of(links, link->conf.source);

		link->is_retained |= link->conf.is_valid;
		if (source != NULL && link->conf.is_valid && source->conf.id < link->conf.id) {
			source->is_retained = true;
		}
	}
	qsort(links->by_source, links->count, sizeof(struct cow_link *), compare_sources);
}

void cow_links_free(struct cow_links *links)
{
	free(links->link);
	free(links->by_source);
	*links = (struct cow_links){ 0 };
}

struct cow_link *cow_link_of(const struct cow_links *links, uint64_t volume)
{
	const struct cow_link key = { .volume = volume };

	return links->count > 0
		       ? bsearch(&key, links->link, links->count, sizeof(key), compare_volumes)
		       : NULL;
}

struct cow_link **cow_links_from(const struct cow_links *links, uint64_t source, size_t *out_count)
{
	size_t first = 0, end = links->count;

	while (first < end) {
		size_t middle = (first + end) / 2;

		if (links->by_source[middle]->conf.source < source) {
			first = middle + 1;
		} else {
			end = middle;
		}
	}
	while (end < links->count && links->by_source[end]->conf.source == source) {
		end++;
	}
	*out_count = end - first;
	return end > first ? links->by_source + first : NULL;
}

/* ---- reads ---- */

static bool link_is_cached(const struct cow_link *link)
{
	return link->conf.kind == VX__LINK_KIND__LINK_CACHED;
}

static uint32_t private_slot(const struct cow_link *link, uint32_t region)
{
	return cow_table_find(link->store->table, link->conf.id, region, link->conf.id);
}

static uint32_t any_slot(const struct cow_link *link, uint32_t region)
{
	uint32_t slot = private_slot(link, region);

	return slot != COW_NO_SLOT ? slot
				   : cow_table_find(link->store->table, link->conf.source, region,
						    link->conf.id);
}

int cow_locate(const struct cow_links *links, struct cow_place shown, uint64_t before_id,
	       struct cow_place *out_place)
{
	const uint32_t region = (uint32_t)(shown.offset / COW_REGION_BYTES);
	const struct cow_link *link = cow_link_of(links, shown.volume);

	while (link != NULL && link->conf.id < before_id && shown.offset < link->conf.length) {
		if (link->store->table == NULL) {
			return -ENOENT;
		}
		uint32_t slot = link_is_cached(link) ? any_slot(link, region) : COW_NO_SLOT;

		if (slot != COW_NO_SLOT) {
			shown.volume = link->store->rid;
			shown.offset = cow_slot_offset(slot) + shown.offset % COW_REGION_BYTES;
			break;
		}
		if (!link_is_cached(link) && bits_get(link->store->table->bits, region)) {
			break;
		}
		shown.volume = link->conf.source;
		before_id = LIFE_MUTANT(V130_ORDER) && before_id == UINT64_MAX ? before_id - 1
									       : link->conf.id;
		link = cow_link_of(links, shown.volume);
	}
	*out_place = shown;
	return 0;
}

/* ---- writes ---- */

static bool region_is_unstable(const struct cow_store *store, uint32_t region)
{
	for (size_t i = 0; i < store->unstable_count; i++) {
		if (store->unstable[i].first <= region && region < store->unstable[i].end) {
			return true;
		}
	}
	return false;
}

/* Returns the step that gives the link this region, without regard to other links. */
static struct cow_step step_of_link(struct cow_link *link, uint32_t region, bool is_private)
{
	struct cow_step step = { COW_NOTHING, link, region };

	if (!link->conf.is_valid || region >= cow_regions(link->conf.length)) {
		return step;
	}
	if (link->store->table == NULL) {
		step.action = COW_UNKNOWN;
	} else if (region_is_unstable(link->store, region)) {
		step.action = COW_WAIT;
	} else if (!link_is_cached(link)) {
		step.action = bits_get(link->store->table->bits, region) ? COW_NOTHING : COW_FILL;
	} else if (is_private) {
		step.action = private_slot(link, region) != COW_NO_SLOT ? COW_NOTHING : COW_OWN;
	} else {
		step.action = any_slot(link, region) != COW_NO_SLOT ? COW_NOTHING : COW_SHARE;
	}
	return step;
}

/*
 * A volume whose link is newer than one of its snapshots is being restored. What depends on it may
 * be another volume under restore, whose own snapshots then come first.
 */
/* NOLINTNEXTLINE(misc-no-recursion): each call takes an older link. */
struct cow_step cow_step_for_fill(const struct cow_links *links, struct cow_link *link,
				  uint32_t region)
{
	struct cow_step step = step_of_link(link, region, false);
	struct cow_place from = { link->volume, region * COW_REGION_BYTES };
	size_t count = 0;

	if (step.action != COW_FILL) {
		return step;
	}
	if (cow_locate(links, from, UINT64_MAX, &from) != 0) {
		step.action = COW_UNKNOWN;
		return step;
	}
	if (from.volume == link->volume) {
		step.action = COW_MARK;
		return step;
	}
	struct cow_link **snapshot = cow_links_from(links, link->volume, &count);

	for (size_t i = 0; i < count && !LIFE_MUTANT(V131_RESTORE); i++) {
		if (snapshot[i]->conf.id >= link->conf.id) {
			continue;
		}
		struct cow_step first = cow_step_for_fill(links, snapshot[i], region);

		if (first.action != COW_NOTHING) {
			return first;
		}
	}
	return step;
}

struct cow_step cow_step_for_write(const struct cow_links *links, uint64_t volume, uint32_t region)
{
	struct cow_link *own = cow_link_of(links, volume);
	struct cow_step step = { COW_NOTHING, own, region };
	size_t count = 0;
	struct cow_link **dependent = cow_links_from(links, volume, &count);

	count = LIFE_MUTANT(V131_PRESERVE) && count > 1 ? 1 : count;
	for (size_t i = 0; i < count && step.action == COW_NOTHING; i++) {
		step = cow_step_for_fill(links, dependent[i], region);
	}
	if (step.action != COW_NOTHING || own == NULL) {
		return step;
	}
	step = link_is_cached(own) ? step_of_link(own, region, true)
				   : cow_step_for_fill(links, own, region);
	if (step.action == COW_NOTHING && own->conf.kind == VX__LINK_KIND__LINK_FULL &&
	    !own->store->is_written && !LIFE_MUTANT(V137_WRITTEN)) {
		step.action = COW_FLAG;
	}
	return step;
}

/* One copy serves all snapshots of the origin in that cache that lack the region. */
struct cow_entry cow_step_entry(const struct cow_links *links, const struct cow_step *step)
{
	const struct cow_link *link = step->link;
	struct cow_entry entry = { link->conf.id, link->conf.id, step->region, 0 };
	size_t count = 0;
	struct cow_link **snapshot = cow_links_from(links, link->conf.source, &count);

	for (size_t i = count; i > 0 && step->action == COW_SHARE; i--) {
		if (snapshot[i - 1]->store == link->store) {
			entry.owner = link->conf.source;
			entry.generation = snapshot[i - 1]->conf.id;
		}
	}
	return entry;
}

/* ---- free slots ---- */

struct sweep {
	const struct cow_link **link; /* the retained ones of the store */
	size_t count;
};

static bool entry_is_needed(const void *ctx, const struct cow_entry *entry, uint64_t after)
{
	const struct sweep *sweep = ctx;

	for (size_t i = 0; i < sweep->count; i++) {
		const struct volconf_link *link = &sweep->link[i]->conf;

		if (link->id == entry->owner ||
		    (link->source == entry->owner && after < link->id &&
		     (LIFE_MUTANT(V135_SWEEP) ? link->id == entry->generation
					      : link->id <= entry->generation))) {
			return true;
		}
	}
	return false;
}

bool cow_sweep(const struct cow_links *links, struct cow_store *store, uint32_t count)
{
	struct sweep sweep = { 0 };

	if (store->table == NULL || store->table->swept == COW_NO_SLOT) {
		return false;
	}
	for (size_t i = 0; i < links->count; i++) {
		if (links->link[i].store == store && links->link[i].is_retained) {
			PROTO_ADD(sweep.link, sweep.count, &links->link[i]);
		}
	}
	bool has_swept = cow_table_sweep(store->table, count, entry_is_needed, &sweep);

	free(sweep.link);
	return has_swept;
}

/* ---- families (V183) ---- */

static struct cow_store *family_root(struct cow_store *store)
{
	while (store->family != store) {
		store = store->family;
	}
	return store;
}

/* The store with the lower record id heads the family, so that all nodes find the same one. */
static void families_join(struct cow_store *one, struct cow_store *other)
{
	one = family_root(one);
	other = family_root(other);
	one->family = other->family = one->rid < other->rid ? one : other;
}

void cow_links_find_families(const struct cow_links *links)
{
	for (size_t i = 0; i < links->count; i++) {
		links->link[i].store->family = links->link[i].store;
	}
	for (size_t i = 0; i < links->count && !LIFE_MUTANT(V183_FAMILY); i++) {
		const struct cow_link *link = links->by_source[i];
		const struct cow_link *of_source = cow_link_of(links, link->conf.source);

		if (i > 0 && links->by_source[i - 1]->conf.source == link->conf.source) {
			families_join(link->store, links->by_source[i - 1]->store);
		}
		if (of_source != NULL) {
			families_join(link->store, of_source->store);
		}
	}
	for (size_t i = 0; i < links->count; i++) {
		links->link[i].store->family = family_root(links->link[i].store);
	}
}

struct cow_store *cow_family_of(const struct cow_links *links, uint64_t volume)
{
	size_t count = 0;
	struct cow_link **dependent = cow_links_from(links, volume, &count);
	const struct cow_link *link = count > 0 ? dependent[0] : cow_link_of(links, volume);

	return link != NULL ? link->store->family : NULL;
}
