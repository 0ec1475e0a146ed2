// SPDX-License-Identifier: GPL-2.0-or-later
/* Planning for the tags of volumes. */
#include "vxconfigd/plan/volume/plan_volume_tags.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/model/backup_tags.h"
#include "vxconfigd/metadata/record/disk_tags.h"

struct typed_tag {
	char name[VX_NAME_MAX + 2]; /* A name that is too long stays invalid when it is cut. */
	const char *value;	    /* NULL: the word has no '='. */
};

int plan_check_tag(struct plan_work *work, const char *name, const char *value)
{
	if (!record_name_valid(name)) {
		return plan_say(work, TAG_INVALID,
				"its name needs 1 to 31 letters, digits, '_', '.' or '-'");
	}
	if (value != NULL && !disk_tag_value_is_valid(value)) {
		return plan_say(work, TAG_INVALID,
				"its value must be one line of at most 63 bytes of UTF-8");
	}
	return 0;
}

static int tag_read(struct plan_work *work, const char *word, struct typed_tag *out_tag)
{
	size_t length = strcspn(word, "=");

	snprintf(out_tag->name, sizeof(out_tag->name), "%.*s", (int)length, word);
	out_tag->value = word[length] == '=' ? word + length + 1 : NULL;
	return plan_check_tag(work, out_tag->name, out_tag->value);
}

/* V202: directories that get no more backups must not use up the tags. */
static void tags_make_room(struct plan_work *work, Vx__Vol *vol, const char *name)
{
	const Vx__Tag *oldest = volume_oldest_checkpoint(vol);
	char dropped[VX_NAME_MAX + 1];

	if (vol->n_tag < VX_TAGS_MAX || oldest == NULL || volume_tag_value(vol, name) != NULL) {
		return;
	}
	snprintf(dropped, sizeof(dropped), "%s", oldest->name);
	volume_tag_remove(vol, dropped);
	plan_warn(work,
		  "volume %s has %d tags, and loses %s: the next backup into that directory is a "
		  "full one",
		  vol->name, VX_TAGS_MAX, dropped);
}

[[nodiscard]] static int tag_store(struct plan_work *work, Vx__Vol *vol, const char *word,
				   const char *fallback)
{
	struct typed_tag tag;
	int error = tag_read(work, word, &tag);

	if (error != 0) {
		return error;
	}
	tags_make_room(work, vol, tag.name);
	if (!volume_tag_set(vol, tag.name, tag.value ?: fallback)) {
		return plan_say(work, LIMIT, plan_group_name(work), VX_TAGS_MAX,
				"tags of a volume");
	}
	return 0;
}

/* Removes the tag, and copies its value to out_value (VX_TAG_VALUE_MAX + 1 bytes). */
static int tag_take(struct plan_work *work, Vx__Vol *vol, const char *word, char *out_value)
{
	struct typed_tag tag;
	int error = tag_read(work, word, &tag);

	if (error != 0) {
		return error;
	}

	const char *value = volume_tag_value(vol, tag.name);

	if (value == NULL ||
	    (tag.value != NULL && tag.value[0] != '\0' && strcmp(value, tag.value) != 0)) {
		return plan_say(work, VOLUME_TAG_UNKNOWN, vol->name, word, plan_group_name(work));
	}
	snprintf(out_value, VX_TAG_VALUE_MAX + 1, "%s", value);
	volume_tag_remove(vol, tag.name);
	return 0;
}

int plan_volume_tags_initial(struct plan_work *work, Vx__Vol *vol)
{
	const char *typed = work->attrs.tag.text;
	char *list = typed != NULL ? proto_string(typed) : NULL;
	int error = 0;

	for (char *rest = list; rest != NULL && error == 0;) {
		error = tag_store(work, vol, strsep(&rest, ","), "");
	}
	free(list);
	return error;
}

int plan_volume_tags_set(struct plan_work *work)
{
	Vx__Vol *vol = NULL;
	int error = plan_find_whole(work, work->request->operand[0], &vol);

	for (size_t i = 1; i < work->request->n_operand && error == 0; i++) {
		error = tag_store(work, vol, work->request->operand[i], "");
	}
	return error;
}

int plan_volume_tags_remove(struct plan_work *work)
{
	char value[VX_TAG_VALUE_MAX + 1];
	Vx__Vol *vol = NULL;
	int error = plan_find_whole(work, work->request->operand[0], &vol);

	for (size_t i = 1; i < work->request->n_operand && error == 0; i++) {
		error = tag_take(work, vol, work->request->operand[i], value);
	}
	return error;
}

int plan_volume_tags_replace(struct plan_work *work)
{
	char value[VX_TAG_VALUE_MAX + 1] = "";
	Vx__Vol *vol = NULL;
	int error = plan_find_whole(work, work->request->operand[0], &vol);

	error = error == 0 ? tag_take(work, vol, work->request->operand[1], value) : error;
	return error == 0 ? tag_store(work, vol, work->request->operand[2], value) : error;
}
