// SPDX-License-Identifier: GPL-2.0-or-later
/* How edited records become the change of a transaction. */
#include "vxconfigd/plan/work/plan_end.h"

#include "base/errors.h"
#include "vxconfigd/api/request.h"
#include "vxconfigd/metadata/follow.h"
#include "vxconfigd/metadata/volume/full_copy.h"

/* V152: suspends each volume that loses an enabled plex to a detach or a dropped move. */
static void suspend_losses(const struct plan_work *work)
{
	for_each_plex (old, work->before) {
		const Vx__Plex *plex = config_plex_rid(work->after, old->rid);

		if (plex_is_enabled(old) &&
		    (plex != NULL ? plex_is_detached(plex) : old->moves_for != 0)) {
			plan_add_quiesce(work->plan, old->vol_rid);
		}
	}
}

int plan_end(struct plan_work *work, enum plan_ending ending, int (*check)(struct plan_work *work))
{
	if (ending == PLAN_FOLLOWED) {
		config_follow(work->before, work->after);
		full_copy_explain(work->after);
		suspend_losses(work);
	}
	const int error = check != NULL ? check(work) : 0;

	if (error == 0) {
		work->plan->delta = config_diff(work->before, work->after);
	}
	return error;
}

static struct plan *change_create(void)
{
	struct plan *plan = record_alloc(1, sizeof(*plan));

	plan->kind = VX__TXN_KIND__TXN_CHANGE;
	return plan;
}

struct plan_work plan_automatic_begin(const Vx__Config *config, const struct plan_env *env)
{
	Vx__Request *request = PROTO_NEW(vx__request, Vx__Request);

	proto_string_set(&request->tool, CONFIGD_NAME);
	return (struct plan_work){ .before = config,
				   .after = proto_clone(config),
				   .request = request,
				   .env = env,
				   .plan = change_create(),
				   .reply = PROTO_NEW(vx__reply, Vx__Reply) };
}

int plan_automatic_end(struct plan_work *work, bool is_wanted, struct plan **out_plan)
{
	const int error = is_wanted ? plan_end(work, PLAN_FOLLOWED, NULL) : -VX_E_STALE;

	if (error == 0) {
		*out_plan = work->plan;
	} else {
		plan_free(work->plan);
	}
	proto_free(work->after);
	proto_free((void *)work->request);
	proto_free(work->reply);
	return error;
}

struct plan *plan_of_change(const Vx__Config *before, Vx__Config *after)
{
	struct plan_work work = { .before = before, .after = after, .plan = change_create() };

	(void)plan_end(&work, PLAN_FOLLOWED, NULL); /* Only a check can fail. */
	return work.plan;
}
