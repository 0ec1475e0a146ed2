// SPDX-License-Identifier: GPL-2.0-or-later
/* The listings of vxdisk in the forms that tools for VxVM parse. */
#include "vxconfigd/cmd/disk/print_disk_vxvm.h"

#include <inttypes.h>
#include <stdlib.h>

#include "base/limits.h"
#include "vxconfigd/cmd/disk/disk_hardware.h"
#include "vxconfigd/cmd/print/output.h"
#include "vxconfigd/cmd/print/print_policy.h"

/* A failed disk of an imported group has no device. */
static bool disk_is_imported(const Vx__DiskInfo *disk)
{
	return disk->imported || disk->device[0] == '\0';
}

static void list_row(struct table *table, const Vx__DiskInfo *disk,
		     const struct disk_list_form *form)
{
	bool imported = disk_is_imported(disk);

	table_cell(table, "%s", disk->device);
	table_cell(table, "%s%s", disk->type[0] != '\0' ? "auto:" : "", disk->type);
	table_cell(table, "%s", imported ? disk->disk : "");
	if (!imported && disk->group[0] != '\0') {
		table_cell(table, "(%s)", disk->group);
	} else {
		table_cell(table, "%s", imported ? disk->group : "");
	}
	table_cell(table, "%s%s%s", disk->status, disk->failing ? " failing" : "",
		   print_policy_words(disk->spare, disk->nohotuse, disk->reserve));
	if (form->native) {
		struct disk_hardware hardware;

		disk_hardware_read(disk, &hardware);
		table_cell(table, "%s", hardware.path[0].name);
		table_cell(table, "-");
	}
	table_end_row(table);
}

void print_disk_vxvm_list(const Vx__Reply *reply, const struct disk_choice *choice,
			  const struct disk_list_form *form, FILE *out)
{
	static const struct table_column column[] = { { 12, false }, { 15, false }, { 12, false },
						      { 12, false }, { 6, false },  { 16, false },
						      { 4, false } };
	struct table *table = table_new(column, VX_COUNT_OF(column));
	const Vx__DiskInfo **disk;
	size_t count = print_disk_sort(reply, choice, &disk);

	if (form->header) {
		table_words(table, form->native
					   ? "DEVICE TYPE DISK GROUP STATUS OS_NATIVE_NAME ATTR"
					   : "DEVICE TYPE DISK GROUP STATUS");
	}
	for (size_t i = 0; i < count; i++) {
		list_row(table, disk[i], form);
	}
	table_print(table, out);
	free(disk);
}

static void print_blocks(const Vx__Reply *reply, const struct disk_choice *choice,
			 void (*print)(const Vx__DiskInfo *disk, FILE *out), FILE *out)
{
	const Vx__DiskInfo **disk;
	size_t count = print_disk_sort(reply, choice, &disk);

	for (size_t i = 0; i < count && disk[i]->device[0] != '\0'; i++) {
		print(disk[i], out);
		fputc('\n', out);
	}
	free(disk);
}

static void summary_block(const Vx__DiskInfo *disk, FILE *out)
{
	print_line("Disk:   ", disk->device, out);
	fputs("type:   auto\n", out);
	fprintf(out, "flags:  %s%s%s\n", disk->status,
		(disk->host[0] != '\0' || disk->cluster[0] != '\0') && !disk->temporary
			? " autoimport"
			: "",
		disk->imported ? " imported" : "");
	print_line("diskid: ", disk->diskid, out);
	print_line("dgname: ", disk->group, out);
	print_line("dgid:   ", disk->dgid, out);
	if (disk->cluster[0] != '\0') {
		print_line("clusterid: ", disk->cluster, out);
	}
	print_line("hostid: ", disk->host, out);
	print_line("info:   format=", disk->type, out);
}

void print_disk_vxvm_summary(const Vx__Reply *reply, const struct disk_choice *choice, FILE *out)
{
	print_blocks(reply, choice, summary_block, out);
}

static void properties_block(const Vx__DiskInfo *disk, FILE *out)
{
	struct disk_hardware hardware;

	disk_hardware_read(disk, &hardware);
	print_line("DISK           : ", disk->device, out);
	print_line("DISKID         : ", disk->diskid, out);
	print_line("VID            : ", hardware.vendor, out);
	print_line("PID            : ", hardware.product, out);
	print_line("UDID           : ", disk->udid, out);
	fprintf(out, "LUN_SIZE       : %" PRIu64 "\n", disk->device_len);
	fprintf(out, "NUM_PATHS      : %zu\n", hardware.path_count);
	print_line("STATE          : ", disk->status, out);
}

void print_disk_vxvm_properties(const Vx__Reply *reply, const struct disk_choice *choice, FILE *out)
{
	print_blocks(reply, choice, properties_block, out);
}

void print_disk_vxvm_paths(const Vx__Reply *reply, const struct disk_choice *choice, bool header,
			   FILE *out)
{
	static const struct table_column column[] = {
		{ 27, false }, { 20, false }, { 12, false }, { 12, false }, { 5, false }
	};
	struct table *table = table_new(column, VX_COUNT_OF(column));
	const Vx__DiskInfo **disk;
	size_t count = print_disk_sort(reply, choice, &disk);
	struct disk_hardware hardware;

	if (header) {
		table_words(table, "SUBPATH DANAME DMNAME GROUP STATE");
	}
	for (size_t i = 0; i < count && disk[i]->device[0] != '\0'; i++) {
		disk_hardware_read(disk[i], &hardware);
		for (size_t k = 0; k < hardware.path_count; k++) {
			TABLE_ROW(table, hardware.path[k].name, disk[i]->device,
				  disk[i]->imported ? disk[i]->disk : "",
				  disk[i]->imported ? disk[i]->group : "",
				  hardware.path[k].enabled ? "ENABLED" : "DISABLED");
		}
	}
	table_print(table, out);
	free(disk);
}

void print_disk_vxvm_multipathing(const Vx__DiskInfo *disk, FILE *out)
{
	struct disk_hardware hardware;

	if (disk->device[0] == '\0') {
		return;
	}
	disk_hardware_read(disk, &hardware);
	fprintf(out, "Multipathing information:\nnumpaths:  %zu\n", hardware.path_count);
	for (size_t i = 0; i < hardware.path_count; i++) {
		print_text(hardware.path[i].name, out);
		fprintf(out, "\tstate=%s\n", hardware.path[i].enabled ? "enabled" : "disabled");
	}
}
