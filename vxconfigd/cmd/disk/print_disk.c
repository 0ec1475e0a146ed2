// SPDX-License-Identifier: GPL-2.0-or-later
/* Disks of this node as vxdisk shows them. */
#include "vxconfigd/cmd/disk/print_disk.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "base/limits.h"
#include "base/proto.h"
#include "vxconfigd/cmd/print/json.h"
#include "vxconfigd/cmd/disk/print_disk_vxvm.h"
#include "vxconfigd/cmd/print/print_policy.h"
#include "vxconfigd/cmd/disk/print_reservation.h"
#include "vxconfigd/cmd/print/print_table.h"

/* Failed ones, which have no device, come last. */
static int print_disk_compare(const void *left, const void *right)
{
	const Vx__DiskInfo *const *a = left, *const *b = right;
	int order = ((*a)->device[0] == '\0') - ((*b)->device[0] == '\0');

	order = order != 0 ? order : strcmp((*a)->device, (*b)->device);
	return order != 0 ? order : strcmp((*a)->disk, (*b)->disk);
}

static bool print_disk_is_named(const Vx__DiskInfo *disk, const char *name)
{
	return strcmp(disk->device, name) == 0 || strcmp(disk->path, name) == 0 ||
	       strcmp(disk->disk, name) == 0;
}

bool print_disk_is_chosen(const struct disk_choice *choice, const Vx__DiskInfo *disk)
{
	if (choice->group[0] != '\0' && strcmp(disk->group, choice->group) != 0) {
		return false;
	}
	for (size_t i = 0; i < choice->name_count; i++) {
		if (print_disk_is_named(disk, choice->name[i])) {
			return true;
		}
	}
	return choice->name_count == 0;
}

size_t print_disk_sort(const Vx__Reply *reply, const struct disk_choice *choice,
			      const Vx__DiskInfo ***out_disk)
{
	const Vx__DiskInfo **sorted = record_alloc(reply->n_disk, sizeof(*sorted));
	size_t count = 0;

	for (size_t i = 0; i < reply->n_disk; i++) {
		if (print_disk_is_chosen(choice, reply->disk[i])) {
			sorted[count++] = reply->disk[i];
		}
	}
	qsort(sorted, count, sizeof(*sorted), print_disk_compare);
	*out_disk = sorted;
	return count;
}

void print_disk_list_json(const Vx__Reply *reply, const struct disk_choice *choice, FILE *out)
{
	struct json_object *root = json_object_new_object();
	struct json_object *list = json_list(root, "disks");
	const Vx__DiskInfo **disk;
	size_t count = print_disk_sort(reply, choice, &disk);

	for (size_t i = 0; i < count; i++) {
		struct json_object *entry = json_entry(list);

		json_disk(entry, disk[i]);
		print_reservation_json(disk[i]->reservation, entry);
	}
	json_print(root, out);
	free(disk);
}

/* "name=d1 id=..." */
static void print_disk_pair(const char *title, const char *name, const char *id, FILE *out)
{
	fprintf(out, "%-10s name=%s id=%s\n", title, name, id);
}

static void print_disk_detail(const Vx__DiskInfo *disk, FILE *out)
{
	fprintf(out, "Device:    %s\n", disk->device[0] != '\0' ? disk->device : "-");
	fprintf(out, "type:      %s\n", disk->type[0] == '\0' ? "-" : "auto");
	if (disk->cluster[0] != '\0') {
		fprintf(out, "clusterid: %s\n", disk->cluster);
	}
	fprintf(out, "hostid:    %s\n", disk->host);
	print_disk_pair("disk:", disk->disk, disk->diskid, out);
	if (disk->diskid[0] != '\0' || disk->group[0] != '\0') { /* OpenSVC takes this line to mean that the disk is set up. */
		print_disk_pair("group:", disk->group, disk->dgid, out);
	}
	fprintf(out, "flags:     %s%s%s\n", disk->status[0] != '\0' ? disk->status : "-", disk->failing ? " failing" : "",
		print_policy_words(disk->spare, disk->nohotuse, disk->reserve));
	fprintf(out, "pubpaths:  block=%s\n", disk->path[0] != '\0' ? disk->path : "-");
	fprintf(out, "info:      format=%s,len=%" PRIu64 "\n", disk->type, disk->len);
	if (disk->priv_len > 0) {
		fprintf(out, "public:    offset=%" PRIu64 " len=%" PRIu64 "\n", disk->pub_offset,
			disk->pub_len);
		fprintf(out, "private:   offset=0 len=%" PRIu64 "\n", disk->priv_len);
	}
	if (disk->udid[0] != '\0') {
		fprintf(out, "identity:  %s\n", disk->udid);
		fprintf(out, "iosize:    min=%" PRIu32 " (bytes)\n", disk->sector_bytes);
	}
	if (disk->label_udid[0] != '\0') {
		fprintf(out, "udid:      %s\n", disk->label_udid);
	}
	if (disk->reason[0] != '\0') {
		fprintf(out, "unused:    %s\n", disk->reason);
	}
	print_reservation(disk->reservation, out);
	print_disk_vxvm_multipathing(disk, out);
}

void print_disk_details(const Vx__Reply *reply, const struct disk_choice *choice, FILE *out)
{
	const Vx__DiskInfo **disk;
	size_t count = print_disk_sort(reply, choice, &disk);

	for (size_t i = 0; i < count; i++) {
		if (i > 0) {
			fputc('\n', out);
		}
		print_disk_detail(disk[i], out);
	}
	free(disk);
}

bool print_disk_any(const Vx__Reply *reply, const struct disk_choice *choice)
{
	for (size_t i = 0; i < reply->n_disk; i++) {
		if (print_disk_is_chosen(choice, reply->disk[i])) {
			return true;
		}
	}
	return false;
}
