/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * V170: how long a disk keeps this node waiting. All threads and volumes of the node share one
 * clock for each disk. The times are those of clock_ms(), and the caller supplies them.
 */
#ifndef VX_VOLIO_CONFIG_DISK_CLOCK_H
#define VX_VOLIO_CONFIG_DISK_CLOCK_H

#include <stdatomic.h>
#include <stdint.h>

struct volconf;

/* All zeroes: the disk has never been late, and never been probed. */
struct disk_clock {
	_Atomic uint64_t late_ms;	 /* when a late transfer was last seen */
	_Atomic uint64_t lag_ms;	 /* the longest recent wait for an answer, */
	_Atomic uint64_t lag_seen_ms;	 /* and when it was seen */
	_Atomic uint64_t probe_began_ms; /* of the probe that has no answer yet; 0: there is none */
	_Atomic uint64_t answered_ms;	 /* the end of the last probe; 0: it has failed */
};

/* The limits of vxha.conf. With an io_ms of 0 nothing times out. */
struct disk_limits {
	uint32_t io_ms;	    /* for a transfer, however long the other disks take */
	uint32_t mirror_ms; /* ... and in addition to what they take; 0: only io_ms counts */
};

/* Records that a transfer has had no answer for so long. */
void disk_clock_note_wait(struct disk_clock *clock, uint64_t waited_ms, uint64_t now_ms);
void disk_clock_begin_probe(struct disk_clock *clock, uint64_t now_ms);
void disk_clock_end_probe(struct disk_clock *clock, bool has_succeeded, uint64_t now_ms);

/* Returns for how long a probe has had no answer. */
uint64_t disk_clock_silence_ms(const struct disk_clock *clock, uint64_t now_ms);
bool disk_clock_is_late(const struct disk_clock *clock, uint64_t now_ms);

/* Returns the bit set of the active plexes that have a late disk. */
uint32_t plexes_late(const struct volconf *conf, uint64_t now_ms);
/*
 * V172: the caller has waited so long for a disk. Returns the bit set of the active plexes whose
 * disks all answer faster than that by limits.mirror_ms.
 */
uint32_t plexes_ahead(const struct volconf *conf, struct disk_limits limits, uint64_t waited_ms,
		      uint64_t now_ms);

#endif
