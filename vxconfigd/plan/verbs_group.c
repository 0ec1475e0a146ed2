// SPDX-License-Identifier: GPL-2.0-or-later
/* The verbs of vxdg. */
#include "vxconfigd/plan/plan_reminor.h"
#include "vxconfigd/plan/plan_replace.h"
#include "vxconfigd/plan/verbs.h"

const struct verb group_verbs[] = {
	{ "vxdg", "init", VERB_CHANGE, plan_group_init, 2, MANY, "nconfig cds coordinator minor",
	  "s", "vxdg [-s] init GROUP [MEDIA=]DEVICE...", true },
	{ "vxdg", "adddisk", VERB_CHANGE, plan_group_add_disks, 1, MANY, "", "k",
	  "vxdg -g GROUP [-k] adddisk [MEDIA=]DEVICE...", false },
	{ "vxdg", "rmdisk", VERB_CHANGE, plan_group_remove_disks, 1, MANY, "", "k",
	  "vxdg -g GROUP [-k] rmdisk MEDIA...", false },
	{ "vxdg", "flush", VERB_CHANGE, plan_replace_flush, 0, MANY, "", "", "vxdg flush [GROUP]",
	  false },
	{ "vxdg", "destroy", VERB_CHANGE, plan_group_destroy, 1, 1, "", "", "vxdg destroy GROUP",
	  true },
	{ "vxdg", "deport", VERB_CHANGE, plan_group_deport, 1, 1, "",
	  "n= h=", "vxdg [-n NAME] [-h HOSTID] deport GROUP", true },
	{ "vxdg", "reminor", VERB_CHANGE, plan_reminor, 1, 1, "", "", "vxdg -g GROUP reminor BASE",
	  false },
	{ "vxdg", "import", VERB_ELSEWHERE, NULL, 0, 0, "", "", "", true },
	{ "vxdg", "set", VERB_CHANGE, plan_group_set, 0, 0,
	  "diskdetpolicy activation cds coordinator dgfailpolicy", "",
	  "vxdg -g GROUP set diskdetpolicy=global|local, vxdg -g GROUP set "
	  "activation=sw|sr|ew|ro|off",
	  false },
	{ "vxdg", "list", VERB_QUERY, NULL, 0, 0, "", "", "", true },
	{ "vxdg", "free", VERB_QUERY, NULL, 0, 0, "", "", "", false },
	{ .tool = NULL },
};
