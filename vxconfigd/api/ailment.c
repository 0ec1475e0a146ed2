// SPDX-License-Identifier: GPL-2.0-or-later
/* Why a disk is failing. */
#include "vxconfigd/api/ailment.h"

#include <string.h>

#include "base/limits.h"

static const struct {
	const char *word, *text;
} ailments[] = {
	[VX__AILMENT__AILS_NOT] = { "", "" },
	[VX__AILMENT__AILS_SLOW] = { "slow", "is far slower than its mirror" },
	[VX__AILMENT__AILS_FULL] = { "full", "fails writes, because its thin pool is full" },
	[VX__AILMENT__AILS_ERRORS] = { "errors", "fails reads or writes, although it answers" },
	[VX__AILMENT__AILS_WRITES] = { "writes", "can be read, but refuses writes" },
	[VX__AILMENT__AILS_MARKED] = { "marked", "was marked by an administrator" },
};

const char *ailment_word(Vx__Ailment ailment)
{
	return ailments[ailment].word;
}

const char *ailment_text(Vx__Ailment ailment)
{
	return ailments[ailment].text;
}

Vx__Ailment ailment_of(const Vx__Dm *dm)
{
	for (size_t i = 1; dm->failing && i < VX_COUNT_OF(ailments); i++) {
		if (strcmp(dm->failing_reason, ailments[i].word) == 0) {
			return (Vx__Ailment)i;
		}
	}
	return dm->failing ? VX__AILMENT__AILS_MARKED : VX__AILMENT__AILS_NOT;
}
