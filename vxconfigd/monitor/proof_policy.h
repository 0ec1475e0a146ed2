/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Chooses the heartbeat which proves that a failed plex lacks only what the FastResync map covers
 * (V78). Pure; times are the master's clock_ms().
 *
 *   writes that the map may lack |   the map covers every write
 *   -----------------------------+-----------------------------------------------> time
 *                             covered       ^                  lost
 *   heartbeats     x     x     x     x     x                    | first write error, or detach
 *                  `- one run, begun before the plex was lost; its last heartbeat is the proof
 */
#ifndef VX_VXCONFIGD_MONITOR_PROOF_POLICY_H
#define VX_VXCONFIGD_MONITOR_PROOF_POLICY_H

#include <stdint.h>

#include "vxconfigd/format/heartbeat.h"
#include "vxha.pb-c.h"

/* Heartbeats that followed each other without an error or a pause. */
struct heartbeat_run {
	struct heartbeat last;	/* none: there is no such run */
	uint64_t first_end_ms;	/* when the first one was on the disk */
	uint64_t last_begin_ms; /* when the write of the last one was submitted */
};

/* What the master has written to one disk. Zeroes: nothing. */
struct heartbeat_history {
	struct heartbeat_run run[2]; /* the newer one first */
	bool interrupted;	     /* the next heartbeat begins another run */
	uint64_t suspect_rid;	     /* plexes attached before this id have suffered a rollback */
};

/*
 * Adds a heartbeat that is on the disk. next_rid is the group's. Returns true if the disk had lost
 * the previous one.
 */
bool history_add(struct heartbeat_history *history, struct heartbeat beat, uint64_t begin_ms,
		 uint64_t end_ms, uint64_t next_rid);

/* What all nodes have reported on one plex, as bounds on the master's clock. */
struct plex_evidence {
	uint64_t covered_ms; /* from then on, at the latest, the map covers every write */
	uint64_t lost_ms;    /* the plex was lost then, at the earliest */
};

/*
 * reports has the volumes of each node; it was requested at asked_ms and complete at answered_ms.
 * Returns false unless every node runs the plex's generation and has lost the plex.
 */
bool evidence_collect(const Vx__Reply *reports, const char *dgid, const Vx__Plex *plex,
		      uint64_t asked_ms, uint64_t answered_ms, struct plex_evidence *out_evidence);

/* Returns the heartbeat that the disk must show on its return, or none if no heartbeat will do. */
struct heartbeat proof_choose(const struct heartbeat_history *history, const Vx__Plex *plex,
			      const struct plex_evidence *evidence);

#endif
