// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * V95: the last step of a refresh or a restore. The plexes record it (Plex.returned), so the master
 * takes that step if the utility has ended.
 */
#include <stdio.h>
#include <stdlib.h>

#include "base/proto.h"
#include "vxconfigd/metadata/snapshot/snapshot.h"
#include "vxconfigd/plan/snapshot/plan_snapshot.h"

/* A mirror must be up to date too, or the volume would be left with the snapshot's plexes alone. */
static bool volume_is_ready(const Vx__Config *config, const Vx__Vol *vol)
{
	bool has_mirror = false;

	for_each_plex_of (plex, config, vol) {
		if (plex->returned != NULL && plex_is_attaching(plex)) {
			return false;
		}
		has_mirror |= plex_is_current(vol, plex) && plex_role(plex) == PLEX_IS_MIRROR;
	}
	return has_mirror && volume_is_started(vol);
}

const Vx__Plex *snapshot_find_unfinished(const Vx__Config *config)
{
	for_each_plex (plex, config) {
		if (plex->returned != NULL && plex_serves_reads(plex) &&
		    (plex->returned->is_removed ||
		     !config_name_used(config, plex->snapshot_name)) &&
		    volume_is_ready(config, plex_volume(config, plex))) {
			return plex;
		}
	}
	return NULL;
}

/* Returns the operand of vxsnap make that names the plex and the others of its snapshot. */
static char *tuple_of(const Vx__Config *config, const Vx__Plex *first)
{
	char *tuple = NULL;
	size_t length = 0;
	FILE *text = open_memstream(&tuple, &length);

	if (text == NULL) {
		abort();
	}
	fprintf(text, "source=%s/newvol=%s/plex=%s", plex_volume(config, first)->name,
		first->snapshot_name, first->name);
	for_each_plex (plex, config) {
		if (plex != first && plex_serves_reads(plex) &&
		    plex_has_returned(plex, first->vol_rid, first->snapshot_name)) {
			fprintf(text, ",%s", plex->name);
		}
	}
	fclose(text);
	return tuple;
}

Vx__Request *snapshot_last_step(const Vx__Config *config)
{
	const Vx__Plex *plex = snapshot_find_unfinished(config);

	if (plex == NULL) {
		return NULL;
	}

	bool removes = plex->returned->is_removed;
	Vx__Request *request = PROTO_NEW(vx__request, Vx__Request);

	proto_string_set(&request->tool, "vxsnap");
	proto_string_set(&request->verb, removes ? "rmmir" : "make");
	proto_string_set(&request->group, config->dg->name);
	PROTO_ADD(request->operand, request->n_operand,
		  removes ? proto_string(plex_volume(config, plex)->name) : tuple_of(config, plex));
	if (removes) {
		Vx__Attr *attr = PROTO_NEW(vx__attr, Vx__Attr);

		proto_string_set(&attr->key, "plex");
		proto_string_set(&attr->value, plex->name);
		PROTO_ADD(request->attr, request->n_attr, attr);
	}
	return request;
}
