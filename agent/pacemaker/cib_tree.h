/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Reads the elements of Pacemaker's configuration. vxclustd loads no XML library, and has cib.h. */
#ifndef VX_AGENT_CIB_TREE_H
#define VX_AGENT_CIB_TREE_H

#include <stddef.h>

#include <libxml/tree.h>

/* Returns NULL if the text is no XML. xmlFreeDoc() frees the result, and takes NULL. */
xmlDoc *cib_tree_parse(const char *xml, size_t length);

bool element_is(const xmlNode *node, const char *name);
/* Returns "" for an attribute that is absent. */
const char *element_value(const xmlNode *element, const char *name);
bool element_has(const xmlNode *element, const char *name, const char *value);

/*
 * Returns the next element of that name below root after at, which starts as root; or NULL. root
 * may be NULL.
 */
const xmlNode *element_next(const xmlNode *root, const xmlNode *at, const char *name);
/* Returns the first one with that id, or with any if id is NULL. */
const xmlNode *element_find(const xmlNode *root, const char *name, const char *id);

/* NOLINTBEGIN(bugprone-macro-parentheses): the macro declares its first argument */
#define FOR_EACH_ELEMENT(at, root, name) \
	for (const xmlNode *at = element_next(root, root, name); (at) != NULL; \
	     (at) = element_next(root, at, name))
/* NOLINTEND(bugprone-macro-parentheses) */

/* Returns the value of the name in a set of pairs, or NULL. set may be NULL. Follows id-ref. */
const char *set_pair(const xmlNode *set, const char *name);
/* The same in the first of the element's own sets that has the name; set_name NULL: of any kind. */
const char *element_pair(const xmlNode *element, const char *set_name, const char *name);

/* Returns the element that has the class and the type: the template, or the resource itself. */
const xmlNode *resource_template(const xmlNode *root, const xmlNode *resource);
/* Returns "" if neither the resource nor its template has the name. */
const char *resource_pair(const xmlNode *root, const xmlNode *resource, const char *set_name,
			  const char *name);
/* The same for a parameter, which may also come from the group or the clone. */
const char *resource_parameter(const xmlNode *root, const xmlNode *resource, const char *name);

struct json_object;

/*
 * Returns all parameters as facts, which the caller frees: the resource's own, and those of its
 * template, group and clone. References are followed, and rules are not evaluated.
 */
struct json_object *resource_parameters(const xmlNode *root, const xmlNode *resource);
/* agent NULL: any agent of vxha. */
bool resource_has_agent(const xmlNode *root, const xmlNode *resource, const char *agent);
/* Returns the outermost clone, bundle or group around the resource, or the resource itself. */
const xmlNode *resource_top(const xmlNode *resource);
bool resource_is_cloned(const xmlNode *resource);
bool resource_is_promotable(const xmlNode *resource);

#endif
