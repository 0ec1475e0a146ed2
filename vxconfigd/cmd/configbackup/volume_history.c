// SPDX-License-Identifier: GPL-2.0-or-later
/* Compares a description with what the backups say happened after it was saved (V83). */
#include "vxconfigd/cmd/configbackup/volume_history.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include "base/array.h"
#include "base/model/volume.h"
#include "base/proto.h"
#include "vxconfigd/describe/description.h"

/* A volume that was described by hand has no GUID, so no backup can have it. */
static bool item_has_guid(const Vx__Described *item)
{
	return item->record->kind_case == VX__RECORD__KIND_VOL &&
	       item->record->vol->guid[0] != '\0';
}

void history_begin(struct history *history, const Vx__Description *description)
{
	*history = (struct history){ 0 };
	description_index_create(description, &history->index);
	history->finding = record_alloc(history->index.count, sizeof(*history->finding));
	history->top = record_alloc(history->index.count, sizeof(Vx__Described *));
	for (size_t i = 0; i < history->index.count; i++) {
		const Vx__Described *item = history->index.item[i];

		history->top[i] = description_top(&history->index, item);
		history->pending += history->top[i] == item && item_has_guid(item);
	}
}

void history_end(struct history *history)
{
	proto_free_list(history->disk, history->disk_count);
	free(history->finding);
	free(history->top);
	description_index_free(&history->index);
}

struct history_finding *history_of(const struct history *history, const Vx__Described *item)
{
	return &history->finding[description_position(&history->index, item)];
}

bool history_plex_is_up_to_date(const Vx__Described *item)
{
	const Vx__Plex *plex = item->record->plex;

	return item->record->kind_case == VX__RECORD__KIND_PLEX && !plex->is_log &&
	       !plex_is_detached(plex) && plex_is_up_to_date(plex);
}

__attribute__((format(printf, 3, 4))) static void
history_mark_outdated(struct history *history, const Vx__Described *item, const char *format, ...)
{
	char *reason = history_of(history, item)->reason;
	va_list args;

	if (reason[0] == '\0') {
		va_start(args, format);
		vsnprintf(reason, VX_REASON_MAX, format, args);
		va_end(args);
	}
}

/* The backup was written after the removal of the subdisk's volume. */
static void subdisk_check_reuse(struct history *history, const Vx__Described *item,
				const Vx__Description *backup)
{
	const Vx__Sd *sd = item->record->sd;

	for (size_t i = 0; i < backup->n_item; i++) {
		const Vx__Described *other = backup->item[i];

		/* Nothing writes to a dissociated subdisk. */
		if (other->record->kind_case == VX__RECORD__KIND_SD && other->owner[0] != '\0' &&
		    other->record->sd->disk_offset < sd->disk_offset + sd->len &&
		    sd->disk_offset < other->record->sd->disk_offset + other->record->sd->len &&
		    strcmp(other->disk, item->disk) == 0) {
			history_mark_outdated(history, description_owner(&history->index, item),
					      "plex %s has used its space on disk %s since",
					      other->owner, item->disk);
		}
	}
}

static bool disk_was_replaced(const struct history *history, const Vx__Described *old)
{
	for (size_t i = 0; old != NULL && i < history->disk_count; i++) {
		if (strcmp(history->disk[i]->name, old->record->dm->name) == 0) {
			return strcmp(history->disk[i]->diskid, old->record->dm->diskid) != 0;
		}
	}
	return false;
}

static void subdisk_compare(struct history *history, const Vx__Described *item,
			    const struct description_index *last)
{
	const Vx__Described *plex = description_owner(&history->index, item);
	const Vx__Sd *sd = item->record->sd;
	const Vx__Described *old = description_find(last, sd->name, VX__RECORD__KIND_SD);

	if (old == NULL || strcmp(old->owner, item->owner) != 0 ||
	    strcmp(old->disk, item->disk) != 0 || old->record->sd->disk_offset != sd->disk_offset ||
	    old->record->sd->plex_offset != sd->plex_offset ||
	    old->record->sd->column != sd->column || old->record->sd->len < sd->len) {
		history_mark_outdated(history, plex,
				      "subdisk %s did not have that place at the end", sd->name);
	} else if (disk_was_replaced(history,
				     description_find(last, item->disk, VX__RECORD__KIND_DM))) {
		history_mark_outdated(history, plex, "disk %s has been replaced since", item->disk);
	}
}

/* last is the newest backup that has the item's volume. */
static void item_compare(struct history *history, const Vx__Described *item,
			 const struct description_index *last)
{
	Vx__Record__KindCase kind = item->record->kind_case;
	const Vx__Described *old = description_find(last, described_name(item), kind);

	if (kind == VX__RECORD__KIND_SD) {
		subdisk_compare(history, item, last);
	} else if (kind == VX__RECORD__KIND_VOL) {
		if (old != NULL && old->record->vol->len != item->record->vol->len) {
			history_mark_outdated(history, item,
					      "it had %" PRIu64 " sectors at the end",
					      old->record->vol->len);
		}
	} else if (old == NULL || strcmp(old->owner, item->owner) != 0) {
		history_mark_outdated(history, item, "it had left the volume before the end");
	} else if (!history_plex_is_up_to_date(old)) {
		history_mark_outdated(history, item, "it was not up to date at the end");
	}
}

static bool backup_has_volume(const struct description_index *backup, const Vx__Vol *vol)
{
	const Vx__Described *old = description_find(backup, vol->name, VX__RECORD__KIND_VOL);

	return old != NULL && strcmp(old->record->vol->guid, vol->guid) == 0;
}

static bool backup_precedes_removal(const Vx__Description *backup, const char *name)
{
	return texts_have(backup->removed, backup->n_removed, name);
}

static void history_copy_disks(struct history *history, const Vx__Description *backup)
{
	for (size_t i = 0; i < backup->n_item; i++) {
		if (backup->item[i]->record->kind_case == VX__RECORD__KIND_DM) {
			PROTO_ADD(history->disk, history->disk_count,
				  proto_clone(backup->item[i]->record->dm));
		}
	}
}

void history_add_backup(struct history *history, const Vx__Description *backup)
{
	struct description_index index;

	if (history->disk_count == 0) {
		history_copy_disks(history, backup);
		history->epoch = backup->epoch;
	}
	description_index_create(backup, &index);
	for (size_t i = 0; i < history->index.count; i++) {
		const Vx__Described *item = history->index.item[i];
		const Vx__Described *top = history->top[i];

		if (item->existing || !item_has_guid(top) || history_of(history, top)->found) {
			continue;
		}
		if (backup_has_volume(&index, top->record->vol)) {
			item_compare(history, item, &index);
		} else if (item->record->kind_case == VX__RECORD__KIND_SD) {
			subdisk_check_reuse(history, item, backup);
		}
	}
	for (size_t i = 0; i < history->index.count; i++) {
		const Vx__Described *item = history->index.item[i];

		if (history->top[i] == item && item_has_guid(item) && !history->finding[i].found &&
		    backup_has_volume(&index, item->record->vol)) {
			history->finding[i].found = true;
			history->finding[i].certain =
				backup_precedes_removal(backup, described_name(item)) &&
				backup->epoch == history->epoch;
			history->pending--;
		}
	}
	description_index_free(&index);
}
