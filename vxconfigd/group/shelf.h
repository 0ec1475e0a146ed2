/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The configuration copies that this node has in hand, by group: one struct copies for each, kept
 * from view to view, so that it is known when no write is in flight (R4).
 */
#ifndef VX_VXCONFIGD_SHELF_H
#define VX_VXCONFIGD_SHELF_H

#include <stdbool.h>

#include "vxconfigd/group/configd.h"
#include "vxconfigd/store/copies.h"

int shelf_create(struct configd *configd, struct shelf **out_shelf);

/*
 * The copies of a group. The disks are those whose label names the group, and those of config (may
 * be NULL) that hold a copy, as they are seen now: what is asked of the copies from now on goes to them.
 * NULL: too many disks, or none.
 */
struct copies *shelf_open(struct shelf *shelf, const char *dgid, const Vx__Config *config);
/* D48: the same, but a disk that refuses writes counts as inaccessible. */
struct copies *shelf_open_writable(struct shelf *shelf, const char *dgid, const Vx__Config *config);
/* The same with the disks that hold copies of config (a new group, adddisk, rmdisk, a new view). */
struct copies *shelf_set(struct shelf *shelf, const Vx__Config *config);
/* As it is in hand; NULL: not opened yet. */
struct copies *shelf_find(struct shelf *shelf, const char *dgid);
/* Closes the device of a disk in the copies of every group, so that its LUN can be removed. */
void shelf_close_disk(struct shelf *shelf, const char *diskid);
/* Writes in flight and to come, of all groups. */
size_t shelf_writes(const struct shelf *shelf);
/* Calls fn(ctx) from the loop once there are none. */
void shelf_when_written(struct shelf *shelf, void (*fn)(void *ctx), void *ctx);

/* Of the members and claimants that copies name: who is neither a member nor a leaver of the view. The survey of the
 * view did not see these copies, so nobody has proven that it writes no more (T17). NULL: nobody. */
const Vx__Member *cview_unproven(const Vx__View *view, const struct copies_found *found);
#define UNPROVEN_TEXT "its disks record node %.64s as a member, and its fencing has not been confirmed"

#endif
