// SPDX-License-Identifier: GPL-2.0-or-later
/* vxclustadm resourcestate: asks the three daemons within one time limit. */
#include "agent/adm/adm_resource.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <unistd.h>

#include "agent/adm/adm_monitor.h"
#include "agent/adm/group_verdict.h"
#include "base/errors.h"
#include "base/ipc/ipc.h"
#include "base/ipc/ipc_utility.h"
#include "base/loop.h"
#include "base/paths.h"
#include "base/proto.h"
#include "base/text.h"
#include "base/timeouts.h"

#define QUESTIONS_MAX 6

struct inquiry {
	struct resource_facts facts;
	const struct adm_options *options;
	unsigned int time_ms; /* for all answers of one round */
	uint64_t last_ms;     /* when the last round must have ended */
	uint64_t end_ms;
	Vx__Ipc *answer[QUESTIONS_MAX];
	size_t answer_count;
};

static int call_daemon(enum adm_daemon_index daemon, Vx__Ipc *question, uint64_t end_ms,
		       Vx__Ipc **out_answer)
{
	struct ipc_call *call = NULL;
	int rc;

	do {
		rc = ipc_call_open_look(adm_daemon_service(daemon), ipc_check_deadline, &end_ms,
					&call);
	} while (rc == -VX_E_TIMEOUT && clock_ms() < end_ms);
	if (rc == 0 && daemon == ADM_CLUSTD) {
		rc = ipc_register_utility(call);
	}
	if (rc == 0) {
		uint64_t now_ms = clock_ms();

		rc = ipc_call_ask(call, question, now_ms < end_ms ? (int)(end_ms - now_ms) : 1,
				  out_answer);
	}
	ipc_call_close(call);
	return rc;
}

/* Returns an answer of the expected kind, or NULL. A daemon that has failed is not asked again. */
static const Vx__Ipc *ask(struct inquiry *inquiry, enum adm_daemon_index daemon, Vx__Ipc *question,
			  Vx__Ipc__BodyCase expected)
{
	uint64_t least_ms = clock_ms() + VX_RESOURCE_LEAST_MS;
	int *error = &inquiry->facts.error[daemon];
	Vx__Ipc *answer = NULL;

	if (!inquiry->facts.daemon[daemon].answers || *error != 0) {
		return NULL;
	}
	*error = call_daemon(daemon, question,
			     inquiry->end_ms > least_ms ? inquiry->end_ms : least_ms, &answer);
	if (*error != 0) {
		return NULL;
	}
	inquiry->answer[inquiry->answer_count++] = answer;
	if (answer->body_case != expected) {
		*error = answer->error != 0 ? answer->error : -VX_E_PROTO;
		return NULL;
	}
	return answer;
}

static void ask_clustd(struct inquiry *inquiry)
{
	Vx__AdmQuery query = VX__ADM_QUERY__INIT;
	Vx__Ipc question = VX__IPC__INIT;

	question.body_case = VX__IPC__BODY_ADM_QUERY;
	question.adm_query = &query;

	const Vx__Ipc *answer = ask(inquiry, ADM_CLUSTD, &question, VX__IPC__BODY_ADM_STATE);

	inquiry->facts.node = answer != NULL ? answer->adm_state : NULL;
}

static void ask_iod(struct inquiry *inquiry, bool opens)
{
	Vx__IodQuery query = VX__IOD_QUERY__INIT;
	Vx__Ipc question = VX__IPC__INIT;

	query.volumes = true;
	query.opens = opens;
	question.body_case = VX__IPC__BODY_IOD_QUERY;
	question.iod_query = &query;

	const Vx__Ipc *answer = ask(inquiry, ADM_IOD, &question, VX__IPC__BODY_IOD_REPORT);

	inquiry->facts.io = answer != NULL ? answer->iod_report : NULL;
	inquiry->facts.has_opens = answer != NULL && opens;
}

static const Vx__Reply *ask_configd(struct inquiry *inquiry, const char *tool, const char *verb,
				    const char *group)
{
	Vx__Request request = VX__REQUEST__INIT;
	Vx__Ipc question = VX__IPC__INIT;

	request.tool = (char *)tool;
	request.verb = (char *)verb;
	request.group = (char *)group;
	question.body_case = VX__IPC__BODY_REQUEST;
	question.request = &request;

	const Vx__Ipc *answer = ask(inquiry, ADM_CONFIGD, &question, VX__IPC__BODY_REPLY);

	return answer != NULL && answer->reply->exit_code == 0 ? answer->reply : NULL;
}

static void ask_about_group(struct inquiry *inquiry, bool disks)
{
	struct resource_facts *facts = &inquiry->facts;

	facts->groups = ask_configd(inquiry, "vxdg", "list", "");

	bool imported = resource_find_group(facts->groups, facts->group) != NULL;

	/* vxconfigd passes this question on to vxiod, and would wait for one that hangs. */
	if (imported && facts->io != NULL) {
		facts->volumes = ask_configd(inquiry, "vxinfo", "info", facts->group);
	}
	if (disks) {
		facts->disks = imported ? ask_configd(inquiry, "vxdisk", "path", facts->group)
					: ask_configd(inquiry, "vxdisk", "list", "");
	}
}

static void inquiry_forget(struct inquiry *inquiry)
{
	const struct resource_facts *facts = &inquiry->facts;

	while (inquiry->answer_count > 0) {
		proto_free(inquiry->answer[--inquiry->answer_count]);
	}
	inquiry->facts = (struct resource_facts){ .group = facts->group,
						  .dgid = facts->dgid,
						  .volume = facts->volume };
}

static const struct resource_facts *inquiry_run(void *ctx, bool with_disks)
{
	struct inquiry *inquiry = ctx;
	const uint64_t now_ms = clock_ms();

	inquiry_forget(inquiry);
	inquiry->end_ms =
		with_disks ? inquiry->last_ms : MIN(inquiry->last_ms, now_ms + inquiry->time_ms);

	const unsigned int time_ms =
		(unsigned int)(MAX(inquiry->end_ms, now_ms + VX_RESOURCE_LEAST_MS) - now_ms);

	adm_daemons_ask(inquiry->facts.daemon, time_ms,
			time_ms > VX_RESOURCE_MS ? (double)time_ms / VX_RESOURCE_MS : 1);
	ask_clustd(inquiry);
	ask_iod(inquiry, inquiry->options->opens || inquiry->facts.volume != NULL);
	inquiry->facts.mode = ask_configd(inquiry, "vxdctl", "mode", "");
	if (inquiry->facts.group != NULL) {
		ask_about_group(inquiry, with_disks);
	}
	return &inquiry->facts;
}

static void inquiry_monitor(struct inquiry *inquiry)
{
	const struct monitor_job job = { .volumes = inquiry->options->read,
					 .except = inquiry->options->except,
					 .end_ms = inquiry->last_ms,
					 .ask = inquiry_run,
					 .ctx = inquiry };
	char text[4 * VX_REASON_MAX];

	inquiry->time_ms /= 3;

	const struct monitor_verdict verdict = monitor_run(&job);

	text_escape(verdict.text, text, sizeof(text));
	resource_print(stdout, &inquiry->facts);
	printf("verdict=%s\nverdict_text=%s\n", monitor_result_word(verdict.result), text);
}

int adm_resourcestate(const struct adm_options *options, int count, char **word)
{
	const unsigned int default_ms = options->read != NULL ? 3 * VX_RESOURCE_MS : VX_RESOURCE_MS;
	const unsigned int time_ms =
		options->timeout_s > 0 ? options->timeout_s * 1000 : default_ms;
	struct inquiry inquiry = { .facts = { .group = count > 0 ? word[0] : NULL,
					      .volume = count > 1 ? word[1] : NULL,
					      .dgid = options->dgid },
				   .options = options,
				   .time_ms = time_ms,
				   .last_ms = clock_ms() + time_ms };

	if (count == 0 && (options->dgid != NULL || options->disks)) {
		return adm_error(ADM_USAGE, "resourcestate: --dgid and --disks need a disk group");
	}
	if ((count == 0 && options->read != NULL) ||
	    (options->read == NULL && options->except != NULL)) {
		return adm_error(
			ADM_USAGE,
			"resourcestate: --read needs a disk group, and --except needs --read");
	}
	if (access(path_run_dir(), X_OK) != 0 && errno == EACCES) {
		return adm_error(ADM_PERMISSION);
	}
	if (options->read != NULL) {
		inquiry_monitor(&inquiry);
	} else {
		resource_print(stdout, inquiry_run(&inquiry, options->disks));
	}
	inquiry_forget(&inquiry);
	return 0;
}

int adm_judge(const struct adm_options *options, int count, char **word)
{
	static const struct {
		const char *name;
		struct group_verdict (*judge)(const char *facts);
	} questions[] = { { "monitor", group_judge_monitor },
			  { "start", group_judge_start },
			  { "started", group_judge_started },
			  { "stopped", group_judge_stopped } };
	char *facts = NULL;
	size_t size = 0, i = 0;

	(void)options, (void)count;
	while (i < VX_COUNT_OF(questions) && strcmp(questions[i].name, word[0]) != 0) {
		i++;
	}
	if (i == VX_COUNT_OF(questions)) {
		return adm_error(ADM_USAGE, "judge: give monitor, start, started or stopped");
	}

	const struct group_verdict verdict =
		questions[i].judge(getdelim(&facts, &size, '\0', stdin) > 0 ? facts : "");

	printf("%d %s\n", verdict.status, verdict.reason);
	free(facts);
	return 0;
}
