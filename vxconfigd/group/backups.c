// SPDX-License-Identifier: GPL-2.0-or-later
/* Hands each change of a disk group to the thread that writes the backups (D36). */
#include "vxconfigd/group/backups.h"

#include <errno.h>
#include <semaphore.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "base/log.h"
#include "base/proto.h"
#include "base/timeouts.h"
#include "vxconfigd/api/request.h"
#include "vxconfigd/describe/backup_file.h"
#include "vxconfigd/group/context.h"
#include "vxconfigd/group/group.h"
#include "vxconfigd/store/backup_writer.h"

#define QUEUE_NAME "backups"
#define RECORDS_A_CHANGE 16 /* so many queued records count as one more change */
#define PAUSE_FACTOR 10	    /* the writer rests ten times as long as it has worked */

struct waiter {
	void (*done)(void *ctx, int error, const char *reason);
	void *ctx;
};

struct batch {
	struct worker_job job;
	struct backups *backups;
	struct backup_pass pass;
	size_t weight;
	struct waiter *waiter;
	size_t waiter_count;
	uint64_t took_ms;
	int error;
	char reason[VX_REASON_MAX];
};

struct backups {
	struct configd *configd;
	struct worker *worker;	      /* not shared, because a file system may hang */
	struct backup_writer *writer; /* only that thread uses it */
	struct batch *next;	      /* collects the changes */
	bool writing, resting;
	struct loop_timer timer;
	int logged_error;
	sem_t finished;
};

static void backups_kick(struct backups *backups);

static struct batch *backups_next(struct backups *backups)
{
	if (backups->next == NULL) {
		backups->next = record_alloc(1, sizeof(*backups->next));
		backups->next->backups = backups;
	}
	return backups->next;
}

int backups_start(struct configd *configd)
{
	struct backups *backups = record_alloc(1, sizeof(*backups));
	char root[PATH_MAX];

	backup_root(root);
	backups->configd = configd;
	backups->writer = backup_writer_create(root);
	sem_init(&backups->finished, 0, 0);
	configd->group_context->backups = backups;
	if (configd->sibling != NULL) {
		configd->sibling->group_context->backups = backups;
	}
	return worker_create(configd->loop, "vxconfigd-bak", 0, &backups->worker);
}

/* ---- the queue ---- */

static struct backup_change *batch_add(struct batch *batch, const struct group *group,
				       size_t records)
{
	struct backup_change change = { .time_ms = clock_wall_ms() };

	memcpy(change.dgid, group->dgid, sizeof(change.dgid));
	PROTO_ADD(batch->pass.change, batch->pass.count, change);
	batch->weight += 1 + records / RECORDS_A_CHANGE;
	return &batch->pass.change[batch->pass.count - 1];
}

/* If a transaction has several requests, the backup names one that a user has issued. */
static void change_set_author(struct backup_change *change, const Vx__Propose *propose)
{
	const Vx__Author *author = propose != NULL ? propose->author : NULL;

	for (size_t i = 0; propose != NULL && i < propose->n_also && author_is_daemon(author);
	     i++) {
		author = propose->also[i]->author;
	}
	change->automatic = author_is_daemon(author);
	change->command = proto_string(author != NULL ? author->command_line : "");
}

/* If the queue is full, the group's whole configuration follows once there is room. */
static void backups_queue(struct backups *backups, struct group *group, const Vx__Propose *propose)
{
	struct batch *batch = backups_next(backups);
	Vx__Config records = *group->config;
	struct backup_change *change;

	if (batch->weight >= VX_BACKUP_QUEUE_MAX) {
		group->backup_follows = false;
		return;
	}
	if (group->backup_follows && propose != NULL && propose->kind == VX__TXN_KIND__TXN_CHANGE) {
		change = batch_add(batch, group, propose->delta->n_put);
		change->delta = proto_clone(propose->delta);
	} else {
		records.n_outcome = 0;
		change = batch_add(batch, group, records.n_vol + records.n_plex + records.n_sd);
		change->config = proto_clone(&records);
	}
	change->epoch = records.epoch;
	change->seq = records.seq;
	change_set_author(change, propose);
	group->backup_follows = true;
}

void backups_note_change(struct group *group)
{
	struct backups *backups = group->configd->group_context->backups;

	if (backups != NULL) {
		backups_queue(backups, group,
			      group->config == group->pending.after ? group->pending.propose
								    : NULL);
		backups_kick(backups);
	}
}

void backups_note_removal(struct group *group)
{
	struct backups *backups = group->configd->group_context->backups;

	if (backups != NULL && group->config != NULL &&
	    backups_next(backups)->weight < (size_t)2 * VX_BACKUP_QUEUE_MAX) {
		batch_add(backups->next, group, 0)->destroyed =
			group->destroyed && group->backup_follows;
		backups_kick(backups);
	}
}

static void backups_catch_up(struct backups *backups)
{
	struct group *group;

	GROUP_FOREACH_ON_NODE(group, backups->configd)
	{
		if (group->config != NULL && !group->gone && !group->backup_follows) {
			backups_queue(backups, group, NULL);
		}
	}
}

/* ---- the thread ---- */

static void batch_run(struct worker_job *job)
{
	struct batch *batch = (struct batch *)job;
	uint64_t start_ms = clock_ms();

	batch->error = backup_writer_run(batch->backups->writer, &batch->pass, batch->reason);
	batch->took_ms = clock_ms() - start_ms;
}

static void backups_on_rested(void *ctx)
{
	struct backups *backups = ctx;

	backups->resting = false;
	backups_kick(backups);
}

static void backups_on_retry(void *ctx)
{
	backups_next(ctx);
	backups_on_rested(ctx);
}

static void backups_rest(struct backups *backups, const struct batch *batch)
{
	uint64_t pause_ms = batch->took_ms * PAUSE_FACTOR;

	pause_ms = pause_ms < VX_BACKUP_PAUSE_MS ? VX_BACKUP_PAUSE_MS : pause_ms;
	pause_ms = pause_ms > VX_BACKUP_PAUSE_MAX_MS ? VX_BACKUP_PAUSE_MAX_MS : pause_ms;
	backups->resting = true;
	loop_timer_set(backups->configd->loop, &backups->timer,
		       batch->error != 0 ? VX_BACKUP_RETRY_MS : (uint32_t)pause_ms,
		       batch->error != 0 ? backups_on_retry : backups_on_rested, backups);
}

static void batch_done(struct worker_job *job)
{
	struct batch *batch = (struct batch *)job;
	struct backups *backups = batch->backups;

	if (batch->error != 0 && batch->error != backups->logged_error) {
		log_warning(
			"cannot write a backup of the configuration: %s; vxconfigd goes on, and "
			"tries again",
			batch->reason);
	} else if (batch->error == 0 && backups->logged_error != 0) {
		log_notice("backups of the configuration are written again");
	}
	backups->logged_error = batch->error;
	backups->writing = false;
	backups_rest(backups, batch);
	for (size_t i = 0; i < batch->waiter_count; i++) {
		batch->waiter[i].done(batch->waiter[i].ctx, batch->error, batch->reason);
	}
	free(batch->waiter);
	free(batch);
	backups_kick(backups);
}

static void backups_submit(struct backups *backups, void (*run)(struct worker_job *job))
{
	const struct disk_set *disks = backups->configd->disks;
	struct batch *batch = backups_next(backups);

	for (size_t i = 0; disk_set_known_at(disks, i) != NULL; i++) {
		PROTO_ADD(batch->pass.disk, batch->pass.disk_count,
			  proto_clone(disk_set_known_at(disks, i)));
	}
	batch->job.run = run;
	batch->job.done = batch_done;
	backups->next = NULL;
	backups->writing = true;
	worker_submit(backups->worker, QUEUE_NAME, &batch->job);
	backups_catch_up(backups);
}

/* A caller that waits, and a queue that fills up, end the writer's rest. */
static void backups_kick(struct backups *backups)
{
	const struct batch *batch = backups->next;

	if (batch != NULL && !backups->writing &&
	    (!backups->resting || batch->waiter_count > 0 ||
	     batch->weight >= VX_BACKUP_QUEUE_MAX / 2)) {
		backups_submit(backups, batch_run);
	}
}

bool backups_flush(struct configd *configd, bool rewrite,
		   void (*done)(void *ctx, int error, const char *reason), void *ctx)
{
	struct backups *backups = configd->group_context->backups;
	struct batch *batch = backups_next(backups);
	const struct waiter waiter = { done, ctx };

	if (batch->waiter_count == VX_IPC_PEERS_MAX) {
		return false;
	}
	PROTO_ADD(batch->waiter, batch->waiter_count, waiter);
	batch->pass.rewrite |= rewrite;
	backups_kick(backups);
	return true;
}

static void batch_run_last(struct worker_job *job)
{
	batch_run(job);
	sem_post(&((struct batch *)job)->backups->finished);
}

void backups_finish(struct configd *configd)
{
	struct backups *backups = configd->group_context->backups;
	struct timespec deadline;
	int rc;

	if (backups->next == NULL && !backups->writing) {
		return;
	}
	backups_submit(backups, batch_run_last);
	clock_gettime(CLOCK_MONOTONIC, &deadline);
	deadline.tv_sec += VX_BACKUP_EXIT_MS / 1000;
	do {
		rc = sem_clockwait(&backups->finished, CLOCK_MONOTONIC, &deadline);
	} while (rc != 0 && errno == EINTR);
	if (rc != 0) {
		log_warning("the last backup of the configuration was not written in time");
	}
}
