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

/* V192: returns true for a disk whose host, or implied domain, has a mirror of the volume but no log yet. */
static bool pool_domain_lacks_log(const struct pool *pool, const struct allocate_want *want,
				  const struct pool_disk *disk)
{
	const struct domain_rule rule = want->domain.is_implied ? want->domain : (struct domain_rule){ TAG_HOST, false };
	bool has_data = false, has_log = false;

	if (!rule.is_implied && disk->dm->host[0] == '\0') {
		return false;
	}
	for (size_t i = 0; i < pool->disk_count; i++) {
		if (domain_has_both(rule, pool->disk[i].dm, disk->dm)) {
			has_data |= pool->disk[i].has_data;
			has_log |= pool->disk[i].has_log;
		}
	}
	return has_data && !has_log && !LIFE_MUTANT(V192_LOGS);
}

/* A disk for one more log: beside a mirror that has none, present, without data of the volume, and with most free. */
static struct pool_disk *pool_log_disk(struct pool *pool, const struct allocate_want *want, uint64_t len)
{
	struct pool_disk *best = NULL;
	int best_rank = -1;

	for (size_t i = 0; i < pool->disk_count; i++) {
		struct pool_disk *disk = &pool->disk[i];
		const struct allocate_extent *extent = disk_best_extent(disk, len);

		if (disk->has_log || disk->no_log || extent == NULL || extent->len < len) {
			continue;
		}
		const int rank = 4 * pool_domain_lacks_log(pool, want, disk) + 2 * !disk->is_away + !disk->has_data;

		if (best == NULL || rank > best_rank || (rank == best_rank && disk->free > best->free)) {
			best = disk;
			best_rank = rank;
		}
	}
	return best;
}

static bool place_logs(struct pool *pool, const struct allocate_want *want,
		       struct allocation *allocation)
{
	uint64_t len = allocate_align_up(want->log_len) * (want->log_each_column ? want->columns : 1);

	for (size_t i = 0; i < want->log_max; i++) {
		struct pool_disk *disk = pool_log_disk(pool, want, len);

		if (disk == NULL) {
			return i >= want->log_min;
		}
		disk->has_log = true;
		for (size_t d = 0; want_is_across(want) && d < pool->disk_count; d++) {
			pool->disk[d].has_log |= domain_has_both(want->domain, pool->disk[d].dm, disk->dm);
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

/* ---- mirrors in different failure domains (V80, V192) ---- */

/* How far the new plexes may spread. An allocation tries these in their order. */
enum spread {
	SPREAD_ONE_DOMAIN, /* each within one free domain that is present */
	SPREAD_FREE_DOMAINS,
	SPREAD_USED_DOMAINS, /* This and the next break the rule. */
	SPREAD_ANY_DISKS,
};

/* The disks that share a value of the tag, such as those of one enclosure. Those that are away count separately. */
struct domain {
	const struct pool_disk *first;
	uint64_t free;
	unsigned int mirrors; /* that lie there, and that a new one should avoid */
};

/* One attempt to place the data plexes. */
struct placing {
	const Vx__Config *config;
	const struct allocate_want *want;
	enum spread spread;
	struct pool *pool;
	struct domain domain[VX_DISKS_MAX];
	size_t count; /* The domains that are present come first, and then those with most free space. */
	size_t present_count;
};

static bool domain_is_away(const struct domain *domain)
{
	return domain->first->is_away;
}

static bool domain_has_disk(const struct placing *placing, const struct domain *domain, const struct pool_disk *disk)
{
	return domain_is_away(domain) == disk->is_away && domain_has_both(placing->want->domain, domain->first->dm, disk->dm);
}

static int compare_domain(const void *a, const void *b)
{
	const struct domain *left = a, *right = b;

	if (domain_is_away(left) != domain_is_away(right)) {
		return domain_is_away(left) ? 1 : -1;
	}
	if (left->free != right->free) {
		return left->free > right->free ? -1 : 1;
	}
	return left->first->dm->rid < right->first->dm->rid ? -1 : 1;
}

/* Lists the domains that the new plexes may use. */
static void domains_find(struct placing *placing)
{
	const struct mirror_rule rule = want_rule(placing->want, false);
	struct domain *domain = placing->domain;
	enum mirror_bar bar[VX_DISKS_MAX];

	mirror_rule_bars(placing->config, &rule, bar);
	for (size_t i = 0; i < placing->pool->disk_count; i++) {
		const struct pool_disk *disk = &placing->pool->disk[i];
		const bool is_shared = bar[disk->index] == MIRROR_SAME_TAG && placing->spread == SPREAD_USED_DOMAINS;
		size_t at = 0;

		if ((bar[disk->index] != MIRROR_FREE && !is_shared) || disk->only_log) {
			continue;
		}
		while (at < placing->count && !domain_has_disk(placing, &domain[at], disk)) {
			at++;
		}
		if (at == placing->count) {
			domain[placing->count++] = (struct domain){
				.first = disk, .mirrors = is_shared ? mirror_rule_rivals(placing->config, &rule, disk->dm) : 0
			};
			placing->present_count += !disk->is_away;
		}
		domain[at].free += disk->free;
	}
	qsort(domain, placing->count, sizeof(*domain), compare_domain);
}

/* Places one data plex in those of these domains that have so many mirrors. NULL: there is no room. */
static struct allocation *place_in_domains(const struct placing *placing, const struct domain *domain, size_t count,
					   unsigned int mirrors)
{
	const struct pool *pool = placing->pool;
	uint64_t disk[VX_DISKS_MAX], free_len = 0;
	struct allocate_want one = *placing->want;

	one.data_plexes = 1;
	one.log_min = one.log_max = one.disk_count = one.log_disk_count = 0;
	one.disk = disk;
	for (size_t i = 0; i < count; i++) {
		for (size_t d = 0; domain[i].mirrors == mirrors && d < pool->disk_count; d++) {
			if (!pool->disk[d].only_log && !pool->disk[d].has_data &&
			    domain_has_disk(placing, &domain[i], &pool->disk[d])) {
				disk[one.disk_count++] = pool->disk[d].dm->rid;
				free_len += pool->disk[d].free;
			}
		}
	}
	if (free_len < one.data_len) {
		return NULL;
	}
	return place_somehow(placing->config, &one);
}

/* The same within a single domain, from the one at index first to the one before end. */
static struct allocation *place_in_one_domain(const struct placing *placing, size_t first, size_t end,
					      unsigned int mirrors)
{
	struct allocation *one = NULL;

	for (size_t i = first; i < end && one == NULL; i++) {
		one = place_in_domains(placing, &placing->domain[i], 1, mirrors);
	}
	return one;
}

/* Finds the place of one data plex: in one domain if any holds it, and else in as few as possible. */
static struct allocation *place_plex(const struct placing *placing, bool may_be_away)
{
	const size_t present = placing->present_count, end = may_be_away ? placing->count : present;
	struct allocation *one = LIFE_MUTANT(V196_PRESENT) ? place_in_one_domain(placing, present, end, 0) : NULL;

	one = one ?: place_in_one_domain(placing, 0, present, 0);
	if (placing->spread == SPREAD_ONE_DOMAIN) {
		return one;
	}
	for (size_t i = 2; i <= present && one == NULL && strcmp(placing->want->domain.tag, TAG_SITE) != 0; i++) { /* V150 */
		one = place_in_domains(placing, placing->domain, i, 0);
	}
	one = one ?: place_in_one_domain(placing, present, end, 0);
	for (unsigned int mirrors = 1; placing->spread == SPREAD_USED_DOMAINS && mirrors < VX_PLEXES_MAX; mirrors++) {
		one = one ?: place_in_one_domain(placing, 0, end, mirrors);
	}
	return one;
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

/* V196: the first plex of a new volume is never one that has to wait for its host. */
static bool placing_add_plex(struct placing *placing, struct allocation *allocation)
{
	struct allocation *one = place_plex(placing, placing->want->vol_rid != 0 || allocation->plex_count > 0);
	bool is_used[VX_DISKS_MAX] = { false };
	struct allocate_plex *plex;

	if (one == NULL) {
		return false;
	}
	plex = &allocation->plex[allocation->plex_count++];
	*plex = one->plex[0];
	free(one);
	for (size_t c = 0; c < plex->column_count; c++) {
		for (size_t e = 0; e < plex->column[c].extent_count; e++) {
			const Vx__Dm *dm = pool_take(placing->pool, &plex->column[c].extent[e]);

			for (size_t i = 0; i < placing->count; i++) {
				is_used[i] |= domain_has_both(placing->want->domain, placing->domain[i].first->dm, dm);
			}
		}
	}
	for (size_t i = 0; i < placing->count; i++) {
		placing->domain[i].mirrors += is_used[i];
	}
	return true;
}

static int allocate_across(const Vx__Config *config, const struct allocate_want *want, enum spread spread,
			   struct allocation **out_allocation, char *out_reason)
{
	struct pool *pool = disk_pool_create(config, want);
	struct placing placing = { .config = config, .want = want, .spread = spread, .pool = pool };
	struct allocation *allocation = record_alloc(1, sizeof(*allocation));
	enum mirror_bar bar[VX_DISKS_MAX];
	bool placed = true;

	domains_find(&placing);
	for (size_t i = 0; i < want->data_plexes && placed; i++) {
		placed = placing_add_plex(&placing, allocation);
	}
	want_bars(config, want, placed, bar);
	/* An implied rule only guides the logs: see pool_log_disk(). */
	for (size_t i = 0; want_is_across(want) && i < pool->disk_count; i++) {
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

static int allocate_once(const Vx__Config *config, const struct allocate_want *want, enum spread spread,
			 struct allocation **out_allocation, char *out_reason)
{
	struct allocation *allocation;

	assert(want->data_len > 0 && want->log_min <= want->log_max);
	assert(want->data_plexes + want->log_max <= VX_PLEXES_MAX);
	assert(want->columns == 1 || (want->columns > 1 && want->stripe_width > 0 &&
				      want->stripe_width % ALLOCATE_ALIGN_SECTORS == 0));
	if (spread != SPREAD_ANY_DISKS) {
		return allocate_across(config, want, spread, out_allocation, out_reason);
	}
	allocation = place_somehow(config, want);
	if (allocation == NULL) {
		tell_shortage(config, want, out_reason);
		return -VX_E_NOSPACE;
	}
	*out_allocation = allocation;
	return 0;
}

static bool allocation_takes_freed(const Vx__Config *config, const struct allocate_want *want,
				   const struct allocation *allocation)
{
	bool takes_freed = false;

	for (size_t i = 0; i < allocation->plex_count; i++) {
		for (size_t c = 0; c < allocation->plex[i].column_count; c++) {
			takes_freed |= column_takes_freed(config, want, &allocation->plex[i].column[c]);
		}
	}
	return takes_freed;
}

/* V246: other space is preferred only if it gives the same layout, under the same rules. */
static int allocate_sparing(const Vx__Config *config, struct allocate_want want, enum spread spread,
			    struct allocation **out_allocation, char *out_reason)
{
	const int error = allocate_once(config, &want, spread, out_allocation, out_reason);
	struct allocation *other = NULL;
	char reason[VX_REASON_MAX];

	if (error != 0 || spread == SPREAD_USED_DOMAINS || !allocation_takes_freed(config, &want, *out_allocation)) {
		return error;
	}
	want.spares_freed = want.only_present = true;
	if (allocate_once(config, &want, spread, &other, reason) == 0 && other->plex_count == (*out_allocation)->plex_count) {
		allocation_free(*out_allocation);
		*out_allocation = other;
	} else {
		allocation_free(other);
	}
	return 0;
}

/* Tries as many columns as possible, and for each number first the disks without relatives (V94). */
static int allocate_spread(const Vx__Config *config, struct allocate_want want, enum spread spread,
			   struct allocation **out_allocation, char *out_reason)
{
	const size_t columns_min = want.columns_min ?: want.columns;
	int error = -VX_E_NOSPACE;

	want.only_present |= spread == SPREAD_ANY_DISKS && !want.ordered;
	for (; error != 0 && want.columns >= columns_min; want.columns--) {
		want.apart = want.vol_rid != 0 && !want.ordered;
		error = allocate_sparing(config, want, spread, out_allocation, out_reason);
		if (error != 0 && want.apart) {
			want.apart = false;
			error = allocate_sparing(config, want, spread, out_allocation, out_reason);
		}
	}
	return error;
}

int allocate_volume(const Vx__Config *config, const struct allocate_want *want,
		    struct allocation **out_allocation, char *out_reason)
{
	struct allocate_want own = *want;
	int error = -VX_E_NOSPACE;

	own.domain = want->across != NULL && want->across[0] != '\0'
			     ? (struct domain_rule){ want->across, false }
			     : domain_rule_of(config, config_vol_rid(config, want->vol_rid));
	own.domain.is_implied |= want->only_prefers || want->is_snapshot;
	/* These plexes are of no use before they are filled. */
	own.only_present = want->is_snapshot || want->replaced_rid != 0;
	if (own.domain.tag[0] == '\0' || want->ordered) {
		return allocate_spread(config, own, SPREAD_ANY_DISKS, out_allocation, out_reason);
	}

	const enum spread first = own.domain.is_implied ? SPREAD_ONE_DOMAIN : SPREAD_FREE_DOMAINS;
	const enum spread last = own.domain.is_implied && !want->keeps_rule ? SPREAD_ANY_DISKS : SPREAD_FREE_DOMAINS;

	for (enum spread spread = first; error != 0 && spread <= last; spread++) {
		error = allocate_spread(config, own, spread, out_allocation, out_reason);
	}
	return error;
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
