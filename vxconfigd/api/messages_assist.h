/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Messages 1600 to 1649 of the catalogue (messages.h): vxassist and vxmirror. */
#ifndef VX_VXCONFIGD_API_MESSAGES_ASSIST_H
#define VX_VXCONFIGD_API_MESSAGES_ASSIST_H

/* clang-format off */
/* X(name, number, exit code, format) */
#define ASSIST_MESSAGES(X)

/* Only the utilities print these. X(name, number, severity, exit code, format) */
#define ASSIST_CMD_MESSAGES(X)
/* clang-format on */

#endif
