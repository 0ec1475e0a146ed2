// SPDX-License-Identifier: GPL-2.0-or-later
/* vxtask pause, resume, set and abort against a played vxconfigd: a number becomes a volume, which is changed. */
#include "tests/unit/cmd/cmd_sample.h"

#include "tests/unit/lib/suite.h"
#include "vxconfigd/cmd/print/print_task.h"

#define TASKS 5

static struct sample_server server;
static struct sample_result result;

/* Two nodes tell of the tasks; 0 is a change that waits. Node b knows already that 65 is finished. */
static void send_tasks(struct ipc_peer *peer, const Vx__Ipc *msg)
{
	static const struct {
		uint64_t id;
		const char *group, *volume, *plex;
	} tasks[TASKS] = {
		{ 33, "data", "vol1", "" },
		{ 34, "data", "vol2", "vol2-03" },
		{ 66, "other", "vol1", "" },
		{ 65, "data", "vol3", "vol3-02" },
		{ 0, "data", "", "" },
	};
	Vx__Reply reply = VX__REPLY__INIT;
	Vx__NodeReport node[2], *node_list[] = { &node[0], &node[1] };
	Vx__IodReport io[2] = { VX__IOD_REPORT__INIT, VX__IOD_REPORT__INIT };
	Vx__Task task[TASKS], *task_list[TASKS];
	Vx__Author author = VX__AUTHOR__INIT;

	for (size_t i = 0; i < TASKS; i++) {
		vx__task__init(&task[i]);
		task[i].id = tasks[i].id;
		task[i].type = TEXT(tasks[i].plex[0] != '\0' ? "ATCOPY" : "RECOV");
		task[i].state = TEXT("R");
		task[i].group = TEXT(tasks[i].group);
		task[i].volume = TEXT(tasks[i].volume);
		task[i].plex = TEXT(tasks[i].plex);
		task_list[i] = &task[i];
	}
	task[TASKS - 1].author = &author;
	io[0].n_task = TASKS;
	io[1].n_task = TASKS - 2;
	io[1].n_finished = 1;
	io[1].finished = &task_list[TASKS - 2];
	for (size_t i = 0; i < 2; i++) {
		io[i].task = task_list;
		vx__node_report__init(&node[i]);
		node[i].node = TEXT(i == 0 ? "a" : "b");
		node[i].io = &io[i];
	}
	reply.n_node = 2;
	reply.node = node_list;
	sample_send(peer, msg->cookie, &reply);
}

/* A line shows what was asked for. */
static void answer(struct ipc_peer *peer, const Vx__Ipc *msg, unsigned int count)
{
	const Vx__Request *request = msg->request;
	Vx__Reply reply = VX__REPLY__INIT;
	char text[256], *line = text;
	size_t used;

	ck_assert_str_eq(request->tool, "vxtask");
	if (count == 0) {
		ck_assert_str_eq(request->verb, "list");
		ck_assert_uint_eq(request->n_attr + request->n_flag, 0);
		send_tasks(peer, msg);
		return;
	}
	used = (size_t)snprintf(text, sizeof(text), "-g %s %s", request->group, request->verb);
	for (size_t i = 0; i < request->n_operand; i++) {
		used += (size_t)snprintf(text + used, sizeof(text) - used, " %s",
					 request->operand[i]);
	}
	for (size_t i = 0; i < request->n_attr; i++) {
		used += (size_t)snprintf(text + used, sizeof(text) - used, " %s=%s",
					 request->attr[i]->key, request->attr[i]->value);
	}
	for (size_t i = 0; i < request->n_flag; i++) {
		used += (size_t)snprintf(text + used, sizeof(text) - used, " --%s",
					 request->flag[i]);
	}
	reply.n_line = 1;
	reply.line = &line;
	reply.outcome = TEXT("committed");
	sample_send(peer, msg->cookie, &reply);
}

static const struct {
	const char *line;
	int exit_code;
	const char *out, *err;
} commands[] = {
	{ "vxtask pause 33", 0, "-g data pause vol1\n", "" },
	{ "vxtask resume vol2", 0, "-g data resume vol2\n", "" },
	{ "vxtask set slow=100 34", 0, "-g data set vol2 slow=100\n", "" },
	{ "vxtask abort 34", 0, "-g data abort vol2 ATCOPY\n", "" },
	{ "vxtask --dry-run abort 33", 0, "-g data abort vol1 RECOV --dry-run\n", "" },
	{ "vxtask -g other pause vol1", 0, "-g other pause vol1\n", "" },
	{ "vxtask pause vol1", 1, "", "1191 vol1: several tasks" },
	{ "vxtask pause 35", 11, "", "1190 35: no such resynchronisation" },
	{ "vxtask pause 65", 11, "", "1190 65: no such resynchronisation" },
	{ "vxtask pause vol3", 11, "", "1190 vol3: no such resynchronisation" },
	{ "vxtask pause 0", 11, "", "1190 0: no such" },
	{ "vxtask pause", 1, "", "1115 pause: too few operands" },
	{ "vxtask pause 33 34", 1, "", "1116 pause: too many operands" },
	{ "vxtask --json pause 33", 1, "", "1130 pause: takes no option --json" },
	{ "vxtask set 33", 1, "", "1025 set: name an attribute" },
	{ "vxtask pause slow=1 33", 2, "", "1022 slow: unknown attribute" },
};

START_LOOP_TEST(test_command, 0, sizeof(commands) / sizeof(commands[0]))
{
	sample_server_start(&server, answer);
	result = sample_type(vxtask_run, commands[_i].line, server.service);
	sample_server_stop(&server);
	ck_assert_msg(result.exit_code == commands[_i].exit_code, "%s: exit %d: %s",
		      commands[_i].line, result.exit_code, result.err);
	ck_assert_str_eq(result.out, commands[_i].out);
	ck_assert_msg((result.err[0] == '\0') == (commands[_i].err[0] == '\0') &&
			      strstr(result.err, commands[_i].err) != NULL,
		      "%s", result.err);
	sample_result_free(&result);
}
END_TEST

/* Node a remembers two resyncs with equal figures. Node b joined after the first had ended. */
START_TEST(equal_resyncs_are_told_apart_by_their_ids)
{
	const struct task_choice choice = { .group = "", .finished = true };
	Vx__Reply reply = VX__REPLY__INIT;
	Vx__NodeReport node[2], *node_list[] = { &node[0], &node[1] };
	Vx__IodReport io[2] = { VX__IOD_REPORT__INIT, VX__IOD_REPORT__INIT };
	Vx__Task task[2], *task_list[] = { &task[0], &task[1] };
	struct task_row *row = NULL;

	for (size_t i = 0; i < 2; i++) {
		vx__task__init(&task[i]);
		task[i].id = 33 + 32 * i;
		task[i].started_ms = i;
		task[i].type = TEXT("RECOV");
		task[i].regions = 1;
		task[i].elapsed_ms = 4;
		io[i].n_finished = 2 - i;
		io[i].finished = &task_list[i];
		vx__node_report__init(&node[i]);
		node[i].node = TEXT(i == 0 ? "a" : "b");
		node[i].io = &io[i];
	}
	reply.n_node = 2;
	reply.node = node_list;
	ck_assert_uint_eq(print_task_collect(&reply, &choice, &row), 2);
	ck_assert_str_eq(row[0].node, "a");
	ck_assert_str_eq(row[1].node, "a,b");
	free(row);
}
END_TEST
