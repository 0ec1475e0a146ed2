/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Draws orderly stops and starts as lines of a script. */
#ifndef VX_TESTS_LIFESIM_DRAW_RESTART_H
#define VX_TESTS_LIFESIM_DRAW_RESTART_H

/*
 * Draws one restart, at whose end all hosts are back. It may call draw_command once, with a host
 * that is a member while another one is out.
 */
void draw_restart(void (*draw_command)(const char *node));

#endif
