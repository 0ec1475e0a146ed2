/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The events that vxiod sends to vxconfigd about volumes. Main thread only. */
#ifndef VX_VOLIO_EVENTS_H
#define VX_VOLIO_EVENTS_H

#include <stdbool.h>
#include <stdint.h>

struct volume;

/* When each kind of error was last logged. All zeroes: never. */
struct events_log {
	uint64_t logged_ms, conflict_logged_ms,
		full_logged_ms[2]; /* [1]: of a plex to be detached */
};

/* Events to every connection. */
void control_plex_error(struct volume *volume, uint64_t plex_rid, uint64_t offset, uint64_t length,
			bool write, int error);
void control_synced(struct volume *volume, uint64_t regions, uint64_t all_regions, uint64_t ms,
		    const uint64_t *attach, uint32_t attaches);
/* The comparison with that number has ended. */
void control_verified(struct volume *volume, uint64_t number);
/* V120: the operations with these numbers are complete below that byte. */
void control_reached(struct volume *volume, uint64_t offset, const uint64_t *number,
		     uint32_t numbers);
/* Requests of it would fail: vxconfigd is to find out whether all disks are away (V55). */
void control_stranded(struct volume *volume);
/* I/O errors on log plexes (bit set of their indexes). */
void control_log_errors(struct volume *volume, uint32_t plexes, uint32_t spoilt);

/* V98: asks vxconfigd to list these bytes as unreadable, or to take them off the list. */
void control_unreadable(struct volume *volume, uint64_t offset, uint64_t length, bool is_rewritten);

#endif
