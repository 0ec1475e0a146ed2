/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Whether a plex that returns is copied in full, and why (V40). Only this module changes the
 * FastResync generation of a plex (Plex.since), so none ends without a cause. Pure.
 */
#ifndef VX_VXCONFIGD_METADATA_VOLUME_FULL_COPY_H
#define VX_VXCONFIGD_METADATA_VOLUME_FULL_COPY_H

#include <stdint.h>

#include "vxha.pb-c.h"

/*
 * X(name, number, the words that follow "because"). The records store the numbers, so never reuse
 * one. docs/disk-failures.md has a row for each cause.
 */
#define FULL_COPY_CAUSES(X) \
	X(NOFMR, 1, "the command has the option nofmr") \
	X(NO_LOG, 2, "the volume has no log (vxassist addlog)") \
	X(NOT_RECORDED, 3, "no log has recorded what the plex lacks") \
	X(LOG_LOST, 4, "the volume has lost its last log or its change maps") \
	X(NO_PROOF, 5, "nothing proves that its disk has not been rolled back since the detach") \
	X(OLDER_DISK, 6, "its disk is older than it was at the detach") \
	X(STALE_DISK, 7, "its disk has missed a stop or a deport of the group") \
	X(UNFINISHED, 8, "an earlier copy to it has not ended") \
	X(DISSOCIATED, 9, "it was no plex of the volume") \
	X(NEW_SUBDISKS, 10, "it has got new subdisks") \
	X(REPLACED_DISK, 11, "its disk was replaced") \
	X(UNREADABLE, 12, "it has lost sectors that the other plexes have") \
	X(MENDED, 13, "it was offline, or vxmend has marked it stale") \
	X(OTHER_CHOSEN, 14, \
	  "a command has chosen other data or another length for the stopped volume") \
	X(SNAPSHOT, 15, "no log has recorded how the snapshot and its origin differ") \
	X(IMPORT, 16, "the group was imported, and no change maps have lasted") \
	X(MOVED, 17, "the volume has moved to another group without change maps") \
	X(CONFIG_RESTORED, 18, "the volume was made from a description or a configuration backup")

enum full_copy_cause : uint32_t {
	FULL_COPY_NONE = 0, /* Only the changes are copied. */
#define FULL_COPY_ENUM(name, number, text) FULL_COPY_##name = (number),
	FULL_COPY_CAUSES(FULL_COPY_ENUM)
#undef FULL_COPY_ENUM
};

/* What the records alone do not say about an attach. */
struct attach_evidence {
	bool has_nofmr;
	bool is_vouched_for; /* The administrator has named the plex with -o fmr. */
	bool is_proven;	     /* Its disks show their heartbeat or close generation (V78, T30). */
};

/* Returns NULL for a number that is no cause. */
const char *full_copy_text(enum full_copy_cause cause);
/* Returns the cause that the record of the plex has, or FULL_COPY_NONE. */
enum full_copy_cause plex_full_copy_cause(const Vx__Plex *plex);

/* The plex lacks only the writes of that generation. With 0 it is up to date, or lacks all. */
void plex_begin_tracking(Vx__Plex *plex, uint64_t generation);
/*
 * The plex is to be copied in full. Its record keeps the cause until that copy has ended, unless
 * it has an earlier one or is up to date. FULL_COPY_NOT_RECORDED is the default, and is not stored.
 */
void plex_end_tracking(Vx__Plex *plex, enum full_copy_cause cause);

/* Decides the attach of a data plex that is detached from the volume, or is dissociated. */
enum full_copy_cause full_copy_decide(const Vx__Config *config, const Vx__Vol *vol,
				      const Vx__Plex *plex, struct attach_evidence evidence);
/* Carries that decision out. */
void full_copy_apply(Vx__Plex *plex, enum full_copy_cause cause);

/* Drops the causes that have ended. */
void full_copy_follow(const Vx__Config *before, Vx__Config *after);
/* Puts the causes of the copies that a plan begins into words, for the log and for vxtask. */
void full_copy_explain(Vx__Config *config);

#endif
