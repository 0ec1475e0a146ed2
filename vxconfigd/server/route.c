// SPDX-License-Identifier: GPL-2.0-or-later
/* Decides whether a request concerns the shared or the private disk groups (T21). */
#include "vxconfigd/server/route.h"

#include <string.h>

#include "base/id.h"
#include "base/proto.h"
#include "vxconfigd/describe/description_index.h"
#include "vxconfigd/group/private.h"
#include "vxconfigd/plan/plan.h"
#include "vxconfigd/request/outcome.h"
#include "vxconfigd/request/request_queue.h"
#include "vxconfigd/server/server.h"

/* While the private groups are being read, they may yet know the transaction. */
static bool route_asks_private_outcome(struct configd *private, const Vx__Request *request)
{
	uint8_t txid[ID_BYTES];

	if (!private->cluster.member || !request_is(request, VERB_vxdctl_outcome) ||
	    request->n_operand != 1 || !server_parse_txid(request->operand[0], txid)) {
		return false;
	}
	return !cview_is_settled(&private->cluster) || outcome_known(private, txid) != NULL ||
	       request_is_known(private, txid) || !private->sibling->cluster.member;
}

static bool route_creates_private(const Vx__Request *request)
{
	if (strcmp(request->tool, "vxconfigrestore") == 0 && request->description != NULL) {
		const Vx__Dg *dg = description_group(request->description);

		return dg != NULL && !dg->shared;
	}
	return request_creates(request) && !request_flags(request).shared;
}

struct configd *route_request(struct configd *shared, const Vx__Request *request)
{
	struct configd *private = shared->sibling;
	const char *name = plan_group(request);

	if (private == NULL) {
		return shared;
	}
	if (route_creates_private(request)) {
		private_start(private);
		return private;
	}
	if (name != NULL && !request_creates(request) && group_by_name(private, name) != NULL) {
		return private;
	}
	return route_asks_private_outcome(private, request) ? private : shared;
}

#define DROP_PRIVATE(private, list, count) \
	do { \
		size_t kept = 0; \
\
		for (size_t i = 0; i < (count); i++) { \
			if (group_by_name(private, (list)[i]->group)) { \
				proto_free((list)[i]); \
			} else { \
				(list)[kept++] = (list)[i]; \
			} \
		} \
		(count) = kept; \
	} while (0)

void route_hide_private(struct configd *shared, Vx__IodReport *report)
{
	if (shared->sibling == NULL || report == NULL) {
		return;
	}
	DROP_PRIVATE(shared->sibling, report->vol, report->n_vol);
	DROP_PRIVATE(shared->sibling, report->task, report->n_task);
	DROP_PRIVATE(shared->sibling, report->finished, report->n_finished);
	DROP_PRIVATE(shared->sibling, report->stat, report->n_stat);
}
