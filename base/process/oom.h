/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the kernel's OOM killer may do to a daemon and to the programs that it starts. */
#ifndef VX_BASE_PROCESS_OOM_H
#define VX_BASE_PROCESS_OOM_H

#include <sys/types.h>

/*
 * Exempts this process from the OOM killer; its children inherit that. Returns 0 or -errno. Without
 * CAP_SYS_RESOURCE the result is -EACCES, and the process only resets a raised score to 0.
 */
[[nodiscard]] int oom_protect(void);
/* Ends the exemption for a child whose death does no harm. Returns 0 or -errno. */
[[nodiscard]] int oom_unprotect(pid_t child);

#endif
