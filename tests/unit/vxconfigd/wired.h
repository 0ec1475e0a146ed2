/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A struct configd whose directories are wired as in the daemon. */
#ifndef VX_TESTS_UNIT_VXCONFIGD_WIRED_H
#define VX_TESTS_UNIT_VXCONFIGD_WIRED_H

#include <check.h>
#include <stdlib.h>

#include "vxconfigd/request/context.h"
#include "vxconfigd/wiring.h"

static inline void wire(struct configd *configd)
{
	ck_assert_int_eq(configd_wire(configd), 0);
}

/* The daemon never frees this state, but the leak check wants a test to. */
static inline void unwire(struct configd *configd)
{
	free(configd->request_context->answers);
	free(configd->request_context);
	free(configd->group_context);
	free(configd->server);
	free(configd->monitor_context);
	free(configd->steps);
	free(configd->endings);
}

#endif
