// SPDX-License-Identifier: GPL-2.0-or-later
/* What Pacemaker leaves alone, and the nodes on which it never wants vxclust (R51). */
#include "agent/adm/settings.h"

#include <stdlib.h>
#include <string.h>

#include "agent/pacemaker/cib.h"
#include "agent/pacemaker/cib_tree.h"
#include "agent/pacemaker/instance.h"
#include "agent/pacemaker/transition_parse.h"
#include "base/facts.h"
#include "base/text.h"

#define PASSING_OPTIONS \
	"standby maintenance maintenance-mode is-managed target-role stop-all-resources " \
	"shutdown shutdown-lock terminate"

static bool element_flag(const xmlNode *element, const char *name)
{
	return element != NULL && cib_is_true(element_value(element, name));
}

/* ---- the state ---- */

/* Since Pacemaker 2.1.7, in_ccm is the time at which the node joined Corosync, or 0. */
static bool node_is_in_corosync(const xmlNode *cib, const char *name)
{
	FOR_EACH_ELEMENT(state, cib, "node_state")
	{
		if (element_has(state, "uname", name)) {
			return element_flag(state, "in_ccm") ||
			       strtoll(element_value(state, "in_ccm"), NULL, 10) > 0;
		}
	}
	return false;
}

static void add_node(const xmlNode *node, const xmlNode *cib, struct json_object *facts)
{
	const char *name = element_value(node, "name");
	struct json_object *item = fact_add_item(facts, "nodes");

	fact_set_text(item, "name", "%s", name);
	fact_set_flag(item, "online", element_flag(node, "online"));
	fact_set_flag(item, "votes", node_is_in_corosync(cib, name));
	fact_set_flag(item, "maintenance", element_flag(node, "maintenance"));
	fact_set_flag(item, "standby", element_flag(node, "standby"));
	fact_set_flag(item, "runs_vxclust",
		      element_flag(node, "online") &&
			      instance_find(cib, name).state != INSTANCE_NONE);
}

/* Returns the option by which this element takes resources out of management, or NULL. */
static const char *unmanaging_option(const xmlNode *element)
{
	if (cib_is_true(element_pair(element, "meta_attributes", "maintenance") ?: "")) {
		return "maintenance";
	}
	return cib_is_false(element_pair(element, "meta_attributes", "is-managed") ?: "")
		       ? "is-managed"
		       : NULL;
}

/* The instances on a node in maintenance mode are unmanaged too, but have no such option. */
static void add_unmanaged(const xmlNode *cib, const xmlNode *primitive, struct json_object *facts)
{
	const char *option = unmanaging_option(resource_template(cib, primitive));
	const xmlNode *holder = primitive;

	for (const xmlNode *at = primitive; at != resource_top(primitive)->parent;
	     at = at->parent) {
		if (unmanaging_option(at) != NULL) {
			option = unmanaging_option(at);
			holder = at;
		}
	}
	if (option == NULL) {
		option = unmanaging_option(element_find(cib, "rsc_defaults", NULL));
		holder = NULL;
	}
	if (option != NULL) {
		struct json_object *item = fact_add_item(facts, "unmanaged");

		fact_set_text(item, "id", "%s", element_value(primitive, "id"));
		fact_set_text(item, "option", "%s", option);
		fact_set_text(item, "holder", "%s",
			      holder != NULL ? element_value(holder, "id") : "");
	}
}

/* crm_mon has evaluated the rules and the inheritance. */
static bool is_shown_unmanaged(const xmlNode *status, const char *id)
{
	FOR_EACH_ELEMENT(resource, status, "resource")
	{
		const char *shown = element_value(resource, "id");

		if (text_list_find(id, shown, strcspn(shown, ":")) == 0 &&
		    element_has(resource, "managed", "false")) {
			return true;
		}
	}
	return false;
}

static void add_state(const xmlNode *status, const xmlNode *cib, struct json_object *facts)
{
	const xmlNode *nodes = element_find(status, "nodes", NULL);

	fact_set_flag(facts, "quorate", element_flag(cib, "have-quorum"));
	fact_set_flag(
		facts, "maintenance",
		element_flag(element_find(status, "cluster_options", NULL), "maintenance-mode"));
	FOR_EACH_ELEMENT(node, nodes, "node")
	{
		if (element_has(node, "type", "member")) {
			add_node(node, cib, facts);
		}
	}
	FOR_EACH_ELEMENT(primitive, cib, "primitive")
	{
		if (resource_has_agent(cib, primitive, NULL) &&
		    is_shown_unmanaged(status, element_value(primitive, "id"))) {
			add_unmanaged(cib, primitive, facts);
		}
	}
}

bool settings_management(const char *status, const char *cib, struct json_object *facts)
{
	xmlDoc *status_tree = cib_tree_parse(status, strlen(status));
	xmlDoc *cib_tree = cib_tree_parse(cib, strlen(cib));
	const bool is_valid = status_tree != NULL && cib_tree != NULL;

	if (is_valid) {
		add_state(xmlDocGetRootElement(status_tree), xmlDocGetRootElement(cib_tree), facts);
	}
	xmlFreeDoc(status_tree);
	xmlFreeDoc(cib_tree);
	return is_valid;
}

/* ---- the nodes that only vote ---- */

static bool runs_vxclust(const struct json_object *facts, const char *name)
{
	FACT_FOR_EACH (node, facts, "nodes") {
		if (fact_is(node, "name", name)) {
			return fact_flag(node, "runs_vxclust");
		}
	}
	return false;
}

static bool begins(const char *text, const char *prefix)
{
	return strncmp(text, prefix, strlen(prefix)) == 0;
}

/* A failure in the history of a node keeps a resource off it, like a fail count. */
static bool is_passing(const xmlNode *element, const struct json_object *facts)
{
	const char *name = element_is(element, "nvpair") ? element_value(element, "name") : "-";

	return text_list_has(PASSING_OPTIONS, name) || begins(name, "fail-count-") ||
	       begins(name, "last-failure-") || begins(name, "#health") ||
	       (element_is(element, "lrm") &&
		!runs_vxclust(facts, element_value(element->parent, "uname")));
}

static void remove_passing(xmlNode *root, const char *name, const struct json_object *facts)
{
	const xmlNode *next = element_find(root, name, NULL);

	while (next != NULL) {
		xmlNode *element = (xmlNode *)next;

		next = element_next(root, element, name);
		if (is_passing(element, facts)) {
			xmlUnlinkNode(element);
			xmlFreeNode(element);
		}
	}
}

char *settings_undisturbed_cib(const char *cib, const struct json_object *facts)
{
	xmlDoc *tree = cib_tree_parse(cib, strlen(cib));
	xmlChar *text = NULL;
	int length;

	if (tree != NULL) {
		remove_passing(xmlDocGetRootElement(tree), "nvpair", facts);
		remove_passing(xmlDocGetRootElement(tree), "lrm", facts);
		xmlDocDumpMemory(tree, &text, &length);
	}

	char *copy = text != NULL ? strdup((const char *)text) : NULL;

	xmlFree(text);
	xmlFreeDoc(tree);
	return copy;
}

/* Where vxclust would run on no node, something else is wrong. */
void settings_voters(const char *graph, struct json_object *facts)
{
	struct transition transition;

	if (!transition_parse("<status/>", graph, "", &transition)) {
		return;
	}

	bool runs_anywhere = transition.starting[0] != '\0';

	FACT_FOR_EACH (node, facts, "nodes") {
		runs_anywhere |= fact_flag(node, "runs_vxclust");
	}
	for (size_t i = 0; i < fact_count(facts, "nodes"); i++) {
		struct json_object *node = fact_item(facts, "nodes", i);

		fact_set_flag(node, "votes_only",
			      runs_anywhere && !fact_flag(node, "runs_vxclust") &&
				      !text_list_has(transition.starting, fact_text(node, "name")));
	}
}
