/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Checks user= and group= against the accounts of this node. The utility does that, because a
 * directory service may block, and vxconfigd must not.
 */
#ifndef VX_CMD_ACCOUNTS_H
#define VX_CMD_ACCOUNTS_H

#include <stdio.h>

#include "vxha.pb-c.h"

/* Returns 0, or the exit code after a message on err. A number needs no account. */
[[nodiscard]] int accounts_check(const Vx__Request *request, FILE *err);

#endif
