// SPDX-License-Identifier: GPL-2.0-or-later
/* The program vxrescue: util_rescue.c with the standard streams. */
#include "vxconfigd/cmd/cli/utilities.h"

UTILITY_MAIN(vxrescue)
