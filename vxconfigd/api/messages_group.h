/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Messages 1700 to 1749 of the catalogue (messages.h): disk groups and the default group. */
#ifndef VX_VXCONFIGD_API_MESSAGES_GROUP_H
#define VX_VXCONFIGD_API_MESSAGES_GROUP_H

/* clang-format off */
/* X(name, number, exit code, format) */
#define GROUP_MESSAGES(X)

/* Only the utilities print these. X(name, number, severity, exit code, format) */
#define GROUP_CMD_MESSAGES(X)
/* clang-format on */

#endif
