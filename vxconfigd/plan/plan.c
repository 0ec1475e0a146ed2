// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * From a request to a plan: the table of tools and verbs, what is checked for all of them before
 * and after, the finished plan.
 */
#include "vxconfigd/plan/plan.h"

#include <assert.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/errors.h"
#include "base/proto.h"
#include "vxconfigd/plan/plan_disk_policy.h"
#include "vxconfigd/plan/plan_build.h"
#include "vxconfigd/plan/plan_layout.h"
#include "vxconfigd/plan/plan_move.h"
#include "vxconfigd/plan/plan_permissions.h"
#include "vxconfigd/plan/plan_reattach.h"
#include "vxconfigd/plan/plan_replace.h"
#include "vxconfigd/plan/plan_sector.h"
#include "vxconfigd/plan/plan_snapshot.h"
#include "vxconfigd/plan/plan_work.h"
#include "vxconfigd/metadata/follow.h"
#include "vxconfigd/metadata/touched.h"

#define MANY VX_OPERANDS_MAX
#define PACE_FLAGS "o:slow o:slow= o:iosize=" /* of what begins a resync */
#define ATTACH_FLAGS "o:fmr o:nofmr " PACE_FLAGS
#define PROPOSE_OTHER_BYTES 2048 /* of the message that carries a plan: ids, names, packing */

enum verb_kind {
	VERB_CHANGE, /* planned here */
	VERB_ELSEWHERE, /* a change that vxconfigd plans from what is on the disks */
	VERB_QUERY,
};

struct verb {
	const char *tool, *name;
	enum verb_kind kind;
	int (*plan)(struct plan_work *work);
	size_t min, max; /* operands */
	const char *attrs; /* known ones, separated by blanks; NULL: any */
	const char *flags; /* ... beside those of every verb; KEY= : with a value */
	const char *usage;
	bool operand_is_group; /* the first one, instead of -g */
};

static const struct verb verbs[] = {
	{ "vxdg", "init", VERB_CHANGE, plan_group_init, 2, MANY, "nconfig cds minor", "s",
	  "vxdg [-s] init GROUP [MEDIA=]DEVICE...", true },
	{ "vxdg", "adddisk", VERB_CHANGE, plan_group_add_disks, 1, MANY, "", "k",
	  "vxdg -g GROUP [-k] adddisk [MEDIA=]DEVICE...", false },
	{ "vxdg", "rmdisk", VERB_CHANGE, plan_group_remove_disks, 1, MANY, "", "k",
	  "vxdg -g GROUP [-k] rmdisk MEDIA...", false },
	{ "vxdg", "flush", VERB_CHANGE, plan_replace_flush, 0, MANY, "", "", "vxdg flush [GROUP]", false },
	{ "vxdisk", "flush", VERB_CHANGE, plan_replace_flush, 0, MANY, "", "", "vxdisk flush DISK...", false },
	{ "vxdisk", "resize", VERB_CHANGE, plan_disk_resize, 1, 1, "length", "",
	  "vxdisk [-g GROUP] resize DISK [length=SIZE]", false },
	{ "vxdg", "destroy", VERB_CHANGE, plan_group_destroy, 1, 1, "", "", "vxdg destroy GROUP",
	  true },
	{ "vxdg", "deport", VERB_CHANGE, plan_group_deport, 1, 1, "", "", "vxdg deport GROUP",
	  true },
	{ "vxdg", "import", VERB_ELSEWHERE, NULL, 0, 0, "", "", "", true },
	{ "vxdg", "set", VERB_CHANGE, plan_group_set, 0, 0, "diskdetpolicy activation", "",
	  "vxdg -g GROUP set diskdetpolicy=global|local, vxdg -g GROUP set "
	  "activation=sw|sr|ew|ro|off",
	  false },
	{ "vxdg", "list", VERB_QUERY, NULL, 0, 0, "", "", "", true },
	{ "vxdg", "free", VERB_QUERY, NULL, 0, 0, "", "", "", false },
	{ "vxdisk", "settag", VERB_CHANGE, plan_disk_tags, 1, MANY, NULL, "",
	  "vxdisk [-g GROUP] [-f] settag DISK... NAME[=VALUE]", false },
	{ "vxdisk", "rmtag", VERB_CHANGE, plan_disk_tags, 1, MANY, NULL, "",
	  "vxdisk [-g GROUP] [-f] rmtag DISK... NAME", false },
	{ "vxassist", "make", VERB_CHANGE, plan_volume_make, 2, MANY, LAYOUT_ATTRS " user group mode", "",
	  "vxassist -g GROUP make VOLUME SIZE [ATTRIBUTE=VALUE...] [MEDIA...]", false },
	{ "vxassist", "mirror", VERB_CHANGE, plan_volume_mirror, 1, MANY,
	  "layout nmirror ncol stripeunit mirror", "",
	  "vxassist -g GROUP mirror VOLUME [ATTRIBUTE=VALUE...] [MEDIA...]", false },
	{ "vxassist", "addlog", VERB_CHANGE, plan_volume_add_log, 1, MANY, "nlog", "",
	  "vxassist -g GROUP addlog VOLUME [nlog=NUMBER] [MEDIA...]", false },
	{ "vxassist", "move", VERB_CHANGE, plan_volume_move, 2, MANY, "", PACE_FLAGS,
	  "vxassist -g GROUP [-bf] move VOLUME !MEDIA... [MEDIA...]", false },
	{ "vxevac", "evac", VERB_CHANGE, plan_evacuate, 1, MANY, "", PACE_FLAGS,
	  "vxevac -g GROUP [-bf] MEDIA [[!]MEDIA...] [VOLUME...]", false },
	{ "vxunreloc", "unreloc", VERB_CHANGE, plan_unrelocate, 1, 1, "", "n= " PACE_FLAGS,
	  "vxunreloc -g GROUP [-bf] [-n MEDIA] MEDIA", false },
	{ "vxassist", "remove", VERB_CHANGE, plan_volume_remove, 1, MANY, "nmirror nlog", "",
	  "vxassist -g GROUP remove volume VOLUME..., vxassist -g GROUP remove mirror|log VOLUME "
	  "[!MEDIA...]",
	  false },
	{ "vxassist", "growto", VERB_CHANGE, plan_volume_resize, 2, MANY, "", "",
	  "vxassist -g GROUP growto VOLUME SIZE [MEDIA...]", false },
	{ "vxassist", "growby", VERB_CHANGE, plan_volume_resize, 2, MANY, "", "",
	  "vxassist -g GROUP growby VOLUME SIZE [MEDIA...]", false },
	{ "vxassist", "shrinkto", VERB_CHANGE, plan_volume_resize, 2, 2, "", "",
	  "vxassist -g GROUP shrinkto VOLUME SIZE", false },
	{ "vxassist", "shrinkby", VERB_CHANGE, plan_volume_resize, 2, 2, "", "",
	  "vxassist -g GROUP shrinkby VOLUME SIZE", false },
	{ "vxassist", "snapstart", VERB_CHANGE, plan_snapshot_add_mirror, 1, MANY,
	  "layout nmirror ncol stripeunit alloc", PACE_FLAGS,
	  "vxassist -g GROUP [-b] snapstart VOLUME [ATTRIBUTE=VALUE...] [MEDIA...]", false },
	{ "vxassist", "snapshot", VERB_CHANGE, plan_snapshot_take, 0, MANY, "nmirror comment", "o:allvols",
	  "vxassist -g GROUP [-o allvols] snapshot [VOLUME [NAME] | VOLUME...]", false },
	{ "vxassist", "snapback", VERB_CHANGE, plan_snapshot_back, 1, MANY, "",
	  "o:resyncfromreplica o:resyncfromoriginal o:nofmr " PACE_FLAGS,
	  "vxassist -g GROUP [-b] [-o resyncfromreplica,nofmr,slow[=MS],iosize=SIZE] snapback SNAPSHOT...", false },
	{ "vxassist", "snapclear", VERB_CHANGE, plan_snapshot_clear, 1, MANY, "", "",
	  "vxassist -g GROUP snapclear SNAPSHOT...", false },
	{ "vxassist", "snapabort", VERB_CHANGE, plan_snapshot_remove_mirror, 1, 1, "", "",
	  "vxassist -g GROUP snapabort VOLUME", false },
	{ "vxsnap", "prepare", VERB_CHANGE, plan_snapshot_prepare, 1, MANY, "ndcomirs drl alloc", "",
	  "vxsnap -g GROUP prepare VOLUME [ndcomirs=NUMBER] [MEDIA...]", false },
	{ "vxsnap", "unprepare", VERB_CHANGE, plan_snapshot_unprepare, 1, 1, "", "",
	  "vxsnap -g GROUP [-f] unprepare VOLUME", false },
	{ "vxsnap", "addmir", VERB_CHANGE, plan_snapshot_add_mirror, 1, MANY,
	  "layout nmirror ncol stripeunit alloc", PACE_FLAGS,
	  "vxsnap -g GROUP [-b] addmir VOLUME [ATTRIBUTE=VALUE...] [MEDIA...]", false },
	{ "vxsnap", "rmmir", VERB_CHANGE, plan_snapshot_remove_mirror, 1, 1, "plex", "",
	  "vxsnap -g GROUP rmmir VOLUME [plex=PLEX]", false },
	{ "vxsnap", "make", VERB_CHANGE, plan_snapshot_make, 1, MANY, "comment exclusive block user group mode", "",
	  "vxsnap -g GROUP make source=VOLUME/newvol=NAME[/plex=PLEX,...|/nmirror=NUMBER]...", false },
	{ "vxsnap", "reattach", VERB_CHANGE, plan_snapshot_back, 1, MANY, "source", "o:nofmr " PACE_FLAGS,
	  "vxsnap -g GROUP [-b] [-o nofmr,slow[=MS],iosize=SIZE] reattach SNAPSHOT... [source=VOLUME]", false },
	{ "vxsnap", "restore", VERB_CHANGE, plan_snapshot_restore, 1, 1, "source destroy", "o:nofmr " PACE_FLAGS,
	  "vxsnap -g GROUP [-o nofmr,slow[=MS],iosize=SIZE] restore VOLUME source=SNAPSHOT", false },
	{ "vxsnap", "dis", VERB_CHANGE, plan_snapshot_clear, 1, MANY, "", "",
	  "vxsnap -g GROUP dis SNAPSHOT...", false },
	{ "vxassist", "maxsize", VERB_QUERY, NULL, 0, 0, "", "", "", false },
	{ "vxvol", "start", VERB_CHANGE, plan_volume_start, 1, MANY, "", PACE_FLAGS,
	  "vxvol -g GROUP [-o slow[=MS],iosize=SIZE] start VOLUME...", false },
	{ "vxvol", "init", VERB_CHANGE, plan_build_init, 2, 3, "", "",
	  "vxvol -g GROUP init clean VOLUME [PLEX], vxvol -g GROUP init active VOLUME", false },
	{ "vxvol", "stop", VERB_CHANGE, plan_volume_stop, 1, MANY, "", "",
	  "vxvol -g GROUP stop VOLUME...", false },
	{ "vxvol", "startall", VERB_CHANGE, plan_volume_start_all, 0, 0, "", PACE_FLAGS,
	  "vxvol -g GROUP [-o slow[=MS],iosize=SIZE] startall", false },
	{ "vxvol", "stopall", VERB_CHANGE, plan_volume_stop_all, 0, 0, "", "",
	  "vxvol -g GROUP stopall", false },
	{ "vxvol", "verify", VERB_CHANGE, plan_volume_verify, 1, 1, "", "o:fix " PACE_FLAGS,
	  "vxvol -g GROUP [-o fix,slow[=MS],iosize=SIZE] verify VOLUME", false },
	{ "vxvol", "rdpol", VERB_CHANGE, plan_volume_read_policy, 2, 3, "", "",
	  "vxvol -g GROUP rdpol round|select VOLUME, vxvol -g GROUP rdpol prefer VOLUME PLEX",
	  false },
	{ "vxvol", "set", VERB_CHANGE, plan_volume_set, 1, MANY, "comment exclusive block", "",
	  "vxvol -g GROUP set [comment=TEXT] [exclusive=on|off] [block=on|off] VOLUME...", false },
	{ "vxedit", "set", VERB_CHANGE, plan_edit_set, 1, MANY, "user group mode comment mirror spare nohotuse reserve", "",
	  "vxedit -g GROUP set ATTRIBUTE=VALUE... VOLUME...|MEDIA...", false },
	{ "vxrecover", "recover", VERB_CHANGE, plan_volume_recover, 0, MANY, "", "s n c " ATTACH_FLAGS,
	  "vxrecover -g GROUP [-s] [-b] [-n] [-c] [-o fmr|nofmr,slow[=MS],iosize=SIZE] [VOLUME|MEDIA...]",
	  false },
	{ "vxreattach", "reattach", VERB_CHANGE, plan_disk_reattach, 0, MANY, "", "",
	  "vxreattach [-g GROUP] [-b] [-r] [-c] [DEVICE|MEDIA...]", false },
	{ "vxmend", "fix", VERB_CHANGE, plan_plex_fix, 2, 2, "", "", "vxmend -g GROUP [-f] fix clean PLEX", false },
	{ "vxmake", "make", VERB_CHANGE, plan_build_records, 0, 0, "", "", "vxmake -g GROUP -d FILE", false },
	{ "vxedit", "rm", VERB_CHANGE, plan_build_remove, 1, MANY, "", "r", "vxedit -g GROUP [-rf] rm NAME...", false },
	{ "vxsd", "assoc", VERB_CHANGE, plan_subdisk_associate, 2, MANY, "", "",
	  "vxsd -g GROUP assoc PLEX SUBDISK[:[COLUMN/]OFFSET]...", false },
	{ "vxsd", "dis", VERB_CHANGE, plan_subdisk_dissociate, 1, MANY, "", "o:rm",
	  "vxsd -g GROUP [-o rm] dis SUBDISK...", false },
	{ "vxsd", "mv", VERB_CHANGE, plan_subdisk_move, 2, MANY, "", "o:rm " PACE_FLAGS,
	  "vxsd -g GROUP [-o rm,slow[=MS],iosize=SIZE] mv SUBDISK NEW-SUBDISK...", false },
	{ "vxplex", "att", VERB_CHANGE, plan_plex_attach, 2, MANY, "", ATTACH_FLAGS,
	  "vxplex -g GROUP [-o fmr|nofmr,slow[=MS],iosize=SIZE] att VOLUME PLEX...", false },
	{ "vxplex", "mv", VERB_CHANGE, plan_plex_move, 2, 2, "", "o:rm " PACE_FLAGS,
	  "vxplex -g GROUP [-o rm,slow[=MS],iosize=SIZE] mv PLEX NEW-PLEX", false },
	{ "vxplex", "cp", VERB_CHANGE, plan_plex_copy, 2, MANY, "", PACE_FLAGS,
	  "vxplex -g GROUP [-o slow[=MS],iosize=SIZE] cp VOLUME NEW-PLEX...", false },
	{ "vxplex", "det", VERB_CHANGE, plan_plex_detach, 1, MANY, "", "",
	  "vxplex -g GROUP det PLEX...", false },
	{ "vxplex", "dis", VERB_CHANGE, plan_plex_dissociate, 1, MANY, "", "o:rm",
	  "vxplex -g GROUP [-o rm] dis PLEX...", false },
	{ "vxtask", "pause", VERB_CHANGE, plan_task_pause, 1, 1, "", "", "vxtask pause TASKID", false },
	{ "vxtask", "resume", VERB_CHANGE, plan_task_pause, 1, 1, "", "", "vxtask resume TASKID",
	  false },
	{ "vxtask", "set", VERB_CHANGE, plan_task_set, 1, 1, "slow", "", "vxtask set slow=MS TASKID",
	  false },
	{ "vxtask", "abort", VERB_CHANGE, plan_task_abort, 1, 2, "", "", "vxtask abort TASKID", false },
};

/* Options that every changing verb takes; what they mean is not the planner's business. */
static const char flags_of_all[] = "dry-run f b q v";

static const struct verb *verb_find(const Vx__Request *request)
{
	for (size_t i = 0; i < VX_COUNT_OF(verbs); i++) {
		if (strcmp(verbs[i].tool, request->tool) == 0 &&
		    strcmp(verbs[i].name, request->verb) == 0) {
			return &verbs[i];
		}
	}
	return NULL;
}

bool plan_is_change(const Vx__Request *request)
{
	const struct verb *verb = verb_find(request);

	if (verb == NULL || verb->kind == VERB_QUERY) {
		return false;
	}
	if (verb->plan == plan_group_set && request->n_attr == 1) {
		return strcmp(request->attr[0]->key, "activation") != 0;
	}
	for (size_t i = 0; i < request->n_flag && verb->plan == plan_volume_recover; i++) {
		if (strcmp(request->flag[i], "p") == 0) {
			return false; /* only print: query_startable() */
		}
	}
	return true;
}

const char *plan_group(const Vx__Request *request)
{
	const struct verb *verb = verb_find(request);

	if (verb != NULL && verb->operand_is_group) {
		return request->n_operand > 0 ? request->operand[0] : NULL;
	}
	return request->group != NULL && request->group[0] != '\0' ? request->group : NULL;
}

static int plan_verb_unknown(struct plan_work *work)
{
	char known[VX_REASON_MAX / 2] = "";
	size_t used = 0;

	for (size_t i = 0; i < VX_COUNT_OF(verbs); i++) {
		if (strcmp(verbs[i].tool, work->request->tool) == 0) {
			used += (size_t)snprintf(known + used, sizeof(known) - used, "%s%s",
						 used > 0 ? ", " : "known: ", verbs[i].name);
		}
	}
	return plan_say(work, VERB_UNKNOWN, work->request->verb,
			used > 0 ? known : "this tool changes nothing");
}

/* Flags as they are typed: "-o rm", "-f", "--dry-run". */
static int plan_option_unknown(struct plan_work *work, const struct verb *verb, const char *flag)
{
	char typed[VX_WORD_MAX + 8];

	if (strncmp(flag, "o:", 2) == 0) {
		snprintf(typed, sizeof(typed), "-o %.*s", VX_WORD_MAX, flag + 2);
	} else {
		snprintf(typed, sizeof(typed), "-%s%.*s", strlen(flag) > 1 ? "-" : "", VX_WORD_MAX,
			 flag);
	}
	return plan_say(work, OPTION_UNKNOWN, verb->name, typed, verb->usage);
}

static bool plan_flag_is_known(const struct verb *verb, const char *flag)
{
	char key[VX_WORD_MAX + 8];

	snprintf(key, sizeof(key), "%.*s", (int)strcspn(flag, "=") + 1, flag);
	return plan_list_has(flags_of_all, flag) || plan_list_has(verb->flags, key);
}

static int plan_check_words(struct plan_work *work, const struct verb *verb)
{
	const Vx__Request *request = work->request;
	int error;

	for (size_t i = 0; i < request->n_flag; i++) {
		if (!plan_flag_is_known(verb, request->flag[i])) {
			return plan_option_unknown(work, verb, request->flag[i]);
		}
	}
	if (request->n_operand < verb->min || request->n_operand > verb->max) {
		return plan_say(work, USAGE, verb->usage);
	}
	error = verb->attrs != NULL ? plan_check_attrs(work, verb->attrs) : 0;
	error = error == 0 ? plan_pace_read(work) : error;
	if (error != 0) {
		return error;
	}
	if (work->before == NULL && verb->plan != plan_group_init) {
		const char *group = plan_group(request);

		return group == NULL ? plan_say(work, GROUP_NONE)
				     : plan_say(work, GROUP_UNKNOWN, group);
	}
	return 0;
}

/* Does the message that proposes the plan fit into one packet? */
static bool plan_fits(const struct plan *plan)
{
	Vx__Propose propose = VX__PROPOSE__INIT;

	propose.delta = plan->delta;
	propose.config = plan->config;
	propose.n_quiesce = plan->quiesce_count;
	propose.quiesce = (uint64_t *)plan->quiesce;
	propose.n_need_disk = plan->need_disk_count;
	propose.need_disk = (char **)plan->need_disk;
	return vx__propose__get_packed_size(&propose) <= VX_CPG_MSG_MAX - PROPOSE_OTHER_BYTES;
}

/* Does it begin to take I/O? */
static bool plan_starts(const struct plan_work *work, const Vx__Plex *plex)
{
	const Vx__Plex *old;

	if (plex == NULL || plex->kstate != VX__KSTATE__KS_ENABLED) {
		return false;
	}
	old = config_plex_rid(work->before, plex->rid);
	return old == NULL || old->kstate != VX__KSTATE__KS_ENABLED;
}

/* Every node must reach the disks of what begins to take I/O. */
static void plan_need_started(struct plan_work *work)
{
	size_t first = 0; /* most changes start nothing */

	while (first < work->after->n_plex && !plan_starts(work, work->after->plex[first])) {
		first++;
	}
	for (size_t i = 0; first < work->after->n_plex && i < work->after->n_sd; i++) {
		const Vx__Sd *sd = work->after->sd[i];

		if (plan_starts(work, config_plex_rid(work->after, sd->plex_rid))) {
			plan_add_need_disk(work->plan,
					   config_dm_rid(work->after, sd->dm_rid)->diskid);
		}
	}
}

/* The edited configuration becomes the plan's content. */
static int plan_finish(struct plan_work *work)
{
	struct plan *plan = work->plan;
	char reason[VX_REASON_MAX];

	if (config_check(work->after, reason) != 0) {
		return plan_say(work, INTERNAL, reason);
	}
	if (plan->kind == VX__TXN_KIND__TXN_IMPORT) {
		plan->config = work->after;
		work->after = NULL;
	} else if (plan->kind == VX__TXN_KIND__TXN_CHANGE) {
		config_follow(work->before, work->after);
		plan_replace_finish(work);
		plan->delta = config_diff(work->before, work->after);
		plan_need_started(work);
	}
	if (!plan_fits(plan)) {
		const char *name = plan_group(work->request);

		return plan_say(work, TOO_LARGE, name != NULL ? name : "");
	}
	return 0;
}

/* What was asked for before does not matter for a plan. */
static Vx__Config *plan_copy(const Vx__Config *config)
{
	Vx__Config records = *config;

	records.n_outcome = 0;
	return proto_clone(&records);
}

static Vx__Config *plan_empty_config(void)
{
	Vx__Config *config = record_alloc(1, sizeof(*config));

	vx__config__init(config);
	return config;
}

int plan_make_whole(const Vx__Config *config, const Vx__Request *request, const struct plan_env *env,
		    struct plan **out_plan, Vx__Reply *reply)
{
	const struct verb *verb = verb_find(request);
	struct plan_work work = {
		.before = config, .request = request, .env = env, .reply = reply
	};
	int error;

	if (verb == NULL || verb->kind != VERB_CHANGE) {
		return plan_verb_unknown(&work);
	}
	error = plan_check_words(&work, verb);
	if (error != 0) {
		return error;
	}
	work.after = config != NULL ? plan_copy(config) : plan_empty_config();
	work.plan = record_alloc(1, sizeof(*work.plan));
	work.plan->kind = VX__TXN_KIND__TXN_CHANGE;
	setback_distrust(&env->setback, work.after);
	error = verb->plan(&work);
	if (error == -VX_E_NOSPACE) {
		plan_sector_explain(&work);
	}
	error = error == 0 && config != NULL ? plan_sector_finish(&work) : error;
	error = error == 0 ? plan_finish(&work) : error;
	if (work.after != NULL) {
		vx__config__free_unpacked(work.after, NULL);
	}
	if (error != 0) {
		plan_free(work.plan);
		return error;
	}
	*out_plan = work.plan;
	return 0;
}

/* The operands of these verbs are volumes, and their planners read and change no other volume. */
static bool plan_is_local(const struct verb *verb)
{
	return verb != NULL && (verb->plan == plan_volume_set || verb->plan == plan_edit_set ||
				verb->plan == plan_volume_start || verb->plan == plan_volume_stop);
}

int plan_make(const Vx__Config *config, const Vx__Request *request, const struct plan_env *env,
	      struct plan **out_plan, Vx__Reply *reply)
{
	/* Every plan also detaches the plexes on stale disks, whichever volumes they belong to. */
	struct touched named = { .all = config == NULL || env->setback.count > 0 ||
					!plan_is_local(verb_find(request)) };
	Vx__Config excerpt;
	int error;

	for (size_t i = 0; !named.all && i < request->n_operand; i++) {
		const Vx__Vol *vol = config_vol(config, request->operand[i]);

		/* V85: a generation may depend on a snapshot or an origin outside the excerpt. */
		if (volume_is_flat(vol) && vol->since == 0 && vol->snapshot_of == 0) {
			touched_volume(&named, vol->rid);
		} else {
			named.all = true;
		}
	}
	if (named.all) {
		return plan_make_whole(config, request, env, out_plan, reply);
	}
	touched_excerpt(&named, config, &env->owners, &excerpt);
	error = plan_make_whole(&excerpt, request, env, out_plan, reply);
	touched_free(&excerpt);
	return error;
}

void plan_free(struct plan *plan)
{
	if (plan == NULL) {
		return;
	}
	if (plan->config != NULL) {
		vx__config__free_unpacked(plan->config, NULL);
	}
	if (plan->delta != NULL) {
		vx__delta__free_unpacked(plan->delta, NULL);
	}
	for (size_t i = 0; i < plan->need_disk_count; i++) {
		free(plan->need_disk[i]);
	}
	for (size_t i = 0; i < plan->label_disk_count; i++) {
		free(plan->label_disk[i]);
	}
	free(plan);
}
