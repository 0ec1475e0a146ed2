// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The configuration copies of one group: carries out what the core decides (copies_core.h), with
 * worker threads, and keeps the queue of operations.
 */
#include "vxconfigd/store/copies.h"

#include <assert.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/errors.h"
#include "base/fault.h"
#include "base/id.h"
#include "base/log.h"
#include "base/mutant.h"
#include "base/proto.h"
#include "base/timeouts.h"
#include "vxconfigd/store/copies_core.h"
#include "vxconfigd/store/copies_write.h"
#include "vxconfigd/store/copy_reserve.h"
#include "vxconfigd/disk/disk.h"
#include "vxconfigd/disk/disk_io.h"
#include "vxconfigd/metadata/record/record.h"

/* Disks that were given, not yet taken over. */
struct copies_disks {
	size_t count;
	struct copies_disk disk[];
};

struct copies_op {
	STAILQ_ENTRY(copies_op) next;
	struct copies_disks *disks; /* from this operation on; NULL: those of the one before */
	struct copies_task task;
	void (*read_done)(void *ctx, struct copies_found *found);
	void (*claim_done)(void *ctx, int error, uint64_t max_epoch, const char *reason);
	void (*write_done)(void *ctx, int error, const char *reason);
	void *ctx;
};

struct copies_waiter {
	STAILQ_ENTRY(copies_waiter) next;
	void (*done)(void *ctx);
	void *ctx;
};

/* Where a copy is. A job takes the open disk with it and brings it back. */
struct copies_path {
	char *path; /* NULL: not seen by this node */
	char *target; /* the device node that locate() named last; NULL: path itself is opened */
	char udid[UDID_SIZE];
	uint32_t lease_block; /* 0: not known */
	struct disk_io *io; /* NULL: not open, or with a job */
	bool bad; /* it was told that the copy there cannot be used */
	unsigned int turn; /* counts changes of path: what a job brings back may be of the old one */
};

struct copies {
	struct worker *worker;
	copies_locate_fn *locate;
	void *locate_ctx;
	copies_claim_fn *claim;
	void *claim_ctx;
	copies_written_fn *written;
	void *written_ctx;
	struct copies_core core;
	struct copies_path path[COPIES_ROOM];
	struct copies_job *job[COPIES_ROOM]; /* NULL: that copy has none */
	STAILQ_HEAD(, copies_op) ops; /* the first one runs, once started */
	struct copies_disks *disks_next; /* for the next operation that is given; NULL: no others */
	STAILQ_HEAD(, copies_waiter) waiters;
	struct loop_timer kick, answer_timer;
	uint64_t began_ms; /* of the round */
	size_t decide_jobs; /* 0 or 1 */
	bool force_next;
	bool running;
};

struct copies_job {
	struct worker_job job;
	struct copies *copies;
	size_t copy;
	unsigned int turn;
	char *path;
	char udid[UDID_SIZE];
	struct disk_io *io;
	bool write;
	char dgid[DISK_ID_SIZE], diskid[DISK_ID_SIZE];
	struct copy_steps steps;
	struct copies_body *body;
	struct lease_claim claim;
	uint32_t lease_block; /* 0: the write needs no lease */
	atomic_bool is_taken; /* by the worker, which runs it, or by the main thread, which withdraws it */
	bool is_withdrawn;

	int error;
	char reason[VX_REASON_MAX];
	struct copy_image *image;
};

static void copies_kick(struct copies *copies);
static void copies_step(struct copies *copies, const struct copies_event *event);

static void disks_free(struct copies_disks *disks)
{
	for (size_t i = 0; disks != NULL && i < disks->count; i++) {
		free((char *)disks->disk[i].diskid);
		free((char *)disks->disk[i].path);
	}
	free(disks);
}

static struct copies_disks *disks_clone(const struct copies_disk *disk, size_t count)
{
	struct copies_disks *disks = record_alloc(1, sizeof(*disks) + count * sizeof(*disk));

	disks->count = count;
	for (size_t i = 0; i < count; i++) {
		disks->disk[i].diskid = proto_string(disk[i].diskid);
		disks->disk[i].path = disk[i].path != NULL ? proto_string(disk[i].path) : NULL;
	}
	return disks;
}

int copies_create(struct worker *worker, const char *dgid, const struct copies_disk *disk,
		  size_t count, struct copies **out_copies)
{
	struct copies *copies = record_alloc(1, sizeof(*copies));

	copies->worker = worker;
	STAILQ_INIT(&copies->ops);
	STAILQ_INIT(&copies->waiters);
	copies_core_init(&copies->core, dgid, id_make_u64());

	int rc = copies_set_disks(copies, disk, count);

	if (rc != 0) {
		copies_free(copies);
		return rc;
	}
	*out_copies = copies;
	return 0;
}

void copies_free(struct copies *copies)
{
	if (copies == NULL) {
		return;
	}
	assert(copies_idle(copies) && STAILQ_EMPTY(&copies->waiters));
	loop_timer_cancel(&copies->kick);
	loop_timer_cancel(&copies->answer_timer);
	for (size_t i = 0; i < COPIES_ROOM; i++) {
		disk_io_close(copies->path[i].io);
		free(copies->path[i].path);
		free(copies->path[i].target);
	}
	copies_core_clear(&copies->core);
	disks_free(copies->disks_next);
	free(copies);
}

int copies_set_disks(struct copies *copies, const struct copies_disk *disk, size_t count)
{
	if (count > VX_DISKS_MAX) {
		return -VX_E_FULL;
	}
	disks_free(copies->disks_next);
	copies->disks_next = disks_clone(disk, count);
	return 0;
}

void copies_locate_by(struct copies *copies, copies_locate_fn *locate, void *ctx)
{
	copies->locate = locate;
	copies->locate_ctx = ctx;
}

void copies_guard_by(struct copies *copies, copies_claim_fn *claim, void *ctx)
{
	copies->claim = claim;
	copies->claim_ctx = ctx;
}

void copies_report_to(struct copies *copies, copies_written_fn *written, void *ctx)
{
	copies->written = written;
	copies->written_ctx = ctx;
}

/* Closes the disk, which is at the path where (owned; may be NULL) from now on. */
static void copies_path_move(struct copies_path *path, char *where)
{
	disk_io_close(path->io);
	free(path->path);
	free(path->target);
	*path = (struct copies_path){ .path = where, .bad = path->bad, .turn = path->turn + 1 };
}

void copies_close_device(struct copies *copies, const char *diskid)
{
	for (size_t i = 0; i < COPIES_ROOM; i++) {
		struct copies_path *path = &copies->path[i];

		if (diskid == NULL || strcmp(copies->core.copy[i].diskid, diskid) == 0) {
			disk_io_close(path->io);
			path->io = NULL;
			path->turn += copies->job[i] != NULL;
		}
	}
}

/* A disk that the last scan missed keeps the device that it had. */
static void copies_path_locate(struct copies *copies, struct copies_path *path, const char *diskid)
{
	const struct disk *disk = copies->locate != NULL ? copies->locate(copies->locate_ctx, diskid) : NULL;

	if (disk == NULL || disk->target == NULL ||
	    (path->target != NULL && strcmp(path->target, disk->target) == 0 && strcmp(path->udid, disk->udid) == 0)) {
		return;
	}
	copies_path_move(path, proto_string(disk->path));
	path->target = proto_string(disk->target);
	memcpy(path->udid, disk->udid, sizeof(path->udid));
	path->lease_block = disk_label_lease_block(&disk->label.layout);
}

/* Between two operations. */
static int copies_take_disks(struct copies *copies, struct copies_disks *disks)
{
	size_t index[VX_DISKS_MAX];
	int rc = copies_core_set_disks(&copies->core, disks->disk, disks->count, index);

	for (size_t i = 0; rc == 0 && i < disks->count; i++) {
		struct copies_path *path = &copies->path[index[i]];
		struct copies_disk *disk = &disks->disk[i];

		if (path->path != NULL && disk->path != NULL &&
		    strcmp(path->path, disk->path) == 0) {
			continue;
		}
		copies_path_move(path, (char *)disk->path);
		if (disk->path != NULL) {
			copies_path_locate(copies, path, disk->diskid);
		}
		disk->path = NULL;
	}
	return rc;
}

/* What became of the places that the core gave up: their disks are closed. */
static void copies_paths_prune(struct copies *copies)
{
	for (size_t i = 0; i < COPIES_ROOM; i++) {
		struct copies_path *path = &copies->path[i];

		if (!copies->core.copy[i].used && path->path != NULL) {
			copies_path_move(path, NULL);
		}
	}
}

static int job_read_blocks(void *ctx, uint32_t block, uint32_t blocks, uint8_t *out)
{
	return disk_io_read(ctx, block, blocks, out);
}

/* D44: a new owner waits longer after its bid than a write takes to follow this read. */
static int job_check_lease(struct copies_job *job, const struct copy_write *write)
{
	struct lease_pair pair;
	int error = disk_io_read_lease(job->io, job->lease_block, job->diskid, job->dgid, &pair);

	if (error != 0) {
		snprintf(job->reason, sizeof(job->reason), "cannot read its lease: %s", vx_strerror(error));
	} else if (lease_is_superseded(&pair, job->claim)) {
		snprintf(job->reason, sizeof(job->reason), "host %s has taken its lease", lease_newest(&pair)->host);
		error = -VX_E_OWNER;
	} else if (write->block < job->lease_block + LEASE_BLOCKS && write->block + write->blocks > job->lease_block) {
		snprintf(job->reason, sizeof(job->reason), "the configuration does not fit its private region");
		error = -VX_E_NOSPACE;
	}
	return error;
}

static bool job_may_write(void *ctx)
{
	static const struct copy_write none;
	struct copies_job *job = ctx;

	return job->lease_block == 0 || job_check_lease(job, &none) == 0;
}

static void job_write_steps(struct copies_job *job)
{
	for (size_t i = 0; i < job->steps.count && job->error == 0; i++) {
		const struct copy_write *write = &job->steps.write[i];

		if (job->lease_block != 0 && (job->error = job_check_lease(job, write)) != 0) {
			return;
		}
		job->error = disk_io_write(job->io, write->block, write->blocks, write->data);
		FAULT(P9_PART);
		if (job->error == 0) {
			job->error = disk_io_flush(job->io);
		}
	}
	if (job->error != 0) {
		snprintf(job->reason, sizeof(job->reason), "write failed: %s", vx_strerror(job->error));
	} else if (job->body != NULL && !LIFE_MUTANT(D59_RESERVE)) {
		copy_reserve(job->io, &job->steps, job_may_write, job);
	}
}

/* In a worker thread. */
static void job_run(struct worker_job *base)
{
	struct copies_job *job = (struct copies_job *)base;

	if (atomic_exchange(&job->is_taken, true)) {
		return;
	}
	if (job->io != NULL && job->write && !job->io->writable) {
		disk_io_close(job->io);
		job->io = NULL;
	}
	if (job->io == NULL) {
		job->error = disk_io_open(job->path, job->udid, job->write ? DISK_IO_WRITE : DISK_IO_READ,
					  &job->io, job->reason);
	}
	if (job->error == 0 && job->write) {
		job_write_steps(job);
		FAULT(P10_COPY);
	} else if (job->error == 0) {
		struct copy_reader reader = { job_read_blocks, job->io };

		job->error = copy_image_read_to_repair(&reader, job->dgid, job->diskid, &job->image, job->reason);
	}
	if (job->error != 0) {
		disk_io_close(job->io); /* the next one opens it afresh */
		job->io = NULL;
	}
}

/* Told once, until it is well again. A disk that left the group (-VX_E_NODISK) is no fault. */
static void job_tell(struct copies_path *path, const struct copies_job *job, const struct copies_event *event)
{
	const char *reason = event->error != 0		? event->reason
			     : event->image != NULL ? event->image->damage
						    : NULL;
	bool bad = reason != NULL && event->error != -VX_E_NODISK;

	if (!bad && job->write && job->body == NULL) {
		return; /* a claim, or a record: it says nothing about the rest */
	}
	if (bad && !path->bad) {
		log_warning("dgid=%s disk=%s its configuration copy cannot be used: %s%s", job->dgid,
			    path->path, reason,
			    event->error == 0 ? ": the next change of the group rewrites it" : "");
	} else if (!bad && path->bad) {
		log_notice("dgid=%s disk=%s its configuration copy is %s", job->dgid, path->path,
			   job->write ? "written anew" : "usable again");
	}
	path->bad = bad;
}

static void job_done(struct worker_job *base)
{
	struct copies_job *job = (struct copies_job *)base;
	struct copies *copies = job->copies;
	struct copies_path *path = &copies->path[job->copy];
	struct copies_event event = {
		.kind = job->write ? EVENT_WRITTEN : EVENT_READ,
		.copy = job->copy,
		.error = base->error != 0 ? base->error : job->error,
		.reason = base->error != 0 ? vx_strerror(base->error) : job->reason,
		.image = job->image,
	};

	copies->job[job->copy] = NULL;
	if (path->turn == job->turn && !job->is_withdrawn) {
		job_tell(path, job, &event);
	}
	if (job->write && !job->is_withdrawn && copies->written != NULL) {
		copies->written(copies->written_ctx, job->diskid, event.error);
	}
	if (path->turn == job->turn && path->io == NULL) {
		path->io = job->io;
	} else {
		disk_io_close(job->io);
	}
	copy_steps_free(&job->steps);
	copies_body_put(job->body);
	copies_step(copies, &event);
	free(job->path);
	free(job);
}

static void copies_submit(struct copies *copies, struct copies_effect *effect)
{
	const struct core_copy *copy = &copies->core.copy[effect->copy];
	struct copies_path *path = &copies->path[effect->copy];
	struct copies_job *job = record_alloc(1, sizeof(*job));

	copies_path_locate(copies, path, copy->diskid);
	job->path = proto_string(path->target != NULL ? path->target : path->path);
	job->job.run = job_run;
	job->job.done = job_done;
	job->copies = copies;
	job->copy = effect->copy;
	job->turn = path->turn;
	job->io = path->io;
	path->io = NULL;
	job->write = effect->kind == EFFECT_WRITE;
	job->steps = effect->steps;
	job->body = effect->body;
	memcpy(job->dgid, copies->core.dgid, sizeof(job->dgid));
	memcpy(job->diskid, copy->diskid, sizeof(job->diskid));
	memcpy(job->udid, path->udid, sizeof(job->udid));

	const struct lease_claim *claim = copies->claim != NULL ? copies->claim(copies->claim_ctx, job->dgid) : NULL;

	if (claim != NULL) {
		job->claim = *claim;
		job->lease_block = path->lease_block;
	}
	copies->job[effect->copy] = job;
	worker_submit(copies->worker, path->path, &job->job);
}

struct decide_job {
	struct worker_job job;
	struct copies *copies;
};

/* In a worker thread: nothing that it reads changes until it is done. */
static void decide_run(struct worker_job *base)
{
	copies_core_decide(&((struct decide_job *)base)->copies->core);
}

static void decide_done(struct worker_job *base)
{
	struct decide_job *job = (struct decide_job *)base;
	struct copies *copies = job->copies;
	const struct copies_event event = { .kind = EVENT_DECIDED };

	if (base->error != 0) {
		copies_core_decide(&copies->core); /* no room for the job: then here */
	}
	free(job);
	copies_step(copies, &event);
}

static void copies_submit_decide(struct copies *copies)
{
	struct decide_job *job = record_alloc(1, sizeof(*job));
	char queue[DISK_ID_SIZE + 8];

	job->job.run = decide_run;
	job->job.done = decide_done;
	job->copies = copies;
	snprintf(queue, sizeof(queue), "group %s", copies->core.dgid);
	worker_submit(copies->worker, queue, &job->job);
}

static void op_free(struct copies_op *op)
{
	proto_free(op->task.content);
	proto_free(op->task.change);
	free(op->task.before_packed);
	disks_free(op->disks);
	free(op);
}

static void copies_answer(struct copies *copies)
{
	struct copies_op *op = STAILQ_FIRST(&copies->ops);
	struct copies_task *task = &op->task;

	loop_timer_cancel(&copies->answer_timer);
	switch (task->kind) {
	case TASK_READ:
		op->read_done(op->ctx, &task->found);
		break;
	case TASK_CLAIM:
		op->claim_done(op->ctx, task->error, task->found.max_epoch, task->reason);
		break;
	case TASK_CHECKPOINT:
	case TASK_APPEND:
		op->write_done(op->ctx, task->error, task->reason);
		break;
	}
	copies_core_end(&copies->core);
	copies_paths_prune(copies);
	STAILQ_REMOVE_HEAD(&copies->ops, next);
	copies->running = false;
	op_free(op);
}

/* Returns the shortest silence among the disks that the round waits for. */
static uint64_t copies_silence_ms(struct copies *copies)
{
	uint64_t silence_ms = UINT64_MAX;

	for (size_t i = 0; i < COPIES_ROOM; i++) {
		if (copies->core.copy[i].waited) {
			silence_ms = MIN(silence_ms, worker_silence_ms(copies->worker, copies->path[i].path));
		}
	}
	return silence_ms;
}

/* D57, D58. The limits of a reconfiguration leave no more time for the other tasks. */
static bool copies_round_is_over(struct copies *copies)
{
	uint64_t waited_ms = clock_ms() - copies->began_ms, silence_ms = copies_silence_ms(copies);

	if (copies_core_has_enough(&copies->core)) {
		return waited_ms >= VX_COPY_ANSWER_MS || (silence_ms >= VX_COPY_SILENT_MS && !LIFE_MUTANT(D57_COPIES));
	}
	if (silence_ms >= VX_DISK_ANSWER_MS && copies_core_has_half(&copies->core) && !LIFE_MUTANT(D57_HALF)) {
		return true;
	}
	bool is_slow = copies->core.task->kind == TASK_APPEND && silence_ms < VX_DISK_ANSWER_MS && !LIFE_MUTANT(D58_COPIES);

	return waited_ms >= (is_slow ? VX_COPY_SLOW_MS : VX_COPY_ANSWER_MS);
}

/* D20: a write that still waits behind another job of its disk has not been sent, and now never will be. */
static void copies_withdraw_writes(struct copies *copies)
{
	for (size_t i = 0; i < COPIES_ROOM && !LIFE_MUTANT(D20_WITHDRAW); i++) {
		struct copies_job *job = copies->job[i];

		if (job != NULL && job->write && !atomic_exchange(&job->is_taken, true)) {
			job->is_withdrawn = true;
			copies_core_withdraw(&copies->core, i);
		}
	}
}

static void copies_timeout(void *ctx)
{
	const struct copies_event event = { .kind = EVENT_TIMEOUT };
	struct copies *copies = ctx;

	if (copies_round_is_over(copies)) {
		copies_withdraw_writes(copies);
		copies_step(copies, &event);
	} else {
		loop_timer_set(worker_loop(copies->worker), &copies->answer_timer, VX_SILENCE_POLL_MS,
			       copies_timeout, copies);
	}
}

static void copies_step(struct copies *copies, const struct copies_event *event)
{
	struct copies_effects effects;
	bool submitted = false;

	copies_core_step(&copies->core, event, &effects);
	for (size_t i = 0; i < effects.count; i++) {
		switch (effects.effect[i].kind) {
		case EFFECT_READ:
		case EFFECT_WRITE:
			copies_submit(copies, &effects.effect[i]);
			submitted = true;
			break;
		case EFFECT_DECIDE:
			copies_submit_decide(copies);
			break;
		case EFFECT_ANSWER:
			copies_answer(copies);
			break;
		}
	}
	if (submitted) {
		copies->began_ms = clock_ms();
		loop_timer_set(worker_loop(copies->worker), &copies->answer_timer, VX_SILENCE_POLL_MS,
			       copies_timeout, copies);
	} else if (!copies_core_waits(&copies->core)) {
		loop_timer_cancel(&copies->answer_timer);
	}
	copies_kick(copies);
}

/* From the loop: starts the next operation, tells who waits for the end of the writes. */
static void copies_next(void *ctx)
{
	struct copies *copies = ctx;
	struct copies_op *op = STAILQ_FIRST(&copies->ops);
	struct copies_waiter *waiter;

	if (op != NULL && !copies->running) {
		int rc = op->disks != NULL ? copies_take_disks(copies, op->disks) : 0;
		const struct copies_event event = {
			.kind = EVENT_TASK, .task = &op->task, .error = rc, .reason = vx_strerror(rc)
		};

		copies->running = true;
		copies_step(copies, &event);
		return;
	}
	if (copies_writes(copies) == 0 && (waiter = STAILQ_FIRST(&copies->waiters)) != NULL) {
		STAILQ_REMOVE_HEAD(&copies->waiters, next);
		copies_kick(copies);
		waiter->done(waiter->ctx);
		free(waiter);
	}
}

/* Is there something for copies_next() to do? Then it is called from the loop, not from here. */
static void copies_kick(struct copies *copies)
{
	bool start = !STAILQ_EMPTY(&copies->ops) && !copies->running;
	bool tell = !STAILQ_EMPTY(&copies->waiters) && copies_writes(copies) == 0;

	if (start || tell) {
		loop_timer_set(worker_loop(copies->worker), &copies->kick, 0, copies_next, copies);
	}
}

static struct copies_op *op_create(enum copies_task_kind kind, void *ctx)
{
	struct copies_op *op = record_alloc(1, sizeof(*op));

	op->task.kind = kind;
	op->ctx = ctx;
	return op;
}

static void op_queue(struct copies *copies, struct copies_op *op)
{
	op->disks = copies->disks_next;
	copies->disks_next = NULL;
	op->task.force = copies->force_next;
	copies->force_next = false;
	STAILQ_INSERT_TAIL(&copies->ops, op, next);
	copies_kick(copies);
}

void copies_read(struct copies *copies, uint64_t max_seq,
		 void (*done)(void *ctx, struct copies_found *found), void *ctx)
{
	struct copies_op *op = op_create(TASK_READ, ctx);

	op->task.max_seq = max_seq;
	op->read_done = done;
	op_queue(copies, op);
}

void copies_claim(struct copies *copies, uint64_t epoch, const struct private_claimant by[CLAIMANTS],
		  void (*done)(void *ctx, int error, uint64_t max_epoch, const char *reason), void *ctx)
{
	struct copies_op *op = op_create(TASK_CLAIM, ctx);

	op->task.epoch = epoch;
	memcpy(op->task.by, by, sizeof(op->task.by));
	op->claim_done = done;
	op_queue(copies, op);
}

static void checkpoint_queue(struct copies *copies, const Vx__Checkpoint *content, bool close,
			     void (*done)(void *ctx, int error, const char *reason), void *ctx)
{
	struct copies_op *op = op_create(TASK_CHECKPOINT, ctx);

	op->task.content = proto_clone(content);
	op->task.close = close;
	op->write_done = done;
	op_queue(copies, op);
}

void copies_checkpoint(struct copies *copies, const Vx__Config *config, Vx__Member *const *member,
		       size_t member_count, void (*done)(void *ctx, int error, const char *reason), void *ctx)
{
	Vx__Checkpoint content = VX__CHECKPOINT__INIT;

	content.config = (Vx__Config *)config;
	content.durable = (Vx__Member **)member;
	content.n_durable = member_count;
	checkpoint_queue(copies, &content, false, done, ctx);
}

void copies_close(struct copies *copies, const Vx__Config *config,
		  void (*done)(void *ctx, int error, const char *reason), void *ctx)
{
	Vx__Checkpoint content = VX__CHECKPOINT__INIT;

	content.config = (Vx__Config *)config;
	checkpoint_queue(copies, &content, true, done, ctx);
}

void copies_append(struct copies *copies, uint64_t epoch, uint64_t seq, const Vx__Change *change,
		   const Vx__Config *config_before,
		   void (*done)(void *ctx, int error, const char *reason), void *ctx)
{
	struct copies_op *op = op_create(TASK_APPEND, ctx);
	Vx__Checkpoint before = VX__CHECKPOINT__INIT;

	before.config = (Vx__Config *)config_before;
	op->task.change = proto_clone(change);
	op->task.epoch = epoch;
	op->task.seq = seq;
	op->task.before_epoch = config_before->epoch;
	op->task.before_seq = config_before->seq;
	/* only where the journal may not be gone on with */
	op->task.force = copies->force_next;
	if (!STAILQ_EMPTY(&copies->ops) || copies->disks_next != NULL ||
	    !copies_append_ready(&copies->core, &op->task)) {
		op->task.before_packed = proto_pack(&before, &op->task.before_length);
	}
	op->write_done = done;
	op_queue(copies, op);
}

void copies_force(struct copies *copies, bool force)
{
	copies->force_next = force;
}

bool copies_lack_one(const struct copies *copies)
{
	for (size_t i = 0; copies->disks_next != NULL && i < copies->disks_next->count; i++) {
		if (copies->disks_next->disk[i].path == NULL) {
			return true;
		}
	}
	return copies_core_lacks_one(&copies->core);
}

size_t copies_count_current(const struct copies *copies)
{
	size_t count = 0;

	for (size_t i = 0; i < COPIES_ROOM; i++) {
		count += copies->core.copy[i].enabled && copies->core.copy[i].healthy;
	}
	return count;
}

bool copies_idle(const struct copies *copies)
{
	return STAILQ_EMPTY(&copies->ops) && !copies_core_busy(&copies->core);
}

size_t copies_writes(const struct copies *copies)
{
	const struct copies_op *op;
	size_t count = copies_core_writes(&copies->core);

	STAILQ_FOREACH(op, &copies->ops, next)
	{
		count += op->task.kind != TASK_READ;
	}
	return count;
}

void copies_when_written(struct copies *copies, void (*done)(void *ctx), void *ctx)
{
	struct copies_waiter *waiter = record_alloc(1, sizeof(*waiter));

	waiter->done = done;
	waiter->ctx = ctx;
	STAILQ_INSERT_TAIL(&copies->waiters, waiter, next);
	copies_kick(copies);
}
