// SPDX-License-Identifier: GPL-2.0-or-later
/* Why a disk is failing. */
#include "vxconfigd/api/failing_reason.h"

#include <string.h>

#include "base/limits.h"

static const struct {
	const char *word, *text;
} reasons[] = {
	[VX__FAILING_REASON__FAILING_NONE] = { "", "" },
	[VX__FAILING_REASON__FAILING_SLOW] = { "slow", "is far slower than its mirror" },
	[VX__FAILING_REASON__FAILING_FULL] = { "full",
					       "fails writes, because its thin pool is full" },
	[VX__FAILING_REASON__FAILING_ERRORS] = { "errors",
						 "fails reads or writes, although it answers" },
	[VX__FAILING_REASON__FAILING_WRITES] = { "writes", "can be read, but refuses writes" },
	[VX__FAILING_REASON__FAILING_MARKED] = { "marked", "was marked by an administrator" },
};

const char *failing_reason_word(Vx__FailingReason reason)
{
	return reasons[reason].word;
}

const char *failing_reason_text(Vx__FailingReason reason)
{
	return reasons[reason].text;
}

Vx__FailingReason failing_reason_of(const Vx__Dm *dm)
{
	for (size_t i = 1; dm->failing && i < VX_COUNT_OF(reasons); i++) {
		if (strcmp(dm->failing_reason, reasons[i].word) == 0) {
			return (Vx__FailingReason)i;
		}
	}
	return dm->failing ? VX__FAILING_REASON__FAILING_MARKED : VX__FAILING_REASON__FAILING_NONE;
}
