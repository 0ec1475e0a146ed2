/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * vxiod started again, under another name, for calls that may wait for vxiod's own I/O. The
 * standard input of such a helper is a socket to vxiod, which keeps the bounds of messages.
 */
#ifndef VX_VOLIO_OS_HELPER_H
#define VX_VOLIO_OS_HELPER_H

#include <sys/types.h>

struct helper {
	pid_t pid; /* 0: it does not run */
	int socket;
};

/* The name becomes its argv[0]. It blocks SIGHUP, or all signals. */
[[nodiscard]] int helper_start(struct helper *helper, const char *name, bool blocks_all);
/* Closes the socket, and waits for the end of the process. */
void helper_end(struct helper *helper);
/* The helper calls this first, so that it dies with vxiod. Returns false if that has died. */
[[nodiscard]] bool helper_enter(const char *name);

#endif
