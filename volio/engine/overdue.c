// SPDX-License-Identifier: GPL-2.0-or-later
/* Transfers that a disk does not answer. */
#include "volio/engine/overdue.h"

#include <errno.h>
#include <stdlib.h>

#include "base/mutant.h"
#include "base/bits.h"
#include "base/timeouts.h"
#include "volio/engine/engine.h"

#define OVERDUE_WATCHES (2 * VX_LANE_LEGS) /* as many again for logs; what finds none has no time-out */

struct watch {
	struct ring_op op;
	LIST_ENTRY(watch) link; /* free, or overdue */
	struct ring_op *own;	/* of who began it; NULL: it is free, or overdue */
	struct vio *vio;
	const struct iodisk *disk;
	struct io_request *request; /* whose buffer it uses, */
	struct io_buffer *buffer;   /* ... overdue: which, */
	struct vio *lender;	    /* ... of which volume */
	uint64_t written_rid;
	uint32_t ticks;
	uint64_t awaits_lease_ms; /* V96: it is not issued, and has waited since then; 0: it is issued */
	bool writes;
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

	LIST_REMOVE(watch, link);
	vio->shown_overdue--;
	if (watch->request != NULL) {
		io_buffer_regain(watch->request, watch->buffer);
		vio_unuse(watch->lender);
	}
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

static void watch_on_done(struct ring_op *op, int result)
{
	struct watch *watch = (struct watch *)op;
	struct lane *lane = watch->vio->lane;
	struct ring_op *own = watch->own;

	if (watch->awaits_lease_ms != 0 && own != NULL) {
		uint64_t now_ms = lane->now_us / 1000;
		enum lease_admission admission = lease_gate_ask(overdue_gate(watch->vio, watch->disk, watch->writes, now_ms),
								watch->writes, watch->awaits_lease_ms, now_ms);

		if (admission == LEASE_WAIT) {
			ring_after(lane->ring, op, VX_LEASE_POLL_MS);
			return;
		}
		result = admission == LEASE_GO ? -EAGAIN : -EIO; /* V62: the caller issues it again */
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

/* Is there a complete plex without that disk? Else to wait is better than to fail. */
static bool overdue_can_do_without(const struct vio *vio, const struct iodisk *disk)
{
	const struct volconf *conf = vio->conf;
	uint32_t left = bits_lowest(conf->plexes);

	for (uint32_t i = 0; i < conf->disks; i++) {
		if (conf->disk[i] == disk || overdue_has(vio, conf->disk[i])) {
			left &= ~volconf_plexes_on(conf, i);
		}
	}
	return left != 0;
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
			return overdue_can_do_without(vio, disk);
		}
	}
	return false;
}

struct watched overdue_watch(struct vio *vio, struct ring_op *op, const struct iodisk *disk,
			     struct io_request *request, const struct volconf_plex *written)
{
	struct watch *watch = LIST_FIRST(&vio->lane->watches);
	uint64_t now_ms = vio->lane->now_us / 1000;
	bool writes = request == NULL || written != NULL;
	enum lease_admission admission = lease_gate_ask(overdue_gate(vio, disk, writes, now_ms), writes, now_ms, now_ms);
	int fd = admission == LEASE_GO ? disk->fd : -1;

	if (overdue_has(vio, disk) || overdue_is_to_be_feared(vio, disk, request)) {
		return (struct watched){ op, -1 };
	}
	if (watch == NULL || (vio->timeout_ticks == 0 && admission != LEASE_WAIT)) {
		return (struct watched){ op, fd };
	}
	LIST_REMOVE(watch, link);
	*watch = (struct watch){
		.op = { .done = watch_on_done, .blocks = disk->blocks },
		.own = op,
		.vio = vio,
		.disk = disk,
		.request = request != NULL ? io_buffer_owner(request) : NULL,
		.written_rid = written != NULL ? written->rid : 0,
		.awaits_lease_ms = admission == LEASE_WAIT ? now_ms : 0,
		.writes = writes,
	};
	return (struct watched){ &watch->op, fd };
}

static void overdue_begin(struct watch *watch)
{
	struct ring_op *own = watch->own;
	struct vio *vio = watch->vio;

	if (watch->request != NULL) {
		watch->buffer = io_buffer_give_up(watch->request);
		if (watch->buffer == NULL) {
			return;
		}
		watch->lender = watch->request->vio;
		vio_use(watch->lender);
	}
	vio_use(vio);
	vio->shown_overdue++;
	watch->own = NULL;
	LIST_INSERT_HEAD(&vio->overdue, watch, link);
	own->done(own, -ETIMEDOUT);
}

static bool lane_is_idle(const struct lane *lane)
{
	const struct vio *vio = LIST_FIRST(&lane->volumes);

	while (vio != NULL && vio->in_flight == 0) {
		vio = LIST_NEXT(vio, link);
	}
	return vio == NULL;
}

void overdue_tick(struct lane *lane)
{
	const uint32_t watches = lane_is_idle(lane) ? 0 : OVERDUE_WATCHES;

	for (uint32_t i = 0; i < watches; i++) {
		struct watch *watch = &lane->watch_memory[i];

		if (watch->own != NULL && watch->vio->timeout_ticks != 0 &&
		    (++watch->ticks > watch->vio->timeout_ticks || overdue_has(watch->vio, watch->disk)) &&
		    overdue_can_do_without(watch->vio, watch->disk)) {
			overdue_begin(watch);
		}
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
