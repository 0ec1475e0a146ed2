// SPDX-License-Identifier: GPL-2.0-or-later
/* The queue of a group at the master: no node takes all places, and the nodes take turns. */
#include <check.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/id.h"
#include "base/limits.h"
#include "base/loop.h"
#include "base/proto.h"
#include "tests/unit/lib/suite.h"
#include "tests/unit/vxconfigd/wired.h"
#include "vxconfigd/request/answers.h"
#include "vxconfigd/group/configd.h"
#include "vxconfigd/request/request_queue.h"
#include "vxconfigd/protocol/share.h"

static struct configd configd;
static struct group *group;
static unsigned int refused;
static char said[VX_REASON_MAX];

static void set_up(void)
{
	memset(&configd, 0, sizeof(configd));
	wire(&configd);
	ck_assert_int_eq(loop_create(&configd.loop), 0);
	ck_assert_int_eq(group_add(&configd, "1.data", "data", &group), 0);
	group->state = GROUP_ENABLED;
	refused = 0;
}

static void answered(void *ctx, Vx__Reply *reply)
{
	(void)ctx;
	refused++;
	ck_assert_str_eq(reply->outcome, "aborted");
	ck_assert_uint_eq(reply->n_message, 1);
	snprintf(said, sizeof(said), "%s", reply->message[0]->text);
}

static void submit(uint32_t node, const char *tool, const char *verb)
{
	Vx__Request request = VX__REQUEST__INIT;

	request.tool = (char *)(uintptr_t)tool;
	request.verb = (char *)(uintptr_t)verb;
	request.group = (char *)(uintptr_t)(strcmp(tool, "vxconfigd") == 0 ? "1.data" : "data");
	request_submit(&configd, &request, node, answered, NULL);
}

static const struct request *take(void)
{
	static struct request *taken[16]; /* as if they were under way */
	static size_t count;

	taken[count] = request_take(group);
	return taken[count] != NULL ? taken[count++] : NULL;
}

static uint32_t node_taken(void)
{
	const struct request *req = take();

	return req != NULL ? req->nodeid : 0;
}

TEST_CASE("queue", .setup = set_up);

START_TEST(one_node_leaves_places)
{
	for (unsigned int i = 0; i < VX_TXN_QUEUE_NODE_MAX; i++) {
		submit(2, "vxassist", "make");
	}
	ck_assert_uint_eq(refused, 0);
	submit(2, "vxassist", "make");
	ck_assert_uint_eq(refused, 1);
	ck_assert_str_eq(said, "Disk group data: too many changes are queued (at most 256, and 128 from one node): try again later");
	for (unsigned int i = VX_TXN_QUEUE_NODE_MAX; i < VX_TXN_QUEUE_MAX; i++) {
		submit(3, "vxassist", "make");
	}
	ck_assert_uint_eq(refused, 1);
	submit(4, "vxassist", "make");
	ck_assert_uint_eq(refused, 2);
	submit(4, "vxconfigd", "plexerror"); /* writes wait for it: it always has a place, and comes first */
	ck_assert_uint_eq(refused, 2);
	ck_assert_uint_eq(node_taken(), 4);
}
END_TEST

START_TEST(nodes_take_turns)
{
	static const uint32_t typed[] = { 2, 2, 2, 2, 3, 3, 1 }, turns[] = { 1, 2, 3, 2, 3, 2, 2 };

	for (size_t i = 0; i < VX_COUNT_OF(typed); i++) {
		submit(typed[i], "vxassist", "make");
	}
	for (size_t i = 0; i < VX_COUNT_OF(turns); i++) {
		ck_assert_uint_eq(node_taken(), turns[i]);
	}
	ck_assert_uint_eq(node_taken(), 0);
}
END_TEST

static void dropped(void *ctx, Vx__Reply *reply)
{
	(void)ctx;
	ck_assert_uint_eq(reply->n_message, 0);
	refused++;
}

static void report(enum internal_verb verb, char *volume)
{
	Vx__Request request = VX__REQUEST__INIT;

	request.tool = CONFIGD_NAME;
	request.verb = (char *)internal_verb_name(verb);
	request.group = group->dgid;
	request.operand = &volume;
	request.n_operand = 1;
	request_submit(&configd, &request, 1, dropped, NULL);
}

/* V45 */
START_TEST(a_report_waits_only_once)
{
	report(INTERNAL_SYNCED, "7");
	report(INTERNAL_SYNCED, "8");
	report(INTERNAL_VERIFIED, "7");
	ck_assert_uint_eq(refused, 0);
	report(INTERNAL_SYNCED, "8");
	ck_assert_uint_eq(refused, 1);
	ck_assert_str_eq(take()->request->operand[0], "7");
	report(INTERNAL_SYNCED, "7"); /* The first one may be planned on older records. */
	configd.cluster.mastership++;
	report(INTERNAL_SYNCED, "8");
	ck_assert_uint_eq(refused, 1);
}
END_TEST
