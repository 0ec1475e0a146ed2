// SPDX-License-Identifier: GPL-2.0-or-later
/* Makes a configuration of a backup, for vxconfigrestore (D37). */
#include "vxconfigd/plan/group/restore_config.h"

#include <inttypes.h>
#include <stdlib.h>

#include "base/errors.h"
#include "base/mutant.h"
#include "vxconfigd/describe/description.h"
#include "vxconfigd/describe/description_index.h"
#include "vxconfigd/metadata/record/record.h"
#include "vxconfigd/metadata/recreate.h"
#include "vxconfigd/metadata/snapshot/snapshot.h"
#include "vxconfigd/metadata/volume/new_space.h"

static uint64_t item_rid(const Vx__Described *item)
{
	enum record_kind kind;

	return item != NULL ? put_record(item->record, &kind)->rid : 0;
}

static int item_compare(const void *left, const void *right)
{
	uint64_t a = item_rid(*(Vx__Described *const *)left);
	uint64_t b = item_rid(*(Vx__Described *const *)right);

	return (a > b) - (a < b);
}

static int item_add(Vx__Config *config, const struct description_index *index,
		    const Vx__Described *item, char *out_reason)
{
	uint64_t owner_rid = item_rid(description_owner(index, item));
	enum record_kind kind = RECORD_DM;
	void *record;

	if (item->existing || (item->owner[0] != '\0' && owner_rid == 0)) {
		return vx_fail(out_reason, -VX_E_INVAL,
			       "line %u: the backup lacks the record of %.64s", item->line,
			       item->existing ? described_name(item) : item->owner);
	}
	record = proto_clone(put_record(item->record, &kind));
	if (kind == RECORD_VOL) {
		Vx__Vol *vol = record;

		vol->upper_rid = owner_rid;
		/* D53: a backup does not show that the origin has moved. */
		if (vol->snapshot_of > vol->rid) {
			snapshot_dissociate(vol);
		}
	} else if (kind == RECORD_PLEX) {
		((Vx__Plex *)record)->vol_rid = owner_rid;
	} else if (kind == RECORD_SD) {
		((Vx__Sd *)record)->plex_rid = owner_rid;
		((Vx__Sd *)record)->dm_rid =
			item_rid(description_find(index, item->disk, VX__RECORD__KIND_DM));
	}
	record_list_add(record_list(config, kind), record);
	return 0;
}

static int backup_check_whole(const Vx__Description *backup, char *out_reason)
{
	if (!description_is_well_formed(backup) || description_group(backup) == NULL ||
	    backup->records == 0 || backup->epoch == 0) {
		return vx_fail(
			out_reason, -VX_E_INVAL,
			"the file is no backup of a whole disk group (vxmake -d reads the output "
			"of vxprint -m)");
	}
	if (backup->records != backup->n_item) {
		return vx_fail(out_reason, -VX_E_INVAL,
			       "the backup is damaged: it was written with %" PRIu64
			       " records, and has %zu",
			       backup->records, backup->n_item);
	}
	return 0;
}

int restore_config_read(const Vx__Description *backup, Vx__Config **out_config, char *out_reason)
{
	struct description_index index;
	struct description_index by_rid;
	Vx__Config *config;
	int error = backup_check_whole(backup, out_reason);

	if (error != 0) {
		return error;
	}
	config = PROTO_NEW(vx__config, Vx__Config);
	config->dg = proto_clone(description_group(backup));
	config->epoch = backup->epoch;
	config->seq = backup->seq;
	config->next_rid = backup->next_rid;
	description_index_create(backup, &index);
	description_index_create(backup, &by_rid);
	qsort(by_rid.item, by_rid.count, sizeof(Vx__Described *), item_compare);
	for (size_t i = 0; i < by_rid.count && error == 0; i++) {
		error = item_add(config, &index, by_rid.item[i], out_reason);
	}
	description_index_free(&by_rid);
	description_index_free(&index);
	for_each_volume (vol, config) { /* A backup of a release before 0.7.0 lacks their state. */
		if (vol->link != NULL && vol->link->id == 0) {
			recreate_links(config, 0);
		}
	}
	error = error ?: config_check(config, out_reason);
	if (error != 0) {
		proto_free(config);
		return error;
	}
	*out_config = config;
	return 0;
}

void restore_config_recreate(Vx__Config *config, bool is_newest)
{
	for (size_t i = config->n_plex; i > 0; i--) {
		if (config->plex[i - 1]->moves_for != 0) {
			config_plex_remove(config, config->plex[i - 1]->rid);
		}
	}
	new_space_distrust(config);
	recreate_records(config, 0);
	if (!is_newest && !LIFE_MUTANT(V100_UNDECIDED)) {
		recreate_as_undecided(config);
	}
}
