/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The commands of /dev/ublk-control. All functions block, and return 0 or -errno. Those marked
 * "helper" may wait for the device's server, so a running vxiod leaves them to ublk_helper.h.
 *
 * Each device has the private nodes .ublkcID and .ublkbID in the device directory. The first one
 * tells udev, vxconfigd and the next vxiod that the device is a volume of this node.
 */
#ifndef VX_VOLIO_FRONT_UBLK_CONTROL_H
#define VX_VOLIO_FRONT_UBLK_CONTROL_H

#include <stdint.h>
#include <sys/types.h>

#include "volio/front/device/block_driver.h"

/* Loads the module if necessary. Sets out_reason (VX_REASON_MAX) on failure. */
[[nodiscard]] int ublk_control_probe(char *out_reason);

/* Makes a device without a disk, and opens its character device. */
[[nodiscard]] int ublk_control_add(const struct block_geometry *geometry, uint32_t *out_id,
				   int *out_fd);
/* Helper. Makes the disk appear. The server must have fetched all tags. */
[[nodiscard]] int ublk_control_start(uint32_t id, pid_t server);
/* Makes the private node of a started device's disk. */
[[nodiscard]] int ublk_control_find_disk(uint32_t id, dev_t *out_disk);
/* Helper. Returns a descriptor of the disk, or -errno. */
[[nodiscard]] int ublk_control_open_disk(uint32_t id, int flags);
/* Returns true if the kernel can resize a started device. */
bool ublk_control_can_resize(void);
/* Helper. */
[[nodiscard]] int ublk_control_resize(uint32_t id, uint64_t sectors);
/* Helper. Removes the disk after its requests have ended, and aborts the server's fetches. */
[[nodiscard]] int ublk_control_stop(uint32_t id);
/* Deletes a stopped device and its private nodes. It does not wait for users that are left. */
[[nodiscard]] int ublk_control_delete(uint32_t id);

/* Deletes the devices that a killed vxiod of this node has left. */
void ublk_control_cleanup(void);

#endif
