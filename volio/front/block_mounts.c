// SPDX-License-Identifier: GPL-2.0-or-later
/* Lists the file systems that are mounted from volumes on this node, for vxstatus. */
#include <limits.h>
#include <stdlib.h>

#include "base/proto.h"
#include "base/text.h"
#include "volio/front/block_device.h"
#include "volio/front/device/device_paths.h"

struct mount_search {
	struct worker_job job;
	struct block_front *front;
	struct gather *gather;
	Vx__IodReport *report;
	struct users users;
};

static void search_run(struct worker_job *job)
{
	users_scan(&((struct mount_search *)job)->users, USERS_MOUNTS);
}

/* A file system may have many mounts. */
static bool row_is_first(const struct users *users, const struct user_row *row)
{
	const struct user_row *first = users->row;

	while (first->mounted != row->mounted) {
		first++;
	}
	return first == row;
}

static void report_volume(const struct mount_search *search, const struct volume *volume)
{
	const struct block_device *device = volume->device[FRONT_block];
	char file[PATH_MAX], point[USERS_WHO_MAX];

	device_path(DEVICE_PATH_FILE, volume->conf->group, volume->conf->name, file, sizeof(file));
	for (size_t i = 0; i < search->users.count; i++) {
		const struct user_row *row = &search->users.row[i];

		if (!users_is_mount_of(row, device != NULL ? device->nodes.device : 0, file) ||
		    !row_is_first(&search->users, row)) {
			continue;
		}

		Vx__VolumeMount *mount = PROTO_NEW(vx__volume_mount, Vx__VolumeMount);

		text_escape(row->point, point, sizeof(point));
		proto_string_set(&mount->dgid, volume->group->dgid);
		proto_string_set(&mount->type, row->type);
		proto_string_set(&mount->point, point);
		mount->vol_rid = volume->conf->rid;
		mount->read_only = row->is_read_only;
		mount->start = row->start_sectors;
		PROTO_ADD(search->report->mount, search->report->n_mount, mount);
	}
}

static void search_done(struct worker_job *job)
{
	struct mount_search *search = (struct mount_search *)job;
	const struct iod_group *group = NULL;
	const struct volume *volume = NULL;

	LIST_FOREACH(group, &search->front->iod->groups, link)
	{
		LIST_FOREACH(volume, &group->volumes, link)
		{
			report_volume(search, volume);
		}
	}
	gather_end(search->gather, job->error, "too many jobs wait");
	users_free(&search->users);
	free(search);
}

void block_list_mounts(void *state, Vx__IodReport *report, struct gather *gather)
{
	struct mount_search *search = record_alloc(1, sizeof(*search));

	*search = (struct mount_search){ .job = { .run = search_run, .done = search_done },
					 .front = state,
					 .gather = gather,
					 .report = report };
	gather_add(gather);
	worker_submit(search->front->iod->worker, "", &search->job);
}
