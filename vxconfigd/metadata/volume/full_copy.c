// SPDX-License-Identifier: GPL-2.0-or-later
/* Whether a plex that returns is copied in full, and why. */
#include "vxconfigd/metadata/volume/full_copy.h"

#include "base/model/volume.h"
#include "base/proto.h"
#include "vxconfigd/metadata/record/record.h"
#include "vxconfigd/metadata/volume/reattach.h"

const char *full_copy_text(enum full_copy_cause cause)
{
	static const char *const texts[] = {
#define FULL_COPY_TEXT(name, number, text) [number] = (text),
		FULL_COPY_CAUSES(FULL_COPY_TEXT)
#undef FULL_COPY_TEXT
	};

	return (size_t)cause < VX_COUNT_OF(texts) ? texts[cause] : NULL;
}

enum full_copy_cause plex_full_copy_cause(const Vx__Plex *plex)
{
	return full_copy_text(plex->full_copy_cause) != NULL ? plex->full_copy_cause
							     : FULL_COPY_NONE;
}

static bool plex_needs_copy(const Vx__Plex *plex)
{
	return !plex->is_log && plex->vol_rid != 0 &&
	       (plex_is_detached(plex) || !plex_is_up_to_date(plex));
}

void plex_begin_tracking(Vx__Plex *plex, uint64_t generation)
{
	plex->since = generation;
	plex->full_copy_cause = FULL_COPY_NONE;
}

void plex_end_tracking(Vx__Plex *plex, enum full_copy_cause cause)
{
	const bool is_first = plex->since != 0 || plex->full_copy_cause == FULL_COPY_NONE;

	if (is_first && cause != FULL_COPY_NOT_RECORDED && plex_needs_copy(plex)) {
		plex->full_copy_cause = cause;
	}
	plex->since = 0;
}

/* The plex has no generation, either because that has ended or because none has begun. */
static enum full_copy_cause untracked_cause(const Vx__Config *config, const Vx__Vol *vol,
					    const Vx__Plex *plex)
{
	if (plex->vol_rid == 0) {
		return FULL_COPY_DISSOCIATED;
	}
	if (plex_full_copy_cause(plex) != FULL_COPY_NONE) {
		return plex_full_copy_cause(plex);
	}
	if (volume_plexes(config, vol).logs == 0) {
		return FULL_COPY_NO_LOG;
	}
	return plex->mixture ? FULL_COPY_UNFINISHED : FULL_COPY_NOT_RECORDED;
}

enum full_copy_cause full_copy_decide(const Vx__Config *config, const Vx__Vol *vol,
				      const Vx__Plex *plex, struct attach_evidence evidence)
{
	if (evidence.has_nofmr) {
		return FULL_COPY_NOFMR;
	}
	if (plex->since == 0) {
		return untracked_cause(config, vol, plex);
	}
	/* V78: a disk that has failed may have come back with older data. */
	if (!plex_is_iofail(plex) || evidence.is_vouched_for || evidence.is_proven) {
		return FULL_COPY_NONE;
	}
	return plex->handover != NULL || plex_has_proof(config, plex) ? FULL_COPY_OLDER_DISK
								      : FULL_COPY_NO_PROOF;
}

void full_copy_apply(Vx__Plex *plex, enum full_copy_cause cause)
{
	plex->since = cause == FULL_COPY_NONE ? plex->since : 0;
	plex->full_copy_cause = cause;
}

/* The cause of a copy that was interrupted says nothing about the next one. */
static bool copy_was_interrupted(const Vx__Config *before, const Vx__Plex *plex)
{
	const Vx__Plex *old = config_plex_rid(before, plex->rid);

	return old != NULL && plex_is_attaching(old) && plex_is_detached(plex) &&
	       old->full_copy_cause == plex->full_copy_cause;
}

void full_copy_follow(const Vx__Config *before, Vx__Config *after)
{
	for_each_plex (plex, after) {
		if (plex->full_copy_cause != FULL_COPY_NONE &&
		    (plex->since != 0 || !plex_needs_copy(plex) ||
		     copy_was_interrupted(before, plex))) {
			plex->full_copy_cause = FULL_COPY_NONE;
		}
	}
}

void full_copy_explain(Vx__Config *config)
{
	for_each_plex (plex, config) {
		const char *text = full_copy_text(plex->full_copy_cause);

		if (text != NULL && plex->full_copy == NULL && plex_is_attaching(plex)) {
			plex->full_copy = PROTO_NEW(vx__full_copy, Vx__FullCopy);
			proto_string_set(&plex->full_copy->reason, text);
		}
	}
}
