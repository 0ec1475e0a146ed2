/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * V69: up to release 0.5.0, /dev/vx/dsk had no page cache unless vxha.conf said compat = 2. This
 * module keeps a node from gaining that cache unasked. The functions block.
 */
#ifndef VX_BASE_CONF_LEVEL_H
#define VX_BASE_CONF_LEVEL_H

#include "base/conf/conf.h"

#define CONF_LEVEL_DANGER \
	"/dev/vx/dsk now has a page cache, so a program without O_DIRECT would miss or " \
	"overwrite the writes of other nodes. Point such programs at /dev/vx/rdsk, then set " \
	"compat = 2 in vxha.conf"

enum conf_level {
	CONF_LEVEL_CONFIRMED, /* The node has or had compat = 2. */
	CONF_LEVEL_NEW,	      /* No earlier release ran here, but one may run on other nodes. */
	CONF_LEVEL_REFUSED,
};

/* Notes that no earlier release has written the node's state. Call it before any is written. */
void conf_level_note_new(void);
/* Remembers a confirmation. For a refusal it fills out_reason (VX_REASON_MAX). */
enum conf_level conf_level_judge(const struct conf *conf, char *out_reason);

#endif
