/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Address space whose pages are resident only from their first use until they are released. */
#ifndef VX_VOLIO_PAGES_H
#define VX_VOLIO_PAGES_H

#include <stddef.h>

/* Returns zeroed memory, or NULL. */
void *pages_map(size_t size);
/* Accepts NULL. */
void pages_unmap(void *memory, size_t size);
/*
 * Gives the whole pages of a range back to the kernel, even if they are locked. The range stays
 * mapped, and its contents are undefined. No transfer may use it, and no ring may have it
 * registered: the ring would go on using the old pages.
 */
void pages_release(void *memory, size_t size);

#endif
