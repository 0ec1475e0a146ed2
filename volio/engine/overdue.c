// SPDX-License-Identifier: GPL-2.0-or-later
/* Transfers that a disk does not answer. */
#include "volio/engine/overdue.h"

#include <errno.h>
#include <stdlib.h>
#include <sys/param.h>

#include "base/mutant.h"
#include "base/bits.h"
#include "base/timeouts.h"
#include "volio/engine/engine.h"

#define OVERDUE_WATCHES (2 * VX_LANE_LEGS) /* as many again for logs; what finds none has no time-out */

struct watch {
	struct ring_op op;
	LIST_ENTRY(watch) link; /* free, in flight, or overdue */
	struct ring_op *own;	/* of who began it; NULL: it is free, or overdue */
	struct vio *vio;
	struct iodisk *disk;
	struct io_request *request; /* whose buffer it uses, */
	struct io_buffer *buffer;   /* ... overdue or repeated: which, */
	struct vio *lender;	    /* ... of which volume */
	uint64_t written_rid;
	uint64_t waited_ms; /* counted by the scans, so a pause of the process adds nothing */
	uint64_t awaits_lease_ms; /* V96: it is not issued, and has waited since then; 0: it is issued */
	bool writes;
	bool zeroes; /* It may take long on a sound disk. */
	bool is_held, has_timed_out; /* V171: it is not issued, to save its request's last buffer */
};

static bool overdue_has(const struct vio *vio, const struct iodisk *disk)
{
	const struct watch *watch;

	LIST_FOREACH(watch, &vio->overdue, link)
	{
		if (watch->disk == disk) {
			return true;
		}
	}
	return false;
}

const struct volconf_plex *overdue_plex(const struct vio *vio)
{
	const struct watch *watch;

	LIST_FOREACH(watch, &vio->overdue, link)
	{
		const struct volconf_plex *plex = volconf_plex(vio->conf, watch->written_rid);

		if (plex != NULL && !MUTANT(V54_WAITS)) {
			return plex;
		}
	}
	return NULL;
}

static void overdue_end(struct watch *watch)
{
	struct vio *vio = watch->vio;

	vio->shown_overdue--;
	if (!overdue_has(vio, watch->disk)) {
		gate_retry(vio);
	}
	vio_unuse(vio);
}

/*
 * D43: without a quorum, another host may run the volume on the disks whose leases have expired.
 * A read then depends on all of them. A write does anyway, because it must reach or detach each plex.
 */
static struct lease_gate *overdue_gate(const struct vio *vio, const struct iodisk *disk, bool writes, uint64_t now_ms)
{
	if (disk->gate == NULL || writes || now_ms < disk->gate->quorum_until_ms) {
		return disk->gate;
	}
	for (uint32_t i = 0; i < vio->conf->disks; i++) {
		struct lease_gate *gate = vio->conf->disk[i]->gate;

		if (gate != NULL && now_ms >= gate->read_until_ms) {
			return gate;
		}
	}
	return disk->gate;
}

/* Returns false if that is the last buffer of its request. */
static bool watch_keep_buffer(struct watch *watch)
{
	if (watch->request == NULL || watch->buffer != NULL) {
		return true;
	}
	watch->buffer = io_buffer_give_up(watch->request);
	if (watch->buffer != NULL) {
		watch->lender = watch->request->vio;
		vio_use(watch->lender);
	}
	return watch->buffer != NULL;
}

static bool overdue_must_hold(const struct vio *vio, const struct iodisk *disk, struct io_request *owner);

static void watch_on_done(struct ring_op *op, int result)
{
	struct watch *watch = (struct watch *)op;
	struct lane *lane = watch->vio->lane;
	struct ring_op *own = watch->own;

	if (watch->is_held) {
		if (!watch->has_timed_out && overdue_must_hold(watch->vio, watch->disk, watch->request)) {
			ring_after(lane->ring, op, VX_LEASE_POLL_MS);
			return;
		}
		result = watch->has_timed_out ? -ETIMEDOUT : -EAGAIN;
	} else if (watch->awaits_lease_ms != 0 && own != NULL) {
		uint64_t now_ms = lane->now_us / 1000;
		enum lease_admission admission = lease_gate_ask(overdue_gate(watch->vio, watch->disk, watch->writes, now_ms),
								watch->writes, watch->awaits_lease_ms, now_ms);

		if (admission == LEASE_WAIT) {
			ring_after(lane->ring, op, VX_LEASE_POLL_MS);
			return;
		}
		result = admission == LEASE_GO ? -EAGAIN : -EIO; /* V62: the caller issues it again */
	}
	LIST_REMOVE(watch, link);
	if (watch->buffer != NULL) {
		io_buffer_regain(watch->request, watch->buffer);
		vio_unuse(watch->lender);
	}
	if (own == NULL) {
		overdue_end(watch);
	}
	watch->own = NULL;
	LIST_INSERT_HEAD(&lane->watches, watch, link);
	if (own != NULL) {
		own->done(own, result);
	}
}

/* Returns the complete plexes without that disk. If there is none, to wait is better than to fail. */
static uint32_t overdue_plexes_without(const struct vio *vio, const struct iodisk *disk)
{
	const struct volconf *conf = vio->conf;
	uint32_t left = bits_lowest(conf->plexes);

	for (uint32_t i = 0; i < conf->disks; i++) {
		if (conf->disk[i] == disk || overdue_has(vio, conf->disk[i])) {
			left &= ~volconf_plexes_on(conf, i);
		}
	}
	return left;
}

/*
 * With its last buffer a request cannot be given up. Those of copies go from volume to volume: they keep away from a disk
 * that hangs for another one.
 */
static bool overdue_is_to_be_feared(const struct vio *vio, const struct iodisk *disk,
				    const struct io_request *request)
{
	const struct vio *other;

	if (request == NULL || request->own[0].overdue + request->own[1].overdue == 0) {
		return false;
	}
	LIST_FOREACH(other, &vio->lane->volumes, link)
	{
		if (overdue_has(other, disk)) {
			return overdue_plexes_without(vio, disk) != 0;
		}
	}
	return false;
}

/* V171: a transfer in the last buffer of its request could not time out. */
static bool overdue_must_hold(const struct vio *vio, const struct iodisk *disk, struct io_request *owner)
{
	return owner != NULL && io_buffer_is_last(owner) &&
	       disk_clock_is_late(&disk->clock, vio->lane->now_us / 1000) &&
	       overdue_plexes_without(vio, disk) != 0 && !LIFE_MUTANT(V171_LAST);
}

static void overdue_scan(struct ring_op *op, int result);

static void overdue_scan_later(struct lane *lane)
{
	if (!lane->scans) {
		lane->scans = true;
		lane->scan_op.done = overdue_scan;
		ring_after(lane->ring, &lane->scan_op, VX_DISK_SCAN_MS);
	}
}

struct watched overdue_watch(struct vio *vio, struct ring_op *op, struct iodisk *disk,
			     struct io_request *request, const struct volconf_plex *written)
{
	struct watch *watch = LIST_FIRST(&vio->lane->watches);
	uint64_t now_ms = vio->lane->now_us / 1000;
	bool writes = request == NULL || written != NULL;
	enum lease_admission admission = lease_gate_ask(overdue_gate(vio, disk, writes, now_ms), writes, now_ms, now_ms);
	int fd = admission == LEASE_GO ? iodisk_fd(disk) : -1;
	struct io_request *owner = request != NULL ? io_buffer_owner(request) : NULL;

	op->expires_ms = writes && disk->gate != NULL ? disk->gate->write_until_ms : 0;
	if (overdue_has(vio, disk) || overdue_is_to_be_feared(vio, disk, request)) {
		return (struct watched){ op, -1 };
	}
	if (watch == NULL || (vio->limits.io_ms == 0 && admission != LEASE_WAIT)) {
		return (struct watched){ op, fd };
	}
	LIST_REMOVE(watch, link);
	*watch = (struct watch){
		.op = { .done = watch_on_done, .expires_ms = op->expires_ms },
		.own = op,
		.vio = vio,
		.disk = disk,
		.request = owner,
		.written_rid = written != NULL ? written->rid : 0,
		.awaits_lease_ms = admission == LEASE_WAIT ? now_ms : 0,
		.writes = writes,
		.zeroes = written != NULL && request->kind != IO_WRITE,
		.is_held = overdue_must_hold(vio, disk, owner),
	};
	LIST_INSERT_HEAD(&vio->lane->watched, watch, link);
	overdue_scan_later(vio->lane);
	return (struct watched){ &watch->op, watch->is_held ? -1 : fd };
}

static void overdue_begin(struct watch *watch)
{
	struct ring_op *own = watch->own;
	struct vio *vio = watch->vio;

	watch->has_timed_out = true;
	if (watch->is_held || !watch_keep_buffer(watch)) {
		return;
	}
	vio_use(vio);
	vio->shown_overdue++;
	watch->own = NULL;
	LIST_REMOVE(watch, link);
	LIST_INSERT_HEAD(&vio->overdue, watch, link);
	own->done(own, -ETIMEDOUT);
}

/* Returns how long the transfer shows its disk to be silent. */
static uint64_t watch_lateness_ms(const struct watch *watch)
{
	return watch->zeroes ? 0 : watch->waited_ms;
}

/* V54, V172 */
static bool overdue_is_due(const struct vio *vio, const struct iodisk *disk, uint64_t waited_ms, uint64_t lateness_ms)
{
	uint64_t now_ms = vio->lane->now_us / 1000;
	uint32_t plexes = UINT32_MAX;

	if (waited_ms <= vio_wait_limit_ms(vio, WAIT_TRANSFER) && !overdue_has(vio, disk)) {
		lateness_ms = MAX(lateness_ms, disk_clock_silence_ms(&disk->clock, now_ms));
		plexes = waited_ms >= VX_DISK_LATE_MS ? plexes_ahead(vio->conf, vio->limits, lateness_ms, now_ms) : 0;
	}
	return plexes != 0 && (plexes & overdue_plexes_without(vio, disk)) != 0;
}

static void overdue_ask_for_probes(struct vio *vio)
{
	if (vio->conf->written + vio->conf->logs > 1) {
		io_trouble(vio, TROUBLE_LATE, NULL, 0, 0, 0);
	}
}

bool overdue_gives_up(struct vio *vio, const struct iodisk *disk, uint64_t waited_ms)
{
	if (vio->limits.io_ms == 0) {
		return false;
	}
	if (waited_ms >= VX_DISK_LATE_MS) {
		overdue_ask_for_probes(vio);
	}
	return overdue_is_due(vio, disk, waited_ms, 0);
}

/* V170: all clocks are set before any transfer is judged by them. */
static void overdue_set_clocks(struct lane *lane)
{
	struct watch *watch;

	LIST_FOREACH(watch, &lane->watched, link)
	{
		struct vio *vio = watch->vio;

		watch->waited_ms += VX_DISK_SCAN_MS;
		if (watch->waited_ms < VX_DISK_LATE_MS || vio->limits.io_ms == 0) {
			continue;
		}
		disk_clock_note_wait(&watch->disk->clock, watch_lateness_ms(watch), lane->now_us / 1000);
		vio->late_until_us = 0;
		overdue_ask_for_probes(vio);
	}
}

/* No transfer ends during the scan, and new ones go to the head of the list. */
static void overdue_scan(struct ring_op *op, int result)
{
	struct lane *lane = (struct lane *)((char *)op - offsetof(struct lane, scan_op));
	struct watch *watch, *next;

	(void)result;
	lane->scans = false;
	overdue_set_clocks(lane);
	for (watch = LIST_FIRST(&lane->watched); watch != NULL; watch = next) {
		next = LIST_NEXT(watch, link);
		if (watch->vio->limits.io_ms == 0) {
			continue;
		}
		if (overdue_is_due(watch->vio, watch->disk, watch->waited_ms, watch_lateness_ms(watch))) {
			overdue_begin(watch);
		} else if (!watch->writes && !watch->is_held && watch->waited_ms >= VX_DISK_LATE_MS &&
			   legs_can_repeat(watch->own) && watch_keep_buffer(watch)) {
			legs_repeat(watch->own);
		}
	}
	if (!LIST_EMPTY(&lane->watched)) {
		overdue_scan_later(lane);
	}
}

int overdue_start(struct lane *lane)
{
	lane->watch_memory = calloc(OVERDUE_WATCHES, sizeof(*lane->watch_memory));
	if (lane->watch_memory == NULL) {
		return -ENOMEM;
	}
	for (uint32_t i = 0; i < OVERDUE_WATCHES; i++) {
		LIST_INSERT_HEAD(&lane->watches, &lane->watch_memory[i], link);
	}
	return 0;
}

void overdue_stop(struct lane *lane)
{
	free(lane->watch_memory);
	lane->watch_memory = NULL;
}
