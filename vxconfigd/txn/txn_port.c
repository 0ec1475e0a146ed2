// SPDX-License-Identifier: GPL-2.0-or-later
/* The messages of transactions on port w: sent as the core says, received and handed to it. */
#include <stdio.h>
#include <string.h>

#include "base/errors.h"
#include "base/fnv.h"
#include "base/log.h"
#include "base/proto.h"
#include "vxconfigd/protocol/share.h"
#include "vxconfigd/txn/txn_run.h"

/* ---- sending ---- */

static void txn_sent(const struct group *group, int rc)
{
	if (rc != 0) { /* the wait for answers ends it */
		log_err("dg=%s cannot send: %s", group->name, vx_strerror(rc));
	}
}

static void txn_cast(struct group *group, const Vx__CfgMsg *msg)
{
	txn_sent(group, clust_send_config(group->configd->clust, msg));
}

/* R23: the same on all nodes for the answers of one attempt. */
static uint64_t txn_round(const struct txn_ref *ref, enum txn_event_type answer)
{
	uint64_t hash = FNV_BASIS + ref->attempt * VX_COUNT_OF(ref->txid) + answer;

	return fnv_add(hash, ref->txid, sizeof(ref->txid)) | 1;
}

/* Only the master counts votes and "prepared" (T2, T3). It does not tell itself by way of the stream. */
static void txn_answer(struct group *group, enum txn_event_type type, const struct txn_ref *ref,
		       int error, const char *reason, const Vx__CfgMsg *msg)
{
	const struct configd *configd = group->configd;
	const struct txn_event event = { .type = type,
					 .from = configd->cluster.self,
					 .ref = *ref,
					 .error = error,
					 .reason = reason,
					 .is_user = type == TXN_EV_VOTE_MSG && msg->vote->is_user };

	if (cview_is_master(&configd->cluster) && group->dgid[0] != '\0') {
		txn_run(group, &event);
		return;
	}
	txn_sent(group, clust_send_answer(configd->clust, configd->cluster.view->master,
					  error == 0 ? txn_round(ref, type) : 0, msg));
}

void txn_cast_ref(struct group *group, const struct txn_effect *effect,
		  Vx__CfgMsg__BodyCase body_case)
{
	Vx__CfgMsg msg = VX__CFG_MSG__INIT;
	Vx__TxnRef ref = VX__TXN_REF__INIT;

	ref.txid.data = (uint8_t *)(uintptr_t)effect->ref.txid;
	ref.txid.len = ID_BYTES;
	ref.attempt = effect->ref.attempt;
	ref.reason = (char *)(uintptr_t)effect->reason;
	ref.nodeid = effect->node;
	ref.error = effect->error;
	msg.body_case = body_case;
	msg.quiesce = &ref; /* all of these bodies are a TxnRef at the same place */
	if (body_case == VX__CFG_MSG__BODY_PREPARED) {
		txn_answer(group, TXN_EV_PREPARED_MSG, &effect->ref, effect->error, effect->reason,
			   &msg);
	} else if (body_case == VX__CFG_MSG__BODY_ACK) { /* counts for everybody (T5) */
		txn_sent(group, clust_send_answer(group->configd->clust, 0,
						  txn_round(&effect->ref, TXN_EV_ACK_MSG), &msg));
	} else {
		txn_cast(group, &msg);
	}
}

void txn_cast_vote(struct group *group, const struct txn_ref *ref, int error, const char *reason)
{
	Vx__CfgMsg msg = VX__CFG_MSG__INIT;
	Vx__Vote vote = VX__VOTE__INIT;

	vote.txid.data = (uint8_t *)(uintptr_t)ref->txid;
	vote.txid.len = ID_BYTES;
	vote.attempt = ref->attempt;
	vote.yes = error == 0;
	vote.error = error;
	vote.is_user = error == 0 && group->pending.kept_count > 0;
	vote.reason = vote.is_user ? group->pending.kept_refusal : (char *)(uintptr_t)reason;
	msg.body_case = VX__CFG_MSG__BODY_VOTE;
	msg.vote = &vote;
	if (error != 0) {
		log_notice("dg=%s votes no: %s: %s", group->name, vx_strerror(error), reason);
	}
	txn_answer(group, TXN_EV_VOTE_MSG, ref, error, vote.reason, &msg);
}

void txn_cast_propose(struct group *group)
{
	Vx__CfgMsg msg = VX__CFG_MSG__INIT;

	msg.body_case = VX__CFG_MSG__BODY_PROPOSE;
	msg.propose = group->work.propose;
	txn_cast(group, &msg);
}

/* ---- messages ---- */

static struct group *txn_group_of(struct configd *configd, const ProtobufCBinaryData *txid)
{
	struct group *group;

	TAILQ_FOREACH(group, &configd->groups, next)
	{
		if (!group->gone &&
		    ((group->txn.member != TXN_NONE &&
		      memcmp(group->txn.ref.txid, txid->data, ID_BYTES) == 0) ||
		     (group->txn.master != TXN_IDLE &&
		      memcmp(group->txn.master_ref.txid, txid->data, ID_BYTES) == 0))) {
			return group;
		}
	}
	return NULL;
}

static void txn_on_propose(struct configd *configd, uint32_t from, const Vx__Propose *propose)
{
	struct group *group = group_find(configd, propose->dgid);
	struct txn_event event = { .type = TXN_EV_PROPOSE_MSG,
				   .from = from,
				   .quiesce = propose->n_quiesce > 0 && !propose->no_quiesce };

	if (!share_is_sane(propose)) {
		log_warning("node=%u proposes a transaction without an id", from);
		return;
	}
	memcpy(event.ref.txid, propose->txid.data, ID_BYTES);
	event.ref.attempt = propose->attempt;
	if (group == NULL && propose->kind == VX__TXN_KIND__TXN_IMPORT &&
	    group_add(configd, propose->dgid, propose->group, &group) == 0) {
		steps_open_group(group);
	}
	if (group == NULL) {
		struct group nameless = { .configd = configd };

		snprintf(nameless.name, sizeof(nameless.name), "%s", propose->group);
		txn_cast_vote(&nameless, &event.ref, -VX_E_NOGROUP,
			      "the disk group is not imported there");
		return;
	}
	group->incoming = proto_clone(propose);
	txn_run(group, &event);
}

static void txn_on_ref(struct configd *configd, uint32_t from, enum txn_event_type type,
		       const ProtobufCBinaryData *txid, uint32_t attempt, int error, uint32_t node,
		       const char *reason, bool is_user)
{
	struct txn_event event = {
		.type = type, .from = from, .error = error, .node = node, .reason = reason, .is_user = is_user
	};
	struct group *group = txid->len == ID_BYTES ? txn_group_of(configd, txid) : NULL;

	if (group != NULL) {
		memcpy(event.ref.txid, txid->data, ID_BYTES);
		event.ref.attempt = attempt;
		txn_run(group, &event);
	}
}

void txn_run_message(struct configd *configd, uint32_t from, const Vx__CfgMsg *msg)
{
	static const struct {
		Vx__CfgMsg__BodyCase body;
		enum txn_event_type type;
	} table[] = {
		{ VX__CFG_MSG__BODY_QUIESCE, TXN_EV_QUIESCE_MSG },
		{ VX__CFG_MSG__BODY_PREPARED, TXN_EV_PREPARED_MSG },
		{ VX__CFG_MSG__BODY_COMMIT, TXN_EV_COMMIT_MSG },
		{ VX__CFG_MSG__BODY_ACK, TXN_EV_ACK_MSG },
		{ VX__CFG_MSG__BODY_ABORT, TXN_EV_ABORT_MSG },
	};

	if (msg->body_case == VX__CFG_MSG__BODY_PROPOSE) {
		txn_on_propose(configd, from, msg->propose);
		return;
	}
	if (msg->body_case == VX__CFG_MSG__BODY_VOTE) {
		const Vx__Vote *vote = msg->vote;
		int error = vote->yes ? 0 : vote->error < 0 ? vote->error : -VX_E_REFUSED;

		txn_on_ref(configd, from, TXN_EV_VOTE_MSG, &vote->txid, vote->attempt, error, from,
			   vote->reason, vote->is_user);
		return;
	}
	for (size_t i = 0; i < VX_COUNT_OF(table); i++) {
		if (msg->body_case == table[i].body) {
			const Vx__TxnRef *ref = msg->quiesce; /* the same place for all of them */

			txn_on_ref(configd, from, table[i].type, &ref->txid, ref->attempt,
				   ref->error, ref->nodeid, ref->reason, false);
		}
	}
}
