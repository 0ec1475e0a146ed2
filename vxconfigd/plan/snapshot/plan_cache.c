// SPDX-License-Identifier: GPL-2.0-or-later
/* Planning for caches: vxmake cache, and vxcache. A cache is a name and settings on its volume. */
#include <stdio.h>
#include <string.h>
#include <sys/param.h>

#include "vxconfigd/plan/snapshot/plan_link.h"
#include "vxconfigd/plan/volume/plan_stopped.h"
#include "vxconfigd/plan/volume/plan_zero.h"

#define HIGHWATER_PERCENT 90
#define CACHE_MAX_SECTORS ((uint64_t)VX_CACHE_SLOTS_MAX * COW_REGION_SECTORS)

int plan_find_cache(struct plan_work *work, const char *name, Vx__Vol **out_vol)
{
	*out_vol = config_cache(work->after, name);
	return *out_vol != NULL ? 0
				: plan_say(work, CACHE_UNKNOWN, name, plan_group_name(work),
					   plan_group_name(work));
}

/* V136: a cache grows only when it fills, so the needs of its origins limit it. */
static void cache_begin(struct plan_work *work, Vx__Vol *vol, const char *name)
{
	plan_store_format(work, vol);
	proto_string_set(&vol->store->cache, name);
	vol->store->autogrow = true;
	vol->store->max_len = MAX(vol->len, CACHE_MAX_SECTORS);
	vol->store->highwater = HIGHWATER_PERCENT;
}

static int cache_take_settings(struct plan_work *work, Vx__Store *store)
{
	const struct attributes *attrs = &work->attrs;
	int error = 0;

	store->autogrow = value_or(&attrs->autogrow, store->autogrow);
	store->highwater = value_or(&attrs->highwatermark, store->highwater);
	if (attrs->autogrowby.text != NULL) {
		error = plan_layout_size(work, attrs->autogrowby.text, &store->grow_len);
	}
	if (error == 0 && attrs->maxautogrow.text != NULL) {
		error = plan_layout_size(work, attrs->maxautogrow.text, &store->max_len);
	}
	if (error == 0 && attrs->maxautogrow.text != NULL && store->max_len > CACHE_MAX_SECTORS) {
		error = plan_attr_bad(work, &attrs->maxautogrow, "a cache holds at most 1 TiB");
	}
	return error;
}

int plan_cache_add_implicit(struct plan_work *work, const char *snapshot, struct store_want want,
			    Vx__Vol **out_vol)
{
	char name[VX_NAME_MAX + 1], base[VX_NAME_MAX + 1];

	snprintf(base, sizeof(base), "%.24s_cv", snapshot);
	want.base_name = base;
	want.len = MAX(want.len, COW_CACHE_MIN_SECTORS);
	int error = plan_store_add(work, &want, out_vol);

	if (error != 0) {
		return error;
	}
	snprintf(base, sizeof(base), "%.24s_co", snapshot);
	plan_next_name(work->after, base, name);
	cache_begin(work, *out_vol, name);
	(*out_vol)->store->is_implicit = true;
	return 0;
}

static const char *cache_volume_mismatch(const Vx__Vol *vol)
{
	if (vol->store != NULL) {
		return "it is in use as one already";
	}
	return vol->len < COW_CACHE_MIN_SECTORS ? "it needs at least 192 KiB" : NULL;
}

int plan_cache_make(struct plan_work *work)
{
	const char *name = work->request->operand[0], *volume = work->attrs.cachevolname.text;
	Vx__Vol *vol = NULL;

	if (volume == NULL) {
		return plan_say(work, USAGE,
				"usage: vxmake -g GROUP cache NAME cachevolname=VOLUME");
	}
	int error = plan_new_name(work, name)
			    ?: plan_find_whole(work, volume, &vol) ?: plan_zero_check_done(work, vol);

	error = error ?: plan_check_has_plex(work, vol);
	if (error != 0) {
		return error;
	}
	if (cache_volume_mismatch(vol) != NULL) {
		return plan_say(work, INSTANT_UNFIT, vol->name, "a cache volume",
				cache_volume_mismatch(vol));
	}
	if (value_or(&work->attrs.regionsize, COW_REGION_SECTORS) != COW_REGION_SECTORS) {
		plan_warn(work, "regionsize= has no effect: a cache always has regions of 64 KiB");
	}
	cache_begin(work, vol, name);
	vol->store->is_stopped = true;
	plan_quiesce(work, vol->rid);
	return cache_take_settings(work, vol->store);
}

static int caches_each(struct plan_work *work, int (*plan)(struct plan_work *work, Vx__Vol *vol))
{
	int error = plan_check_twice(work, 0);

	for (size_t i = 0; error == 0 && i < work->request->n_operand; i++) {
		Vx__Vol *vol = NULL;

		error = plan_find_cache(work, work->request->operand[i], &vol) ?: plan(work, vol);
	}
	return error;
}

static int cache_start(struct plan_work *work, Vx__Vol *vol)
{
	if (!vol->store->is_stopped && volume_is_started(vol)) {
		return plan_say(work, CACHE_STARTED, vol->store->cache);
	}
	vol->store->is_stopped = false;
	return volume_is_started(vol)
		       ? 0
		       : plan_start_check(work, vol) ?: plan_start_one(work, vol);
}

int plan_cache_start(struct plan_work *work)
{
	return caches_each(work, cache_start);
}

static int cache_stop(struct plan_work *work, Vx__Vol *vol)
{
	const char *name = vol->store->cache;
	const Vx__Vol *user = NULL;

	do {
		user = link_next_user(work->after, vol, user);
	} while (user != NULL && !link_is_retained(work->after, user));
	if (user != NULL) {
		return plan_say(work, CACHE_IN_USE, name, user->name, plan_group_name(work),
				user->name);
	}
	if (vol->store->is_stopped) {
		return plan_say(work, CACHE_STOPPED, name, plan_group_name(work), name);
	}
	vol->store->is_stopped = true;
	return 0;
}

int plan_cache_stop(struct plan_work *work)
{
	return caches_each(work, cache_stop);
}

static int cache_set(struct plan_work *work, Vx__Vol *vol)
{
	return cache_take_settings(work, vol->store);
}

int plan_cache_set(struct plan_work *work)
{
	if (work->request->n_attr == 0) {
		return plan_say(work, USAGE,
				"vxcache set: name an attribute: autogrow=on|off, autogrowby=SIZE, "
				"maxautogrow=SIZE, highwatermark=PERCENT");
	}
	return caches_each(work, cache_set);
}

/* growcacheto is vxassist growto of the cache volume, and so on. An unused cache loses nothing. */
int plan_cache_resize(struct plan_work *work)
{
	const Vx__Request *original = work->request;
	const char *middle = strstr(original->verb, "cache");
	Vx__Request request = *original;
	Vx__Vol *vol = NULL;
	char verb[16];
	int error = plan_find_cache(work, original->operand[0], &vol);

	if (error != 0) {
		return error;
	}
	char *operand[VX_OPERANDS_MAX] = { vol->name };

	memcpy(operand + 1, original->operand + 1, (original->n_operand - 1) * sizeof(*operand));
	snprintf(verb, sizeof(verb), "%.*s%s", (int)(middle - original->verb), original->verb,
		 middle + strlen("cache"));
	request.verb = verb;
	request.operand = operand;
	work->request = &request;
	error = plan_volume_resize(work);
	work->request = original;
	return error;
}
