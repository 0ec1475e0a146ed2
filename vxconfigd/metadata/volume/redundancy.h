/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Whether a volume has all the mirrors and logs that its records give it (V79). Pure. */
#ifndef VX_VXCONFIGD_METADATA_VOLUME_REDUNDANCY_H
#define VX_VXCONFIGD_METADATA_VOLUME_REDUNDANCY_H

#include "vxconfigd/metadata/volume/failure_domain.h"

/* X(name, word), from the best to the worst. */
#define REDUNDANCY_STATES(X) \
	X(FULL, "full") \
	X(UNMIRRORED, "unmirrored") /* it has one mirror, or all in one failure domain */ \
	X(REBUILDING, "rebuilding") /* all that it lacks is being attached */ \
	X(DEGRADED, "degraded")

enum redundancy_state {
#define REDUNDANCY_ENUM(name, word) REDUNDANCY_##name,
	REDUNDANCY_STATES(REDUNDANCY_ENUM)
#undef REDUNDANCY_ENUM
};

/* A layered volume has the figures of its worst subvolume. */
struct redundancy {
	enum redundancy_state state;
	struct plex_counts plexes;   /* only the lasting mirrors and logs */
	struct common_domain common; /* V195 */
};

/* Returns one entry for each volume, in the order of config->vol. The caller frees the list. */
struct redundancy *redundancy_of_volumes(const Vx__Config *config);
const char *redundancy_word(enum redundancy_state state);
/* Writes "1 of 2 mirrors up to date, 1 of 2 logs attached" into out_text (VX_REASON_MAX). */
void redundancy_describe(const struct redundancy *redundancy, char *out_text);

#endif
