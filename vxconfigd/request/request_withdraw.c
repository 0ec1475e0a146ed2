// SPDX-License-Identifier: GPL-2.0-or-later
/* T36: marks the requests at the master for whose reply nobody waits any more. */
#include <string.h>

#include "base/id.h"
#include "base/log.h"
#include "base/mutant.h"
#include "vxconfigd/request/context.h"
#include "vxconfigd/request/request_queue.h"

typedef bool request_filter(const struct request *request, const void *key);

static void withdraw_one(struct request *request, request_filter *matches, const void *key)
{
	if (request == NULL || request->is_withdrawn || request_is_internal(request->request) ||
	    !matches(request, key)) {
		return;
	}
	log_info("a request is withdrawn: %s", request->request->command_line);
	request->is_withdrawn = true;
	request_kick(request->configd);
}

static void withdraw_list(struct request_list *list, request_filter *matches, const void *key)
{
	for (struct request *item = TAILQ_FIRST(list); item != NULL;
	     item = TAILQ_NEXT(item, next)) {
		withdraw_one(item, matches, key);
	}
}

/* A request under way is marked too, because a view or a failed batch may queue it again. */
static void withdraw_all(struct configd *configd, request_filter *matches, const void *key)
{
	for (struct group *group = TAILQ_FIRST(&configd->groups); group != NULL;
	     group = TAILQ_NEXT(group, next)) {
		withdraw_one(group->starting, matches, key);
		withdraw_one(group->current, matches, key);
		withdraw_list(&group->sharing, matches, key);
		withdraw_list(&group->queue, matches, key);
	}
	withdraw_one(configd->request_context->creating_now, matches, key);
	withdraw_list(&configd->request_context->creating, matches, key);
}

static bool has_txid(const struct request *request, const void *txid)
{
	return memcmp(request->request->txid.data, txid, ID_BYTES) == 0;
}

void request_withdraw(struct configd *configd, const uint8_t *txid)
{
	withdraw_all(configd, has_txid, txid);
}

static bool is_of_node(const struct request *request, const void *nodeid)
{
	return request->nodeid == *(const uint32_t *)nodeid;
}

void request_withdraw_node(struct configd *configd, uint32_t nodeid)
{
	if (nodeid != configd->cluster.self && !LIFE_MUTANT(T36_RESTART)) {
		withdraw_all(configd, is_of_node, &nodeid);
	}
}

static bool is_of_former_member(const struct request *request, const void *view)
{
	return request->nodeid != request->configd->cluster.self &&
	       (cview_member(view, request->nodeid) == NULL ||
		cview_is_joiner(view, request->nodeid));
}

void request_withdraw_former(struct configd *configd)
{
	if (!LIFE_MUTANT(T36_LEFT)) {
		withdraw_all(configd, is_of_former_member, configd->cluster.view);
	}
}

bool request_has_withdrawn(const struct group *group)
{
	bool has = group->current != NULL && group->current->is_withdrawn;

	for (const struct request *item = TAILQ_FIRST(&group->sharing); item != NULL;
	     item = TAILQ_NEXT(item, next)) {
		has = has || item->is_withdrawn;
	}
	return has;
}
