/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The data links of this node, as facts for vxstatus and for vxdctl check. Pure. */
#ifndef VX_CMD_PRINT_LINKS_H
#define VX_CMD_PRINT_LINKS_H

#include "base/facts.h"
#include "vxha.pb-c.h"

/* Adds to the list "data_links", which vxstatus(8) describes. links may be NULL. */
void print_links_add(struct json_object *facts, const Vx__DataLinks *links);

#endif
