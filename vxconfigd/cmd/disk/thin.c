// SPDX-License-Identifier: GPL-2.0-or-later
/* Which disks are thin LUNs, and vxdisk -o thin list. */
#include "vxconfigd/cmd/disk/thin.h"

#include <inttypes.h>
#include <limits.h>
#include <stdlib.h>
#include <sys/stat.h>

#include "base/limits.h"
#include "base/device/sysfs.h"
#include "vxconfigd/cmd/print/json.h"
#include "vxconfigd/cmd/print/print_table.h"

#define MIB_SHIFT 20

struct thin_disk {
	enum thin_kind kind;
	bool knows_allocated; /* No standard command tells that of a LUN cheaply. */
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

void print_thin_list(const Vx__Reply *reply, const struct disk_choice *choice, bool header,
		     FILE *out)
{
	static const struct table_column column[] = {
		{ 12, false }, { 10, false }, { 15, false }, { 12, false }, { 4, false }
	};
	struct table *table = table_new(column, VX_COUNT_OF(column));
	const Vx__DiskInfo **disk;
	size_t count = print_disk_sort(reply, choice, &disk);

	if (header) {
		table_words(table, "DEVICE SIZE(mb) PHYS_ALLOC(mb) GROUP TYPE");
	}
	for (size_t i = 0; i < count; i++) {
		struct thin_disk thin = thin_probe(disk[i]);

		if (thin.kind == THIN_NO) {
			continue;
		}
		table_cell(table, "%s", disk[i]->device);
		table_cell(table, "%" PRIu64, disk[i]->device_len * VX_SECTOR >> MIB_SHIFT);
		if (thin.knows_allocated) {
			table_cell(table, "%" PRIu64, thin.allocated_bytes >> MIB_SHIFT);
		} else {
			table_cell(table, "N/A");
		}
		table_cell(table, "%s", disk[i]->group);
		table_cell(table, "%s", thin_word(thin.kind));
		table_end_row(table);
	}
	table_print(table, out);
	free((void *)disk);
}

void print_thin_json(const Vx__Reply *reply, const struct disk_choice *choice, FILE *out)
{
	struct json_object *root = json_object_new_object(), *list = json_list(root, "disks");
	const Vx__DiskInfo **disk;
	size_t count = print_disk_sort(reply, choice, &disk);

	for (size_t i = 0; i < count; i++) {
		struct thin_disk thin = thin_probe(disk[i]);

		if (thin.kind == THIN_NO) {
			continue;
		}

		struct json_object *entry = json_entry(list);

		json_add_text(entry, "device", disk[i]->device);
		json_add_text(entry, "group", disk[i]->group);
		json_add_text(entry, "type", thin_word(thin.kind));
		json_add_number(entry, "size_bytes", disk[i]->device_len * VX_SECTOR);
		if (thin.knows_allocated) {
			json_add_number(entry, "allocated_bytes", thin.allocated_bytes);
		}
	}
	json_print(root, out);
	free((void *)disk);
}
