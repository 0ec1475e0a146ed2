// SPDX-License-Identifier: GPL-2.0-or-later
/* Calls of loopdev.h in a process of their own. */
#include "volio/front/loop/loop_helper.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/errors.h"
#include "base/limits.h"
#include "base/process/spawn.h"
#include "volio/os/block_cache.h"
#include "volio/os/users.h"

/* Both ways; both sides are the same program. */
struct loop_message {
	enum loop_verb verb;
	pid_t asker;
	int result;
	struct loopdev loop;
	char reason[VX_REASON_MAX];
};

static bool loop_helper_read(int fd, struct loop_message *message)
{
	size_t got = 0;
	ssize_t part = 1;

	while (got < sizeof(*message) && part > 0) {
		part = read(fd, (char *)message + got, sizeof(*message) - got);
		got += part > 0 ? (size_t)part : 0;
	}
	return got == sizeof(*message);
}

/* It fits into a pipe: in one piece. */
static bool loop_helper_write(int fd, const struct loop_message *message)
{
	return write(fd, message, sizeof(*message)) == (ssize_t)sizeof(*message);
}

/* ---- vxiod ---- */

/* in, out: of the helper. Workers block every signal, the helper none. */
static int loop_helper_start(int in, int out, pid_t *out_pid)
{
	sigset_t none;
	const struct spawn spawn = { .fd = { in, out, SPAWN_KEEP },
				     .argv = (const char *const[]){ LOOP_HELPER_NAME, NULL },
				     .path = "/proc/self/exe",
				     .blocked = &none };

	sigemptyset(&none);
	sigaddset(&none, SIGHUP); /* a log rotation may signal every process of this program */
	return spawn_start(&spawn, out_pid);
}

static int loop_helper_begin(struct loop_helper *helper)
{
	int to[2], from[2];
	int rc;

	if (pipe2(to, O_CLOEXEC) != 0) {
		return -errno;
	}
	if (pipe2(from, O_CLOEXEC) != 0) {
		rc = -errno;
		close(to[0]);
		close(to[1]);
		return rc;
	}
	rc = loop_helper_start(to[0], from[1], &helper->pid);
	close(to[0]);
	close(from[1]);
	helper->to = to[1];
	helper->from = from[0];
	if (rc != 0) {
		helper->pid = 0;
		close(to[1]);
		close(from[0]);
	}
	return rc;
}

void loop_helper_end(struct loop_helper *helper)
{
	if (helper->pid != 0) {
		close(helper->to);
		waitpid(helper->pid, NULL, 0);
		close(helper->from);
		helper->pid = 0;
	}
}

int loop_helper_ask(struct loop_helper *helper, enum loop_verb verb, struct loopdev *loop, char *out_reason)
{
	struct loop_message message = { .verb = verb, .asker = getpid() };
	int rc = helper->pid == 0 ? loop_helper_begin(helper) : 0;

	if (rc != 0) {
		snprintf(out_reason, VX_REASON_MAX, "%s", vx_strerror(rc));
		return rc;
	}
	memcpy(&message.loop, loop, sizeof(*loop));
	atomic_store(&loop->opener, helper->pid);
	if (loop_helper_write(helper->to, &message) && loop_helper_read(helper->from, &message)) {
		loop->number = message.loop.number;
		loop->device = message.loop.device;
	} else {
		loop_helper_end(helper);
		snprintf(message.reason, sizeof(message.reason), "its helper was killed");
		message.result = -EIO;
	}
	atomic_store(&loop->opener, 0);
	if (message.result != 0) {
		snprintf(out_reason, VX_REASON_MAX, "%s",
			 message.reason[0] != '\0' ? message.reason : vx_strerror(message.result));
	}
	return message.result;
}

int loop_helper_call(enum loop_verb verb, struct loopdev *loop, char *out_reason)
{
	struct loop_helper helper = { 0 };
	int rc = loop_helper_ask(&helper, verb, loop, out_reason);

	loop_helper_end(&helper);
	return rc;
}

/* ---- the helper ---- */

static int loop_helper_serve(struct loop_message *message)
{
	message->reason[0] = '\0';
	switch (message->verb) {
	case LOOP_ATTACH:
		return loopdev_attach(&message->loop, message->reason);
	case LOOP_DETACH:
		return loopdev_detach(&message->loop, message->reason);
	case LOOP_PROBE_CLAIM:
		return loopdev_probe_claim(&message->loop, message->reason);
	case LOOP_CACHE_INSPECT:
		return block_cache_inspect(message->loop.path);
	case LOOP_CACHE_CLAIM:
		return block_cache_probe_claim(message->loop.path);
	case LOOP_CACHE_PURGE:
		return block_cache_purge(message->loop.path);
	case LOOP_PROTECT:
	case LOOP_UNPROTECT:
		return block_cache_protect(message->loop.path, message->verb == LOOP_PROTECT);
	case LOOP_AWAIT_UNMOUNT:
		return block_cache_await_unmount(message->loop.path);
	case LOOP_RESUME_DISCARDS:
		return loopdev_resume_discards(&message->loop, message->reason);
	case LOOP_RESIZE:
		return loopdev_resize(&message->loop, message->reason);
	}
	return -EINVAL;
}

/* It dies with vxiod: the next one finds all that it had begun (loopdev_settle), and nothing comes
 * after that. */
int loop_helper_main(void)
{
	struct loop_message message;

	(void)prctl(PR_SET_NAME, LOOP_HELPER_NAME);
	if (prctl(PR_SET_PDEATHSIG, SIGKILL) != 0) {
		return 1;
	}
	while (loop_helper_read(STDIN_FILENO, &message) && getppid() == message.asker) {
		message.result = loop_helper_serve(&message);
		if (!loop_helper_write(STDOUT_FILENO, &message)) {
			return 1;
		}
	}
	return 0;
}
