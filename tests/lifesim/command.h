/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Runs the commands of the steps "run" and "try". */
#ifndef VX_TESTS_LIFESIM_COMMAND_H
#define VX_TESTS_LIFESIM_COMMAND_H

/* Returns true if the commands of the last such step have succeeded. */
bool command_has_succeeded(void);

#endif
