// SPDX-License-Identifier: GPL-2.0-or-later
/* The steps that state what a command, an application or the log must show. */
#include <errno.h>
#include <string.h>

#include "base/proto.h"
#include "tests/lifesim/application.h"
#include "tests/lifesim/host.h"
#include "tests/lifesim/journal.h"
#include "tests/lifesim/player.h"

#define POLL_US (500 * MS)
#define LIMIT_US (120 * SECONDS) /* for one command or transfer */

/* Returns true if the expectation holds on the host now. Otherwise it fills in "seen". */
typedef bool probe_fn(const struct step *step, struct host *host);

static char seen[FAILURE_SIZE];
#define unmet(...) (snprintf(seen, sizeof(seen), __VA_ARGS__), false)

/* The applications that a step has left waiting. await-io has dealt with the first ones. */
static struct process **waiting;
static size_t waiting_count, awaited_count;

/* The command that runs beside the script. */
static struct {
	struct host *host;
	struct shell_job *job;
} begun;

static bool holds(const struct step *step, probe_fn *probe)
{
	const uint64_t hosts = step->hosts != 0 ? step_hosts(step) : 1;

	for (unsigned int i = 0; i < world.host_count; i++) {
		if ((hosts & 1u << i) != 0 && !probe(step, &world.host[i])) {
			return false;
		}
	}
	return hosts != 0 || unmet("no host has the role that the step names");
}

static void expect(const struct step *step, probe_fn *probe)
{
	uint64_t until_us = world.now_us + step->within_us;

	while (!holds(step, probe)) {
		if (world.now_us >= until_us) {
			world_fail("EXPECT %s", seen);
		}
		thread_sleep(POLL_US);
	}
	if (step->within_us != 0 && world.now_us > until_us + POLL_US) {
		world_fail("EXPECT it holds %.1f s too late",
			   (double)(world.now_us - until_us) / SECONDS);
	}
	for (until_us = world.now_us + step->throughout_us; world.now_us < until_us;) {
		thread_sleep(POLL_US);
		if (!holds(step, probe)) {
			world_fail("EXPECT it does not last: %s", seen);
		}
	}
}

/* ---- commands and the log ---- */

static bool job_fits(const struct step *step, const struct host *host, struct shell_job *job)
{
	const int status = shell_wait(job, LIMIT_US);
	const bool status_fits = step->status == STATUS_ANY || step->status == (uint64_t)status ||
				 (step->status == STATUS_FAILS && status != 0);

	return (status >= 0 && status_fits &&
		(step->output == NULL || regexec(step->output, job->output, 0, NULL, 0) == 0) &&
		(step->lacks == NULL || regexec(step->lacks, job->output, 0, NULL, 0) != 0)) ||
	       unmet("on %s the command has status %d and this output:\n%s", host->node, status,
		     job->output);
}

static bool command_probe(const struct step *step, struct host *host)
{
	return job_fits(step, host, shell_start(host, step->command));
}

void expect_play_begin(const struct step *step)
{
	struct model_volume *snapshot = model_named(step->snapshot);

	if (snapshot != NULL) {
		snapshot->may_vanish = true;
	}
	begun.host = step_host(step);
	begun.job = shell_start(begun.host, step->command);
}

void expect_play_await_command(const struct step *step)
{
	if (begun.job == NULL) {
		world_fail("EXPECT no step has begun a command");
	}
	if (!job_fits(step, begun.host, begun.job)) {
		world_fail("EXPECT %s", seen);
	}
	begun.job = NULL;
}

void expect_play_command(const struct step *step)
{
	expect(step, command_probe);
}

static bool log_probe(const struct step *step, struct host *)
{
	const char *line = step->lacks != NULL ? journal_find(step->lacks) : NULL;

	if (line != NULL) {
		return unmet("the log has this line: %s", line);
	}
	return step->output == NULL || journal_find(step->output) != NULL ||
	       unmet("the log has no such line");
}

void expect_play_log(const struct step *step)
{
	expect(step, log_probe);
}

/* ---- I/O ---- */

static bool result_fits(const struct step *step, const struct host *host,
			const struct process *process)
{
	enum io_result result = RESULT_ABSENT;

	if (process != NULL && process->alive) {
		result = RESULT_WAITS;
	} else if (process != NULL && process->status != -ENODEV) {
		result = process->status == 0 ? RESULT_OK : RESULT_FAILS;
	}
	return step->result == RESULT_ANY || step->result == result ||
	       unmet("on %s the I/O has the result \"%s\"", host->node,
		     script_words(RESULT_WORDS, 1u << result));
}

static enum io_kind step_io_kind(const struct step *step)
{
	return step->play == expect_play_write	   ? IO_WRITE
	       : step->play == expect_play_discard ? IO_DISCARD
	       : step->play == expect_play_flush   ? IO_FLUSH
						   : IO_READ;
}

static bool io_probe(const struct step *step, struct host *host)
{
	struct model_volume *volume = model_named(step->volume);
	struct process *process = volume != NULL
					  ? application_begin(host, volume, step_io_kind(step),
							      step->first, step->blocks)
					  : NULL;

	if (process != NULL && step->result == RESULT_WAITS) {
		PROTO_ADD(waiting, waiting_count, process);
	} else if (process != NULL) {
		process_wait(process, step->result == RESULT_ANY
					      ? FOREVER
					      : step->longest_us ?: LIMIT_US + step->within_us);
	}
	return result_fits(step, host, process);
}

static bool waiting_probe(const struct step *step, struct host *)
{
	for (size_t i = awaited_count; i < waiting_count; i++) {
		if (!result_fits(step, waiting[i]->host, waiting[i])) {
			return false;
		}
	}
	return awaited_count < waiting_count || unmet("no step has left I/O waiting");
}

static void io_expect(const struct step *step)
{
	if (step->result == RESULT_WAITS && !holds(step, io_probe)) {
		world_fail("EXPECT %s", seen);
	}
	expect(step, step->result == RESULT_WAITS ? waiting_probe : io_probe);
}

void expect_play_write(const struct step *step)
{
	io_expect(step);
}

void expect_play_discard(const struct step *step)
{
	io_expect(step);
}

void expect_play_flush(const struct step *step)
{
	io_expect(step);
}

void expect_play_read(const struct step *step)
{
	io_expect(step);
}

void expect_play_await_io(const struct step *step)
{
	expect(step, waiting_probe);
	if (step->result != RESULT_WAITS) {
		awaited_count = waiting_count;
	}
}
