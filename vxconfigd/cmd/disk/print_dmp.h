/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The listings of vxdmpadm. A DMP node is a disk as vxdisk list names it. */
#ifndef VX_CMD_PRINT_DMP_H
#define VX_CMD_PRINT_DMP_H

#include <stdio.h>

#include "vxconfigd/cmd/disk/disk_hardware.h"

struct dmp_node {
	const char *name;
	const char *enclosure; /* the disk's tag "enclosure"; NULL: it has none */
	struct disk_hardware hardware;
};

/* Returns the value of the tag, or else the name that is made of vendor and product. */
const char *dmp_node_enclosure(const struct dmp_node *node);

typedef void dmp_printer(const struct dmp_node *node, size_t count, FILE *out);

dmp_printer print_dmp_enclosures, print_dmp_controllers, print_dmp_paths, print_dmp_nodes,
	print_dmp_details, print_dmp_json;

#endif
