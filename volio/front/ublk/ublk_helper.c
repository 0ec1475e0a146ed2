// SPDX-License-Identifier: GPL-2.0-or-later
/* Runs ublk commands in a process of their own. Its standard input is a socket to vxiod. */
#include "volio/front/ublk/ublk_helper.h"

#include <errno.h>
#include <fcntl.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <unistd.h>

#include "volio/front/ublk/ublk_control.h"
#include "volio/os/helper.h"
#include "volio/os/users.h"

/* The helper sends this before a stop, and at its end the result, which is 0 or negative. */
#define HELPER_STOPPING 1

/* ---- vxiod ---- */

static int helper_converse(int socket, const struct ublk_order *order, void (*stopping)(void *ctx),
			   void *ctx)
{
	int reply;

	if (send(socket, order, sizeof(*order), MSG_NOSIGNAL) < 0) {
		return -errno;
	}
	while (TEMP_FAILURE_RETRY(recv(socket, &reply, sizeof(reply), 0)) == sizeof(reply)) {
		if (reply != HELPER_STOPPING) {
			return reply;
		}
		stopping(ctx);
	}
	return -EINTR;
}

int ublk_helper_call(const struct ublk_order *order, void (*stopping)(void *ctx), void *ctx)
{
	struct helper helper = { 0 };
	const int error = helper_start(&helper, UBLK_HELPER_NAME, true)
				  ?: helper_converse(helper.socket, order, stopping, ctx);

	helper_end(&helper);
	return error;
}

/* ---- the helper ---- */

static void helper_reply(int reply)
{
	(void)send(STDIN_FILENO, &reply, sizeof(reply), MSG_NOSIGNAL);
}

static int helper_stop(uint32_t id)
{
	helper_reply(HELPER_STOPPING);
	return ublk_control_stop(id);
}

static bool helper_finds_user(int disk)
{
	struct stat status;
	struct user user = { 0 };

	if (fstat(disk, &status) != 0) {
		return true;
	}
	user.device = status.st_rdev;
	users_find(&user, 1, USERS_OPENS, nullptr);
	return user.who[0] != '\0';
}

/* The exclusive open finds mounts in all namespaces, and keeps new ones out until the stop. */
static int helper_stop_unused(uint32_t id)
{
	int disk = ublk_control_open_disk(id, O_RDONLY | O_EXCL);
	int rc = -EBUSY;

	if (disk == -ENOENT || disk == -ENXIO) {
		return helper_stop(id);
	}
	if (disk < 0) {
		return disk;
	}
	if (!helper_finds_user(disk)) {
		/*
		 * Pages are still dirty if udev had the disk open when its last user closed it.
		 * fsync() would also send a flush, which waits at a closed gate without need.
		 */
		(void)sync_file_range(disk, 0, 0,
				      SYNC_FILE_RANGE_WAIT_BEFORE | SYNC_FILE_RANGE_WRITE |
					      SYNC_FILE_RANGE_WAIT_AFTER);
		rc = helper_stop(id);
	}
	close(disk);
	return rc;
}

static int helper_run(const struct ublk_order *order)
{
	switch (order->verb) {
	case UBLK_VERB_START:
		return ublk_control_start(order->id, getppid());
	case UBLK_VERB_RESIZE:
		return ublk_control_resize(order->id, order->sectors);
	case UBLK_VERB_STOP:
		return helper_stop(order->id);
	case UBLK_VERB_STOP_UNUSED:
		return helper_stop_unused(order->id);
	}
	return -EINVAL;
}

/* The helper dies with vxiod, so that it cannot act on a device of the next vxiod. */
int ublk_helper_main(void)
{
	struct ublk_order order;

	if (!helper_enter(UBLK_HELPER_NAME) ||
	    recv(STDIN_FILENO, &order, sizeof(order), 0) != sizeof(order)) {
		return 1;
	}
	helper_reply(helper_run(&order));
	return 0;
}
