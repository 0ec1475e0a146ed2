// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Freezes the file systems of a snapshot (V87). A worker finds the block devices that are in use.
 * Each of them gets a helper process of its own, so one that hangs keeps no other frozen.
 */
#include "volio/control/freeze.h"

#include <errno.h>
#include <poll.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/sysmacros.h>
#include <unistd.h>

#include "base/process/child.h"
#include "base/errors.h"
#include "base/log.h"
#include "base/proto.h"
#include "base/timeouts.h"
#include "volio/control/context.h"
#include "volio/link/control.h"
#include "volio/os/fs_freeze.h"
#include "volio/os/users.h"
#include "volio/volume/volume.h"

/* How many helpers in turn are started to thaw after one that was killed. */
#define THAW_TRIES 3

/* The file system of one volume. */
struct freezer {
	struct freeze *freeze;
	char volume[VX_NAME_MAX + 1];
	dev_t device;
	int socket; /* to the helper; -1: closed, which makes the helper thaw */
	bool awaited, frozen;
	unsigned int thaws;
};

struct freeze {
	struct worker_job job; /* first, so that its callbacks find the rest */
	LIST_ENTRY(freeze) entry;
	struct iod *iod;
	Vx__IodSuspend *request;
	uint64_t client_id, cookie, began_ms;
	struct loop_timer timer;
	bool replied, ended;
	bool is_for_all_nodes;
	const struct freezer *lapsed; /* one whose helper has thawed too early */
	size_t awaited;		      /* helpers that have not replied */
	size_t users;		      /* the worker job, the helpers, and the list */
	size_t count;
	struct freezer *freezer;
	struct user *user; /* of each freezer's device */
};

static void freeze_put(struct freeze *freeze)
{
	if (--freeze->users == 0) {
		proto_free(freeze->request);
		free(freeze->freezer);
		free(freeze->user);
		free(freeze);
	}
}

static void freeze_reply(struct freeze *freeze, int error, const char *reason)
{
	loop_timer_cancel(&freeze->timer);
	if (!freeze->replied) {
		freeze->replied = true;
		control_answer(freeze->iod->control, freeze->client_id, freeze->cookie, error,
			       reason);
	}
}

static void freezer_close(struct freezer *freezer)
{
	if (freezer->awaited) {
		loop_fd_del(freezer->freeze->iod->loop, freezer->socket);
		freezer->awaited = false;
	}
	if (freezer->socket >= 0) {
		close(freezer->socket);
		freezer->socket = -1;
	}
}

/* The freeze may be freed when this returns. */
static void freeze_finish(struct freeze *freeze, int error, const char *reason)
{
	if (freeze->ended) {
		return;
	}
	freeze->ended = true;
	freeze_reply(freeze, error, reason);
	for (size_t i = 0; i < freeze->count; i++) {
		freezer_close(&freeze->freezer[i]);
	}
	LIST_REMOVE(freeze, entry);
	freeze_put(freeze);
}

static void freezer_fail(struct freezer *freezer, int error, const char *why)
{
	char reason[VX_REASON_MAX];

	snprintf(reason, sizeof(reason), "the file system on volume %s cannot be frozen: %.300s",
		 freezer->volume, why);
	freeze_finish(freezer->freeze, error, reason);
}

static void freezer_on_reply(void *ctx, int)
{
	struct freezer *freezer = ctx;
	struct freeze *freeze = freezer->freeze;
	struct fs_freeze_reply reply;

	if (recv(freezer->socket, &reply, sizeof(reply), MSG_DONTWAIT) != sizeof(reply)) {
		freezer_fail(freezer, -EIO, "the helper process has died");
		return;
	}
	if (reply.error != 0) {
		freezer_fail(freezer, reply.error, reply.reason);
		return;
	}
	loop_fd_del(freeze->iod->loop, freezer->socket);
	freezer->awaited = false;
	freezer->frozen = reply.frozen;
	freeze->is_for_all_nodes |= reply.is_for_all_nodes;
	if (reply.frozen) {
		log_notice("vol=%s: its file system is frozen for a snapshot", freezer->volume);
	}
	if (--freeze->awaited == 0) {
		freeze_reply(freeze, 0, NULL);
	}
}

static void freezer_on_exit(void *ctx, const struct child_end *end);

/* The time limit is for a helper that was stopped. Its death starts another one, which thaws. */
static int freezer_spawn(struct freezer *freezer, const char *argument, int socket)
{
	char device[32];
	const char *const argv[] = { "/proc/self/exe", argument, device, NULL };
	const struct child_spec spec = { .argv = argv,
					 .socket = socket,
					 .timeout_ms = socket >= 0 ? VX_FROZEN_MS : 0 };
	struct child *child = NULL;

	snprintf(device, sizeof(device), "%u:%u", major(freezer->device), minor(freezer->device));

	int error =
		child_spawn(freezer->freeze->iod->loop, &spec, freezer_on_exit, freezer, &child);

	freezer->freeze->users += error == 0;
	return error;
}

static void freezer_on_exit(void *ctx, const struct child_end *end)
{
	struct freezer *freezer = ctx;
	struct freeze *freeze = freezer->freeze;

	if (freezer->awaited) {
		freezer_on_reply(freezer, 0);
	}
	if (freezer->frozen) {
		freeze->lapsed = freezer;
	}
	if (end->status != 0 &&
	    (freezer->thaws++ == THAW_TRIES || freezer_spawn(freezer, FS_THAW_ARGUMENT, -1) != 0)) {
		log_err("vol=%s: its file system may have stayed frozen: run fsfreeze -u on it",
			freezer->volume);
	}
	freeze_put(freeze);
}

static int freezer_start(struct freezer *freezer)
{
	int pair[2];

	if (socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0, pair) != 0) {
		return -errno;
	}
	freezer->socket = pair[0];

	int error = freezer_spawn(freezer, FS_FREEZE_ARGUMENT, pair[1]);

	close(pair[1]);
	if (error == 0) {
		error = loop_fd_add(freezer->freeze->iod->loop, freezer->socket, POLLIN,
				    freezer_on_reply, freezer);
	}
	freezer->awaited = error == 0;
	freezer->freeze->awaited += error == 0;
	return error;
}

static void freeze_find_users(struct worker_job *job)
{
	struct freeze *freeze = (struct freeze *)job;

	users_find(freeze->user, freeze->count, USERS_MOUNTS, nullptr);
}

static void freeze_on_users(struct worker_job *job)
{
	struct freeze *freeze = (struct freeze *)job;

	if (job->error != 0) {
		freeze_finish(freeze, job->error, "too many jobs wait");
	}
	for (size_t i = 0; !freeze->ended && i < freeze->count; i++) {
		int error = freeze->user[i].who[0] != '\0' ? freezer_start(&freeze->freezer[i]) : 0;

		if (error != 0) {
			freezer_fail(&freeze->freezer[i], error, vx_strerror(error));
		}
	}
	if (freeze->awaited == 0) {
		freeze_reply(freeze, 0, NULL);
	}
	freeze_put(freeze);
}

static void freeze_on_timeout(void *ctx)
{
	struct freeze *freeze = ctx;

	for (size_t i = 0; i < freeze->count; i++) {
		if (freeze->freezer[i].awaited) {
			freezer_fail(
				&freeze->freezer[i], -VX_E_TIMEOUT,
				"it takes too long to write its cache; run sync, and try again");
			return;
		}
	}
	freeze_finish(freeze, -VX_E_TIMEOUT, "the search for mounted file systems takes too long");
}

static void freeze_add_volume(struct freeze *freeze, const struct volume *volume)
{
	const struct front_ops *front = freeze->iod->front_table[FRONT_block];
	dev_t device = volume != NULL && volume->device[FRONT_block] != NULL
			       ? front->device_number(volume->device[FRONT_block])
			       : 0;

	if (device != 0) {
		struct freezer *freezer = &freeze->freezer[freeze->count];

		*freezer = (struct freezer){ .freeze = freeze, .device = device, .socket = -1 };
		snprintf(freezer->volume, sizeof(freezer->volume), "%s", volume->conf->name);
		freeze->user[freeze->count++].device = device;
	}
}

void freeze_request(struct iod *iod, uint64_t client_id, const Vx__Ipc *msg)
{
	const Vx__IodSuspend *request = msg->iod_suspend;
	struct freeze *freeze = record_alloc(1, sizeof(*freeze));
	struct freezer *freezer = record_alloc(request->n_split_rid, sizeof(*freezer));
	struct user *user = record_alloc(request->n_split_rid, sizeof(*user));

	*freeze = (struct freeze){ .job = { .run = freeze_find_users, .done = freeze_on_users },
				   .iod = iod,
				   .request = proto_clone(request),
				   .client_id = client_id,
				   .cookie = msg->cookie,
				   .began_ms = clock_ms(),
				   .users = 1,
				   .freezer = freezer,
				   .user = user };
	LIST_INSERT_HEAD(&iod->dispatch->freezes, freeze, entry);
	for (size_t i = 0; i < request->n_split_rid; i++) {
		freeze_add_volume(freeze, iod_volume(iod, request->dgid, request->split_rid[i]));
	}
	if (freeze->count == 0) {
		freeze_finish(freeze, 0, NULL);
		return;
	}
	freeze->users++;
	loop_timer_set(iod->loop, &freeze->timer, VX_FREEZE_MS, freeze_on_timeout, freeze);
	worker_submit(iod->worker, "", &freeze->job);
}

/* A helper thaws at its deadline, which this process may not have noticed yet. */
static const struct freezer *freeze_lapsed(const struct freeze *freeze)
{
	for (size_t i = 0; i < freeze->count; i++) {
		if (freeze->freezer[i].frozen && clock_ms() - freeze->began_ms >= VX_FROZEN_MS) {
			return &freeze->freezer[i];
		}
	}
	return freeze->lapsed;
}

static struct freeze *freeze_find(const struct iod *iod, const ProtobufCBinaryData *txid)
{
	struct freeze *freeze = LIST_FIRST(&iod->dispatch->freezes);

	while (freeze != NULL && (freeze->request->txid.len != txid->len ||
				  memcmp(freeze->request->txid.data, txid->data, txid->len) != 0)) {
		freeze = LIST_NEXT(freeze, entry);
	}
	return freeze;
}

void freeze_end(struct iod *iod, const ProtobufCBinaryData *txid)
{
	struct freeze *freeze = freeze_find(iod, txid);

	if (freeze != NULL) {
		freeze_finish(freeze, -ECANCELED, "the transaction has ended");
	}
}

int freeze_on_drained(struct iod *iod, const ProtobufCBinaryData *txid, char *out_reason)
{
	const struct freeze *freeze = freeze_find(iod, txid);
	const struct freezer *lapsed = freeze != NULL ? freeze_lapsed(freeze) : NULL;

	if (lapsed != NULL) {
		snprintf(out_reason, VX_REASON_MAX,
			 "the file system on volume %s was thawed before the snapshot: try again",
			 lapsed->volume);
	}
	if (freeze != NULL && !freeze->is_for_all_nodes) {
		freeze_end(iod, txid);
	}
	return lapsed != NULL ? -VX_E_TIMEOUT : 0;
}

void freeze_lift(struct iod *iod, const char *dgid, bool all)
{
	struct freeze *next = LIST_FIRST(&iod->dispatch->freezes);

	while (next != NULL) {
		struct freeze *freeze = next;

		next = LIST_NEXT(freeze, entry);
		if (strcmp(freeze->request->dgid, dgid) == 0 &&
		    (all || !control_asker_is_there(iod->control, freeze->client_id))) {
			freeze_finish(freeze, -ECANCELED, "the transaction has ended");
		}
	}
}
