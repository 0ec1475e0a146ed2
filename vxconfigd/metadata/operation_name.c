// SPDX-License-Identifier: GPL-2.0-or-later
/* Which long operations belong to a request. */
#include "vxconfigd/metadata/operation.h"

#include <stdlib.h>
#include <string.h>

#include "vxconfigd/api/verb.h"
#include "vxconfigd/metadata/record/record.h"
#include "vxconfigd/metadata/snapshot/snapshot.h"
#include "vxconfigd/metadata/volume/failure_domain.h"
#include "vxconfigd/metadata/volume/move_select.h"
#include "vxconfigd/metadata/volume/plex_state.h"

struct naming {
	const Vx__Request *request;
	enum verb_awaits awaits;
	const Vx__Config *before, *after;
	Vx__Reply *reply;
	/* For each volume of before; the last entry stands for no volume. */
	struct target {
		bool is_named, has_plex;
	} *target;
};

static Vx__Operation *operation_add(Vx__Reply *reply, Vx__OperationKind kind, const Vx__Vol *vol,
				    uint64_t plex_rid)
{
	Vx__Operation *operation = PROTO_NEW(vx__operation, Vx__Operation);

	operation->kind = kind;
	operation->vol_rid = vol->rid;
	operation->plex_rid = plex_rid;
	proto_string_set(&operation->volume, vol->name);
	PROTO_ADD(reply->operation, reply->n_operation, operation);
	return operation;
}

void operations_clear(Vx__Reply *reply)
{
	while (reply->n_operation > 0) {
		proto_free(reply->operation[--reply->n_operation]);
	}
	free((void *)reply->operation);
	reply->operation = NULL;
}

/* ---- the volumes that the operands name ---- */

static struct target *target_of(const struct naming *naming, uint64_t vol_rid)
{
	return &naming->target[record_index(naming->before, RECORD_VOL, vol_rid)];
}

/* The name is that of a volume, of its layered volume, or of one of its plexes or disks. */
static void targets_add_named(const struct naming *naming, const char *name)
{
	const Vx__Config *config = naming->before;
	const Vx__Vol *vol = config_vol(config, name);
	const Vx__Plex *plex = config_plex(config, name);
	const Vx__Dm *dm = config_dm(config, name);

	if (vol != NULL && naming->awaits == AWAITS_RETURN) {
		target_of(naming, vol->snapshot_of)->is_named = true;
		return;
	}
	for (size_t i = 0; vol != NULL && i < config->n_vol; i++) {
		naming->target[i].is_named |=
			config->vol[i] == vol || config->vol[i]->upper_rid == vol->rid;
	}
	target_of(naming, plex != NULL ? plex->vol_rid : 0)->is_named = true;
	for (size_t i = 0; dm != NULL && i < config->n_sd; i++) {
		plex = subdisk_plex(config, config->sd[i]);
		if (plex != NULL && config->sd[i]->dm_rid == dm->rid) {
			target_of(naming, plex->vol_rid)->is_named = true;
		}
	}
}

static void targets_add_operands(const struct naming *naming)
{
	const Vx__Request *request = naming->request;
	bool all_operands = naming->awaits == AWAITS_RECOVERY || naming->awaits == AWAITS_RETURN;

	for (size_t i = 0; i < request->n_operand && (i == 0 || all_operands); i++) {
		targets_add_named(naming, request->operand[i]);
	}
	for (size_t i = 0; i < naming->before->n_vol; i++) {
		naming->target[i].is_named =
			(naming->target[i].is_named || request->n_operand == 0) &&
			!naming->before->vol[i]->layered;
	}
	naming->target[naming->before->n_vol].is_named = false;
}

/* ---- the operations ---- */

/* The plexes are taken from the operands, because an aborted copy leaves no trace in them. */
static void name_plexes(const struct naming *naming, const Vx__Vol *vol)
{
	bool leaves = request_is(naming->request, VERB_vxplex_cp);

	if (volume_is_stopped(vol) && !volume_is_started(config_vol_rid(naming->after, vol->rid))) {
		return; /* V157: nothing is copied before the start. */
	}
	for (size_t i = 1; i < naming->request->n_operand; i++) {
		const Vx__Plex *plex = config_plex(naming->before, naming->request->operand[i]);

		if (plex != NULL && !plex->is_log) {
			operation_add(naming->reply, leaves ? OPERATION(COPY) : OPERATION(ATTACH),
				      vol, plex->rid)
				->first_attach = naming->before->next_rid;
		}
	}
}

/* V196: returns true for a new mirror whose first copy cannot begin before its host is back. */
static bool plex_is_deferred(const struct naming *naming, const Vx__Plex *plex)
{
	return plex->rid >= naming->before->next_rid && !plex->is_log && plex_is_detached(plex) &&
	       plex->attach == 0;
}

static void name_attaches(const struct naming *naming)
{
	uint64_t first_rid = naming->before->next_rid;

	for_each_plex (plex, naming->after) {
		struct target *target = target_of(naming, plex->vol_rid);
		bool begun = plex->attach >= first_rid &&
			     (naming->awaits != AWAITS_MIRRORS || plex->rid >= first_rid);

		target->has_plex |= plex_is_deferred(naming, plex);
		/* Moves and vxplex cp belong to other commands, and their plexes do not stay. */
		if (target->is_named && !plex->is_log && plex->moves_for == 0 && !plex->leaves &&
		    (begun || (naming->awaits == AWAITS_RECOVERY && plex_is_attaching(plex)))) {
			operation_add(naming->reply, OPERATION(ATTACH),
				      naming->before->vol[target - naming->target], plex->rid);
			target->has_plex = true;
		}
	}
}

static void name_copies(struct naming *naming)
{
	naming->target = record_alloc(naming->before->n_vol + 1, sizeof(*naming->target));
	targets_add_operands(naming);
	if (naming->awaits != AWAITS_NAMED_PLEXES) {
		name_attaches(naming);
	}
	for (size_t i = 0; i < naming->before->n_vol; i++) {
		const Vx__Vol *vol = naming->before->vol[i];

		if (!naming->target[i].is_named) {
			continue;
		}
		if (naming->awaits == AWAITS_NAMED_PLEXES) {
			name_plexes(naming, vol);
			break;
		}
		if (naming->awaits == AWAITS_RECOVERY) {
			operation_add(naming->reply, OPERATION(RESYNC), vol, 0);
		} else if (!naming->target[i].has_plex) { /* The new plex no longer exists. */
			operation_add(naming->reply, OPERATION(ATTACH), vol, 0);
		}
	}
	free(naming->target);
}

/* A plex that has failed gets its new subdisks at once, and is attached instead. */
static void name_moves(const struct naming *naming)
{
	for_each_subdisk (sd, naming->before) {
		const Vx__Plex *plex = subdisk_plex(naming->before, sd);
		const Vx__Vol *vol = subdisk_volume(naming->before, sd);

		if (vol == NULL || !move_selects(naming->request, naming->before, sd)) {
			continue;
		}

		const Vx__Plex *temporary = move_of_subdisk(naming->after, sd);

		if (temporary != NULL) {
			operation_add(naming->reply, OPERATION(MOVE), vol, temporary->rid);
		} else if (plex_is_iofail(plex) && !plex->is_log) {
			operation_add(naming->reply, OPERATION(ATTACH), vol, plex->rid);
		}
	}
}

/* V143, V196: counts the plexes of a new volume that wait for their site or their host. */
static uint32_t volume_deferred_plexes(const Vx__Config *config, const Vx__Vol *vol)
{
	uint32_t count = 0;

	for_each_part (part, config, vol) {
		for_each_plex_of (plex, config, part) {
			count += !plex->is_log && plex_is_detached(plex) &&
				 (vol->allsites || plex_away_disk(config, plex) != NULL);
		}
	}
	return count;
}

static void name_volume(const struct naming *naming)
{
	bool grows = naming->awaits == AWAITS_GROWTH;
	char *name = naming->request->operand[request_is(naming->request, VERB_vxvol_init)];
	const Vx__Vol removed = { .name = name };
	const Vx__Vol *vol = config_vol(grows ? naming->before : naming->after, name) ?: &removed;

	if (grows) {
		operation_add(naming->reply, OPERATION(GROWTH), vol, 0)->detached =
			volume_detached_plexes(naming->before, vol);
	} else {
		operation_add(naming->reply,
			      vol->zeroing != 0 ? OPERATION(ZEROING) : OPERATION(FIRST_SYNC), vol,
			      0)
			->detached = volume_deferred_plexes(naming->after, vol);
	}
}

void operations_name(const Vx__Request *request, const Vx__Config *before, const Vx__Config *after,
		     Vx__Reply *reply)
{
	struct naming naming = {
		request, request_verb(request)->awaits, before, after, reply, NULL
	};

	operations_clear(reply);
	if (naming.awaits == AWAITS_NEW_VOLUME || naming.awaits == AWAITS_GROWTH) {
		name_volume(&naming);
	} else if (naming.awaits == AWAITS_MOVES) {
		name_moves(&naming);
	} else if (naming.awaits != AWAITS_NOTHING) {
		name_copies(&naming);
	}
}

void operations_name_snapshot_mirrors(const Vx__Config *config, const char *volume,
				      const char *plex, Vx__Reply *reply)
{
	const Vx__Vol removed = { .name = (char *)volume };
	const Vx__Vol *vol = config_vol(config, volume) ?: &removed;

	operations_clear(reply);
	for_each_plex (mirror, config) {
		if (vol != &removed && plex_is_snapshot_mirror(vol, mirror) &&
		    (plex == NULL || strcmp(plex, mirror->name) == 0)) {
			operation_add(reply, OPERATION(ATTACH), vol, mirror->rid);
		}
	}
	if (reply->n_operation == 0) {
		operation_add(reply, OPERATION(ATTACH), vol, 0);
	}
}
