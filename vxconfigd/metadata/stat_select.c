// SPDX-License-Identifier: GPL-2.0-or-later
/* Finds the objects that a name on the command line of vxstat stands for. */
#include "vxconfigd/metadata/stat_select.h"

#include <string.h>

#include "base/limits.h"
#include "vxconfigd/metadata/record/record.h"

struct selection {
	const char *name, *types;
	char named_type;
	stat_select_visit *visit;
	void *ctx;
};

static struct record_list records_of(const Vx__Config *config, char type)
{
	static const char letters[RECORD_KINDS + 1] = {
		[RECORD_DM] = 'd', [RECORD_VOL] = 'v', [RECORD_PLEX] = 'p', [RECORD_SD] = 's'
	};

	return record_list(config, (enum record_kind)(strchr(letters, type) - letters));
}

static const char *name_of(const void *record)
{
	return ((const struct record_head *)record)->name;
}

char stat_select_type(const Vx__Config *config, const char *name)
{
	for (const char *type = STAT_SELECT_ALL; *type != '\0'; type++) {
		if (record_list_named(records_of(config, *type), name) != NULL) {
			return *type;
		}
	}
	return 0;
}

static void select_through(const Vx__Config *config, const struct selection *selection,
			   const Vx__Sd *sd)
{
	static const char type[] = "sdpvv";
	const Vx__Vol *vol = subdisk_volume(config, sd);
	const void *user[] = { sd, subdisk_disk(config, sd), subdisk_plex(config, sd), vol,
			       vol != NULL ? config_vol_rid(config, vol->upper_rid) : NULL };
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
		struct record_list list = records_of(config, *type);

		for (size_t i = 0; strchr(selection->types, *type) != NULL && i < *list.count;
		     i++) {
			selection->visit(selection->ctx, *type, (*list.item)[i]->name);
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
	for_each_subdisk (sd, config) {
		select_through(config, &selection, sd);
	}
}
