// SPDX-License-Identifier: GPL-2.0-or-later
/* The decisions of the resource agent vxdg (V79, V201). */
#include "agent/adm/group_verdict.h"

#include <check.h>
#include <stdio.h>
#include <string.h>

#include "base/proto.h"
#include "tests/unit/lib/suite.h"

#define SOUND \
	"name=data vxiod=running vxclustd=running vxconfigd=running node=member mapped=yes " \
	"group=enabled shared=yes activation=sw wanted=sw applied=sw started=yes "

static const struct {
	struct group_verdict (*judge)(const char *facts);
	const char *change; /* of SOUND */
	enum verdict_status status;
	const char *reason;
} rows[] = {
	{ group_judge_monitor, "", VERDICT_SUCCESS, "" },
	{ group_judge_monitor, "vxiod=stopped", VERDICT_FAILED, "" },
	{ group_judge_monitor, "vxiod=stopped probe=yes", VERDICT_NOT_RUNNING, "" },
	{ group_judge_monitor, "vxiod=hung probe=yes", VERDICT_FAILED, "" },
	{ group_judge_monitor, "vxconfigd=hung", VERDICT_DEGRADED, "is not known" },
	{ group_judge_monitor, "vxconfigd=hung reconfiguring=yes", VERDICT_SUCCESS, "" },
	{ group_judge_monitor, "vxconfigd=stopped private=yes has_died=yes", VERDICT_START_CONFIGD,
	  "" },
	{ group_judge_monitor, "mode=disabled group=disabled confirmed=yes private=yes",
	  VERDICT_DEGRADED, "vxdctl enable" },
	{ group_judge_monitor, "group=absent", VERDICT_ASK_AGAIN, "" },
	{ group_judge_monitor, "group=absent confirmed=yes", VERDICT_FAILED, "is not imported" },
	{ group_judge_monitor, "group=disabled confirmed=yes", VERDICT_DEGRADED, "is disabled" },
	{ group_judge_monitor, "group=disabled confirmed=yes private=yes", VERDICT_FAILED,
	  "is disabled" },
	{ group_judge_monitor, "activation=off started=", VERDICT_NOT_RUNNING, "" },
	{ group_judge_monitor, "activation=sr", VERDICT_FAILED,
	  "shared-read, not as shared-write" },
	{ group_judge_monitor, "wanted=sr", VERDICT_DEGRADED, "stays shared-write" },
	{ group_judge_monitor, "shared=no", VERDICT_FAILED, "lacks private=1" },
	{ group_judge_monitor, "deep=yes", VERDICT_READ, "" },
	{ group_judge_monitor, "cut_off=link", VERDICT_READ, "" },
	{ group_judge_monitor, "verdict=failed verdict_text=unreadable", VERDICT_FAILED,
	  "unreadable" },
	{ group_judge_monitor, "verdict=ok invalid_volumes=snap", VERDICT_DEGRADED, "snap" },
	{ group_judge_monitor, "invalid_volumes=snap", VERDICT_SUCCESS, "" },
	{ group_judge_start, "vxconfigd=stopped", VERDICT_SUCCESS, "" },
	{ group_judge_start, "node=out", VERDICT_FAILED, "not in the cluster" },
	{ group_judge_start, "node=out vxclustd=stopped private=yes shared=no", VERDICT_SUCCESS,
	  "" },
	{ group_judge_start, "private=yes", VERDICT_FAILED, "has private=1" },
	{ group_judge_start, "group=absent shared=", VERDICT_SUCCESS, "" },
	{ group_judge_started, "verdict=degraded", VERDICT_SUCCESS, "" },
	{ group_judge_started, "verdict=disabled group=disabled", VERDICT_FAILED, "is disabled" },
	{ group_judge_started, "verdict=ok missing_devices=web", VERDICT_ASK_AGAIN, "web" },
	{ group_judge_stopped, "", VERDICT_FAILED, "" },
	{ group_judge_stopped, "activation=off", VERDICT_SUCCESS, "" },
	{ group_judge_stopped, "group=absent", VERDICT_FAILED, "" },
	{ group_judge_stopped, "vxclustd=hung", VERDICT_FAILED, "" },
	{ group_judge_stopped, "shared=no", VERDICT_SUCCESS, "" },
};

TEST_CASE("all");

START_LOOP_TEST(each_state_has_its_verdict, 0, VX_COUNT_OF(rows))
{
	char facts[512];

	snprintf(facts, sizeof(facts), SOUND "%s", rows[_i].change);
	for (char *blank = facts; (blank = strchr(blank, ' ')) != NULL;) {
		*blank = '\n';
	}

	const struct group_verdict verdict = rows[_i].judge(facts);

	ck_assert_int_eq(verdict.status, rows[_i].status);
	ck_assert_msg(strstr(verdict.reason, rows[_i].reason) != NULL, "%s", verdict.reason);
}
END_TEST
