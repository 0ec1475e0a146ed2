/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Snapshots, their origins and snapshot mirrors as a table or as JSON: vxsnap list. */
#ifndef VX_CMD_PRINT_SNAPSHOT_H
#define VX_CMD_PRINT_SNAPSHOT_H

#include <stdio.h>

#include "vxha.pb-c.h"

/*
 * Prints the groups of the reply, or the one that the request names. If the request has operands,
 * only those volumes are printed, with their snapshots and snapshot mirrors; found[i] becomes true
 * if operand i is a volume.
 */
void print_snapshots(const Vx__Reply *reply, const Vx__Request *request, bool *found, bool json,
		     FILE *out);

#endif
