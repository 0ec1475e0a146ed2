// SPDX-License-Identifier: GPL-2.0-or-later
/* Planning for disk groups: vxdg init, destroy, deport, set. Their disks: plan_disk.c. */
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/errors.h"
#include "base/proto.h"
#include "vxconfigd/format/disk_label.h"
#include "vxconfigd/plan/disk/plan_disk.h"
#include "vxconfigd/plan/disk/plan_replace.h"
#include "vxconfigd/plan/work/plan_work.h"
#include "vxconfigd/plan/group/plan_group.h"
#include "vxconfigd/plan/volume/plan_site.h"

#define GROUP_MINOR_STEP 1000
#define GROUP_MINOR_STEPS 60

void plan_group_id(const struct plan_env *env, char *out_dgid)
{
	snprintf(out_dgid, DISK_ID_SIZE, "%" PRIu64 ".%" PRIu64 ".%s", env->now_s, env->serial, env->host);
}

unsigned int plan_group_minor_base(const struct plan_env *env)
{
	return GROUP_MINOR_STEP * (1 + (unsigned int)(env->serial % GROUP_MINOR_STEPS));
}

static void group_fill(struct plan_work *work, const char *name, unsigned int minor_base)
{
	const struct plan_env *env = work->env;
	Vx__Dg *dg = PROTO_NEW(vx__dg, Vx__Dg);
	char dgid[DISK_ID_SIZE];

	work->after->dg = dg;
	work->after->next_rid = 1;
	plan_group_id(env, dgid);
	proto_string_set(&dg->name, name);
	proto_string_set(&dg->dgid, dgid);
	dg->shared = work->flags.shared;
	if (dg->shared) {
		proto_string_set(&dg->cluster, env->cluster);
	} else {
		proto_string_set(&dg->host, env->host);
	}
	/* What the original does where it has no defaults file: usable at once. */
	dg->activation = dg->shared ? VX__ACTIVATION__ACT_SW : VX__ACTIVATION__ACT_EW;
	dg->detach_policy = VX__DETACH_POLICY__DETACH_GLOBAL;
	dg->minor_base = minor_base;
	dg->version = VX_DG_VERSION_MAX;
	dg->marks_detaches = true;
	dg->shares_new_volumes = work->attrs.newvolumes.number != 0;
}

static int group_check_fixed(struct plan_work *work, const char *name)
{
	const char *coordinator = work->attrs.coordinator.text;

	if (coordinator != NULL && strcmp(coordinator, "off") != 0) {
		return plan_say(work, GROUP_NO_COORDINATOR, name);
	}
	return 0;
}

static int group_set_fss(struct plan_work *work, bool is_on)
{
	for_each_disk (dm, work->after) {
		if (!is_on && dm->host[0] != '\0') {
			return plan_say(work, EXPORT_KEEPS_FSS, plan_group_name(work), dm->host, dm->name);
		}
	}
	if (is_on && !work->after->dg->shared) {
		return plan_say(work, USAGE, "fss: only a shared disk group (-s) can have exported disks");
	}
	work->after->dg->fss = is_on;
	return 0;
}

static int group_set_ioship(struct plan_work *work, bool is_on)
{
	if (is_on && !work->after->dg->shared) {
		return plan_say(work, USAGE, "ioship: only the I/O of a shared disk group can be shipped");
	}
	if (is_on && !work->env->has_key) {
		return plan_say(work, EXPORT_NO_KEY, "Disk group", plan_group_name(work));
	}
	work->after->dg->ioship = is_on;
	return 0;
}

int plan_group_init(struct plan_work *work)
{
	const struct plan_env *env = work->env;
	const char *name = work->request->operand[0];
	unsigned int minor = plan_group_minor_base(env);
	int error;

	if (work->before != NULL) {
		return plan_say(work, GROUP_EXISTS, name);
	}
	if (!record_name_valid(name)) {
		return plan_say(work, NAME_INVALID, name);
	}
	if (work->flags.shared && env->cluster[0] == '\0') {
		return plan_say(work, NOT_CLUSTER, env->node,
				"only a member of a cluster can make a shared disk group");
	}
	error = group_check_fixed(work, name);
	if (error != 0) {
		return error;
	}
	group_fill(work, name, value_or(&work->attrs.minor, minor));
	work->plan->kind = VX__TXN_KIND__TXN_IMPORT;
	error = group_set_fss(work, work->flags.fss) ?: plan_disk_add(work, 1);
	if (error == 0) {
		work->after->dg->copies = value_or(&work->attrs.nconfig, 0);
		plan_disk_place_copies(work);
	}
	return error;
}

int plan_group_add_disks(struct plan_work *work)
{
	if (work->flags.keep) {
		return plan_replace_add(work);
	}

	int error = plan_disk_add(work, 0);

	if (error == 0) {
		plan_disk_place_copies(work);
	}
	return error;
}

int plan_group_remove_disks(struct plan_work *work)
{
	if (work->flags.keep) {
		return plan_replace_remove(work);
	}

	int error = plan_disk_remove(work);

	if (error == 0) {
		work->plan->label_clear = true;
		plan_disk_place_copies(work);
	}
	return error;
}

/* All volumes are quiet when the group goes. */
static void group_leave(struct plan_work *work)
{
	for (size_t i = 0; i < work->after->n_vol; i++) {
		plan_quiesce(work, work->after->vol[i]->rid);
	}
	work->plan->kind = VX__TXN_KIND__TXN_DEPORT;
}

int plan_group_deport(struct plan_work *work)
{
	group_leave(work);
	for (size_t i = 0; i < work->after->n_dm; i++) {
		const Vx__DiskInfo *disk = plan_disk_by_id(work, work->after->dm[i]->diskid);

		/* One that is not seen keeps its owner: at import the copies decide. */
		if (disk != NULL) {
			plan_add_label(work->plan, disk->diskid);
		}
	}
	return 0;
}

int plan_group_destroy(struct plan_work *work)
{
	int error = 0;

	group_leave(work);
	for (size_t i = 0; i < work->after->n_dm && error == 0; i++) {
		const Vx__Dm *dm = work->after->dm[i];
		const Vx__DiskInfo *disk = plan_disk_by_id(work, dm->diskid);

		if (disk != NULL) {
			plan_add_label(work->plan, disk->diskid);
		} else if (!dm->removed && !work->flags.force) {
			error = plan_say(work, DISK_UNREACHABLE, plan_group_name(work),
					 work->env->node, dm->name, dm->diskid,
					 "its label would still name the destroyed group (-f destroys the group "
					 "anyway)");
		}
	}
	work->plan->label_clear = true;
	return error;
}

int plan_group_set(struct plan_work *work)
{
	int error = group_check_fixed(work, plan_group_name(work));

	if (work->request->n_attr == 0) {
		return plan_say(work, USAGE,
				"vxdg set: name an attribute: diskdetpolicy=global|local");
	}
	if (work->attrs.activation.text != NULL) {
		return plan_attr_bad(work, &work->attrs.activation,
				     "it is set separately on each node, and cannot be combined with other attributes");
	}
	work->after->dg->detach_policy = value_or(&work->attrs.diskdetpolicy, work->after->dg->detach_policy);
	work->after->dg->shares_new_volumes = value_or(&work->attrs.newvolumes, work->after->dg->shares_new_volumes);
	if (error == 0 && work->attrs.ioship.text != NULL) {
		error = group_set_ioship(work, work->attrs.ioship.number != 0);
	}
	if (error == 0 && work->attrs.fss.text != NULL) {
		error = group_set_fss(work, work->attrs.fss.number != 0);
	}
	return error == 0 && work->attrs.siteconsistent.text != NULL ? plan_site_set_group(work) : error;
}
