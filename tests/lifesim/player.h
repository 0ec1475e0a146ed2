/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The interpreter: it plays the lines of a script, whether they are read or drawn. */
#ifndef VX_TESTS_LIFESIM_PLAYER_H
#define VX_TESTS_LIFESIM_PLAYER_H

#include "tests/lifesim/script.h"

/*
 * Builds the world of the script's head, and plays its steps. Then it calls draw, unless that is
 * NULL, which may play further lines. Returns if all invariants and expectations have held.
 */
void player_run(struct script *script, void (*draw)(void), void (*record)(const char *line));
/* Records a line, adds it to the script, and plays it. */
__attribute__((format(printf, 1, 2))) void play(const char *format, ...);
bool player_has(enum script_feature feature);
/* Returns the value of a conf line, which ends with a newline, or NULL. */
const char *player_setting(const char *key);
/* Returns the number of the line that is being played, or 0. */
unsigned int player_line(void);

/* Returns a bit for each host of the step, or 0 if no host has a role that it names. */
uint64_t step_hosts(const struct step *step);
/* Returns the first of them. The run fails if there is none. */
struct host *step_host(const struct step *step);

#endif
