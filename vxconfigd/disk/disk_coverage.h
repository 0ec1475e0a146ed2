/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Asks `vxclustadm coverage` whether the cluster's fencing protects some disks (R26). */
#ifndef VX_VXCONFIGD_DISK_COVERAGE_H
#define VX_VXCONFIGD_DISK_COVERAGE_H

#include <stddef.h>

#include "base/loop.h"

/*
 * Returns true if done() will be called, once, from the loop. refusal names the first disk that is
 * not covered, with the remedy. It is NULL if all are covered, and also if that is not known, as on
 * a node without Pacemaker: vxclustd checks the coverage again when a node is fenced.
 */
bool disk_coverage_ask(struct loop *loop, const char *const *diskid, size_t count,
		       void (*done)(void *ctx, const char *refusal), void *ctx);

#endif
