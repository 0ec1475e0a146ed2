// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * V183: which node coordinates each family of stores. Every node computes that from the RESTART and
 * the READY messages of the session, so all agree.
 */
#include "base/log.h"
#include "base/mutant.h"
#include "base/proto.h"
#include "volio/instant/context.h"

static Vx__CowChoice *choice_find(const struct session *session, uint64_t rid)
{
	for (size_t i = 0; i < session->choice_count; i++) {
		if (session->choice[i].rid == rid) {
			return &session->choice[i];
		}
	}
	return NULL;
}

/*
 * Without a choice it is the senior member, which the view lists first. Each error moves the role
 * on from there (V136), so that every node gets one try.
 */
static uint32_t coordinator_of(const struct instant *instant, const struct cow_store *head)
{
	const struct session *session = &instant->session;
	const Vx__CowChoice *choice = choice_find(session, head->rid);
	const uint32_t chosen =
		choice != NULL ? session_member(instant, choice->nodeid) & session->present : 0;
	const uint32_t seniors =
		chosen != 0 ? (uint32_t)__builtin_popcount(session->present & (chosen - 1)) : 0;
	uint32_t left = session->present;

	for (uint32_t skip = (seniors + session->passed) % (uint32_t)__builtin_popcount(left);
	     skip > 0; skip--) {
		left &= left - 1;
	}
	return left & -left;
}

uint32_t coordinators_choose(struct instant *instant)
{
	uint32_t all = 0;

	for (struct store *store = LIST_FIRST(&instant->stores); store != NULL;
	     store = LIST_NEXT(store, entry)) {
		store->coordinator = coordinator_of(instant, store->cow.family);
		all |= store->coordinator;
	}
	return all;
}

/* An error may be that of the writer's own paths, and a full cache is waited for only once. */
static bool handover_is_allowed(const struct instant *instant)
{
	const struct session *session = &instant->session;
	const struct iod_group *group = iod_group(instant->iod, instant->dgid);

	for (const struct store *store = LIST_FIRST(&instant->stores); store != NULL;
	     store = LIST_NEXT(store, entry)) {
		if (store->full_since_ms != 0) {
			return false;
		}
	}
	return group != NULL && cluster_has_protocol(group, VX_PROTOCOL_HANDOVER) &&
	       instant->failure == FAILURE_NONE && session->tries == 0 &&
	       (session->passed == 0 || clock_ms() - session->began_ms >= VX_COW_STAY_MS);
}

bool session_follows_handover(const struct session *session)
{
	return session->phase == SESSION_OPENING && session->choice_count > 0 &&
	       session->passed == 0 && !LIFE_MUTANT(V183_PATH);
}

bool handover_on_request(struct store *head, uint32_t nodeid)
{
	struct instant *instant = head->instant;
	struct session *session = &instant->session;
	const uint32_t member = session_member(instant, nodeid);

	if (!cow_writers_note(&head->writers, member, clock_ms()) || member == session->self ||
	    !handover_is_allowed(instant)) {
		return false;
	}
	if (choice_find(session, head->cow.rid) == NULL) {
		Vx__CowChoice choice = VX__COW_CHOICE__INIT;

		choice.rid = head->cow.rid;
		PROTO_ADD(session->choice, session->choice_count, choice);
	}
	choice_find(session, head->cow.rid)->nodeid = nodeid;
	log_debug("dg=%s: node %u becomes the coordinator of the store %llu", instant->dgid, nodeid,
		  (unsigned long long)head->cow.rid);
	session->passed = 0;
	head->writers = (struct cow_writers){ 0 };
	session_restart(instant);
	return true;
}
