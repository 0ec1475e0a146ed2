// SPDX-License-Identifier: GPL-2.0-or-later
/* The plan of vxdisk resize (D33). */
#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <sys/param.h>

#include "base/proto.h"
#include "base/size.h"
#include "vxconfigd/format/disk_label.h"
#include "vxconfigd/plan/disk/plan_disk.h"

/*
 * Without length=, the size is the larger of what the master and the administrator's node report.
 * A node that still has the old size then refuses the change, and so is named.
 */
static int resize_length(struct plan_work *work, const Vx__DiskInfo *disk, uint64_t *out_len)
{
	const Vx__Request *request = work->request;
	const char *text = work->attrs.length.text;

	if (text == NULL) {
		*out_len = MAX(disk->device_len,
			       request->n_disk > 0 ? request->disk[0]->device_len : 0);
		return 0;
	}

	int error = record_size_parse(text, out_len);

	if (error == -ERANGE) {
		return plan_say(work, SIZE_RANGE, text);
	}
	return error != 0 ? plan_say(work, SIZE_INVALID, text) : 0;
}

static int resize_to(struct plan_work *work, Vx__Dm *dm, uint64_t len)
{
	const Vx__Sd *last = plan_disk_last_subdisk(work->after, dm);
	struct disk_label geometry = { 0 };
	char text[VX_REASON_MAX];

	if (last != NULL && len < dm->pub_offset + last->disk_offset + last->len) {
		return plan_say(
			work, DISK_CUT, dm->name,
			size_format_exact(dm->pub_offset + last->disk_offset + last->len).text,
			last->name);
	}
	if (disk_label_geometry(len, dm->priv_len, &geometry, text) != 0) {
		return plan_say(work, DISK_NOT_RESIZED, dm->name, text);
	}
	if (geometry.pub_offset != dm->pub_offset) {
		return plan_say(work, DISK_NOT_RESIZED, dm->name,
				"another release of vxha chose the start of its public region");
	}
	if (geometry.pub_len == dm->pub_len) {
		snprintf(text, sizeof(text),
			 "disk %s has %" PRIu64 " sectors already; if the LUN has grown, let the "
			 "kernel of each node read its size again",
			 dm->name, len);
		PROTO_ADD(work->reply->line, work->reply->n_line, proto_string(text));
	}
	dm->pub_len = geometry.pub_len;
	return 0;
}

int plan_disk_resize(struct plan_work *work)
{
	const char *name = work->request->operand[0];
	Vx__Dm *dm = NULL;
	uint64_t len = 0;
	int error = plan_find_disk(work, name, &dm);

	if (error != 0) {
		return error;
	}
	if (dm->removed) {
		return plan_say(work, DISK_REMOVED, name, plan_group_name(work), name);
	}

	const Vx__DiskInfo *disk = plan_disk_by_id(work, dm->diskid);

	if (disk == NULL) {
		return plan_say(work, DISK_UNREACHABLE, plan_group_name(work), work->env->node,
				name, dm->diskid, "it was not resized");
	}
	error = resize_length(work, disk, &len);
	error = error == 0 ? resize_to(work, dm, len) : error;
	plan_add_need_disk(work->plan, dm->diskid);
	plan_add_label(work->plan, dm->diskid);
	/* A resize that was interrupted may have left a label that the record does not match. */
	work->plan->flush = disk->pub_len != dm->pub_len;
	return error;
}
