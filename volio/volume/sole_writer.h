/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Tells whether this node alone can write a volume. Main thread only. */
#ifndef VX_VOLIO_VOLUME_SOLE_WRITER_H
#define VX_VOLIO_VOLUME_SOLE_WRITER_H

#include "volio/volume/volume.h"

/* Another node would need this node's answer to become a writer (V46, V68, T2). The volume is no
 * subvolume. */
bool volume_has_no_other_writer(const struct volume *whole);

#endif
