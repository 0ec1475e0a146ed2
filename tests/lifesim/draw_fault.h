/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Draws faults as lines of a script, and has them played. */
#ifndef VX_TESTS_LIFESIM_DRAW_FAULT_H
#define VX_TESTS_LIFESIM_DRAW_FAULT_H

#include "tests/lifesim/faults.h"

/*
 * Draws one fault of the kinds, if there are any. It begins less than within_us after now, or
 * after the next line of the log that matches trigger, unless that is NULL.
 */
void draw_fault(uint32_t kinds, uint64_t within_us, const char *trigger);
/* Returns true, once, if a wipe, a rollback or decay was drawn. Each is a step of its own. */
bool draw_fault_take_due(enum fault_kind kind);

#endif
