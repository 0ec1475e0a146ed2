// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Does the reads and writes that lease_holder.h asks for.
 *
 * The leases have threads of their own, because the jobs of the other workers may be waiting for
 * them. No lease is freed while vxiod runs, because an I/O thread may still look at its gate.
 */
#include "volio/control/disk_leases.h"

#include <errno.h>
#include <stdlib.h>
#include <sys/param.h>
#include <unistd.h>

#include "base/errors.h"
#include "base/log.h"
#include "base/mutant.h"
#include "base/proto.h"
#include "base/timeouts.h"
#include "volio/config/disk_transfer.h"
#include "volio/config/lease_holder.h"
#include "volio/link/control.h"
#include "volio/net/network.h"

/* One read or write, which belongs to the worker thread until it is done. */
struct lease_io {
	struct worker_job job;
	struct lease *lease;
	struct iodisk *disk; /* NULL: it is not open */
	struct iodisk *
		remote; /* of another node, which only the main thread can open; it replaces disk */
	char *path;
	char diskid[LEASE_ID_SIZE], udid[UDID_SIZE];
	uint64_t offset, began_ms;
	uint64_t serial; /* of the lease when the read began */
	int block;	 /* to write; HOLDER_NO_WRITE: both are read */
	int error;
	uint8_t *blocks;
};

struct lease {
	LIST_ENTRY(lease) entry;
	struct disk_leases *all;
	char diskid[LEASE_ID_SIZE], dgid[LEASE_ID_SIZE], udid[UDID_SIZE];
	char *path; /* NULL: this node has never found the disk */
	uint64_t offset;
	bool is_wanted, is_active, has_copy;
	bool is_busy, has_failed;
	uint64_t serial; /* counts the changes that make the I/O under way meaningless */
	uint64_t due_ms;
	struct lease_holder holder;
	struct lease_quorum quorum; /* of its group */
	struct lease_gate gate;
	struct lease_io io;
};

/* A request that waits until the bids for a disk group are decided. */
struct lease_waiter {
	LIST_ENTRY(lease_waiter) entry;
	char dgid[LEASE_ID_SIZE];
	uint64_t client_id, cookie, deadline_ms;
	uint32_t needed;
};

struct disk_leases {
	struct iod *iod;
	struct worker *worker;
	LIST_HEAD(, lease) leases;
	LIST_HEAD(, lease_waiter) waiters;
	struct loop_timer timer;
	struct gather *exit;
	uint64_t exit_deadline_ms;
};

static void leases_run(void *ctx);

static void leases_run_soon(struct disk_leases *all)
{
	loop_timer_set(all->iod->loop, &all->timer, 0, leases_run, all);
}

/* ---- in a worker thread ---- */

static int io_open(struct lease_io *io)
{
	char reason[VX_REASON_MAX];

	if (io->disk != NULL && (io->remote != NULL || strcmp(io->disk->path, io->path) != 0)) {
		iodisk_close(io->disk);
		io->disk = NULL;
	}
	if (io->remote != NULL) {
		io->disk = io->remote;
		io->remote = NULL;
	}

	int error = io->disk == NULL ? iodisk_open(io->diskid, io->path, &io->disk, reason) : 0;

	if (error == 0 && (io->disk == NULL || !iodisk_has_udid(io->disk, io->udid))) {
		return -ENODEV;
	}
	return error;
}

/* A failed write leaves the device open, because udev examines it whenever a writer closes it. */
static void io_run(struct worker_job *job)
{
	struct lease_io *io = (struct lease_io *)job;
	const size_t length = (size_t)LEASE_BLOCKS * VX_BLOCK;

	if (io->block != HOLDER_NO_WRITE) {
		const uint64_t offset = io->offset + (uint64_t)io->block * VX_BLOCK;
		const ssize_t written =
			disk_pwrite(io->disk, io->disk->fd, io->blocks, VX_BLOCK, offset);

		io->error = written == VX_BLOCK ? 0 : -EIO;
		return;
	}
	io->error = io_open(io);
	if (io->error == 0 &&
	    disk_pread(io->disk, io->disk->fd, io->blocks, length, io->offset) != (ssize_t)length) {
		io->error = -EIO;
	}
	if (io->error != 0 && io->disk != NULL) {
		iodisk_close(io->disk);
		io->disk = NULL;
	}
}

static void io_run_close(struct worker_job *job)
{
	struct lease_io *io = (struct lease_io *)job;

	iodisk_close(io->disk);
	io->disk = NULL;
}

/* ---- one lease ---- */

static void lease_publish(struct lease *lease)
{
	bool is_lost = lease->holder.stage == HOLDER_LOST || lease->quorum.is_lost;

	lease->gate.read_until_ms = is_lost ? 0 : lease->holder.read_until_ms;
	lease->gate.write_until_ms = is_lost ? 0 : lease->holder.write_until_ms;
	lease->gate.quorum_until_ms = lease->quorum.until_ms;
	if (is_lost || lease->path == NULL) {
		lease->gate.failed_ms = UINT64_MAX;
	}
}

static bool lease_is_of_group(const struct lease *lease, const char *dgid)
{
	return lease->is_active && strcmp(lease->dgid, dgid) == 0;
}

static void leases_publish_quorum(const struct disk_leases *all, const char *dgid)
{
	const struct lease_holder *copy[VX_DISKS_MAX];
	size_t count = 0;

	for (struct lease *lease = LIST_FIRST(&all->leases); lease != NULL && count < VX_DISKS_MAX;
	     lease = LIST_NEXT(lease, entry)) {
		if (lease->has_copy && lease_is_of_group(lease, dgid) && !LIFE_MUTANT(D43_QUORUM)) {
			copy[count++] = &lease->holder;
		}
	}

	struct lease_quorum quorum = lease_quorum_of(copy, count);

	for (struct lease *lease = LIST_FIRST(&all->leases); lease != NULL;
	     lease = LIST_NEXT(lease, entry)) {
		if (lease_is_of_group(lease, dgid)) {
			lease->quorum = quorum;
			lease_publish(lease);
		}
	}
}

static void lease_submit(struct lease *lease, void (*run)(struct worker_job *job),
			 void (*done)(struct worker_job *job))
{
	lease->is_busy = true;
	lease->io.job = (struct worker_job){ .run = run, .done = done };
	worker_submit(lease->all->worker, lease->diskid, &lease->io.job);
}

static void lease_on_closed(struct worker_job *job)
{
	struct lease *lease = ((struct lease_io *)job)->lease;

	lease->is_busy = false;
	leases_run_soon(lease->all);
}

static void lease_end_cycle(struct lease *lease, int error)
{
	lease->is_busy = false;
	if (lease->io.serial == lease->serial) {
		lease->has_failed = error != 0;
		lease->due_ms = error != 0 ? lease->io.began_ms + VX_LEASE_RENEW_MS
					   : lease_holder_due_ms(&lease->holder);
		lease->gate.failed_ms = error != 0 ? lease->io.began_ms : 0;
		lease_publish(lease);
	}
	if (!lease->is_active && lease->io.disk != NULL) {
		lease_submit(lease, io_run_close, lease_on_closed);
	}
	leases_run_soon(lease->all);
}

static void lease_on_written(struct worker_job *job)
{
	struct lease_io *io = (struct lease_io *)job;
	int error = job->error != 0 ? job->error : io->error;

	if (error != 0 && io->serial == io->lease->serial) {
		lease_holder_on_write_error(&io->lease->holder);
		leases_publish_quorum(io->lease->all, io->lease->dgid);
	}
	lease_end_cycle(io->lease, io->lease->holder.stage == HOLDER_UNREAD ? error : 0);
}

static void lease_report_loss(struct lease *lease, const struct lease_pair *pair)
{
	Vx__IodLease event = VX__IOD_LEASE__INIT;
	Vx__Ipc msg = VX__IPC__INIT;

	log_err("dgid=%s: host %s has taken the lease of disk %s: this host uses the disk no more",
		lease->dgid, lease_newest(pair)->host, lease->path);
	event.dgid = lease->dgid;
	msg.body_case = VX__IPC__BODY_IOD_LEASE;
	msg.iod_lease = &event;
	control_event(lease->all->iod->control, &msg);
}

static bool lease_has_user(const struct lease *lease)
{
	for (const struct iodisk *disk = LIST_FIRST(&lease->all->iod->disks.list); disk != NULL;
	     disk = LIST_NEXT(disk, link)) {
		if (disk->gate == &lease->gate) {
			return true;
		}
	}
	return false;
}

/* V96: a lease outlasts the last transfer to its disk, also one that has timed out. */
static bool lease_is_over(const struct lease *lease)
{
	return !lease->is_wanted && !lease_has_user(lease);
}

static void lease_on_read(struct worker_job *job)
{
	struct lease_io *io = (struct lease_io *)job;
	struct lease *lease = io->lease;
	int error = job->error != 0 ? job->error : io->error;
	struct lease_pair pair = { 0 };

	if (error == 0) {
		lease_decode(io->blocks, lease->diskid, lease->dgid, &pair);
	}
	if (io->serial == lease->serial && lease_is_over(lease)) {
		lease->is_active = false;
		io->block = lease_holder_release(&lease->holder, &pair);
	} else if (io->serial == lease->serial && error == 0) {
		io->block = lease_holder_on_read(&lease->holder, &pair, io->began_ms, clock_ms());
		if (lease->holder.stage == HOLDER_LOST) {
			lease_report_loss(lease, &pair);
		}
		if (lease->has_copy) {
			leases_publish_quorum(lease->all, lease->dgid);
		}
	}
	if (io->block == HOLDER_NO_WRITE) {
		lease_end_cycle(lease, error);
		return;
	}
	lease_publish(lease);
	lease_encode(&lease->holder.record, lease->diskid, lease->dgid, io->blocks);
	lease_submit(lease, io_run, lease_on_written);
}

static void lease_read(struct lease *lease)
{
	struct lease_io *io = &lease->io;
	Vx__DiskPath path = VX__DISK_PATH__INIT;

	path.path = lease->path;
	path.diskid = lease->diskid;
	path.udid = lease->udid;
	io->remote = io->remote ?: network_open(lease->all->iod->network, &path);
	proto_string_set(&io->path, lease->path);
	memcpy(io->udid, lease->udid, sizeof(io->udid));
	io->offset = lease->offset;
	io->serial = lease->serial;
	io->block = HOLDER_NO_WRITE;
	lease->gate.is_awaited = false;
	io->began_ms = clock_ms();
	lease_submit(lease, io_run, lease_on_read);
}

/* Starts the I/O that is due. Returns when to call it again. */
static uint64_t lease_run(struct lease *lease, uint64_t now_ms)
{
	if (!lease->is_active || lease->is_busy) {
		return UINT64_MAX;
	}
	if (lease->path == NULL || lease->holder.stage == HOLDER_LOST) {
		lease->is_active = !lease_is_over(lease);
		if (!lease->is_active && lease->io.disk != NULL) {
			lease_submit(lease, io_run_close, lease_on_closed);
		}
		return lease->is_active && !lease->is_wanted ? now_ms + VX_LEASE_RENEW_MS
							     : UINT64_MAX;
	}

	bool is_awaited = lease->has_failed && lease->gate.is_awaited &&
			  now_ms >= lease->io.began_ms + VX_LEASE_POLL_MS;

	if (now_ms >= lease->due_ms || is_awaited || lease_is_over(lease)) {
		lease_read(lease);
		return UINT64_MAX;
	}
	return (lease->has_failed || !lease->is_wanted) && now_ms + VX_LEASE_POLL_MS < lease->due_ms
		       ? now_ms + VX_LEASE_POLL_MS
		       : lease->due_ms;
}

/* ---- answers ---- */

/* Returns -VX_E_AGAIN while it is too early to say. */
static int waiter_judge(const struct disk_leases *all, struct lease_waiter *waiter, uint64_t now_ms)
{
	uint32_t won = 0, open = 0;

	for (struct lease *lease = LIST_FIRST(&all->leases); lease != NULL;
	     lease = LIST_NEXT(lease, entry)) {
		if (!lease->is_wanted || strcmp(lease->dgid, waiter->dgid) != 0) {
			continue;
		}
		if (lease->holder.stage == HOLDER_LOST) {
			return -VX_E_OWNER;
		}
		won += lease->holder.stage == HOLDER_KEEPING && lease->has_copy;
		open += lease->holder.stage != HOLDER_KEEPING && !lease->has_failed &&
			lease->path != NULL;
	}
	/* Once enough leases are won, a slow disk delays the reply only a little longer. */
	if (won >= waiter->needed) {
		waiter->deadline_ms = MIN(waiter->deadline_ms, now_ms + VX_LEASE_RENEW_MS);
	}
	if (open > 0 && now_ms < waiter->deadline_ms) {
		return -VX_E_AGAIN;
	}
	return won >= waiter->needed ? 0 : -VX_E_MINORITY;
}

static uint64_t waiters_run(struct disk_leases *all, uint64_t now_ms)
{
	uint64_t due_ms = UINT64_MAX;
	struct lease_waiter *next = NULL;

	for (struct lease_waiter *waiter = LIST_FIRST(&all->waiters); waiter != NULL;
	     waiter = next) {
		int error = waiter_judge(all, waiter, now_ms);

		next = LIST_NEXT(waiter, entry);
		if (error == -VX_E_AGAIN) {
			due_ms = MIN(due_ms, waiter->deadline_ms);
			continue;
		}
		control_answer(all->iod->control, waiter->client_id, waiter->cookie, error, NULL);
		LIST_REMOVE(waiter, entry);
		free(waiter);
	}
	return due_ms;
}

static void leases_run(void *ctx)
{
	struct disk_leases *all = ctx;
	uint64_t now_ms = clock_ms();
	uint64_t due_ms = waiters_run(all, now_ms);
	bool is_idle = true;

	for (struct lease *lease = LIST_FIRST(&all->leases); lease != NULL;
	     lease = LIST_NEXT(lease, entry)) {
		uint64_t lease_ms = lease_run(lease, now_ms);

		due_ms = MIN(due_ms, lease_ms);
		is_idle &= !lease->is_active && !lease->is_busy;
	}
	if (all->exit != NULL && (is_idle || now_ms >= all->exit_deadline_ms)) {
		struct gather *exit = all->exit;

		all->exit = NULL;
		gather_end(exit, 0, NULL);
	} else if (all->exit != NULL && all->exit_deadline_ms < due_ms) {
		due_ms = all->exit_deadline_ms;
	}
	if (due_ms != UINT64_MAX) {
		loop_timer_set(all->iod->loop, &all->timer, (uint32_t)(due_ms - now_ms), leases_run,
			       all);
	}
}

/* ---- requests ---- */

static struct lease *lease_find(const struct disk_leases *all, const char *diskid)
{
	for (struct lease *lease = LIST_FIRST(&all->leases); lease != NULL;
	     lease = LIST_NEXT(lease, entry)) {
		if (strcmp(lease->diskid, diskid) == 0) {
			return lease;
		}
	}
	return NULL;
}

static struct lease *lease_add(struct disk_leases *all, const char *diskid)
{
	struct lease *lease = record_alloc(1, sizeof(*lease));

	lease->all = all;
	snprintf(lease->diskid, sizeof(lease->diskid), "%s", diskid);
	memcpy(lease->io.diskid, lease->diskid, sizeof(lease->diskid));
	lease->io.lease = lease;
	lease->io.blocks = block_alloc((size_t)LEASE_BLOCKS * VX_BLOCK);
	LIST_INSERT_HEAD(&all->leases, lease, entry);
	return lease;
}

/*
 * A disk that vxconfigd's last scan has missed keeps its path, as it does for the volumes. It also
 * keeps its claim, because it may return with another history (D39).
 */
static void lease_want(struct lease *lease, const Vx__IodLease *request, const Vx__LeaseDisk *disk)
{
	const struct lease_claim claim = { request->holder, request->generation };

	if (!lease_is_of_group(lease, request->dgid)) {
		lease->holder = (struct lease_holder){ 0 };
		lease->has_copy = false;
		lease->serial++;
		snprintf(lease->dgid, sizeof(lease->dgid), "%s", request->dgid);
		free(lease->path);
		lease->path = NULL;
	}
	if (disk->path != NULL && (claim.holder != lease->holder.record.claim.holder ||
				   claim.generation != lease->holder.record.claim.generation)) {
		lease_holder_bid(&lease->holder, claim, request->host);
		lease->serial++;
		lease->due_ms = 0;
		lease->has_failed = false;
		lease->gate.failed_ms = 0;
	}
	if (disk->path != NULL) {
		proto_string_set(&lease->path, disk->path->path);
		snprintf(lease->udid, sizeof(lease->udid), "%s", disk->path->udid);
		lease->offset = disk->offset;
	}
	lease->is_wanted = lease->is_active = true;
}

/* A vxconfigd that has restarted names no copy until it has read the configuration. */
static bool request_names_copies(const Vx__IodLease *request)
{
	for (size_t i = 0; i < request->n_disk; i++) {
		if (request->disk[i]->has_copy) {
			return true;
		}
	}
	return false;
}

struct lease_gate *disk_leases_gate(const struct iod *iod, const char *diskid)
{
	struct lease *lease =
		iod->disk_leases != NULL ? lease_find(iod->disk_leases, diskid) : NULL;

	return lease != NULL && lease->is_active && !LIFE_MUTANT(V96_GATE) ? &lease->gate : NULL;
}

void disk_leases_request(struct iod *iod, uint64_t client_id, const Vx__Ipc *msg)
{
	const Vx__IodLease *request = msg->iod_lease;
	struct disk_leases *all = iod->disk_leases;

	if (all == NULL || iod->stopping) {
		control_answer(iod->control, client_id, msg->cookie, -VX_E_NODAEMON,
			       "vxiod is ending");
		return;
	}

	bool names_copies = request_names_copies(request);

	for (struct lease *lease = LIST_FIRST(&all->leases); lease != NULL;
	     lease = LIST_NEXT(lease, entry)) {
		bool is_other_group = strcmp(lease->dgid, request->dgid) != 0;

		lease->is_wanted &= request->dgid[0] != '\0' && is_other_group;
		lease->has_copy &= is_other_group || !names_copies;
	}
	for (size_t i = 0; i < request->n_disk; i++) {
		const Vx__LeaseDisk *disk = request->disk[i];
		struct lease *lease = lease_find(all, disk->diskid) ?: lease_add(all, disk->diskid);

		lease_want(lease, request, disk);
		lease->has_copy |= disk->has_copy;
	}
	leases_publish_quorum(all, request->dgid);
	leases_run_soon(all);
	if (request->needed == 0) {
		control_answer(iod->control, client_id, msg->cookie, 0, NULL);
		return;
	}

	struct lease_waiter *waiter = record_alloc(1, sizeof(*waiter));

	*waiter = (struct lease_waiter){ .client_id = client_id,
					 .cookie = msg->cookie,
					 .deadline_ms = clock_ms() + VX_LEASE_BID_MS,
					 .needed = request->needed };
	snprintf(waiter->dgid, sizeof(waiter->dgid), "%s", request->dgid);
	LIST_INSERT_HEAD(&all->waiters, waiter, entry);
}

void disk_leases_release_all(struct iod *iod, struct gather *gather)
{
	struct disk_leases *all = iod->disk_leases;

	for (struct lease *lease = LIST_FIRST(&all->leases); lease != NULL;
	     lease = LIST_NEXT(lease, entry)) {
		lease->is_wanted = false;
	}
	gather_add(gather);
	all->exit = gather;
	all->exit_deadline_ms = clock_ms() + VX_LEASE_RENEW_MS;
	leases_run_soon(all);
}

int disk_leases_create(struct iod *iod)
{
	struct disk_leases *all = record_alloc(1, sizeof(*all));
	int error = worker_create(iod->loop, "vxiod-lease", 1, &all->worker);

	if (error != 0) {
		free(all);
		return error;
	}
	all->iod = iod;
	iod->disk_leases = all;
	return 0;
}

void disk_leases_free(struct iod *iod)
{
	struct disk_leases *all = iod->disk_leases;

	if (all == NULL || worker_pending(all->worker) > 0) {
		return;
	}
	worker_free(all->worker);
	loop_timer_cancel(&all->timer);
	for (struct lease *lease = LIST_FIRST(&all->leases), *next; lease != NULL; lease = next) {
		next = LIST_NEXT(lease, entry);
		if (lease->io.disk != NULL) {
			iodisk_close(lease->io.disk);
		}
		free(lease->io.blocks);
		free(lease->io.path);
		free(lease->path);
		free(lease);
	}
	for (struct lease_waiter *waiter = LIST_FIRST(&all->waiters), *next; waiter != NULL;
	     waiter = next) {
		next = LIST_NEXT(waiter, entry);
		free(waiter);
	}
	free(all);
	iod->disk_leases = NULL;
}
