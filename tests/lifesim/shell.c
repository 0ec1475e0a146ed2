// SPDX-License-Identifier: GPL-2.0-or-later
/* Runs the real utilities as processes of a simulated host. */
#include <getopt.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "agent/adm/adm_daemons.h"
#include "base/limits.h"
#include "base/proto.h"
#include "base/text.h"
#include "tests/lifesim/host.h"
#include "tests/lifesim/links.h"
#include "tests/lifesim/local.h"
#include "tests/lifesim/ipc.h"
#include "tests/lifesim/model.h"
#include "tests/lifesim/owners.h"
#include "tests/lifesim/wrap.h"
#include "vxconfigd/cmd/cli/utilities.h"

#define WORDS_MAX 32
#define HANG_US (120 * SECONDS)

struct job {
	struct shell_job shown;
	FILE *stream;
	size_t length;
	int argc;
	char *argv[WORDS_MAX + 1];
};

struct question {
	const char *service;
	Vx__Ipc *msg, *answer;
	int timeout_ms;
};

static const struct {
	const char *name;
	int (*run)(const struct tool_io *io, int argc, char **argv);
} utilities[] = {
#define UTILITY_ROW(name) { #name, name##_run },
	UTILITIES(UTILITY_ROW)
#undef UTILITY_ROW
};

/* simulators.mk gives its main() this name. */
int vxclustadm_main(int argc, char **argv);

/* The other verbs of vxclustadm would reach the real machine. */
#define CLUSTER_VERBS "nodestate nidmap setmaster startnode stopnode maystop resourcestate reinit"

/* The real function asks in child processes. A simulated daemon answers unless it hangs. */
WRAP(void, adm_daemons_ask, struct adm_daemon daemon[ADM_DAEMONS], unsigned int limit_ms,
     double stretch)
{
	static const char *const names[] = { [ADM_CLUSTD] = "vxclustd",
					     [ADM_CONFIGD] = "vxconfigd",
					     [ADM_IOD] = "vxiod" };

	(void)limit_ms, (void)stretch;
	for (size_t i = 0; i < ADM_DAEMONS; i++) {
		const struct process *process = process_find(world.running->host, names[i]);

		daemon[i] = (struct adm_daemon){ .name = names[i],
						 .pid = process != NULL ? process->pid : 0,
						 .answers = process != NULL &&
							    process->hangs_since_us == 0 };
	}
}

bool shell_knows(const char *line)
{
	const size_t length = strcspn(line, " ;");
	const char *verb = line + length + strspn(line + length, " ");

	for (size_t i = 0; i < VX_COUNT_OF(utilities); i++) {
		if (text_list_find(utilities[i].name, line, length) == 0) {
			return true;
		}
	}
	return text_list_find("vxclustadm", line, length) == 0 &&
	       text_list_find(CLUSTER_VERBS, verb, strcspn(verb, " ;")) >= 0;
}

static int job_main(void *ctx)
{
	struct job *job = ctx;
	struct tool_io io = { .out = job->stream, .err = job->stream };

	if (strcmp(job->argv[0], "vxclustadm") == 0) {
		optind = 0;
		return vxclustadm_main(job->argc, job->argv);
	}
	client_init(&io.client, job->stream);
	for (size_t i = 0; i < VX_COUNT_OF(utilities); i++) {
		if (strcmp(utilities[i].name, job->argv[0]) == 0) {
			return utilities[i].run(&io, job->argc, job->argv);
		}
	}
	world_fail("SETUP there is no utility %s", job->argv[0]);
}

struct shell_job *shell_start(struct host *host, const char *line)
{
	struct job *job = world_alloc(sizeof(*job));
	char typed[LINE_MAX];

	local_translate(host, line, typed, sizeof(typed));

	char *rest = proto_string(typed);

	world_trace("%s# %s", host->node, line);
	owners_on_command(host, line);
	model_on_command(line);
	job->argv[job->argc++] = strsep(&rest, " ");
	while (rest != NULL && job->argc < WORDS_MAX) {
		char *word = strsep(&rest, " ");

		if (word[0] != '\0') {
			job->argv[job->argc++] = word;
		}
	}
	job->stream = open_memstream(&job->shown.output, &job->length);
	job->shown.process = process_start(host, job->argv[0], job_main, job);
	job->shown.process->output = job->stream;
	links_on_command(line, job->shown.process);
	if (!host->up) {
		process_kill(job->shown.process);
	}
	return &job->shown;
}

int shell_wait(struct shell_job *job, uint64_t limit_us)
{
	if (!process_wait(job->process, limit_us)) {
		process_kill(job->process);
	}
	fflush(((struct job *)job)->stream);
	if (job->process->status != 0 || job->output[0] != '\0') {
		world_trace("%s: status %d\n%s", job->process->name, job->process->status,
			    job->output);
	}
	return job->process->status;
}

int shell_run(struct host *host, const char *format, ...)
{
	char line[512];
	va_list args;

	va_start(args, format);
	vsnprintf(line, sizeof(line), format, args);
	va_end(args);
	return shell_wait(shell_start(host, line), HANG_US);
}

/* The reply may overtake the load of the change, and the request outlives a killed utility. */
bool shell_may_act(const struct process *utility)
{
	return utility != NULL &&
	       (utility->alive ||
		world.now_us < utility->ended_us + (utility->status < 0 ? HANG_US : 20 * MS));
}

static int question_main(void *ctx)
{
	struct question *question = ctx;
	struct ipc_call *call = NULL;
	int error = ipc_call_open(question->service, &call);

	if (error == 0) {
		error = ipc_call_ask(call, question->msg, question->timeout_ms, &question->answer);
		ipc_call_close(call);
	}
	return error;
}

Vx__Ipc *shell_ask(struct host *host, const char *service, Vx__Ipc *question, int timeout_ms)
{
	struct question asked = { .service = service, .msg = question, .timeout_ms = timeout_ms };

	if (host->up && !host->is_paused) {
		process_wait(process_start(host, "query", question_main, &asked), FOREVER);
	}
	return asked.answer;
}
