// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * V183: which node coordinates each family of stores. Every node computes that from the RESTART and
 * the READY messages of the session, so all agree.
 */
#include "base/log.h"
#include "base/mutant.h"
#include "base/proto.h"
#include "volio/instant/context.h"
#include "volio/link/cluster.h"
#include "volio/volume/sole_writer.h"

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
static bool coordinator_choice_is_allowed(const struct instant *instant)
{
	const struct session *session = &instant->session;
	const struct iod_group *group = iod_group(instant->iod, instant->dgid);

	for (const struct store *store = LIST_FIRST(&instant->stores); store != NULL;
	     store = LIST_NEXT(store, entry)) {
		if (store->full_since_ms != 0) {
			return false;
		}
	}
	return group != NULL && (!group->shared || cluster_has_view(instant->iod->cluster)) &&
	       instant->failure == FAILURE_NONE && session->tries == 0 &&
	       (session->passed == 0 || clock_ms() - session->began_ms >= VX_COW_STAY_MS);
}

bool session_changes_coordinator(const struct session *session)
{
	return session->phase == SESSION_OPENING && session->choice_count > 0 &&
	       session->passed == 0 && !LIFE_MUTANT(V183_PATH);
}

static void choice_set(struct store *head, uint32_t nodeid)
{
	struct instant *instant = head->instant;
	struct session *session = &instant->session;

	if (choice_find(session, head->cow.rid) == NULL) {
		Vx__CowChoice choice = VX__COW_CHOICE__INIT;

		choice.rid = head->cow.rid;
		PROTO_ADD(session->choice, session->choice_count, choice);
	}
	choice_find(session, head->cow.rid)->nodeid = nodeid;
	log_info("dg=%s: node %u becomes the coordinator of the store %llu", instant->dgid, nodeid,
		 (unsigned long long)head->cow.rid);
	session->passed = 0;
	head->writers = (struct cow_writers){ 0 };
}

bool coordinator_choice_on_request(struct store *head, uint32_t nodeid)
{
	struct instant *instant = head->instant;
	const uint32_t member = session_member(instant, nodeid);

	if (!cow_writers_note(&head->writers, member, clock_ms()) ||
	    member == instant->session.self || !coordinator_choice_is_allowed(instant)) {
		return false;
	}
	choice_set(head, nodeid);
	session_restart(instant);
	return true;
}

/* On local disks a volume goes on during a fencing only after a provisional view (R57). */
static bool family_has_own_origin(const struct store *head)
{
	const struct cow_links *links = &head->instant->links;

	for (size_t i = 0; i < links->count; i++) {
		const struct cow_link *link = &links->link[i];
		const struct volume *origin =
			link->store->family == &head->cow
				? instant_volume(head->instant, link_origin(link))
				: NULL;

		if (origin != NULL &&
		    (!origin->conf->has_exported_disk ||
		     cluster_is_provisional(head->instant->iod->cluster)) &&
		    origin->group->activation != VX__ACTIVATION__ACT_RO &&
		    volume_has_no_other_writer(origin)) {
			return true;
		}
	}
	return false;
}

/* Two nodes may each have an origin in the family. The one that was chosen last keeps the role. */
static bool family_is_given_away(const struct store *head)
{
	const struct session *session = &head->instant->session;
	const Vx__CowChoice *choice = choice_find(session, head->cow.rid);

	return head->is_claimed && choice != NULL &&
	       (session_member(head->instant, choice->nodeid) & session->present &
		~session->self) != 0;
}

void coordinator_choice_claim(struct instant *instant)
{
	bool has_claimed = false;

	if (!instant->is_shared || !instant_is_running(instant) || instant->awaits_view ||
	    !coordinator_choice_is_allowed(instant) || LIFE_MUTANT(V208_CLAIM)) {
		return;
	}
	const Vx__View *view = cluster_view(instant->iod->cluster);

	for (struct store *store = LIST_FIRST(&instant->stores); view != NULL && store != NULL;
	     store = LIST_NEXT(store, entry)) {
		const bool has_origin =
			store->cow.family == &store->cow && family_has_own_origin(store);

		if (has_origin && !store_is_local(store) && !family_is_given_away(store)) {
			choice_set(store, view->self);
			has_claimed = true;
		}
		store->is_claimed = has_origin;
	}
	if (has_claimed) {
		session_restart(instant);
	}
}
