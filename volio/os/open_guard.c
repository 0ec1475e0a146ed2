// SPDX-License-Identifier: GPL-2.0-or-later
/* Opens of device nodes that wait for vxiod. */
#include "volio/os/open_guard.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/fanotify.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/errors.h"
#include "base/log.h"
#include "volio/os/users.h"

#define GUARD_PATH_MAX 512
#define GUARD_BUFFER_BYTES (8 << 20) /* for the watches of all devices at once */
#define TICKET_NONE (-1)

/* To the helper: a path to watch, or a ticket to allow. From it: an open, or an error. */
struct guard_message {
	int ticket, error;
	dev_t device;
	char path[GUARD_PATH_MAX];
};

/* ---- vxiod ---- */

void open_guard_stop(struct open_guard *guard)
{
	if (guard->helper.pid != 0) {
		(void)loop_fd_del(guard->loop, guard->helper.socket);
		close(guard->helper.socket);
		(void)kill(guard->helper.pid, SIGKILL);
		(void)waitpid(guard->helper.pid, NULL, WNOHANG);
		guard->helper.pid = 0;
	}
}

static void guard_on_message(void *ctx, int)
{
	struct open_guard *guard = ctx;
	struct guard_message message;

	if (recv(guard->helper.socket, &message, sizeof(message), 0) != sizeof(message)) {
		log_warning("the helper %s has ended", OPEN_HELPER_NAME);
		(void)loop_fd_del(guard->loop, guard->helper.socket);
		helper_end(&guard->helper);
	} else if (message.ticket != TICKET_NONE) {
		guard->opened(guard->ctx, message.device, message.ticket);
	} else if (message.error != -ENOENT) {
		log_warning("fanotify cannot watch %s: %s", message.path,
			    vx_strerror(message.error));
	}
}

static int guard_start(struct open_guard *guard)
{
	int error = helper_start(&guard->helper, OPEN_HELPER_NAME, false);

	guard->starts++;
	if (error == 0) {
		(void)setsockopt(guard->helper.socket, SOL_SOCKET, SO_SNDBUFFORCE,
				 &(int){ GUARD_BUFFER_BYTES }, sizeof(int));
		error = loop_fd_add(guard->loop, guard->helper.socket, POLLIN, guard_on_message,
				    guard);
	}
	if (error != 0) {
		helper_end(&guard->helper);
	}
	return error;
}

/* No open may wait for a message that a stuck helper has no room for. */
static void guard_send(const struct open_guard *guard, const struct guard_message *message)
{
	if (guard->helper.pid != 0 &&
	    send(guard->helper.socket, message,
		 offsetof(struct guard_message, path) + strlen(message->path),
		 MSG_DONTWAIT | MSG_NOSIGNAL) < 0) {
		(void)kill(guard->helper.pid, SIGKILL);
	}
}

void open_guard_watch(struct open_guard *guard, const char *path)
{
	struct guard_message message = { .ticket = TICKET_NONE };
	const int error = guard->helper.pid == 0 ? guard_start(guard) : 0;

	if (error != 0) {
		log_warning("cannot start %s: %s", OPEN_HELPER_NAME, vx_strerror(error));
	}
	snprintf(message.path, sizeof(message.path), "%s", path);
	guard_send(guard, &message);
}

void open_guard_allow(struct open_guard *guard, int ticket)
{
	guard_send(guard, &(struct guard_message){ .ticket = ticket });
}

/* ---- the helper ---- */

static bool helper_obey(int group, int group_error)
{
	struct guard_message message = { 0 };

	if (recv(STDIN_FILENO, &message, sizeof(message) - 1, 0) <= 0) {
		return false;
	}
	if (message.ticket != TICKET_NONE) {
		const struct fanotify_response response = { message.ticket, FAN_ALLOW };

		(void)!write(group, &response, sizeof(response));
		close(message.ticket);
	} else if (group < 0 || fanotify_mark(group, FAN_MARK_ADD | FAN_MARK_DONT_FOLLOW,
					      FAN_OPEN_PERM, AT_FDCWD, message.path) != 0) {
		message.error = group < 0 ? group_error : -errno;
		(void)send(STDIN_FILENO, &message, sizeof(message), MSG_NOSIGNAL);
	}
	return true;
}

/* The number of the event's descriptor is the ticket. It stays taken, but the device is closed. */
static void helper_report(int group)
{
	struct fanotify_event_metadata event;
	struct stat status = { 0 };

	if (read(group, &event, sizeof(event)) == sizeof(event) && event.fd >= 0) {
		(void)fstat(event.fd, &status);
		(void)dup2(STDOUT_FILENO, event.fd);
		(void)send(STDIN_FILENO,
			   &(struct guard_message){ .ticket = event.fd, .device = status.st_rdev },
			   sizeof(struct guard_message), MSG_NOSIGNAL);
	}
}

int open_guard_main(void)
{
	const int group = fanotify_init(FAN_CLASS_CONTENT | FAN_NONBLOCK | FAN_UNLIMITED_MARKS,
					O_RDONLY | O_NONBLOCK);
	const int group_error = -errno;
	struct pollfd wanted[] = { { STDIN_FILENO, POLLIN, 0 }, { group, POLLIN, 0 } };

	if (!helper_enter(OPEN_HELPER_NAME)) {
		return 1;
	}
	while (poll(wanted, 2, -1) > 0) {
		if (wanted[0].revents == 0) {
			helper_report(group);
		} else if (!helper_obey(group, group_error)) {
			return 0;
		}
	}
	return 1;
}
