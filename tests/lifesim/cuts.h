/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A link that fails while nothing else is wrong, and what the applications may expect then. */
#ifndef VX_TESTS_LIFESIM_CUTS_H
#define VX_TESTS_LIFESIM_CUTS_H

#include "tests/lifesim/model.h"

/* A request of an application has ended. */
void cuts_on_result(const struct model_volume *volume, uint64_t began_us, int error);

#endif
