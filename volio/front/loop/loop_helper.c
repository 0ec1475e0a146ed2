// SPDX-License-Identifier: GPL-2.0-or-later
/* Calls of loopdev.h in a process of their own. */
#include "volio/front/loop/loop_helper.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include "base/errors.h"
#include "base/limits.h"
#include "volio/os/block_cache.h"
#include "volio/os/users.h"

/* Both ways; both sides are the same program. */
struct loop_message {
	enum loop_verb verb;
	int result;
	struct loopdev loop;
	char reason[VX_REASON_MAX];
};

static bool loop_helper_read(int fd, struct loop_message *message)
{
	return TEMP_FAILURE_RETRY(recv(fd, message, sizeof(*message), 0)) == (ssize_t)sizeof(*message);
}

static bool loop_helper_write(int fd, const struct loop_message *message)
{
	return send(fd, message, sizeof(*message), MSG_NOSIGNAL) == (ssize_t)sizeof(*message);
}

/* ---- vxiod ---- */

int loop_helper_ask(struct helper *helper, enum loop_verb verb, struct loopdev *loop, char *out_reason)
{
	struct loop_message message = { .verb = verb };
	int rc = helper->pid == 0 ? helper_start(helper, LOOP_HELPER_NAME, false) : 0;

	if (rc != 0) {
		return vx_fail(out_reason, rc, "%s", vx_strerror(rc));
	}
	memcpy(&message.loop, loop, sizeof(*loop));
	atomic_store(&loop->opener, helper->pid);
	if (loop_helper_write(helper->socket, &message) && loop_helper_read(helper->socket, &message)) {
		loop->number = message.loop.number;
		loop->device = message.loop.device;
	} else {
		helper_end(helper);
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
	struct helper helper = { 0 };
	int rc = loop_helper_ask(&helper, verb, loop, out_reason);

	helper_end(&helper);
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

	if (!helper_enter(LOOP_HELPER_NAME)) {
		return 1;
	}
	while (loop_helper_read(STDIN_FILENO, &message)) {
		message.result = loop_helper_serve(&message);
		if (!loop_helper_write(STDIN_FILENO, &message)) {
			return 1;
		}
	}
	return 0;
}
