/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The block devices of the simulated vxiod, with the feature "devices". */
#ifndef VX_TESTS_LIFESIM_BLOCK_FRONT_H
#define VX_TESTS_LIFESIM_BLOCK_FRONT_H

#include "volio/volume/front.h"

extern const struct front_ops front_sim_block;

#endif
