/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The loop devices that vxiod has added to the kernel, and therefore has to remove (V47).
 *
 * Each has an empty file in the directory vxiod.loops of the run directory, which is created before
 * the device and deleted after it. So the record survives a killed vxiod. Its name is the state:
 *
 *   add -> MINOR -- release --> MINOR.released -- sweep --> no device, no file
 *            ^------- retain -------+
 *
 * Do not open a released device: if it has been removed, the open makes the kernel add it again
 * (CONFIG_BLOCK_LEGACY_AUTOLOAD). All functions may block. Any thread or process may call them.
 */
#ifndef VX_VOLIO_FRONT_LOOP_REGISTRY_H
#define VX_VOLIO_FRONT_LOOP_REGISTRY_H

#define LOOP_CONTROL_PATH "/dev/loop-control"

/* Returns the minor number of a new device, or -errno. After -EEXIST the caller tries again. */
[[nodiscard]] int loop_registry_add(int control_fd);
/* Allows the removal of a device. Does nothing if vxiod has not added it. */
void loop_registry_release(int minor_number);
/* Undoes a release. Returns false if the device has been removed. */
bool loop_registry_retain(int minor_number);
/* Removes the released devices that are neither bound nor open. Returns true if none is left. */
bool loop_registry_sweep(void);
/* Releases all devices and sweeps. For the time before and after vxiod serves volumes. */
void loop_registry_cleanup(void);

#endif
