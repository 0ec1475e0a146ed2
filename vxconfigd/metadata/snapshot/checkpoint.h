/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * V202: a checkpoint is the moment of a snapshot, as the origin's change maps know it. It outlasts
 * the snapshot, and the maps then list what has changed since. Pure.
 */
#ifndef VX_VXCONFIGD_METADATA_SNAPSHOT_CHECKPOINT_H
#define VX_VXCONFIGD_METADATA_SNAPSHOT_CHECKPOINT_H

#include "vxha.pb-c.h"

#define CHECKPOINT_TEXT_SIZE 200

/* All but generation and len are fields of the origin's record. */
struct checkpoint {
	uint64_t rid, maps, generation;
	uint64_t len; /* All later sectors count as changed. */
	uint64_t shrinks, restored, snapshot_time_s, written_in;
};

/* Returns false unless the origin of the space-optimized snapshot has had change maps since. */
bool checkpoint_of(const Vx__Config *config, const Vx__Vol *snapshot, struct checkpoint *out);
/* Returns NULL if the volume's maps show all changes since the checkpoint, or else why not. */
const char *checkpoint_fault(const Vx__Config *config, const Vx__Vol *vol,
			     const struct checkpoint *checkpoint);

/* The text is no valid name of a volume. It has at most CHECKPOINT_TEXT_SIZE bytes. */
const char *checkpoint_format(const struct checkpoint *checkpoint, char *out_text);
bool checkpoint_parse(const char *text, struct checkpoint *out);

#endif
