// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * This host's tenure of a disk group.
 *
 *     IDLE -> (WATCHING -> IDLE ->) BIDDING -> HELD
 */
#include "vxconfigd/group/tenure.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/errors.h"
#include "base/log.h"
#include "base/mutant.h"
#include "base/proto.h"
#include "base/timeouts.h"
#include "vxconfigd/disk/disk_watch.h"
#include "vxconfigd/group/group.h"

/* An import adds members and an outcome to the checkpoint, which must still fit. */
#define CHECKPOINT_SLACK_BYTES (UINT64_C(4) * VX_BLOCK)

enum tenure_stage { TENURE_IDLE, TENURE_WATCHING, TENURE_BIDDING, TENURE_HELD };

struct tenure {
	LIST_ENTRY(tenure) link;
	struct configd *configd; /* the private one, if the daemon has both */
	char dgid[DISK_ID_SIZE];
	enum tenure_stage stage;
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

struct tenures *tenures_create(void)
{
	struct tenures *all = record_alloc(1, sizeof(*all));

	host_identity_load(&all->identity);
	all->no_claim.holder = all->identity.holder;
	return all;
}

static struct tenure *tenure_find(const struct configd *configd, const char *dgid)
{
	struct tenure *tenure =
		configd->tenures != NULL ? LIST_FIRST(&configd->tenures->list) : NULL;

	while (tenure != NULL && strcmp(tenure->dgid, dgid) != 0) {
		tenure = LIST_NEXT(tenure, link);
	}
	return tenure;
}

static struct tenure *tenure_get(struct configd *configd, const char *dgid)
{
	struct tenure *tenure = tenure_find(configd, dgid);

	if (tenure == NULL) {
		tenure = record_alloc(1, sizeof(*tenure));
		tenure->configd = configd->is_private ? configd : configd->sibling;
		tenure->claim = configd->tenures->no_claim;
		snprintf(tenure->dgid, sizeof(tenure->dgid), "%s", dgid);
		LIST_INSERT_HEAD(&configd->tenures->list, tenure, link);
	}
	return tenure;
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
static Vx__IodLease *request_make(const struct tenure *tenure, const Vx__Config *config)
{
	const struct disk_set *disks = tenure->configd->disks;
	Vx__IodLease *request = PROTO_NEW(vx__iod_lease, Vx__IodLease);

	proto_string_set(&request->dgid, tenure->dgid);
	proto_string_set(&request->host, tenure->configd->host);
	request->holder = tenure->claim.holder;
	request->generation = tenure->claim.generation;
	for (size_t i = 0; config != NULL && i < config->n_dm; i++) {
		const Vx__Dm *dm = config->dm[i];

		request_add_disk(request, dm->diskid, disk_by_id(disks, dm->diskid), dm->nconfig);
	}
	for (size_t i = 0; config == NULL && i < disk_count(disks); i++) {
		const struct disk *device = disk_at(disks, i);

		if (disk_is_of_group(device, tenure->dgid)) {
			request_add_disk(request, device->label.diskid, device, false);
		}
	}
	return request;
}

static void tenure_tell(struct tenure *tenure, const Vx__Config *config)
{
	Vx__IodLease *request = request_make(tenure, config);

	if (!tenure->has_no_room && (tenure->told == NULL || !proto_equal(request, tenure->told))) {
		lease_send(tenure->configd, request, lease_on_told, NULL);
	}
	proto_free(tenure->told);
	tenure->told = request;
}

static void tenure_give_up(struct tenure *tenure)
{
	if (tenure->claim.generation != 0 && iod_connection(tenure->configd->iod) != 0) {
		lease_release(tenure->configd, tenure->dgid);
	}
	proto_free(tenure->told);
	tenure->told = NULL;
	tenure->claim.generation = 0;
	tenure->stage = TENURE_IDLE;
	tenure->watch = WATCH_NOT_DONE;
}

/* ---- its life ---- */

bool tenure_is_busy(const struct configd *configd, const char *dgid)
{
	const struct tenure *tenure = tenure_find(configd, dgid);

	return tenure != NULL &&
	       (tenure->stage == TENURE_WATCHING || tenure->stage == TENURE_BIDDING);
}

bool tenure_is_held(const struct configd *configd, const char *dgid)
{
	const struct tenure *tenure = tenure_find(configd, dgid);

	return tenure != NULL && tenure->stage == TENURE_HELD;
}

void tenure_review(struct configd *configd, const char *dgid)
{
	struct tenure *tenure = tenure_find(configd, dgid);

	if (tenure == NULL || tenure->users > 0 || tenure_is_busy(configd, dgid) ||
	    group_find(tenure->configd, dgid) != NULL) {
		return;
	}
	tenure_give_up(tenure);
	LIST_REMOVE(tenure, link);
	free(tenure);
}

void tenure_use(struct configd *configd, const char *dgid)
{
	tenure_get(configd, dgid)->users++;
}

void tenure_unuse(struct configd *configd, const char *dgid)
{
	tenure_get(configd, dgid)->users--;
	tenure_review(configd, dgid);
}

void tenures_reset(struct configd *configd, const Vx__CfgState *notes)
{
	uint64_t connection = iod_connection(configd->iod);

	if (connection != 0 && connection == configd->tenures->connection) {
		return;
	}
	configd->tenures->connection = connection;
	for (struct tenure *tenure = LIST_FIRST(&configd->tenures->list); tenure != NULL;
	     tenure = LIST_NEXT(tenure, link)) {
		if (tenure->stage == TENURE_HELD) {
			tenure_give_up(tenure);
		}
	}
	if (connection != 0) {
		lease_release(configd,
			      ""); /* A killed vxconfigd may have been importing a group. */
	}
	for (size_t i = 0; notes != NULL && i < notes->n_group; i++) {
		if (notes->group[i]->lease_generation != 0) {
			struct tenure *tenure = tenure_get(configd, notes->group[i]->dgid);

			tenure->claim.generation = notes->group[i]->lease_generation;
			tenure->stage = TENURE_HELD;
			tenure->watch = WATCH_SILENT;
			tenure_tell(tenure, NULL);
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
	const struct tenure *tenure = tenure_find(configd, dgid);

	if (tenure != NULL && tenure->claim.generation != 0) {
		return tenure->leases_before;
	}
	if (disk_find_occupant(configd->disks, dgid, configd->tenures->identity.holder) != NULL) {
		return LEASES_OCCUPIED;
	}
	return generation_highest(configd->disks, dgid) != 0 ? LEASES_FREE : LEASES_NONE;
}

void tenure_judge(struct configd *configd, const char *dgid, const struct copies_found *found,
		  const struct owner_wish *wish, bool clones, struct owner_ruling *out_ruling)
{
	const struct tenure *tenure = tenure_find(configd, dgid);
	const struct disk_label **labels =
		record_alloc(disk_count(configd->disks) + 1, sizeof(const struct disk_label *));
	struct owner_facts facts = {
		.wish = *wish,
		.host = configd->host,
		.host_id = configd->tenures->identity.id,
		.cluster = configd->is_private ? NULL : configd->cluster.cluster,
		.dg = found != NULL && found->config != NULL ? found->config->dg : NULL,
		.is_in_use = found != NULL && found->durable_count > 0,
		.label = labels,
		.leases = leases_found(configd, dgid),
		.watch = tenure != NULL ? tenure->watch : WATCH_NOT_DONE,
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

void tenure_when_ready(struct configd *configd, const char *dgid, void (*done)(void *ctx),
		       void *ctx)
{
	struct tenure *tenure = tenure_get(configd, dgid);

	tenure->ready = done;
	tenure->ready_ctx = ctx;
}

static void tenure_resume(struct tenure *tenure)
{
	struct configd *configd = tenure->configd;
	void (*ready)(void *ctx) = tenure->ready;
	void *ctx = tenure->ready_ctx;

	tenure->ready = NULL;
	tenure_review(configd, tenure->dgid);
	configd->ops->txn_idle(configd);
	configd->ops->txn_idle(configd->sibling);
	if (ready != NULL) {
		ready(ctx);
	}
}

static void tenure_on_watched(void *ctx, bool is_alive)
{
	struct tenure *tenure = ctx;

	tenure->stage = TENURE_IDLE;
	tenure->watch = is_alive ? WATCH_ALIVE : WATCH_SILENT;
	tenure_resume(tenure);
}

static void tenure_on_bid(void *ctx, int error, const char *reason, const Vx__Ipc *answer)
{
	struct tenure *tenure = ctx;

	(void)reason, (void)answer;
	tenure->bid_error = error != -VX_E_PROTO ? error : 0;
	tenure->stage = TENURE_HELD;
	if (tenure->bid_error != 0) {
		tenure_give_up(tenure);
	}
	tenure_resume(tenure);
}

static bool config_leaves_room(const struct disk_set *disks, const Vx__Config *config)
{
	uint64_t needed = vx__config__get_packed_size(config) + CHECKPOINT_SLACK_BYTES;

	for (size_t i = 0; i < config->n_dm; i++) {
		const struct disk *disk = disk_by_id(disks, config->dm[i]->diskid);

		if (disk != NULL && config->dm[i]->nconfig &&
		    needed > (uint64_t)(disk->label.layout.body_blocks - LEASE_BLOCKS) * VX_BLOCK) {
			log_warning("dg=%s its configuration leaves no room for leases on disk %s: "
				    "only its lock and fencing keep other hosts out",
				    config->dg->name, config->dm[i]->name);
			return false;
		}
	}
	return true;
}

static void tenure_claim_next(struct tenure *tenure, const Vx__Config *config)
{
	struct configd *configd = tenure->configd;

	tenure->leases_before = leases_found(configd, tenure->dgid);
	tenure->claim.generation = generation_highest(configd->disks, tenure->dgid) + 1;
	tenure->has_no_room = !config_leaves_room(configd->disks, config);
	tenure->stage = TENURE_HELD;
}

/* Any two hosts that get a majority of the copies have competed for one disk. */
static void tenure_bid(struct tenure *tenure, const Vx__Config *config, bool is_forced)
{
	Vx__IodLease *request = request_make(tenure, config);
	uint32_t copies = 0;

	for (size_t i = 0; i < config->n_dm; i++) {
		copies += config->dm[i]->nconfig;
		request->disk[i]->has_copy |=
			is_forced; /* The import may have to move the copies (D48). */
	}
	request->needed = is_forced ? 1 : copies / 2 + 1;
	tenure->stage = TENURE_BIDDING;
	lease_send(tenure->configd, request, tenure_on_bid, tenure);
	proto_free(request);
}

bool tenure_watch(struct configd *configd, const struct copies_found *found,
		  const struct owner_wish *wish)
{
	const Vx__Dg *dg = found->config->dg;
	struct tenure *tenure = tenure_get(configd, dg->dgid);
	struct owner_ruling ruling;

	tenure_judge(configd, dg->dgid, found, wish, false, &ruling);
	if (ruling.verdict == OWNER_MUST_WATCH && !tenure_is_busy(configd, dg->dgid)) {
		log_info("dg=%s this host watches whether the former owner is alive", dg->name);
		tenure_give_up(tenure);
		tenure->stage = TENURE_WATCHING;
		disk_watch(configd->disks, dg->dgid, tenure->claim.holder, tenure_on_watched,
			   tenure);
	}
	return tenure_is_busy(configd, dg->dgid);
}

int tenure_enter(struct configd *configd, const struct copies_found *found,
		 const struct owner_wish *wish, struct owner_ruling *out_ruling)
{
	const Vx__Dg *dg = found->config->dg;
	struct tenure *tenure = tenure_get(configd, dg->dgid);
	int bid_error = tenure->bid_error;

	*out_ruling = (struct owner_ruling){ .verdict = OWNER_MAY_TAKE };
	tenure->bid_error = 0;
	if (bid_error != 0 || tenure_watch(configd, found, wish)) {
		return bid_error != 0 ? bid_error : -VX_E_AGAIN;
	}
	tenure_judge(configd, dg->dgid, found, wish, false, out_ruling);
	if (out_ruling->verdict != OWNER_MAY_TAKE) {
		return -VX_E_OWNER;
	}
	if (tenure->stage == TENURE_HELD) {
		return 0;
	}
	tenure_claim_next(tenure, found->config);
	if (tenure->has_no_room) {
		return 0;
	}
	if (tenure->leases_before == LEASES_OCCUPIED) {
		log_notice("dg=%s this host takes the leases, and waits until their former holder "
			   "must have stopped",
			   dg->name);
	}
	tenure_bid(tenure, found->config, found->error != 0 || wish->is_forced);
	return -VX_E_AGAIN;
}

/* ---- while a private group is imported ---- */

const struct lease_claim *tenure_claim(const struct configd *configd, const char *dgid)
{
	const struct tenure *tenure = tenure_find(configd, dgid);

	if (!configd->is_private || (tenure != NULL && tenure->has_no_room) ||
	    LIFE_MUTANT(D44_GUARD)) {
		return NULL;
	}
	return tenure != NULL ? &tenure->claim : &configd->tenures->no_claim;
}

void tenure_follow(struct configd *configd, const Vx__Config *config)
{
	if (!configd->is_private) {
		return;
	}

	struct tenure *tenure = tenure_get(configd, config->dg->dgid);

	if (tenure->stage == TENURE_IDLE) { /* A new group has had no former owner. */
		tenure_claim_next(tenure, config);
	}
	tenure_tell(tenure, config);
}

bool tenure_has_lost(const struct configd *configd, const struct disk *disk)
{
	const struct tenure *tenure = tenure_find(configd, disk->read_label.dgid);

	return tenure != NULL && tenure->stage == TENURE_HELD &&
	       lease_is_superseded(&disk->lease, tenure->claim);
}

void tenure_note_loss(struct configd *configd, const char *dgid)
{
	struct tenure *tenure = tenure_find(configd, dgid);

	if (tenure != NULL && tenure->stage == TENURE_HELD) {
		tenure->has_lost = true;
	}
}

/* The rival must have fallen silent, and this host must still have most of the copies. */
void tenure_regain(struct configd *configd, const Vx__Config *config)
{
	struct tenure *tenure = tenure_find(configd, config->dg->dgid);
	uint64_t rival_counts = 1;
	int lead = 0;

	if (tenure == NULL || tenure->stage != TENURE_HELD) {
		return;
	}
	for (size_t i = 0; i < config->n_dm; i++) {
		const struct disk *disk = disk_by_id(configd->disks, config->dm[i]->diskid);
		bool is_lost = disk != NULL && tenure_has_lost(configd, disk);

		tenure->has_lost |= is_lost;
		rival_counts += is_lost ? lease_newest(&disk->lease)->count : 0;
		if (config->dm[i]->nconfig) {
			lead += disk != NULL && !is_lost ? 1 : -1;
		}
	}
	if (!tenure->has_lost || lead <= 0 || rival_counts != tenure->rival_counts) {
		tenure->rival_counts = tenure->has_lost ? rival_counts : 0;
		tenure->rival_seen_ms = clock_ms();
	} else if (clock_ms() - tenure->rival_seen_ms >= VX_LEASE_WAIT_MS) {
		log_notice("dg=%s this host bids again for the leases that it has lost",
			   config->dg->name);
		tenure->has_lost = false;
		tenure->claim.generation = generation_highest(configd->disks, tenure->dgid) + 1;
		group_notes_save(configd);
	}
	tenure_tell(tenure, config);
}
