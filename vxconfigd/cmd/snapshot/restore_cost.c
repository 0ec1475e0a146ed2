// SPDX-License-Identifier: GPL-2.0-or-later
/* Whether the caches of an origin's other snapshots have room for its restore. */
#include "vxconfigd/cmd/snapshot/restore_cost.h"

#include <inttypes.h>
#include <sys/param.h>

#include "base/mutant.h"
#include "base/proto.h"
#include "vxconfigd/api/request.h"
#include "vxconfigd/cmd/cli/complain.h"
#include "vxconfigd/metadata/record/record.h"
#include "vxconfigd/metadata/snapshot/instant.h"

/* Counts the regions that the restore makes the snapshot save, or all if that is not known. */
static uint64_t regions_to_save(const struct tool_io *io, const Vx__Request *typed,
				const Vx__Vol *source, const Vx__Vol *snapshot)
{
	const uint32_t regions = cow_regions(MIN(source->len, snapshot->len) * VX_SECTOR);
	struct client client = io->client;
	Vx__Request request = *typed;
	char number[24], *operand[] = { source->name, snapshot->name, number };
	uint64_t count = 0;
	int exit_code = 0;

	client.caller_tells = true;
	request_set_verb(&request, VERB_vxsnap_restorepart);
	request.n_attr = request.n_flag = 0;
	request.operand = operand;
	request.n_operand = VX_COUNT_OF(operand);
	for (uint64_t first = 0; exit_code == 0 && first < regions;
	     first += VX_EXTENT_REGIONS_MAX) {
		Vx__Reply *reply = NULL;

		snprintf(number, sizeof(number), "%" PRIu64, first);
		exit_code = client_call(&client, &request, false, &reply);
		for (size_t i = 0; exit_code == 0 && i < 8 * reply->diff.len && first + i < regions;
		     i++) {
			count += reply->diff.data[i / 8] >> i % 8 & 1;
		}
		proto_free(reply);
	}
	return exit_code == 0 ? count : regions;
}

static uint64_t cache_free_slots(const Vx__GroupInfo *group, const Vx__Vol *cache)
{
	const Vx__Config *config = group->config;
	const size_t mirrors = volume_plexes(config, volume_first_part(config, cache)).data;
	uint64_t room = 0, used = 0;

	for_each_disk (dm, config) {
		room += dm->pub_len;
	}
	for_each_subdisk (sd, config) {
		room -= sd->len;
	}
	for (size_t i = 0; i < group->n_vol; i++) {
		used = group->vol[i]->rid == cache->rid ? MIN(group->vol[i]->cache_used, cache->len)
							: used;
	}
	return cow_slots(cache_limit(cache, room / MAX(mirrors, 1)) * VX_SECTOR) -
	       cow_slots(used * VX_SECTOR);
}

int restore_cost_check(const struct tool_io *io, const Vx__Request *typed,
		       const Vx__GroupInfo *group, const Vx__Vol *source)
{
	const Vx__Config *config = group->config;

	for (size_t i = config->n_vol; i > 0 && !LIFE_MUTANT(V145_COST); i--) {
		const Vx__Vol *vol = config->vol[i - 1];

		if (vol == source || vol->snapshot_of != source->snapshot_of ||
		    !volume_is_cached(vol) || !link_is_valid(config, vol->link)) {
			continue;
		}
		const Vx__Vol *cache = config_vol_rid(config, vol->link->store_rid);
		const uint64_t needed = regions_to_save(io, typed, source, vol),
			       room = cache_free_slots(group, cache);

		if (needed <= room) {
			continue;
		}
		const char *name = cache->store->cache;
		const unsigned long long kib = cow_slot_offset((uint32_t)(needed - room)) / 1024;

		if (!request_flags(typed).force) {
			return complain(io->err, typed->tool, MSG_CACHE_TOO_SMALL, name, vol->name,
					kib, config->dg->name, name, kib);
		}
		fprintf(io->out,
			"warning: the restore may overflow cache %s, and cost snapshot %s\n", name,
			vol->name);
	}
	return 0;
}
