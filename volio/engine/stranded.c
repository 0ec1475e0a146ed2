// SPDX-License-Identifier: GPL-2.0-or-later
/* Requests that wait for the disks to come back. */
#include "volio/engine/stranded.h"

#include "base/mutant.h"
#include "volio/engine/engine.h"

/* then_us 0: never. */
static bool stranded_within(const struct vio *vio, uint64_t then_us, uint64_t ms)
{
	return then_us != 0 && (vio->lane->now_us - then_us) / 1000 < ms;
}

/* V61: all nodes must answer about their disks */
static bool stranded_has_outage(const struct vio *vio)
{
	return stranded_within(vio, vio->outage_us, vio_wait_limit_ms(vio, WAIT_RETURN));
}

/* V200. A transfer for a snapshot does not wait for the link, because another node can make it. */
bool stranded_is_cut_off(const struct io_request *request)
{
	struct vio *vio = request->vio;

	if (!vio->conf->is_fss || request->transfer != NULL || LIFE_MUTANT(V200_WAIT)) {
		return false;
	}
	if (vio->lane->is_cut_off) {
		vio->cut_off_us = vio->lane->now_us;
	}
	return stranded_within(vio, vio->cut_off_us, VX_OUTAGE_AFTER_MS);
}

static bool stranded_may_wait(const struct io_request *request)
{
	const struct vio *vio = request->vio;

	if (stranded_is_cut_off(request)) {
		return stranded_within(vio, request->troubled_us, vio_wait_limit_ms(vio, WAIT_OUTAGE));
	}
	/* Nobody could confirm an outage while the view was closed. */
	if (stranded_within(vio, vio->closed_us, vio_wait_limit_ms(vio, WAIT_CONFIRMATION)) &&
	    stranded_within(vio, request->troubled_us, vio_wait_limit_ms(vio, WAIT_OUTAGE)) &&
	    request->troubled_us <= vio->closed_us && !LIFE_MUTANT(V55_VIEW)) {
		return true;
	}
	return (vio->awaits_view || !stranded_within(vio, vio->gave_up_us, VX_OUTAGE_AFTER_MS)) &&
	       stranded_within(vio, request->troubled_us,
			       vio_wait_limit_ms(vio, stranded_has_outage(vio) ? WAIT_OUTAGE : WAIT_CONFIRMATION));
}

static bool stranded_add(struct io_request *request)
{
	struct vio *vio = request->vio;

	/* A part waits in its layered volume. A transfer goes to the subvolume, and waits there. */
	if (vio->outage_ms == 0 || vio->dead != 0 || request->fail_fast ||
	    (vio->conf->upper_rid != 0 && request->transfer == NULL)) {
		return false;
	}
	io_note_trouble(request);
	if (!stranded_may_wait(request)) {
		if (!stranded_within(vio, vio->gave_up_us, VX_OUTAGE_AFTER_MS)) {
			vio->gave_up_on_outage = stranded_has_outage(vio);
		}
		vio->gave_up_us = vio->lane->now_us;
		return false;
	}
	request->state = IO_STRANDED;
	TAILQ_INSERT_TAIL(&vio->stranded, request, link);
	return true;
}

/*
 * A second flush would succeed and mean nothing (V11), unless the first has not reached the disk (V200). A buffer that
 * is overdue is not used again (V54). But the links to two hosts seldom time out together, so a read that was repeated on
 * the second host waits with its other buffer. So does a write that has its data there already.
 */
bool stranded_keep(struct io_request *request)
{
	const bool is_final = request->kind == IO_FLUSH &&
			      (!request->flush_was_cut_off || request->flush_has_failed || LIFE_MUTANT(V200_FLUSH));
	const int overdue = (request->own[0].overdue > 0) + (request->own[1].overdue > 0);
	const bool can_use_other = request->kind == IO_READ || (io_buffer_is_last(request) && !LIFE_MUTANT(V200_BUFFER));
	const bool has_buffer = overdue == 0 || (overdue == 1 && can_use_other && stranded_is_cut_off(request));

	if (is_final || !has_buffer || !stranded_add(request)) {
		return false;
	}
	if (overdue > 0) {
		io_request_renew(request);
	}
	request->vio->stranded_us = request->vio->lane->now_us;
	return true;
}

/* V207: nobody confirms an outage during a fencing, and a flush that fails is not repeated. */
bool stranded_keep_new(struct io_request *request)
{
	const struct vio *vio = request->vio;
	const bool would_fail = vio->awaits_view && request->kind == IO_FLUSH &&
				stranded_within(vio, vio->stranded_us, VX_OUTAGE_KNOWN_MS) && !LIFE_MUTANT(V207_FLUSH);

	return (would_fail || stranded_within(vio, vio->outage_us, VX_OUTAGE_KNOWN_MS)) && stranded_add(request);
}

void stranded_tick(struct vio *vio)
{
	struct io_request_list again = TAILQ_HEAD_INITIALIZER(again);
	struct io_request *request;

	vio->closed_us = (vio->hold & VIO_HOLD_CLUSTER) != 0 ? vio->lane->now_us : vio->closed_us;
	vio->shown_stranded = !TAILQ_EMPTY(&vio->stranded);
	if (vio->shown_stranded || (vio->outage_ms != 0 && !TAILQ_EMPTY(&vio->parked) && vio->conf->upper_rid == 0)) {
		io_trouble(vio, TROUBLE_STRANDED, NULL, 0, 0, 0);
	}
	TAILQ_CONCAT(&again, &vio->stranded, link);
	while ((request = TAILQ_FIRST(&again)) != NULL) {
		TAILQ_REMOVE(&again, request, link);
		request->state = IO_FRONT;
		gate_admit(request);
	}
}

void stranded_run_outage(struct lane_call *call)
{
	call->vio->outage_us = call->vio->lane->now_us;
	if (!call->vio->gave_up_on_outage && !LIFE_MUTANT(V55_ANEW)) {
		call->vio->gave_up_us = 0;
	}
	lane_call_end(call, 0);
}
