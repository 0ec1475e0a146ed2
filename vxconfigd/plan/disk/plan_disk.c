// SPDX-License-Identifier: GPL-2.0-or-later
/* Disks as members of a group: vxdg init and adddisk bring them in, rmdisk takes them out. */
#include "vxconfigd/plan/disk/plan_disk.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/errors.h"
#include "base/proto.h"
#include "vxconfigd/metadata/placement/hosts.h"
#include "vxconfigd/metadata/placement/copies_place.h"
#include "vxconfigd/metadata/volume/losses.h"
#include "vxconfigd/plan/volume/plan_plex.h"
#include "vxconfigd/plan/work/plan_end.h"

/* By access name or path. */
static const Vx__DiskInfo *disk_find(const struct plan_env *env, const char *device)
{
	for (size_t i = 0; i < env->disk_count; i++) {
		if (strcmp(env->disk[i]->device, device) == 0 ||
		    (device[0] == '/' && strcmp(env->disk[i]->path, device) == 0)) {
			return env->disk[i];
		}
	}
	return NULL;
}

/* D27: a name means the disk that it means on the node where it was typed. */
static int disk_resolve(struct plan_work *work, size_t operand, const char *device, const Vx__DiskInfo **out_disk)
{
	const Vx__Request *request = work->request;
	const Vx__DiskInfo *meant = request->n_disk > 0 ? request->disk[operand] : disk_find(work->env, device);
	const char *node = request->n_disk > 0 ? request->node : work->env->node;

	if (meant == NULL || meant->device[0] == '\0') {
		const int error = plan_say(work, DISK_UNKNOWN, device, node);
		const char *name = strchr(device, '_');

		if (name != NULL && work->after != NULL && work->after->dg->fss) {
			(void)plan_say(work, EXPORT_FORGOTTEN, device, name + 1, (int)(name - device), device,
				       name + 1);
		}
		return error;
	}
	if (meant->reason[0] != '\0') {
		return plan_say(work, DISK_UNFIT, device, meant->reason, device);
	}
	if (strcmp(meant->status, "offline") == 0) {
		return plan_say(work, DEVICE_OFFLINE, device, node, device);
	}
	if (strncmp(meant->status, "error", strlen("error")) == 0) {
		return plan_say(work, DISK_FAILING, device, node, meant->status);
	}
	*out_disk = request->n_disk > 0 && meant->diskid[0] != '\0' ? plan_disk_by_id(work, meant->diskid) : meant;
	return *out_disk != NULL ? 0 : plan_say(work, DISK_NOT_SHARED, device, node, work->env->node, meant->diskid);
}

/* May the disk join? */
static int disk_check(struct plan_work *work, const char *device, const Vx__DiskInfo *disk)
{
	for (size_t i = 0; i < work->after->n_dm; i++) {
		const Vx__Dm *dm = work->after->dm[i];
		bool is_old = work->before != NULL && config_dm_disk(work->before, dm->diskid) != NULL;

		if (strcmp(dm->diskid, disk->diskid) == 0) {
			return is_old ? plan_say(work, DISK_IN_USE, device, plan_group_name(work)) :
					plan_say(work, DISK_TWICE, device, dm->device);
		}
	}
	if (disk->group[0] != '\0' || disk->dgid[0] != '\0') {
		return plan_say(work, DISK_IN_USE, device,
				disk->group[0] != '\0' ? disk->group : disk->dgid);
	}
	if (disk->diskid[0] == '\0' || disk->pub_len == 0) {
		return plan_say(work, DISK_NOT_SETUP, device, device);
	}
	if (disk->exported_by[0] != '\0' && (!work->after->dg->fss || !work->after->dg->shared)) {
		return plan_say(work, EXPORT_NEEDS_FSS, device, disk->exported_by);
	}
	return 0;
}

/* GROUP01, GROUP02 ...: the default of media names. */
static void disk_default_name(const Vx__Config *config, char *out)
{
	unsigned int number = 0;

	do {
		number++;
		snprintf(out, VX_NAME_MAX + 1, "%.*s%02u", VX_NAME_MAX - 3, config->dg->name,
			 number);
	} while (config_name_used(config, out));
}

int plan_disk_find_free(struct plan_work *work, size_t operand, const char *device, const Vx__DiskInfo **out_disk)
{
	int error = disk_resolve(work, operand, device, out_disk);

	return error == 0 ? disk_check(work, device, *out_disk) : error;
}

void plan_disk_take(struct plan_work *work, Vx__Dm *dm, const Vx__DiskInfo *disk)
{
	host_forget_disk(dm);
	proto_string_set(&dm->diskid, disk->diskid);
	proto_string_set(&dm->device, disk->device);
	if (disk->exported_by[0] != '\0' || dm->host[0] != '\0') {
		proto_string_set(&dm->host, disk->exported_by);
	}
	dm->pub_offset = disk->pub_offset;
	dm->pub_len = disk->pub_len;
	dm->priv_len = disk->priv_len;
	plan_add_need_disk(work->plan, disk->diskid);
	plan_add_label(work->plan, disk->diskid);
}

const Vx__Sd *plan_disk_last_subdisk(const Vx__Config *config, const Vx__Dm *dm)
{
	const Vx__Sd *last = NULL;

	for (size_t i = 0; i < config->n_sd; i++) {
		const Vx__Sd *sd = config->sd[i];

		if (sd->dm_rid == dm->rid && (last == NULL || sd->disk_offset > last->disk_offset)) {
			last = sd;
		}
	}
	return last;
}

static int disk_add_one(struct plan_work *work, size_t index)
{
	const char *operand = work->request->operand[index];
	const char *equals = strchr(operand, '=');
	const char *device = equals != NULL ? equals + 1 : operand;
	const Vx__DiskInfo *disk = NULL;
	char name[VX_NAME_MAX + 1];
	int error = plan_disk_find_free(work, index, device, &disk);

	if (error != 0) {
		return error;
	}
	if (work->after->n_dm >= VX_DISKS_MAX) {
		return plan_say(work, LIMIT, plan_group_name(work), VX_DISKS_MAX, "disks");
	}
	/* The name of the device is the one that it has on the node where the command was typed. */
	const char *own = work->request->n_disk > 0 ? work->request->disk[index]->device : disk->device;

	if (equals == NULL && record_name_valid(own)) {
		error = plan_new_name(work, own);
		if (error != 0) {
			return error;
		}
		snprintf(name, sizeof(name), "%s", own);
	} else if (equals == NULL) {
		disk_default_name(work->after, name);
	} else {
		/* One byte too many is kept, so that plan_new_name() sees that it is too long. */
		char typed[VX_NAME_MAX + 2];

		snprintf(typed, sizeof(typed), "%.*s", (int)(equals - operand), operand);
		error = plan_new_name(work, typed);
		if (error != 0) {
			return error;
		}
		memcpy(name, typed, sizeof(name));
	}
	plan_disk_take(work, config_dm_add(work->after, name), disk);
	return 0;
}

int plan_disk_add(struct plan_work *work, size_t first)
{
	for (size_t i = first; i < work->request->n_operand; i++) {
		int error = disk_add_one(work, i);

		if (error != 0) {
			return error;
		}
	}
	return 0;
}

/* Names of the subdisks on the disk; false if there is none. */
static bool disk_subdisks(const Vx__Config *config, uint64_t dm_rid, char *out_text)
{
	size_t used = 0;

	for (size_t i = 0; i < config->n_sd; i++) {
		if (config->sd[i]->dm_rid != dm_rid) {
			continue;
		}
		if (used > VX_REASON_MAX / 4) {
			snprintf(out_text + used, VX_REASON_MAX - used, " and more");
			return true;
		}
		snprintf(out_text + used, VX_REASON_MAX - used, "%s%s", used > 0 ? " " : "",
			 config->sd[i]->name);
		used += strlen(out_text + used);
	}
	return used > 0;
}

int plan_disk_remove(struct plan_work *work)
{
	int error = plan_check_twice(work, 0);

	for (size_t i = 0; i < work->request->n_operand && error == 0; i++) {
		const char *name = work->request->operand[i];
		char subdisks[VX_REASON_MAX];
		const Vx__DiskInfo *disk;
		Vx__Dm *dm;

		error = plan_find_disk(work, name, &dm);
		if (error != 0) {
			return error;
		}
		if (disk_subdisks(work->after, dm->rid, subdisks)) {
			return plan_say(work, DISK_MEDIA_BUSY, name, subdisks);
		}
		if (work->after->n_dm == 1) {
			return plan_say(work, DISK_LAST, name, plan_group_name(work),
					plan_group_name(work));
		}
		disk = plan_disk_by_id(work, dm->diskid);
		if (disk != NULL) {
			plan_add_label(work->plan, disk->diskid);
		}
		config_remove(work->after, dm->rid);
	}
	return error;
}

int plan_copies(const Vx__Config *config, bool (*is_seen)(void *ctx, const char *diskid), void *ctx, struct plan **out_plan)
{
	Vx__Config *after;
	bool changed;

	if (!copies_place_sees_most(config, is_seen, ctx)) {
		return -VX_E_MINORITY;
	}
	after = proto_clone(config);
	changed = copies_place_by_itself(after, is_seen, ctx);
	if (changed) {
		*out_plan = plan_of_change(config, after);
	}
	vx__config__free_unpacked(after, NULL);
	return changed ? 0 : -VX_E_STALE;
}

int plan_gone(const Vx__Config *config, bool (*is_seen)(void *ctx, const char *diskid), void *ctx, struct plan **out_plan)
{
	Vx__Config *after = proto_clone(config);
	bool changed = losses_distrust(after, is_seen, ctx);

	if (changed) {
		*out_plan = plan_of_change(config, after);
	}
	vx__config__free_unpacked(after, NULL);
	return changed ? 0 : -VX_E_STALE;
}

int plan_leave_out(const Vx__Config *config, bool (*is_kept)(void *ctx, const char *diskid), void *ctx,
		   struct plan **out_plan)
{
	Vx__Config *after = proto_clone(config);
	bool changed = losses_leave_out(after, is_kept, ctx, true);

	if (changed) {
		*out_plan = plan_of_change(config, after);
	}
	proto_free(after);
	return changed ? 0 : -VX_E_STALE;
}

void plan_disk_place_copies(struct plan_work *work)
{
	copies_place(work->after, plan_disk_is_seen, work);
	for (size_t i = 0; i < work->after->n_dm; i++) {
		const Vx__Dm *dm = work->after->dm[i];
		const Vx__Dm *before = work->before != NULL ? config_dm_rid(work->before, dm->rid) : NULL;

		if (dm->nconfig && (before == NULL || !before->nconfig)) {
			plan_add_need_disk(work->plan, dm->diskid);
		}
	}
}
