/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * What the I/O of a volume, subdisk or disk came to. Lanes add, the main thread reads; a look in the middle of
 * an addition may see a part of it.
 */
#ifndef VX_VOLIO_COUNTERS_H
#define VX_VOLIO_COUNTERS_H

#include <stdatomic.h>
#include <stdint.h>

#include "base/limits.h"

struct io_way {
	_Atomic uint64_t bytes, us;
	_Atomic uint64_t took[VX_TOOK_CLASSES]; /* how many there were is their sum */
};

struct io_counters {
	struct io_way read, write;
	_Atomic uint64_t errors;
	_Atomic uint64_t read_errors; /* a part of errors */
	_Atomic uint64_t bad_blocks; /* that were to be written anew (V23) */
};

/* One more, of so many bytes, that took us microseconds. Any lane. */
static inline void io_way_count(struct io_way *way, uint64_t bytes, uint64_t us)
{
	uint32_t class = us == 0 ? 0 : 64 - (uint32_t)__builtin_clzll(us);

	class = class < VX_TOOK_CLASSES ? class : VX_TOOK_CLASSES - 1;
	atomic_fetch_add_explicit(&way->bytes, bytes, memory_order_relaxed);
	atomic_fetch_add_explicit(&way->us, us, memory_order_relaxed);
	atomic_fetch_add_explicit(&way->took[class], 1, memory_order_relaxed);
}

#endif
