/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Messages 1500 to 1549 of the catalogue (messages.h): listings and statistics. */
#ifndef VX_VXCONFIGD_API_MESSAGES_PRINT_H
#define VX_VXCONFIGD_API_MESSAGES_PRINT_H

/* clang-format off */
/* X(name, number, exit code, format) */
#define PRINT_MESSAGES(X)

/* Only the utilities print these. X(name, number, severity, exit code, format) */
#define PRINT_CMD_MESSAGES(X)
/* clang-format on */

#endif
