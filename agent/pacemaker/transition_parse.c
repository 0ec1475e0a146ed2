// SPDX-License-Identifier: GPL-2.0-or-later
/* Reads the status section of the CIB and a transition graph. */
#include "agent/pacemaker/transition_parse.h"

#include <string.h>

#include "agent/pacemaker/cib_tree.h"
#include "base/text.h"

#define GRAPH_BEGIN "<transition_graph"
#define GRAPH_END "</transition_graph>"
#define PENDING "-1"
#define FAIL_COUNT "fail-count-"
#define CHANGES "start stop promote demote migrate_to migrate_from reload reload-agent"

static void nodes_add(char *list, const char *node)
{
	if (node[0] != '\0' && !text_list_has(list, node)) {
		text_append(list, TRANSITION_NODES_SIZE, "%s%s", list[0] != '\0' ? " " : "", node);
	}
}

static void note_vxclust(struct transition *transition, const char *operation, const char *node)
{
	if (strcmp(operation, "start") == 0) {
		nodes_add(transition->starting, node);
	} else if (strcmp(operation, "stop") == 0) {
		nodes_add(transition->stopping, node);
	}
}

static bool operation_is_pending_change(const xmlNode *operation)
{
	return element_has(operation, "op-status", PENDING) &&
	       text_list_has(CHANGES, element_value(operation, "operation"));
}

static void status_read(const xmlNode *status, const char *self, struct transition *transition)
{
	FOR_EACH_ELEMENT(state, status, "node_state")
	{
		const char *node = element_value(state, "uname");

		FOR_EACH_ELEMENT(attribute, state, "nvpair")
		{
			transition->shuts_down |= strcmp(node, self) == 0 &&
						  element_has(attribute, "name", "shutdown") &&
						  !element_has(attribute, "value", "0");
		}
		FOR_EACH_ELEMENT(operation, state, "lrm_rsc_op")
		{
			const bool is_vxclust = element_has(operation->parent, "type", "vxclust");

			if (!operation_is_pending_change(operation)) {
				continue;
			}
			transition->is_busy |=
				!is_vxclust || !element_has(operation, "operation", "stop");
			if (is_vxclust && strcmp(node, self) != 0) {
				note_vxclust(transition, element_value(operation, "operation"),
					     node);
			}
		}
	}
}

static bool action_is_pending(const xmlNode *status, const xmlNode *action, const char *resource)
{
	FOR_EACH_ELEMENT(state, status, "node_state")
	{
		const xmlNode *history =
			element_has(state, "uname", element_value(action, "on_node"))
				? element_find(state, "lrm_resource", resource)
				: NULL;

		FOR_EACH_ELEMENT(operation, history, "lrm_rsc_op")
		{
			if (operation_is_pending_change(operation) &&
			    element_has(operation, "operation",
					element_value(action, "operation"))) {
				return true;
			}
		}
	}
	return false;
}

/* Pacemaker counts failures in node attributes such as fail-count-NAME#monitor_10000. */
static bool resource_has_failed(const xmlNode *status, const char *resource)
{
	FOR_EACH_ELEMENT(attribute, status, "nvpair")
	{
		const char *name = element_value(attribute, "name");

		if (strncmp(name, FAIL_COUNT, strlen(FAIL_COUNT)) == 0 &&
		    text_list_find(resource, name + strlen(FAIL_COUNT),
				   strcspn(name + strlen(FAIL_COUNT), "#")) == 0) {
			return true;
		}
	}
	return false;
}

/* The inputs of a synapse are elements rsc_op too, but have no primitive. */
static void graph_read(const xmlNode *graph, const xmlNode *status, const char *self,
		       struct transition *transition)
{
	FOR_EACH_ELEMENT(action, graph, "rsc_op")
	{
		const xmlNode *resource = element_find(action, "primitive", NULL);
		const char *operation = element_value(action, "operation");
		const char *node = element_value(action, "on_node");
		const bool is_own = strcmp(node, self) == 0;

		if (resource == NULL || !text_list_has(CHANGES, operation)) {
			continue;
		}

		const bool is_vxclust = element_has(resource, "type", "vxclust");

		if (is_own && strcmp(operation, "stop") == 0) {
			transition->wants_own_stop |= is_vxclust;
			continue;
		}
		if (is_vxclust && !is_own) {
			note_vxclust(transition, operation, node);
		}
		if (!action_is_pending(status, action, element_value(resource, "id"))) {
			transition->has_work = true;
			transition->has_urgent_work |=
				(is_vxclust && strcmp(operation, "start") == 0) ||
				resource_has_failed(status, element_value(resource, "id"));
		}
	}
	FOR_EACH_ELEMENT(event, graph, "crm_event")
	{
		if (element_has(event, "operation", "stonith")) {
			transition->has_work = transition->has_urgent_work = true;
		}
	}
}

/* A graph without actions is one empty element. */
static xmlDoc *graph_parse(const char *text)
{
	const char *begin = strstr(text, GRAPH_BEGIN);
	const char *end = begin != NULL ? strstr(begin, GRAPH_END) ?: begin : NULL;

	end = end != NULL ? strchr(end, '>') : NULL;
	return end != NULL ? cib_tree_parse(begin, (size_t)(end + 1 - begin)) : NULL;
}

bool transition_parse(const char *status, const char *graph, const char *self,
		      struct transition *out_transition)
{
	xmlDoc *status_tree = cib_tree_parse(status, strlen(status));
	xmlDoc *graph_tree = graph_parse(graph);
	const bool is_valid = status_tree != NULL && graph_tree != NULL;

	if (is_valid) {
		*out_transition = (struct transition){ .has_work = false };
		status_read(xmlDocGetRootElement(status_tree), self, out_transition);
		graph_read(xmlDocGetRootElement(graph_tree), xmlDocGetRootElement(status_tree),
			   self, out_transition);
	}
	xmlFreeDoc(status_tree);
	xmlFreeDoc(graph_tree);
	return is_valid;
}
