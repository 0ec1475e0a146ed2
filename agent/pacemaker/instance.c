// SPDX-License-Identifier: GPL-2.0-or-later
/* Reads the history of the resource vxclust in the status section of the CIB. */
#include "agent/pacemaker/instance.h"

#include <stdlib.h>
#include <string.h>

#include "agent/pacemaker/cib_tree.h"
#include "base/text.h"

#define STATUS_PENDING "-1"
#define CODES_RUNNING "0 190" /* success, and degraded */

/* A failure has the call id of the monitor that found it, whose last success is kept too. */
static enum instance_state history_state(const xmlNode *history)
{
	long newest = -1;
	bool is_running = false;

	FOR_EACH_ELEMENT(action, history, "lrm_rsc_op")
	{
		const bool stops = element_has(action, "operation", "stop");
		const long call = strtol(element_value(action, "call-id"), NULL, 10);

		if (!element_has(action, "op-status", STATUS_PENDING)) {
			if (call > newest || (call == newest && is_running)) {
				newest = call;
				is_running =
					!stops && text_list_has(CODES_RUNNING,
								element_value(action, "rc-code"));
			}
		} else if (stops) {
			return INSTANCE_NONE;
		} else if (element_has(action, "operation", "start")) {
			return INSTANCE_STARTING;
		}
	}
	return is_running ? INSTANCE_RUNNING : INSTANCE_NONE;
}

/* The history of a former name has no primitive. That of a unique clone is called NAME:NUMBER. */
static const xmlNode *primitive_of(const xmlNode *cib, const char *id)
{
	const xmlNode *resources = element_find(cib, "resources", NULL);

	FOR_EACH_ELEMENT(primitive, resources, "primitive")
	{
		if (text_list_find(element_value(primitive, "id"), id, strcspn(id, ":")) == 0 &&
		    resource_has_agent(cib, primitive, "vxclust")) {
			return primitive;
		}
	}
	return NULL;
}

struct instance instance_find(const xmlNode *cib, const char *node)
{
	FOR_EACH_ELEMENT(node_state, cib, "node_state")
	{
		const xmlNode *own = element_has(node_state, "uname", node) ? node_state : NULL;

		FOR_EACH_ELEMENT(history, own, "lrm_resource")
		{
			const char *id = element_value(history, "id");
			const struct instance found = { history_state(history), id,
							primitive_of(cib, id) };

			if (found.primitive != NULL && found.state != INSTANCE_NONE) {
				return found;
			}
		}
	}
	return (struct instance){ .state = INSTANCE_NONE };
}
