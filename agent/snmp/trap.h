/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The notifications of VXHA-MIB, made from the events of vxnotify --json, and their queue. Pure. */
#ifndef VX_AGENT_SNMP_TRAP_H
#define VX_AGENT_SNMP_TRAP_H

#include <stddef.h>
#include <stdint.h>

#include "agent/snmp/value.h"

#define TRAP_QUEUE_MAX 8192 /* a failed disk makes a few events for each of its volumes */

/* The objects of each notification, in the order of their numbers below vxhaEvent. */
enum trap_field {
	TRAP_NAME,
	TRAP_SEVERITY,
	TRAP_NODE,
	TRAP_GROUP,
	TRAP_OBJECT,
	TRAP_TEXT,
	TRAP_TIME,
	TRAP_FIELD_COUNT
};

struct trap {
	uint32_t number; /* below vxhaNotifications */
	struct mib_value value[TRAP_FIELD_COUNT];
};

/* Returns false for the line "state", and for a line that is no event. */
bool trap_from_event(struct json_object *event, struct trap *out);

/* A zeroed queue is empty. */
struct trap_queue {
	struct trap *slot[TRAP_QUEUE_MAX];
	size_t first, count;
	uint32_t dropped; /* since the start */
};

/* A full queue drops its oldest trap: the newest ones tell the present state. */
void trap_queue_push(struct trap_queue *queue, const struct trap *trap);
bool trap_queue_pop(struct trap_queue *queue, struct trap *out);
void trap_queue_clear(struct trap_queue *queue);

#endif
