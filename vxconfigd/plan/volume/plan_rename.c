/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Planning for vxedit rename. Most references use record ids; those that use names follow here. */
#include "vxconfigd/plan/work/plan_work.h"

#include <string.h>

#include "base/proto.h"
#include "vxconfigd/metadata/snapshot/instant.h"
#include "vxconfigd/plan/volume/plan_plex.h"

static void name_follow(char **field, const char *old_name, const char *new_name)
{
	if (strcmp(*field, old_name) == 0) {
		proto_string_set(field, new_name);
	}
}

/* V88: every node suspends the volume and refuses the change while the volume is open. */
static void rename_volume(struct plan_work *work, Vx__Vol *vol, const char *name)
{
	for_each_plex (plex, work->after) {
		name_follow(&plex->snapshot_name, vol->name, name);
	}
	proto_string_set(&vol->name, name);
	plan_quiesce(work, vol->rid);
}

static int rename_disk(struct plan_work *work, Vx__Dm *dm, const char *name)
{
	if (!dm->removed) {
		if (plan_disk_by_id(work, dm->diskid) == NULL) {
			return plan_say(work, RENAME_REFUSED, dm->name,
					"the disk is not accessible, and its label holds the name");
		}
		plan_add_label(work->plan, dm->diskid);
	}
	for_each_subdisk (sd, work->after) {
		name_follow(&sd->orig_disk, dm->name, name);
	}
	proto_string_set(&dm->name, name);
	return 0;
}

int plan_rename(struct plan_work *work)
{
	const char *old_name = work->request->operand[0], *name = work->request->operand[1];
	const char *group = plan_group_name(work);
	Vx__Config *config = work->after;
	Vx__Vol *vol = config_vol(config, old_name);
	Vx__Plex *plex = config_plex(config, old_name);
	Vx__Sd *sd = config_sd(config, old_name);
	Vx__Dm *dm = config_dm(config, old_name);
	Vx__Vol *cache = config_cache(config, old_name);

	if (vol == NULL && plex == NULL && sd == NULL && dm == NULL && cache == NULL) {
		return strcmp(old_name, group) == 0
			       ? plan_say(work, RENAME_REFUSED, old_name,
					  "it is the disk group (vxdg -n NEW-NAME import renames "
					  "it)")
			       : plan_say(work, RECORD_UNKNOWN_IN, old_name, group);
	}

	int error = plan_new_name(work, name);

	if (error != 0) {
		return error;
	}
	if (vol != NULL) {
		rename_volume(work, vol, name);
	} else if (plex != NULL) {
		plex_rename(work->after, plex, name);
	} else if (sd != NULL) {
		proto_string_set(&sd->name, name);
	} else if (dm != NULL) {
		error = rename_disk(work, dm, name);
	} else {
		proto_string_set(&cache->store->cache, name);
	}
	return error;
}
