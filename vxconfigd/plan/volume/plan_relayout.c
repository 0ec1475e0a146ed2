// SPDX-License-Identifier: GPL-2.0-or-later
/* The commands that set the goal of a relayout: vxassist relayout and convert, and vxrelayout. */
#include "vxconfigd/plan/volume/plan_relayout.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/errors.h"
#include "base/proto.h"
#include "vxconfigd/metadata/volume/relayout.h"
#include "vxconfigd/plan/allocation/plan_layout.h"

#define MIB_SECTORS 2048

/* ---- the goal ---- */

static int goal_check_words(struct plan_work *work, const Vx__Vol *vol,
			    const struct layout_words *words)
{
	const struct attributes *attrs = &work->attrs;
	const unsigned int mirrors = volume_mirror_count(work->after, vol);
	const bool has_log =
		volume_plexes(work->after, volume_first_part(work->after, vol)).logs > 0;

	if (value_or(&attrs->nmirror, mirrors) != mirrors || (words->mirror && mirrors < 2) ||
	    (words->nomirror && mirrors > 1)) {
		return plan_attr_bad(work,
				     attrs->nmirror.text != NULL ? &attrs->nmirror : &attrs->layout,
				     "the number of mirrors stays; vxassist mirror and vxassist "
				     "remove mirror change it");
	}
	if (has_log ? words->nolog : words->log) {
		return plan_attr_bad(work, &attrs->layout,
				     "the logs stay; vxassist addlog and vxassist remove log "
				     "change them");
	}
	if (words->nospan || words->contig) {
		return plan_attr_bad(work, &attrs->layout,
				     "a relayout takes neither nospan nor contig; name the disks");
	}
	if (words->nostripe &&
	    (words->stripe || attrs->ncol.text != NULL || attrs->stripeunit.text != NULL)) {
		return plan_attr_bad(work, &attrs->layout,
				     "striping is both requested and excluded");
	}
	return 0;
}

/* ncol= is a number, or with a sign the difference from the present number. */
static int goal_read_columns(struct plan_work *work, uint32_t present, Vx__Geometry *goal)
{
	const char *text = work->attrs.ncol.text;
	const bool has_sign = text[0] == '+' || text[0] == '-';
	const size_t digits = strspn(text + has_sign, "0123456789");
	const bool is_number = digits > 0 && digits < 6 && text[has_sign + digits] == '\0';
	const long columns =
		is_number ? strtol(text, NULL, 10) + (has_sign ? (long)present : 0) : 0;

	if (columns < 1 || columns > VX_SUBDISKS_MAX) {
		return plan_attr_bad(work, &work->attrs.ncol,
				     "N, +N or -N is needed, which gives 1 to 256 columns");
	}
	goal->columns = (uint32_t)columns;
	return 0;
}

/* A goal with 0 columns stands for a stripe over as many disks as have room. */
static int goal_read(struct plan_work *work, const Vx__Vol *vol, Vx__Geometry *out_goal)
{
	const struct attributes *attrs = &work->attrs;
	const Vx__Geometry present = volume_geometry(work->after, vol);
	struct layout_words words = { 0 };
	int error = plan_layout_words(work, &words) ?: goal_check_words(work, vol, &words);

	*out_goal = present;
	if (request_is(work->request, VERB_vxassist_convert) && attrs->layout.text == NULL) {
		out_goal->layered = !present.layered;
	} else if (words.mirror) {
		out_goal->layered = words.layered || words.layered_concat;
	} else {
		out_goal->layered = present.layered && volume_mirror_count(work->after, vol) > 1;
	}
	if (error == 0 && attrs->ncol.text != NULL) {
		error = goal_read_columns(work, present.columns, out_goal);
	} else if (words.nostripe) {
		out_goal->columns = 1;
	} else if (present.columns == 1 && (words.stripe || attrs->stripeunit.text != NULL)) {
		out_goal->columns = 0;
	}
	if (out_goal->columns == 1) {
		out_goal->stripe_width = 0;
	} else if (attrs->stripeunit.text != NULL || present.columns == 1) {
		out_goal->stripe_width = value_or(&attrs->stripeunit, LAYOUT_STRIPE_WIDTH);
	}
	return error;
}

/* Takes the disks and the throttle from the command, where it gives them. */
static int relayout_read_settings(struct plan_work *work, Vx__Relayout *relayout)
{
	const Vx__Request *request = work->request;
	struct layout layout = { 0 };
	int error = request->n_operand > 1 ? plan_layout_disks(work, 1, &layout) : 0;

	/* The disks that were named for the new layout are the wrong ones for the old. */
	while (relayout->n_disk > 0 &&
	       (request->n_operand > 1 || request_is(request, VERB_vxrelayout_reverse))) {
		free(relayout->disk[--relayout->n_disk]);
	}
	if (relayout->n_disk == 0) {
		free((void *)relayout->disk);
		relayout->disk = NULL;
	}
	for (size_t i = 0; error == 0 && i < layout.disk_count; i++) {
		PROTO_ADD(relayout->disk, relayout->n_disk,
			  proto_string(config_dm_rid(work->after, layout.disk[i])->diskid));
	}
	relayout->slow_ms = work->pace.slow ? work->pace.slow_ms : relayout->slow_ms;
	relayout->io_len = work->pace.io_len ?: relayout->io_len;
	if (request->task_tag != NULL && request->task_tag[0] != '\0') {
		proto_string_set(&relayout->tag, request->task_tag);
	}
	return error;
}

/* ---- the beginning ---- */

__attribute__((format(printf, 2, 3))) static void line_add(struct plan_work *work,
							   const char *format, ...)
{
	char text[VX_REASON_MAX];
	va_list args;

	va_start(args, format);
	vsnprintf(text, sizeof(text), format, args);
	va_end(args);
	PROTO_ADD(work->reply->line, work->reply->n_line, proto_string(text));
}

/* If no number of columns fits, the refusal is that of the smallest. */
static void goal_choose_columns(const struct plan_work *work, const Vx__Vol *vol)
{
	Vx__Geometry *goal = vol->relayout->to;
	struct plan_work quiet = *work;
	unsigned int copies = 0;
	uint64_t peak = 0;

	quiet.reply = PROTO_NEW(vx__reply, Vx__Reply);
	goal->columns = LAYOUT_COLUMNS_MAX;
	while (goal->columns > LAYOUT_COLUMNS_MIN &&
	       plan_relayout_rehearse(&quiet, vol, &peak, &copies) != 0) {
		goal->columns--;
	}
	proto_free(quiet.reply);
}

/* V160: nothing changes unless all steps can be planned. A copy begins at once. */
static int relayout_launch(struct plan_work *work, Vx__Vol *vol, bool has_freed_space)
{
	const unsigned int mirrors = volume_mirror_count(work->after, vol);
	char goal[GEOMETRY_TEXT_SIZE];
	unsigned int copies = 0;
	uint64_t peak = 0;
	int error = plan_relayout_rehearse(work, vol, &peak, &copies);

	if (error != 0) {
		return error;
	}
	if (copies > 0 && request_is(work->request, VERB_vxassist_convert)) {
		return plan_say(work, RELAYOUT_COPIES, vol->name);
	}
	if (copies > 0) {
		line_add(work,
			 "volume %s becomes %s: %u %s, and up to %llu MiB more space meanwhile",
			 vol->name, geometry_text(vol->relayout->to, mirrors, goal), copies,
			 copies == 1 ? "copy" : "copies, one after the other",
			 (unsigned long long)((peak + MIB_SECTORS - 1) / MIB_SECTORS));
	}
	return copies > 0 && !vol->layered && !has_freed_space && relayout_is_due(work->after, vol)
		       ? plan_relayout_advance(work, vol)
		       : 0;
}

static int volume_check(struct plan_work *work, const Vx__Vol *vol)
{
	if (!volume_is_started(vol)) {
		return plan_say(work, VOLUME_NOT_STARTED, vol->name);
	}
	return vol->layered ? 0 : plan_attach_possible(work, vol);
}

int plan_relayout_begin(struct plan_work *work)
{
	Vx__Geometry goal = VX__GEOMETRY__INIT;
	Vx__Vol *vol = NULL;
	int error = plan_find_whole(work, work->request->operand[0], &vol);

	error = error ?: volume_check(work, vol) ?: goal_read(work, vol, &goal);
	if (error != 0) {
		return error;
	}
	if (vol->relayout != NULL) {
		return plan_say(work, RELAYOUT_RUNS, vol->name, plan_group_name(work), vol->name);
	}
	if (request_is(work->request, VERB_vxassist_relayout) && work->request->n_attr == 0) {
		return plan_say(work, USAGE, "relayout: give layout=, ncol= or stripeunit=");
	}
	if (goal.columns == 0 && request_is(work->request, VERB_vxassist_convert)) {
		return plan_say(work, RELAYOUT_COPIES, vol->name);
	}
	if (volume_has_geometry(work->after, vol, &goal)) {
		line_add(work, "volume %s has that layout already", vol->name);
		return 0;
	}
	const Vx__Geometry present = volume_geometry(work->after, vol);

	vol->relayout = PROTO_NEW(vx__relayout, Vx__Relayout);
	vol->relayout->from = proto_clone(&present);
	vol->relayout->to = proto_clone(&goal);
	error = relayout_read_settings(work, vol->relayout);
	if (error == 0 && goal.columns == 0) {
		goal_choose_columns(work, vol);
	}
	return error ?: relayout_launch(work, vol, false);
}

/* ---- vxrelayout ---- */

static int relayout_find(struct plan_work *work, Vx__Vol **out_vol)
{
	int error = plan_find_whole(work, work->request->operand[0], out_vol);

	return error == 0 && (*out_vol)->relayout == NULL
		       ? plan_say(work, RELAYOUT_NONE, (*out_vol)->name)
		       : error;
}

/* Returns true, with a warning, if only a later step is blocked. The master takes the others. */
static bool relayout_meets_later_obstacle(struct plan_work *work, const Vx__Vol *vol)
{
	struct plan_work quiet = *work;
	unsigned int copies = 0;
	uint64_t peak = 0;

	quiet.reply = PROTO_NEW(vx__reply, Vx__Reply);

	const bool meets = plan_relayout_rehearse(&quiet, vol, &peak, &copies) != 0 && copies > 0;

	if (meets) {
		plan_warn(work, "a later step will have to wait: %s",
			  quiet.reply->message[0]->text);
	}
	proto_free(quiet.reply);
	return meets;
}

int plan_relayout_resume(struct plan_work *work)
{
	const bool reverses = request_is(work->request, VERB_vxrelayout_reverse);
	Vx__Vol *vol = NULL;
	int error = relayout_find(work, &vol);

	error = error ?: volume_check(work, vol) ?: relayout_read_settings(work, vol->relayout);
	if (error != 0) {
		return error;
	}
	Vx__Relayout *relayout = vol->relayout;
	const Vx__Plex *target = relayout_target(work->after, vol);

	relayout->is_stopped = false;
	relayout->failures = 0;
	proto_string_set(&relayout->obstacle, "");
	if (!reverses && target != NULL && plex_is_attaching(target)) {
		vol->sync_paused = false;
		return plan_pace(work, vol);
	}
	if (reverses) {
		Vx__Geometry *goal = relayout->from;

		relayout->from = relayout->to;
		relayout->to = goal;
	}
	const bool frees_space = target != NULL;

	plan_relayout_drop_target(work, vol);
	return relayout_meets_later_obstacle(work, vol) ? 0
							: relayout_launch(work, vol, frees_space);
}

int plan_relayout_cancel(struct plan_work *work)
{
	Vx__Vol *vol = NULL;
	int error = relayout_find(work, &vol);

	if (error == 0) {
		plan_relayout_drop_target(work, vol);
		relayout_end(vol);
	}
	return error;
}
