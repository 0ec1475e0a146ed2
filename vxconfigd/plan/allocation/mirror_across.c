// SPDX-License-Identifier: GPL-2.0-or-later
/* The attribute mirror=. */
#include "vxconfigd/plan/allocation/mirror_across.h"

#include <string.h>

#include "vxconfigd/metadata/record/disk_tags.h"
#include "vxconfigd/plan/allocation/mirror_rule.h"

const char *plan_attr_mirror(const struct plan_work *work)
{
	const char *tag = work->attrs.mirror.text;

	if (tag != NULL && work->attrs.mirror.number == 0) {
		return "";
	}
	return tag != NULL && strcmp(tag, "enclr") == 0 ? TAG_ENCLOSURE : tag;
}

int plan_mirror_across(struct plan_work *work, Vx__Vol *vol, const char *tag)
{
	char reason[VX_REASON_MAX];

	if (tag == NULL || strcmp(tag, vol->mirror_across) == 0) {
		return 0;
	}
	for_each_part (part, work->after, vol) {
		if (!work->flags.force && !mirror_rule_holds(work->after, part, tag, reason)) {
			return plan_say(work, MIRROR_ACROSS, part->name, tag, reason);
		}
		proto_string_set(&part->mirror_across, tag);
	}
	return 0;
}
