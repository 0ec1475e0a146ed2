/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Messages 1650 to 1699 of the catalogue (messages.h): volumes and plexes. */
#ifndef VX_VXCONFIGD_API_MESSAGES_VOLUME_H
#define VX_VXCONFIGD_API_MESSAGES_VOLUME_H

/* clang-format off */
/* X(name, number, exit code, format) */
#define VOLUME_MESSAGES(X)

/* Only the utilities print these. X(name, number, severity, exit code, format) */
#define VOLUME_CMD_MESSAGES(X)
/* clang-format on */

#endif
