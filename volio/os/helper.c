// SPDX-License-Identifier: GPL-2.0-or-later
/* The start and the end of a helper process. */
#include "volio/os/helper.h"

#include <errno.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <unistd.h>

#include "base/process/spawn.h"

int helper_start(struct helper *helper, const char *name, bool blocks_all)
{
	int ends[2];
	sigset_t blocked;

	if (socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0, ends) != 0) {
		return -errno;
	}
	(blocks_all ? sigfillset : sigemptyset)(&blocked);
	sigaddset(&blocked, SIGHUP); /* A log rotation may signal every process of this program. */

	const struct spawn spawn = { .fd = { ends[1], SPAWN_NULL, SPAWN_KEEP },
				     .argv = (const char *const[]){ name, nullptr },
				     .path = "/proc/self/exe",
				     .blocked = &blocked };
	const int error = spawn_start(&spawn, &helper->pid);

	close(ends[1]);
	helper->socket = ends[0];
	if (error != 0) {
		close(ends[0]);
		helper->pid = 0;
	}
	return error;
}

void helper_end(struct helper *helper)
{
	if (helper->pid != 0) {
		close(helper->socket);
		spawn_wait(helper->pid, -1, nullptr);
		helper->pid = 0;
	}
}

bool helper_enter(const char *name)
{
	struct ucred peer = { 0 };
	socklen_t size = sizeof(peer);

	(void)prctl(PR_SET_NAME, name);
	return prctl(PR_SET_PDEATHSIG, SIGKILL) == 0 &&
	       getsockopt(STDIN_FILENO, SOL_SOCKET, SO_PEERCRED, &peer, &size) == 0 &&
	       peer.pid == getppid();
}
