/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Disks that no node sees any more: the master detaches all that is on them (V58). Main thread
 * only. */
#ifndef VX_VXCONFIGD_GONE_H
#define VX_VXCONFIGD_GONE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/loop.h"
#include "vxha.pb-c.h"

struct configd;

/* Zeroes: nothing is suspected. */
struct gone {
	struct loop_timer timer;
	bool looking; /* the timer runs, or the look that it begins */
	size_t seen;  /* disks, at the look before; 0: there was none */
};

/* One may be gone: I/O has failed. Does nothing on a slave. */
void gone_suspect(struct configd *configd);
/* The disks have just been looked at. */
void gone_looked(struct configd *configd);

#endif
