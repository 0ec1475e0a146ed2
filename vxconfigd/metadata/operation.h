/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Long operations: the copies and zeroings that continue after a request's transaction. Each is
 * identified by the ids of its records, so a rename or a new master does not matter. Pure.
 */
#ifndef VX_VXCONFIGD_METADATA_OPERATION_H
#define VX_VXCONFIGD_METADATA_OPERATION_H

#include "vxha.pb-c.h"

#define OPERATION(kind) VX__OPERATION_KIND__OPERATION_##kind

/*
 * Names in the reply the operations that belong to the request, by the "awaits" of its verb. The
 * master does that when it plans. The utility does it if the reply names none, because the master's
 * reply was lost. before may be NULL for AWAITS_NEW_VOLUME.
 */
void operations_name(const Vx__Request *request, const Vx__Config *before, const Vx__Config *after,
		     Vx__Reply *reply);
/* Names the attaches of a volume's snapshot mirrors, or of the one with the name plex. */
void operations_name_snapshot_mirrors(const Vx__Config *config, const char *volume,
				      const char *plex, Vx__Reply *reply);
void operations_clear(Vx__Reply *reply);

enum copy_state {
	COPY_COMPLETE,
	COPY_RUNNING,
	COPY_PLEX_FAILED,
	COPY_RESYNC_FAILED,
	COPY_VOLUME_FAILED, /* the first synchronization, the zeroing, or that of new space */
};

/* The pointers belong to the reply or to the group that was judged. */
struct verdict {
	enum copy_state state;
	const Vx__Operation *operation; /* the first one in that state; NULL if there are none */
	const Vx__Plex *plex;		/* its plex; NULL: it has none, or none any more */
	const char *reason;
	uint32_t complete;	 /* so many operations are complete */
	const Vx__Plex *stalled; /* a plex that has failed and is still in its volume */
};

/*
 * Judges the operations of the reply, or those of one volume if vol_rid is not 0. A failure counts
 * only when no other operation still runs. was_running has a flag for each operation, which is
 * false before the first call.
 */
struct verdict operations_judge(const Vx__Reply *reply, uint64_t vol_rid, bool *was_running,
				const Vx__GroupInfo *group);

#endif
