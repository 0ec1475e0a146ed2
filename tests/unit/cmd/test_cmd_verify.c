// SPDX-License-Identifier: GPL-2.0-or-later
/* vxvol verify against a played vxconfigd: it waits for the result, shows it, and its exit code says it. */
#include "tests/unit/cmd/cmd_sample.h"

#include "base/id.h"
#include "tests/unit/lib/suite.h"

static struct sample_server server;
static struct sample_result result;
static uint64_t number; /* of the comparison that was asked for; in the server */

static void type(sample_answer *answer, const char *line)
{
	sample_server_start(&server, answer);
	result = sample_type(vxvol_run, line, server.service);
	sample_server_stop(&server);
}

static void check(int exit_code, const char *out, const char *err)
{
	ck_assert_msg(result.exit_code == exit_code, "exit %d, not %d: %s%s", result.exit_code,
		      exit_code, result.out, result.err);
	ck_assert_str_eq(result.out, out);
	ck_assert_str_eq(result.err, err);
	sample_result_free(&result);
}

static void send_outcome(struct ipc_peer *peer, const Vx__Ipc *msg, const char *outcome)
{
	Vx__Reply reply = VX__REPLY__INIT;

	reply.outcome = TEXT(outcome);
	sample_send(peer, msg->cookie, &reply);
}

static void send_result(struct ipc_peer *peer, const Vx__Ipc *msg, uint64_t places, bool fix)
{
	static const uint32_t plexes[] = { 2, 4, 6 };
	char *plex[] = { TEXT("vol1-01"), TEXT("vol1-02"), TEXT("vol1-05") };
	Vx__Place place[3], *place_list[] = { &place[0], &place[1], &place[2] };
	Vx__Verified verified = VX__VERIFIED__INIT;
	Vx__Task task = VX__TASK__INIT, *task_list[] = { &task };
	Vx__IodReport io = VX__IOD_REPORT__INIT;
	Vx__Reply reply = VX__REPLY__INIT;

	for (size_t i = 0; i < 3; i++) {
		vx__place__init(&place[i]);
		place[i].offset = 81920 * i;
		place[i].len = 8 * (i + 1);
		place[i].plexes = plexes[i];
	}
	verified.number = number;
	verified.n_plex = 3;
	verified.plex = plex;
	verified.n_place = places < 3 ? places : 3;
	verified.place = place_list;
	verified.places = places;
	verified.len = places * 16;
	verified.fix = fix;
	verified.ms = 1234;
	task.verified = &verified;
	io.n_finished = 1;
	io.finished = task_list;
	reply.io = &io;
	reply.outcome = TEXT("waits"); /* the record has not changed yet */
	sample_send(peer, msg->cookie, &reply);
}

/* The change, one look that comes too early; true: something else is asked. */
static bool begin(struct ipc_peer *peer, const Vx__Ipc *msg, unsigned int count)
{
	const Vx__Request *request = msg->request;
	char text[24];

	if (count == 0) {
		ck_assert_str_eq(request->verb, "verify");
		number = id_number(request->txid.data);
		send_outcome(peer, msg, "committed");
		return false;
	}
	if (count == 1) {
		snprintf(text, sizeof(text), "%llu", (unsigned long long)number);
		ck_assert_str_eq(request->tool, "vxvol");
		ck_assert_str_eq(request->verb, "verified");
		ck_assert_str_eq(request->operand[1], text);
		send_outcome(peer, msg, "waits");
		return false;
	}
	return true;
}

static void answer_equal(struct ipc_peer *peer, const Vx__Ipc *msg, unsigned int count)
{
	if (begin(peer, msg, count)) {
		send_result(peer, msg, 0, false);
	}
}

static void answer_differs(struct ipc_peer *peer, const Vx__Ipc *msg, unsigned int count)
{
	if (begin(peer, msg, count)) {
		send_result(peer, msg, 5, false);
	}
}

/* After the result vol1 is recovered: it is asked until that has ended. */
static void answer_fixed(struct ipc_peer *peer, const Vx__Ipc *msg, unsigned int count)
{
	struct sample_group group;

	if (!begin(peer, msg, count)) {
		return;
	}
	if (count == 2) {
		send_result(peer, msg, 1, true);
		return;
	}
	if (count == 3) { /* The end is recorded. */
		ck_assert_str_eq(msg->request->verb, "verified");
		send_outcome(peer, msg, "");
		return;
	}
	ck_assert_str_eq(msg->request->tool, "vxinfo");
	ck_assert_uint_le(count, 6);
	sample_group_init(&group);
	group.vol_info[0].recover_regions = 6 - count;
	sample_send(peer, msg->cookie, &group.reply);
}

static void answer_given_up(struct ipc_peer *peer, const Vx__Ipc *msg, unsigned int count)
{
	struct sample_group group;

	if (!begin(peer, msg, count)) {
		return;
	}
	if (count == 2) {
		send_result(peer, msg, 1, true);
		return;
	}
	if (count == 3) { /* The end is recorded. */
		ck_assert_str_eq(msg->request->verb, "verified");
		send_outcome(peer, msg, "");
		return;
	}
	sample_group_init(&group);
	group.vol_info[0].recover_regions = 1;
	group.vol[0].state = VX__VOL_STATE__VOL_NEEDSYNC;
	sample_send(peer, msg->cookie, &group.reply);
}

static void answer_lost(struct ipc_peer *peer, const Vx__Ipc *msg, unsigned int count)
{
	if (begin(peer, msg, count)) {
		send_outcome(peer, msg, "");
	}
}

static void answer_dry(struct ipc_peer *peer, const Vx__Ipc *msg, unsigned int count)
{
	char *line = TEXT("change  v  vol1 verify=0->77");
	Vx__Reply reply = VX__REPLY__INIT;

	ck_assert_uint_eq(count, 0);
	reply.n_line = 1;
	reply.line = &line;
	sample_send(peer, msg->cookie, &reply);
}

START_TEST(test_result)
{
	type(answer_equal, "vxvol -g data verify vol1");
	check(0, "vol1: 3 plexes are equal\n", "");
	type(answer_differs, "vxvol -g data verify vol1");
	check(65,
	      "vol1: differs from plex vol1-01 at 5 places, 80 sectors\n"
	      "    OFFSET   LENGTH PLEXES\n"
	      "         0        8 vol1-02\n"
	      "     81920       16 vol1-05\n"
	      "    163840       24 vol1-02,vol1-05\n"
	      "and 2 more\n",
	      "vxha vxvol ERROR V-80-1-1192 Volume vol1: its plexes differ, and -o fix alone repairs "
	      "only where most of them agree; read each version (vxplex -g data dump PLEX 0 8), and "
	      "name the right one (vxvol -g data -o fix verify vol1 source=PLEX)\n");
	type(answer_fixed, "vxvol -g data -o fix verify vol1");
	check(0,
	      "vol1: differs from plex vol1-01 at 1 place, 16 sectors: made equal\n"
	      "    OFFSET   LENGTH PLEXES\n"
	      "         0        8 vol1-02\n",
	      "");
}
END_TEST

START_TEST(test_no_result)
{
	type(answer_lost, "vxvol -g data verify vol1");
	ck_assert_int_eq(result.exit_code, 6);
	ck_assert_ptr_nonnull(strstr(result.err, "V-80-1-1193 Volume vol1: "));
	sample_result_free(&result);
	type(answer_given_up, "vxvol -g data -o fix verify vol1");
	ck_assert_int_eq(result.exit_code, 65);
	ck_assert_ptr_nonnull(strstr(result.err, "V-80-1-1194 Volume vol1: "));
	sample_result_free(&result);
	type(answer_dry, "vxvol -n -g data verify vol1");
	check(0, "change  v  vol1 verify=0->77\n", "");
}
END_TEST

START_TEST(test_json)
{
	type(answer_differs, "vxvol -g data --json verify vol1");
	ck_assert_int_eq(result.exit_code, 65);
	sample_golden("vxvol-verify-json", result.out);
	sample_result_free(&result);
	type(answer_equal, "vxvol -g data --json stop vol1");
	ck_assert_int_eq(result.exit_code, 1);
	sample_result_free(&result);
}
END_TEST
