/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The private regions are wiped, and the administrator restores a backup that may be old (V100). */
#ifndef VX_TESTS_LIFESIM_RESTORE_H
#define VX_TESTS_LIFESIM_RESTORE_H

#include "tests/lifesim/model.h"

/* Returns true if the disks were wiped, and no host has loaded the group since. */
bool restore_is_due(void);
/* Returns true if vxconfigrestore has imported the group. */
bool restore_run(struct host *host);
/* For each volume that waits for a choice, chooses a plex that was up to date before the wipe. */
void restore_choose_plexes(struct host *host, const Vx__Config *config);
/* V244: accepts all undecided space. */
void restore_accept_new_space(struct host *host);

/* Writes the labels that a restore has left out. */
void restore_missing_labels(struct host *host);

#endif
