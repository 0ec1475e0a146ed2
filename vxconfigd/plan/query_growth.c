// SPDX-License-Identifier: GPL-2.0-or-later
/* vxassist maxgrow tries growby on copies of the configuration, so the two cannot disagree. */
#include "vxconfigd/plan/query_growth.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#include "vxconfigd/plan/allocation/allocate.h"

/* Plans a growth by so many allocation units. A refusal goes to reply, unless that is NULL. */
static int growth_try(const struct plan_work *query, uint64_t units, Vx__Reply *reply)
{
	Vx__Reply *discarded = PROTO_NEW(vx__reply, Vx__Reply);
	Vx__Request request = *query->request;
	Vx__Config records = *query->before;
	char length[24];

	records.n_outcome = 0;

	struct plan_work work = { .before = query->before,
				  .after = proto_clone(&records),
				  .request = &request,
				  .plan = record_alloc(1, sizeof(*work.plan)),
				  .reply = reply != NULL ? reply : discarded };

	snprintf(length, sizeof(length), "%" PRIu64, units * ALLOCATE_ALIGN_SECTORS);
	request.verb = "growby";
	request.task_tag = "";
	request.operand = record_alloc(++request.n_operand, sizeof(*request.operand));
	request.operand[0] = query->request->operand[0];
	request.operand[1] = length;
	for (size_t i = 2; i < request.n_operand; i++) {
		request.operand[i] = query->request->operand[i - 1];
	}

	int error = plan_volume_resize(&work);

	free(request.operand);
	plan_free(work.plan);
	proto_free(work.after);
	proto_free(discarded);
	return error;
}

int query_max_growth(struct plan_work *work)
{
	if (work->request->n_operand == 0) {
		return plan_say(work, USAGE, "vxassist -g GROUP maxgrow VOLUME [[!]MEDIA...]");
	}

	int error =
		attributes_check(&verb_table[VERB_vxassist_maxgrow], work->request, work->reply);

	error = error == 0 ? growth_try(work, 1, work->reply) : error;
	if (error != 0) {
		return error;
	}

	uint64_t fits = 1, too_much = 2;

	for_each_disk (dm, work->before) {
		too_much += dm->pub_len / ALLOCATE_ALIGN_SECTORS;
	}
	while (too_much - fits > 1) {
		uint64_t middle = fits + ((too_much - fits) / 2);

		if (growth_try(work, middle, NULL) == 0) {
			fits = middle;
		} else {
			too_much = middle;
		}
	}
	work->reply->max_growth = fits * ALLOCATE_ALIGN_SECTORS;
	work->reply->max_size =
		config_vol(work->before, work->request->operand[0])->len + work->reply->max_growth;
	return 0;
}
