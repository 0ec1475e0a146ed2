// SPDX-License-Identifier: GPL-2.0-or-later
/* The program vxbackup: util_backup.c with the standard streams. */
#include "vxconfigd/cmd/cli/utilities.h"

UTILITY_MAIN(vxbackup)
