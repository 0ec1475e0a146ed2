/* SPDX-License-Identifier: GPL-2.0-or-later */
/* An administrator who knows nothing, and types only what vxstatus and other commands print. */
#ifndef VX_TESTS_LIFESIM_ADVICE_H
#define VX_TESTS_LIFESIM_ADVICE_H

#include "tests/lifesim/world.h"

/* Returns what vxstatus --json prints on the host, or NULL. The caller frees it. */
struct json_object *advice_status(struct host *host);
/* Follows the advice for each problem on each host, in the order in which it is printed. */
void advice_follow(void);
/* Returns the first problem that vxstatus names on any host, for a message. */
const char *advice_first_problem(void);

#endif
