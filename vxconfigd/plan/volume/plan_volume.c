// SPDX-License-Identifier: GPL-2.0-or-later
/* Planning for volumes as objects: vxassist make and remove, vxvol set. State: plan_start.c. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/errors.h"
#include "base/id.h"
#include "base/proto.h"
#include "base/size.h"
#include "base/text.h"
#include "vxconfigd/metadata/volume/sharing.h"
#include "vxconfigd/plan/allocation/mirror_across.h"
#include "vxconfigd/plan/allocation/plan_layout.h"
#include "vxconfigd/plan/volume/plan_permissions.h"
#include "vxconfigd/plan/volume/plan_volume.h"
#include "vxconfigd/plan/volume/plan_volume_tags.h"
#include "vxconfigd/plan/work/plan_end.h"
#include "vxconfigd/plan/work/plan_work.h"
#include "vxconfigd/plan/volume/plan_zero.h"
#include "vxconfigd/plan/volume/plan_site.h"

#define VOLUME_REMOVE_USAGE "usage: vxassist -g GROUP remove volume VOLUME ..."

uint32_t volume_minor(const Vx__Config *config)
{
	bool *used = record_alloc(VX_VOLUMES_MAX + 1, sizeof(*used));
	uint32_t base = config->dg->minor_base, number = 0;

	for (size_t i = 0; i < config->n_vol; i++) {
		uint32_t minor = config->vol[i]->minor;

		if (minor >= base && minor - base <= VX_VOLUMES_MAX) {
			used[minor - base] = true;
		}
	}
	while (used[number]) {
		number++; /* one of VX_VOLUMES_MAX + 1 is free */
	}
	free(used);
	return base + number;
}

static void plex_set_first_state(Vx__Plex *plex, const struct layout *layout)
{
	bool started = layout->init != LAYOUT_INIT_NONE;

	if (plex->is_log) {
		plex_change(plex, started ? PLEX_START_LOG : PLEX_PREPARE_LOG);
	} else {
		plex_change(plex, started ? PLEX_ACTIVATE : PLEX_MARK_EMPTY);
	}
}

static Vx__VolState volume_first_state(const struct layout *layout)
{
	switch (layout->init) {
	case LAYOUT_INIT_NONE:
		return VX__VOL_STATE__VOL_EMPTY;
	case LAYOUT_INIT_ACTIVE:
		return VX__VOL_STATE__VOL_ACTIVE;
	case LAYOUT_INIT_SYNC:
	case LAYOUT_INIT_ZERO:
		return layout->mirrors > 1 ? VX__VOL_STATE__VOL_SYNC : VX__VOL_STATE__VOL_ACTIVE;
	}
	abort();
}

void plan_access(struct plan_work *work, Vx__Vol *vol)
{
	if (work->attrs.exclusive.text != NULL) {
		sharing_declare(vol, work->attrs.exclusive.number != 0);
	}
	vol->block = value_or(&work->attrs.block, vol->block);
}

Vx__Vol *plan_volume_record(struct plan_work *work, const char *name)
{
	uint32_t minor = volume_minor(work->after);
	char guid[64];
	Vx__Vol *vol;

	id_guid(work->env->random, work->after->n_vol - work->before->n_vol, guid);
	vol = config_vol_add(work->after, name);
	proto_string_set(&vol->guid, guid);
	vol->minor = minor;
	return vol;
}

/* Without plexes. */
static Vx__Vol *volume_add(struct plan_work *work, const char *name, uint64_t len,
			   const struct layout *layout)
{
	Vx__Vol *vol = plan_volume_record(work, name);

	proto_string_set(&vol->usetype, layout->usetype);
	proto_string_set(&vol->comment, layout->comment);
	vol->len = len;
	vol->state = volume_first_state(layout);
	vol->kstate = layout->init == LAYOUT_INIT_NONE ? VX__KSTATE__KS_DISABLED :
							 VX__KSTATE__KS_ENABLED;
	vol->read_policy = VX__READ_POLICY__READ_SELECT;
	vol->region_len = plan_layout_region(layout, len);
	if (vol->region_len != 0) {
		plan_add_log(work->plan, vol->rid, false);
		work->plan->format_dirty = layout->init != LAYOUT_INIT_ACTIVE;
	}
	return vol;
}

static int volume_add_flat(struct plan_work *work, const char *name, uint64_t len,
			   const struct layout *layout, const struct allocation *allocation)
{
	Vx__Vol *vol = volume_add(work, name, len, layout);

	for (size_t i = 0; i < allocation->plex_count; i++) {
		plex_set_first_state(
			plan_layout_add_plex(work, vol, layout->stripe_width, &allocation->plex[i]), layout);
	}
	return 0;
}

void subvolume_name(const Vx__Config *config, const char *upper, uint32_t column, char *out)
{
	uint16_t number = (uint16_t)column;

	do {
		snprintf(out, VX_NAME_MAX + 1, "%.20s-L%02u", upper, ++number);
	} while (config_name_used(config, out));
}

/* It has that column of each place for data, and its share of each place for logs. */
static void subvolume_add(struct plan_work *work, const Vx__Plex *stripe, uint32_t column,
			  const struct layout *layout, const struct allocation *allocation)
{
	const char *upper = config_vol_rid(work->after, stripe->vol_rid)->name;
	char name[VX_NAME_MAX + 1];
	Vx__Vol *vol;

	subvolume_name(work->after, upper, column, name);
	vol = volume_add(work, name, stripe->len / stripe->columns, layout);
	vol->upper_rid = stripe->vol_rid;
	vol->column = column;
	for (size_t i = 0; i < allocation->plex_count; i++) {
		struct allocate_plex place = allocation->plex[i];
		struct allocate_extent share = place.column[0].extent[0];
		struct allocate_column log = { &share, 1 };

		share.len /= stripe->columns;
		share.offset += column * share.len;
		place.column = place.is_log ? &log : &place.column[column];
		place.column_count = 1;
		plex_set_first_state(plan_layout_add_plex(work, vol, 0, &place), layout);
	}
}

/* V53: in the places of a mirror of stripes. */
static int volume_add_layered(struct plan_work *work, const char *name, uint64_t len,
			      const struct layout *layout, const struct allocation *allocation)
{
	struct layout top = *layout;
	Vx__Plex *stripe;
	Vx__Vol *vol;

	if (work->after->n_vol + allocation->plex[0].column_count >= VX_VOLUMES_MAX) {
		return plan_say(work, LIMIT, plan_group_name(work), VX_VOLUMES_MAX, "volumes");
	}
	top.mirrors = 1;
	top.log_max = 0;
	vol = volume_add(work, name, len, &top);
	vol->layered = true;
	stripe = plan_layout_add_geometry(work, vol, layout->stripe_width, &allocation->plex[0]);
	plex_set_first_state(stripe, layout);
	for (uint32_t column = 0; column < stripe->columns; column++) {
		subvolume_add(work, stripe, column, layout, allocation);
	}
	return 0;
}

int plan_volume_add_placed(struct plan_work *work, const char *name, uint64_t len,
			   const struct layout *layout, const struct allocation *allocation)
{
	if (work->after->n_vol >= VX_VOLUMES_MAX) {
		return plan_say(work, LIMIT, plan_group_name(work), VX_VOLUMES_MAX, "volumes");
	}
	return volume_add_flat(work, name, len, layout, allocation) ?:
		       plan_mirror_across(work, config_vol(work->after, name), layout->across);
}

static int make_check_name(struct plan_work *work, const char *name)
{
	if (config_name_used(work->after, name)) {
		return plan_say(work, VOLUME_EXISTS, name, plan_group_name(work));
	}
	return plan_new_name(work, name);
}

static int make_read(struct plan_work *work, struct layout *out_layout, uint64_t *out_len)
{
	const char *length = work->request->operand[1];
	bool largest = strcmp(length, "maxsize") == 0;
	int error = largest ? 0 : plan_layout_size(work, length, out_len);

	error = error == 0 ? plan_layout_read(work, 2, out_layout) : error;
	return error == 0 && largest ? plan_layout_largest(work, out_layout, out_len) : error;
}

static int make_pace(struct plan_work *work, Vx__Vol *vol)
{
	return vol->state == VX__VOL_STATE__VOL_SYNC ? plan_pace(work, vol) : 0;
}

/* V192: with exported disks a volume gets two mirrors by default, but only if two hosts have disks. */
static void make_warn_unmirrored(struct plan_work *work, const Vx__Vol *vol, const struct layout *layout)
{
	const char *host = NULL;

	for_each_disk (dm, work->after) {
		host = dm->host[0] != '\0' ? dm->host : host;
	}
	if (host != NULL && layout->mirrors == 1 && work->request->n_operand == 2 && work->attrs.nmirror.text == NULL &&
	    strstr(work->attrs.layout.text ?: "", "nomirror") == NULL) {
		plan_warn(work, "volume %s has only one mirror, because no host but %s has a disk in the group; "
				"add a disk of another host, then: vxassist -g %s mirror %s",
			  vol->name, host, plan_group_name(work), vol->name);
	}
}

/* Applies the attributes that do not concern the place of the volume. */
static int make_finish(struct plan_work *work, Vx__Vol *vol, const struct layout *layout)
{
	int error = plan_mirror_across(work, vol, layout->across);

	plan_access(work, vol);
	sharing_begin(work->after->dg, vol);
	if (error == 0 && layout->allsites) {
		error = plan_site_bind(work, vol, true, layout->siteconsistent);
	}
	if (error == 0 && work->attrs.sectorsize.text != NULL) {
		for_each_part (part, work->after, vol) {
			part->sector_bytes = (uint32_t)strtoul(work->attrs.sectorsize.text, NULL, 10);
		}
	}
	error = error == 0 ? plan_permissions(work, vol) : error;
	error = error == 0 ? plan_volume_tags_initial(work, vol) : error;
	if (error != 0) {
		return error;
	}
	work->zeroes_new_space = layout->init == LAYOUT_INIT_SYNC;
	if (!layout->names_nolog && work->attrs.logtype.text == NULL && work->attrs.nlog.text == NULL) {
		plan_zero_add_logs(work);
	}
	make_warn_unmirrored(work, vol, layout);
	return layout->init == LAYOUT_INIT_ZERO ? plan_zero_begin(work, vol) :
						  plan_each_part(work, vol, make_pace);
}

int plan_volume_make(struct plan_work *work)
{
	const char *name = work->request->operand[0];
	struct allocation *allocation;
	char reason[VX_REASON_MAX];
	struct layout layout;
	uint64_t len = 0;
	int error = make_check_name(work, name);

	error = error == 0 ? make_read(work, &layout, &len) : error;
	if (error != 0) {
		return error;
	}
	if (work->after->n_vol >= VX_VOLUMES_MAX) {
		return plan_say(work, LIMIT, plan_group_name(work), VX_VOLUMES_MAX, "volumes");
	}
	error = plan_layout_place(work->after, &layout, len, &allocation, reason);
	if (error != 0) {
		const bool has_logs = layout.log_max > 0;

		layout.log_min = layout.log_max = 0;
		if (has_logs && plan_layout_place(work->after, &layout, len, &allocation, (char[VX_REASON_MAX]){ 0 }) == 0) {
			allocation_free(allocation);
			text_append(reason, sizeof(reason), "; make it a little shorter (vxassist maxsize), or give it no log (layout=nolog)");
		}
		return plan_say(work, NO_SPACE, plan_group_name(work), size_format_exact(len).text,
				reason);
	}
	error = layout.layered ? volume_add_layered(work, name, len, &layout, allocation) :
				 volume_add_flat(work, name, len, &layout, allocation);
	allocation_free(allocation);
	return error == 0 ? make_finish(work, config_vol(work->after, name), &layout) : error;
}

static int volume_remove(struct plan_work *work, Vx__Vol *vol)
{
	int error = vol->layered ? plan_each_part(work, vol, volume_remove) : 0;

	plan_quiesce(work, vol->rid);
	config_vol_remove(work->after, vol->rid);
	return error;
}

int plan_volume_remove(struct plan_work *work)
{
	const Vx__Request *request = work->request;
	int error;

	if (strcmp(request->operand[0], "log") == 0 || strcmp(request->operand[0], "mirror") == 0) {
		return plan_plex_reduce(work);
	}
	if (strcmp(request->operand[0], "volume") != 0) {
		return plan_say(work, REMOVE_WHAT, request->operand[0], plan_group_name(work));
	}
	if (request->n_operand == 1) {
		return plan_say(work, USAGE, "remove volume: which? " VOLUME_REMOVE_USAGE);
	}
	error = plan_check_twice(work, 1);
	for (size_t i = 1; i < request->n_operand && error == 0; i++) {
		Vx__Vol *vol;

		error = plan_find_whole(work, request->operand[i], &vol);
		error = error == 0 ? volume_remove(work, vol) : error;
	}
	return error;
}

/* V176: applies the attribute checksums=, if the request has it. */
static int volume_set_checksums(struct plan_work *work, Vx__Vol *vol)
{
	const bool is_on = work->attrs.checksums.number != 0;

	if (work->attrs.checksums.text == NULL) {
		return 0;
	}
	int error = 0;

	for (size_t i = 0; i < work->after->n_vol && error == 0; i++) {
		Vx__Vol *part = work->after->vol[i];

		if (part != vol && part->upper_rid != vol->rid) {
			continue;
		}
		if (is_on && !part->layered && part->region_len == 0) {
			error = plan_say(work, CHECKSUMS_NO_LOG, part->name, plan_group_name(work), vol->name);
		}
		part->checksums = is_on;
	}
	return error;
}

int plan_volume_set(struct plan_work *work)
{
	const char *comment = work->attrs.comment.text;
	int error = 0;

	if (work->request->n_attr == 0) {
		error = plan_say(work, USAGE,
				 "vxvol set: name an attribute: comment=TEXT, exclusive=on|off, block=on|off, checksums=on|off");
	}
	for (size_t i = 0; i < work->request->n_operand && error == 0; i++) {
		Vx__Vol *vol;

		error = plan_find_whole(work, work->request->operand[i], &vol);
		if (error != 0) {
			return error;
		}
		if (comment != NULL) {
			proto_string_set(&vol->comment, comment);
		}
		if (work->attrs.exclusive.number != 0 && !vol->exclusive) {
			plan_quiesce(work, vol->rid); /* V46: nobody opens it meanwhile */
		}
		plan_access(work, vol);
		error = plan_site_set_volume(work, vol);
		error = error == 0 ? volume_set_checksums(work, vol) : error;
	}
	return error;
}

int plan_end_examination(const Vx__Config *config, const struct plan_env *env, uint64_t vol_rid, bool is_exclusive,
			 struct plan **out_plan)
{
	struct plan_work work = plan_automatic_begin(config, env);
	Vx__Vol *vol = config_vol_rid(work.after, vol_rid);
	const bool is_wanted = vol != NULL && sharing_is_undeclared(vol) && !vol->is_examined;

	if (is_wanted && is_exclusive) {
		sharing_declare(vol, true);
		plan_quiesce(&work, vol->rid);
	} else if (is_wanted) {
		vol->is_examined = true;
	}
	return plan_automatic_end(&work, is_wanted, out_plan);
}
