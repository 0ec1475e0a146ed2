// SPDX-License-Identifier: GPL-2.0-or-later
/* The placing of plexes. */
#include "vxconfigd/plan/allocation/allocate.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "base/errors.h"
#include "base/mutant.h"
#include "vxconfigd/metadata/record/disk_tags.h"
#include "vxconfigd/metadata/record/record.h"
#include "vxconfigd/plan/allocation/allocate_pool.h"

static struct allocate_plex *allocation_add(struct allocation *allocation, bool is_log,
					    size_t columns)
{
	struct allocate_plex *plex = &allocation->plex[allocation->plex_count++];

	plex->is_log = is_log;
	plex->column = record_alloc(columns, sizeof(*plex->column));
	plex->column_count = columns;
	return plex;
}

/* The disk without data of this volume that is best for need: see the two ways below. */
static struct pool_disk *pool_data_disk(struct pool *pool, uint64_t need, bool best_fit)
{
	struct pool_disk *best = NULL;

	for (size_t i = 0; i < pool->disk_count; i++) {
		struct pool_disk *disk = &pool->disk[i];
		bool fits = best_fit && best != NULL && best->free >= need;
		bool better = best == NULL || (fits ? disk->free >= need && disk->free < best->free
						    : disk->free > best->free);

		if (!disk->has_data && !disk->only_log && disk->free > 0 && better) {
			best = disk;
		}
	}
	return best;
}

/*
 * The first way: the largest disk goes to the column that lacks the most, until none lacks
 * anything. Spreads volumes over the disks, and is right whenever one disk holds a column.
 */
static bool place_data_even(struct pool *pool, const struct allocate_want *want, uint64_t len,
			    struct allocation *allocation)
{
	size_t count = want->data_plexes * want->columns;
	uint64_t need[VX_DISKS_MAX];

	for (size_t i = 0; i < count; i++) {
		need[i] = len;
	}
	while (count > 0) {
		size_t most = 0;
		struct pool_disk *disk;

		for (size_t i = 1; i < count; i++) {
			most = need[i] > need[most] ? i : most;
		}
		disk = pool_data_disk(pool, 0, false);
		if (need[most] == 0 || disk == NULL) {
			return need[most] == 0;
		}
		disk->has_data = true;
		need[most] -= plex_take(&allocation->plex[most / want->columns],
					most % want->columns, disk, need[most]);
	}
	return true;
}

/*
 * The second way, when the first does not fit: column after column, each ended with the disk that
 * just holds the rest. Finds places for disks of different sizes that the first way misses.
 */
static bool place_data_tight(struct pool *pool, const struct allocate_want *want, uint64_t len,
			     struct allocation *allocation)
{
	for (size_t i = 0; i < want->data_plexes * want->columns; i++) {
		uint64_t need = len;

		while (need > 0) {
			struct pool_disk *disk = pool_data_disk(pool, need, true);

			if (disk == NULL) {
				return false;
			}
			disk->has_data = true;
			need -= plex_take(&allocation->plex[i / want->columns], i % want->columns,
					  disk, need);
		}
	}
	return true;
}

/* Returns true if a column that still needs so much may take space of the disk. */
static bool disk_suits(struct pool_disk *disk, const struct allocate_want *want, uint64_t need)
{
	if (disk->has_data || disk->only_log || disk->free == 0) {
		return false;
	}
	return want->span == ALLOCATE_SPAN ||
	       (want->span == ALLOCATE_ONE_DISK ? disk->free : disk_best_extent(disk, need)->len) >= need;
}

/* Returns the first suitable disk in the order of the command, or else the one with most free space. */
static struct pool_disk *pool_strict_disk(struct pool *pool, const struct allocate_want *want, uint64_t need)
{
	struct pool_disk *best = NULL;

	for (size_t turn = 0; best == NULL && turn < (want->ordered ? want->disk_count : 1); turn++) {
		for (size_t i = 0; i < pool->disk_count; i++) {
			struct pool_disk *disk = &pool->disk[i];

			if ((!want->ordered || disk->dm->rid == want->disk[turn]) &&
			    disk_suits(disk, want, need) && (best == NULL || disk->free > best->free)) {
				best = disk;
			}
		}
	}
	return best;
}

/* The only way for -o ordered, nospan and contig: column after column, and plex after plex. */
static bool place_data_strict(struct pool *pool, const struct allocate_want *want, uint64_t len,
			      struct allocation *allocation)
{
	for (size_t i = 0; i < want->data_plexes * want->columns; i++) {
		for (uint64_t need = len; need > 0;) {
			struct pool_disk *disk = pool_strict_disk(pool, want, need);

			if (disk == NULL) {
				return false;
			}
			disk->has_data = true;
			need -= plex_take(&allocation->plex[i / want->columns], i % want->columns, disk, need);
		}
	}
	return true;
}

/* V192: returns true for an exported disk whose host has a mirror of the volume, but no log yet. */
static bool pool_host_lacks_log(const struct pool *pool, const struct pool_disk *disk)
{
	bool has_data = false, has_log = false;

	for (size_t i = 0; disk->dm->host[0] != '\0' && i < pool->disk_count; i++) {
		if (strcmp(pool->disk[i].dm->host, disk->dm->host) == 0) {
			has_data |= pool->disk[i].has_data;
			has_log |= pool->disk[i].has_log;
		}
	}
	return has_data && !has_log && !LIFE_MUTANT(V192_LOGS);
}

/* A disk for one more log: without data of the volume if possible, then the one with most free. */
static struct pool_disk *pool_log_disk(struct pool *pool, uint64_t len)
{
	struct pool_disk *best = NULL;

	for (size_t i = 0; i < pool->disk_count; i++) {
		struct pool_disk *disk = &pool->disk[i];
		const struct allocate_extent *extent = disk_best_extent(disk, len);
		bool better = best == NULL ||
			      (disk->has_data != best->has_data ? best->has_data
								: disk->free > best->free);

		if (best != NULL && pool_host_lacks_log(pool, disk) != pool_host_lacks_log(pool, best)) {
			better = pool_host_lacks_log(pool, disk);
		}
		if (!disk->has_log && !disk->no_log && extent != NULL && extent->len >= len && better) {
			best = disk;
		}
	}
	return best;
}

static bool place_logs(struct pool *pool, const struct allocate_want *want,
		       struct allocation *allocation)
{
	uint64_t len = allocate_align_up(want->log_len) * (want->log_each_column ? want->columns : 1);

	for (size_t i = 0; i < want->log_max; i++) {
		struct pool_disk *disk = pool_log_disk(pool, len);

		if (disk == NULL) {
			return i >= want->log_min;
		}
		disk->has_log = true;
		for (size_t d = 0; want_is_across(want) && d < pool->disk_count; d++) {
			pool->disk[d].has_log |= disk_tag_is_shared(pool->disk[d].dm, disk->dm, want->across);
		}
		plex_take(allocation_add(allocation, true, 1), 0, disk, len);
	}
	return true;
}

typedef bool (*place_fn)(struct pool *pool, const struct allocate_want *want, uint64_t len,
			 struct allocation *allocation);

/* Of a column: whole stripe units. */
static uint64_t column_len(const struct allocate_want *want)
{
	uint64_t row = want->columns * want->stripe_width;

	return want->columns == 1 ? allocate_align_up(want->data_len) :
				    (want->data_len + row - 1) / row * want->stripe_width;
}

/* Data and logs, the data in one of the ways. NULL: there is no room. */
static struct allocation *place(const Vx__Config *config, const struct allocate_want *want,
				place_fn way)
{
	struct pool *pool = disk_pool_create(config, want);
	struct allocation *allocation = record_alloc(1, sizeof(*allocation));
	bool placed = want->data_plexes * want->columns <= pool->disk_count;

	for (size_t i = 0; i < want->data_plexes; i++) {
		allocation_add(allocation, false, want->columns);
	}
	placed = placed && way(pool, want, column_len(want), allocation) &&
		 place_logs(pool, want, allocation);
	disk_pool_free(pool);
	if (!placed) {
		allocation_free(allocation);
		return NULL;
	}
	return allocation;
}

/* Tries each way that the wish allows. */
static struct allocation *place_somehow(const Vx__Config *config, const struct allocate_want *want)
{
	if (want->ordered || want->span != ALLOCATE_SPAN) {
		return place(config, want, place_data_strict);
	}
	return place(config, want, place_data_even) ?: place(config, want, place_data_tight);
}

/* ---- mirrors on different values of a tag (V80) ---- */

/* The disks that share a value of the tag, such as those of one enclosure. */
struct domain {
	const Vx__Dm *first;
	uint64_t free;
	bool used;
};

static int compare_domain(const void *a, const void *b)
{
	const struct domain *left = a, *right = b;

	if (left->free != right->free) {
		return left->free > right->free ? -1 : 1;
	}
	return left->first->rid < right->first->rid ? -1 : 1;
}

/* Returns how many domains the new plexes may use, the one with the most free space first. */
static size_t domains_find(const Vx__Config *config, const struct allocate_want *want,
			   const struct pool *pool, struct domain *domain)
{
	enum mirror_bar bar[VX_DISKS_MAX];
	size_t count = 0;

	want_bars(config, want, false, bar);
	for (size_t i = 0; i < pool->disk_count; i++) {
		const struct pool_disk *disk = &pool->disk[i];
		size_t at = 0;

		if (bar[disk->index] != MIRROR_FREE || disk->only_log) {
			continue;
		}
		while (at < count && !disk_tag_is_shared(domain[at].first, disk->dm, want->across)) {
			at++;
		}
		if (at == count) {
			domain[count++] = (struct domain){ .first = disk->dm };
		}
		domain[at].free += disk->free;
	}
	qsort(domain, count, sizeof(*domain), compare_domain);
	return count;
}

/* Places one data plex in those of these domains that are not used. NULL: there is no room. */
static struct allocation *place_in_domains(const Vx__Config *config, const struct allocate_want *want,
					   const struct pool *pool, const struct domain *domain, size_t count)
{
	uint64_t disk[VX_DISKS_MAX], free_len = 0;
	struct allocate_want one = *want;

	one.data_plexes = 1;
	one.log_min = one.log_max = one.disk_count = one.log_disk_count = 0;
	one.disk = disk;
	for (size_t i = 0; i < count; i++) {
		for (size_t d = 0; !domain[i].used && d < pool->disk_count; d++) {
			if (!pool->disk[d].only_log &&
			    disk_tag_is_shared(domain[i].first, pool->disk[d].dm, want->across)) {
				disk[one.disk_count++] = pool->disk[d].dm->rid;
				free_len += pool->disk[d].free;
			}
		}
	}
	if (free_len < want->data_len) {
		return NULL;
	}
	return place_somehow(config, &one);
}

/* Takes an extent out of the pool; it begins where a free one does. Returns its disk. */
static const Vx__Dm *pool_take(struct pool *pool, const struct allocate_extent *taken)
{
	struct pool_disk *disk = pool->disk;

	while (disk->dm->rid != taken->dm_rid) {
		disk++;
	}
	for (size_t i = 0; i < disk->extent_count; i++) {
		if (disk->extent[i].offset == taken->offset) {
			disk->extent[i].offset += taken->len;
			disk->extent[i].len -= taken->len;
		}
	}
	disk->free -= taken->len;
	disk->has_data = true;
	return disk->dm;
}

/* Adds a data plex in one domain if any holds it, and else in as few as possible. */
static bool place_plex_across(const Vx__Config *config, const struct allocate_want *want, struct pool *pool,
			      struct domain *domain, size_t count, struct allocation *allocation)
{
	struct allocation *one = NULL;
	struct allocate_plex *plex;

	for (size_t i = 0; i < count && one == NULL; i++) {
		one = place_in_domains(config, want, pool, &domain[i], 1);
	}
	for (size_t i = 2; i <= count && one == NULL && strcmp(want->across, TAG_SITE) != 0; i++) { /* V150 */
		one = place_in_domains(config, want, pool, domain, i);
	}
	if (one == NULL) {
		return false;
	}
	plex = &allocation->plex[allocation->plex_count++];
	*plex = one->plex[0];
	free(one);
	for (size_t c = 0; c < plex->column_count; c++) {
		for (size_t e = 0; e < plex->column[c].extent_count; e++) {
			const Vx__Dm *dm = pool_take(pool, &plex->column[c].extent[e]);

			for (size_t i = 0; i < count; i++) {
				domain[i].used |= disk_tag_is_shared(domain[i].first, dm, want->across);
			}
		}
	}
	return true;
}

static int allocate_across(const Vx__Config *config, const struct allocate_want *want,
			   struct allocation **out_allocation, char *out_reason)
{
	struct pool *pool = disk_pool_create(config, want);
	struct allocation *allocation = record_alloc(1, sizeof(*allocation));
	struct domain domain[VX_DISKS_MAX];
	enum mirror_bar bar[VX_DISKS_MAX];
	size_t count = domains_find(config, want, pool, domain);
	bool placed = true;

	for (size_t i = 0; i < want->data_plexes && placed; i++) {
		placed = place_plex_across(config, want, pool, domain, count, allocation);
	}
	want_bars(config, want, placed, bar);
	for (size_t i = 0; i < pool->disk_count; i++) {
		pool->disk[i].has_log |= bar[pool->disk[i].index] != MIRROR_FREE;
	}
	placed = placed && place_logs(pool, want, allocation);
	disk_pool_free(pool);
	if (!placed) {
		allocation_free(allocation);
		tell_shortage_across(config, want, bar, out_reason);
		return -VX_E_NOSPACE;
	}
	*out_allocation = allocation;
	return 0;
}

static int allocate_once(const Vx__Config *config, const struct allocate_want *want,
			 struct allocation **out_allocation, char *out_reason)
{
	struct allocation *allocation;

	assert(want->data_len > 0 && want->log_min <= want->log_max);
	assert(want->data_plexes + want->log_max <= VX_PLEXES_MAX);
	assert(want->columns == 1 || (want->columns > 1 && want->stripe_width > 0 &&
				      want->stripe_width % ALLOCATE_ALIGN_SECTORS == 0));
	if (want_is_across(want) && !want->ordered) {
		return allocate_across(config, want, out_allocation, out_reason);
	}
	allocation = place_somehow(config, want);
	if (allocation == NULL) {
		tell_shortage(config, want, out_reason);
		return -VX_E_NOSPACE;
	}
	*out_allocation = allocation;
	return 0;
}

int allocate_volume(const Vx__Config *config, const struct allocate_want *want,
		    struct allocation **out_allocation, char *out_reason)
{
	struct allocate_want apart = *want;

	apart.apart = true;
	if (want->vol_rid != 0 && !want->ordered && allocate_once(config, &apart, out_allocation, out_reason) == 0) {
		return 0;
	}
	return allocate_once(config, want, out_allocation, out_reason);
}

void allocation_free(struct allocation *allocation)
{
	for (size_t i = 0; allocation != NULL && i < allocation->plex_count; i++) {
		for (size_t c = 0; c < allocation->plex[i].column_count; c++) {
			free(allocation->plex[i].column[c].extent);
		}
		free(allocation->plex[i].column);
	}
	free(allocation);
}
