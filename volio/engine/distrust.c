// SPDX-License-Identifier: GPL-2.0-or-later
/* Flushes of waiting and idle volumes, and the plexes that may have lost their cache. */
#include "volio/engine/distrust.h"

#include <errno.h>

#include "base/bits.h"
#include "base/mutant.h"
#include "volio/config/disk_error.h"
#include "volio/engine/engine.h"

/* ---- V212 ---- */

uint32_t distrust_plexes(const struct vio *vio)
{
	const uint32_t active = bits_lowest(vio->conf->plexes);
	const uint32_t failed = (vio->unflushed | vio->unwritten) & active;

	return failed != active && !LIFE_MUTANT(V212_READ) ? failed : 0;
}

/* A full pool and a disk that is late have kept all that they acknowledged. */
void distrust_on_write(struct vio *vio, uint32_t plexes, const struct iodisk *disk, int error)
{
	if (error != -ENOSPC && error != -ETIMEDOUT && !disk_error_is_of_connection(disk, error)) {
		vio->unwritten |= plexes;
		vio->unwritten_ticks = 0;
	}
}

void distrust_on_flush(struct vio *vio, uint32_t plexes, const struct iodisk *disk, int error)
{
	if (disk_error_is_of_connection(disk, error)) {
		vio->unreached |= plexes & ~vio->unflushed;
	} else {
		vio->unreached &= ~plexes;
	}
	vio->unflushed |= plexes;
}

/* V11: a flush that fails on all plexes says nothing against any one of them. */
void distrust_report_flush(struct vio *vio)
{
	if (unflushed_can_go(vio)) {
		io_tell_failed(vio, vio->unflushed, 0, 0, -EIO);
	} else if (vio->unflushed != 0) {
		io_trouble(vio, TROUBLE_READ, &vio->conf->plex[0], 0, 0, -EIO);
		unflushed_stay(vio);
	}
}

void distrust_forget_connections(struct vio *vio)
{
	vio->has_cached |= vio->unreached != 0;
	vio->unflushed &= ~vio->unreached;
	vio->unreached = 0;
	vio->retry = true;
	vio_log_restart(vio);
}

/* By then the detach that was asked for has come, or the write has found another path. */
static void unwritten_tick(struct vio *vio)
{
	if (vio->hold != 0 || vio->awaits_view || !TAILQ_EMPTY(&vio->parked)) {
		vio->unwritten_ticks = 0;
	} else if (++vio->unwritten_ticks >= VX_DISTRUST_MS / VX_DRL_TICK_MS) {
		vio->unwritten = 0;
	}
}

/* ---- V211 ---- */

static void flush_on_done(struct io_request *request)
{
	distrust_report_flush(request->vio);
	gate_leave(request->vio);
}

/* A load or a removal has drained the volume, and relies on that. */
static bool flush_is_due(const struct vio *vio)
{
	if (!vio->has_cached || vio->in_flight > 0 || vio->dead != 0 || vio->conf->plexes == 0 ||
	    vio->column != NULL || (vio->hold & (VIO_HOLD_CONF | VIO_HOLD_MAPS)) != 0) {
		return false;
	}
	if (vio->hold != 0) {
		return !LIFE_MUTANT(V211_FROZEN);
	}
	return vio->conf->written > 1 && vio->quiet_ticks > VX_DRL_AGE_TICKS &&
	       !LIFE_MUTANT(V211_IDLE);
}

void distrust_tick(struct vio *vio)
{
	vio->quiet_ticks += vio->has_cached;
	if (vio->unwritten != 0) {
		unwritten_tick(vio);
	}
	if (flush_is_due(vio)) {
		vio->flush =
			(struct io_request){ .vio = vio, .kind = IO_FLUSH, .next = flush_on_done };
		gate_enter(vio);
		legs_flush(&vio->flush);
	}
	io_window_check(vio);
}
