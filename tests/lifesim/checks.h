/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The checks that the administrator makes between commands. */
#ifndef VX_TESTS_LIFESIM_CHECKS_H
#define VX_TESTS_LIFESIM_CHECKS_H

#include "tests/lifesim/model.h"

/* The volume may be NULL. */
void checks_status(struct host *host, struct model_volume *volume);
/* Checks FULL on what a host has reported of the group. */
void checks_full(const Vx__GroupInfo *info);
void checks_copies(void);

#endif
