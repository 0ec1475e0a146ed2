/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Which volumes are open on this node. The records do not say that, so vxiod is asked. */
#ifndef VX_CMD_RECORDS_OPEN_VOLUMES_H
#define VX_CMD_RECORDS_OPEN_VOLUMES_H

#include "vxha.pb-c.h"

/* Returns 0 or a negative error. The caller frees *out_answer with proto_free(). */
[[nodiscard]] int open_volumes_ask(Vx__Ipc **out_answer);
/* answer may be NULL: no volume is open. */
bool open_volumes_has(const Vx__Ipc *answer, const char *group, const char *volume);

#endif
