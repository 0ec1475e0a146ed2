/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Watches who has the disk group, and who writes to its disks. */
#ifndef VX_TESTS_LIFESIM_OWNERS_H
#define VX_TESTS_LIFESIM_OWNERS_H

#include "tests/lifesim/san.h"
#include "vxha.pb-c.h"

/* The administrator types this line. */
void owners_on_command(const struct host *host, const char *line);
/* The running process loads this configuration into vxiod. */
void owners_on_load(const Vx__Config *config);
/* A write that the host issued at issued_us has landed. */
void owners_on_write(const struct san_disk *disk, const struct host *host, const struct san_io *io,
		     uint64_t issued_us);
/* The running process has vxiod unload the group. */
void owners_on_unload(void);
/* Returns true if the group is private, and another host has loaded it last. */
bool owners_have_replaced(const struct host *host);
/* Returns true if all hosts that use the group reach the disk. */
bool owners_reach(const struct san_disk *disk);
/* Forgets the holder of the lease on the disk. */
void owners_on_wipe(const struct san_disk *disk);

#endif
