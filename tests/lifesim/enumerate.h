/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Generates the names of the stories from the tables. A name is the shape, and then the events:
 *
 *     two-local +crash:b +disk-fails:lun1 -crash:b -disk-fails:lun1
 *
 * "+" begins a trouble, and "-" ends it, when the cluster has settled after the last event. "~"
 * begins one during the recovery from that event, or during the work that it has begun.
 */
#ifndef VX_TESTS_LIFESIM_ENUMERATE_H
#define VX_TESTS_LIFESIM_ENUMERATE_H

#include <stddef.h>

struct names {
	char **name;
	size_t count;
};

/* Returns the stories with up to so many troubles, sorted. Those with three are a sample. */
struct names enumerate(unsigned int most_troubles);

#endif
