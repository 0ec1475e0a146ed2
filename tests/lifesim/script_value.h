/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The keys of a script's steps, and the types of their values. */
#ifndef VX_TESTS_LIFESIM_SCRIPT_VALUE_H
#define VX_TESTS_LIFESIM_SCRIPT_VALUE_H

#include "tests/lifesim/script.h"

/* Stores the value in the step. Returns false, and a reason of SCRIPT_ERROR_SIZE, if it is wrong.
 */
bool value_store(struct step *step, const struct script_head *head, const char *name,
		 const char *text, char *out_error);
bool value_number(const char *text, uint64_t *out_number);
/* Turns some of the words, with commas between them, into a bit mask. */
bool value_mask(const char *words, const char *text, uint64_t *out_mask);

#endif
