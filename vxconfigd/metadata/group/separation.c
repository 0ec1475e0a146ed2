// SPDX-License-Identifier: GPL-2.0-or-later
/* A snapshot whose origin is in another disk group. */
#include "vxconfigd/metadata/group/separation.h"

#include <string.h>
#include <sys/param.h>

#include "base/format/map_size.h"
#include "base/model/volume.h"
#include "base/mutant.h"
#include "base/proto.h"
#include "vxconfigd/metadata/snapshot/snapshot.h"

static Vx__SeparatedMaps *separated_maps_create(const Vx__Vol *vol, uint64_t since)
{
	Vx__SeparatedMaps *saved = PROTO_NEW(vx__separated_maps, Vx__SeparatedMaps);

	saved->maps = vol->maps;
	saved->since = since;
	saved->shrinks = vol->shrinks;
	return saved;
}

void separation_begin(const Vx__Config *config, Vx__Vol *vol)
{
	const Vx__Vol *origin = snapshot_origin(config, vol);

	separation_forget(vol);
	vol->apart = PROTO_NEW(vx__separation, Vx__Separation);
	proto_string_set(&vol->apart->origin_guid, origin->guid);
	vol->apart->time_s = vol->snapshot_time_s;
	vol->apart->is_instant = vol->is_instant;
	if (snapshot_is_tracked(config, vol) && volume_has_maps(config, origin) &&
	    volume_has_maps(config, vol)) {
		vol->apart->origin = separated_maps_create(origin, vol->origin_since);
		vol->apart->own = separated_maps_create(vol, vol->snapshot_since);
		vol->apart->common_len =
			MIN(MIN(origin->len, vol->len), vol->common_len ?: vol->len);
	}
	snapshot_dissociate(vol);
	vol->common_len = 0;
}

void separation_forget(Vx__Vol *vol)
{
	proto_free(vol->apart);
	vol->apart = NULL;
}

/* The change maps do not cover space that a volume has lost by a shrink and gained again. */
static bool maps_have_lasted(const Vx__Config *config, const Vx__Vol *vol,
			     const Vx__SeparatedMaps *saved)
{
	return saved != NULL && volume_has_maps(config, vol) &&
	       ((vol->maps == saved->maps && vol->generation >= saved->since &&
		 vol->shrinks == saved->shrinks) ||
		LIFE_MUTANT(D53_LASTED));
}

static bool descends_from(const Vx__Config *config, const Vx__Vol *vol, const Vx__Vol *ancestor)
{
	for (size_t depth = 0; vol != NULL && vol != ancestor && depth < config->n_vol; depth++) {
		vol = snapshot_origin(config, vol);
	}
	return vol != NULL;
}

static const Vx__Vol *origin_find(const Vx__Config *config, const Vx__Vol *vol)
{
	for_each_volume (origin, config) {
		if (origin->guid[0] != '\0' && strcmp(origin->guid, vol->apart->origin_guid) == 0 &&
		    (origin->rid < vol->rid || origin->log_identity != NULL) &&
		    !descends_from(config, origin, vol)) {
			return origin;
		}
	}
	return NULL;
}

void separation_end_all(Vx__Config *config)
{
	for_each_volume (vol, config) {
		const Vx__Separation *saved = vol->apart;
		const Vx__Vol *origin = saved != NULL ? origin_find(config, vol) : NULL;

		if (origin == NULL) {
			continue;
		}
		vol->snapshot_of = origin->rid;
		vol->snapshot_time_s = saved->time_s;
		vol->is_instant = saved->is_instant;
		if (maps_have_lasted(config, origin, saved->origin) &&
		    maps_have_lasted(config, vol, saved->own)) {
			bool is_whole = saved->common_len >= MAX(origin->len, vol->len);

			vol->origin_since = saved->origin->since;
			vol->snapshot_since = saved->own->since;
			vol->common_len = is_whole ? 0 : saved->common_len;
		}
		separation_forget(vol);
	}
}
