// SPDX-License-Identifier: GPL-2.0-or-later
/* Finds the users of block devices that /proc does not show (V47). */
#include "volio/front/block_users.h"

#include <errno.h>
#include <stdio.h>

#include "base/limits.h"

/* A device that is gone has no user. Any other failure counts as one, which is the safe side. */
static bool probe_finds_user(struct loop_helper *helper, const char *anchor)
{
	struct loopdev node = { 0 };
	char reason[VX_REASON_MAX];

	snprintf(node.path, sizeof(node.path), "%s", anchor);

	int rc = loop_helper_ask(helper, LOOP_PROBE_CLAIM, &node, reason);

	return rc != 0 && rc != -ENOENT && rc != -ENXIO && rc != -ENODEV;
}

void block_users_probe(struct user *user, char (*anchor)[BLOCK_PATH_MAX], size_t count)
{
	struct loop_helper helper = { 0 };

	for (size_t i = 0; i < count; i++) {
		if (user[i].who[0] == '\0' && anchor[i][0] != '\0' &&
		    probe_finds_user(&helper, anchor[i])) {
			snprintf(user[i].who, sizeof(user[i].who), BLOCK_USER_HIDDEN);
		}
	}
	loop_helper_end(&helper);
}

int block_users_call(const char *anchor, enum loop_verb verb)
{
	struct loopdev node = { 0 };
	char reason[VX_REASON_MAX];

	snprintf(node.path, sizeof(node.path), "%s", anchor);
	return loop_helper_call(verb, &node, reason);
}
