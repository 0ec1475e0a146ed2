// SPDX-License-Identifier: GPL-2.0-or-later
/* Finds the file systems that are mounted from volumes on this node, and lists them for vxstatus.
 */
#include "volio/front/block_mounts.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/device/sysfs.h"
#include "base/log.h"
#include "base/paths.h"
#include "base/proto.h"
#include "base/text.h"
#include "volio/front/block_device.h"

struct mount_search {
	struct worker_job job;
	struct block_front *front;
	struct gather *gather;
	Vx__IodReport *report;
	struct file_systems all;
};

static uint64_t sysfs_number(const char *dir, const char *name)
{
	char text[32];

	return sysfs_read(dir, name, text, sizeof(text)) ? strtoull(text, NULL, 10) : 0;
}

/* mount(8) sets up a loop device for the file of a volume. */
static void file_system_locate(struct file_system *fs)
{
	const size_t root = strlen(path_device_dir());
	char dir[PATH_MAX], backing[PATH_MAX];

	if (sysfs_block_dir(fs->device, dir) == 0) {
		fs->start_sectors = sysfs_number(dir, "start");
	}
	if (sysfs_block_dir(fs->whole_device, dir) != 0 ||
	    !sysfs_read(dir, "loop/backing_file", backing, sizeof(backing)) ||
	    strncmp(backing, path_device_dir(), root) != 0 || backing[root] != '/') {
		return;
	}

	const char *name = strchr(backing + root + 1, '/');

	text_escape(name != NULL ? name + 1 : "", fs->volume, sizeof(fs->volume));
	fs->start_sectors += sysfs_number(dir, "loop/offset") / VX_SECTOR;
}

static void search_on_mount(void *ctx, const struct mounts_entry *mount)
{
	struct file_systems *search = ctx;
	const dev_t device = users_mounted_device(mount);

	if (device == 0) {
		return;
	}
	for (size_t i = 0; i < search->count; i++) {
		if (search->found[i].device == device) {
			return;
		}
	}
	search->found = proto_grow(search->found, search->count, sizeof(*search->found));

	struct file_system *fs = &search->found[search->count++];

	*fs = (struct file_system){ .device = device,
				    .whole_device = users_whole_device(device),
				    .is_read_only = mount->is_read_only,
				    .is_here = mount->is_here };
	text_escape(mount->type, fs->type, sizeof(fs->type));
	text_escape(mount->point, fs->point, sizeof(fs->point));
	file_system_locate(fs);
}

void file_systems_find(struct file_systems *all)
{
	users_each_mount(search_on_mount, all);
}

bool file_system_is_on(const struct file_system *fs, dev_t device, const char *volume)
{
	return (device != 0 && device == fs->whole_device) || strcmp(fs->volume, volume) == 0;
}

static void search_run(struct worker_job *job)
{
	file_systems_find(&((struct mount_search *)job)->all);
}

static void report_volume(const struct mount_search *search, const struct volume *volume)
{
	const struct block_device *device = volume->device[FRONT_block];
	char name[BLOCK_NAME_MAX];

	snprintf(name, sizeof(name), "%s/%s", volume->conf->group, volume->conf->name);
	for (size_t i = 0; i < search->all.count; i++) {
		const struct file_system *fs = &search->all.found[i];

		if (!file_system_is_on(fs, device != NULL ? device->nodes.device : 0, name)) {
			continue;
		}

		Vx__VolumeMount *mount = PROTO_NEW(vx__volume_mount, Vx__VolumeMount);

		proto_string_set(&mount->dgid, volume->group->dgid);
		proto_string_set(&mount->type, fs->type);
		proto_string_set(&mount->point, fs->point);
		mount->vol_rid = volume->conf->rid;
		mount->read_only = fs->is_read_only;
		mount->start = fs->start_sectors;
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
	free(search->all.found);
	free(search);
}

void block_list_mounts(void *state, Vx__IodReport *report, struct gather *gather)
{
	struct mount_search *search = calloc(1, sizeof(*search));

	if (search == NULL) {
		log_bug("out of memory");
	}
	*search = (struct mount_search){ .job = { .run = search_run, .done = search_done },
					 .front = state,
					 .gather = gather,
					 .report = report };
	gather_add(gather);
	worker_submit(search->front->iod->worker, "", &search->job);
}
