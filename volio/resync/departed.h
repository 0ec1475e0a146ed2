/* SPDX-License-Identifier: GPL-2.0-or-later */
/* V112: the owner saves the changes that departed nodes left as coarse bits. Main thread only. */
#ifndef VX_VOLIO_RESYNC_DEPARTED_H
#define VX_VOLIO_RESYNC_DEPARTED_H

struct volume;

/*
 * For the owner of a volume that has nothing to copy. This saves one batch unless the volume is
 * suspended, and no resync begins meanwhile. Then the volume's group is examined again.
 */
void departed_save(struct volume *volume);

#endif
