// SPDX-License-Identifier: GPL-2.0-or-later
/* vxdctl audit: what groups and nodes keep becomes one list. */
#include "tests/unit/cmd/cmd_sample.h"

#include "base/limits.h"
#include "tests/unit/lib/suite.h"

static struct sample_group group;

/* What nodes kept: b a refused change after all others, and one that the group knows; a the end of another group, before. */
static void audit_send(struct ipc_peer *peer, uint64_t cookie, Vx__Reply *reply)
{
	static const struct {
		const char *node, *group, *transaction, *outcome, *command, *reason;
		int later_ms;
	} text[] = {
		{ "b", "data", "9a000000000000000000000000000000", "aborted", "vxdg destroy data", "Volume vol1: is open",
		  5000 },
		{ "b", "data", "5b1f0000000000000000000000000000", "unknown", "vxassist -g data make vol1 200m", "lost", 0 },
		{ "a", "old", "9b000000000000000000000000000000", "committed", "vxdg destroy old", "", -5000 },
		{ "a", "", "", "done", "vxclustadm setmaster b", "", 6000 },
	};
	Vx__Audit entry[VX_COUNT_OF(text)], *list[VX_COUNT_OF(text)];
	Vx__Author author[VX_COUNT_OF(text)];
	Vx__IodReport report[2] = { VX__IOD_REPORT__INIT, VX__IOD_REPORT__INIT };
	Vx__NodeReport node[2] = { VX__NODE_REPORT__INIT, VX__NODE_REPORT__INIT }, *nodes[] = { &node[0], &node[1] };

	for (size_t i = 0; i < VX_COUNT_OF(text); i++) {
		vx__audit__init(&entry[i]);
		vx__author__init(&author[i]);
		author[i].node = TEXT(text[i].node);
		author[i].pid = 4712;
		author[i].command_line = TEXT(text[i].command);
		author[i].time_ms = UINT64_C(1763712495000) + (uint64_t)text[i].later_ms;
		entry[i].author = &author[i];
		entry[i].group = TEXT(text[i].group);
		entry[i].transaction = TEXT(text[i].transaction);
		entry[i].outcome = TEXT(text[i].outcome);
		entry[i].reason = TEXT(text[i].reason);
		list[i] = &entry[i];
	}
	for (size_t i = 0; i < 2; i++) {
		report[i].audit = &list[2 * i];
		report[i].n_audit = 2;
		node[i].io = &report[i];
	}
	reply->node = nodes;
	reply->n_node = 2;
	sample_send(peer, cookie, reply);
}

/* Two changes; of the second one the master that took over did not know who had asked. */
static void answer_audit(struct ipc_peer *peer, const Vx__Ipc *msg, unsigned int count)
{
	static uint8_t txid[2][16] = { { 0x5b, 0x1f }, { 0x7c } };
	Vx__Outcome outcome[2], *list[2] = { &outcome[0], &outcome[1] };
	Vx__Author author = VX__AUTHOR__INIT;

	(void)count;
	author.node = TEXT("b");
	author.pid = 4711;
	author.command_line = TEXT("vxassist -g data make vol1 200m layout=mirror");
	author.time_ms = UINT64_C(1763712495000);
	for (size_t i = 0; i < VX_COUNT_OF(outcome); i++) {
		vx__outcome__init(&outcome[i]);
		outcome[i].txid.data = txid[i];
		outcome[i].txid.len = sizeof(txid[i]);
		outcome[i].epoch = 0x200;
		outcome[i].seq = 7 + i;
		outcome[i].committed = i == 0;
	}
	outcome[0].author = &author;
	sample_group_init(&group);
	group.config.n_outcome = VX_COUNT_OF(outcome);
	group.config.outcome = list;
	audit_send(peer, msg->cookie, &group.reply);
}

static const struct {
	const char *line, *golden;
} cases[] = {
	{ "vxdctl audit", "vxdctl-audit" },
	{ "vxdctl -g data --json audit", "vxdctl-audit-json" },
	{ "vxdctl -g old audit", "vxdctl-audit-old" },
};

START_LOOP_TEST(one_list, 0, VX_COUNT_OF(cases))
{
	sample_case(vxdctl_run, answer_audit, cases[_i].line, cases[_i].golden, 0);
}
END_TEST

__attribute__((constructor)) static void use_utc(void)
{
	setenv("TZ", "UTC", 1); /* times in golden files */
}
