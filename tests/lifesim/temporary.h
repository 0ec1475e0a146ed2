/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The group under a temporary name (D55). */
#ifndef VX_TESTS_LIFESIM_TEMPORARY_H
#define VX_TESTS_LIFESIM_TEMPORARY_H

/* Deports the group wherever it may still have the temporary name. */
void temporary_end(void);

#endif
