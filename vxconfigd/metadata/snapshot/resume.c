// SPDX-License-Identifier: GPL-2.0-or-later
/* How far an attach, a zeroing or a verification has come, in the records. */
#include "vxconfigd/metadata/snapshot/resume.h"

#include "base/mutant.h"
#include "base/proto.h"
#include "vxconfigd/metadata/record/record.h"
#include "vxconfigd/metadata/snapshot/maps.h"
#include "vxconfigd/metadata/snapshot/snapshot.h"

void resume_point_clear(Vx__ResumePoint **point)
{
	proto_free(*point);
	*point = NULL;
}

static Vx__ResumePoint **resume_point_of(Vx__Config *config, Vx__Vol *vol, uint64_t number)
{
	if (number == vol->zeroing) {
		return &vol->zeroed;
	}
	if (number == vol->verify) {
		return &vol->verified;
	}
	for_each_plex_of (plex, config, vol) {
		if (plex_is_attaching(plex) && plex->attach == number) {
			return &plex->filled;
		}
	}
	return NULL;
}

bool resume_advance(Vx__Config *config, Vx__Vol *vol, uint64_t number, uint64_t sector)
{
	Vx__ResumePoint **point = number != 0 ? resume_point_of(config, vol, number) : NULL;

	if (point == NULL || sector > vol->len || sector <= resume_point_len(config, *point)) {
		return false;
	}
	if (*point == NULL) {
		*point = PROTO_NEW(vx__resume_point, Vx__ResumePoint);
	}
	(*point)->id = maps_trusted_id(config);
	(*point)->len = sector;
	return true;
}

void resume_forget(Vx__Config *config, Vx__Vol *vol)
{
	resume_point_clear(&vol->zeroed);
	resume_point_clear(&vol->verified);
	for_each_plex_of (plex, config, vol) {
		resume_point_clear(&plex->filled);
	}
}

/* Returns false if the change has given the volume other data, or another length. */
static bool volume_keeps_data(const Vx__Config *before, const Vx__Config *after, const Vx__Vol *vol)
{
	const Vx__Vol *old = config_vol_rid(before, vol->rid);

	if (old == NULL || old->len != vol->len || old->restored != vol->restored) {
		return false;
	}
	for_each_plex_of (plex, after, vol) {
		if (!plex->is_log && plex_was_chosen(before, vol, plex)) {
			return false;
		}
	}
	return true;
}

/* Returns true if that plex, or with NULL any data plex of vol, has a new or changed subdisk. */
static bool has_new_subdisk(const Vx__Config *before, const Vx__Config *after, const Vx__Vol *vol,
			    const Vx__Plex *only)
{
	for_each_subdisk (sd, after) {
		const Vx__Plex *plex = only != NULL ? only : subdisk_plex(after, sd);

		if (plex == NULL || plex->rid != sd->plex_rid || plex->vol_rid != vol->rid ||
		    plex->is_log) {
			continue;
		}

		const Vx__Sd *old = record_find(before, RECORD_SD, sd->rid);

		if (old == NULL || !proto_equal(old, sd)) {
			return true;
		}
	}
	return false;
}

/* Returns true if the plex has missed no write, also across a clean stop and the next start. */
static bool attach_continues(const Vx__Config *before, const Vx__Vol *vol, const Vx__Plex *plex)
{
	const Vx__Plex *old = config_plex_rid(before, plex->rid);

	if (old == NULL || old->vol_rid != plex->vol_rid) {
		return false;
	}
	if (!volume_is_started(vol)) {
		return plex_is_unfinished(plex) && plex->attach == old->attach &&
		       volume_is_clean(vol);
	}
	/* The start of the volume gives the attach a new number. */
	return plex_is_attaching(plex) && (plex->attach == old->attach || plex_is_unfinished(old));
}

static void plex_follow(const Vx__Config *before, const Vx__Config *after, Vx__Plex *plex)
{
	const Vx__Vol *vol = plex_volume(after, plex);

	if (vol == NULL || !(attach_continues(before, vol, plex) || MUTANT(V120_DETACH)) ||
	    !volume_keeps_data(before, after, vol) || has_new_subdisk(before, after, vol, plex)) {
		resume_point_clear(&plex->filled);
	}
}

static void volume_follow(const Vx__Config *before, const Vx__Config *after, Vx__Vol *vol)
{
	const Vx__Vol *old = config_vol_rid(before, vol->rid);
	bool keeps_data =
		volume_keeps_data(before, after, vol) && !has_new_subdisk(before, after, vol, NULL);

	if (!keeps_data || vol->zeroing == 0 || vol->zeroing != old->zeroing) {
		resume_point_clear(&vol->zeroed);
	}
	if (!keeps_data || vol->verify == 0 || vol->verify != old->verify ||
	    volume_plexes(after, vol).attaching > 0) {
		resume_point_clear(&vol->verified);
	}
}

void resume_follow(const Vx__Config *before, Vx__Config *after)
{
	for_each_plex (plex, after) {
		if (plex->filled != NULL) {
			plex_follow(before, after, plex);
		}
	}
	for_each_volume (vol, after) {
		if (vol->zeroed != NULL || vol->verified != NULL) {
			volume_follow(before, after, vol);
		}
	}
}
