// SPDX-License-Identifier: GPL-2.0-or-later
/* What is possible in the simulated world. */
#include "tests/lifesim/truth.h"

#include "base/model/plex.h"
#include "tests/lifesim/cluster.h"
#include "tests/lifesim/copies.h"
#include "tests/lifesim/faults.h"
#include "tests/lifesim/network.h"
#include "tests/lifesim/san.h"

static bool daemon_hangs(const struct host *host, const char *name)
{
	const struct process *process = process_find(host, name);

	return process != NULL && process->hangs_since_us != 0;
}

bool truth_host_can_run(const struct host *host)
{
	return host->up && !host->is_paused && (!host->stays_out || host->is_starting) &&
	       !corosync_is_isolated(host) && corosync_has_quorum(host, 0) &&
	       !daemon_hangs(host, "vxiod") && !daemon_hangs(host, "vxclustd");
}

static unsigned int disks_readable(const struct host *host)
{
	unsigned int disks = 0;

	for (unsigned int i = 0; i < san.disk_count && truth_host_can_run(host); i++) {
		const struct san_disk *disk = &san.disk[i];
		const struct host *server = disk->host ?: host;

		if (truth_host_can_run(server) && san_is_reachable(disk, server) &&
		    (server == host || network_connects(host, server)) &&
		    disk->path[server->index].hangs == 0) {
			disks |= 1u << i;
		}
	}
	return disks;
}

unsigned int truth_disks_readable(void)
{
	unsigned int disks = 0;

	for (unsigned int i = 0; i < world.host_count; i++) {
		disks |= disks_readable(&world.host[i]);
	}
	return disks;
}

unsigned int truth_disks_of(const struct host *host)
{
	unsigned int disks = disks_readable(host);

	for (unsigned int i = 0; i < san.disk_count; i++) {
		if (san.disk[i].refuses_writes > 0 || san.disk[i].refuses_new_blocks > 0) {
			disks &= ~(1u << i);
		}
	}
	return disks;
}

unsigned int truth_disks_in_reach(void)
{
	unsigned int disks = 0;

	for (unsigned int i = 0; i < world.host_count; i++) {
		disks |= truth_disks_of(&world.host[i]);
	}
	return disks;
}

unsigned int truth_disks_alive(void)
{
	unsigned int disks = 0;

	for (unsigned int i = 0; i < san.disk_count; i++) {
		const struct host *host = san.disk[i].host;

		disks |= san.disk[i].dead || (host != NULL && host->is_removed) ? 0 : 1u << i;
	}
	return disks;
}

/* Nobody can know that a mirror which was away, or is being copied, happens to have all writes. */
static bool plex_is_known_complete(const struct model_volume *volume, const Vx__Plex *plex)
{
	if (plex->vol_rid != volume->vol->rid || copies_plex_disks(volume->records, plex) == 0) {
		return false;
	}
	return (plex_has_all_writes(volume->vol, plex) ||
		(plex_awaits_repair(plex) &&
		 plex_content(volume->vol, plex) != PLEX_HOLDS_MIXTURE &&
		 (copies_plex_disks(volume->records, plex) & faults_disks_since(UINT32_MAX, 0)) ==
			 0)) &&
	       copies_plex_is_complete(volume, plex);
}

unsigned int truth_copies(const struct model_volume *volume, unsigned int disks)
{
	const Vx__Config *config = volume->records;
	unsigned int count = 0;

	for (size_t i = 0; i < config->n_plex; i++) {
		count += (copies_plex_disks(config, config->plex[i]) & ~disks) == 0 &&
			 plex_is_known_complete(volume, config->plex[i]);
	}
	return count;
}

unsigned int truth_disks_with_data(const struct model_volume *volume)
{
	const Vx__Config *config = volume->records;
	unsigned int disks = 0;

	for (size_t i = 0; i < config->n_plex; i++) {
		if (plex_is_known_complete(volume, config->plex[i])) {
			disks |= copies_plex_disks(config, config->plex[i]);
		}
	}
	return disks;
}

int truth_share_of_copies(unsigned int disks)
{
	int share = 0;

	for (size_t i = 0; i < model.config->n_dm; i++) {
		const Vx__Dm *dm = model.config->dm[i];
		const struct san_disk *disk = san_disk_with_id(dm->diskid);

		if (dm->nconfig && !dm->removed) {
			share += disk != NULL && (disks >> (disk - san.disk) & 1) != 0 ? 1 : -1;
		}
	}
	return (share > 0) - (share < 0);
}
