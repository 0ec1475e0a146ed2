// SPDX-License-Identifier: GPL-2.0-or-later
/* Finds the objects that a name on the command line of vxstat stands for. */
#include "vxconfigd/api/stat_select.h"

#include <stdbool.h>
#include <stdlib.h>
#include <string.h>

#include "base/limits.h"

/* Every record but the group's begins like this. */
struct record_start {
	ProtobufCMessage base;
	uint64_t rid;
	char *name;
};

struct selection {
	const char *name, *types;
	char named_type;
	stat_select_visit *visit;
	void *ctx;
};

static size_t records_of(const Vx__Config *config, char type, void *const **out_record)
{
	switch (type) {
	case 'v':
		*out_record = (void *const *)config->vol;
		return config->n_vol;
	case 'p':
		*out_record = (void *const *)config->plex;
		return config->n_plex;
	case 's':
		*out_record = (void *const *)config->sd;
		return config->n_sd;
	default:
		*out_record = (void *const *)config->dm;
		return config->n_dm;
	}
}

static const char *name_of(const void *record)
{
	return ((const struct record_start *)record)->name;
}

static int rid_compare(const void *key, const void *element)
{
	uint64_t wanted = *(const uint64_t *)key;
	uint64_t rid = (*(const struct record_start *const *)element)->rid;

	return (wanted > rid) - (wanted < rid);
}

/* The records of a type are in order of rid. */
static const void *record_find(const Vx__Config *config, char type, uint64_t rid)
{
	void *const *record;
	size_t count = records_of(config, type, &record);
	void *const *found =
		count > 0 ? bsearch(&rid, record, count, sizeof(void *), rid_compare) : NULL;

	return found != NULL ? *found : NULL;
}

char stat_select_type(const Vx__Config *config, const char *name)
{
	for (const char *type = STAT_SELECT_ALL; *type != '\0'; type++) {
		void *const *record;
		size_t count = records_of(config, *type, &record);

		for (size_t i = 0; i < count; i++) {
			if (strcmp(name_of(record[i]), name) == 0) {
				return *type;
			}
		}
	}
	return 0;
}

static void select_through(const Vx__Config *config, const struct selection *selection,
			   const Vx__Sd *sd)
{
	static const char type[] = "sdpvv";
	const Vx__Plex *plex = record_find(config, 'p', sd->plex_rid);
	const Vx__Vol *vol = plex != NULL ? record_find(config, 'v', plex->vol_rid) : NULL;
	const void *user[] = { sd, record_find(config, 'd', sd->dm_rid), plex, vol,
			       vol != NULL ? record_find(config, 'v', vol->upper_rid) : NULL };
	bool named = false;

	for (size_t i = 0; i < VX_COUNT_OF(user); i++) {
		named |= user[i] != NULL && strcmp(name_of(user[i]), selection->name) == 0;
	}
	for (size_t i = 0; named && i < VX_COUNT_OF(user); i++) {
		if (user[i] != NULL && type[i] != selection->named_type &&
		    strchr(selection->types, type[i]) != NULL) {
			selection->visit(selection->ctx, type[i], name_of(user[i]));
		}
	}
}

static void select_all(const Vx__Config *config, const struct selection *selection)
{
	for (const char *type = STAT_SELECT_ALL; *type != '\0'; type++) {
		void *const *record;
		size_t count = records_of(config, *type, &record);

		for (size_t i = 0; strchr(selection->types, *type) != NULL && i < count; i++) {
			selection->visit(selection->ctx, *type, name_of(record[i]));
		}
	}
}

void stat_select(const Vx__Config *config, const char *name, const char *types,
		 stat_select_visit *visit, void *ctx)
{
	struct selection selection = { name, types, 0, visit, ctx };

	if (name == NULL) {
		select_all(config, &selection);
		return;
	}
	selection.named_type = stat_select_type(config, name);
	if (selection.named_type == 0) {
		return;
	}
	if (strchr(types, selection.named_type) != NULL) {
		visit(ctx, selection.named_type, name);
	}
	for (size_t i = 0; i < config->n_sd; i++) {
		select_through(config, &selection, config->sd[i]);
	}
}
