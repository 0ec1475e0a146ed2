// SPDX-License-Identifier: GPL-2.0-or-later
/* The table of front ends. */
#include "volio/front/fronts.h"

const struct front_ops *const front_table[FRONT_COUNT] = {
#define FRONT_ROW(name) [FRONT_##name] = &front_##name,
	FRONTS(FRONT_ROW)
#undef FRONT_ROW
};
