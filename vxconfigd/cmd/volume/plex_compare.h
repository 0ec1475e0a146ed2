/* SPDX-License-Identifier: GPL-2.0-or-later */
/* V100: compares the plexes of a volume that was made from a backup. Nothing is written to them. */
#ifndef VX_CMD_PLEX_COMPARE_H
#define VX_CMD_PLEX_COMPARE_H

#include "vxconfigd/cmd/cli/tool_run.h"

/*
 * Compares the plexes of the volume, or of each of its subvolumes, if it is undecided. Equal plexes
 * become up to date. Returns 0 if the volume waits for no choice afterwards, and otherwise an exit
 * code, after a message. typed is the user's request, for the name of the utility and the audit.
 */
[[nodiscard]] int plex_compare_undecided(const struct tool_io *io, const Vx__Request *typed,
					 const char *group, const char *volume);

/* Returns true if the volume or one of its subvolumes is undecided. */
bool volume_needs_comparison(const Vx__Config *config, const char *volume);

#endif
