/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The kernel's limit of ublk devices. Before Linux 6.15 and 6.12.31, the module parameter ublks_max
 * also binds root. It is 64 by default, and the kernel refuses a further device with EACCES.
 */
#ifndef VX_VOLIO_FRONT_UBLK_LIMIT_H
#define VX_VOLIO_FRONT_UBLK_LIMIT_H

/* Returns the result of add(). If that meets the limit, this raises it and calls add() again. */
[[nodiscard]] int ublk_limit_add(int (*add)(void *ctx), void *ctx);

/* Returns what to append to the text of an error of ublk_limit_add(). It may be empty. */
const char *ublk_limit_advice(int error);

#endif
