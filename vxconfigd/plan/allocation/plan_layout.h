/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What a new volume shall look like, as the operands and attributes of vxassist say it. */
#ifndef VX_VXCONFIGD_PLAN_LAYOUT_H
#define VX_VXCONFIGD_PLAN_LAYOUT_H

#include "vxconfigd/plan/allocation/allocate.h"
#include "vxconfigd/plan/work/plan_work.h"

enum layout_init { /* in the order of init= in api/attributes.def */
	LAYOUT_INIT_SYNC, /* mirrors are made equal in the background */
	LAYOUT_INIT_ACTIVE, /* usable at once, mirrors may differ where nothing was written */
	LAYOUT_INIT_NONE, /* not usable before it is started */
	LAYOUT_INIT_ZERO, /* not usable before it is filled with zeroes (V91) */
};

#define LAYOUT_LOGS 2 /* log plexes unless nlog= says otherwise: one disk may be lost */
#define LAYOUT_COLUMNS_MIN 2 /* unless ncol= says otherwise: as the original */
#define LAYOUT_COLUMNS_MAX 8
#define LAYOUT_STRIPE_WIDTH 128 /* 64 KiB, as the original */

/* What the words of layout= and the other attributes say, before they are put together. */
struct layout_words {
	bool mirror, nomirror, stripe, nostripe, log, nolog, layered, layered_concat, nospan, contig;
};

struct layout {
	unsigned int mirrors; /* data plexes */
	unsigned int columns; /* of each; 1: no stripe; 0: a stripe over as many disks as there is room on */
	uint64_t stripe_width; /* of a stripe: sectors of one unit */
	bool layered; /* each column is mirrored for itself (V53): a place for a log has those of all */
	unsigned int log_min, log_max; /* log plexes */
	bool names_log; /* layout= has the word log, whatever the number of mirrors */
	bool names_nolog; /* the command excludes a log */
	bool has_room_for_maps; /* V117: the logs are placed with their change maps */
	enum layout_init init;
	const char *usetype, *comment;
	uint64_t vol_rid; /* plexes for this volume, which has some; 0: for a new one */
	uint64_t replaced_rid; /* the plex of that volume which the new one replaces; 0: none */
	const char *across; /* of a new volume: the tag whose values its mirrors do not share (V80); "": none; NULL: not given */
	bool only_prefers, keeps_rule, is_snapshot; /* as in struct allocate_want */
	uint64_t disk[VX_DISKS_MAX]; /* rids of the disks that may be used; count 0: all */
	size_t disk_count;
	uint64_t log_disk[VX_DISKS_MAX]; /* logdisk=; count 0: the logs may use the same disks */
	size_t log_disk_count;
	bool allsites, siteconsistent; /* V150 */
	bool ordered; /* -o ordered */
	enum allocate_span span;
	uint64_t freed_since_s; /* as in struct allocate_want */
};

/* Adds what layout= says to out_words. 0 or a message. */
int plan_layout_words(struct plan_work *work, struct layout_words *out_words);

/* Reads the attributes; operands from first_disk on are storage specifications. 0 or a message. */
int plan_layout_read(struct plan_work *work, size_t first_disk, struct layout *out_layout);

/* A size in sectors, at least 1, rounded up to the alignment. 0 or a message. */
int plan_layout_size(struct plan_work *work, const char *text, uint64_t *out_len);

/* Returns how many logs a volume with so many mirrors gets by default: with local disks, one for each (V192). */
unsigned int plan_layout_log_count(const Vx__Config *config, unsigned int mirrors);

/* Dirty region size of a volume of len sectors with this layout; 0: no log. */
uint64_t plan_layout_region(const struct layout *layout, uint64_t len);

/* V246: returns the time from which freed space counts as recent. */
uint64_t plan_layout_freed_since_s(const struct plan_work *work);

/* Disks chosen by the operands from first on (plan_storage.h). 0 or a message. */
int plan_layout_disks(struct plan_work *work, size_t first, struct layout *layout);

/* The same for a list with commas in place of the operands; NULL: no disk is named. Their sectors suit vol. */
int plan_layout_named_disks(struct plan_work *work, const Vx__Vol *vol, const char *names, struct layout *layout);
/* The plex at that place, with its subdisks; every node must reach its disks. The states are the
 * caller's. */
Vx__Plex *plan_layout_add_plex(struct plan_work *work, const Vx__Vol *vol, uint64_t stripe_width,
			       const struct allocate_plex *place);
/* The same without subdisks. */
Vx__Plex *plan_layout_add_geometry(struct plan_work *work, const Vx__Vol *vol, uint64_t stripe_width,
				const struct allocate_plex *place);

/* A subdisk at that place; whether every node must reach its disk is the caller's. */
Vx__Sd *plan_layout_add_subdisk(struct plan_work *work, const Vx__Plex *plex, uint32_t column,
				uint64_t plex_offset, const struct allocate_extent *extent);

/* Places a volume of len sectors. As allocate_volume(). */
int plan_layout_place(const Vx__Config *config, const struct layout *layout, uint64_t len,
		      struct allocation **out_allocation, char *out_reason);

/* Finds the length of the largest new volume with that layout. Returns 0 or a message. */
int plan_layout_largest(struct plan_work *work, const struct layout *layout, uint64_t *out_len);

#endif
