// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * A layered volume (V53): its requests are cut at stripe units, and each part is a request of a subvolume, to which
 * this is a front end as any other.
 *
 * Nothing counts as in flight here: a part may wait at the gate of its subvolume, and a hold would never end. Who needs
 * quiet disks holds the subvolumes.
 */
#include <errno.h>
#include <string.h>

#include "base/mutant.h"
#include "volio/engine/engine.h"

static void layered_go_on(struct vio *vio);

static void layered_link_pair(struct vio *upper, struct vio *lower, bool there)
{
	struct vio **place;

	if (upper->column == NULL || lower->conf->upper_rid != upper->conf->rid ||
	    strcmp(lower->conf->dgid, upper->conf->dgid) != 0) {
		return;
	}
	place = &upper->column[lower->conf->column];
	if (there && lower->dead == 0) {
		*place = lower;
	} else if (*place == lower) {
		*place = NULL;
	}
}

void layered_link(struct vio *vio, bool there)
{
	struct vio *other;

	if (vio->column == NULL && vio->conf->upper_rid == 0) {
		return;
	}
	LIST_FOREACH(other, &vio->lane->volumes, link)
	{
		layered_link_pair(vio, other, there);
		layered_link_pair(other, vio, there);
	}
}

/* legs counts the parts, and one more until all of them were handed down. */
static void layered_end(struct io_request *request, int error)
{
	request->error = request->error != 0 ? request->error : error;
	if (--request->legs > 0) {
		return;
	}
	if (request->vio->column == NULL && LIFE_MUTANT(V163_REPEAT)) {
		io_count_end(request, request->error);
	} else if (request->error != 0 && request->vio->column == NULL) {
		request->state = IO_FRONT; /* V163: its subvolumes have become plexes of the volume. */
		request->not_zeroed = request->has_next_plex = false;
		gate_admit(request);
	} else {
		io_done(request, request->error);
	}
}

static void layered_part_done(struct io_request *part, int error)
{
	struct io_request *request = part->front;
	struct vio *vio = request->vio;

	if (part->kind == IO_READ && error == 0 && part->data != part->upper_data) {
		memcpy(part->upper_data, part->data, part->length);
	}
	request->has_next_plex |= part->has_next_plex;
	request->not_zeroed |= part->not_zeroed;
	if (part->kind == IO_FLUSH && error != 0) { /* V200 */
		request->flush_was_cut_off = part->flush_was_cut_off;
		request->flush_has_failed |= part->flush_has_failed || !part->flush_was_cut_off;
	}
	io_request_put(part);
	layered_end(request, error);
	layered_go_on(vio);
}

/* Whole blocks are not copied. */
static void layered_part_data(struct io_request *part, uint8_t *data)
{
	part->upper_data = data;
	if (((uintptr_t)data | part->offset | part->length) % IO_EDGE == 0) {
		part->buffer = data;
	} else if (part->kind == IO_WRITE) {
		memcpy(part->buffer, data, part->length);
	}
}

/* Hands the next part down. 0; -EAGAIN: its subvolume has no free request; else the request fails. */
static int layered_part(struct io_request *request)
{
	struct vio *vio = request->vio;
	struct layout_place place = { .column = (uint32_t)request->cursor }; /* of a flush */
	struct io_request *part;

	if (vio->dead != 0 || vio->conf->plexes == 0 || vio->column == NULL) {
		return vio->dead != 0 ? vio->dead : -ENODEV;
	}
	if (request->kind == IO_DISCARD) { /* One part for each column. */
		place = layout_place_by_column(&vio->conf->plex[0].layout, request->offset, request->length,
					       request->cursor - request->offset);
	} else if (request->kind != IO_FLUSH) {
		place = layout_place(&vio->conf->plex[0].layout, request->cursor,
				     request->end - request->cursor);
	}
	if (vio->column[place.column] == NULL) {
		return -EIO;
	}
	part = io_request_get(vio->column[place.column]);
	if (part == NULL) {
		return -EAGAIN;
	}
	part->front = request;
	part->upper_request = request;
	part->done = layered_part_done;
	part->kind = request->kind;
	part->read_from = request->read_from;
	part->durable = request->durable;
	part->offset = place.offset;
	part->length = place.length;
	if (part->kind == IO_READ || part->kind == IO_WRITE) {
		layered_part_data(part, request->data + (request->cursor - request->offset));
	}
	part->data = part->buffer;
	request->cursor += request->kind == IO_FLUSH ? 1 : place.length;
	request->legs++;
	io_submit(part);
	return 0;
}

/* In order. All requests of a subvolume are parts: when it has none free, the end of one calls again. */
static void layered_go_on(struct vio *vio)
{
	struct io_request *request;
	int rc;

	if (vio->splits) {
		return;
	}
	vio->splits = true;
	while ((request = TAILQ_FIRST(&vio->splitting)) != NULL &&
	       (rc = layered_part(request)) != -EAGAIN) {
		if (rc != 0 || request->cursor == request->end) {
			TAILQ_REMOVE(&vio->splitting, request, link);
			layered_end(request, rc);
		}
	}
	vio->splits = false;
}

struct vio **layered_convert(struct vio *vio, struct vio **column)
{
	struct vio **old = vio->column;

	vio->column = column;
	layered_link(vio, true);
	layered_go_on(vio);
	return old;
}

void layered_start(struct io_request *request)
{
	struct vio *vio = request->vio;
	bool flush = request->kind == IO_FLUSH;

	request->state = IO_BELOW;
	request->legs = 1;
	request->flush_was_cut_off = request->flush_has_failed = false;
	request->cursor = flush ? 0 : request->offset;
	request->end = flush ? vio->conf->plex[0].layout.columns : request->offset + request->length;
	if (request->kind == IO_READ) {
		request->data = request->buffer + request->offset % IO_EDGE;
	}
	TAILQ_INSERT_TAIL(&vio->splitting, request, link);
	layered_go_on(vio);
}
