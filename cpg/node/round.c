// SPDX-License-Identifier: GPL-2.0-or-later
/* Packets that can wait for others of their round. */
#include "cpg/node/round.h"

#include "base/mutant.h"
#include "base/proto.h"

#define ROUND_KEPT_MAX (2 * VX_NODES_MAX) /* packets: then they go, whatever is missing */

/* Who has answered in that round; a new one takes the place of the oldest. */
static uint64_t *round_answered(struct round_keeper *keeper, uint64_t number)
{
	for (size_t i = 0; i < VX_COUNT_OF(keeper->round); i++) {
		if (keeper->round[i].number == number) {
			return &keeper->round[i].answered;
		}
	}

	size_t place = keeper->next;

	keeper->next = (place + 1) % VX_COUNT_OF(keeper->round);
	keeper->round[place].number = number;
	keeper->round[place].answered = 0;
	return &keeper->round[place].answered;
}

bool round_keep(struct round_keeper *keeper, uint64_t number, uint32_t place, uint64_t able,
		const Vx__PortIn *in)
{
	uint64_t *answered = round_answered(keeper, number);

	*answered |= UINT64_C(1) << place;
	if (keeper->first == NULL) {
		keeper->first = proto_clone(in);
	} else if (!MUTANT(R23_ALL)) {
		PROTO_ADD(keeper->first->more, keeper->first->n_more, proto_clone(in));
	}
	return (able & ~*answered) == 0 || keeper->first->n_more + 1 >= ROUND_KEPT_MAX;
}

Vx__PortIn *round_take(struct round_keeper *keeper)
{
	Vx__PortIn *first = keeper->first;

	keeper->first = NULL;
	return first;
}
