/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The loss of a host whose fencing takes long, with the invariants GO_ON, FROZEN and STABLE. */
#ifndef VX_TESTS_LIFESIM_FENCINGS_H
#define VX_TESTS_LIFESIM_FENCINGS_H

#include "tests/lifesim/model.h"
#include "volio/engine/vio.h"

/* A request of an application has ended. */
void fencings_on_result(const struct model_volume *volume, enum io_kind kind, uint64_t began_us,
			int error);

#endif
