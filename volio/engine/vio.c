// SPDX-License-Identifier: GPL-2.0-or-later
/* A volume inside its lane: its life, the buffers of its requests, and its waiters. */
#include "volio/engine/vio.h"

#include <assert.h>
#include <errno.h>
#include <stdlib.h>

#include "base/bits.h"
#include "base/mutant.h"
#include "base/proto.h"
#include "volio/config/disk_transfer.h"
#include "volio/engine/engine.h"
#include "volio/engine/zero_wait.h"

int vio_create(struct lane *lane, const struct volconf *conf, uint32_t hold, void *owner,
	       void (*trouble)(struct mail *mail), void (*stuck)(struct mail *mail),
	       struct vio **out_vio)
{
	struct vio *vio = record_alloc(1, sizeof(*vio));

	vio->column = conf->layered ? calloc(VX_SUBDISKS_MAX, sizeof(struct vio *)) : NULL;
	if (reserve_create(vio) != 0 || (conf->layered && vio->column == NULL)) {
		vio_destroy(vio);
		return -ENOMEM;
	}
	stuck_init(&vio->stuck, conf->regions);
	vio->lane = lane;
	vio->conf = conf;
	vio->hold = hold;
	vio->owner = owner;
	TAILQ_INIT(&vio->gate);
	TAILQ_INIT(&vio->lease.waiting);
	TAILQ_INIT(&vio->lease.flushes);
	TAILQ_INIT(&vio->stranded);
	TAILQ_INIT(&vio->parked);
	TAILQ_INIT(&vio->zero_waiting);
	TAILQ_INIT(&vio->marking);
	TAILQ_INIT(&vio->splitting);
	TAILQ_INIT(&vio->transfers);
	LIST_INIT(&vio->drains);
	range_set_init(&vio->ranges);
	for (enum trouble_kind kind = 0; kind < TROUBLE_KINDS; kind++) {
		vio->trouble[kind].mail.fn = trouble;
		vio->trouble[kind].vio = vio;
		vio->trouble[kind].kind = kind;
	}
	vio->stuck_mail.mail.fn = stuck;
	vio->stuck_mail.vio = vio->unsaved_mail.vio = vio;
	*out_vio = vio;
	return 0;
}

void vio_destroy(struct vio *vio)
{
	assert(vio->used == 0 && vio->in_flight == 0);
	reserve_destroy(vio);
	free(vio->column);
	stuck_free(&vio->stuck);
	free(vio->recover);
	free(vio);
}

static void vio_each_disk(struct vio *vio, const struct volconf *conf, void (*fn)(struct ring *ring, int fd))
{
	for (uint32_t i = 0; i < conf->disks; i++) {
		fn(vio->lane->ring, conf->disk[i]->fd);
	}
}

bool vio_has_lost_cache(const struct vio *vio)
{
	const struct volconf *conf = vio->conf;
	uint32_t sound = bits_lowest(conf->plexes);

	for (uint32_t i = 0; i < conf->disks; i++) {
		if (conf->disk[i]->remote != NULL && conf->disk[i]->remote->left_ms * 1000 > vio->cached_us) {
			sound &= ~volconf_plexes_on(conf, i);
		}
	}
	return vio->cached_us != 0 && (sound == 0 || vio->owes_flush_error);
}

void vio_note_durable(struct vio *vio)
{
	/* A new log has no marks for the writes before it. */
	if (!vio->has_cached && !vio_has_lost_cache(vio) && !LIFE_MUTANT(V191_FLUSHED)) {
		vio->cached_us = 0;
	}
}

void vio_set_conf(struct vio *vio, const struct volconf *conf)
{
	vio_each_disk(vio, conf, ring_file_get);
	vio_each_disk(vio, vio->conf, ring_file_put);
	if (conf->plexes > vio->conf->plexes && vio->cached_us != 0) { /* V191: the new plex was flushed. */
		vio->owes_flush_error = vio->conf->plexes > 0 && vio_has_lost_cache(vio) && !LIFE_MUTANT(V191_REATTACH);
		vio->cached_us = vio->lane->now_us;
	}
	if (conf->chunks != NULL && vio->conf->chunks != NULL && conf->maps.blank == vio->conf->maps.blank) {
		blank_chunks_inherit(conf->chunks, vio->conf->chunks);
	}
	vio->conf = conf;
	zero_wait_note_progress(vio);
	vio->late_until_us = 0;
}

void vio_run_attach(struct lane_call *call)
{
	LIST_INSERT_HEAD(&call->lane->volumes, call->vio, link);
	vio_each_disk(call->vio, call->vio->conf, ring_file_get);
	layered_link(call->vio, true);
	gate_follow_lease(call->vio);
	lane_call_end(call, 0);
}

void vio_run_detach(struct lane_call *call)
{
	struct vio *vio = call->vio;

	layered_link(vio, false);
	LIST_REMOVE(vio, link);
	vio->detach_call = call;
	vio_use(vio);
	vio_unuse(vio);
}

void vio_use(struct vio *vio)
{
	vio->used++;
}

void vio_unuse(struct vio *vio)
{
	if (--vio->used == 0 && vio->detach_call != NULL) {
		struct lane_call *call = vio->detach_call;

		vio->detach_call = NULL;
		vio_each_disk(vio, vio->conf, ring_file_put);
		lane_call_end(call, 0);
	}
}

struct io_request *io_buffer_owner(struct io_request *request)
{
	return request->buffer == request->upper_data ? request->front : request;
}

bool io_buffer_is_last(const struct io_request *request)
{
	return request->own[request->buffer < request->own[1].memory].overdue > 0;
}

struct io_buffer *io_buffer_give_up(struct io_request *request)
{
	bool second = request->buffer >= request->own[1].memory;

	if (io_buffer_is_last(request)) {
		return NULL;
	}
	request->own[second].overdue++;
	return &request->own[second];
}

void io_request_renew(struct io_request *request)
{
	request->buffer = request->own[request->own[0].overdue > 0 && !MUTANT(V54_BUFFER)].memory;
}

void vio_wait(struct vio *vio, struct vio_waiter *waiter)
{
	if (!waiter->queued) {
		waiter->queued = true;
		vio->waiting++;
		TAILQ_INSERT_TAIL(&vio->waiters, waiter, link);
	}
}

void vio_unwait(struct vio *vio, struct vio_waiter *waiter)
{
	if (waiter->queued) {
		waiter->queued = false;
		vio->waiting--;
		TAILQ_REMOVE(&vio->waiters, waiter, link);
	}
}
