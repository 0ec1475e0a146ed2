// SPDX-License-Identifier: GPL-2.0-or-later
/* The settings of sbd as facts. */
#include "agent/adm/settings.h"

#include <stdlib.h>
#include <string.h>

#include <json-c/json_object.h>

#include "agent/pacemaker/cib.h"
#include "base/facts.h"

#define SBD_WATCHDOG_DEFAULT "/dev/watchdog"
#define SBD_WATCHDOG_TIMEOUT_DEFAULT_S 5

/* Reads NAME=VALUE lines as systemd does: the last one counts, and quotes are dropped. */
static struct json_object *sbd_variables(const char *text)
{
	struct json_object *variables = facts_new();
	char *copy = strdup(text), *rest = copy, *line;

	while ((line = strsep(&rest, "\n")) != NULL) {
		char *name = line + strspn(line, " \t");
		char *value = strchr(name, '=');

		if (name[0] == '#' || value == NULL) {
			continue;
		}
		value += 1 + strspn(value + 1, " \t\"'");
		name[strcspn(name, "= \t")] = '\0';

		size_t length = strlen(value);

		while (length > 0 && strchr(" \t\r\"'", value[length - 1]) != NULL) {
			length--;
		}
		fact_set_text(variables, name, "%.*s", (int)length, value);
	}
	free(copy);
	return variables;
}

static void sbd_add_disks(const char *list, struct json_object *facts)
{
	for (list += strspn(list, "; "); *list != '\0'; list += strspn(list, "; ")) {
		size_t length = strcspn(list, "; ");

		fact_set_text(fact_add_item(facts, "disks"), "path", "%.*s", (int)length, list);
		list += length;
	}
}

void settings_sbd_file(const char *text, struct json_object *facts)
{
	struct json_object *variables = sbd_variables(text);
	const char *watchdog = fact_text(variables, "SBD_WATCHDOG_DEV");
	const char *pacemaker = fact_text(variables, "SBD_PACEMAKER");
	const char *timeout = fact_text(variables, "SBD_WATCHDOG_TIMEOUT");

	fact_set_flag(facts, "configured", true);
	fact_set_text(facts, "watchdog", "%s",
		      watchdog[0] != '\0' ? watchdog : SBD_WATCHDOG_DEFAULT);
	fact_set_number(facts, "watchdog_timeout_s",
			timeout[0] != '\0' ? cib_duration_s(timeout)
					   : SBD_WATCHDOG_TIMEOUT_DEFAULT_S);
	fact_set_flag(facts, "watches_pacemaker", pacemaker[0] == '\0' || cib_is_true(pacemaker));
	sbd_add_disks(fact_text(variables, "SBD_DEVICE"), facts);
	json_object_put(variables);
}

/* A line of the dump is "Timeout (msgwait)  : 10". */
static bool sbd_add_timeout(const char *text, const char *title, struct json_object *disk,
			    const char *key)
{
	const char *line = strstr(text, title);
	const char *colon = line != NULL ? strchr(line, ':') : NULL;

	if (colon != NULL) {
		fact_set_number(disk, key, (uint32_t)strtoul(colon + 1, NULL, 10));
	}
	return colon != NULL;
}

bool settings_sbd_header(const char *text, struct json_object *disk)
{
	return sbd_add_timeout(text, "Timeout (watchdog)", disk, "watchdog_timeout_s") &&
	       sbd_add_timeout(text, "Timeout (msgwait)", disk, "msgwait_s");
}
