// SPDX-License-Identifier: GPL-2.0-or-later
/* What vxclustd asks of Pacemaker. */
#include "agent/pacemaker/pacemaker.h"

#include <assert.h>
#include <errno.h>
#include <limits.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/process/child.h"
#include "base/errors.h"
#include "base/limits.h"
#include "base/log.h"
#include "base/paths.h"
#include "base/proto.h"
#include "base/timeouts.h"

#define PACEMAKER_ARGS_MAX 12
#define PACEMAKER_LOG_MAX 200 /* of a tool's output in a log line */

struct pacemaker_request {
	char *argv[PACEMAKER_ARGS_MAX];			     /* ends with NULL */
	void (*fn)(void *ctx, enum pacemaker_answer answer); /* NULL: nobody wants the output */
	void *ctx;
	uint32_t timeout_ms;
	bool reads_cib;	    /* the output goes to cib_parse() */
	bool reads_stops;   /* the output goes to cib_stops_without_quorum() */
	bool fences, split; /* the options follow the fencing policy when the tool starts */
	bool reports_failure;
};

struct pacemaker_lane {
	struct pacemaker *pacemaker;
	struct child *child; /* runs the first request; NULL: idle */
	struct pacemaker_request *queue[VX_TOOL_QUEUE_MAX];
	size_t count;
	struct loop_timer timer; /* a tool that could not be started is told from the loop */
	bool failing;		 /* the last tool failed and that was logged */
};

struct pacemaker {
	struct loop *loop;
	struct pacemaker_lane node, fencing, attribute;
	struct cib cib; /* as last read */
	struct loop_timer cib_timer;
};

static void pacemaker_start(struct pacemaker_lane *lane);

/* ---- requests ---- */

static void pacemaker_request_free(struct pacemaker_request *request)
{
	if (request != NULL) {
		for (size_t i = 0; i < PACEMAKER_ARGS_MAX; i++) {
			free(request->argv[i]);
		}
		free(request);
	}
}

/* Words up to NULL. */
__attribute__((sentinel)) static struct pacemaker_request *pacemaker_request_new(const char *tool,
										 ...)
{
	struct pacemaker_request *request = record_alloc(1, sizeof(*request));
	const char *word = tool;
	va_list words;

	request->timeout_ms = VX_TOOL_MS;
	va_start(words, tool);
	for (size_t i = 0; word != NULL; i++, word = va_arg(words, const char *)) {
		assert(i + 1 < PACEMAKER_ARGS_MAX);
		request->argv[i] = strdup(word);
		if (request->argv[i] == NULL) {
			pacemaker_request_free(request);
			request = NULL;
			break;
		}
	}
	va_end(words);
	return request;
}

/* Nothing that a tool would take for an option, and nothing that XML or a shell would mind. */
static bool pacemaker_name_is_good(const char *name)
{
	size_t length = strlen(name);

	return length > 0 && length <= VX_NODENAME_MAX && name[0] != '-' &&
	       strspn(name, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._-:") ==
		       length;
}

/* ---- lanes ---- */

static struct pacemaker_request *pacemaker_take(struct pacemaker_lane *lane)
{
	struct pacemaker_request *request = lane->queue[0];

	assert(lane->count > 0);
	lane->count--;
	memmove(lane->queue, lane->queue + 1, lane->count * sizeof(lane->queue[0]));
	return request;
}

/* Why a tool failed: its first line, or in XML the text of its first error. */
static const char *pacemaker_why(const char *output, int *out_length)
{
	const char *error = strstr(output, "<error>");
	const char *why = error != NULL ? error + strlen("<error>") : output;
	size_t length = strcspn(why, error != NULL ? "<\n" : "\n");

	*out_length = length > PACEMAKER_LOG_MAX ? PACEMAKER_LOG_MAX : (int)length;
	return why;
}

static void pacemaker_log_end(struct pacemaker_lane *lane, const struct pacemaker_request *request,
			      const struct child_end *end)
{
	if (end->status == 0) {
		if (lane->failing) {
			log_notice("pacemaker: %s works again", request->argv[0]);
		}
		lane->failing = false;
		log_debug("pacemaker: %s %s done", request->argv[0], request->argv[2]);
		return;
	}
	if (!lane->failing) {
		int length;
		const char *why = pacemaker_why(end->output, &length);

		log_err("pacemaker: %s failed (%s %d): %.*s", request->argv[0],
			end->timed_out	  ? "no answer, signal"
			: end->status < 0 ? "signal"
					  : "exit code",
			abs(end->status), length, why);
	}
	lane->failing = true;
}

/* Reads the answer out of what `crm_mon --output-as=xml --include=options` printed. Pacemaker 3.0.2
 * renamed the option and its attribute; the new name counts where both are. */
static enum pacemaker_answer pacemaker_read_fencing(const char *xml)
{
	static const char *const name[] = { " fencing-enabled=\"", " stonith-enabled=\"" };

	for (size_t i = 0; i < VX_COUNT_OF(name); i++) {
		const char *at = strstr(xml, name[i]);

		if (at != NULL) {
			at += strlen(name[i]);
			return strncasecmp(at, "true\"", 5) == 0    ? PACEMAKER_YES
			       : strncasecmp(at, "false\"", 6) == 0 ? PACEMAKER_NO
								    : PACEMAKER_UNKNOWN;
		}
	}
	return PACEMAKER_UNKNOWN;
}

/* crm_mon fails at once where it finds no Pacemaker. */
static enum pacemaker_answer pacemaker_answer(const struct pacemaker_request *request, const struct child_end *end)
{
	if (end->status == 0 && request->reads_stops) {
		return cib_stops_without_quorum(end->output) ? PACEMAKER_YES : PACEMAKER_NO;
	}
	if (end->status == 0) {
		return pacemaker_read_fencing(end->output);
	}
	return end->timed_out || end->status < 0 ? PACEMAKER_UNKNOWN : PACEMAKER_ABSENT;
}

static void pacemaker_on_cib_timer(void *ctx);

/* No event announces a changed property, and vxstatus must learn that fencing was disabled. */
static void pacemaker_cib_schedule(struct pacemaker *pacemaker)
{
	loop_timer_set(pacemaker->loop, &pacemaker->cib_timer,
		       pacemaker->cib.fencing_disabled ? VX_CIB_UNFENCED_MS : VX_CIB_REFRESH_MS,
		       pacemaker_on_cib_timer, pacemaker);
}

static void pacemaker_on_cib_timer(void *ctx)
{
	pacemaker_cib_schedule(ctx);
	(void)pacemaker_cib_refresh(ctx);
}

static void pacemaker_on_end(void *ctx, const struct child_end *end)
{
	struct pacemaker_lane *lane = ctx;
	struct pacemaker_request *request = pacemaker_take(lane);

	lane->child = NULL;
	pacemaker_log_end(lane, request, end);
	if (request->reads_cib && end->status == 0) {
		cib_parse(end->output, &lane->pacemaker->cib);
		pacemaker_cib_schedule(lane->pacemaker);
	}
	if (request->fn != NULL) {
		request->fn(request->ctx, pacemaker_answer(request, end));
	}
	pacemaker_request_free(request);
	pacemaker_start(lane);
}

static void pacemaker_on_start_failure(void *ctx)
{
	struct pacemaker_lane *lane = ctx;
	struct child_end end = { .status = 127, .output = "cannot be started" };

	pacemaker_on_end(lane, &end);
}

/* The fencer merges only requests with the same action, so ours must have the action of Pacemaker's own. */
static int pacemaker_spawn_fencing(struct pacemaker_lane *lane)
{
	const struct pacemaker_request *request = lane->queue[0];
	const struct cib *cib = &lane->pacemaker->cib;
	uint32_t delay_s = request->split ? cib->priority_delay_s : 0;
	char timeout[16], delay[16];
	const char *const argv[] = {
		request->argv[0],
		cib->fence_action == CIB_FENCE_OFF ? "--fence" : "--reboot",
		request->argv[2],
		"--tolerance",
		"3",
		"--timeout",
		timeout,
		delay_s > 0 ? "--delay" : NULL,
		delay,
		NULL,
	};
	const struct child_spec spec = {
		.argv = argv,
		.socket = -1,
		.timeout_ms = (cib->fence_timeout_s + delay_s) * 1000 + VX_FENCE_TOOL_MS,
		.expendable = true,
	};

	snprintf(timeout, sizeof(timeout), "%u", cib->fence_timeout_s);
	snprintf(delay, sizeof(delay), "%u", delay_s);
	log_notice("node=%s pacemaker: the fencer is told to %s (time-out %s s, delay %s s)",
		   request->argv[2], cib->fence_action == CIB_FENCE_OFF ? "turn it off" : "reboot it",
		   timeout, delay);
	return child_spawn(lane->pacemaker->loop, &spec, pacemaker_on_end, lane, &lane->child);
}

static int pacemaker_spawn(struct pacemaker_lane *lane)
{
	if (lane->queue[0]->fences) {
		return pacemaker_spawn_fencing(lane);
	}

	const struct child_spec spec = {
		.argv = (const char *const *)lane->queue[0]->argv,
		.socket = -1,
		.timeout_ms = lane->queue[0]->timeout_ms,
		.expendable = true,
	};

	return child_spawn(lane->pacemaker->loop, &spec, pacemaker_on_end, lane, &lane->child);
}

static void pacemaker_start(struct pacemaker_lane *lane)
{
	if (lane->child != NULL || lane->count == 0 || lane->timer.armed) {
		return;
	}
	if (pacemaker_spawn(lane) != 0) {
		lane->child = NULL;
		loop_timer_set(lane->pacemaker->loop, &lane->timer, 0, pacemaker_on_start_failure,
			       lane);
	}
}

/* Takes the request, also when it fails. */
static int pacemaker_add(struct pacemaker_lane *lane, struct pacemaker_request *request)
{
	if (request == NULL) {
		return -ENOMEM;
	}
	if (lane->count == VX_TOOL_QUEUE_MAX) {
		pacemaker_request_free(request);
		return -VX_E_FULL;
	}
	lane->queue[lane->count++] = request;
	pacemaker_start(lane);
	return 0;
}

/* ---- what can be asked ---- */

int pacemaker_terminate(struct pacemaker *pacemaker, const char *node)
{
	if (!pacemaker_name_is_good(node)) {
		return -VX_E_SYNTAX;
	}
	log_notice("node=%s pacemaker: asked to fence it (attribute terminate)", node);
	return pacemaker_add(&pacemaker->node,
			     pacemaker_request_new("attrd_updater", "-n", "terminate", "-U", "true",
						   "-N", node, NULL));
}

static bool pacemaker_lane_has(const struct pacemaker_lane *lane, const char *node)
{
	for (size_t i = 0; i < lane->count; i++) {
		if (strcmp(lane->queue[i]->argv[2], node) == 0) {
			return true;
		}
	}
	return false;
}

static int pacemaker_add_cib_query(struct pacemaker_lane *lane)
{
	struct pacemaker_request *request;

	if (lane->count > 1 && lane->queue[lane->count - 1]->reads_cib) {
		return 0; /* one is waiting already */
	}
	request = pacemaker_request_new("cibadmin", "--query", "--no-children", "--xpath", CIB_XPATH,
					NULL);
	if (request != NULL) {
		request->reads_cib = true;
		request->timeout_ms = VX_CIB_QUERY_MS;
	}
	return pacemaker_add(lane, request);
}

int pacemaker_cib_refresh(struct pacemaker *pacemaker)
{
	return pacemaker_add_cib_query(&pacemaker->node);
}

const struct cib *pacemaker_cib(const struct pacemaker *pacemaker)
{
	return &pacemaker->cib;
}

int pacemaker_fence(struct pacemaker *pacemaker, const char *node, bool split)
{
	struct pacemaker_request *request;

	if (!pacemaker_name_is_good(node)) {
		return -VX_E_SYNTAX;
	}
	if (pacemaker_lane_has(&pacemaker->fencing, node)) {
		return 0; /* it is told already */
	}
	(void)pacemaker_add_cib_query(&pacemaker->fencing); /* else the last known policy counts */
	request = pacemaker_request_new("stonith_admin", "--reboot", node, NULL);
	if (request != NULL) {
		request->fences = true;
		request->split = split;
	}
	return pacemaker_add(&pacemaker->fencing, request);
}

int pacemaker_attr_set(struct pacemaker *pacemaker, const char *name, const char *value)
{
	struct pacemaker_lane *lane = &pacemaker->attribute;

	if (!pacemaker_name_is_good(name) || !pacemaker_name_is_good(value)) {
		return -VX_E_SYNTAX;
	}
	/* the first of the queue runs already */
	for (size_t i = 1; i < lane->count; i++) {
		char **argv = lane->queue[i]->argv;

		if (strcmp(argv[2], name) == 0) {
			char *copy = strdup(value);

			if (copy == NULL) {
				return -ENOMEM;
			}
			free(argv[4]);
			argv[4] = copy;
			return 0;
		}
	}
	return pacemaker_add(lane,
			     pacemaker_request_new("attrd_updater", "-n", name, "-U", value, NULL));
}

bool pacemaker_has_resource(void)
{
	char path[PATH_MAX];
	struct stat file;

	snprintf(path, sizeof(path), "%s/resource", path_run_dir());
	return stat(path, &file) == 0 && file.st_size > 0;
}

int pacemaker_fail(struct pacemaker *pacemaker, const char *node)
{
	char path[PATH_MAX];
	struct pacemaker_request *request;

	if (!pacemaker_name_is_good(node)) {
		return -VX_E_SYNTAX;
	}
	if (!pacemaker_has_resource()) {
		return -ENOENT;
	}
	child_path_beside("vxclustadm", path);
	request = pacemaker_request_new(access(path, X_OK) == 0 ? path : "vxclustadm",
					"reportfailure", node, NULL);
	if (request != NULL) {
		request->reports_failure = true;
	}
	return pacemaker_add(&pacemaker->node, request);
}

bool pacemaker_is_told_of_failure(const struct pacemaker *pacemaker)
{
	for (size_t i = 0; i < pacemaker->node.count; i++) {
		if (pacemaker->node.queue[i]->reports_failure) {
			return false;
		}
	}
	return true;
}

int pacemaker_fencing_enabled(struct pacemaker *pacemaker,
			      void (*fn)(void *ctx, enum pacemaker_answer answer), void *ctx)
{
	struct pacemaker_request *request = pacemaker_request_new(
		"crm_mon", "--output-as=xml", "--exclude=all", "--include=options", NULL);

	if (request != NULL) {
		request->fn = fn;
		request->ctx = ctx;
	}
	return pacemaker_add(&pacemaker->node, request);
}

int pacemaker_stops_without_quorum(struct pacemaker *pacemaker, const char *node,
				   void (*fn)(void *ctx, enum pacemaker_answer answer), void *ctx)
{
	char xpath[sizeof(CIB_STOPS_XPATH) + 2 * VX_NODENAME_MAX];
	struct pacemaker_request *request;

	if (!pacemaker_name_is_good(node)) {
		return -VX_E_SYNTAX;
	}
	if (!pacemaker_has_resource()) {
		return -ENOENT;
	}
	snprintf(xpath, sizeof(xpath), CIB_STOPS_XPATH, node, node);
	request = pacemaker_request_new("cibadmin", "--query", "--no-children", "--xpath", xpath, NULL);
	if (request != NULL) {
		request->fn = fn;
		request->ctx = ctx;
		request->reads_stops = true;
		request->timeout_ms = VX_CIB_QUERY_MS;
	}
	return pacemaker_add(&pacemaker->node, request);
}

/* ---- life ---- */

int pacemaker_create(struct loop *loop, struct pacemaker **out_pacemaker)
{
	struct pacemaker *pacemaker = record_alloc(1, sizeof(*pacemaker));

	pacemaker->loop = loop;
	cib_parse("", &pacemaker->cib);
	pacemaker->node.pacemaker = pacemaker;
	pacemaker->fencing.pacemaker = pacemaker;
	pacemaker->attribute.pacemaker = pacemaker;
	*out_pacemaker = pacemaker;
	return 0;
}

static void pacemaker_lane_end(struct pacemaker_lane *lane, bool start_rest)
{
	loop_timer_cancel(&lane->timer);
	if (lane->child != NULL) {
		child_forget(lane->child);
		lane->child = NULL;
		pacemaker_request_free(pacemaker_take(lane));
	}
	while (lane->count > 0) {
		if (start_rest && pacemaker_spawn(lane) == 0) {
			child_forget(lane->child);
		}
		pacemaker_request_free(pacemaker_take(lane));
	}
}

void pacemaker_destroy(struct pacemaker *pacemaker)
{
	if (pacemaker != NULL) {
		loop_timer_cancel(&pacemaker->cib_timer);
		pacemaker_lane_end(&pacemaker->node, true);
		pacemaker_lane_end(&pacemaker->fencing, true);
		pacemaker_lane_end(&pacemaker->attribute, false);
		free(pacemaker);
	}
}
