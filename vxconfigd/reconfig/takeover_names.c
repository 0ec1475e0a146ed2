// SPDX-License-Identifier: GPL-2.0-or-later
/* Decides which of several disk groups with one name a new view takes over (D30). */
#include "vxconfigd/reconfig/takeover_names.h"

#include <string.h>

/* A member that changed groups within one view reports that view's epoch for both. */
static bool name_is_superseded(const struct name_claim *claim)
{
	return claim->rival_epoch != 0 && claim->rival_epoch >= claim->epoch;
}

enum name_verdict takeover_name_verdict(const struct name_claim *claims, size_t count, size_t index)
{
	const struct name_claim *own = &claims[index];
	enum name_verdict verdict = name_is_superseded(own) ? NAME_SUPERSEDED : NAME_GRANTED;

	if (own->in_use) {
		return NAME_GRANTED;
	}
	for (size_t i = 0; i < count; i++) {
		const struct name_claim *other = &claims[i];

		if (i == index || strcmp(other->name, own->name) != 0) {
			continue;
		}
		if (other->in_use) {
			return NAME_TAKEN;
		}
		if (verdict == NAME_GRANTED && !name_is_superseded(other) &&
		    other->epoch >= own->epoch) {
			verdict = other->epoch > own->epoch ? NAME_SUPERSEDED : NAME_CONTESTED;
		}
	}
	return verdict;
}
