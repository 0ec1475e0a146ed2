/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Reading and writing whole maps of a dirty region log, blocking: for worker threads, never for a
 * lane.
 *
 * What cannot be read or does not decode counts as dirty (V14), so nothing here fails for that; the
 * log plexes that gave errors are named, so that vxconfigd can be told.
 */
#ifndef VX_VOLIO_DRL_DISK_H
#define VX_VOLIO_DRL_DISK_H

#include <stdbool.h>
#include <stdint.h>

#include "volio/drl/changes.h"
#include "volio/config/volconf.h"
#include "volio/drl/drl_format.h"

#define DRL_GIVEN_UP UINT32_MAX /* in drl_disk.at */

/* The start of each log plex. */
struct drl_heads {
	uint8_t *data[VX_PLEXES_MAX];
	size_t length[VX_PLEXES_MAX];
	bool collects_writes;
};

struct drl_disk {
	const struct volconf *conf; /* with at least one log plex */
	uint32_t hung;		    /* bit set of log plexes whose transfers fail at once (V54) */
	uint32_t failed;	    /* out: bit set of log plexes with I/O errors */
	uint32_t spoilt;	    /* out: those of them that answer, but have lost a block on which blank space depends (V243) */
	bool corrupt;		    /* out: some block decoded on no log plex */
	bool newer;		    /* out: ... for a newer program wrote it */
	bool uneven;		    /* out: some block that was read is not the same on every log plex, or lists fine marks */
	bool begins_maps;	    /* in: its change maps begin with this log, so nothing has changed yet */
	bool rewrites_unreadable;   /* in: a read error makes the block damaged, and not the log plex failed (V14) */
	uint32_t full;		    /* out: those of the failed log plexes whose thin pool is full (V62) */
	struct drl_heads *heads;    /* NULL: each block is read from the disk */
	_Atomic uint32_t at;	    /* bit of the log plex that has the worker's last transfer */
	_Atomic uint32_t transfers; /* that it has begun */
};

/* From another thread: no further transfer begins. Returns the bit of the log plex where one may be under way, or 0. */
uint32_t drl_disk_give_up(struct drl_disk *log);

struct drl_block_id drl_disk_id(const struct volconf *conf, enum drl_kind kind, uint32_t slot, uint32_t index);
/* These two work on one log plex, and return false after an I/O error. */
bool drl_disk_transfer(struct drl_disk *log, uint32_t plex, uint64_t offset, void *data, size_t size, bool write);
bool drl_disk_sync(struct drl_disk *log, uint32_t plex);

/*
 * Reads the maps up to those of these slots, in one transfer for each log plex. Later reads take their blocks from there,
 * until the first write or invalid block. heads must be zeroed.
 */
void drl_disk_read_heads(struct drl_disk *log, uint32_t slots, struct drl_heads *heads);
void drl_disk_free_heads(struct drl_disk *log, struct drl_heads *heads);

/* These log plexes have no valid version of a block. With blank space they count as failed then (V243). */
void drl_disk_note_corrupt(struct drl_disk *log, uint32_t plexes);
/* Afterwards, in the main thread: a warning if something was corrupt. */
void drl_disk_tell_damage(const struct drl_disk *log);

/* Reads the recovery map into map (or'ed). */
void drl_disk_read_recovery(struct drl_disk *log, uint64_t *map, uint64_t *out_sequence);
/* Reads the active map of a slot into map (or'ed). */
void drl_disk_read_active(struct drl_disk *log, uint32_t slot, uint64_t *map,
			  uint64_t *out_sequence);
/* V39: adds what the active map of a slot has had since the generation of changes began. */
void drl_disk_read_changes(struct drl_disk *log, uint32_t slot, struct changes *changes);
/* V40: what was written since the generation of the configuration began, into map (or'ed). */
void drl_disk_read_lacking(struct drl_disk *log, uint64_t *map);
/* Writes the recovery map durably with a sequence that is higher than before. Bits that it loses stay as changes (V39).
 * fine_hash: of the fine map that holds for it (V180), or 0. -EIO: on no log plex. */
int drl_disk_write_recovery(struct drl_disk *log, const uint64_t *map, uint64_t sequence, uint64_t fine_hash);

/*
 * V15: folds the active maps of slots (bit set) into the recovery map: the recovery map is durable
 * before an active map is cleared, so that it can be done again at any point. out_regions: that it
 * then has. -VX_E_VERSION: it is the log of a newer program, nothing was written.
 */
int drl_disk_fold(struct drl_disk *log, uint32_t slots, uint32_t *out_regions);
/* The recovery map with its FastResync bits. */
struct drl_recovery {
	uint64_t *map, sequence;
	uint64_t fine_hash; /* V180: a caller that adds to the map replaces it. */
	struct changes changes;
};

void drl_recovery_read(struct drl_disk *log, struct drl_recovery *out_recovery);
/* V18: adds to map and changes what a node must keep in its slot, and returns the slot's sequence. */
uint64_t drl_disk_take_slot(struct drl_disk *log, uint32_t slot, const struct drl_recovery *recovery, uint64_t *map, struct changes *changes);
/* Writes it durably, with the next sequence. Returns -EIO if no log plex has it. */
int drl_recovery_write(struct drl_disk *log, struct drl_recovery *recovery);
void drl_recovery_free(struct drl_recovery *recovery);
/* Adds regions to those bits, and returns as drl_recovery_write(). */
int drl_disk_add_changes(struct drl_disk *log, const uint64_t *regions);
/* V117: the log of old, whose volume is suspended on all nodes, becomes one with change maps, or a longer one. */
int drl_disk_convert(struct drl_disk *log, const struct volconf *old);
/*
 * V32: a new log, durable: header, recovery map as given (NULL: all clear), active maps clear.
 * live: other log plexes of the volume, which are in use: what they have is added, with their
 * sequences and changes, so that nothing is forgotten if they are lost. NULL: there are none.
 */
int drl_disk_format(struct drl_disk *log, struct drl_disk *live, const uint64_t *recover);
/*
 * V32: before that, of a volume that is quiet and has had no log: flushes its plexes, since no mark of the new log would
 * say where a loss of power makes them differ. 0 or -EIO.
 */
int drl_disk_settle(const struct volconf *conf);
/*
 * V33: the log of old, whose volume is quiet on all nodes, becomes that of log's configuration. If
 * the regions change all maps are written, and what any had is in the new recovery map; else the
 * active maps stay.
 */
int drl_disk_reshape(struct drl_disk *log, const struct volconf *old);

#endif
