// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Exclusive claims on block devices.
 *
 *   a list arrives -> RELEASING -> CLAIMING -> IDLE
 *
 * Paths and devices are kept apart, because several paths can lead to one device and a path can
 * move to another device. Every list opens all of its paths again. EBUSY for a device that is held
 * here confirms the claim; the kernel answers that without asking the device.
 */
#include "volio/config/disk_claims.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/errors.h"
#include "base/proto.h"

#define RELEASE_WAIT_MS 1000
#define CLAIM_WAIT_MS 3000

enum claims_state { CLAIMS_IDLE, CLAIMS_RELEASING, CLAIMS_CLAIMING };

struct claim_device {
	struct worker_job close_job;
	LIST_ENTRY(claim_device) entry;
	struct disk_claims *claims;
	dev_t number;
	int fd;
	bool closing;
	bool timed_out; /* no request waits for its close any more */
};

struct claim_path {
	struct worker_job open_job;
	TAILQ_ENTRY(claim_path) entry;
	struct disk_claims *claims;
	struct {
		dev_t number;
		int fd, error;
	} result;     /* belongs to the worker while the path is opening */
	dev_t number; /* of the device at the last open; 0: no block device */
	int error;    /* of the last open */
	bool listed, opening;
	bool open_again; /* a list arrived during the open */
	bool timed_out;	 /* no request waits for this open any more */
	char name[];
};

struct claim_waiter {
	STAILQ_ENTRY(claim_waiter) entry;
	struct gather *gather;
};

STAILQ_HEAD(claim_waiters, claim_waiter);

struct disk_claims {
	struct loop *loop;
	struct worker *worker;
	enum claims_state state;
	struct loop_timer timer;
	TAILQ_HEAD(, claim_path) paths;
	LIST_HEAD(, claim_device) devices;
	struct claim_waiters released, claimed;
};

static void claims_advance(struct disk_claims *claims);

/* ---- devices ---- */

static void device_close(struct worker_job *job)
{
	close(((struct claim_device *)job)->fd);
}

static void device_on_closed(struct worker_job *job)
{
	struct claim_device *device = (struct claim_device *)job;
	struct disk_claims *claims = device->claims;

	if (job->error != 0) {
		device_close(job);
	}
	LIST_REMOVE(device, entry);
	free(device);
	claims_advance(claims);
}

static void device_release(struct claim_device *device)
{
	device->closing = true;
	device->close_job.run = device_close;
	device->close_job.done = device_on_closed;
	worker_submit(device->claims->worker, "", &device->close_job);
}

static struct claim_device *device_find(const struct disk_claims *claims, dev_t number)
{
	struct claim_device *device;

	LIST_FOREACH(device, &claims->devices, entry)
	{
		if (device->number == number && !device->closing) {
			return device;
		}
	}
	return NULL;
}

/* The kernel granted the claim, so an older descriptor with this number has lost its device. */
static void device_add(struct disk_claims *claims, dev_t number, int fd)
{
	struct claim_device *removed = device_find(claims, number);
	struct claim_device *device = record_alloc(1, sizeof(*device));

	if (removed != NULL) {
		device_release(removed);
	}
	*device = (struct claim_device){ .claims = claims, .number = number, .fd = fd };
	LIST_INSERT_HEAD(&claims->devices, device, entry);
}

static bool device_is_listed(const struct claim_device *device)
{
	const struct claim_path *path;

	TAILQ_FOREACH(path, &device->claims->paths, entry)
	{
		if (path->listed && path->number == device->number) {
			return true;
		}
	}
	return false;
}

/* ---- paths ---- */

static void path_open(struct worker_job *job)
{
	struct claim_path *path = (struct claim_path *)job;
	struct stat status;

	if (stat(path->name, &status) != 0) {
		path->result.error = -errno;
		return;
	}
	if (!S_ISBLK(status.st_mode)) {
		return;
	}
	/* Read-only, because udev probes a device again when a writer closes it. */
	path->result.fd = open(path->name, O_RDONLY | O_EXCL | O_NONBLOCK | O_CLOEXEC);
	if (path->result.fd < 0 || fstat(path->result.fd, &status) != 0) {
		path->result.error = -errno;
	}
	path->result.number = status.st_rdev;
}

static void path_on_opened(struct worker_job *job);

static void path_claim(struct claim_path *path)
{
	path->open_again = path->opening;
	if (path->opening) {
		return;
	}
	path->opening = true;
	path->result.number = 0;
	path->result.fd = -1;
	path->result.error = 0;
	path->open_job.run = path_open;
	path->open_job.done = path_on_opened;
	worker_submit(path->claims->worker, "", &path->open_job);
}

static void path_on_opened(struct worker_job *job)
{
	struct claim_path *path = (struct claim_path *)job;

	path->opening = path->timed_out = false;
	path->error = job->error != 0 ? job->error : path->result.error;
	path->number = path->result.number;
	if (path->result.fd >= 0) {
		device_add(path->claims, path->number, path->result.fd);
	}
	if (path->listed && path->open_again) {
		path_claim(path);
	}
	claims_advance(path->claims);
}

static void path_list(struct disk_claims *claims, const char *name)
{
	size_t size = strlen(name) + 1;
	struct claim_path *path;

	TAILQ_FOREACH(path, &claims->paths, entry)
	{
		if (strcmp(path->name, name) == 0) {
			path->listed = true;
			return;
		}
	}
	path = record_alloc(1, sizeof(*path) + size);
	path->claims = claims;
	path->listed = true;
	memcpy(path->name, name, size);
	TAILQ_INSERT_TAIL(&claims->paths, path, entry);
}

static int path_error(const struct claim_path *path)
{
	if (path->number != 0 && device_find(path->claims, path->number) != NULL) {
		return 0;
	}
	return path->opening ? -ETIMEDOUT : path->error;
}

/* ---- requests ---- */

static void waiters_add(struct claim_waiters *waiters, struct gather *gather)
{
	struct claim_waiter *waiter = record_alloc(1, sizeof(*waiter));

	waiter->gather = gather;
	gather_add(gather);
	STAILQ_INSERT_TAIL(waiters, waiter, entry);
}

/* A waiter may set the next list from here; that list's waiters are not ended. */
static void waiters_end(struct claim_waiters *waiters, int error, const char *reason)
{
	struct claim_waiter *waiter = STAILQ_FIRST(waiters);

	STAILQ_INIT(waiters);
	while (waiter != NULL) {
		struct claim_waiter *next = STAILQ_NEXT(waiter, entry);

		gather_end(waiter->gather, error, reason);
		free(waiter);
		waiter = next;
	}
}

static void claims_release_unlisted(struct disk_claims *claims)
{
	struct claim_device *device;
	struct claim_path *next;

	for (struct claim_path *path = TAILQ_FIRST(&claims->paths); path != NULL; path = next) {
		next = TAILQ_NEXT(path, entry);
		if (!path->listed && !path->opening) {
			TAILQ_REMOVE(&claims->paths, path, entry);
			free(path);
		}
	}
	LIST_FOREACH(device, &claims->devices, entry)
	{
		if (!device->closing && !device_is_listed(device)) {
			device_release(device);
		}
	}
}

/* A release also waits for the open of a path that has left the list: it may yet claim a device. */
static bool claims_must_wait(const struct disk_claims *claims)
{
	const struct claim_device *device;
	const struct claim_path *path;

	LIST_FOREACH(device, &claims->devices, entry)
	{
		if (device->closing && !device->timed_out) {
			return true;
		}
	}
	TAILQ_FOREACH(path, &claims->paths, entry)
	{
		if (path->opening && !path->timed_out &&
		    (!path->listed || claims->state == CLAIMS_CLAIMING)) {
			return true;
		}
	}
	return false;
}

static void claims_on_timeout(void *ctx)
{
	struct disk_claims *claims = ctx;
	struct claim_device *device;
	struct claim_path *path;

	LIST_FOREACH(device, &claims->devices, entry)
	{
		device->timed_out = device->closing;
	}
	TAILQ_FOREACH(path, &claims->paths, entry)
	{
		path->timed_out = path->opening;
	}
	claims_advance(claims);
}

static void claims_open_all(struct disk_claims *claims)
{
	struct claim_path *path;

	claims->state = CLAIMS_CLAIMING;
	loop_timer_set(claims->loop, &claims->timer, CLAIM_WAIT_MS, claims_on_timeout, claims);
	TAILQ_FOREACH(path, &claims->paths, entry)
	{
		if (path->listed) {
			path_claim(path);
		}
	}
}

static void claims_reply(struct disk_claims *claims)
{
	char reason[VX_REASON_MAX] = "";
	const struct claim_path *path;
	int error = 0;

	claims->state = CLAIMS_IDLE;
	loop_timer_cancel(&claims->timer);
	TAILQ_FOREACH(path, &claims->paths, entry)
	{
		error = path->listed ? path_error(path) : 0;
		if (error != 0) {
			snprintf(reason, sizeof(reason), "cannot claim %.300s: %s", path->name,
				 error == -EBUSY ? "it is mounted, or another program or device "
						   "holds it exclusively"
						 : vx_strerror(error));
			break;
		}
	}
	waiters_end(&claims->claimed, error, reason);
}

static void claims_advance(struct disk_claims *claims)
{
	/* While opens run, a device that one path has left may turn up under another one. */
	if (claims->state != CLAIMS_CLAIMING || !claims_must_wait(claims)) {
		claims_release_unlisted(claims);
	}
	if (claims->state == CLAIMS_RELEASING && !claims_must_wait(claims)) {
		claims_open_all(claims);
		waiters_end(&claims->released, 0, NULL);
	}
	if (claims->state == CLAIMS_CLAIMING && !claims_must_wait(claims)) {
		claims_reply(claims);
	}
}

struct disk_claims *disk_claims_create(struct loop *loop, struct worker *worker)
{
	struct disk_claims *claims = record_alloc(1, sizeof(*claims));

	claims->loop = loop;
	claims->worker = worker;
	TAILQ_INIT(&claims->paths);
	LIST_INIT(&claims->devices);
	STAILQ_INIT(&claims->released);
	STAILQ_INIT(&claims->claimed);
	return claims;
}

void disk_claims_free(struct disk_claims *claims)
{
	struct claim_device *device = LIST_FIRST(&claims->devices);
	struct claim_path *path = TAILQ_FIRST(&claims->paths);

	loop_timer_cancel(&claims->timer);
	while (device != NULL) {
		struct claim_device *next = LIST_NEXT(device, entry);

		close(device->fd);
		free(device);
		device = next;
	}
	while (path != NULL) {
		struct claim_path *next = TAILQ_NEXT(path, entry);

		free(path);
		path = next;
	}
	free(claims);
}

void disk_claims_set(struct disk_claims *claims, char *const *paths, size_t count,
		     struct gather *released, struct gather *claimed)
{
	struct claim_path *path;

	TAILQ_FOREACH(path, &claims->paths, entry)
	{
		path->listed = false;
	}
	for (size_t i = 0; i < count; i++) {
		path_list(claims, paths[i]);
	}
	waiters_add(&claims->released, released);
	waiters_add(&claims->claimed, claimed);
	claims->state = CLAIMS_RELEASING;
	loop_timer_set(claims->loop, &claims->timer, RELEASE_WAIT_MS, claims_on_timeout, claims);
	claims_advance(claims);
}

void disk_claims_retain(struct disk_claims *claims, bool (*keep)(void *ctx, const char *path),
			void *ctx)
{
	struct claim_path *path;

	TAILQ_FOREACH(path, &claims->paths, entry)
	{
		path->listed = path->listed && keep(ctx, path->name);
	}
	claims_release_unlisted(claims);
}
