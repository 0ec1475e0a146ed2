// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The leases of this host on the disks of a group.
 *
 *     IDLE -> (WATCHING -> IDLE ->) BIDDING -> HELD
 */
#include "vxconfigd/group/group_lease.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/errors.h"
#include "base/log.h"
#include "base/model/records.h"
#include "base/mutant.h"
#include "base/proto.h"
#include "base/timeouts.h"
#include "vxconfigd/disk/disk_watch.h"
#include "vxconfigd/group/group.h"

/* An import adds members and an outcome to the checkpoint, which must still fit. */
#define CHECKPOINT_SLACK_BYTES (UINT64_C(4) * VX_BLOCK)

enum lease_stage { STAGE_IDLE, STAGE_WATCHING, STAGE_BIDDING, STAGE_HELD };

struct group_lease {
	LIST_ENTRY(group_lease) link;
	struct configd *configd; /* the private one, if the daemon has both */
	char dgid[DISK_ID_SIZE];
	enum lease_stage stage;
	unsigned int users;
	void (*ready)(void *ctx);
	void *ready_ctx;

	enum owner_watch watch;
	enum owner_leases leases_before; /* as they were before this host's bid */
	int bid_error;

	struct lease_claim claim;
	bool has_no_room; /* the configuration of an older release fills the lease blocks */
	Vx__IodLease *sent;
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

static struct group_lease *lease_find(const struct configd *configd, const char *dgid)
{
	struct group_lease *lease =
		configd->group_leases != NULL ? LIST_FIRST(&configd->group_leases->list) : NULL;

	while (lease != NULL && strcmp(lease->dgid, dgid) != 0) {
		lease = LIST_NEXT(lease, link);
	}
	return lease;
}

static struct group_lease *lease_get(struct configd *configd, const char *dgid)
{
	struct group_lease *lease = lease_find(configd, dgid);

	if (lease == NULL) {
		lease = record_alloc(1, sizeof(*lease));
		lease->configd = configd->is_private ? configd : configd->sibling;
		lease->claim = configd->group_leases->no_claim;
		snprintf(lease->dgid, sizeof(lease->dgid), "%s", dgid);
		LIST_INSERT_HEAD(&configd->group_leases->list, lease, link);
	}
	return lease;
}

/* ---- messages to vxiod ---- */

static void lease_on_reply(void *ctx, int error, const char *reason, const Vx__Ipc *answer)
{
	(void)ctx, (void)answer;
	if (error != 0 && error != -VX_E_NODAEMON) {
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
	lease_send(configd, &request, lease_on_reply, NULL);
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
static Vx__IodLease *request_make(const struct group_lease *lease, const Vx__Config *config)
{
	const struct disk_set *disks = lease->configd->disks;
	Vx__IodLease *request = PROTO_NEW(vx__iod_lease, Vx__IodLease);

	proto_string_set(&request->dgid, lease->dgid);
	proto_string_set(&request->host, lease->configd->host);
	request->holder = lease->claim.holder;
	request->generation = lease->claim.generation;
	if (config != NULL) {
		for_each_disk (dm, config) {
			request_add_disk(request, dm->diskid, disk_by_id(disks, dm->diskid),
					 dm->nconfig);
		}
		return request;
	}
	for (size_t i = 0; i < disk_count(disks); i++) {
		const struct disk *device = disk_at(disks, i);

		if (disk_is_of_group(device, lease->dgid)) {
			request_add_disk(request, device->label.diskid, device, false);
		}
	}
	return request;
}

static void lease_send_disks(struct group_lease *lease, const Vx__Config *config)
{
	Vx__IodLease *request = request_make(lease, config);

	if (!lease->has_no_room && (lease->sent == NULL || !proto_equal(request, lease->sent))) {
		lease_send(lease->configd, request, lease_on_reply, NULL);
	}
	proto_free(lease->sent);
	lease->sent = request;
}

static void lease_give_up(struct group_lease *lease)
{
	if (lease->claim.generation != 0 && iod_connection(lease->configd->iod) != 0) {
		lease_release(lease->configd, lease->dgid);
	}
	proto_free(lease->sent);
	lease->sent = NULL;
	lease->claim.generation = 0;
	lease->stage = STAGE_IDLE;
	lease->watch = WATCH_NOT_DONE;
}

/* ---- lifetime ---- */

bool group_lease_is_busy(const struct configd *configd, const char *dgid)
{
	const struct group_lease *lease = lease_find(configd, dgid);

	return lease != NULL && (lease->stage == STAGE_WATCHING || lease->stage == STAGE_BIDDING);
}

bool group_lease_is_held(const struct configd *configd, const char *dgid)
{
	const struct group_lease *lease = lease_find(configd, dgid);

	return lease != NULL && lease->stage == STAGE_HELD;
}

void group_lease_drop_unused(struct configd *configd, const char *dgid)
{
	struct group_lease *lease = lease_find(configd, dgid);

	if (lease == NULL || lease->users > 0 || group_lease_is_busy(configd, dgid) ||
	    group_find(lease->configd, dgid) != NULL) {
		return;
	}
	lease_give_up(lease);
	LIST_REMOVE(lease, link);
	free(lease);
}

void group_lease_use(struct configd *configd, const char *dgid)
{
	lease_get(configd, dgid)->users++;
}

void group_lease_unuse(struct configd *configd, const char *dgid)
{
	lease_get(configd, dgid)->users--;
	group_lease_drop_unused(configd, dgid);
}

void group_leases_reset(struct configd *configd, const Vx__CfgState *notes)
{
	uint64_t connection = iod_connection(configd->iod);

	if (connection != 0 && connection == configd->group_leases->connection) {
		return;
	}
	configd->group_leases->connection = connection;
	for (struct group_lease *lease = LIST_FIRST(&configd->group_leases->list); lease != NULL;
	     lease = LIST_NEXT(lease, link)) {
		if (lease->stage == STAGE_HELD) {
			lease_give_up(lease);
		}
	}
	if (connection != 0) {
		/* A killed vxconfigd may have been importing a group. */
		lease_release(configd, "");
	}
	for (size_t i = 0; notes != NULL && i < notes->n_group; i++) {
		if (notes->group[i]->lease_generation != 0) {
			struct group_lease *lease = lease_get(configd, notes->group[i]->dgid);

			lease->claim.generation = notes->group[i]->lease_generation;
			lease->stage = STAGE_HELD;
			lease->watch = WATCH_SILENT;
			lease_send_disks(lease, NULL);
		}
	}
}

/* ---- acquiring the leases ---- */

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
	const struct group_lease *lease = lease_find(configd, dgid);

	if (lease != NULL && lease->claim.generation != 0) {
		return lease->leases_before;
	}
	if (disk_find_occupant(configd->disks, dgid, configd->group_leases->identity.holder) !=
	    NULL) {
		return LEASES_OCCUPIED;
	}
	return generation_highest(configd->disks, dgid) != 0 ? LEASES_FREE : LEASES_NONE;
}

void group_lease_check_owner(struct configd *configd, const char *dgid,
			     const struct copies_found *found, const struct owner_intent *intent,
			     bool clones, struct owner_decision *out_decision)
{
	const struct group_lease *lease = lease_find(configd, dgid);
	const struct disk_label **labels =
		record_alloc(disk_count(configd->disks) + 1, sizeof(const struct disk_label *));
	struct owner_facts facts = {
		.intent = *intent,
		.host = configd->host,
		.host_id = configd->group_leases->identity.id,
		.cluster = configd->is_private ? NULL : configd->cluster.cluster,
		.dg = found != NULL && found->config != NULL ? found->config->dg : NULL,
		.is_in_use = found != NULL && found->durable_count > 0,
		.label = labels,
		.leases = leases_found(configd, dgid),
		.watch = lease != NULL ? lease->watch : WATCH_NOT_DONE,
	};

	for (size_t i = 0; i < disk_count(configd->disks); i++) {
		const struct disk *disk = disk_at(configd->disks, i);

		if (!disk->duplicate && disk->error == (clones ? -VX_E_COPY : 0) &&
		    strcmp(disk->read_label.dgid, dgid) == 0) {
			labels[facts.label_count++] = &disk->read_label;
		}
	}
	owner_decide(&facts, out_decision);
	free((void *)labels);
}

void group_lease_when_ready(struct configd *configd, const char *dgid, void (*done)(void *ctx),
			    void *ctx)
{
	struct group_lease *lease = lease_get(configd, dgid);

	lease->ready = done;
	lease->ready_ctx = ctx;
}

static void lease_resume(struct group_lease *lease)
{
	struct configd *configd = lease->configd;
	void (*ready)(void *ctx) = lease->ready;
	void *ctx = lease->ready_ctx;

	lease->ready = NULL;
	group_lease_drop_unused(configd, lease->dgid);
	configd->ops->txn_idle(configd);
	configd->ops->txn_idle(configd->sibling);
	if (ready != NULL) {
		ready(ctx);
	}
}

static void lease_on_watched(void *ctx, bool is_alive)
{
	struct group_lease *lease = ctx;

	lease->stage = STAGE_IDLE;
	lease->watch = is_alive ? WATCH_ALIVE : WATCH_SILENT;
	lease_resume(lease);
}

static void lease_on_bid(void *ctx, int error, const char *reason, const Vx__Ipc *answer)
{
	struct group_lease *lease = ctx;

	(void)reason, (void)answer;
	lease->bid_error = error;
	lease->stage = STAGE_HELD;
	if (lease->bid_error != 0) {
		lease_give_up(lease);
	}
	lease_resume(lease);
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

static void lease_claim_next(struct group_lease *lease, const Vx__Config *config)
{
	struct configd *configd = lease->configd;

	lease->leases_before = leases_found(configd, lease->dgid);
	lease->claim.generation = generation_highest(configd->disks, lease->dgid) + 1;
	lease->has_no_room = !config_leaves_room(configd->disks, config);
	lease->stage = STAGE_HELD;
}

/* A bid needs a majority of the disks with copies, so two hosts compete for at least one disk. */
static void lease_bid(struct group_lease *lease, const Vx__Config *config, bool is_forced)
{
	Vx__IodLease *request = request_make(lease, config);
	uint32_t copies = 0;

	for (size_t i = 0; i < config->n_dm; i++) {
		copies += config->dm[i]->nconfig;
		/* A forced import may have to move the copies (D48). */
		request->disk[i]->has_copy |= is_forced;
	}
	request->needed = is_forced ? 1 : copies / 2 + 1;
	lease->stage = STAGE_BIDDING;
	lease_send(lease->configd, request, lease_on_bid, lease);
	proto_free(request);
}

bool group_lease_watch(struct configd *configd, const struct copies_found *found,
		       const struct owner_intent *intent)
{
	const Vx__Dg *dg = found->config->dg;
	struct group_lease *lease = lease_get(configd, dg->dgid);
	struct owner_decision decision;

	group_lease_check_owner(configd, dg->dgid, found, intent, false, &decision);
	if (decision.verdict == OWNER_MUST_WATCH && !group_lease_is_busy(configd, dg->dgid)) {
		log_info("dg=%s this host watches whether the former owner is alive", dg->name);
		lease_give_up(lease);
		lease->stage = STAGE_WATCHING;
		disk_watch(configd->disks, dg->dgid, lease->claim.holder, lease_on_watched, lease);
	}
	return group_lease_is_busy(configd, dg->dgid);
}

int group_lease_acquire(struct configd *configd, const struct copies_found *found,
			const struct owner_intent *intent, struct owner_decision *out_decision)
{
	const Vx__Dg *dg = found->config->dg;
	struct group_lease *lease = lease_get(configd, dg->dgid);
	int bid_error = lease->bid_error;

	*out_decision = (struct owner_decision){ .verdict = OWNER_MAY_TAKE };
	lease->bid_error = 0;
	if (bid_error != 0 || group_lease_watch(configd, found, intent)) {
		return bid_error != 0 ? bid_error : -VX_E_AGAIN;
	}
	group_lease_check_owner(configd, dg->dgid, found, intent, false, out_decision);
	if (out_decision->verdict != OWNER_MAY_TAKE) {
		return -VX_E_OWNER;
	}
	if (lease->stage == STAGE_HELD) {
		return 0;
	}
	lease_claim_next(lease, found->config);
	if (lease->has_no_room) {
		return 0;
	}
	if (lease->leases_before == LEASES_OCCUPIED) {
		log_notice("dg=%s this host takes the leases, and waits until their former holder "
			   "must have stopped",
			   dg->name);
	}
	lease_bid(lease, found->config, found->error != 0 || intent->is_forced);
	return -VX_E_AGAIN;
}

/* ---- while a private group is imported ---- */

const struct lease_claim *group_lease_claim(const struct configd *configd, const char *dgid)
{
	const struct group_lease *lease = lease_find(configd, dgid);

	if (!configd->is_private || (lease != NULL && lease->has_no_room) ||
	    LIFE_MUTANT(D44_GUARD)) {
		return NULL;
	}
	return lease != NULL ? &lease->claim : &configd->group_leases->no_claim;
}

void group_lease_set_disks(struct configd *configd, const Vx__Config *config)
{
	if (!configd->is_private) {
		return;
	}

	struct group_lease *lease = lease_get(configd, config->dg->dgid);

	if (lease->stage == STAGE_IDLE) { /* A new group has had no former owner. */
		lease_claim_next(lease, config);
	}
	lease_send_disks(lease, config);
}

bool group_lease_has_lost(const struct configd *configd, const struct disk *disk)
{
	const struct group_lease *lease = lease_find(configd, disk->read_label.dgid);

	return lease != NULL && lease->stage == STAGE_HELD &&
	       lease_is_superseded(&disk->lease, lease->claim);
}

void group_lease_note_loss(struct configd *configd, const char *dgid)
{
	struct group_lease *lease = lease_find(configd, dgid);

	if (lease != NULL && lease->stage == STAGE_HELD) {
		lease->has_lost = true;
	}
}

void group_lease_release_if_lost(struct configd *configd, const Vx__Config *config)
{
	for_each_disk (dm, config) {
		const struct disk *disk = disk_by_id(configd->disks, dm->diskid);

		if (disk != NULL && group_lease_has_lost(configd, disk)) {
			lease_give_up(lease_find(configd, config->dg->dgid));
			return;
		}
	}
}

/* The other host must have stopped renewing, and this host must still have most of the copies. */
void group_lease_regain(struct configd *configd, const Vx__Config *config)
{
	struct group_lease *lease = lease_find(configd, config->dg->dgid);
	uint64_t rival_counts = 1;
	int lead = 0;

	if (lease == NULL || lease->stage != STAGE_HELD) {
		return;
	}
	for_each_disk (dm, config) {
		const struct disk *disk = disk_by_id(configd->disks, dm->diskid);
		bool is_lost = disk != NULL && group_lease_has_lost(configd, disk);

		lease->has_lost |= is_lost;
		rival_counts += is_lost ? lease_newest(&disk->lease)->count : 0;
		if (dm->nconfig) {
			lead += disk != NULL && !is_lost ? 1 : -1;
		}
	}
	if (!lease->has_lost || lead <= 0 || rival_counts != lease->rival_counts) {
		lease->rival_counts = lease->has_lost ? rival_counts : 0;
		lease->rival_seen_ms = clock_ms();
	} else if (clock_ms() - lease->rival_seen_ms >= VX_LEASE_WAIT_MS) {
		log_notice("dg=%s this host bids again for the leases that it has lost",
			   config->dg->name);
		lease->has_lost = false;
		lease->claim.generation = generation_highest(configd->disks, lease->dgid) + 1;
		group_notes_save(configd);
	}
	lease_send_disks(lease, config);
}
