/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Keeps udev's mark on a member disk in step with the disk's label. */
#include "vxconfigd/disk/disk_udev.h"

#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>
#include <systemd/sd-device.h>
#include <unistd.h>

#include "base/crc32c.h"
#include "base/paths.h"

void disk_udev_digest(const struct disk_label *label, char out_digest[DISK_UDEV_DIGEST_SIZE])
{
	char text[sizeof(label->diskid) + sizeof(label->group)];

	snprintf(text, sizeof(text), "%s/%s", label->diskid, label->group);
	snprintf(out_digest, DISK_UDEV_DIGEST_SIZE, "%08x", crc32c(0, text, strlen(text)));
}

/* Returns true once for each device between two boots. */
static bool udev_is_first_request(dev_t number)
{
	char path[PATH_MAX];
	int fd;

	snprintf(path, sizeof(path), "%s/udev-asked.%u:%u", path_run_dir(), major(number),
		 minor(number));
	fd = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
	if (fd >= 0) {
		close(fd);
	}
	return fd >= 0;
}

static bool udev_mark_is_outdated(sd_device *device, dev_t number, const struct disk_label *label)
{
	char digest[DISK_UDEV_DIGEST_SIZE];
	const char *probed;

	if (sd_device_get_property_value(device, DISK_UDEV_DIGEST_PROPERTY, &probed) >= 0) {
		disk_udev_digest(label, digest);
		return strcmp(probed, digest) != 0;
	}
	/* The udev rules came after the device, or are missing. One change event shows which. */
	return label->diskid[0] != '\0' && udev_is_first_request(number);
}

void disk_udev_refresh(int fd, const struct disk_label *label)
{
	sd_device *device;
	struct stat status;

	if (fstat(fd, &status) != 0 || !S_ISBLK(status.st_mode) ||
	    sd_device_new_from_devnum(&device, 'b', status.st_rdev) < 0) {
		return;
	}
	if (sd_device_get_is_initialized(device) > 0 &&
	    udev_mark_is_outdated(device, status.st_rdev, label)) {
		(void)sd_device_trigger(device, SD_DEVICE_CHANGE); /* the mark is only a hint */
	}
	sd_device_unref(device);
}
