/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Messages 1750 to 1799 of the catalogue (messages.h): private disk groups. */
#ifndef VX_VXCONFIGD_API_MESSAGES_PRIVATE_H
#define VX_VXCONFIGD_API_MESSAGES_PRIVATE_H

/* clang-format off */
/* X(name, number, exit code, format) */
#define PRIVATE_MESSAGES(X)

/* Only the utilities print these. X(name, number, severity, exit code, format) */
#define PRIVATE_CMD_MESSAGES(X)
/* clang-format on */

#endif
