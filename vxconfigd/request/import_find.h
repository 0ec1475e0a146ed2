/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds the disk group that vxdg import means, among the labels of the last scan (D30, D26). */
#ifndef VX_VXCONFIGD_IMPORT_FIND_H
#define VX_VXCONFIGD_IMPORT_FIND_H

#include "vxconfigd/request/request_queue.h"

struct import_target {
	char dgid[DISK_ID_SIZE];
	bool by_name;	/* the request gives no id, and no new name */
	bool ours;	/* a label says that this cluster owns the group */
	bool is_locked; /* a label names some owner */
	/* -o useclonedev=on: the clones to promote first. The next scan voids the pointers. */
	const struct disk *copy[VX_DISKS_MAX];
	size_t copy_count;
};

/* Returns the new name of -n, or NULL. */
const char *import_new_name(const Vx__Request *request);

/* Checks the words of -o and the new name. Returns 0, or the error of the message that it adds. */
[[nodiscard]] int import_check_options(struct request *req);
/* Returns the imported group that is in the way of the request, or that it retries; or NULL. */
struct group *import_group(struct configd *configd, const Vx__Request *request);

/* Finds the group by its disks or their clones. Returns 0, or the error of the message it adds. */
[[nodiscard]] int import_find(struct request *req, bool clones, struct import_target *out_target);
/* Refuses the import of a group that this node has imported, and returns the error. */
[[nodiscard]] int import_refuse_imported(struct request *req, const struct group *group);

#endif
