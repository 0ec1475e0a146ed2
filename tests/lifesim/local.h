/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The feature "local": each disk is inside one host, which exports it. */
#ifndef VX_TESTS_LIFESIM_LOCAL_H
#define VX_TESTS_LIFESIM_LOCAL_H

#include "tests/lifesim/san.h"

/* Gives the first count disks to the hosts in turn. */
void local_assign_disks(unsigned int count);
/* The next three take and return a bit for each disk or host. A shared disk has no host. */
unsigned int local_disks_of(const struct host *host);
unsigned int local_hosts_of(unsigned int disks);
/* Returns the disks of the hosts that are off, or out and not about to start. */
unsigned int local_disks_away(void);
/* Types vxdisk setup with these options on the disk's host, if any. Returns false after an error.
 */
bool local_set_up(struct host *host, const struct san_disk *disk, const char *options);
/* Types vxdisk export for each local disk that has been set up since it was last exported. */
void local_export_all(void);
/* Rewrites each disk's name in a command line to the name that the host has for that disk. */
void local_translate(const struct host *host, const char *line, char *out_line, size_t size);
/* The host's vxiod has ended. If the host is off, its disks have also lost their caches. */
void local_on_loss(const struct host *host);
/* The host goes off in order, so its disks write their caches back. */
void local_on_shutdown(const struct host *host);
/* V191: a write that was not flushed may be undone if one host loses its cache and another its
 * disk. */
void local_on_disk_fault(void);
/* Returns true if the disk has lost its cache, and no view has been made since. */
bool local_awaits_view(const uint8_t *bytes);

#endif
