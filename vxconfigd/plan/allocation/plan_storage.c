// SPDX-License-Identifier: GPL-2.0-or-later
/* VxVM's storage specifications: the words that choose the disks for new space. */
#include "vxconfigd/plan/allocation/plan_storage.h"

#include <string.h>

#include "base/array.h"
#include "base/mutant.h"
#include "vxconfigd/metadata/placement/sites.h"
#include "vxconfigd/metadata/record/disk_tags.h"
#include "vxconfigd/plan/allocation/allocate.h"
#include "vxconfigd/plan/work/plan_sector.h"

struct disk_set {
	uint64_t rid[VX_DISKS_MAX];
	size_t count;
};

static void set_add(struct disk_set *set, uint64_t rid)
{
	if (!ARRAY_HAS(set->rid, set->count, rid)) {
		set->rid[set->count++] = rid;
	}
}

/* Returns what follows the prefix, or NULL if the word begins otherwise. */
static const char *word_after(const char *word, const char *prefix)
{
	return strncmp(word, prefix, strlen(prefix)) == 0 ? word + strlen(prefix) : NULL;
}

static bool disk_is_at_missing_site(const struct plan_work *work, const Vx__Dm *dm)
{
	const size_t site = site_of_disk(work->after, dm);

	if (site == NO_SITE) {
		return false;
	}
	for_each_disk (neighbour, work->after) {
		if (site_of_disk(work->after, neighbour) == site &&
		    plan_disk_by_id(work, neighbour->diskid) != NULL) {
			return false;
		}
	}
	return !LIFE_MUTANT(V143_SITE);
}

bool plan_disk_is_in_missing_domain(const struct plan_work *work, const Vx__Dm *dm)
{
	return disk_is_away(work->after, dm) || disk_is_at_missing_site(work, dm);
}

/*
 * A disk that the master cannot access would make the nodes refuse the whole change, unless its
 * plex is detached (V143). The allocators know which plexes may wait for a host (V196).
 */
static bool disk_is_candidate(struct plan_work *work, const Vx__Dm *dm)
{
	if (disk_is_at_third_place(work->after, dm)) {
		return false;
	}
	if (!allocate_disk_is_ordinary(dm) || work->env == NULL) { /* A query has no env. */
		return allocate_disk_is_ordinary(dm);
	}
	if (plan_disk_by_id(work, dm->diskid) == NULL) {
		return disk_is_away(work->after, dm) ||
		       (work->spans_sites && disk_is_at_missing_site(work, dm));
	}
	return plan_sector_fits(work, config_vol(work->after, work->request->operand[0]), dm);
}

/* Adds the disks whose tag has that value. Returns false if no disk has it. */
static bool tagged_read(struct plan_work *work, const char *word, const Vx__Tag tag,
			struct disk_set *set)
{
	bool exists = false;

	for_each_disk (dm, work->after) {
		const char *value = disk_tag_value(dm, tag.name);

		if (value != NULL && strcmp(value, tag.value) == 0) {
			exists = true;
			if (word[0] == '!' || disk_is_candidate(work, dm)) {
				set_add(set, dm->rid);
			}
		}
	}
	return exists;
}

static int word_read(struct plan_work *work, const char *word, struct disk_set *set)
{
	const char *name = word[0] == '!' ? word + 1 : word;
	const char *enclosure = word_after(name, "enclr:") ?: word_after(name, "enclosure:");
	const char *site = word_after(name, "site:"), *host = word_after(name, "host:");
	Vx__Dm *dm = NULL;

	if (enclosure != NULL) {
		return tagged_read(work, word,
				   (Vx__Tag){ .name = TAG_ENCLOSURE, .value = (char *)enclosure },
				   set)
			       ? 0
			       : plan_say(work, STORAGE_ENCLOSURE, word, plan_group_name(work));
	}
	if (site != NULL) {
		return tagged_read(work, word, (Vx__Tag){ .name = TAG_SITE, .value = (char *)site },
				   set)
			       ? 0
			       : plan_say(work, SITE_NO_DISK, site, plan_group_name(work), site);
	}
	if (host != NULL) {
		return tagged_read(work, word, (Vx__Tag){ .name = TAG_HOST, .value = (char *)host },
				   set)
			       ? 0
			       : plan_say(work, EXPORT_NO_HOST, host, plan_group_name(work));
	}
	name = word_after(name, "dm:") ?: word_after(name, "disk:") ?: name;
	if (strchr(name, ':') != NULL) {
		return plan_say(work, STORAGE_CLASS, word);
	}

	int error = plan_find_disk(work, name, &dm);

	if (error == 0) {
		set_add(set, dm->rid);
	}
	return error;
}

int plan_storage_read(struct plan_work *work, size_t first, uint64_t *out_rid, size_t *out_count)
{
	const Vx__Request *request = work->request;
	struct disk_set allowed = { .count = 0 }, excluded = { .count = 0 };
	bool named = false;
	size_t count = 0;
	int error = plan_check_twice(work, first);

	for (size_t i = first; error == 0 && i < request->n_operand; i++) {
		const char *word = request->operand[i];

		named |= word[0] != '!';
		error = word_read(work, word, word[0] == '!' ? &excluded : &allowed);
	}
	if (error != 0) {
		return error;
	}
	for (size_t i = 0; !named && i < work->after->n_dm; i++) {
		if (disk_is_candidate(work, work->after->dm[i])) {
			allowed.rid[allowed.count++] = work->after->dm[i]->rid;
		}
	}
	for (size_t i = 0; i < allowed.count; i++) {
		if (!ARRAY_HAS(excluded.rid, excluded.count, allowed.rid[i])) {
			out_rid[count++] = allowed.rid[i];
		}
	}
	if (count == 0 && first < request->n_operand) {
		return plan_say(work, STORAGE_NONE, plan_group_name(work));
	}
	*out_count = count;
	return 0;
}
