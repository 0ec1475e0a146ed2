/* SPDX-License-Identifier: GPL-2.0-or-later */
/* D75: copies a volume from its disks into a file, a device or a pipe. */
#ifndef VX_CMD_RESCUE_COPY_H
#define VX_CMD_RESCUE_COPY_H

#include "vxconfigd/cmd/cli/tool_run.h"
#include "vxconfigd/cmd/rescue/rescue_disks.h"

struct rescue_job {
	const struct rescue_group *group;
	const Vx__Vol *vol;
	const char *name;   /* GROUP/VOLUME */
	const char *named;  /* as mirrors_choose() takes it */
	const char *target; /* "-": standard output */
	bool overwrites, is_dry_run, is_verbose, takes_old_bytes;
};

/* Returns the exit code. */
[[nodiscard]] int rescue_copy(const struct tool_io *io, const struct rescue_job *job);

#endif
