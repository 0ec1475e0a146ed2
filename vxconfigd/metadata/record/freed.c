// SPDX-License-Identifier: GPL-2.0-or-later
/* The space that commands have freed lately. */
#include "vxconfigd/metadata/record/freed.h"

#include <string.h>
#include <sys/param.h>

#include "base/proto.h"
#include "vxconfigd/metadata/record/record.h"

static void oldest_drop(Vx__Dm *dm)
{
	proto_free(dm->freed[0]);
	memmove((void *)dm->freed, (void *)(dm->freed + 1), --dm->n_freed * sizeof(Vx__Freed *));
}

static void freed_add(Vx__Dm *dm, uint64_t first, uint64_t end, uint64_t sd_rid, uint64_t now_s)
{
	Vx__Freed *freed = PROTO_NEW(vx__freed, Vx__Freed);

	while (dm->n_freed > 0 && dm->freed[0]->time_s + FREED_KEEP_S < now_s) {
		oldest_drop(dm);
	}
	if (dm->n_freed >= FREED_MAX) {
		dm->freed[1]->first = MIN(dm->freed[0]->first, dm->freed[1]->first);
		dm->freed[1]->end = MAX(dm->freed[0]->end, dm->freed[1]->end);
		dm->freed[1]->time_s = MAX(dm->freed[0]->time_s, dm->freed[1]->time_s);
		dm->freed[1]->sd_rid = 0;
		oldest_drop(dm);
	}
	freed->first = first;
	freed->end = end;
	freed->time_s = now_s;
	freed->sd_rid = sd_rid;
	PROTO_ADD(dm->freed, dm->n_freed, freed);
}

void freed_note_cuts(const Vx__Config *before, Vx__Config *after, uint64_t now_s)
{
	for_each_volume (vol, after) {
		const Vx__Vol *old = config_vol_rid(before, vol->rid);

		if (old != NULL && old->len != vol->len) {
			vol->cut_time_s = vol->len < old->len ? now_s : 0;
		}
	}
}

void freed_follow(const Vx__Config *before, Vx__Config *after, uint64_t now_s)
{
	for_each_subdisk (old, before) {
		const Vx__Sd *sd = record_find(after, RECORD_SD, old->rid);
		bool stays = sd != NULL && sd->dm_rid == old->dm_rid &&
			     sd->disk_offset == old->disk_offset;
		uint64_t kept = stays ? sd->len : 0;
		Vx__Dm *dm = kept < old->len ? config_dm_rid(after, old->dm_rid) : NULL;

		if (dm != NULL && !subdisk_is_reclaimed(before, old)) {
			freed_add(dm, old->disk_offset + kept, old->disk_offset + old->len,
				  stays ? old->rid : 0, now_s);
		}
	}
}

bool freed_was_cut(const Vx__Vol *vol, uint64_t now_s)
{
	return vol->cut_time_s != 0 && vol->cut_time_s + FREED_KEEP_S >= now_s;
}

bool freed_is_taken(const Vx__Config *before, const Vx__Config *after, uint64_t now_s)
{
	for_each_subdisk (sd, after) {
		const Vx__Vol *vol = sd->rid >= before->next_rid ? subdisk_volume(after, sd) : NULL;
		const Vx__Dm *dm =
			vol != NULL && vol->new_space != NULL ? subdisk_disk(after, sd) : NULL;

		for (size_t i = 0; dm != NULL && i < dm->n_freed; i++) {
			if (dm->freed[i]->time_s + FREED_KEEP_S >= now_s &&
			    dm->freed[i]->end > sd->disk_offset &&
			    dm->freed[i]->first < sd->disk_offset + sd->len) {
				return true;
			}
		}
	}
	return false;
}

bool disks_are_alike(const Vx__Dm *a, const Vx__Dm *b)
{
	Vx__Dm one = *a, other = *b;

	one.n_freed = other.n_freed = 0;
	one.absence = other.absence = NULL;
	one.handover = other.handover = NULL;
	return proto_equal(&one, &other);
}

bool records_are_alike(enum record_kind kind, const void *a, const void *b)
{
	return kind == RECORD_DM ? disks_are_alike(a, b) : proto_equal(a, b);
}
