/* SPDX-License-Identifier: GPL-2.0-or-later */
/* D72: what a configuration says about the disks that are missing, and their hosts. Pure. */
#ifndef VX_VXCONFIGD_METADATA_GROUP_MISSING_HOSTS_H
#define VX_VXCONFIGD_METADATA_GROUP_MISSING_HOSTS_H

#include "vxha.pb-c.h"

typedef bool disk_test_fn(void *ctx, const char *diskid);

/* Writes "node b" or "node b and node c", or "" if no exported disk is missing. */
void missing_hosts_name(const Vx__Config *config, disk_test_fn *is_seen, void *ctx, char *out,
			size_t size);

struct outdated {
	const Vx__Plex *plex;	  /* that is accessible; NULL: an up-to-date one is, or none */
	const Vx__Dm *newer_disk; /* that is missing with an up-to-date one */
};

struct outdated volume_find_outdated(const Vx__Config *config, const Vx__Vol *vol,
				     disk_test_fn *is_seen, void *ctx);
/* Returns such a volume whose newer disk is exported, and that disk's host; or NULL. */
const Vx__Vol *missing_hosts_find_outdated(const Vx__Config *config, disk_test_fn *is_seen,
					   void *ctx, const char **out_host);

#endif
