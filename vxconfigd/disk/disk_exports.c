// SPDX-License-Identifier: GPL-2.0-or-later
/* The disks that this node exports, and those that the other nodes do. */
#include "vxconfigd/disk/disk_exports.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "base/errors.h"
#include "base/format/remote_path.h"
#include "base/model/peers.h"
#include "base/mutant.h"
#include "base/proto.h"
#include "vxconfigd/disk/disk_exclude.h"
#include "vxconfigd/disk/disk_history.h"
#include "vxconfigd/disk/disk_set.h"
#include "vxconfigd/format/heartbeat.h"

void disk_set_peers(struct disk_set *set, const Vx__Peers *peers)
{
	proto_free(set->peers);
	set->peers = peers != NULL ? proto_clone(peers) : NULL;
}

const char *disk_exporter(const struct disk_set *set, const char *diskid)
{
	for (size_t i = 0; set->peers != NULL && i < set->peers->n_peer; i++) {
		const Vx__Export *export = export_find(set->peers->peer[i]->exports, diskid);

		if (export != NULL && !export->is_shared) {
			return set->peers->peer[i]->name;
		}
	}
	return "";
}

bool disk_set_is_announced(const struct disk_set *set)
{
	for (size_t i = 0; set->peers != NULL && i < set->peers->n_peer; i++) {
		const Vx__Peer *peer = set->peers->peer[i];

		if (peer->nodeid == set->peers->self) {
			return peer->exports != NULL && peer->exports->n_disk > 0;
		}
	}
	return false;
}

bool disk_set_has_exports(const struct disk_set *set)
{
	return set->memory != NULL && memory_exported_at(set->memory, 0) != NULL;
}

/* V194: a write that hangs may still land, and a reservation conflict means that the node is
 * fenced. */
static bool disk_needs_shipping(struct disk *const *list, size_t count, const char *diskid)
{
	for (size_t i = 0; i < count; i++) {
		const struct disk *disk = list[i];

		if (disk != NULL && !path_is_remote(disk->path) &&
		    (strcmp(disk->read_label.diskid, diskid) == 0 || disk->error == -EBADE ||
		     (disk->error == -ETIMEDOUT && strcmp(disk->hung_id, diskid) == 0 &&
		      !LIFE_MUTANT(V194_HUNG)))) {
			return false;
		}
	}
	return true;
}

char **disk_remote_paths(const struct disk_set *set, size_t *out_count)
{
	char **paths = NULL;
	size_t count = 0;

	for (size_t i = 0; set->peers != NULL && i < set->peers->n_peer; i++) {
		const Vx__Peer *peer = set->peers->peer[i];

		for (size_t k = 0; peer->exports != NULL && k < peer->exports->n_disk; k++) {
			const Vx__Export *export = peer->exports->disk[k];
			char path[REMOTE_PATH_SIZE];

			if (export_is_for_self(set->peers, peer, export) &&
			    (!export->is_shared ||
			     disk_needs_shipping(set->disk, set->count, export->diskid))) {
				remote_path_format(peer->name, export->device, export->diskid,
						   path);
				PROTO_ADD(paths, count, proto_string(path));
			}
		}
	}
	*out_count = count;
	return paths;
}

static bool path_is_shipped(const struct disk_set *set, const char *path)
{
	struct remote_path remote;

	return remote_path_parse(path, &remote) &&
	       strcmp(disk_exporter(set, remote.diskid), remote.node) != 0;
}

/* The way that is in use stays, so that vxiod need not load the group again. */
static bool way_is_best(const struct disk_set *set, size_t index)
{
	const struct disk *disk = set->found[index];
	const struct disk *before = disk_set_find(set, disk->label.diskid);
	const bool is_in_use = before != NULL && strcmp(before->path, disk->path) == 0;

	for (size_t i = 0; i < set->found_count && !is_in_use; i++) {
		const struct disk *other = set->found[i];

		if (i != index && other != NULL &&
		    strcmp(other->label.diskid, disk->label.diskid) == 0 && other->error == 0 &&
		    (i < index || (before != NULL && strcmp(before->path, other->path) == 0))) {
			return false;
		}
	}
	return true;
}

bool disk_scan_keeps(const struct disk_set *set, size_t index)
{
	struct disk *disk = set->found[index];

	disk->is_shipped = path_is_shipped(set, disk->path);
	return !disk->is_shipped ||
	       (disk->error == 0 &&
		disk_needs_shipping(set->found, set->found_count, disk->label.diskid) &&
		way_is_best(set, index));
}

void disk_set_exported(struct disk_set *set, const char *diskid, bool is_exported,
		       void (*done)(void *ctx, int error), void *ctx)
{
	memory_exported_put(set->memory, diskid, is_exported, done, ctx);
}

static Vx__Export *export_of(const struct disk *disk)
{
	Vx__Export *export = PROTO_NEW(vx__export, Vx__Export);
	char device[REMOTE_DEVICE_SIZE];
	const char *slash = strrchr(disk->device, '/');

	snprintf(device, sizeof(device), "%s", slash != NULL ? slash + 1 : disk->device);
	proto_string_set(&export->diskid, disk->read_label.diskid);
	proto_string_set(&export->device, device);
	proto_string_set(&export->path, disk->target ?: disk->path);
	proto_string_set(&export->udid, disk->udid);
	export->len = disk->len;
	export->pub_offset = disk->read_label.pub_offset;
	export->heartbeat_offset = (uint64_t)HEARTBEAT_BLOCK * VX_BLOCK / VX_SECTOR;
	export->heartbeat_len = (uint64_t)HEARTBEAT_BLOCKS * VX_BLOCK / VX_SECTOR;
	export->sector_bytes = disk->sector_bytes;
	return export;
}

/* Returns true if the device has become another disk, or was taken out of use. */
static bool export_is_over(const struct disk_set *set, const Vx__Export *export)
{
	for (size_t i = 0; i < set->count; i++) {
		const struct disk *disk = set->disk[i];

		const char *slash = strrchr(disk->device, '/');
		const bool has_its_name =
			!path_is_remote(disk->path) && !LIFE_MUTANT(R36_NAME) &&
			strcmp(slash != NULL ? slash + 1 : disk->device, export->device) == 0;

		if ((strcmp(disk->udid, export->udid) == 0 || has_its_name) &&
		    (disk->error == 0 || disk->error == -VX_E_NOTFOUND ||
		     disk->error == -VX_E_COPY || disk->error == DISK_ERROR_OFFLINE)) {
			return strcmp(disk->read_label.diskid, export->diskid) != 0;
		}
	}
	return false;
}

/* A disk of another history is served too, because each node judges that by itself (D39). */
static const struct disk *own_disk(const struct disk_set *set, const char *diskid)
{
	for (size_t i = 0; i < set->count; i++) {
		const struct disk *disk = set->disk[i];

		if (!disk->duplicate && !path_is_remote(disk->path) &&
		    (disk->error == 0 || disk_is_of_other_history(disk)) &&
		    strcmp(disk->read_label.diskid, diskid) == 0) {
			return disk;
		}
	}
	return NULL;
}

bool disk_lacks_export(const struct disk_set *set, const char *diskid)
{
	for (size_t i = 0; set->memory != NULL && memory_exported_at(set->memory, i) != NULL; i++) {
		if (strcmp(memory_exported_at(set->memory, i), diskid) == 0) {
			return false;
		}
	}
	return set->memory != NULL && own_disk(set, diskid) != NULL &&
	       disk_exporter(set, diskid)[0] == '\0';
}

void disk_offer(const struct disk_set *set, const char *diskid, Vx__Exports *exports)
{
	const struct disk *disk = own_disk(set, diskid);

	if (disk != NULL && disk->error == 0 && exports->n_disk < VX_EXPORTS_MAX &&
	    export_find(exports, diskid) == NULL) {
		PROTO_ADD(exports->disk, exports->n_disk, export_of(disk));
		exports->disk[exports->n_disk - 1]->is_shared = true;
	}
}

Vx__Exports *disk_own_exports(const struct disk_set *set, const Vx__Exports *before)
{
	Vx__Exports *exports = PROTO_NEW(vx__exports, Vx__Exports);

	for (size_t i = 0; set->memory != NULL && memory_exported_at(set->memory, i) != NULL; i++) {
		const char *diskid = memory_exported_at(set->memory, i);
		const struct disk *disk = own_disk(set, diskid);
		const Vx__Export *known = export_find(before, diskid);

		if (disk != NULL) {
			PROTO_ADD(exports->disk, exports->n_disk, export_of(disk));
		} else if (known != NULL && !export_is_over(set, known)) {
			PROTO_ADD(exports->disk, exports->n_disk, proto_clone(known));
		}
	}
	return exports;
}
