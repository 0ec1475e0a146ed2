// SPDX-License-Identifier: GPL-2.0-or-later
/* Which disks are thin LUNs, and vxdisk -o thin list. */
#include "vxconfigd/cmd/disk/thin.h"

#include <inttypes.h>
#include <limits.h>
#include <stdlib.h>
#include <sys/stat.h>

#include "base/device/sysfs.h"
#include "base/limits.h"
#include "vxconfigd/cmd/print/output.h"

#define MIB_SHIFT 20

struct thin_disk {
	enum thin_kind kind;
	bool knows_allocated; /* No standard command reports that cheaply for a LUN. */
	uint64_t allocated_bytes;
};

static struct thin_disk thin_probe(const Vx__DiskInfo *disk)
{
	struct stat status;
	char dir[PATH_MAX];

	if (disk->device[0] == '\0' ||
	    stat(disk->target[0] != '\0' ? disk->target : disk->path, &status) != 0) {
		return (struct thin_disk){ .kind = THIN_NO };
	}
	if (S_ISREG(status.st_mode)) {
		return (struct thin_disk){ disk->no_holes ? THIN_ONLY : THIN_RECLAIMABLE, true,
					   (uint64_t)status.st_blocks * VX_SECTOR };
	}
	if (sysfs_block_dir(status.st_rdev, dir) != 0 || !sysfs_takes_discards(dir)) {
		return (struct thin_disk){ .kind = THIN_NO };
	}
	return (struct thin_disk){ .kind = sysfs_punches_holes(dir) && !disk->no_holes
						   ? THIN_RECLAIMABLE
						   : THIN_ONLY };
}

enum thin_kind thin_kind_of(const Vx__DiskInfo *disk)
{
	return thin_probe(disk).kind;
}

static const char *thin_word(enum thin_kind kind)
{
	return kind == THIN_RECLAIMABLE ? "thinrclm" : "thin";
}

static void thin_add_row(struct table *table, const Vx__DiskInfo *disk, struct thin_disk thin)
{
	table_cell(table, "%s", disk->device);
	table_cell(table, "%" PRIu64, disk->device_len * VX_SECTOR >> MIB_SHIFT);
	if (thin.knows_allocated) {
		table_cell(table, "%" PRIu64, thin.allocated_bytes >> MIB_SHIFT);
	} else {
		table_cell(table, "N/A");
	}
	table_cell(table, "%s", disk->group);
	table_cell(table, "%s", thin_word(thin.kind));
	table_end_row(table);
}

static void thin_add_json(struct json_object *list, const Vx__DiskInfo *disk, struct thin_disk thin)
{
	struct json_object *entry = json_entry(list);

	json_add_text(entry, "device", disk->device);
	json_add_text(entry, "group", disk->group);
	json_add_text(entry, "type", thin_word(thin.kind));
	json_add_number(entry, "size_bytes", disk->device_len * VX_SECTOR);
	if (thin.knows_allocated) {
		json_add_number(entry, "allocated_bytes", thin.allocated_bytes);
	}
}

void print_thin_list(const Vx__Reply *reply, const struct disk_choice *choice, bool is_json,
		     bool header, FILE *out)
{
	static const struct table_column column[] = {
		{ 12, false }, { 10, false }, { 15, false }, { 12, false }, { 4, false }
	};
	const struct output output =
		output_begin(is_json, "disks", column, VX_COUNT_OF(column),
			     header ? "DEVICE SIZE(mb) PHYS_ALLOC(mb) GROUP TYPE" : NULL);
	const Vx__DiskInfo **disk;
	size_t count = print_disk_sort(reply, choice, &disk);

	for (size_t i = 0; i < count; i++) {
		struct thin_disk thin = thin_probe(disk[i]);

		if (thin.kind != THIN_NO && is_json) {
			thin_add_json(output.list, disk[i], thin);
		} else if (thin.kind != THIN_NO) {
			thin_add_row(output.table, disk[i], thin);
		}
	}
	output_end(&output, out);
	free((void *)disk);
}
