// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * lunpath DISK LINK [SECTOR-BYTES] - gives a lab node one more block device for a disk
 *
 * The new device is a loop device on DISK with the same WWID, as a second path to a LUN is. lunpath
 * makes LINK lead to it and goes on in the background; the device goes when lunpath ends.
 */
#include <err.h>
#include <errno.h>
#include <fcntl.h>
#include <linux/loop.h>
#include <linux/major.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>
#include <unistd.h>

#include "base/device/udid.h"

#define TRIES 100 /* another lab may take the free device first */

/* Returns false if the device was taken meanwhile. */
static bool loop_bind(int control, const struct loop_config *config, char *out_node, size_t size)
{
	int number = ioctl(control, LOOP_CTL_GET_FREE);

	if (number < 0) {
		err(1, "no free loop device");
	}
	snprintf(out_node, size, "/dev/loop%d", number);
	if (mknod(out_node, S_IFBLK | 0600, makedev(LOOP_MAJOR, number)) != 0 && errno != EEXIST) {
		err(1, "%s", out_node);
	}

	int fd = open(out_node, O_RDWR | O_CLOEXEC);

	if (fd >= 0 && ioctl(fd, LOOP_CONFIGURE, config) == 0) {
		return true;
	}
	if (fd >= 0) {
		close(fd);
	}
	return false;
}

int main(int argc, char **argv)
{
	struct loop_config config = { .info.lo_flags = LO_FLAGS_AUTOCLEAR | LO_FLAGS_DIRECT_IO };
	char udid[UDID_SIZE];
	char node[32];

	if (argc < 3 || argc > 4 || argv[1][0] == '-') {
		errx(2, "usage: lunpath DISK LINK [SECTOR-BYTES]");
	}

	int disk = open(argv[1], O_RDWR | O_DIRECT | O_CLOEXEC);
	int control = open("/dev/loop-control", O_RDWR | O_CLOEXEC);

	if (disk < 0 || control < 0 || udid_of_fd(disk, udid) != 0) {
		err(1, "%s", argv[1]);
	}
	config.fd = (uint32_t)disk;
	config.block_size = argc == 4 ? (uint32_t)strtoul(argv[3], NULL, 10) : 0;
	memcpy(config.info.lo_file_name, udid, strnlen(udid, LO_NAME_SIZE - 1));
	for (int tries = 0; !loop_bind(control, &config, node, sizeof(node)); tries++) {
		if (tries == TRIES) {
			err(1, "%s", node);
		}
	}
	if (symlink(node, argv[2]) != 0 || daemon(0, 0) != 0) {
		err(1, "%s", argv[2]);
	}
	for (;;) {
		pause();
	}
}
