// SPDX-License-Identifier: GPL-2.0-or-later
/* Which members go on when some cannot reach the exported disks of others. */
#include "vxconfigd/metadata/placement/partition_choice.h"

#include <stdlib.h>
#include <string.h>

#include "base/model/availability.h"
#include "base/model/volume.h"
#include "base/mutant.h"
#include "base/timeouts.h"

/* The criteria of T35, the weightiest first. More is better. */
enum {
	RANK_GROUPS,
	RANK_VOLUMES,
	RANK_MEMBERS,
	RANK_BEFORE,
	RANK_WAITERS,
	RANK_WRITERS,
	RANK_MASTER,
	RANK_COUNT
};

bool partition_has_disk(const struct partition_facts *facts, uint32_t hosts, const Vx__Dm *dm)
{
	for (size_t i = 0; i < facts->count; i++) {
		if ((hosts >> i & 1) != 0 && strcmp(facts->member[i].name, dm->host) == 0) {
			return !dm->removed;
		}
	}
	return false;
}

bool partition_keeps_disk(const struct partition_facts *facts, struct partition partition,
			  const Vx__Dm *dm)
{
	return !partition_has_disk(facts, partition.lost_hosts, dm) &&
	       !facts->has_failed(facts->ctx, dm->diskid);
}

/* Returns NULL if the partition cannot change the group (D22). The caller frees the list. */
static struct availability *partition_availability(const struct partition_facts *facts,
						   struct partition partition,
						   const Vx__Config *config)
{
	bool is_missing[VX_DISKS_MAX] = { false };
	size_t copies = 0, kept = 0;

	for (size_t i = 0; i < config->n_dm; i++) {
		is_missing[i] = !partition_keeps_disk(facts, partition, config->dm[i]);
		copies += config->dm[i]->nconfig != 0;
		kept += config->dm[i]->nconfig != 0 && !is_missing[i];
	}
	return 2 * kept >= copies ? availability_of_volumes(config, is_missing) : NULL;
}

/* A snapshot may be lost for the sake of its origin, so it does not count. */
static bool volume_is_served(const Vx__Vol *vol, const struct availability *availability)
{
	return vol->snapshot_of == 0 && vol->store == NULL &&
	       availability->condition == VOLUME_READABLE;
}

static struct partition partition_without(const struct partition_facts *facts, uint32_t lost_hosts,
					  uint32_t hosts)
{
	struct partition partition = { .lost_hosts = lost_hosts & hosts };

	for (size_t i = 0; i < facts->count; i++) {
		partition.members |=
			(facts->member[i].unreachable & hosts & ~lost_hosts) == 0 ? 1u << i : 0;
	}
	return partition;
}

static void partition_rank(const struct partition_facts *facts, struct partition partition,
			   const Vx__Config *const *config, size_t config_count, size_t *out_rank)
{
	for (size_t i = 0; partition.members != 0 && i < config_count; i++) {
		struct availability *availability =
			partition_availability(facts, partition, config[i]);

		out_rank[RANK_GROUPS] += availability != NULL;
		for (size_t k = 0; availability != NULL && k < config[i]->n_vol; k++) {
			out_rank[RANK_VOLUMES] +=
				config[i]->vol[k]->upper_rid == 0 &&
				volume_is_served(config[i]->vol[k], &availability[k]);
		}
		free(availability);
	}
	for (size_t i = 0; i < facts->count; i++) {
		if ((partition.members >> i & 1) != 0) {
			out_rank[RANK_MEMBERS]++;
			if (!LIFE_MUTANT(T35_WRITER)) {
				out_rank[RANK_WAITERS] +=
					facts->member[i].idle_ms < VX_PARTITION_WAITING_MS;
				out_rank[RANK_WRITERS] +=
					facts->member[i].idle_ms < VX_PARTITION_WRITING_MS;
			}
			out_rank[RANK_MASTER] += facts->member[i].is_master;
		}
	}
}

static bool rank_is_better(const size_t *rank, const size_t *other)
{
	size_t i = 0;

	while (i < RANK_COUNT && rank[i] == other[i]) {
		i++;
	}
	return i < RANK_COUNT && rank[i] > other[i];
}

/* Returns the members that export a disk of these groups, and that some member cannot reach. */
static uint32_t hosts_in_question(const struct partition_facts *facts,
				  const Vx__Config *const *config, size_t config_count)
{
	uint32_t unreachable = 0, hosts = 0;

	for (size_t i = 0; i < facts->count; i++) {
		unreachable |= facts->member[i].unreachable;
		for (size_t k = 0; k < config_count; k++) {
			for_each_disk (dm, config[k]) {
				hosts |= partition_has_disk(facts, 1u << i, dm) ? 1u << i : 0;
			}
		}
	}
	return hosts & unreachable;
}

/* Each member proposes to give up the hosts that it cannot reach. */
struct partition partition_choose(const struct partition_facts *facts,
				  const Vx__Config *const *config, size_t config_count,
				  struct partition before)
{
	const uint32_t hosts = hosts_in_question(facts, config, config_count);
	size_t best_rank[RANK_COUNT] = { 0 };
	struct partition best = { 0 };

	for (size_t i = 0; hosts != 0 && i < facts->count + (before.members != 0); i++) {
		const struct partition partition = partition_without(
			facts, i < facts->count ? facts->member[i].unreachable : before.lost_hosts,
			hosts);
		size_t rank[RANK_COUNT] = { 0 };

		partition_rank(facts, partition, config, config_count, rank);
		rank[RANK_BEFORE] = before.members != 0 &&
				    partition.lost_hosts == before.lost_hosts &&
				    !LIFE_MUTANT(T35_STAY);
		if (rank[RANK_GROUPS] > 0 && rank_is_better(rank, best_rank)) {
			best = partition;
			memcpy(best_rank, rank, sizeof(rank));
		}
	}
	return best;
}

const Vx__Dm *partition_find_need(const struct partition_facts *facts, struct partition partition,
				  size_t member, const Vx__Config *config)
{
	const uint32_t lacking = facts->member[member].unreachable & ~partition.lost_hosts;
	struct availability *availability = partition_availability(facts, partition, config);
	const Vx__Dm *need = NULL;

	for (size_t i = 0; availability != NULL && need == NULL && i < config->n_sd; i++) {
		const Vx__Dm *dm = subdisk_disk(config, config->sd[i]);
		const Vx__Plex *plex = subdisk_plex(config, config->sd[i]);
		const Vx__Vol *vol = plex != NULL ? plex_volume(config, plex) : NULL;

		if (dm != NULL && vol != NULL && plex_is_enabled(plex) &&
		    partition_has_disk(facts, lacking, dm)) {
			const size_t top =
				record_index(config, RECORD_VOL, vol->upper_rid ?: vol->rid);

			need = config->vol[top]->store == NULL &&
					       availability[top].condition == VOLUME_READABLE
				       ? dm
				       : NULL;
		}
	}
	free(availability);
	return need;
}
