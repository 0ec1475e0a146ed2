/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Progress bars on a terminal: one line for each task, redrawn in place. */
#ifndef VX_CMD_PROGRESS_BARS_H
#define VX_CMD_PROGRESS_BARS_H

#include <stddef.h>
#include <stdio.h>

#include "vxconfigd/cmd/print/print_task.h"

struct progress_bars {
	FILE *out;
	size_t lines; /* the lines that the last drawing left on the screen */
};

/* Returns false if out is not a terminal that can move its cursor. */
bool progress_bars_open(struct progress_bars *bars, FILE *out);
/* Removes the last drawing, so that the caller can print messages in its place. */
void progress_bars_erase(struct progress_bars *bars);
/* Replaces the last drawing. The new one fits the present size of the terminal. */
void progress_bars_draw(struct progress_bars *bars, const struct task_row *row, size_t count);

#endif
