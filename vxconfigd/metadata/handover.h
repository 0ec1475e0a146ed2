/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * What the records keep when a host takes its disks away in order, or is late for a start: the
 * proofs for a fast resync, and the volumes that wait for it (LOCAL-DISKS.md T30 to T34). Pure.
 */
#ifndef VX_VXCONFIGD_METADATA_HANDOVER_H
#define VX_VXCONFIGD_METADATA_HANDOVER_H

#include "vxconfigd/format/heartbeat.h"
#include "vxconfigd/metadata/setback.h"

/* What the master has read from the disks. Both functions return NULL for a disk that is missing.
 */
struct handover_disks {
	setback_stamp_of *stamp_of;
	const struct heartbeat_peers *(*peers_of)(void *ctx, const char *diskid);
	void *ctx;
};

/* T32: records that the master is to start the stopped volume when its plexes are accessible. */
void handover_volume_waits(Vx__Vol *vol);

/* T30: returns true for a started volume whose last up-to-date plex leaves with the host. */
bool handover_takes_volume(const Vx__Config *config, const Vx__Vol *vol, const char *host,
			   bool (*is_seen)(void *ctx, const char *diskid), void *ctx);
/* T14: returns true if any volume is accessible with the disks of the host, and not without them.
 */
bool handover_needs_host(const Vx__Config *config, const char *host,
			 bool (*is_seen)(void *ctx, const char *diskid), void *ctx);

/*
 * T30: detaches what the group can do without on the disks of the host, and records the close
 * generation that those disks must get. Returns false if none of them is accessible.
 */
bool handover_begin(Vx__Config *config, const char *host,
		    bool (*is_seen)(void *ctx, const char *diskid), void *ctx);

/* T30: returns true if a host has handed over its disks since before. */
bool handover_has_begun(const Vx__Config *before, const Vx__Config *after);

/*
 * T32, T33: completes the opening of a group, which has left out the missing disks of found to
 * make config. stored has the version with which the group was last in use.
 */
void handover_open(const Vx__Config *found, struct disk_stamp stored,
		   const struct handover_disks *disks, Vx__Config *config);

/* T31: gives the hosts that have left their copies back, if the accessible ones stay a majority. */
void handover_restore_copies(Vx__Config *config, bool (*is_seen)(void *ctx, const char *diskid),
			     void *ctx);

/* T32: returns true for a volume that has waited for a host, and can be started now. */
bool handover_volume_is_due(const Vx__Config *config, const Vx__Vol *vol,
			    bool (*is_seen)(void *ctx, const char *diskid), void *ctx);

/*
 * Detaches the missing plexes of such a volume (T32) or of a store (V138), which is about to start.
 * It does nothing without an accessible up-to-date plex.
 */
void handover_start(Vx__Config *config, const Vx__Vol *vol,
		    bool (*is_seen)(void *ctx, const char *diskid), void *ctx);

/* T34: returns true for a plex that has left, and lacks nothing unless the change maps say so. */
bool handover_may_be_unchanged(const Vx__Config *config, const Vx__Plex *plex);

/* T34: makes such a plex up to date again. Returns false unless its volume is CLEAN and waits. */
bool handover_keep(Vx__Config *config, Vx__Plex *plex);

/* Begins the generations that a waiting volume needs, and drops the records whose reason has ended.
 */
void handover_follow(const Vx__Config *before, Vx__Config *after);

#endif
