/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Finds the users of block devices that /proc does not show (V47): swap, the external log of a file
 * system, and a mount that is under way or was detached lazily. All of them have claimed the
 * device.
 */
#ifndef VX_VOLIO_BLOCK_USERS_H
#define VX_VOLIO_BLOCK_USERS_H

#include <stddef.h>

#include "volio/front/block_nodes.h"
#include "volio/front/loop/loop_helper.h"
#include "volio/os/users.h"

#define BLOCK_USER_HIDDEN "its block device is in use"

/*
 * Tries to claim each device that has no user yet and whose anchor is not empty, and names a user
 * if that fails. A mount at the same instant fails, so ask only before taking a device away.
 * It blocks, and is for workers.
 */
void block_users_probe(struct user *user, char (*anchor)[BLOCK_PATH_MAX], size_t count);

/* Runs a function of block_cache.h in a helper, as vxiod never opens its devices. */
[[nodiscard]] int block_users_call(const char *anchor, enum loop_verb verb);

#endif
