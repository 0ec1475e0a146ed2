// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The transfers of the main thread. One on a layered volume goes to the subvolumes directly, piece
 * by piece, because the writes that wait for it may hold all other requests.
 */
#include "volio/engine/transfer.h"

#include <errno.h>
#include <string.h>

#include "volio/engine/engine.h"

static void transfer_next(struct vio_transfer *transfer);
static void transfers_start(struct vio *vio);

static void transfer_end(struct vio_transfer *transfer, int error)
{
	struct vio *vio = transfer->call.vio;

	lane_call_end(&transfer->call, error);
	vio_unuse(vio);
}

static void transfer_on_done(struct io_request *request, int error)
{
	struct vio_transfer *transfer = request->front;
	struct vio *vio = request->vio;

	if (error == 0 && transfer->kind == IO_READ) {
		memcpy(transfer->data + (transfer->cursor - transfer->offset), request->data,
		       transfer->piece.length);
	}
	vio_use(vio);
	io_request_put(request);
	transfer->cursor += transfer->kind == IO_FLUSH ? 1 : transfer->piece.length;
	if (error != 0 || transfer->cursor == transfer->end) {
		transfer_end(transfer, error);
	} else {
		transfer_next(transfer);
	}
	transfers_start(vio);
	vio_unuse(vio);
}

static void transfer_submit(struct vio_transfer *transfer, struct io_request *request)
{
	request->front = transfer;
	request->transfer = transfer;
	request->done = transfer_on_done;
	request->kind = transfer->kind;
	request->durable = transfer->durable;
	request->fail_fast = transfer->fail_fast;
	request->offset = transfer->piece.offset;
	request->length = transfer->piece.length;
	request->data = request->buffer;
	if (request->kind == IO_WRITE) {
		memcpy(request->buffer, transfer->data + (transfer->cursor - transfer->offset),
		       request->length);
	}
	io_submit(request);
}

/* A transfer waits only while another one has the spare request, whose end calls this again. */
static void transfers_start(struct vio *vio)
{
	struct io_request *request = NULL;

	if (vio->starts_transfers) {
		return;
	}
	vio_use(vio);
	vio->starts_transfers = true;
	while (!TAILQ_EMPTY(&vio->transfers) && (request = io_request_for_transfer(vio)) != NULL) {
		struct vio_transfer *transfer = TAILQ_FIRST(&vio->transfers);

		TAILQ_REMOVE(&vio->transfers, transfer, entry);
		transfer_submit(transfer, request);
	}
	vio->starts_transfers = false;
	vio_unuse(vio);
}

static void transfer_next(struct vio_transfer *transfer)
{
	struct vio *vio = transfer->call.vio;
	struct layout_place piece = { .column = (uint32_t)transfer->cursor };

	if (transfer->kind != IO_FLUSH) {
		piece.offset = transfer->cursor;
		piece.length = io_cut(transfer->kind, piece.offset, transfer->end - piece.offset);
	}
	if (vio->column != NULL && (vio->conf->plexes == 0 || vio->dead != 0)) {
		vio = NULL;
	} else if (vio->column != NULL) {
		if (transfer->kind != IO_FLUSH) {
			piece = layout_place(&vio->conf->plex[0].layout, piece.offset,
					     piece.length);
		}
		vio = vio->column[piece.column];
	}
	if (vio == NULL) {
		transfer_end(transfer, -ENODEV);
		return;
	}
	transfer->piece = piece;
	TAILQ_INSERT_TAIL(&vio->transfers, transfer, entry);
	transfers_start(vio);
}

void transfer_run(struct lane_call *call)
{
	struct vio_transfer *transfer = (struct vio_transfer *)call;
	struct vio *vio = call->vio;

	if (vio == NULL || vio->conf->plexes == 0) {
		lane_call_end(call, -ENODEV);
		return;
	}
	transfer->cursor = transfer->offset;
	transfer->end = transfer->offset + transfer->length;
	if (transfer->kind == IO_FLUSH) {
		transfer->cursor = 0;
		transfer->end = vio->column != NULL ? vio->conf->plex[0].layout.columns : 1;
	}
	vio_use(vio);
	transfer_next(transfer);
}
