// SPDX-License-Identifier: GPL-2.0-or-later
/* Prepares a description for vxmake: which records, and which of their plexes can be trusted. */
#include "vxconfigd/cmd/configbackup/make_prepare.h"

#include <stdlib.h>
#include <string.h>

#include "base/proto.h"
#include "vxconfigd/cmd/configbackup/volume_history.h"
#include "vxconfigd/cmd/catalog/backup_catalog.h"
#include "vxconfigd/cmd/cli/complain.h"
#include "vxconfigd/metadata/volume/undecided.h"

#define TOOL "vxmake"

struct choice {
	Vx__Described *item;
	const Vx__Described *top;
	bool wanted;
};

static int choice_compare(const void *left, const void *right)
{
	const struct choice *a = left;
	const struct choice *b = right;

	if (a->top->line != b->top->line) {
		return a->top->line < b->top->line ? -1 : 1;
	}
	return (a->item->line > b->item->line) - (a->item->line < b->item->line);
}

static bool item_is_of_move(const struct description_index *index, const Vx__Described *item)
{
	if (item->record->kind_case == VX__RECORD__KIND_SD) {
		item = description_owner(index, item);
	}
	return item != NULL && item->record->kind_case == VX__RECORD__KIND_PLEX &&
	       item->record->plex->moves_for != 0;
}

static bool choice_is_wanted(const struct description_index *index, const struct choice *choice,
			     char *const *name, size_t count)
{
	Vx__Record__KindCase kind = choice->item->record->kind_case;
	bool named = count == 0;

	for (size_t i = 0; i < count; i++) {
		named |= strcmp(name[i], described_name(choice->top)) == 0;
	}
	return named && kind != VX__RECORD__KIND_DG && kind != VX__RECORD__KIND_DM &&
	       !item_is_of_move(index, choice->item);
}

const char *make_select_volumes(Vx__Description *description, char *const *name, size_t count)
{
	size_t total = description->n_item;
	struct choice *choice = record_alloc(total, sizeof(*choice));
	struct description_index index;
	const char *missing = NULL;

	description_index_create(description, &index);
	for (size_t i = 0; i < count; i++) {
		const Vx__Described *vol = description_find(&index, name[i], VX__RECORD__KIND_VOL);

		missing = vol == NULL || vol->owner[0] != '\0' ? name[i] : missing;
	}
	for (size_t i = 0; i < total; i++) {
		choice[i].item = description->item[i];
		choice[i].top = description_top(&index, choice[i].item);
		choice[i].wanted = choice_is_wanted(&index, &choice[i], name, count);
	}
	description_index_free(&index);
	qsort(choice, total, sizeof(*choice), choice_compare);
	description->n_item = 0;
	for (size_t i = 0; i < total; i++) {
		if (choice[i].wanted) {
			description->item[description->n_item++] = choice[i].item;
		} else {
			proto_free(choice[i].item);
		}
	}
	free(choice);
	return missing;
}

Vx__Description *make_find_backup(const struct backup_files *backups, const char *name,
				  const char **out_damaged)
{
	for (size_t i = 0; i < backups->count; i++) {
		Vx__Description *backup = NULL;

		if (catalog_read(TOOL, backups->file[i].path, NULL, &backup) != 0) {
			if (catalog_is_damaged(backups->file[i].path)) {
				*out_damaged = backups->file[i].path;
				return NULL;
			}
			continue;
		}
		for (size_t k = 0; k < backup->n_item; k++) {
			if (backup->item[k]->record->kind_case == VX__RECORD__KIND_VOL &&
			    strcmp(described_name(backup->item[k]), name) == 0) {
				return backup;
			}
		}
		proto_free(backup);
	}
	return NULL;
}

/* The plexes of one volume that its description shows as up to date. */
struct mirrors {
	Vx__Described *item[VX_PLEXES_MAX];
	size_t count, trusted;
	size_t candidates; /* all of its data plexes, in whatever state */
};

static void mirrors_find(const struct history *history, const char *volume,
			 struct mirrors *out_mirrors)
{
	*out_mirrors = (struct mirrors){ 0 };
	for (size_t i = 0; i < history->index.count && out_mirrors->count < VX_PLEXES_MAX; i++) {
		Vx__Described *item = history->index.item[i];

		if (item->record->kind_case != VX__RECORD__KIND_PLEX ||
		    strcmp(item->owner, volume) != 0) {
			continue;
		}
		out_mirrors->candidates += !item->record->plex->is_log;
		if (history_plex_is_up_to_date(item)) {
			out_mirrors->item[out_mirrors->count++] = item;
			out_mirrors->trusted += history->finding[i].reason[0] == '\0';
		}
	}
}

static int volume_check(const struct history *history, size_t at, const char *group, bool force,
			FILE *err)
{
	const char *name = described_name(history->index.item[at]);
	const struct history_finding *finding = history_of(history, history->top[at]);
	const char *reason = history->finding[at].reason;
	struct mirrors mirrors;

	mirrors_find(history, name, &mirrors);
	if (reason[0] == '\0' && mirrors.count > 0 && mirrors.trusted == 0) {
		reason = history_of(history, mirrors.item[0])->reason;
	}
	/* If no backup has the volume, a plex that used its space may be older than the volume. */
	if (finding->found && reason[0] != '\0' && !force) {
		return complain(err, TOOL, SAY_VOLUME_OUTDATED, name, reason);
	}
	for (size_t i = 0; finding->found && mirrors.trusted > 0 && i < mirrors.count; i++) {
		reason = history_of(history, mirrors.item[i])->reason;
		if (reason[0] != '\0') {
			plex_change(mirrors.item[i]->record->plex, PLEX_OUTDATE);
			complain(err, TOOL, SAY_PLEX_OUTDATED, described_name(mirrors.item[i]),
				 reason);
		}
	}
	if (finding->certain || mirrors.candidates < 2) {
		return 0;
	}
	/* A volume without a GUID was described by hand, so its states are the author's choice. */
	if (history->top[at]->record->vol->guid[0] == '\0') {
		if (mirrors.count > 1) {
			complain(err, TOOL, SAY_VOLUME_UNCHECKED, name, group, name);
		}
		return 0;
	}
	for (size_t i = 0; i < mirrors.count; i++) { /* V100 */
		if (history_plex_is_up_to_date(mirrors.item[i])) {
			plex_set_undecided(mirrors.item[i]->record->plex);
		}
	}
	return 0;
}

int make_check_history(Vx__Description *description, const struct backup_files *backups,
		       const char *group, bool force, FILE *err)
{
	struct history history;
	int exit_code = 0;

	history_begin(&history, description);
	/* Of two files with one version, the later in the list names the removed volumes. */
	for (size_t i = 0; i < backups->count && history.pending > 0; i++) {
		const struct backup_file *file = &backups->file[i];
		Vx__Description *backup = NULL;

		if (i + 1 < backups->count && file[1].epoch == file->epoch &&
		    file[1].seq == file->seq) {
			continue;
		}
		if (catalog_read(TOOL, file->path, NULL, &backup) == 0) {
			history_add_backup(&history, backup);
			proto_free(backup);
		} else if (!force && catalog_is_damaged(file->path)) {
			exit_code = complain(
				err, TOOL, SAY_FILE_DAMAGED, file->path,
				"it may show that the space was used since; -f goes on without it");
		}
	}
	for (size_t i = 0; i < history.index.count; i++) {
		if (history.index.item[i]->record->kind_case == VX__RECORD__KIND_VOL) {
			exit_code = volume_check(&history, i, group, force, err) ?: exit_code;
		}
	}
	history_end(&history);
	return exit_code;
}
