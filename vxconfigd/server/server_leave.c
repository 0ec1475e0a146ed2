// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * R32: the master tells a node with exported disks whether it may leave now. The reply has a line
 * for each thing that the node must wait for, and none if it may go. Before that, the master lets
 * the node hand over (T30), or closes the groups if all members leave (T31).
 *
 * The operands of the question are those of base/ipc/leave_words.h.
 */
#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/conf/conf.h"
#include "base/format/cow_size.h"
#include "base/ipc/leave_words.h"
#include "base/model/hosts.h"
#include "base/model/own_name.h"
#include "base/mutant.h"
#include "vxconfigd/metadata/placement/sites.h"
#include "base/proto.h"
#include "base/timeouts.h"
#include "vxconfigd/group/group.h"
#include "vxconfigd/group/leaving.h"
#include "vxconfigd/metadata/handover.h"
#include "vxconfigd/metadata/record/record.h"
#include "vxconfigd/server/context.h"
#include "vxconfigd/server/relay.h"

#define REASONS_MAX 8
#define HANDOVER_TRIES 3

struct question {
	struct configd *configd;
	uint32_t nodeid;
	char node[VX_NODENAME_MAX + 1];
	const Vx__Request *request;
	bool is_probe; /* The node only wants to know, and still runs its applications. */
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

/* Returns what follows the prefix in an operand of the question, or NULL. */
static const char *operand_after(const struct question *question, const char *prefix)
{
	for (size_t i = 0; i < question->request->n_operand; i++) {
		if (strncmp(question->request->operand[i], prefix, strlen(prefix)) == 0) {
			return question->request->operand[i] + strlen(prefix);
		}
	}
	return NULL;
}

static bool group_has_hosts(const struct group *group)
{
	return !group->gone && group->config != NULL && group->config->dg->fss;
}

/* ---- what a node waits for ---- */

/* Returns another node that has the volume open, or with NULL any volume of the group; or NULL. */
static const char *other_user(const struct question *question, const Vx__Config *config,
			      const Vx__Vol *vol)
{
	for (size_t i = 0; i < question->reports->n_node; i++) {
		const Vx__NodeReport *node = question->reports->node[i];

		for (size_t k = 0; node->io != NULL && k < node->io->n_open; k++) {
			const Vx__OpenBy *open = node->io->open[k];

			if ((node->nodeid != question->nodeid || question->is_probe) &&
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

			if (node->nodeid == question->nodeid && !open->yields &&
			    group_by_name(question->configd, open->group) != NULL) {
				say(question, "%s/%s is open on this node: pid %u (%s)",
				    open->group, open->volume, open->pid, open->command);
			}
		}
	}
}

/* Returns an open volume whose next write would invalidate the snapshot if that were gone; or NULL.
 */
static const Vx__Vol *open_source(const struct question *question, const Vx__Config *config,
				  const Vx__Vol *vol)
{
	/* During a restore the links may form a circle. */
	for (size_t i = 0; i < config->n_vol && vol != NULL && vol->link != NULL &&
			   link_is_valid(config, vol->link);
	     i++) {
		vol = config_vol_rid(config, vol->link->source_rid);
		if (vol != NULL && other_user(question, config, vol) != NULL) {
			return vol;
		}
	}
	return NULL;
}

/* V153: a detached site returns only as a whole, so none of its mirrors is due before that. */
static void disks_add_waiting_sites(const Vx__Config *config, bool *is_missing)
{
	for (size_t site = 0; site < config->dg->n_site && !LIFE_MUTANT(R32_SITE); site++) {
		bool waits = site_state(config, site) == SITE_OFFLINE;

		for (size_t i = 0; site_state(config, site) == SITE_DETACHED && i < config->n_dm;
		     i++) {
			waits |= is_missing[i] && site_of_disk(config, config->dm[i]) == site;
		}
		for (size_t i = 0; waits && i < config->n_dm; i++) {
			is_missing[i] |= site_of_disk(config, config->dm[i]) == site;
		}
	}
}

static void check_group(struct question *question, const Vx__Config *config)
{
	const char *group = config->dg->name, *host = question->node;
	const bool reattaches = conf_get_bool(question->configd->conf, CONF_auto_reattach);
	bool is_missing[VX_DISKS_MAX];

	for (size_t i = 0; i < config->n_dm; i++) {
		is_missing[i] = !disk_is_seen(question->configd->disks, config->dm[i]->diskid);
	}

	bool *is_needed = host_needed_volumes(config, is_missing, host);
	const bool has_copies = host_has_quorum_copies(config, is_missing, host);

	disks_add_waiting_sites(config, is_missing);
	for (size_t i = 0; i < config->n_vol; i++) {
		const Vx__Vol *vol = config->vol[i];

		if (!is_needed[i] || vol->upper_rid != 0) {
			continue;
		}

		const Vx__Vol *source = open_source(question, config, vol);

		if (host_is_being_relieved(config, is_missing, host, vol, reattaches)) {
			say(question, "%s/%s is being resynchronized from this node", group,
			    vol->name);
		} else if (other_user(question, config, vol) != NULL) {
			say(question,
			    "%s/%s is open on node %s, and has its last up-to-date mirror here",
			    group, vol->name, other_user(question, config, vol));
		} else if (source != NULL) {
			say(question,
			    "%s/%s is open on node %s, and its snapshot %s needs this node", group,
			    source->name, other_user(question, config, source), vol->name);
		}
	}
	for_each_plex (plex, config) {
		if (host_has_last_log_for(config, is_missing, host, plex, reattaches) &&
		    !is_needed[record_index(config, RECORD_VOL, plex->vol_rid)] &&
		    !LIFE_MUTANT(R32_LOG)) {
			say(question, "%s/%s is being resynchronized from the log on this node",
			    group, plex_volume(config, plex)->name);
		}
	}
	free(is_needed);
	if (has_copies && other_user(question, config, NULL) != NULL) {
		say(question, "%s is in use on node %s, and has most configuration copies here",
		    group, other_user(question, config, NULL));
	}
}

static void check_groups(struct question *question)
{
	const struct group *group = NULL;

	TAILQ_FOREACH(group, &question->configd->groups, next)
	{
		if (group_has_hosts(group) && !LIFE_MUTANT(R32_WAIT)) {
			check_group(question, group->config);
		}
	}
}

/* ---- the master's transactions ---- */

static void transaction_on_ended(void *ctx, const Vx__Reply *)
{
	struct leaves *leaves = ctx;

	leaves->transactions--;
	leaves->progress_ms = clock_ms();
	if (clock_ms() < leaves->permit.until_ms) {
		leaves->permit.until_ms = clock_ms() + VX_LEAVE_PERMIT_MS;
	}
}

static void handover_on_ended(void *ctx, const Vx__Reply *reply)
{
	((struct leaves *)ctx)->has_failed |= reply->exit_code != 0;
	transaction_on_ended(ctx, reply);
}

/* The transaction is about the plex, or with NULL about the node that has asked. */
static void transaction_begin(const struct question *question, const struct group *group,
			      enum internal_verb verb, const Vx__Plex *plex)
{
	struct configd *configd = question->configd;
	struct leaves *leaves = &configd->server->leaves;
	Vx__Request request = VX__REQUEST__INIT;
	char number[24], *operand[] = { number }, line[VX_REASON_MAX];

	snprintf(number, sizeof(number), "%" PRIu64, plex != NULL ? plex->rid : question->nodeid);
	snprintf(line, sizeof(line), "%s %s of disk group %s for %s %s", CONFIGD_NAME,
		 internal_verb_name(verb), group->name, plex != NULL ? "plex" : "node",
		 plex != NULL ? plex->name : question->node);
	request.tool = CONFIGD_NAME;
	request.verb = (char *)internal_verb_name(verb);
	request.group = (char *)group->dgid;
	request.operand = operand;
	request.n_operand = VX_COUNT_OF(operand);
	request.pid = (uint32_t)getpid();
	request.node = configd->cluster.node;
	request.command_line = line;
	leaves->transactions++;
	leaves->progress_ms = clock_ms();
	server_change_internal(configd, &request,
			       verb == INTERNAL_HANDOVER || verb == INTERNAL_CLOSE
				       ? handover_on_ended
				       : transaction_on_ended,
			       leaves);
}

/* T34: these follow the transaction that stops volumes, and have nothing to do for the others. */
static void transactions_keep_mirrors(const struct question *question, const struct group *group)
{
	Vx__Config *config = proto_clone(group->config); /* A transaction may end at once. */

	for_each_plex (plex, config) {
		if (handover_may_be_unchanged(config, plex)) {
			transaction_begin(question, group, INTERNAL_UNCHANGED, plex);
		}
	}
	proto_free(config);
}

static bool group_can_hand_over(const struct group *group)
{
	return group_has_hosts(group) && group->state == GROUP_ENABLED;
}

/* A deport ends a temporary name, and must not interrupt a move between groups. */
static bool group_can_end(const struct group *group)
{
	return !group->gone && group->state == GROUP_ENABLED &&
	       group->config->dg->transit == NULL && !dg_name_is_temporary(group->config->dg);
}

static bool group_can_close(const struct group *group)
{
	return group_has_hosts(group) && group_can_end(group) && !LIFE_MUTANT(T31_CLOSE);
}

/* Returns true if the member reaches a disk of the group without another host. */
static bool member_has_disk(const Vx__Config *config, const Vx__Member *member)
{
	for_each_disk (dm, config) {
		if (!dm->removed && (dm->host[0] == '\0' || strcmp(dm->host, member->name) == 0)) {
			return true;
		}
	}
	return false;
}

/*
 * T31: the members that stay could not record their own leaves. If the close fails, the next try
 * is a handover.
 */
static bool group_ends_with_leave(const struct group *group)
{
	const struct leave_permit *permit = &group->configd->server->leaves.permit;
	const Vx__View *view = group->configd->cluster.view;

	if (!group_can_close(group) || view->n_member < 2 || permit->tries > 1) {
		return false;
	}
	for (size_t i = 0; i < view->n_member; i++) {
		if (view->member[i]->nodeid != permit->nodeid &&
		    member_has_disk(group->config, view->member[i])) {
			return false;
		}
	}
	return !LIFE_MUTANT(T31_LAST);
}

static bool group_needs_handover(const struct group *group)
{
	return group_can_hand_over(group) && group->configd->cluster.view->n_member > 1 &&
	       !group_ends_with_leave(group);
}

/* T31: the last member closes its groups by leaving (D25), so it only stops their volumes. */
static bool group_has_last_member(const struct group *group)
{
	return group_can_end(group) && group->configd->cluster.view->n_member == 1;
}

static bool has_group(const struct question *question, bool (*is_fit)(const struct group *group))
{
	const struct group *group = NULL;

	TAILQ_FOREACH(group, &question->configd->groups, next)
	{
		if (is_fit(group)) {
			return true;
		}
	}
	return false;
}

/* Begins the transaction in each group that is fit. */
static void transactions_begin(const struct question *question,
			       bool (*is_fit)(const struct group *group), enum internal_verb verb)
{
	const struct group *group = NULL;

	TAILQ_FOREACH(group, &question->configd->groups, next)
	{
		if (is_fit(group)) {
			transaction_begin(question, group, verb, NULL);
		}
		if (is_fit(group) && verb != INTERNAL_CLOSE && !group_has_last_member(group)) {
			transactions_keep_mirrors(question, group);
		}
	}
}

/* Returns true while such transactions keep the node waiting. */
static bool check_transactions(struct question *question)
{
	const struct leaves *leaves = &question->configd->server->leaves;
	const bool waits = leaves->transactions > 0 &&
			   clock_ms() - leaves->progress_ms < VX_LEAVE_UNANSWERED_MS;

	if (waits) {
		say(question, "the master records the leave");
	}
	return waits;
}

/* ---- all members leave (T31) ---- */

/* A request from an earlier view may be that of a node which has left and joined again since. */
static bool request_is_current(const struct configd *configd, const Vx__Member *member)
{
	const struct leave_request *request = &configd->server->leaves.request[member->nid];

	return request->nodeid == member->nodeid &&
	       request->epoch == cview_epoch(&configd->cluster) &&
	       clock_ms() - request->last_ms < VX_LEAVE_ASKED_MS;
}

static const struct leave_request *request_note(const struct question *question,
						const Vx__Member *member)
{
	struct leave_request *request = &question->configd->server->leaves.request[member->nid];

	if (!request_is_current(question->configd, member)) {
		*request =
			(struct leave_request){ .nodeid = member->nodeid,
						.epoch = cview_epoch(&question->configd->cluster),
						.first_ms = clock_ms() };
	}
	request->last_ms = clock_ms();
	return request;
}

/* A stop that has been taken back asks no more. So only a question after the others' first counts.
 */
static bool member_wants_to_leave(const struct configd *configd, const Vx__Member *member)
{
	const Vx__View *view = configd->cluster.view;
	const struct leave_request *request = configd->server->leaves.request;

	for (size_t i = 0; i < view->n_member; i++) {
		if (view->member[i] != member && request_is_current(configd, view->member[i]) &&
		    request[member->nid].last_ms <= request[view->member[i]->nid].first_ms) {
			return false;
		}
	}
	return request_is_current(configd, member);
}

/*
 * Returns a member that may stay, or still has a volume of a group with hosts open; or NULL.
 * Under load Pacemaker runs one stop at a time, so its plan must count as the members' questions.
 */
static const char *member_not_ready(const struct question *question)
{
	const Vx__View *view = question->configd->cluster.view;
	const struct group *group = NULL;

	for (size_t i = 0; i < view->n_member && operand_after(question, LEAVE_ALL_STOP) == NULL;
	     i++) {
		if (!member_wants_to_leave(question->configd, view->member[i])) {
			return view->member[i]->name;
		}
	}
	TAILQ_FOREACH(group, &question->configd->groups, next)
	{
		const char *user =
			group_has_hosts(group) ? other_user(question, group->config, NULL) : NULL;

		if (user != NULL) {
			return user;
		}
	}
	return NULL;
}

static void check_joint_stop(struct question *question, const struct leave_request *request)
{
	const struct cview *cluster = &question->configd->cluster;
	struct leaves *leaves = &question->configd->server->leaves;

	if (cluster->view->n_member < 2 || leaves->close_epoch == cview_epoch(cluster) ||
	    !has_group(question, group_can_close)) {
		return;
	}

	const char *member = member_not_ready(question);

	if (member == NULL) {
		leaves->close_epoch = cview_epoch(cluster);
		transactions_begin(question, group_can_close, INTERNAL_BEFORE_CLOSE);
		transactions_begin(question, group_can_close, INTERNAL_CLOSE);
		say(question, "all nodes leave, and the master closes the disk groups");
	} else if (operand_after(question, LEAVE_ALL_STOP) != NULL) {
		say(question, "Pacemaker is stopping node %s too, and they leave together", member);
	} else if (clock_ms() - request->first_ms < VX_LEAVE_GATHER_MS) {
		say(question, "other nodes may be about to leave too");
	}
}

/* ---- the answer ---- */

bool server_host_is_leaving(const struct configd *configd)
{
	const struct leave_permit *permit = &configd->server->leaves.permit;

	return clock_ms() < permit->until_ms && configd->cluster.view != NULL &&
	       permit->epoch == cview_epoch(&configd->cluster) &&
	       cview_member(configd->cluster.view, permit->nodeid) != NULL;
}

/* One node leaves at a time, because each was judged with the disks of the others. */
static void permit_grant(struct question *question)
{
	struct configd *configd = question->configd;
	struct leave_permit *permit = &configd->server->leaves.permit;
	const bool is_new = !server_host_is_leaving(configd) || permit->nodeid != question->nodeid;

	*permit = (struct leave_permit){ question->nodeid, cview_epoch(&configd->cluster),
					 clock_ms() + VX_LEAVE_PERMIT_MS,
					 is_new ? 0 : permit->tries };
	/* After the last try the node leaves as one that has not handed over (T29). */
	if (is_new || (configd->server->leaves.has_failed && permit->tries < HANDOVER_TRIES)) {
		permit->tries++;
		configd->server->leaves.has_failed = false;
		transactions_begin(question, group_needs_handover, INTERNAL_HANDOVER);
		transactions_begin(question, group_ends_with_leave, INTERNAL_BEFORE_CLOSE);
		transactions_begin(question, group_ends_with_leave, INTERNAL_CLOSE);
		transactions_begin(question, group_has_last_member, INTERNAL_BEFORE_CLOSE);
	}
	(void)check_transactions(question);
}

static void judge_leave(struct question *question, const Vx__Member *member)
{
	struct configd *configd = question->configd;
	const struct leave_request *request = request_note(question, member);
	const uint32_t holder =
		server_host_is_leaving(configd) ? configd->server->leaves.permit.nodeid : 0;
	const char *starting = operand_after(question, LEAVE_STARTING);
	const bool needs_turns =
		!leaving_has_closed(configd) || has_group(question, group_has_hosts);

	if (holder != 0 && holder != question->nodeid && needs_turns && !LIFE_MUTANT(R32_TURN)) {
		say(question, "node %s leaves first", cview_name(&configd->cluster, holder));
		return;
	}
	if (check_transactions(question)) {
		return;
	}
	check_own_opens(question);
	if (starting != NULL && needs_turns && !LIFE_MUTANT(R35_STARTING)) {
		say(question, "Pacemaker is starting node %.*s", VX_NODENAME_MAX, starting);
	}
	if (question->reply->n_line == 0 && holder != question->nodeid) {
		check_joint_stop(question, request);
	}
	if (question->reply->n_line == 0) {
		check_groups(question);
	}
	if (question->reply->n_line == 0) {
		permit_grant(question);
	} else if (clock_ms() - request->first_ms >= VX_LEAVE_ASKED_MS) {
		leaving_announce_wait(configd, question->nodeid, question->reply->line[0]);
	}
}

static void leave_on_reports(void *ctx, const Vx__Reply *reports)
{
	struct ask *ask = ctx;
	struct cview *cluster = &ask->configd->cluster;
	struct question question = { .configd = ask->configd,
				     .nodeid = ask->nodeid ?: cluster->self,
				     .request = ask->request,
				     .reports = reports,
				     .reply = ask_reply_new() };
	const Vx__Member *member = cview_is_master(cluster) && cview_is_settled(cluster)
					   ? cview_member(cluster->view, question.nodeid)
					   : NULL;

	snprintf(question.node, sizeof(question.node), "%s", cview_name(cluster, question.nodeid));
	question.is_probe = operand_after(&question, LEAVE_PROBE) != NULL;
	if (member == NULL || member->nid >= VX_NODES_MAX) {
		say(&question, "the cluster is being reconfigured");
	} else if (question.is_probe) {
		check_groups(&question);
	} else {
		judge_leave(&question, member);
	}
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
