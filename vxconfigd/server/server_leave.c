// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * R32: the master tells a node with exported disks whether it may leave now. The reply has a line
 * for each thing that the node must wait for, and none if it may go.
 */
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/model/hosts.h"
#include "base/model/volume.h"
#include "base/mutant.h"
#include "base/proto.h"
#include "base/timeouts.h"
#include "vxconfigd/group/group.h"
#include "vxconfigd/server/context.h"
#include "vxconfigd/server/relay.h"

#define REASONS_MAX 8

struct question {
	struct configd *configd;
	uint32_t nodeid;
	char node[VX_NODENAME_MAX + 1];
	const Vx__Reply *reports; /* of all members */
	Vx__Reply *reply;
};

__attribute__((format(printf, 2, 3))) static void say(struct question *question, const char *format,
						      ...)
{
	char text[VX_REASON_MAX];
	va_list arguments;

	va_start(arguments, format);
	vsnprintf(text, sizeof(text), format, arguments);
	va_end(arguments);
	if (question->reply->n_line < REASONS_MAX) {
		PROTO_ADD(question->reply->line, question->reply->n_line, proto_string(text));
	}
}

/* Returns another node that has the volume open, or with NULL any volume of the group; or NULL. */
static const char *other_user(const struct question *question, const Vx__Config *config,
			      const Vx__Vol *vol)
{
	for (size_t i = 0; i < question->reports->n_node; i++) {
		const Vx__NodeReport *node = question->reports->node[i];

		for (size_t k = 0; node->io != NULL && k < node->io->n_open; k++) {
			const Vx__OpenBy *open = node->io->open[k];

			if (node->nodeid != question->nodeid &&
			    strcmp(open->group, config->dg->name) == 0 &&
			    (vol == NULL || strcmp(open->volume, vol->name) == 0)) {
				return node->node;
			}
		}
	}
	return NULL;
}

/* The permission would be outdated by the time at which the node had closed its volumes. */
static void check_own_opens(struct question *question)
{
	for (size_t i = 0; i < question->reports->n_node; i++) {
		const Vx__NodeReport *node = question->reports->node[i];

		for (size_t k = 0; node->io != NULL && k < node->io->n_open; k++) {
			const Vx__OpenBy *open = node->io->open[k];

			if (node->nodeid == question->nodeid &&
			    group_by_name(question->configd, open->group) != NULL) {
				say(question, "%s/%s is open on this node: pid %u (%s)",
				    open->group, open->volume, open->pid, open->command);
			}
		}
	}
}

static void check_group(struct question *question, const Vx__Config *config)
{
	const char *group = config->dg->name, *host = question->node;
	bool is_missing[VX_DISKS_MAX];

	for (size_t i = 0; i < config->n_dm; i++) {
		is_missing[i] = !disk_is_seen(question->configd->disks, config->dm[i]->diskid);
	}

	bool *is_needed = host_needed_volumes(config, is_missing, host);

	for (size_t i = 0; i < config->n_vol; i++) {
		const Vx__Vol *vol = config->vol[i];

		if (!is_needed[i] || vol->upper_rid != 0) {
			continue;
		}
		if (host_is_being_relieved(config, is_missing, host, vol)) {
			say(question, "%s/%s is being resynchronized from this node", group,
			    vol->name);
		} else if (other_user(question, config, vol) != NULL) {
			say(question,
			    "%s/%s is open on node %s, and has its last up-to-date mirror here",
			    group, vol->name, other_user(question, config, vol));
		}
	}
	free(is_needed);
	if (host_has_quorum_copies(config, is_missing, host) &&
	    other_user(question, config, NULL) != NULL) {
		say(question, "%s is in use on node %s, and has most configuration copies here",
		    group, other_user(question, config, NULL));
	}
}

/* One node leaves at a time, because each was judged with the disks of the others. */
static void judge(struct question *question)
{
	struct cview *cluster = &question->configd->cluster;
	struct leave_permit *permit = &question->configd->server->leave_permit;
	const struct group *group = NULL;

	if (!cview_is_master(cluster) || !cview_is_settled(cluster)) {
		say(question, "the cluster is being reconfigured");
		return;
	}
	if (permit->nodeid != question->nodeid && clock_ms() < permit->until_ms &&
	    cview_member(cluster->view, permit->nodeid) != NULL &&
	    permit->epoch == cview_epoch(cluster) && !LIFE_MUTANT(R32_TURN)) {
		say(question, "node %s leaves first", cview_name(cluster, permit->nodeid));
		return;
	}
	check_own_opens(question);
	TAILQ_FOREACH(group, &question->configd->groups, next)
	{
		if (!group->gone && group->config != NULL && group->config->dg->fss &&
		    !LIFE_MUTANT(R32_WAIT)) {
			check_group(question, group->config);
		}
	}
	if (question->reply->n_line == 0) {
		*permit = (struct leave_permit){ question->nodeid, cview_epoch(cluster),
						 clock_ms() + VX_LEAVE_PERMIT_MS };
	}
}

static void leave_on_reports(void *ctx, const Vx__Reply *reports)
{
	struct ask *ask = ctx;
	struct cview *cluster = &ask->configd->cluster;
	struct question question = { .configd = ask->configd,
				     .nodeid = ask->nodeid ?: cluster->self,
				     .reports = reports,
				     .reply = ask_reply_new() };

	snprintf(question.node, sizeof(question.node), "%s", cview_name(cluster, question.nodeid));
	judge(&question);
	ask_answer(ask, question.reply);
}

void server_may_leave(struct ask *ask)
{
	const struct cview *cluster = &ask->configd->cluster;

	if (!cluster->member) {
		ask_answer(ask, ask_reply_new());
	} else if (cview_is_master(cluster) || ask->nodeid != 0) {
		server_opens_internal(ask->configd, leave_on_reports, ask);
	} else {
		relay_submit(ask->configd, ask);
	}
}
