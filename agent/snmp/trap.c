// SPDX-License-Identifier: GPL-2.0-or-later
/* The notifications of VXHA-MIB, and their queue. */
#include "agent/snmp/trap.h"

#include <json-c/json.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "base/limits.h"

#define TRAP_OTHER 1

/* The event of each notification. The subagent itself makes those that begin with "data". */
static const char *const trap_events[] = {
	[2] = "missed",
	[3] = "data.stale",
	[4] = "data.current",
	[5] = "health.changed",
	[6] = "node.left",
	[7] = "node.joined",
	[8] = "master.changed",
	[9] = "quorum.lost",
	[10] = "quorum.gained",
	[11] = "daemon.down",
	[12] = "daemon.up",
	[13] = "group.imported",
	[14] = "group.deported",
	[15] = "group.disabled",
	[16] = "group.enabled",
	[17] = "config.changed",
	[18] = "plex.detached",
	[19] = "plex.attaching",
	[20] = "plex.attached",
	[21] = "volume.degraded",
	[22] = "volume.rebuilding",
	[23] = "volume.redundant",
	[24] = "volume.failed",
	[25] = "volume.started",
	[26] = "volume.stopped",
	[27] = "disk.failed",
	[28] = "disk.online",
	[29] = "path.down",
	[30] = "path.up",
	[31] = "task.started",
	[32] = "task.ended",
};

static const char *const severities[] = { "info", "warning", "critical", NULL };

static const struct field trap_fields[TRAP_TIME] = {
	[TRAP_NAME] = { "event", FIELD_TEXT, NULL },
	[TRAP_SEVERITY] = { "severity", FIELD_WORD, severities },
	[TRAP_NODE] = { "node", FIELD_TEXT, NULL },
	[TRAP_GROUP] = { "group", FIELD_TEXT, NULL },
	[TRAP_OBJECT] = { "object", FIELD_TEXT, NULL },
	[TRAP_TEXT] = { "text", FIELD_TEXT, NULL },
};

static uint32_t trap_number(const char *event)
{
	for (uint32_t number = TRAP_OTHER + 1; number < VX_COUNT_OF(trap_events); number++) {
		if (strcmp(event, trap_events[number]) == 0) {
			return number;
		}
	}
	return TRAP_OTHER;
}

static void trap_time(struct json_object *event, struct mib_value *out)
{
	time_t seconds = json_object_get_int64(value_member(event, "time_ms")) / 1000;
	struct tm utc;

	value_set_text(out, "");
	if (seconds > 0 && gmtime_r(&seconds, &utc) != NULL) {
		strftime(out->text, sizeof(out->text), "%Y-%m-%dT%H:%M:%SZ", &utc);
	}
}

bool trap_from_event(struct json_object *event, struct trap *out)
{
	const char *name = value_string(event, "event");

	if (name[0] == '\0' || strcmp(name, "state") == 0) {
		return false;
	}
	out->number = trap_number(name);
	for (size_t i = 0; i < VX_COUNT_OF(trap_fields); i++) {
		value_of_field(event, &trap_fields[i], &out->value[i]);
	}
	trap_time(event, &out->value[TRAP_TIME]);
	return true;
}

static void trap_queue_remove_first(struct trap_queue *queue)
{
	free(queue->slot[queue->first]);
	queue->slot[queue->first] = NULL;
	queue->first = (queue->first + 1) % TRAP_QUEUE_MAX;
	queue->count--;
}

void trap_queue_push(struct trap_queue *queue, const struct trap *trap)
{
	struct trap *copy = malloc(sizeof(*copy));

	if (copy == NULL) {
		queue->dropped++;
		return;
	}
	if (queue->count == TRAP_QUEUE_MAX) {
		trap_queue_remove_first(queue);
		queue->dropped++;
	}
	*copy = *trap;
	queue->slot[(queue->first + queue->count++) % TRAP_QUEUE_MAX] = copy;
}

bool trap_queue_pop(struct trap_queue *queue, struct trap *out)
{
	if (queue->count == 0) {
		return false;
	}
	*out = *queue->slot[queue->first];
	trap_queue_remove_first(queue);
	return true;
}

void trap_queue_clear(struct trap_queue *queue)
{
	while (queue->count > 0) {
		trap_queue_remove_first(queue);
	}
}
