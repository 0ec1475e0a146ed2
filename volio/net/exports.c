// SPDX-License-Identifier: GPL-2.0-or-later
/* Keeps the disks open that this node exports. */
#include <stdlib.h>
#include <string.h>

#include "base/errors.h"
#include "base/proto.h"
#include "base/timeouts.h"
#include "volio/net/context.h"

struct export {
	struct worker_job job;
	LIST_ENTRY(export) link;
	struct network
		*network; /* NULL: the export was withdrawn while its disk was being opened */
	Vx__Export *spec;
	struct iodisk *disk;   /* NULL: it could not be opened */
	struct gather *gather; /* not NULL: a worker is opening the disk */
	int error;
	char reason[VX_REASON_MAX];
};

/* R33: no quarantine keeps other nodes from a shared disk, so every write to it counts. */
static struct session_layout export_layout(const Vx__Export *spec)
{
	if (spec->is_shared) {
		return (struct session_layout){ .size = spec->len * VX_SECTOR,
						.private_end = UINT64_MAX };
	}
	return (struct session_layout){ spec->len * VX_SECTOR, spec->pub_offset * VX_SECTOR,
					spec->heartbeat_offset * VX_SECTOR,
					(spec->heartbeat_offset + spec->heartbeat_len) *
						VX_SECTOR };
}

struct iodisk *exports_find(const struct network *network, const char *diskid,
			    struct session_layout *out_layout)
{
	for (const struct export *export = LIST_FIRST(&network->exports); export != NULL;
	     export = LIST_NEXT(export, link)) {
		/* V194: nobody fences a node that has left, so nothing may be in flight by then. */
		if (export->gather == NULL && strcmp(export->spec->diskid, diskid) == 0 &&
		    (!export->spec->is_shared || network->env.is_member(network->env.ctx))) {
			*out_layout = export_layout(export->spec);
			return export->disk;
		}
	}
	return NULL;
}

static bool disk_is_inside_host(const struct network *network, const struct iodisk *disk)
{
	const struct export *export = LIST_FIRST(&network->exports);

	while (export != NULL && (export->gather != NULL || export->disk != disk)) {
		export = LIST_NEXT(export, link);
	}
	return export != NULL && !export->spec->is_shared;
}

bool network_own_disk_hangs(const struct network *network)
{
	bool hangs = false;

	for (const struct iodisk *disk = LIST_FIRST(&network->env.disks->list); disk != NULL;
	     disk = LIST_NEXT(disk, link)) {
		if (disk->remote == NULL &&
		    disk_clock_silence_ms(&disk->clock, clock_ms()) >= VX_DISK_PROBE_MS) {
			if (!disk_is_inside_host(network, disk)) {
				return false;
			}
			hangs = true;
		}
	}
	return hangs;
}

static void export_free(struct export *export)
{
	proto_free(export->spec);
	free(export);
}

static void export_run_open(struct worker_job *job)
{
	struct export *export = (struct export *)job;

	export->error = iodisk_open(export->spec->diskid, export->spec->path, &export->disk,
				    export->reason);
}

/* V29: the disk is in the node's set before the first transfer, like that of a volume. */
static int export_take_disk(struct export *export)
{
	const Vx__Export *spec = export->spec;
	struct iodisk_set *disks = export->network->env.disks;
	struct iodisk *known = iodisk_find(disks, spec->diskid, spec->path, spec->udid);

	if (known != NULL) {
		iodisk_close(export->disk);
		export->disk = known;
	} else if (!iodisk_has_udid(export->disk, spec->udid) ||
		   iodisk_add(disks, export->disk) != 0) {
		snprintf(export->reason, sizeof(export->reason),
			 "%.300s is another device now, or cannot be locked", spec->path);
		return -VX_E_NODISK;
	}
	iodisk_get(export->disk);
	return 0;
}

static void export_on_opened(struct worker_job *job)
{
	struct export *export = (struct export *)job;
	struct gather *gather = export->gather;
	int error = job->error ?: export->error;

	export->gather = NULL;
	if (error == 0) {
		error = export->network != NULL ? export_take_disk(export) : -ECANCELED;
	}
	if (error != 0 && export->disk != NULL) {
		iodisk_close(export->disk);
		export->disk = NULL;
	}
	gather_end(gather, error, export->reason);
	if (export->network == NULL) {
		export_free(export);
	}
}

static void export_add(struct network *network, const Vx__Export *spec, struct gather *gather)
{
	struct export *export = record_alloc(1, sizeof(*export));

	export->job = (struct worker_job){ .run = export_run_open, .done = export_on_opened };
	export->network = network;
	export->spec = proto_clone(spec);
	export->gather = gather;
	LIST_INSERT_HEAD(&network->exports, export, link);
	gather_add(gather);
	worker_submit(network->env.worker, spec->path, &export->job);
}

static void export_remove(struct export *export)
{
	LIST_REMOVE(export, link);
	if (export->gather != NULL) {
		export->network = NULL;
		return;
	}
	if (export->disk != NULL) {
		iodisk_put(export->network->env.disks, export->disk);
	}
	export_free(export);
}

static bool exports_list(const Vx__Exports *exports, const Vx__Export *spec)
{
	for (size_t i = 0; i < exports->n_disk; i++) {
		if (proto_equal(exports->disk[i], spec)) {
			return true;
		}
	}
	return false;
}

static bool export_exists(const struct network *network, const Vx__Export *spec)
{
	const struct export *export = LIST_FIRST(&network->exports);

	while (export != NULL && !proto_equal(export->spec, spec)) {
		export = LIST_NEXT(export, link);
	}
	return export != NULL;
}

void network_set_exports(struct network *network, const Vx__Exports *exports, struct gather *gather)
{
	for (struct export *export = LIST_FIRST(&network->exports), *next = NULL; export != NULL;
	     export = next) {
		next = LIST_NEXT(export, link);
		if (!exports_list(exports, export->spec) ||
		    (export->gather == NULL && export->disk == NULL)) {
			export_remove(export);
		}
	}
	for (size_t i = 0; i < exports->n_disk; i++) {
		if (!export_exists(network, exports->disk[i])) {
			export_add(network, exports->disk[i], gather);
		}
	}
	server_update(network);
}

void exports_free(struct network *network)
{
	for (struct export *export = LIST_FIRST(&network->exports), *next = NULL; export != NULL;
	     export = next) {
		next = LIST_NEXT(export, link);
		export_remove(export);
	}
}
