/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * One volume as the I/O threads need it: a checked, immutable snapshot of the configuration.
 *
 * Made by the main thread from the records of a group, handed to the volume's I/O thread at a quiet
 * moment, freed by the main thread when the next one has taken its place (V3) and no worker reads or
 * writes maps by it. Offsets are bytes.
 */
#ifndef VX_VOLIO_VOLCONF_H
#define VX_VOLIO_VOLCONF_H

#include <stdbool.h>
#include <stdint.h>

#include "base/format/checksum_size.h"
#include "base/limits.h"
#include "base/format/sector_ranges.h"
#include "volio/config/blank_chunks.h"
#include "volio/config/iodisk.h"
#include "volio/config/layout.h"
#include "volio/config/pace.h"
#include "volio/config/volconf_index.h"
#include "vxha.pb-c.h"

#define VOLCONF_OWNER_SIZE 257 /* LOGIN_NAME_MAX, and the end of the string */

struct volconf_plex {
	uint64_t rid;
	uint64_t attach; /* number of its last attach, 0: none */
	bool filling;	 /* that attach goes on */
	bool sparse;	 /* it is the target of a move, and has holes (V82) */
	uint64_t since;	 /* the generation that it lacks, if that is the volume's (V40) */
	uint64_t lacks_from; /* with change maps: it also lacks all bytes from here on */
	uint64_t filled; /* V120: its attach is complete below this byte */
	char name[VX_NAME_MAX + 1];
	struct layout layout;
};

/* Counted are the transfers of each subdisk: a plex is their sum. */
struct volconf_subdisk {
	uint64_t rid, plex_rid;
	char name[VX_NAME_MAX + 1];
	struct io_counters counters;
};

/* The owner, group and mode of a volume's devices, as its record has them (V67). */
struct volconf_permissions {
	char user[VOLCONF_OWNER_SIZE], group[VOLCONF_OWNER_SIZE]; /* a name or a number; "": root */
	uint32_t mode;
};

/* The change maps of a volume (V110). All zeroes: it has none. */
struct volconf_maps {
	uint64_t id, generation;
	uint64_t grain_bytes;
	uint64_t unwritten_from; /* V114 */
	uint64_t blank, blank_from, blank_since; /* V116 */
	uint64_t written_in; /* V175 */
	uint64_t fine_offset, fine_end; /* V180: the place of the fine map in a log plex that is so long */
};

/* V240: the range that a pass with this number is to zero. All zeroes: there is none. */
struct volconf_pass {
	uint64_t number, first, end;
};

/* The checksums of the verification that is under way (V176). All zeroes: it has none. */
struct volconf_checksums {
	uint64_t generation;
	uint64_t log_offset; /* bytes */
	struct checksum_identity identity; /* without the hash of the group */
};

/* The link of a volume (V130). All zeroes: it has none. */
struct volconf_link {
	uint64_t id, source, store, length;
	uint64_t linked; /* of its volume */
	Vx__LinkKind kind;
	bool is_valid, is_paused;
	bool was_repaired; /* V221 */
	uint32_t slow_ms; /* the throttle of its fill (V137) */
	uint64_t io_bytes;
	struct { /* V137; a length of 0: there is none */
		uint64_t source_maps, source_since, own_maps, own_since, length;
	} base;
};

/* V85, V140: a generation of 0 has ended. All zeroes: the volume is no snapshot. */
struct volconf_snapshot {
	uint64_t origin, origin_since, own_since;
	uint64_t common_length; /* The two may differ anywhere from here on. */
};

/* Of a cache or a map volume. All zeroes: it is neither. */
struct volconf_store {
	uint64_t id;
	bool is_formatted;
	uint32_t grows_at; /* per cent; 0: it does not grow */
};

struct volconf {
	uint32_t uses; /* main thread: whoever still needs it frees it */
	struct volconf *before; /* main thread: keeps disks open on which transfers are overdue (V54) */
	char group[VX_NAME_MAX + 1], name[VX_NAME_MAX + 1], dgid[128];
	uint64_t rid;
	uint64_t length; /* bytes */
	uint32_t minor;
	bool enabled;	/* takes I/O */
	bool is_new;	/* VOL_SYNC, VOL_NEEDSYNC: plexes were never made equal */
	bool was_clean; /* VOL_CLEAN: stopped in order */
	bool exclusive; /* one node at a time may have it open (V46) */
	bool moves_log; /* a log has moved, and vxconfigd is to remove the old one (V82) */
	bool withheld;	/* V91: it has no devices, because it or a subvolume is being zeroed */
	uint64_t zeroing; /* V91: its resync writes zeroes to all plexes, and reports this number; 0: it copies */
	bool reclaims; /* V121: that resync only discards */
	bool awaits_image;     /* V203 */
	bool is_of_backup;     /* V204: vxbackup reads or writes it */
	char log_dgid[128];    /* D51: the blocks of its logs carry this group id ... */
	uint64_t log_rid;      /* ... and this record id */
	bool is_snapshot;      /* V103 */
	struct volconf_permissions permissions;
	bool layered;	       /* V53: the columns of its plex are subvolumes; it has no disks */
	uint64_t upper_rid;    /* of a subvolume: whose column it is, and which */
	uint32_t column;
	struct pace pace;
	uint32_t block; /* its sector size (V64), or else the largest block of its disks */
	bool block_is_fixed;
	Vx__ReadPolicy read_policy;
	uint32_t prefer;	   /* index of the preferred plex */
	uint32_t near;		   /* V155, V190: the plexes that reads prefer, a bit set */
	bool is_fss;		   /* its group may have exported disks */
	bool has_exported_disk;	   /* V206: a node exports one of its own disks */
	bool is_all_remote;	   /* V191: each plex that is read has a disk of another node */
	bool has_array_disk;	   /* V191: some of its data lies on a disk that no host exports */
	struct volconf_plex *plex; /* ACTIVE ones, then those that are being attached */
	uint32_t plexes;	   /* ACTIVE: are read; the first is the source (V21) */
	uint32_t written;	   /* with those that are being attached (V31) */
	struct volconf_plex *log; /* enabled log plexes */
	uint32_t logs;
	struct iodisk **disk; /* layout_extent.disk is an index here */
	uint32_t disks;
	struct volconf_subdisk *subdisk; /* layout_extent.subdisk is an index here */
	uint32_t subdisks;
	uint64_t region_bytes; /* also of a volume without a log: unit of its resync */
	uint32_t regions;      /* 0: one plex, nothing to keep equal, and none that was detached lately */
	uint64_t since;	       /* generation of changes that the log keeps (V38), or the id of its change maps; 0: none */
	struct volconf_maps maps;
	struct volconf_pass pass;
	uint64_t undecided_bytes;    /* V244: requests to so much of its end fail */
	struct blank_chunks *chunks; /* V242; NULL: no I/O waits for blank space */
	struct volconf_checksums checksums; /* main thread and workers */
	struct sector_ranges *unreadable; /* V98; NULL: none */
	uint64_t linked;	    /* Vol.linked */
	_Atomic uint64_t *writable; /* V131: the regions that a write need not wait for; NULL: all */
	bool has_link, is_cached;
	struct volconf_link link;   /* main thread */
	struct volconf_store store; /* main thread */
	struct volconf_snapshot snapshot; /* main thread */
};

/* Bytes that are all listed as unreadable, or all not. */
struct volconf_run {
	uint64_t length;
	bool is_unreadable;
};

/* Finds or gives the disk of a diskid; NULL: not there. */
typedef struct iodisk *volconf_disk_fn(void *ctx, const char *diskid);

/*
 * Builds and checks the snapshot of vol. Each disk is got (iodisk_get). 0; -VX_E_INVAL,
 * -VX_E_NODISK, -ENOMEM with a text in out_reason. *out_conf is set unless memory is out, also
 * after a failure, and belongs to the caller: it may hold disks.
 */
int volconf_make(const struct volconf_index *index, const Vx__Vol *vol, volconf_disk_fn *find,
		 void *ctx, struct volconf **out_conf, char *out_reason);
/* One more who will free it: a job of a worker, which outlives a change of the configuration. */
struct volconf *volconf_get(struct volconf *conf);
void volconf_free(struct iodisk_set *set, struct volconf *conf);
/* Would I/O and its log go the same way? Names count as well. */
bool volconf_is_same(const struct volconf *a, const struct volconf *b);
bool volconf_logs_are_same(const struct volconf *a, const struct volconf *b);
bool volconf_attaches_are_same(const struct volconf *a, const struct volconf *b);
/* What old has counted, subdisk by subdisk; nothing of it is in flight. */
void volconf_take_counters(struct volconf *conf, const struct volconf *old);
/* Is nothing copied although it may differ (V43)? An attach needs all of it. */
bool volconf_is_given_up(const struct volconf *conf);
/* Can devices be made of it? */
bool volconf_is_usable(const struct volconf *conf);
/* The plex or log with that record id; NULL: none that takes I/O. */
const struct volconf_plex *volconf_plex(const struct volconf *conf, uint64_t rid);
/* Plexes with a part on that disk (an index), a bit set: all of them failed when it could not be flushed. */
uint32_t volconf_plexes_on(const struct volconf *conf, uint32_t disk);
bool volconf_has_remote_disk(const struct volconf *conf);
/* V9: returns false if a disk with data of the volume cannot punch holes that take no space. Any thread. */
bool volconf_can_discard(const struct volconf *conf);
/* V98: returns the run that begins at offset, and ends at end or before. Any thread. */
struct volconf_run volconf_next_run(const struct volconf *conf, uint64_t offset, uint64_t end);
/* The disk ids that the volume needs: calls fn for each (again for each use). */
void volconf_need_disks(const struct volconf_index *index, const Vx__Vol *vol,
			void (*fn)(void *ctx, const Vx__Dm *dm), void *ctx);

static inline bool volconf_has_unreadable(const struct volconf *conf, uint64_t offset, uint64_t end)
{
	return conf->unreadable != NULL &&
	       sector_ranges_find(conf->unreadable,
				  (struct sector_range){ offset / VX_SECTOR, (end + VX_SECTOR - 1) / VX_SECTOR }) != NULL;
}

static inline bool volconf_has_maps(const struct volconf *conf)
{
	return conf->maps.id != 0 && conf->logs > 0;
}

/* V180: returns true if the volume has logs, and each has room for a fine map. */
static inline bool volconf_has_fine_map(const struct volconf *conf)
{
	bool has_room = volconf_has_maps(conf) && conf->maps.fine_end > conf->maps.fine_offset;

	for (uint32_t i = 0; i < conf->logs; i++) {
		has_room = has_room && conf->log[i].layout.length >= conf->maps.fine_end;
	}
	return has_room;
}

static inline uint32_t volconf_grains(const struct volconf *conf)
{
	return (uint32_t)((conf->length + conf->maps.grain_bytes - 1) / conf->maps.grain_bytes);
}

/* The region that has this byte. Any thread. */
static inline uint32_t volconf_region(const struct volconf *conf, uint64_t offset)
{
	return (uint32_t)(offset / conf->region_bytes);
}

#endif
