/* SPDX-License-Identifier: GPL-2.0-or-later */
/* V58: the master detaches all plexes on disks that no node can access. Main thread only. */
#ifndef VX_VXCONFIGD_GONE_H
#define VX_VXCONFIGD_GONE_H

#include <stddef.h>
#include <stdint.h>

#include "base/loop.h"
#include "vxha.pb-c.h"

struct configd;

/* The search for failed disks. It is all zeroes while no disk is suspected. */
struct gone {
	struct loop_timer timer;
	bool looking;	     /* the timer, or the scan that it starts, is running */
	size_t seen;	     /* the accessible disks at the previous scan; 0: there was none */
	bool watching;	     /* a scan in a closed view is running */
	size_t watched_seen; /* as seen, for those scans */
};

/* I/O has failed, so the master checks whether a disk has. Does nothing on a slave. */
void gone_suspect(struct configd *configd);
/* Once a second: while the view is closed, each node notes which disks it misses. */
void gone_watch(struct configd *configd);
/* Evaluates a scan that has just ended. */
void gone_looked(struct configd *configd);

#endif
