/* SPDX-License-Identifier: GPL-2.0-or-later */
/* V97: why a disk is failing. Dm.failing_reason holds the word. Pure. */
#ifndef VX_VXCONFIGD_API_FAILING_REASON_H
#define VX_VXCONFIGD_API_FAILING_REASON_H

#include "vxha.pb-c.h"

const char *failing_reason_word(Vx__FailingReason reason);
/* Returns FAILING_NONE for a disk that is not failing, and FAILING_MARKED for an unknown word. */
Vx__FailingReason failing_reason_of(const Vx__Dm *dm);
/* Returns the end of a sentence that begins with the disk, such as "refuses writes". */
const char *failing_reason_text(Vx__FailingReason reason);

#endif
