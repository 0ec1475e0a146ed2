// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * This host's tenure of a disk group.
 *
 *     IDLE -> (WATCHING -> IDLE ->) BIDDING -> HELD
 */
#include "vxconfigd/group/group_lease.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/errors.h"
#include "base/log.h"
#include "base/model/volume.h"
#include "base/mutant.h"
#include "base/proto.h"
#include "base/timeouts.h"
#include "vxconfigd/disk/disk_watch.h"
#include "vxconfigd/group/group.h"

/* An import adds members and an outcome to the checkpoint, which must still fit. */
#define CHECKPOINT_SLACK_BYTES (UINT64_C(4) * VX_BLOCK)

enum group_lease_stage {
	GROUP_LEASE_IDLE,
	GROUP_LEASE_WATCHING,
	GROUP_LEASE_BIDDING,
	GROUP_LEASE_HELD
};

struct group_lease {
	LIST_ENTRY(group_lease) link;
	struct configd *configd; /* the private one, if the daemon has both */
	char dgid[DISK_ID_SIZE];
	enum group_lease_stage stage;
	unsigned int users;
	void (*ready)(void *ctx);
	void *ready_ctx;

	enum owner_watch watch;
	enum owner_leases leases_before; /* as they were before this host's bid */
	int bid_error;

	struct lease_claim claim;
	bool has_no_room; /* the configuration of an older release fills the lease blocks */
	Vx__IodLease *told;
	bool has_lost;
	uint64_t rival_counts, rival_seen_ms;
};

struct group_leases *group_leases_create(void)
{
	struct group_leases *all = record_alloc(1, sizeof(*all));

	host_identity_load(&all->identity);
	all->no_claim.holder = all->identity.holder;
	return all;
}

static struct group_lease *group_lease_find(const struct configd *configd, const char *dgid)
{
	struct group_lease *group_lease =
		configd->group_leases != NULL ? LIST_FIRST(&configd->group_leases->list) : NULL;

	while (group_lease != NULL && strcmp(group_lease->dgid, dgid) != 0) {
		group_lease = LIST_NEXT(group_lease, link);
	}
	return group_lease;
}

static struct group_lease *group_lease_get(struct configd *configd, const char *dgid)
{
	struct group_lease *group_lease = group_lease_find(configd, dgid);

	if (group_lease == NULL) {
		group_lease = record_alloc(1, sizeof(*group_lease));
		group_lease->configd = configd->is_private ? configd : configd->sibling;
		group_lease->claim = configd->group_leases->no_claim;
		snprintf(group_lease->dgid, sizeof(group_lease->dgid), "%s", dgid);
		LIST_INSERT_HEAD(&configd->group_leases->list, group_lease, link);
	}
	return group_lease;
}

/* ---- telling vxiod ---- */

/* A vxiod of an older release knows no leases, and protects the group as that release did. */
static void lease_on_told(void *ctx, int error, const char *reason, const Vx__Ipc *answer)
{
	(void)ctx, (void)answer;
	if (error != 0 && error != -VX_E_PROTO && error != -VX_E_NODAEMON) {
		log_warning("vxiod does not keep the leases: %s", reason);
	}
}

static void lease_send(const struct configd *configd, Vx__IodLease *request, iod_done *done,
		       void *ctx)
{
	Vx__Ipc msg = VX__IPC__INIT;

	msg.body_case = VX__IPC__BODY_IOD_LEASE;
	msg.iod_lease = request;
	iod_call(configd->iod, &msg, done, ctx);
}

static void lease_release(const struct configd *configd, const char *dgid)
{
	Vx__IodLease request = VX__IOD_LEASE__INIT;

	request.dgid = (char *)dgid;
	lease_send(configd, &request, lease_on_told, NULL);
}

static void request_add_disk(Vx__IodLease *request, const char *diskid, const struct disk *device,
			     bool has_copy)
{
	Vx__LeaseDisk *disk = PROTO_NEW(vx__lease_disk, Vx__LeaseDisk);

	proto_string_set(&disk->diskid, diskid);
	disk->has_copy = has_copy;
	if (device != NULL && device->target != NULL && disk_is_of_group(device, request->dgid)) {
		disk->path = PROTO_NEW(vx__disk_path, Vx__DiskPath);
		proto_string_set(&disk->path->path, device->target);
		proto_string_set(&disk->path->udid, device->udid);
		disk->offset = (uint64_t)disk_label_lease_block(&device->label.layout) * VX_BLOCK;
	}
	PROTO_ADD(request->disk, request->n_disk, disk);
}

/* Without a configuration the labels name the disks. */
static Vx__IodLease *request_make(const struct group_lease *group_lease, const Vx__Config *config)
{
	const struct disk_set *disks = group_lease->configd->disks;
	Vx__IodLease *request = PROTO_NEW(vx__iod_lease, Vx__IodLease);

	proto_string_set(&request->dgid, group_lease->dgid);
	proto_string_set(&request->host, group_lease->configd->host);
	request->holder = group_lease->claim.holder;
	request->generation = group_lease->claim.generation;
	if (config != NULL) {
		for_each_disk (dm, config) {
			request_add_disk(request, dm->diskid, disk_by_id(disks, dm->diskid),
					 dm->nconfig);
		}
		return request;
	}
	for (size_t i = 0; i < disk_count(disks); i++) {
		const struct disk *device = disk_at(disks, i);

		if (disk_is_of_group(device, group_lease->dgid)) {
			request_add_disk(request, device->label.diskid, device, false);
		}
	}
	return request;
}

static void group_lease_tell(struct group_lease *group_lease, const Vx__Config *config)
{
	Vx__IodLease *request = request_make(group_lease, config);

	if (!group_lease->has_no_room &&
	    (group_lease->told == NULL || !proto_equal(request, group_lease->told))) {
		lease_send(group_lease->configd, request, lease_on_told, NULL);
	}
	proto_free(group_lease->told);
	group_lease->told = request;
}

static void group_lease_give_up(struct group_lease *group_lease)
{
	if (group_lease->claim.generation != 0 && iod_connection(group_lease->configd->iod) != 0) {
		lease_release(group_lease->configd, group_lease->dgid);
	}
	proto_free(group_lease->told);
	group_lease->told = NULL;
	group_lease->claim.generation = 0;
	group_lease->stage = GROUP_LEASE_IDLE;
	group_lease->watch = WATCH_NOT_DONE;
}

/* ---- its life ---- */

bool group_lease_is_busy(const struct configd *configd, const char *dgid)
{
	const struct group_lease *group_lease = group_lease_find(configd, dgid);

	return group_lease != NULL && (group_lease->stage == GROUP_LEASE_WATCHING ||
				       group_lease->stage == GROUP_LEASE_BIDDING);
}

bool group_lease_is_held(const struct configd *configd, const char *dgid)
{
	const struct group_lease *group_lease = group_lease_find(configd, dgid);

	return group_lease != NULL && group_lease->stage == GROUP_LEASE_HELD;
}

void group_lease_review(struct configd *configd, const char *dgid)
{
	struct group_lease *group_lease = group_lease_find(configd, dgid);

	if (group_lease == NULL || group_lease->users > 0 || group_lease_is_busy(configd, dgid) ||
	    group_find(group_lease->configd, dgid) != NULL) {
		return;
	}
	group_lease_give_up(group_lease);
	LIST_REMOVE(group_lease, link);
	free(group_lease);
}

void group_lease_use(struct configd *configd, const char *dgid)
{
	group_lease_get(configd, dgid)->users++;
}

void group_lease_unuse(struct configd *configd, const char *dgid)
{
	group_lease_get(configd, dgid)->users--;
	group_lease_review(configd, dgid);
}

void group_leases_reset(struct configd *configd, const Vx__CfgState *notes)
{
	uint64_t connection = iod_connection(configd->iod);

	if (connection != 0 && connection == configd->group_leases->connection) {
		return;
	}
	configd->group_leases->connection = connection;
	for (struct group_lease *group_lease = LIST_FIRST(&configd->group_leases->list);
	     group_lease != NULL; group_lease = LIST_NEXT(group_lease, link)) {
		if (group_lease->stage == GROUP_LEASE_HELD) {
			group_lease_give_up(group_lease);
		}
	}
	if (connection != 0) {
		lease_release(configd,
			      ""); /* A killed vxconfigd may have been importing a group. */
	}
	for (size_t i = 0; notes != NULL && i < notes->n_group; i++) {
		if (notes->group[i]->lease_generation != 0) {
			struct group_lease *group_lease =
				group_lease_get(configd, notes->group[i]->dgid);

			group_lease->claim.generation = notes->group[i]->lease_generation;
			group_lease->stage = GROUP_LEASE_HELD;
			group_lease->watch = WATCH_SILENT;
			group_lease_tell(group_lease, NULL);
		}
	}
}

/* ---- the way in ---- */

static uint64_t generation_highest(const struct disk_set *disks, const char *dgid)
{
	uint64_t highest = 0;

	for (size_t i = 0; i < disk_count(disks); i++) {
		uint64_t generation = lease_newest(&disk_at(disks, i)->lease)->claim.generation;

		if (disk_is_of_group(disk_at(disks, i), dgid) && generation > highest) {
			highest = generation;
		}
	}
	return highest;
}

static enum owner_leases leases_found(const struct configd *configd, const char *dgid)
{
	const struct group_lease *group_lease = group_lease_find(configd, dgid);

	if (group_lease != NULL && group_lease->claim.generation != 0) {
		return group_lease->leases_before;
	}
	if (disk_find_occupant(configd->disks, dgid, configd->group_leases->identity.holder) !=
	    NULL) {
		return LEASES_OCCUPIED;
	}
	return generation_highest(configd->disks, dgid) != 0 ? LEASES_FREE : LEASES_NONE;
}

void group_lease_judge(struct configd *configd, const char *dgid, const struct copies_found *found,
		       const struct owner_wish *wish, bool clones, struct owner_ruling *out_ruling)
{
	const struct group_lease *group_lease = group_lease_find(configd, dgid);
	const struct disk_label **labels =
		record_alloc(disk_count(configd->disks) + 1, sizeof(const struct disk_label *));
	struct owner_facts facts = {
		.wish = *wish,
		.host = configd->host,
		.host_id = configd->group_leases->identity.id,
		.cluster = configd->is_private ? NULL : configd->cluster.cluster,
		.dg = found != NULL && found->config != NULL ? found->config->dg : NULL,
		.is_in_use = found != NULL && found->durable_count > 0,
		.label = labels,
		.leases = leases_found(configd, dgid),
		.watch = group_lease != NULL ? group_lease->watch : WATCH_NOT_DONE,
	};

	for (size_t i = 0; i < disk_count(configd->disks); i++) {
		const struct disk *disk = disk_at(configd->disks, i);

		if (!disk->duplicate && disk->error == (clones ? -VX_E_COPY : 0) &&
		    strcmp(disk->read_label.dgid, dgid) == 0) {
			labels[facts.label_count++] = &disk->read_label;
		}
	}
	owner_decide(&facts, out_ruling);
	free((void *)labels);
}

void group_lease_when_ready(struct configd *configd, const char *dgid, void (*done)(void *ctx),
			    void *ctx)
{
	struct group_lease *group_lease = group_lease_get(configd, dgid);

	group_lease->ready = done;
	group_lease->ready_ctx = ctx;
}

static void group_lease_resume(struct group_lease *group_lease)
{
	struct configd *configd = group_lease->configd;
	void (*ready)(void *ctx) = group_lease->ready;
	void *ctx = group_lease->ready_ctx;

	group_lease->ready = NULL;
	group_lease_review(configd, group_lease->dgid);
	configd->ops->txn_idle(configd);
	configd->ops->txn_idle(configd->sibling);
	if (ready != NULL) {
		ready(ctx);
	}
}

static void group_lease_on_watched(void *ctx, bool is_alive)
{
	struct group_lease *group_lease = ctx;

	group_lease->stage = GROUP_LEASE_IDLE;
	group_lease->watch = is_alive ? WATCH_ALIVE : WATCH_SILENT;
	group_lease_resume(group_lease);
}

static void group_lease_on_bid(void *ctx, int error, const char *reason, const Vx__Ipc *answer)
{
	struct group_lease *group_lease = ctx;

	(void)reason, (void)answer;
	group_lease->bid_error = error != -VX_E_PROTO ? error : 0;
	group_lease->stage = GROUP_LEASE_HELD;
	if (group_lease->bid_error != 0) {
		group_lease_give_up(group_lease);
	}
	group_lease_resume(group_lease);
}

static bool config_leaves_room(const struct disk_set *disks, const Vx__Config *config)
{
	uint64_t needed = vx__config__get_packed_size(config) + CHECKPOINT_SLACK_BYTES;

	for_each_disk (dm, config) {
		const struct disk *disk = disk_by_id(disks, dm->diskid);

		if (disk != NULL && dm->nconfig &&
		    needed > (uint64_t)(disk->label.layout.body_blocks - LEASE_BLOCKS) * VX_BLOCK) {
			log_warning("dg=%s its configuration leaves no room for leases on disk %s: "
				    "only its lock and fencing keep other hosts out",
				    config->dg->name, dm->name);
			return false;
		}
	}
	return true;
}

static void group_lease_claim_next(struct group_lease *group_lease, const Vx__Config *config)
{
	struct configd *configd = group_lease->configd;

	group_lease->leases_before = leases_found(configd, group_lease->dgid);
	group_lease->claim.generation = generation_highest(configd->disks, group_lease->dgid) + 1;
	group_lease->has_no_room = !config_leaves_room(configd->disks, config);
	group_lease->stage = GROUP_LEASE_HELD;
}

/* Any two hosts that get a majority of the copies have competed for one disk. */
static void group_lease_bid(struct group_lease *group_lease, const Vx__Config *config,
			    bool is_forced)
{
	Vx__IodLease *request = request_make(group_lease, config);
	uint32_t copies = 0;

	for (size_t i = 0; i < config->n_dm; i++) {
		copies += config->dm[i]->nconfig;
		request->disk[i]->has_copy |=
			is_forced; /* The import may have to move the copies (D48). */
	}
	request->needed = is_forced ? 1 : copies / 2 + 1;
	group_lease->stage = GROUP_LEASE_BIDDING;
	lease_send(group_lease->configd, request, group_lease_on_bid, group_lease);
	proto_free(request);
}

bool group_lease_watch(struct configd *configd, const struct copies_found *found,
		       const struct owner_wish *wish)
{
	const Vx__Dg *dg = found->config->dg;
	struct group_lease *group_lease = group_lease_get(configd, dg->dgid);
	struct owner_ruling ruling;

	group_lease_judge(configd, dg->dgid, found, wish, false, &ruling);
	if (ruling.verdict == OWNER_MUST_WATCH && !group_lease_is_busy(configd, dg->dgid)) {
		log_info("dg=%s this host watches whether the former owner is alive", dg->name);
		group_lease_give_up(group_lease);
		group_lease->stage = GROUP_LEASE_WATCHING;
		disk_watch(configd->disks, dg->dgid, group_lease->claim.holder,
			   group_lease_on_watched, group_lease);
	}
	return group_lease_is_busy(configd, dg->dgid);
}

int group_lease_enter(struct configd *configd, const struct copies_found *found,
		      const struct owner_wish *wish, struct owner_ruling *out_ruling)
{
	const Vx__Dg *dg = found->config->dg;
	struct group_lease *group_lease = group_lease_get(configd, dg->dgid);
	int bid_error = group_lease->bid_error;

	*out_ruling = (struct owner_ruling){ .verdict = OWNER_MAY_TAKE };
	group_lease->bid_error = 0;
	if (bid_error != 0 || group_lease_watch(configd, found, wish)) {
		return bid_error != 0 ? bid_error : -VX_E_AGAIN;
	}
	group_lease_judge(configd, dg->dgid, found, wish, false, out_ruling);
	if (out_ruling->verdict != OWNER_MAY_TAKE) {
		return -VX_E_OWNER;
	}
	if (group_lease->stage == GROUP_LEASE_HELD) {
		return 0;
	}
	group_lease_claim_next(group_lease, found->config);
	if (group_lease->has_no_room) {
		return 0;
	}
	if (group_lease->leases_before == LEASES_OCCUPIED) {
		log_notice("dg=%s this host takes the leases, and waits until their former holder "
			   "must have stopped",
			   dg->name);
	}
	group_lease_bid(group_lease, found->config, found->error != 0 || wish->is_forced);
	return -VX_E_AGAIN;
}

/* ---- while a private group is imported ---- */

const struct lease_claim *group_lease_claim(const struct configd *configd, const char *dgid)
{
	const struct group_lease *group_lease = group_lease_find(configd, dgid);

	if (!configd->is_private || (group_lease != NULL && group_lease->has_no_room) ||
	    LIFE_MUTANT(D44_GUARD)) {
		return NULL;
	}
	return group_lease != NULL ? &group_lease->claim : &configd->group_leases->no_claim;
}

void group_lease_follow(struct configd *configd, const Vx__Config *config)
{
	if (!configd->is_private) {
		return;
	}

	struct group_lease *group_lease = group_lease_get(configd, config->dg->dgid);

	if (group_lease->stage == GROUP_LEASE_IDLE) { /* A new group has had no former owner. */
		group_lease_claim_next(group_lease, config);
	}
	group_lease_tell(group_lease, config);
}

bool group_lease_has_lost(const struct configd *configd, const struct disk *disk)
{
	const struct group_lease *group_lease = group_lease_find(configd, disk->read_label.dgid);

	return group_lease != NULL && group_lease->stage == GROUP_LEASE_HELD &&
	       lease_is_superseded(&disk->lease, group_lease->claim);
}

void group_lease_note_loss(struct configd *configd, const char *dgid)
{
	struct group_lease *group_lease = group_lease_find(configd, dgid);

	if (group_lease != NULL && group_lease->stage == GROUP_LEASE_HELD) {
		group_lease->has_lost = true;
	}
}

/* The rival must have fallen silent, and this host must still have most of the copies. */
void group_lease_regain(struct configd *configd, const Vx__Config *config)
{
	struct group_lease *group_lease = group_lease_find(configd, config->dg->dgid);
	uint64_t rival_counts = 1;
	int lead = 0;

	if (group_lease == NULL || group_lease->stage != GROUP_LEASE_HELD) {
		return;
	}
	for_each_disk (dm, config) {
		const struct disk *disk = disk_by_id(configd->disks, dm->diskid);
		bool is_lost = disk != NULL && group_lease_has_lost(configd, disk);

		group_lease->has_lost |= is_lost;
		rival_counts += is_lost ? lease_newest(&disk->lease)->count : 0;
		if (dm->nconfig) {
			lead += disk != NULL && !is_lost ? 1 : -1;
		}
	}
	if (!group_lease->has_lost || lead <= 0 || rival_counts != group_lease->rival_counts) {
		group_lease->rival_counts = group_lease->has_lost ? rival_counts : 0;
		group_lease->rival_seen_ms = clock_ms();
	} else if (clock_ms() - group_lease->rival_seen_ms >= VX_LEASE_WAIT_MS) {
		log_notice("dg=%s this host bids again for the leases that it has lost",
			   config->dg->name);
		group_lease->has_lost = false;
		group_lease->claim.generation =
			generation_highest(configd->disks, group_lease->dgid) + 1;
		group_notes_save(configd);
	}
	group_lease_tell(group_lease, config);
}
