/* SPDX-License-Identifier: GPL-2.0-or-later */
/* V97: why a disk is failing. Dm.failing_reason holds the word. Pure. */
#ifndef VX_VXCONFIGD_API_AILMENT_H
#define VX_VXCONFIGD_API_AILMENT_H

#include <stdbool.h>

#include "vxha.pb-c.h"

const char *ailment_word(Vx__Ailment ailment);
/* Returns AILS_NOT for a disk that is not failing, and AILS_MARKED for an unknown word. */
Vx__Ailment ailment_of(const Vx__Dm *dm);
/* Returns the end of a sentence that begins with the disk, such as "refuses writes". */
const char *ailment_text(Vx__Ailment ailment);

#endif
