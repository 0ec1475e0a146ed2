/* SPDX-License-Identifier: GPL-2.0-or-later */
/* How often something that died is started again, and how soon (R16). */
#ifndef VX_CPG_RESTART_H
#define VX_CPG_RESTART_H

#include <stdint.h>

struct restart_rule {
	unsigned int at_once;	  /* so many have no wait after them; then ... */
	unsigned int wait_ms;	  /* ... so long, twice as long each time, ... */
	unsigned int wait_max_ms; /* ... to this */
	unsigned int max;	  /* after so many it is left alone; 0: never */
	unsigned int forget_ms;	  /* all are forgotten: with max so long after the first one, else after the last one */
};

struct restart {
	unsigned int count; /* that are not forgotten */
	uint64_t first_ms, last_ms;
};

/* How long to wait with the next start: 0, it is due; -1, there were too many. */
int64_t restart_wait_ms(const struct restart *restart, const struct restart_rule *rule, uint64_t now_ms);
void restart_note(struct restart *restart, const struct restart_rule *rule, uint64_t now_ms);

#endif
