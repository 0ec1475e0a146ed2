// SPDX-License-Identifier: GPL-2.0-or-later
/* Regions that a write or flush of this node left different, in their lane (V12). */
#include <errno.h>

#include "base/bits.h"
#include "base/errors.h"
#include "base/mutant.h"
#include "volio/engine/engine.h"
#include "volio/engine/vio_log.h"
#include "volio/engine/zero_wait.h"

void vio_stuck_show(struct vio *vio)
{
	if (vio->stuck.count > 0 && vio->dead == 0 &&
	    !atomic_exchange_explicit(&vio->stuck_mail.posted, true, memory_order_acquire)) {
		mailbox_post(vio->lane->main, &vio->stuck_mail.mail);
	}
}

/* What the disks' caches had of any write may be lost: all that is marked, without a log all. */
static void stick_flushed(struct vio *vio)
{
	if (vio->log == NULL) {
		stuck_add(&vio->stuck, 0, vio->stuck.regions - 1);
	} else {
		vio_log_stick_marked(vio);
	}
}

/* With one plex nothing can differ: what a detached one lacks is in the log (V38). */
static bool vio_can_differ(const struct vio *vio)
{
	return vio->stuck.regions > 0 && vio->conf->written > 1;
}

bool unflushed_can_go(const struct vio *vio)
{
	return vio->unflushed != 0 && (bits_lowest(vio->conf->plexes) & ~vio->unflushed) != 0;
}

void unflushed_stay(struct vio *vio)
{
	if (vio->unflushed != 0 && vio_can_differ(vio)) {
		stick_flushed(vio);
		vio_stuck_show(vio);
	}
	vio->unflushed = vio->unreached = 0;
}

static uint32_t plexes_carry(const struct vio *vio, const struct volconf *old, uint32_t left)
{
	uint32_t plexes = 0;

	for (; left != 0; left &= left - 1) {
		const struct volconf_plex *plex = volconf_plex(vio->conf, old->plex[__builtin_ctz(left)].rid);

		plexes |= plex != NULL ? 1u << (plex - vio->conf->plex) : 0;
	}
	return plexes;
}

void unflushed_carry(struct vio *vio, const struct volconf *old)
{
	vio->unflushed = plexes_carry(vio, old, vio->unflushed);
	vio->unreached = plexes_carry(vio, old, vio->unreached);
	vio->unwritten = plexes_carry(vio, old, vio->unwritten);
	if (!unflushed_can_go(vio)) {
		unflushed_stay(vio);
	}
}

void vio_stick(const struct io_request *request)
{
	struct vio *vio = request->vio;
	const struct volconf *conf = vio->conf;
	uint64_t end = request->end < conf->length ? request->end : conf->length;

	if (!vio_can_differ(vio) || MUTANT(V12_STUCK)) {
		return;
	}
	if (request->kind == IO_FLUSH) {
		stick_flushed(vio);
	} else if (request->start < end) { /* the volume may have become shorter */
		uint32_t first = volconf_region(conf, request->start);
		uint32_t last = volconf_region(conf, end - 1);

		stuck_add(&vio->stuck, first, last);
		vio_log_stick(vio, first, last);
	}
	vio_stuck_show(vio);
}

void vio_run_take(struct lane_call *call)
{
	struct vio_take *take = (struct vio_take *)call;
	struct vio *vio = call->vio;
	bool fits = take->regions == vio->stuck.regions;

	take->count = fits ? stuck_take(&vio->stuck, take->all, take->map) : 0;
	lane_call_end(call, fits ? 0 : -EAGAIN);
}

void vio_run_even(struct lane_call *call)
{
	const struct vio *vio = call->vio;

	lane_call_end(call, vio->stuck.count > 0 || !TAILQ_EMPTY(&vio->parked) ? -VX_E_AGAIN : 0);
}

void vio_run_clear(struct lane_call *call)
{
	struct vio_clear *clear = (struct vio_clear *)call;
	struct vio *vio = call->vio;

	for (uint32_t region = clear->first;
	     region <= clear->last && region < vio->conf->regions; region++) {
		if (vio->recover != NULL) {
			bits_put(vio->recover, region, false);
		}
		if (clear->healed && stuck_heal(&vio->stuck, region)) {
			vio_log_unstick(vio, region);
		}
	}
	clear->stuck = vio->stuck.count;
	vio_recover_show(vio);
	zero_wait_retry(vio);
	lane_call_end(call, 0);
}
