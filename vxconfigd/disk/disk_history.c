// SPDX-License-Identifier: GPL-2.0-or-later
/* Takes the disks out of use that do not share the history of their disk group (D39). */
#include "vxconfigd/disk/disk_history.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/errors.h"
#include "base/proto.h"
#include "vxconfigd/disk/disk_io.h"
#include "vxconfigd/disk/disk_set.h"
#include "vxconfigd/format/copy_image.h"
#include "vxconfigd/state/memory.h"

struct history_pin {
	LIST_ENTRY(history_pin) next;
	char dgid[DISK_ID_SIZE];
	Vx__History *history;
};

/* ---- pins ---- */

static struct history_pin *pin_find(const struct disk_set *set, const char *dgid)
{
	struct history_pin *pin = LIST_FIRST(&set->pins);

	while (pin != NULL && strcmp(pin->dgid, dgid) != 0) {
		pin = LIST_NEXT(pin, next);
	}
	return pin;
}

static void pin_free(struct history_pin *pin)
{
	proto_free(pin->history);
	free(pin);
}

const Vx__History *disk_history_pinned(const struct disk_set *set, const char *dgid)
{
	const struct history_pin *pin = pin_find(set, dgid);

	return pin != NULL ? pin->history : NULL;
}

void disk_history_pin(struct disk_set *set, const char *dgid, const Vx__History *history)
{
	struct history_pin *pin = pin_find(set, dgid);

	if (pin != NULL && history_id(pin->history) == history_id(history)) {
		return;
	}
	if (pin == NULL) {
		pin = proto_grow(NULL, 0, sizeof(*pin));
		*pin = (struct history_pin){ .history = NULL };
		snprintf(pin->dgid, sizeof(pin->dgid), "%s", dgid);
		LIST_INSERT_HEAD(&set->pins, pin, next);
	}
	proto_free(pin->history);
	pin->history = history != NULL ? proto_clone(history) : PROTO_NEW(vx__history, Vx__History);
	disk_set_choose(set);
}

void disk_history_unpin(struct disk_set *set, const char *dgid)
{
	struct history_pin *pin = pin_find(set, dgid);

	if (pin != NULL) {
		LIST_REMOVE(pin, next);
		pin_free(pin);
		disk_set_choose(set);
	}
}

void disk_history_free(struct disk_set *set)
{
	for (struct history_pin *pin = LIST_FIRST(&set->pins), *after = NULL; pin != NULL;
	     pin = after) {
		after = LIST_NEXT(pin, next);
		pin_free(pin);
	}
	free(set->splits);
}

/* ---- judging ---- */

bool disk_is_of_other_history(const struct disk *disk)
{
	return disk->error == -VX_E_COPY &&
	       (disk->verdict == IDENTITY_DIVERGED || disk->verdict == IDENTITY_UNPROVEN);
}

static bool disk_is_in_a_group(const struct disk *disk)
{
	return (disk->error == 0 || disk_is_of_other_history(disk)) &&
	       disk->read_label.dgid[0] != '\0';
}

struct disk_family disk_family_find(const struct disk_set *set, const char *dgid)
{
	struct disk_family family = { .disk = proto_grow(NULL, set->count, sizeof(struct disk *)),
				      .member = proto_grow(NULL, set->count,
							   sizeof(struct history_disk)) };

	for (size_t i = 0; i < set->count; i++) {
		struct disk *disk = set->disk[i];
		const struct disk_label *label = &disk->read_label;

		if (disk_is_in_a_group(disk) && !disk->duplicate &&
		    strcmp(label->dgid, dgid) == 0) {
			family.disk[family.count] = disk;
			family.member[family.count++] =
				(struct history_disk){ label->diskid, label->history, disk->copy };
		}
	}
	return family;
}

void disk_family_free(struct disk_family *family)
{
	free((void *)family->disk);
	free(family->member);
}

static void disk_set_aside(struct disk *disk, enum history_verdict verdict)
{
	const struct disk_label *label = &disk->read_label;

	disk->error = -VX_E_COPY;
	disk->verdict = verdict == HISTORY_DIVERGED ? IDENTITY_DIVERGED : IDENTITY_UNPROVEN;
	memset(&disk->label, 0, sizeof(disk->label));
	snprintf(disk->reason, sizeof(disk->reason),
		 verdict == HISTORY_DIVERGED
			 ? "has diverged: it is disk %s of disk group %s, and was used apart from "
			   "the other disks (see vxsplitlines)"
			 : "may have diverged: it is disk %s of disk group %s, and a forced import "
			   "left it out (bring the other disks back, or use vxdisk -f updateudid)",
		 label->media, label->group);
}

void disk_history_judge(struct disk_set *set)
{
	for (const struct history_pin *pin = LIST_FIRST(&set->pins); pin != NULL;
	     pin = LIST_NEXT(pin, next)) {
		struct disk_family family = disk_family_find(set, pin->dgid);

		for (size_t i = 0; i < family.count; i++) {
			enum history_verdict verdict =
				history_judge(pin->history, family.member, family.count, i);

			for (struct disk *path = family.disk[i];
			     path != NULL && verdict != HISTORY_SHARED; path = path->next_path) {
				disk_set_aside(path, verdict);
			}
		}
		disk_family_free(&family);
	}
}

/* ---- the forks that this node has seen (D56) ---- */

uint64_t disk_history_last_seen(const struct disk_set *set, const char *dgid, const char *diskid)
{
	return set->memory != NULL ? memory_fork(set->memory, dgid, diskid) : 0;
}

void disk_history_forget(struct disk_set *set, const char *dgid)
{
	if (set->memory != NULL) {
		memory_forks_forget(set->memory, dgid);
	}
}

void disk_history_remember(struct disk_set *set)
{
	for (size_t i = 0; set->memory != NULL && i < set->count; i++) {
		const struct disk *disk = set->disk[i];
		const struct disk_label *label = &disk->read_label;

		if ((disk->error == 0 || disk_is_of_other_history(disk)) && !disk->duplicate) {
			memory_fork_put(set->memory, label->dgid, label->diskid,
					label->dgid[0] != '\0' ? label->history : 0);
		}
	}
}

/* ---- reading the copies ---- */

static bool splits_include(const char *splits, const char *dgid)
{
	char line[DISK_ID_SIZE + 2];

	snprintf(line, sizeof(line), "\n%s\n", dgid);
	return splits != NULL && strstr(splits, line) != NULL;
}

/* A disk is compared with the pin of its group, or else with the first disk of that group. */
static bool disk_differs_in_history(const struct disk_set *set, const struct disk *disk)
{
	const struct disk_label *label = &disk->read_label;
	const Vx__History *pinned = disk_history_pinned(set, label->dgid);
	const struct disk *first = pinned == NULL ? disk_of_group(set, label->dgid) : NULL;

	return label->history != (first != NULL ? first->read_label.history : history_id(pinned));
}

bool disk_history_find_splits(struct disk_set *set)
{
	char *splits = proto_string("\n");
	bool lacks_copy = false;

	for (size_t i = 0; i < set->count; i++) {
		const struct disk *disk = set->disk[i];
		char *longer = NULL;

		if (!disk_is_in_a_group(disk) || !disk_differs_in_history(set, disk) ||
		    splits_include(splits, disk->read_label.dgid)) {
			continue;
		}
		if (asprintf(&longer, "%s%s\n", splits, disk->read_label.dgid) < 0) {
			abort();
		}
		free(splits);
		splits = longer;
		lacks_copy |= !splits_include(set->splits, disk->read_label.dgid);
	}
	free(set->splits);
	set->splits = splits;
	return lacks_copy;
}

static void summary_note_author(Vx__CopySummary *summary, const Vx__Outcome *outcome)
{
	if (outcome != NULL && outcome->author != NULL) {
		proto_free(summary->author);
		summary->author = proto_clone(outcome->author);
	}
}

/* A fork is always written as a checkpoint, so the journal cannot change the history. */
static void summary_fill(Vx__CopySummary *summary, const struct copy_image *image)
{
	const Vx__Config *config = image->body->config;

	summary->epoch = image->place.epoch;
	summary->seq = image->place.seq;
	summary->history = config->dg->history != NULL ? proto_clone(config->dg->history) : NULL;
	for (size_t i = 0; i < config->n_outcome; i++) {
		summary_note_author(summary, config->outcome[i]);
	}
	if (image->change_count > 0) {
		const struct copy_change *last = &image->change[image->change_count - 1];
		Vx__Change *change = vx__change__unpack(NULL, last->length, last->data);

		summary_note_author(summary, change != NULL ? change->outcome : NULL);
		proto_free(change);
	}
}

void disk_history_read(struct disk_io *io, const char *splits, struct disk *disk)
{
	const struct copy_reader reader = { disk_io_read_blocks, io };
	struct copy_image *image = NULL;
	char reason[VX_REASON_MAX];

	if (!splits_include(splits, disk->label.dgid) ||
	    copy_image_read(&reader, disk->label.dgid, disk->label.diskid, &image, reason) != 0) {
		return;
	}
	disk->copy = PROTO_NEW(vx__copy_summary, Vx__CopySummary);
	if (image->body != NULL && image->body->config != NULL && image->body->config->dg != NULL) {
		summary_fill(disk->copy, image);
	}
	copy_image_free(image);
}
