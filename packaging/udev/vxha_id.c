/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * vxha_id DEVICE - tells udev what a block device is to vxha, as KEY=VALUE lines (61-vxha.rules).
 *
 *	VXHA_VOLUME=1		a volume, or a device on top of one; it is not opened
 *	VXHA_ROLE		... origin or snapshot; missing until vxiod has named the device
 *	VXHA_NODES		... the nodes of the volume's own block device in /dev/vx
 *	VXHA_DIGEST		any other device that was read (vxconfigd/disk/disk_udev.h)
 *	VXHA_DISK_ID		a member disk ...
 *	VXHA_GROUP		... in this disk group
 *	VXHA_LABELS		... with so many valid copies of its label: 1 or 2
 *
 * The program reads 8 KiB past the page cache. It opens the device neither for writing nor
 * exclusively. Exit status: 0 it knows; 1 the device cannot be read or does not answer; 2 usage.
 */
#include <ctype.h>
#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/process/capture.h"
#include "base/errors.h"
#include "base/paths.h"
#include "base/device/volume_facts.h"
#include "vxconfigd/disk/disk_io.h"
#include "vxconfigd/format/disk_label.h"
#include "vxconfigd/disk/disk_stack.h"
#include "vxconfigd/disk/disk_udev.h"

/* Far below the 180 s after which udev gives an event up. */
#define PROBE_TIMEOUT_MS 10000

struct probe {
	int error;
	char reason[VX_REASON_MAX];
	struct disk_label label; /* zeroes if the device has none */
	unsigned int valid_labels;
};

static void probe_decode(const uint8_t *blocks, struct probe *probe)
{
	struct disk_label_turn turn;
	struct disk_label label;
	uint64_t sequence;

	if (disk_label_pick(blocks, &label, &turn, probe->reason) != 0) {
		return;
	}
	probe->label = label;
	for (size_t i = 0; i < LABEL_BLOCKS; i++) {
		probe->valid_labels += disk_label_decode(blocks + (i * VX_BLOCK), &label, &sequence,
							 probe->reason) == 0;
	}
}

static void probe_read(const char *path, struct probe *probe)
{
	alignas(VX_BLOCK) uint8_t blocks[LABEL_BLOCKS * VX_BLOCK];
	struct disk_io *io;

	probe->error = disk_io_open(path, "", DISK_IO_READ, &io, probe->reason);
	if (probe->error != 0) {
		return;
	}
	if (io->len >= sizeof(blocks) / VX_SECTOR) {
		probe->error = disk_io_read(io, 0, LABEL_BLOCKS, blocks);
		if (probe->error == 0) {
			probe_decode(blocks, probe);
		} else {
			snprintf(probe->reason, sizeof(probe->reason), "cannot be read: %s",
				 vx_strerror(probe->error));
		}
	}
	disk_io_close(io);
}

[[nodiscard]] static int probe_write(const void *path)
{
	struct probe probe = { 0 };

	probe_read(path, &probe);
	return write(STDOUT_FILENO, &probe, sizeof(probe)) != (ssize_t)sizeof(probe);
}

/* No signal ends a read of a disk that hangs. So a child reads, and udev does not wait for it. */
static void probe_read_bounded(const char *path, struct probe *probe)
{
	struct capture job = { .run = probe_write, .ctx = path };

	capture_run(&job, 1, PROBE_TIMEOUT_MS);
	if (job.status == 0) {
		memcpy(probe, job.out, sizeof(*probe));
	} else {
		probe->error = -ETIMEDOUT;
		snprintf(probe->reason, sizeof(probe->reason), "%s%s",
			 job.status == CAPTURE_NOT_RUN ? job.err : "does not answer: ",
			 job.status == CAPTURE_NOT_RUN ? "" : vx_strerror(probe->error));
	}
	capture_free(&job, 1);
}

/* Anyone may have written the label, so its texts must not be able to add a line. */
static void property_print(const char *key, const char *value)
{
	if (value[0] == '\0') {
		return;
	}
	printf("%s=", key);
	for (const char *at = value; *at != '\0'; at++) {
		putchar(isalnum((unsigned char)*at) || strchr("-_.", *at) != NULL ? *at : '_');
	}
	putchar('\n');
}

static void volume_print(const char *path, const char *name)
{
	static const char *const directories[] = { "dsk", "blk" };
	struct stat status;

	property_print("VXHA_VOLUME", "1");
	if (name[0] == '\0' || stat(path, &status) != 0) {
		return;
	}
	property_print("VXHA_ROLE", volume_facts_is_snapshot(name) ? "snapshot" : "origin");

	const char *separator = "VXHA_NODES=";

	for (size_t i = 0; i < VX_COUNT_OF(directories); i++) {
		if (volume_facts_has_node(directories[i], name, status.st_rdev)) {
			printf("%s%s/%s/%s", separator, path_device_dir(), directories[i], name);
			separator = " ";
		}
	}
	if (separator[0] == ' ') {
		putchar('\n');
	}
}

int main(int argc, char **argv)
{
	char digest[DISK_UDEV_DIGEST_SIZE];
	char name[VOLUME_FACTS_NAME_SIZE];
	struct probe probe = { 0 };

	if (argc != 2 || argv[1][0] == '-') {
		fputs("usage: vxha_id DEVICE\n", stderr);
		return 2;
	}
	if (disk_stack_find_volume(argv[1], name)) {
		volume_print(argv[1], name);
		return 0;
	}
	probe_read_bounded(argv[1], &probe);
	if (probe.error != 0) {
		fprintf(stderr, "vxha_id: %s: %s\n", argv[1], probe.reason);
		return 1;
	}
	disk_udev_digest(&probe.label, digest);
	property_print(DISK_UDEV_DIGEST_PROPERTY, digest);
	if (probe.valid_labels > 0) {
		property_print("VXHA_DISK_ID", probe.label.diskid);
		property_print("VXHA_GROUP", probe.label.group);
		printf("VXHA_LABELS=%u\n", probe.valid_labels);
	}
	return 0;
}
