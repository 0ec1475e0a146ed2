// SPDX-License-Identifier: GPL-2.0-or-later
/* How far an attach, a zeroing or a verification has come, in the records. */
#include "vxconfigd/metadata/snapshot/resume.h"

#include "base/mutant.h"
#include "base/proto.h"
#include "vxconfigd/metadata/snapshot/maps.h"
#include "vxconfigd/metadata/volume/plex_state.h"
#include "vxconfigd/metadata/record/record.h"
#include "vxconfigd/metadata/record/record_list.h"
#include "vxconfigd/metadata/snapshot/snapshot.h"

void resume_point_clear(Vx__ResumePoint **point)
{
	proto_free(*point);
	*point = NULL;
}

static Vx__ResumePoint **point_of(Vx__Config *config, Vx__Vol *vol, uint64_t number)
{
	if (number == vol->zeroing) {
		return &vol->zeroed;
	}
	if (number == vol->verify) {
		return &vol->verified;
	}
	for (size_t i = 0; i < config->n_plex; i++) {
		Vx__Plex *plex = config->plex[i];

		if (plex->vol_rid == vol->rid && plex_is_attaching(plex) &&
		    plex->attach == number) {
			return &plex->filled;
		}
	}
	return NULL;
}

bool resume_advance(Vx__Config *config, Vx__Vol *vol, uint64_t number, uint64_t sector)
{
	Vx__ResumePoint **point = number != 0 ? point_of(config, vol, number) : NULL;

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
	for (size_t i = 0; i < config->n_plex; i++) {
		if (config->plex[i]->vol_rid == vol->rid) {
			resume_point_clear(&config->plex[i]->filled);
		}
	}
}

/* Returns false if the change has given the volume other data, or another length. */
static bool volume_goes_on(const Vx__Config *before, const Vx__Config *after, const Vx__Vol *vol)
{
	const Vx__Vol *old = config_vol_rid(before, vol->rid);

	if (old == NULL || old->len != vol->len || old->restored != vol->restored) {
		return false;
	}
	for (size_t i = 0; i < after->n_plex; i++) {
		const Vx__Plex *plex = after->plex[i];

		if (plex->vol_rid == vol->rid && !plex->is_log &&
		    plex_was_chosen(before, vol, plex)) {
			return false;
		}
	}
	return true;
}

/* Returns true if a plex of the volume, or that plex, has got a subdisk, and with it other bytes.
 */
static bool has_new_subdisk(const Vx__Config *before, const Vx__Config *after, const Vx__Vol *vol,
			    const Vx__Plex *only)
{
	for (size_t i = 0; i < after->n_sd; i++) {
		const Vx__Sd *sd = after->sd[i];
		const Vx__Plex *plex = only != NULL ? only : config_plex_rid(after, sd->plex_rid);

		if (plex == NULL || plex->rid != sd->plex_rid || plex->vol_rid != vol->rid ||
		    plex->is_log) {
			continue;
		}

		size_t old = record_list_find(record_list(before, RECORD_SD), sd->rid);

		if (old == before->n_sd || !proto_equal(before->sd[old], sd)) {
			return true;
		}
	}
	return false;
}

/* The plex has got every write, and a stop or start of its volume has lost no difference. */
static bool attach_goes_on(const Vx__Config *before, const Vx__Vol *vol, const Vx__Plex *plex)
{
	const Vx__Plex *old = config_plex_rid(before, plex->rid);

	if (old == NULL || old->vol_rid != plex->vol_rid) {
		return false;
	}
	if (vol->kstate != VX__KSTATE__KS_ENABLED) {
		return plex_is_unfinished(plex) && plex->attach == old->attach &&
		       vol->state == VX__VOL_STATE__VOL_CLEAN;
	}
	/* The start of the volume gives the attach a new number. */
	return plex_is_attaching(plex) && (plex->attach == old->attach || plex_is_unfinished(old));
}

static void plex_follow(const Vx__Config *before, const Vx__Config *after, Vx__Plex *plex)
{
	const Vx__Vol *vol = config_vol_rid(after, plex->vol_rid);

	if (vol == NULL || !(attach_goes_on(before, vol, plex) || MUTANT(V120_DETACH)) ||
	    !volume_goes_on(before, after, vol) || has_new_subdisk(before, after, vol, plex)) {
		resume_point_clear(&plex->filled);
	}
}

static bool has_attaching_plex(const Vx__Config *config, const Vx__Vol *vol)
{
	for (size_t i = 0; i < config->n_plex; i++) {
		if (config->plex[i]->vol_rid == vol->rid && plex_is_attaching(config->plex[i])) {
			return true;
		}
	}
	return false;
}

static void volume_follow(const Vx__Config *before, const Vx__Config *after, Vx__Vol *vol)
{
	const Vx__Vol *old = config_vol_rid(before, vol->rid);
	bool goes_on =
		volume_goes_on(before, after, vol) && !has_new_subdisk(before, after, vol, NULL);

	if (!goes_on || vol->zeroing == 0 || vol->zeroing != old->zeroing) {
		resume_point_clear(&vol->zeroed);
	}
	if (!goes_on || vol->verify == 0 || vol->verify != old->verify ||
	    has_attaching_plex(after, vol)) {
		resume_point_clear(&vol->verified);
	}
}

void resume_follow(const Vx__Config *before, Vx__Config *after)
{
	for (size_t i = 0; i < after->n_plex; i++) {
		if (after->plex[i]->filled != NULL) {
			plex_follow(before, after, after->plex[i]);
		}
	}
	for (size_t i = 0; i < after->n_vol; i++) {
		if (after->vol[i]->zeroed != NULL || after->vol[i]->verified != NULL) {
			volume_follow(before, after, after->vol[i]);
		}
	}
}
