// SPDX-License-Identifier: GPL-2.0-or-later
/* What the planners of all nouns need: attributes, objects by name, new names. */
#include "vxconfigd/plan/work/plan_work.h"

#include <assert.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/errors.h"
#include "base/mutant.h"
#include "base/proto.h"
#include "vxconfigd/metadata/volume/failure_domain.h"
#include "vxconfigd/metadata/volume/plex_state.h"
#include "vxconfigd/metadata/snapshot/snapshot.h"

#define NAME_BASE_MAX (VX_NAME_MAX - 6) /* leaves room for '-' and five digits */
#define NAME_NUMBERS 65536

int plan_check_twice(struct plan_work *work, size_t first)
{
	char **operand = work->request->operand;

	for (size_t i = first; i < work->request->n_operand; i++) {
		for (size_t k = first; k < i; k++) {
			if (strcmp(operand[i], operand[k]) == 0) {
				return plan_say(work, TWICE, operand[i]);
			}
		}
	}
	return 0;
}

const char *plan_group_name(const struct plan_work *work)
{
	return work->after->dg->name;
}

int plan_attr_bad(struct plan_work *work, const struct value *value, const char *why)
{
	return plan_say(work, ATTR_INVALID, value->key, value->text, why);
}

int plan_find_volume(struct plan_work *work, const char *name, Vx__Vol **out_vol)
{
	Vx__Vol *vol = config_vol(work->after, name);

	if (vol == NULL) {
		return plan_say(work, VOLUME_UNKNOWN, name, plan_group_name(work));
	}
	*out_vol = vol;
	return 0;
}

int plan_find_whole(struct plan_work *work, const char *name, Vx__Vol **out_vol)
{
	const Vx__Vol *vol = config_vol(work->after, name);

	if (vol != NULL && vol->upper_rid != 0) {
		return plan_say(work, SUBVOLUME, name, config_vol_rid(work->after, vol->upper_rid)->name);
	}
	return plan_find_volume(work, name, out_vol);
}

int plan_each_part(struct plan_work *work, Vx__Vol *vol,
		   int (*plan)(struct plan_work *work, Vx__Vol *part))
{
	Vx__Vol *part;
	int error = 0;

	if (!vol->layered) {
		return plan(work, vol);
	}
	for (uint32_t i = 0; error == 0 && (part = config_subvolume(work->after, vol, i)) != NULL; i++) {
		error = plan(work, part);
	}
	return error;
}

int plan_each_part_of(struct plan_work *work, size_t operand,
		      int (*plan)(struct plan_work *work, Vx__Vol *part))
{
	Vx__Vol *vol = NULL;
	int error = plan_find_volume(work, work->request->operand[operand], &vol);

	return error == 0 ? plan_each_part(work, vol, plan) : error;
}

int plan_check_flat(struct plan_work *work, const Vx__Vol *vol)
{
	return vol->layered ?
		       plan_say(work, VOLUME_LAYERED, vol->name, plan_group_name(work), vol->name) :
		       0;
}

int plan_find_plex(struct plan_work *work, const char *name, Vx__Plex **out_plex)
{
	Vx__Plex *plex = config_plex(work->after, name);

	if (plex == NULL) {
		return plan_say(work, PLEX_UNKNOWN, name, plan_group_name(work));
	}
	*out_plex = plex;
	return 0;
}

int plan_find_associated(struct plan_work *work, const char *name, Vx__Plex **out_plex, Vx__Vol **out_vol)
{
	int error = plan_find_plex(work, name, out_plex);

	if (error != 0) {
		return error;
	}
	*out_vol = config_vol_rid(work->after, (*out_plex)->vol_rid);
	return *out_vol != NULL ? 0 : plan_say(work, STATE_INVALID, (*out_plex)->name, "dissociated");
}

int plan_find_disk(struct plan_work *work, const char *name, Vx__Dm **out_dm)
{
	Vx__Dm *dm = config_dm(work->after, name);

	if (dm == NULL) {
		return plan_say(work, DISK_MEDIA_UNKNOWN, name, plan_group_name(work));
	}
	*out_dm = dm;
	return 0;
}

int plan_new_name(struct plan_work *work, const char *name)
{
	if (!record_name_valid(name)) {
		return plan_say(work, NAME_INVALID, name);
	}
	if (config_name_used(work->after, name)) {
		return plan_say(work, NAME_EXISTS, name, plan_group_name(work));
	}
	return 0;
}

/* Marks the number of a name PREFIX<digits>. */
static void name_mark(bool *used, const char *name, const char *prefix)
{
	size_t length = strlen(prefix);
	const char *number = name + length;
	unsigned long value;

	if (strncmp(name, prefix, length) != 0) {
		return;
	}
	value = strspn(number, "0123456789") <= 9 ? strtoul(number, NULL, 10) : 0;
	if (value < NAME_NUMBERS) {
		used[value] = true;
	}
}

void plan_next_name(const Vx__Config *config, const char *base, char *out)
{
	bool *used = record_alloc(NAME_NUMBERS, sizeof(*used));
	char prefix[NAME_BASE_MAX + 2];
	unsigned int number = 1;

	snprintf(prefix, sizeof(prefix), "%.*s-", NAME_BASE_MAX, base);
	for (size_t i = 0; i < config->n_plex; i++) {
		name_mark(used, config->plex[i]->name, prefix);
	}
	for (size_t i = 0; i < config->n_sd; i++) {
		name_mark(used, config->sd[i]->name, prefix);
	}
	for (size_t i = 0; i < config->n_vol; i++) {
		name_mark(used, config->vol[i]->name, prefix);
		if (config->vol[i]->store != NULL) {
			name_mark(used, config->vol[i]->store->cache, prefix);
		}
	}
	for (size_t i = 0; i < config->n_dm; i++) {
		name_mark(used, config->dm[i]->name, prefix);
	}
	while (number < NAME_NUMBERS && used[number]) {
		number++;
	}
	free(used);
	snprintf(out, VX_NAME_MAX + 1, "%s%02u", prefix, number);
}

void plan_add_quiesce(struct plan *plan, uint64_t vol_rid)
{
	for (size_t i = 0; i < plan->quiesce_count; i++) {
		if (plan->quiesce[i] == vol_rid) {
			return;
		}
	}
	assert(plan->quiesce_count < VX_VOLUMES_MAX);
	plan->quiesce[plan->quiesce_count++] = vol_rid;
}

void plan_quiesce(struct plan_work *work, uint64_t vol_rid)
{
	const Vx__Vol *vol = config_vol_rid(work->before, vol_rid);

	if (vol != NULL && vol->kstate == VX__KSTATE__KS_ENABLED) {
		plan_add_quiesce(work->plan, vol_rid);
	}
}

void plan_add_log(struct plan *plan, uint64_t vol_rid, bool fold)
{
	for (size_t i = 0; i < plan->format_log_count; i++) {
		if (plan->format_log[i].vol_rid == vol_rid) {
			return;
		}
	}
	assert(plan->format_log_count < VX_VOLUMES_MAX);
	plan->format_log[plan->format_log_count++] = (struct plan_log){ .vol_rid = vol_rid, .fold = fold };
}

bool plan_add_merge(struct plan *plan, uint64_t vol_rid, uint64_t merge_rid)
{
	/* Half of the list stays free for plan_add_log(), which cannot fail. */
	if (plan->format_log_count >= VX_VOLUMES_MAX / 2) {
		return false;
	}
	plan->format_log[plan->format_log_count++] =
		(struct plan_log){ .vol_rid = vol_rid, .merge_rid = merge_rid };
	return true;
}

static void plan_add_text(char **list, size_t *count, const char *text)
{
	for (size_t i = 0; i < *count; i++) {
		if (strcmp(list[i], text) == 0) {
			return;
		}
	}
	assert(*count < VX_DISKS_MAX);
	proto_string_set(&list[(*count)++], text);
}

void plan_add_need_disk(struct plan *plan, const char *diskid)
{
	plan_add_text(plan->need_disk, &plan->need_disk_count, diskid);
}

void plan_add_label(struct plan *plan, const char *diskid)
{
	plan_add_text(plan->label_disk, &plan->label_disk_count, diskid);
}

const Vx__DiskInfo *plan_disk_by_id(const struct plan_work *work, const char *diskid)
{
	for (size_t i = 0; i < work->env->disk_count; i++) {
		if (strcmp(work->env->disk[i]->diskid, diskid) == 0) {
			return work->env->disk[i];
		}
	}
	return NULL;
}

bool plan_disk_is_seen(void *ctx, const char *diskid)
{
	return plan_disk_by_id(ctx, diskid) != NULL;
}

const Vx__Dm *plan_disk_missed(const struct plan_work *work, const Vx__Plex *plex)
{
	for (size_t i = 0; i < work->after->n_sd; i++) {
		const Vx__Sd *sd = work->after->sd[i];
		const Vx__Dm *dm = sd->plex_rid == plex->rid ? config_dm_rid(work->after, sd->dm_rid) : NULL;
		const Vx__DiskInfo *disk = dm != NULL ? plan_disk_by_id(work, dm->diskid) : NULL;

		if (dm != NULL && (disk == NULL || strcmp(disk->status, "error") == 0)) {
			return dm;
		}
	}
	return NULL;
}

void plan_need_plex(struct plan_work *work, const Vx__Plex *plex)
{
	for (size_t i = 0; i < work->after->n_sd; i++) {
		const Vx__Sd *sd = work->after->sd[i];

		if (sd->plex_rid == plex->rid) {
			plan_add_need_disk(work->plan, config_dm_rid(work->after, sd->dm_rid)->diskid);
		}
	}
}

void plan_warn(struct plan_work *work, const char *format, ...)
{
	char text[VX_REASON_MAX] = "warning: ";
	size_t used = strlen(text);
	va_list args;

	va_start(args, format);
	vsnprintf(text + used, sizeof(text) - used, format, args);
	va_end(args);
	for (size_t i = 0; i < work->reply->n_line; i++) {
		if (strcmp(work->reply->line[i], text) == 0) {
			return;
		}
	}
	PROTO_ADD(work->reply->line, work->reply->n_line, proto_string(text));
}

void plan_warn_shared_disk(struct plan_work *work, const Vx__Config *before, const Vx__Vol *vol)
{
	const Vx__Config *after = work->after;
	const Vx__Vol *old = config_vol_rid(before, vol->rid);
	const Vx__Vol *relative[VX_DISKS_MAX], *relative_before[VX_DISKS_MAX];
	bool is_used[VX_DISKS_MAX], was_used[VX_DISKS_MAX];

	if (old == NULL || after->n_dm != before->n_dm ||
	    !snapshot_relatives(after, vol, relative)) {
		return;
	}
	snapshot_relatives(before, old, relative_before);
	volume_data_disks(after, vol, is_used);
	volume_data_disks(before, old, was_used);
	for (size_t i = 0; i < after->n_dm; i++) {
		if (is_used[i] && relative[i] != NULL &&
		    !(was_used[i] && relative_before[i] != NULL)) {
			plan_warn(work,
				  "volume %s and its %s %s now share disk %s, and would be lost "
				  "together",
				  vol->name,
				  relative[i]->snapshot_of == vol->rid ? "snapshot" : "origin",
				  relative[i]->name, after->dm[i]->name);
		}
	}
}

void plan_warn_common_domains(struct plan_work *work, const Vx__Config *before)
{
	const Vx__Config *after = work->after;
	struct common_domain *is = common_domains(after, COMMON_TO_PLANNED_MIRRORS), *was = NULL;

	for (size_t i = 0; i < after->n_vol && !LIFE_MUTANT(V195_WARNING); i++) {
		const Vx__Vol *vol = after->vol[i];

		if (is[i].tag == NULL || vol->upper_rid != 0) {
			continue;
		}
		was = was ?: common_domains(before, COMMON_TO_PLANNED_MIRRORS);
		/* One more mirror that does not help gets the warning again. */
		if (is[i].mirrors > was[record_index(before, RECORD_VOL, vol->rid)].mirrors) {
			plan_warn(work, "all mirrors of volume %s depend on %s %s, and would be lost together", vol->name,
				  is[i].tag, is[i].value);
		}
	}
	free(was);
	free(is);
}

bool plan_volume_has_source(const struct plan_work *work, const Vx__Vol *vol)
{
	for (size_t i = 0; i < work->after->n_plex; i++) {
		const Vx__Plex *plex = work->after->plex[i];

		if (plex_is_current(vol, plex) && plan_disk_missed(work, plex) == NULL) {
			return true;
		}
	}
	return false;
}

void plan_free(struct plan *plan)
{
	if (plan == NULL) {
		return;
	}
	proto_free(plan->config);
	proto_free(plan->delta);
	for (size_t i = 0; i < plan->need_disk_count; i++) {
		free(plan->need_disk[i]);
	}
	for (size_t i = 0; i < plan->label_disk_count; i++) {
		free(plan->label_disk[i]);
	}
	free(plan);
}
