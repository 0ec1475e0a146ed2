// SPDX-License-Identifier: GPL-2.0-or-later
/* The table of block drivers. */
#include <stdio.h>
#include <string.h>

#include "volio/front/device/block_driver.h"
#include "volio/front/block_nodes.h"

/* The best one comes first. */
static const struct block_driver *const drivers[] = { &block_driver_ublk, &block_driver_loop,
						      NULL };

const struct block_driver *block_driver_choose(const char *name, bool has_io_uring,
					       char *out_reason)
{
	char reason[VX_REASON_MAX];

	out_reason[0] = '\0';
	for (size_t i = 0; drivers[i] != NULL; i++) {
		if (strcmp(name, "auto") != 0 && strcmp(name, drivers[i]->name) != 0) {
			continue;
		}
		if (drivers[i] == &block_driver_ublk && !has_io_uring) {
			snprintf(reason, sizeof(reason),
				 "ublk needs io_uring, which vxiod does not use");
		} else if (drivers[i]->probe(reason) == 0) {
			return drivers[i];
		}
		snprintf(out_reason, VX_REASON_MAX, "%s", reason);
	}
	if (out_reason[0] == '\0') {
		snprintf(out_reason, VX_REASON_MAX, "this vxiod has no such driver");
	}
	return NULL;
}

void block_drivers_cleanup(void)
{
	block_nodes_cleanup();
	for (size_t i = 0; drivers[i] != NULL; i++) {
		drivers[i]->cleanup();
	}
	block_anchors_cleanup();
}
