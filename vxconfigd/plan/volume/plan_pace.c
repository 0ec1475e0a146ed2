// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Planning for how resyncs go (docs/design/DESIGN.md V43): vxtask pause, resume, set and abort, and the options
 * -o slow, -o iosize and -t of the commands that begin one.
 *
 * What is asked for stands in the volume's record until its resync has ended (plan_synced).
 */
#include <stdlib.h>
#include <string.h>

#include "base/errors.h"
#include "vxconfigd/plan/volume/plan_plex.h"
#include "vxconfigd/plan/work/plan_work.h"

#define PACE_SLOW_MS 250 /* -o slow alone, as in the original */

void pace_clear(Vx__Vol *vol)
{
	vol->sync_paused = false;
	vol->sync_slow_ms = 0;
	vol->sync_io_len = 0;
	proto_string_set(&vol->sync_tag, "");
}

/* ---- -o slow[=MS], -o iosize=SIZE ---- */

/* What follows "o:KEY=", "" for "o:KEY" alone; NULL: it is not given. */
static const char *pace_option(const struct plan_work *work, const char *key)
{
	size_t length = strlen(key);
	const char *value = NULL;

	for (size_t i = 0; i < work->request->n_flag; i++) {
		const char *flag = work->request->flag[i];

		if (strncmp(flag, "o:", 2) == 0 && strncmp(flag + 2, key, length) == 0 &&
		    (flag[2 + length] == '=' || flag[2 + length] == '\0')) {
			value = flag[2 + length] == '=' ? flag + 3 + length : "";
		}
	}
	return value;
}

static int pace_check_tag(struct plan_work *work)
{
	const char *tag = work->request->task_tag;

	if (tag == NULL || tag[0] == '\0') {
		return 0;
	}
	if (!record_name_valid(tag)) {
		return plan_say(work, TASK_TAG_INVALID, tag, VX_NAME_MAX);
	}
	return 0;
}

int plan_pace_read(struct plan_work *work)
{
	const char *slow = pace_option(work, "slow"), *size = pace_option(work, "iosize");
	int error = pace_check_tag(work);

	if (slow != NULL && error == 0) {
		struct value ms = { .key = "slow", .text = slow, .number = PACE_SLOW_MS };

		error = slow[0] != '\0' ? value_decode(&ms, work->request->tool, work->reply) : 0;
		work->pace.slow = true;
		work->pace.slow_ms = (uint32_t)ms.number;
	}
	if (size != NULL && error == 0) {
		error = record_size_parse(size, &work->pace.io_len);
		if (error != 0 || work->pace.io_len == 0) {
			return plan_say(work, ATTR_INVALID, "iosize", size,
					"a size is needed, as 64k or 1m");
		}
	}
	return error;
}

static bool pace_is_attaching(const Vx__Config *config, const Vx__Vol *vol)
{
	for (size_t i = 0; i < config->n_plex; i++) {
		if (config->plex[i]->vol_rid == vol->rid && plex_is_attaching(config->plex[i])) {
			return true;
		}
	}
	return false;
}

/* Only the end of a task clears the tag, so a volume that has nothing to copy gets none. */
static void pace_set_tag(struct plan_work *work, Vx__Vol *vol)
{
	const char *tag = work->request->task_tag;

	if (tag != NULL && tag[0] != '\0' &&
	    (vol->state == VX__VOL_STATE__VOL_SYNC || vol->state == VX__VOL_STATE__VOL_NEEDSYNC || vol->verify != 0 ||
	     pace_is_attaching(work->after, vol))) {
		proto_string_set(&vol->sync_tag, tag);
	}
}

int plan_pace(struct plan_work *work, Vx__Vol *vol)
{
	pace_set_tag(work, vol);
	if (!work->pace.slow && work->pace.io_len == 0) {
		return 0;
	}
	vol->sync_slow_ms = work->pace.slow ? work->pace.slow_ms : vol->sync_slow_ms;
	vol->sync_io_len = work->pace.io_len > 0 ? work->pace.io_len : vol->sync_io_len;
	return 0;
}

/* ---- vxtask ---- */

/* The volume whose resync is meant: the utility knows it from the number of the task. */
static int task_find(struct plan_work *work, Vx__Vol **out_vol)
{
	int error = plan_find_volume(work, work->request->operand[0], out_vol);

	if (error != 0) {
		return error;
	}
	return (*out_vol)->kstate == VX__KSTATE__KS_ENABLED ?
		       0 :
		       plan_say(work, VOLUME_NOT_STARTED, (*out_vol)->name);
}

int plan_task_pause(struct plan_work *work)
{
	Vx__Vol *vol;
	int error = task_find(work, &vol);

	if (error == 0) {
		vol->sync_paused = request_is(work->request, VERB_vxtask_pause);
	}
	return error;
}

int plan_task_set(struct plan_work *work)
{
	const char *slow = work->attrs.slow.text;
	Vx__Vol *vol;
	int error = slow != NULL ? task_find(work, &vol) :
				   plan_say(work, USAGE, "set: usage: vxtask set slow=MS TASKID");

	if (error == 0) {
		vol->sync_slow_ms = value_or(&work->attrs.slow, 0);
	}
	return error;
}

/* As an I/O error would end it, with all that can be undone: what was of no volume is that again. */
static void attach_abort(struct plan_work *work, const Vx__Vol *vol, Vx__Plex *plex)
{
	bool made = plex->state == VX__PLEX_STATE__PLEX_TEMPRMSD;

	if (plex->relayout_of != 0 && vol->relayout != NULL) { /* V160 */
		vol->relayout->is_stopped = true;
	}
	if (made || plex->leaves || plex->replaces != 0) {
		plex_dissociate(work->after, plex, NULL);
	} else {
		plex_change(plex, PLEX_DETACH_AS_IS);
		plex->detached_by_command = true;
	}
	plan_quiesce(work, vol->rid);
	if (made) {
		config_plex_remove(work->after, plex->rid);
	}
}

/* VOLUME [TYPE]: of the task. A recovery that is given up leaves the volume as one that needs it. What waits for
 * its end, a comparison, is over too. */
int plan_task_abort(struct plan_work *work)
{
	const Vx__Request *request = work->request;
	const char *type = request->n_operand > 1 ? request->operand[1] : "";
	bool verify = strcmp(type, "VERIFY") == 0;
	Vx__Vol *vol;
	int error = task_find(work, &vol);

	if (error != 0) {
		return error;
	}
	for (size_t i = work->after->n_plex; i > 0 && !verify; i--) {
		Vx__Plex *plex = work->after->plex[i - 1];

		if (plex->vol_rid == vol->rid && plex_is_attaching(plex)) {
			attach_abort(work, vol, plex);
		}
	}
	if (!verify && strcmp(type, "ATCOPY") != 0) {
		vol->state = VX__VOL_STATE__VOL_NEEDSYNC;
	}
	pace_clear(vol);
	verify_clear(vol);
	return 0;
}

/* ---- the end ---- */

bool pace_end(const Vx__Config *config, Vx__Vol *vol)
{
	bool needed = vol->state == VX__VOL_STATE__VOL_NEEDSYNC;
	bool paced = vol->sync_paused || vol->sync_slow_ms > 0 || vol->sync_io_len > 0 || vol->sync_tag[0] != '\0';

	if (pace_is_attaching(config, vol)) {
		return false; /* another resync has begun meanwhile */
	}
	if (needed) {
		vol->state = VX__VOL_STATE__VOL_ACTIVE;
	}
	if (vol->verify == 0) {
		pace_clear(vol);
	}
	return needed || (paced && vol->verify == 0);
}
