/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Turns the configuration of a set of cloned disks into that of a new disk group (D35). Pure. */
#ifndef VX_VXCONFIGD_METADATA_GROUP_CLONE_H
#define VX_VXCONFIGD_METADATA_GROUP_CLONE_H

#include <stddef.h>
#include <stdint.h>

#include "base/id.h"
#include "vxha.pb-c.h"

/* The epoch of a configuration that has never been imported. No view has so low an epoch. */
#define CLONE_EPOCH 1

struct clone_identity {
	const char *name, *dgid;
	uint8_t random[ID_BYTES];
	const Vx__Config *const *others; /* the imported groups, whose minor numbers are taken */
	size_t other_count;
};

void clone_rename(Vx__Config *config, const struct clone_identity *identity);

/*
 * Fills out_diskid (DISK_ID_SIZE) with the id that the clone of a disk has in the new group. An
 * import that is repeated finds the remaining clones by it.
 */
void clone_diskid(const char *dgid, const char *old_diskid, char *out_diskid);

#endif
