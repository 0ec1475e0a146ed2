/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * What the change maps on disk say about a range of a volume that is in use. Whatever a node has
 * marked or not saved yet counts as changed and written (V112). Main thread only.
 */
#ifndef VX_VOLIO_VOLUME_MAP_QUERY_H
#define VX_VOLIO_VOLUME_MAP_QUERY_H

#include <stdint.h>

struct volume;

struct map_query {
	uint64_t offset; /* a multiple of unit, inside the volume */
	uint64_t unit;	 /* the bytes that one bit of the result stands for */
	uint32_t count;	 /* of these */
	uint64_t since;	 /* a FastResync generation */
	/*
	 * Gets 0 and two bitmaps, which last until it returns: the units that have changed in that
	 * generation or later, and those that hold data. After an error they are NULL.
	 */
	void (*done)(void *ctx, int error, const uint64_t *changed, const uint64_t *written);
	void *ctx;
};

/* Returns 0 if done() will be called, -ENOENT if the volume has no maps, or -EAGAIN. */
[[nodiscard]] int map_query_submit(struct volume *volume, const struct map_query *query);

#endif
