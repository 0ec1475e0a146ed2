// SPDX-License-Identifier: GPL-2.0-or-later
/* The kernel's limit of ublk devices. */
#include "volio/front/ublk/ublk_limit.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <unistd.h>

#include "base/limits.h"

#define LIMIT_PATH "/sys/module/ublk_drv/parameters/ublks_max"

/* The parameter is read-only in the first kernels that have it. */
static bool limit_raise(void)
{
	int fd = open(LIMIT_PATH, O_WRONLY | O_CLOEXEC);

	if (fd < 0) {
		return false;
	}

	bool raised = dprintf(fd, "%d\n", VX_GROUPS_MAX * VX_VOLUMES_MAX) > 0;

	close(fd);
	return raised;
}

int ublk_limit_add(int (*add)(void *ctx), void *ctx)
{
	int rc = add(ctx);

	return rc == -EACCES && limit_raise() ? add(ctx) : rc;
}

const char *ublk_limit_advice(int error)
{
	return error == -EACCES ? "; the kernel may have reached its limit of ublk devices: set "
				  "\"options ublk_drv ublks_max=4096\" in /etc/modprobe.d, and "
				  "reboot"
				: "";
}
