// SPDX-License-Identifier: GPL-2.0-or-later
/* The invariants of ownership (T22, T23, T24, D42 to D44, V96). */
#include "tests/lifesim/owners.h"

#include <string.h>

#include "base/format/disk_lease.h"
#include "base/limits.h"
#include "tests/lifesim/model.h"
#include "tests/lifesim/tally.h"
#include "vxconfigd/format/block_codec.h"
#include "vxconfigd/format/disk_label.h"
#include "vxconfigd/format/heartbeat.h"
#include "vxconfigd/format/history.h"

#define COMMAND_US (150 * SECONDS) /* A command has its effect within this time. */
#define NOTICE_US (200 * MS)	   /* between the read of a lease and the write that it allows */
#define FIRST_COPY_BLOCK 4

/* The host with the highest generation that has kept the lease of a disk. */
struct keeper {
	const struct host *host;
	char dgid[DISK_ID_SIZE];
	uint64_t generation, since_us, renewed_us;
	uint64_t bid_us, bid_generation; /* of another host's first higher bid; 0: there is none */
	unsigned int steady_renewals;
	bool has_released;
};

static struct keeper keepers[DISKS_MAX];
static uint64_t generations[HOSTS_MAX]; /* the last that each host has bid with */

static uint64_t asked_us[HOSTS_MAX]; /* when a command last asked to give the host the group */
static bool is_asked[HOSTS_MAX];     /* ... and it has not taken the group over since */

static const struct host *private_owner;
static bool owner_has_unloaded;
static uint64_t owner_since_us, given_up_us, cleared_us;

void owners_on_command(const struct host *host, const char *line)
{
	if (strstr(line, " import") != NULL || strstr(line, " init data") != NULL ||
	    strstr(line, "vxconfigrestore") != NULL) {
		asked_us[host->index] = world.now_us;
		is_asked[host->index] = true;
	}
	for (unsigned int i = 0; strstr(line, " -h ") != NULL && i < world.host_count; i++) {
		is_asked[i] = true;
	}
	for (unsigned int i = 0; strstr(line, " init data") != NULL && i < san.disk_count; i++) {
		keepers[i].bid_us = 0;
	}
	if (strstr(line, " -C") != NULL) {
		cleared_us = given_up_us = world.now_us;
	} else if (strstr(line, " deport") != NULL || strstr(line, " destroy") != NULL ||
		   strstr(line, " init data") != NULL) {
		given_up_us = world.now_us;
	}
}

static bool transfer_is_excused(void)
{
	return exempts(TWIN, private_owner->had_twin && world.running->host->had_twin);
}

void owners_on_load(const Vx__Config *config)
{
	const struct host *host = config->dg->shared ? NULL : world.running->host;

	owner_has_unloaded = false;
	if (host == private_owner) {
		return;
	}
	evaluates(OWNER, private_owner != NULL);
	if (private_owner != NULL && given_up_us + COMMAND_US < owner_since_us &&
	    !transfer_is_excused()) {
		world_fail(
			"OWNER host %s takes the group from %s, and no command has asked for that",
			world.running->host->node, private_owner->node);
	}
	if (private_owner != NULL && host != NULL && !is_asked[host->index] &&
	    asked_us[host->index] < host->booted_us && !transfer_is_excused()) {
		world_fail("OWNER host %s resumes the group, which %s has had since", host->node,
			   private_owner->node);
	}
	if (host != NULL) {
		is_asked[host->index] = false;
	}
	private_owner = host;
	owner_since_us = world.now_us;
}

bool owners_have_replaced(const struct host *host)
{
	return private_owner != NULL && private_owner != host;
}

/* T28: a node that unloads late must write nothing under the next owner. */
void owners_on_unload(void)
{
	owner_has_unloaded |= world.running->host == private_owner;
}

static void keeper_check_bid(const struct keeper *keeper, const struct host *host,
			     const struct lease_record *record)
{
	if (record->claim.generation > keeper->generation && !keeper->has_released &&
	    keeper->steady_renewals > 10 && world.now_us < keeper->renewed_us + 1100 * MS &&
	    keeper->host == private_owner && !owner_has_unloaded &&
	    (cleared_us == 0 || world.now_us > cleared_us + COMMAND_US)) {
		world_fail("OWNER host %s takes the lease of %s, which is alive, without -C",
			   host->node, keeper->host->node);
	}
}

static void keeper_follow(struct keeper *keeper, const struct host *host,
			  const struct lease_record *record)
{
	bool is_other = keeper->host != NULL && keeper->host != host;

	generations[host->index] = record->claim.generation;
	if (record->phase == LEASE_BID) {
		if (is_other) {
			keeper_check_bid(keeper, host, record);
		}
		if (is_other && keeper->bid_us == 0 &&
		    record->claim.generation > keeper->generation) {
			keeper->bid_us = world.now_us;
			keeper->bid_generation = record->claim.generation;
		}
		return;
	}
	if (is_other && record->claim.generation == keeper->generation) {
		world_fail("OWNER hosts %s and %s have both won a lease", host->node,
			   keeper->host->node);
	}
	if (record->claim.generation < keeper->generation) {
		return;
	}
	if (record->claim.generation > keeper->generation) {
		keeper->since_us = world.now_us;
		keeper->bid_us = 0;
	}
	keeper->steady_renewals = !is_other && world.now_us < keeper->renewed_us + 1100 * MS
					  ? keeper->steady_renewals + 1
					  : 0;
	keeper->host = host;
	keeper->generation = record->claim.generation;
	keeper->renewed_us = world.now_us;
	keeper->has_released = record->phase == LEASE_RELEASED;
}

static bool write_is_of_lease(struct keeper *keeper, const struct host *host,
			      const struct san_io *io)
{
	uint8_t blocks[LEASE_BLOCKS * VX_BLOCK] = { 0 };
	const char *diskid = (const char *)blocks + BLOCK_AT_ID;
	const char *dgid = (const char *)blocks + BLOCK_HEAD_BYTES;
	struct lease_pair pair;

	if (io->data == NULL || io->length != VX_BLOCK || io->offset >= DISK_PUBLIC_OFFSET) {
		return false;
	}
	memcpy(blocks, io->data, VX_BLOCK);
	lease_decode(blocks, diskid, dgid, &pair);
	if (pair.block[0].claim.generation == 0) {
		return false;
	}
	if (strcmp(keeper->dgid, dgid) != 0) {
		*keeper = (struct keeper){ 0 };
		memcpy(keeper->dgid, dgid, sizeof(keeper->dgid));
	}
	keeper_follow(keeper, host, &pair.block[0]);
	return true;
}

bool owners_reach(const struct san_disk *disk)
{
	return private_owner != NULL ? disk != NULL && san_is_reachable(disk, private_owner)
				     : san_is_shared(disk);
}

void owners_on_wipe(const struct san_disk *disk)
{
	keepers[disk - san.disk] = (struct keeper){ 0 };
}

/* The release of a lease may be late, or fail, when its group is destroyed. */
static bool disk_has_left(const struct san_disk *disk, const char *dgid)
{
	struct disk_label label;
	struct disk_label_turn turn;
	char reason[VX_REASON_MAX];

	return disk_label_pick(disk->bytes, &label, &turn, reason) == 0 &&
	       strcmp(label.dgid, dgid) != 0;
}

/* Labels, epoch reservations and heartbeats are written without a lease. */
void owners_on_write(const struct san_disk *disk, const struct host *host, const struct san_io *io,
		     uint64_t issued_us)
{
	struct keeper *keeper = &keepers[disk - san.disk];
	uint64_t block = io->offset / VX_BLOCK;

	if (block == 0 && io->length > VX_BLOCK) { /* vxdisk setup makes another disk of it. */
		owners_on_wipe(disk);
	}
	if (write_is_of_lease(keeper, host, io) || block < FIRST_COPY_BLOCK ||
	    (block >= HEARTBEAT_BLOCK && block < HEARTBEAT_BLOCK + HEARTBEAT_BLOCKS)) {
		return;
	}
	if (keeper->host == host && host == private_owner && !owner_has_unloaded &&
	    !keeper->has_released && keeper->bid_us != 0 &&
	    issued_us > keeper->bid_us + NOTICE_US &&
	    generations[host->index] < keeper->bid_generation && io->offset < DISK_PUBLIC_OFFSET) {
		world_fail("OWNER host %s writes its copy on %s after another host's bid",
			   host->node, disk->name);
	}
	if (keeper->host != NULL && keeper->host != host && !keeper->has_released &&
	    issued_us > keeper->since_us && generations[host->index] < keeper->generation &&
	    ((keeper->host == private_owner && keeper->host->up) || host == private_owner) &&
	    !owner_has_unloaded && !disk_has_left(disk, keeper->dgid)) {
		world_fail("OWNER host %s writes block %llu of %s, whose lease host %s has",
			   host->node, (unsigned long long)block, disk->name, keeper->host->node);
	}
}
