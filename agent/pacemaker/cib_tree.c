// SPDX-License-Identifier: GPL-2.0-or-later
/* Reads the elements of Pacemaker's configuration. */
#include "agent/pacemaker/cib_tree.h"

#include <limits.h>
#include <string.h>

#include <libxml/parser.h>

#include "agent/pacemaker/cib.h"
#include "base/facts.h"

xmlDoc *cib_tree_parse(const char *xml, size_t length)
{
	const int options = XML_PARSE_NONET | XML_PARSE_NOERROR | XML_PARSE_NOWARNING;

	return length <= INT_MAX ? xmlReadMemory(xml, (int)length, NULL, NULL, options) : NULL;
}

bool element_is(const xmlNode *node, const char *name)
{
	return node->type == XML_ELEMENT_NODE && strcmp((const char *)node->name, name) == 0;
}

const char *element_value(const xmlNode *element, const char *name)
{
	const xmlAttr *attribute = xmlHasProp(element, (const xmlChar *)name);

	if (attribute == NULL || attribute->children == NULL ||
	    attribute->children->content == NULL) {
		return "";
	}
	return (const char *)attribute->children->content;
}

bool element_has(const xmlNode *element, const char *name, const char *value)
{
	return strcmp(element_value(element, name), value) == 0;
}

const xmlNode *element_next(const xmlNode *root, const xmlNode *at, const char *name)
{
	if (root == NULL) {
		return NULL;
	}
	do {
		if (at->children != NULL) {
			at = at->children;
			continue;
		}
		while (at != root && at->next == NULL) {
			at = at->parent;
		}
		at = at != root ? at->next : NULL;
	} while (at != NULL && !element_is(at, name));
	return at;
}

const xmlNode *element_find(const xmlNode *root, const char *name, const char *id)
{
	const xmlNode *element = element_next(root, root, name);

	while (element != NULL && id != NULL && !element_has(element, "id", id)) {
		element = element_next(root, element, name);
	}
	return element;
}

/* An element may stand for another one of its kind. */
static const xmlNode *element_resolve(const xmlNode *element)
{
	const char *id = element_value(element, "id-ref");
	const xmlNode *root = xmlDocGetRootElement(element->doc);

	return (id[0] != '\0' ? element_find(root, (const char *)element->name, id) : NULL)
		       ?: element;
}

/* A reference to a pair may give it another name. */
static const char *pair_name(const xmlNode *pair)
{
	return element_value(element_has(pair, "name", "") ? element_resolve(pair) : pair, "name");
}

const char *set_pair(const xmlNode *set, const char *name)
{
	for (const xmlNode *pair = set != NULL ? element_resolve(set)->children : NULL;
	     pair != NULL; pair = pair->next) {
		if (element_is(pair, "nvpair") && strcmp(pair_name(pair), name) == 0) {
			return element_value(element_resolve(pair), "value");
		}
	}
	return NULL;
}

const char *element_pair(const xmlNode *element, const char *set_name, const char *name)
{
	const char *value = NULL;

	for (const xmlNode *set = element != NULL ? element->children : NULL;
	     set != NULL && value == NULL; set = set->next) {
		value = set_name == NULL || element_is(set, set_name) ? set_pair(set, name) : NULL;
	}
	return value;
}

const xmlNode *resource_template(const xmlNode *root, const xmlNode *resource)
{
	const char *id = element_value(resource, "template");

	return (id[0] != '\0' ? element_find(root, "template", id) : NULL) ?: resource;
}

const char *resource_pair(const xmlNode *root, const xmlNode *resource, const char *set_name,
			  const char *name)
{
	return element_pair(resource, set_name, name)
		       ?: element_pair(resource_template(root, resource), set_name, name) ?: "";
}

const char *resource_parameter(const xmlNode *root, const xmlNode *resource, const char *name)
{
	const char *value = resource_pair(root, resource, "instance_attributes", name);

	for (const xmlNode *at = resource; value[0] == '\0' && at != resource_top(resource);
	     at = at->parent) {
		value = element_pair(at->parent, "instance_attributes", name) ?: "";
	}
	return value;
}

static void parameters_add(const xmlNode *owner, struct json_object *values)
{
	for (const xmlNode *child = owner->children; child != NULL; child = child->next) {
		const xmlNode *set =
			element_is(child, "instance_attributes") ? element_resolve(child) : NULL;

		FOR_EACH_ELEMENT(pair, set, "nvpair")
		{
			if (fact_get(values, pair_name(pair)) == NULL) {
				fact_set_text(values, pair_name(pair), "%s",
					      element_value(element_resolve(pair), "value"));
			}
		}
	}
}

struct json_object *resource_parameters(const xmlNode *root, const xmlNode *resource)
{
	struct json_object *values = facts_new();

	parameters_add(resource, values);
	parameters_add(resource_template(root, resource), values);
	for (const xmlNode *at = resource; at != resource_top(resource); at = at->parent) {
		parameters_add(at->parent, values);
	}
	return values;
}

bool resource_has_agent(const xmlNode *root, const xmlNode *resource, const char *agent)
{
	const xmlNode *template = resource_template(root, resource);

	return element_has(template, "provider", "vxha") &&
	       (agent == NULL || element_has(template, "type", agent));
}

static bool element_replicates(const xmlNode *node)
{
	return element_is(node, "clone") || element_is(node, "master") ||
	       element_is(node, "bundle");
}

const xmlNode *resource_top(const xmlNode *resource)
{
	while (element_is(resource->parent, "group") || element_replicates(resource->parent)) {
		resource = resource->parent;
	}
	return resource;
}

bool resource_is_cloned(const xmlNode *resource)
{
	return element_replicates(resource_top(resource));
}

bool resource_is_promotable(const xmlNode *resource)
{
	const xmlNode *top = resource_top(resource);

	return element_is(top, "master") ||
	       (element_is(top, "clone") &&
		cib_is_true(element_pair(top, "meta_attributes", "promotable") ?: ""));
}
