// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The simulator of the data path: the request pool (V74, V75, V76). A node has one volume and one
 * I/O thread, so rivals stand in for the others. They claim chunks from the budget and borrow
 * requests, whose buffers they overwrite. With one seed in four they never give anything back.
 * Memory that vxiod releases is overwritten too.
 */
#include <string.h>
#include <sys/mman.h>

#include "tests/datasim/dsim.h"
#include "volio/engine/engine.h"

#define RIVAL_BYTE 0xa5
#define RELEASED_BYTE 0xdb

static struct rivals {
	uint64_t random; /* their own, so that they leave the faults of a seed alone */
	struct io_request *request[POOL_REQUESTS];
	uint32_t requests, chunks;
	struct iovec registered[VX_POOL_CHUNKS];
} rivals_of[DSIM_NODES_MAX + 1];

static struct vio rival_volume;

int __wrap_madvise(void *memory, size_t size, int advice);

void rivals_start(uint32_t node)
{
	rivals_of[node] = (struct rivals){ .random = dsim.options.seed * DSIM_NODES_MAX + node };
}

static uint32_t rivals_below(struct rivals *rivals, uint32_t limit)
{
	rivals->random = rivals->random * UINT64_C(6364136223846793005) + 1;
	return (uint32_t)(rivals->random >> 33) % limit;
}

static void rivals_borrow(struct rivals *rivals, struct pool *pool)
{
	struct io_request *request = pool_take(pool, rivals_below(rivals, 2) == 0);

	if (request == NULL) {
		return;
	}
	if (request->own[0].overdue + request->own[1].overdue > 0) {
		dsim_fail("POOL node %u lends the buffer of a timed-out transfer", dsim.self);
	}
	request->vio = &rival_volume;
	memset(request->own[0].memory, RIVAL_BYTE, IO_BUFFER_BYTES);
	rivals->request[rivals->requests++] = request;
}

static void rivals_move(struct rivals *rivals, struct lane *lane)
{
	bool hoard = dsim.options.seed / 4 % 4 == 0;
	uint32_t move = rivals_below(rivals, 32);

	if (move < 2) {
		rivals_borrow(rivals, lane->pool);
	} else if (move == 2 && lane->budget->claimed < VX_POOL_CHUNKS) {
		lane->budget->claimed++;
		rivals->chunks++;
	} else if (move < 6 && rivals->requests > 0 && !hoard) {
		pool_give(lane->pool, rivals->request[--rivals->requests]);
	} else if (move < 8 && rivals->chunks > 0 && !hoard) {
		lane->budget->claimed--;
		rivals->chunks--;
	} else if (move == 8 && dsim.options.seed / 2 % 2 == 0) {
		LIST_FIRST(&lane->volumes)->moved += UINT32_MAX; /* a busy volume borrows first */
	}
}

struct io_request *rivals_request_get(struct vio *vio)
{
	struct io_request *request;
	uint32_t available, borrowed = vio->borrowed;

	rivals_move(&rivals_of[dsim.self], vio->lane);
	available = pool_available(vio->lane->pool);
	request = io_request_get(vio);
	for (uint32_t i = 0; request == NULL && i < VX_VOLUME_RESERVE; i++) {
		if (vio->request[i].state == IO_FREE) {
			dsim_fail("POOL node %u refuses a volume its reserve", dsim.self);
		}
	}
	if (vio->borrowed > borrowed && borrowed >= available) {
		dsim_fail("POOL node %u lends to a volume that has %u requests, with %u left",
			  dsim.self, borrowed, available);
	}
	if (vio->lane->budget->claimed > VX_POOL_CHUNKS) {
		dsim_fail("POOL node %u has more chunks than its budget", dsim.self);
	}
	return request;
}

/* ---- registered and released memory ---- */

static struct iovec *registration_at(const void *memory)
{
	struct iovec *registered = rivals_of[dsim.self].registered;

	for (uint32_t i = 0; i < VX_POOL_CHUNKS; i++) {
		if (registered[i].iov_base == memory) {
			return &registered[i];
		}
	}
	return NULL;
}

void ring_register(struct ring *, void *memory, size_t length)
{
	*registration_at(NULL) = (struct iovec){ memory, length };
}

void ring_unregister(struct ring *, const void *memory)
{
	*registration_at(memory) = (struct iovec){ 0 };
}

static bool request_uses(const struct io_request *request, const void *memory, size_t size)
{
	return request != NULL && (uintptr_t)request->own[0].memory - (uintptr_t)memory < size;
}

int __wrap_madvise(void *memory, size_t size, int advice)
{
	const struct iod *iod = node_iod(dsim.self);

	if (advice == MADV_NOHUGEPAGE) {
		return 0;
	}
	if (registration_at(memory) != NULL) {
		dsim_fail("POOL node %u releases memory that its ring has registered", dsim.self);
	}
	for (uint32_t i = 0; iod != NULL && i < POOL_REQUESTS; i++) {
		if (request_uses(pool_lent(iod->lane[0]->pool, i), memory, size)) {
			dsim_fail("POOL node %u releases the buffer of a lent request", dsim.self);
		}
	}
	memset(memory, RELEASED_BYTE, size);
	return 0;
}
