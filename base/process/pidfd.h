/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The system calls of process descriptors. The C library has wrappers only from glibc 2.36 on. */
#ifndef VX_BASE_PROCESS_PIDFD_H
#define VX_BASE_PROCESS_PIDFD_H

#include <stddef.h>
#include <sys/syscall.h>
#include <sys/types.h>
#include <unistd.h>

/* Returns a descriptor, or -1 and errno. */
[[nodiscard]] static inline int pidfd_of(pid_t pid)
{
	return (int)syscall(SYS_pidfd_open, pid, 0);
}

/* Returns 0, or -1 and errno. */
[[nodiscard]] static inline int pidfd_kill(int pid_fd, int signal)
{
	return (int)syscall(SYS_pidfd_send_signal, pid_fd, signal, NULL, 0);
}

/* P_PIDFD for waitid(), which the C library of RHEL 9 does not name. */
#define PIDFD_ID_TYPE ((idtype_t)3)

#endif
