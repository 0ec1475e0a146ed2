// SPDX-License-Identifier: GPL-2.0-or-later
/* Finds the users of block devices that /proc does not show (V47). */
#include "volio/front/block_users.h"

#include <errno.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>

#include "base/limits.h"
#include "base/proto.h"

/* The start of a helper takes longer than most calls, and the move of a volume makes six. */
static struct helper *_Atomic idle_helper;

int block_users_call(const char *anchor, enum loop_verb verb)
{
	struct helper *helper =
		atomic_exchange(&idle_helper, nullptr) ?: record_alloc(1, sizeof(*helper));
	struct loopdev node = { 0 };
	char reason[VX_REASON_MAX];

	snprintf(node.path, sizeof(node.path), "%s", anchor);

	const bool was_idle = helper->pid != 0;
	int error = loop_helper_ask(helper, verb, &node, reason);

	if (was_idle && helper->pid == 0) { /* It may have been killed long ago. */
		error = loop_helper_ask(helper, verb, &node, reason);
	}
	helper = atomic_exchange(&idle_helper, helper);
	if (helper != nullptr) {
		helper_end(helper);
		free(helper);
	}
	return error;
}

/* A device that is gone has no user. Any other failure counts as one, which is the safe side. */
void block_users_probe(struct user *user, char (*anchor)[BLOCK_PATH_MAX], size_t count)
{
	for (size_t i = 0; i < count; i++) {
		const int error = user[i].who[0] == '\0' && anchor[i][0] != '\0'
					  ? block_users_call(anchor[i], LOOP_PROBE_CLAIM)
					  : 0;

		if (error != 0 && error != -ENOENT && error != -ENXIO && error != -ENODEV) {
			snprintf(user[i].who, sizeof(user[i].who), BLOCK_USER_HIDDEN);
		}
	}
}
