// SPDX-License-Identifier: GPL-2.0-or-later
/* Plays a seed or a script in a process of its own. */
#include "tests/lifesim/run.h"

#include <ftw.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/text.h"
#include "tests/lifesim/files.h"
#include "tests/lifesim/player.h"
#include "tests/lifesim/tally.h"

#define RUN_CPU_S 300 /* enough for the simulated time that a run may take (player.c) */

static struct outcome *outcome; /* shared with the run */
static pid_t outcome_owner;

static void run_on_failure(const char *text)
{
	snprintf(outcome->failure, FAILURE_SIZE, "%s", text);
	outcome->line = player_line();
}

static void run_on_line(const char *line)
{
	text_append(outcome->script, sizeof(outcome->script), "%s\n", line);
}

static int remove_entry(const char *path, const struct stat *status, int type, struct FTW *walk)
{
	(void)status, (void)type, (void)walk;
	return remove(path);
}

[[noreturn]] static void run_child(struct script *script, void (*draw)(void))
{
	const struct rlimit cpu = { RUN_CPU_S, RUN_CPU_S };
	FILE *text = fmemopen(outcome->script, sizeof(outcome->script), "w");

	if (text == NULL) {
		abort();
	}
	script_print(script, text);
	fclose(text);
	setrlimit(RLIMIT_CPU, &cpu);
	world.failed = run_on_failure;
	player_run(script, draw, run_on_line);
	run_end(false);
}

void run_end(bool is_void)
{
	if (!is_void) {
		tally_end_run();
	}
	outcome->is_void = is_void;
	outcome->failure[0] = '\0';
	_exit(0);
}

static void run_await(pid_t pid)
{
	int status = 0;

	if (pid < 0 || waitpid(pid, &status, 0) != pid) {
		run_on_failure("SETUP the run cannot be started");
	} else if (WIFSIGNALED(status)) {
		snprintf(outcome->failure, FAILURE_SIZE, "CRASH %s", strsignal(WTERMSIG(status)));
	}
}

const struct outcome *run_branch(void (*fn)(void *ctx), void *ctx)
{
	struct process *const running = world.running;
	const size_t script_length = strlen(outcome->script);
	static size_t kept_length;

	world.running = NULL; /* The calls of libc are the real ones then. */
	if (kept_length !=
	    script_length) { /* Nothing is played between two branches of one point. */
		kept_length = script_length;
		files_keep();
	}
	run_resume();

	const pid_t pid = fork();

	if (pid == 0) {
		world.running = running;
		fn(ctx);
		run_end(false);
	}
	run_await(pid);
	outcome->script[script_length] = '\0';
	files_put_back();
	world.running = running;
	return outcome;
}

void run_resume(void)
{
	run_on_failure("CRASH a program has called exit()");
	outcome->is_void = false;
}

static void run(struct script *script, void (*draw)(void))
{
	if (outcome_owner != getpid()) {
		outcome_owner = getpid();
		outcome = world_alloc_shared(sizeof(*outcome));
	}
	run_resume();
	outcome->delays = script->head.first_delays;
	snprintf(world.dir, sizeof(world.dir), "%s/vxlifesim.XXXXXX",
		 access("/dev/shm", W_OK) == 0 ? "/dev/shm" : "/tmp");
	fflush(stdout);

	const pid_t pid = mkdtemp(world.dir) != NULL ? fork() : -1;

	if (pid == 0) {
		run_child(script, draw);
	}
	run_await(pid);
	nftw(world.dir, remove_entry, 16, FTW_DEPTH | FTW_PHYS);
}

const struct outcome *run_seed(uint64_t seed, const struct story_options *options)
{
	struct script script;

	story_begin(seed, options, &script);
	run(&script, story_draw);
	return outcome;
}

const struct outcome *run_drawn(struct script *script, void (*draw)(void))
{
	run(script, draw);
	return outcome;
}

const struct outcome *run_script(const struct script *script)
{
	struct script once = *script;

	do {
		run(&once, NULL);
	} while (!run_has_failed(outcome) && once.head.first_delays++ < once.head.last_delays);
	return outcome;
}
