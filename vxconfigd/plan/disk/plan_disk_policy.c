// SPDX-License-Identifier: GPL-2.0-or-later
/* vxedit set, and the tags of disks: the settings that steer allocation (V80). */
#include <stdio.h>
#include <string.h>

#include "base/text.h"
#include "vxconfigd/api/failing_reason.h"
#include "vxconfigd/metadata/record/disk_tags.h"
#include "vxconfigd/plan/allocation/mirror_across.h"
#include "vxconfigd/plan/allocation/mirror_rule.h"
#include "vxconfigd/plan/disk/plan_disk.h"
#include "vxconfigd/plan/volume/plan_permissions.h"
#include "vxconfigd/plan/volume/plan_volume_tags.h"

#define DISK_ATTRS "spare nohotuse reserve failing"

/* ---- vxedit set ---- */

static void disk_set_failing(struct plan_work *work, Vx__Dm *dm)
{
	if (work->attrs.failing.text == NULL) {
		return;
	}
	dm->failing = work->attrs.failing.number != 0;
	proto_string_set(&dm->failing_reason,
			 dm->failing ? failing_reason_word(VX__FAILING_REASON__FAILING_MARKED)
				     : "");
}

static int disk_set_flags(struct plan_work *work, const char *name)
{
	Vx__Dm *dm = NULL;
	int error = plan_find_disk(work, name, &dm);

	if (error != 0) {
		return error;
	}
	dm->spare = value_or(&work->attrs.spare, dm->spare);
	dm->nohotuse = value_or(&work->attrs.nohotuse, dm->nohotuse);
	dm->reserve = value_or(&work->attrs.reserve, dm->reserve);
	disk_set_failing(work, dm);
	if (dm->spare && (dm->nohotuse || dm->reserve)) {
		return plan_say(work, DISK_FLAGS, dm->name);
	}
	return 0;
}

static int disks_set(struct plan_work *work)
{
	int error = 0;

	for (size_t i = 0; i < work->request->n_operand && error == 0; i++) {
		error = disk_set_flags(work, work->request->operand[i]);
	}
	return error;
}

static int volumes_set(struct plan_work *work)
{
	const char *tag = plan_attr_mirror(work);
	int error = plan_permissions_set(work);

	for (size_t i = 0; i < work->request->n_operand && error == 0; i++) {
		error = plan_mirror_across(work, config_vol(work->after, work->request->operand[i]),
					   tag);
	}
	return error;
}

int plan_edit_set(struct plan_work *work)
{
	size_t of_disks = 0;

	for (size_t i = 0; i < work->request->n_attr; i++) {
		of_disks += text_list_has(DISK_ATTRS, work->request->attr[i]->key);
	}
	if (of_disks > 0 && of_disks < work->request->n_attr) {
		return plan_say(
			work, USAGE,
			"vxedit set: spare, nohotuse, reserve and failing are attributes of "
			"disks, and the others of volumes: use two commands");
	}
	return of_disks > 0 ? disks_set(work) : volumes_set(work);
}

/* ---- vxdisk settag, rmtag ---- */

static int tag_set(struct plan_work *work, Vx__Dm *dm, const Vx__Attr *tag)
{
	int error = plan_check_tag(work, tag->key, tag->value);

	if (error == 0 && !disk_tag_set(dm, tag->key, tag->value)) {
		return plan_say(work, LIMIT, plan_group_name(work), VX_TAGS_MAX, "tags of a disk");
	}
	return error;
}

static int tag_remove(struct plan_work *work, Vx__Dm *dm, const Vx__Attr *tag)
{
	const char *value = disk_tag_value(dm, tag->key);
	bool has_value = tag->value[0] != '\0';
	char typed[VX_REASON_MAX];

	if (value == NULL || (has_value && strcmp(value, tag->value) != 0)) {
		snprintf(typed, sizeof(typed), "%s%s%s", tag->key, has_value ? "=" : "",
			 tag->value);
		return plan_say(work, TAG_UNKNOWN, dm->name, typed, plan_group_name(work));
	}
	disk_tag_remove(dm, tag->key);
	return 0;
}

/* Refuses tags that break the rule of a volume which has obeyed it so far. */
static int tags_check_volumes(struct plan_work *work)
{
	for_each_volume (vol, work->after) {
		const char *tag = vol->mirror_across;
		char reason[VX_REASON_MAX];

		if (request_attr(work->request, tag) != NULL &&
		    mirror_rule_holds(work->before, vol, tag, reason) &&
		    !mirror_rule_holds(work->after, vol, tag, reason)) {
			return plan_say(work, MIRROR_ACROSS, vol->name, tag, reason);
		}
	}
	return 0;
}

/* The operands are disks, and the attributes are the tags. */
int plan_disk_tags(struct plan_work *work)
{
	const Vx__Request *request = work->request;
	bool set = request_is(request, VERB_vxdisk_settag);
	int error = request->n_attr == 0 ? plan_say(work, TAG_INVALID, "none was given")
					 : plan_check_twice(work, 0);

	for (size_t i = 0; i < request->n_operand && error == 0; i++) {
		Vx__Dm *dm = NULL;

		error = plan_find_disk(work, request->operand[i], &dm);
		for (size_t k = 0; k < request->n_attr && error == 0; k++) {
			error = (set ? tag_set : tag_remove)(work, dm, request->attr[k]);
		}
	}
	if (error == 0 &&
	    (request_attr(work->request, TAG_ENCLOSURE) != NULL ||
	     (work->after->dg->n_site > 0 && request_attr(work->request, TAG_SITE) != NULL))) {
		plan_disk_place_copies(work);
	}
	return error == 0 && !work->flags.force ? tags_check_volumes(work) : error;
}
