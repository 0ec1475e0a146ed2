// SPDX-License-Identifier: GPL-2.0-or-later
/* The verbs of vxdisk. */
#include "vxconfigd/plan/plan_disk_policy.h"
#include "vxconfigd/plan/plan_replace.h"
#include "vxconfigd/plan/verbs.h"

const struct verb disk_verbs[] = {
	{ "vxdisk", "flush", VERB_CHANGE, plan_replace_flush, 0, MANY, "", "",
	  "vxdisk flush DISK...", false },
	{ "vxdisk", "resize", VERB_CHANGE, plan_disk_resize, 1, 1, "length", "",
	  "vxdisk [-g GROUP] resize DISK [length=SIZE]", false },
	{ "vxdisk", "settag", VERB_CHANGE, plan_disk_tags, 1, MANY, NULL, "",
	  "vxdisk [-g GROUP] [-f] settag DISK... NAME[=VALUE]", false },
	{ "vxdisk", "rmtag", VERB_CHANGE, plan_disk_tags, 1, MANY, NULL, "",
	  "vxdisk [-g GROUP] [-f] rmtag DISK... NAME", false },
	{ .tool = NULL },
};
