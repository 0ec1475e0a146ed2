/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Planning for vxvol resync, maint and set len=. */
#include "vxconfigd/plan/volume/plan_stopped.h"
#include "vxconfigd/plan/work/plan_work.h"

static int resync_one(struct plan_work *work, Vx__Vol *vol)
{
	if (!volume_is_started(vol)) {
		return plan_say(work, VOLUME_NOT_STARTED, vol->name);
	}
	if (volume_needs_sync(vol)) {
		vol->state = VX__VOL_STATE__VOL_SYNC;
	}
	return volume_is_syncing(vol) ? plan_pace(work, vol) : 0;
}

int plan_volume_resync(struct plan_work *work)
{
	int error = plan_check_twice(work, 0);

	for (size_t i = 0; i < work->request->n_operand && error == 0; i++) {
		error = plan_each_part_of(work, i, resync_one);
	}
	return error;
}

int plan_volume_maint(struct plan_work *work)
{
	return plan_say(
		work, BUILD_REFUSED, work->request->operand[0],
		"vxha has no maintenance mode, because plexes have no devices; vxvol stop "
		"takes a volume out of use, and vxmend then changes the states of its plexes");
}

/* The planner of vxassist growto and shrinkto does the work, with the same checks. */
static int length_set(struct plan_work *work, char *name, const char *text, uint64_t len)
{
	const Vx__Request *original = work->request;
	char *operand[] = { name, (char *)text };
	Vx__Request request = *original;
	Vx__Vol *vol = NULL;
	int error = plan_find_whole(work, name, &vol);

	if (error != 0 || len == vol->len) {
		return error;
	}
	if (volume_is_stopped(vol)) {
		return plan_stopped_set_length(work, vol, text);
	}
	request.verb = len > vol->len ? "growto" : "shrinkto";
	request.operand = operand;
	request.n_operand = VX_COUNT_OF(operand);
	request.n_attr = 0;
	work->request = &request;
	error = plan_volume_resize(work);
	work->request = original;
	return error;
}

int plan_volume_set_length(struct plan_work *work)
{
	const char *text = work->attrs.len.text;
	uint64_t len = 0;

	if (text == NULL || record_size_parse(text, &len) != 0) {
		return plan_say(work, SIZE_INVALID, text ?: "len");
	}

	int error = plan_check_twice(work, 0);

	for (size_t i = 0; i < work->request->n_operand && error == 0; i++) {
		error = length_set(work, work->request->operand[i], text, len);
	}
	return error == 0 && work->request->n_attr > 1u + (work->attrs.init.text != NULL)
		       ? plan_volume_set(work)
		       : error;
}
