// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Notes in the run folder: which groups this node's vxiod was told to run, and how. A vxconfigd
 * that was killed finds them again; notes of an earlier membership of the node do not count.
 */
#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/errors.h"
#include "base/file_sum.h"
#include "base/log.h"
#include "base/paths.h"
#include "base/proto.h"
#include "vxconfigd/group/context.h"
#include "vxconfigd/group/group.h"
#include "vxconfigd/group/group_history.h"
#include "vxconfigd/group/group_lease.h"

#define NOTES_MAX (4 * 1024 * 1024) /* The histories of the groups name disks. */

static void group_notes_path(const struct configd *configd, const char *end, char *out, size_t size)
{
	snprintf(out, size, "%s/%s%s", path_run_dir(), configd->is_private ? PATH_PRIVATE_NOTES : PATH_GROUP_NOTES, end);
}

static Vx__CfgState *group_notes_make(struct configd *configd)
{
	Vx__CfgState *notes = PROTO_NEW(vx__cfg_state, Vx__CfgState);
	struct group *group;

	notes->serial = cview_incarnation(&configd->cluster);
	TAILQ_FOREACH(group, &configd->groups, next)
	{
		if (group->gone || !group->loaded) {
			continue;
		}

		Vx__GroupState *state = PROTO_NEW(vx__group_state, Vx__GroupState);

		proto_string_set(&state->dgid, group->dgid);
		proto_string_set(&state->name, group->name);
		state->loaded = true;
		state->history = group_history_copy(configd, group->dgid);
		if (group_lease_is_held(configd, group->dgid) && group_lease_claim(configd, group->dgid) != NULL) {
			state->lease_generation = group_lease_claim(configd, group->dgid)->generation;
		}
		state->activation = activation_get(&group->activation, configd->cluster.self);
		PROTO_ADD(notes->group, notes->n_group, state);
	}
	return notes;
}

/* The run folder is in memory: this does not wait for a disk. */
static bool group_notes_write(const struct configd *configd, const Vx__CfgState *notes)
{
	char path[PATH_MAX], temporary[PATH_MAX];
	size_t length;
	uint8_t *data = proto_pack(notes, &length);
	FILE *file;
	bool written;

	group_notes_path(configd, "", path, sizeof(path));
	if (configd->is_private && notes->n_group == 0) { /* the resource agents test whether the file exists */
		free(data);
		return unlink(path) == 0 || errno == ENOENT;
	}
	group_notes_path(configd, ".new", temporary, sizeof(temporary));
	file = fopen(temporary, "we");
	written = file != NULL && file_sum_write(file, data, length);
	if (!written) {
		log_warning("cannot write %s: %m", temporary);
	}
	if (file != NULL && (fclose(file) != 0 || rename(temporary, path) != 0)) {
		log_warning("cannot write %s: %m", path);
		written = false;
	}
	free(data);
	return written;
}

/* Most changes of a group leave them as they are. */
void group_notes_save(struct configd *configd)
{
	Vx__CfgState *notes = group_notes_make(configd);

	if (configd->group_context->noted != NULL && proto_equal(notes, configd->group_context->noted)) {
		proto_free(notes);
		return;
	}
	proto_free(configd->group_context->noted);
	configd->group_context->noted = NULL;
	if (group_notes_write(configd, notes)) {
		configd->group_context->noted = notes;
	} else {
		proto_free(notes);
	}
}

bool group_notes_exist(const struct configd *configd)
{
	char path[PATH_MAX];

	group_notes_path(configd, "", path, sizeof(path));
	return access(path, F_OK) == 0;
}

Vx__CfgState *group_notes_read(struct configd *configd)
{
	char path[PATH_MAX];
	char *data = NULL;
	size_t length = 0;
	Vx__CfgState *notes = NULL;

	group_notes_path(configd, "", path, sizeof(path));

	int error = file_sum_load(path, NOTES_MAX, &data, &length);

	if (error == 0) {
		notes = vx__cfg_state__unpack(NULL, length, (uint8_t *)data);
	} else if (error == -VX_E_CORRUPT) {
		log_warning("%s is damaged, and is not used", path);
	}
	free(data);
	if (notes != NULL &&
	    (notes->serial == 0 || notes->serial != cview_incarnation(&configd->cluster))) {
		proto_free(notes);
		notes = NULL;
	}
	return notes;
}

/* Every disk that this node remembers a copy on is seen, and none is this cluster's group's. */
bool group_note_is_over(struct configd *configd, const char *dgid)
{
	struct memory_group known;

	if (!memory_get(configd->memory, dgid, &known)) {
		return false;
	}
	for (size_t i = 0; i < known.enabled_count; i++) {
		const struct disk *disk = disk_by_id(configd->disks, known.enabled[i]);

		if (disk == NULL || disk->error != 0 ||
		    (strcmp(disk->label.dgid, dgid) == 0 && group_owns_label(configd, &disk->label))) {
			return false;
		}
	}
	return known.enabled_count > 0;
}
