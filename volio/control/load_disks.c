// SPDX-License-Identifier: GPL-2.0-or-later
/* The disks of an operation on a group: opened by workers, side by side. */
#include "volio/control/load.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "base/errors.h"
#include "base/log.h"
#include "base/proto.h"
#include "volio/control/disk_leases.h"
#include "volio/net/network.h"

struct load_disk {
	struct worker_job job;
	struct load *load;
	char diskid[64];
	const char *name, *path; /* of the request; path NULL: this node does not see it */
	const Vx__DiskPath *given; /* NULL: the request has no path */
	const char *udid;	 /* of the request; "": not checked */
	char other_udid[UDID_SIZE]; /* what was found at the path instead; "": nothing */
	struct iodisk *disk;
	uint64_t end_bytes;  /* where the public region ends */
	uint64_t size_bytes; /* of a disk that was open already, as the device reports it now */
	bool fresh; /* opened for this operation, not in the set yet */
	bool taken;
	bool no_holes; /* of the request */
	int error;
	char reason[VX_REASON_MAX];
};

static void load_disk_run(struct worker_job *job)
{
	struct load_disk *item = (struct load_disk *)job;

	item->error = iodisk_open(item->diskid, item->path, &item->disk, item->reason);
	if (item->error == 0 && !iodisk_has_udid(item->disk, item->udid)) {
		snprintf(item->other_udid, sizeof(item->other_udid), "%s",
			 item->disk->udid[0] != '\0' ? item->disk->udid : "unknown");
		iodisk_close(item->disk);
		item->disk = NULL;
	}
}

static void load_disk_open(struct load *load, struct load_disk *item);

static void load_disk_done(struct worker_job *job)
{
	struct load_disk *item = (struct load_disk *)job;

	if (job->error != 0) {
		item->error = job->error;
		snprintf(item->reason, sizeof(item->reason), "disk %s: %s", item->diskid,
			 vx_strerror(job->error));
	}
	item->fresh = item->disk != NULL;
	if (item->other_udid[0] != '\0') { /* V60 */
		log_err("dg=%s disk=%s: %s is the device %s, not %s, and is not used: "
			"run vxdisk scandisks",
			item->load->config->dg->name, item->name, item->path, item->other_udid,
			item->udid);
		item->path = NULL;
		load_disk_open(item->load, item);
	}
	gather_end(&item->load->part, item->error == 0 ? 0 : -VX_E_NODISK, item->reason);
}

static struct load_disk *load_disk_item(const struct load *load, const char *diskid)
{
	for (size_t i = 0; i < load->disks; i++) {
		if (strcmp(load->disk[i].diskid, diskid) == 0) {
			return &load->disk[i];
		}
	}
	return NULL;
}

static void load_disk_need(void *ctx, const Vx__Dm *dm)
{
	struct load *load = ctx;

	if (load->disks < load->config->n_dm && load_disk_item(load, dm->diskid) == NULL) {
		struct load_disk *item = &load->disk[load->disks++];

		item->load = load;
		snprintf(item->diskid, sizeof(item->diskid), "%s", dm->diskid);
		item->name = dm->name;
		item->udid = "";
		item->end_bytes = (dm->pub_offset + dm->pub_len) * VX_SECTOR;
	}
}

static void load_disk_measure(struct worker_job *job)
{
	struct load_disk *item = (struct load_disk *)job;

	item->size_bytes = iodisk_measure(item->disk);
}

static void load_disk_measured(struct worker_job *job)
{
	struct load_disk *item = (struct load_disk *)job;

	if (item->size_bytes > item->disk->size) {
		item->disk->size = item->size_bytes;
	}
	gather_end(&item->load->part, 0, "");
}

static void load_disk_take(struct load_disk *item)
{
	iodisk_get(item->disk);
	item->taken = true;
	if (item->no_holes) { /* D60 */
		item->disk->no_punch = true;
		item->disk->discard = IODISK_DISCARD_NEVER;
	}
	item->disk->gate = item->load->config->dg->shared ? NULL : disk_leases_gate(item->load->op.iod, item->diskid);
}

static void load_disk_open(struct load *load, struct load_disk *item)
{
	item->disk = iodisk_find(&load->op.iod->disks, item->diskid, item->path, item->udid);
	if (item->disk != NULL) { /* its volumes may go while others are opened */
		load_disk_take(item);
		if (item->disk->size < item->end_bytes) { /* the disk has been resized since it was opened */
			gather_add(&load->part);
			item->job.run = load_disk_measure;
			item->job.done = load_disk_measured;
			worker_submit(load->op.iod->worker, item->disk->path, &item->job);
		}
		return;
	}
	if (item->path == NULL) { /* V48 */
		if (iodisk_open(item->diskid, NULL, &item->disk, item->reason) != 0) {
			log_bug("out of memory");
		}
		item->fresh = true;
		log_warning("dg=%s disk=%s is not seen on this node: its I/O fails here until it is",
			    load->config->dg->name, item->name);
		return;
	}
	if (item->given != NULL && load->config->dg->shared) { /* Only the cluster's rules protect a remote disk. */
		item->disk = network_open(load->op.iod->network, item->given);
		item->fresh = item->disk != NULL;
	}
	if (item->fresh) {
		return;
	}
	gather_add(&load->part);
	item->job.run = load_disk_run;
	item->job.done = load_disk_done;
	worker_submit(load->op.iod->worker, item->path, &item->job);
}

void load_open_disks(struct load *load)
{
	const Vx__Config *config = load->config;

	volconf_index_make(config, &load->index);
	load->index.site = load->group != NULL ? load->group->site : NULL;
	load->disk = record_alloc(config->n_dm + 1, sizeof(*load->disk));
	for (size_t i = 0; i < config->n_vol; i++) {
		volconf_need_disks(&load->index, config->vol[i], load_disk_need, load);
	}
	for (size_t i = 0; i < load->disks; i++) {
		for (size_t j = 0; j < load->paths; j++) {
			if (strcmp(load->path[j]->diskid, load->disk[i].diskid) == 0) {
				load->disk[i].given = load->path[j];
				load->disk[i].path = load->path[j]->path;
				load->disk[i].udid = load->path[j]->udid;
				load->disk[i].no_holes = load->path[j]->no_holes;
			}
		}
		load_disk_open(load, &load->disk[i]);
	}
}

int load_take_disks(struct load *load)
{
	int rc = 0;

	for (size_t i = 0; i < load->disks; i++) {
		struct load_disk *item = &load->disk[i];

		if (item->fresh) {
			struct iodisk *other =
				iodisk_find(&load->op.iod->disks, item->diskid, item->path, item->udid);

			item->fresh = false;
			if (other != NULL) { /* another group's operation was quicker */
				iodisk_close(item->disk);
				item->disk = other;
			} else if (rc != 0 || (rc = iodisk_add(&load->op.iod->disks, item->disk)) != 0) {
				iodisk_close(item->disk);
				item->disk = NULL;
			}
		}
		if (item->disk != NULL && !item->taken) {
			load_disk_take(item);
		}
	}
	return rc;
}

struct iodisk *load_disk(const struct load *load, const char *diskid)
{
	const struct load_disk *item = load_disk_item(load, diskid);

	return item != NULL ? item->disk : NULL;
}

void load_close_disks(struct load *load)
{
	for (size_t i = 0; i < load->disks; i++) {
		if (load->disk[i].taken) {
			iodisk_put(&load->op.iod->disks, load->disk[i].disk);
		} else if (load->disk[i].fresh) {
			iodisk_close(load->disk[i].disk);
		}
	}
	volconf_index_free(&load->index);
	free(load->disk);
	load->disk = NULL;
	load->disks = 0;
}
