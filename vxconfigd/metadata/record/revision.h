/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A revision is a copy-on-write successor of a configuration, its base. The two share every disk,
 * volume, plex and subdisk record that has not changed, so that a small change copies, checks and
 * frees few records. Pure.
 *
 * While both exist, the caller must not edit the records of either in place, and must free the
 * first one with revision_free(). The survivor is an ordinary configuration.
 */
#ifndef VX_VXCONFIGD_METADATA_RECORD_REVISION_H
#define VX_VXCONFIGD_METADATA_RECORD_REVISION_H

#include <stddef.h>

#include "vxconfigd/metadata/record/owner_index.h"
#include "base/model/record_list.h"
#include "vxha.pb-c.h"

/* Returns a revision that equals base. It has its own group record and outcomes. */
Vx__Config *revision_create(const Vx__Config *base);

/* Does config_replay() on the revision, and leaves the base as it is. */
[[nodiscard]] int revision_replay(Vx__Config *revision, const Vx__Config *base,
				  const Vx__Delta *delta, char *out_reason);

/*
 * Returns true if only states or attributes of volumes without layers and of their plexes differ.
 * Every record then keeps its place in its list, its name and its owner.
 */
bool revision_is_local(const Vx__Config *revision, const Vx__Config *base);

/*
 * Returns what config_check() returns for the revision, provided that the base passes it. Of a
 * local revision it examines only the changed volumes. The index is that of the base.
 */
[[nodiscard]] int revision_check(const Vx__Config *revision, const Vx__Config *base,
				 const struct owner_index *index, char *out_reason);

/* Frees config, but for the records that survivor has too. Either may be the base, or NULL. */
void revision_free(Vx__Config *config, const Vx__Config *survivor);

/* Returns true if the two share all records of that kind. */
bool revision_shares_list(const Vx__Config *a, const Vx__Config *b, enum record_kind kind);

/* Returns true if the two share the volume record at that index. False proves no difference. */
static inline bool revision_shares_volume(const Vx__Config *a, const Vx__Config *b, size_t index)
{
	return index < a->n_vol && index < b->n_vol && a->vol[index] == b->vol[index];
}

#endif
