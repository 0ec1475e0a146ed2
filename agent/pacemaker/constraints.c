// SPDX-License-Identifier: GPL-2.0-or-later
/* Turns the constraints of a CIB into a matrix of the direct relations between its primitives. */
#include "agent/pacemaker/constraints.h"

#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "agent/pacemaker/cib.h"
#include "agent/pacemaker/cib_tree.h"
#include "base/proto.h"

#define SCORE_INFINITY 1000000

struct constraints {
	const xmlNode *cib;
	size_t count;
	const xmlNode **primitive;
	uint8_t *direct; /* count rows of dependents, each with count providers */
};

/* One side of a constraint: a resource, a template or a tag, and its action or role. */
struct side {
	const char *id, *detail;
};

/* ---- the matrix ---- */

static bool primitive_is_part_of(const xmlNode *primitive, const char *id)
{
	const xmlNode *end = resource_top(primitive)->parent;

	for (const xmlNode *at = primitive; at != end; at = at->parent) {
		if (element_has(at, "id", id)) {
			return true;
		}
	}
	return id[0] != '\0' && element_has(primitive, "template", id);
}

/* Returns a flag for each primitive that the id stands for. The caller frees them. */
static bool *primitives_named(const struct constraints *constraints, const char *id)
{
	const xmlNode *configuration = element_find(constraints->cib, "configuration", NULL);
	const xmlNode *tag = element_find(configuration, "tag", id);
	bool *is_named = record_alloc(constraints->count, sizeof(*is_named));

	for (size_t i = 0; i < constraints->count; i++) {
		is_named[i] = primitive_is_part_of(constraints->primitive[i], id);
		FOR_EACH_ELEMENT(member, tag, "obj_ref")
		{
			is_named[i] |= primitive_is_part_of(constraints->primitive[i],
							    element_value(member, "id"));
		}
	}
	return is_named;
}

/* Two single instances are on one node, whichever of them follows the other. */
static void relate_pair(struct constraints *constraints, size_t dependent, size_t provider,
			unsigned int relations)
{
	constraints->direct[(dependent * constraints->count) + provider] |= (uint8_t)relations;
	if ((relations & RELATION_RUNS_WITH) != 0 &&
	    !resource_is_cloned(constraints->primitive[dependent]) &&
	    !resource_is_cloned(constraints->primitive[provider])) {
		constraints->direct[(provider * constraints->count) + dependent] |=
			RELATION_RUNS_WITH;
	}
}

static void relate(struct constraints *constraints, const char *dependent, const char *provider,
		   unsigned int relations)
{
	bool *depends = primitives_named(constraints, dependent);
	bool *provides = primitives_named(constraints, provider);

	for (size_t i = 0; i < constraints->count; i++) {
		for (size_t k = 0; depends[i] && k < constraints->count; k++) {
			if (provides[k]) {
				relate_pair(constraints, i, k, relations);
			}
		}
	}
	free(depends);
	free(provides);
}

/* ---- groups, orders and colocations ---- */

static const char *value_or(const xmlNode *element, const char *name, const char *fallback)
{
	return element_has(element, name, "") ? fallback : element_value(element, name);
}

static void read_group(struct constraints *constraints, const xmlNode *group)
{
	const bool orders = !cib_is_false(element_pair(group, "meta_attributes", "ordered") ?: "");
	const bool colocates =
		!cib_is_false(element_pair(group, "meta_attributes", "collocated") ?: "");
	const xmlNode *previous = NULL;

	FOR_EACH_ELEMENT(member, group, "primitive")
	{
		if (previous != NULL) {
			relate(constraints, element_value(member, "id"),
			       element_value(previous, "id"),
			       (orders ? RELATION_STARTS_AFTER | RELATION_STOPS_BEFORE : 0) |
				       (colocates ? RELATION_RUNS_WITH : 0));
		}
		previous = member;
	}
}

/* "own" is the constraint, or the set that may override its options. */
static const char *option_of(const xmlNode *own, const char *name)
{
	return value_or(own, name, element_value(own->parent, name));
}

static void read_order(struct constraints *constraints, const xmlNode *own, struct side first,
		       struct side then)
{
	const char *kind = option_of(own, "kind");
	const bool is_mandatory = kind[0] != '\0' ? strcasecmp(kind, "Mandatory") == 0
						  : strcmp(option_of(own, "score"), "0") != 0;
	const bool is_symmetrical = !cib_is_false(option_of(own, "symmetrical"));
	/* "stop A then stop B" is the reverse of "start B then start A". */
	const bool stops = strcmp(first.detail, "stop") == 0;
	const struct side dependent = stops ? first : then, provider = stops ? then : first;
	const bool promotes = strcmp(provider.detail, stops ? "demote" : "promote") == 0;
	const char *action = stops ? "stop" : "start";
	const unsigned int up = RELATION_STARTS_AFTER | (promotes ? RELATION_AFTER_PROMOTE : 0);
	unsigned int relations = RELATION_ANY_ORDER;

	if (is_mandatory && strcmp(dependent.detail, action) == 0 &&
	    (promotes || strcmp(provider.detail, action) == 0)) {
		relations |= (stops || is_symmetrical ? RELATION_STOPS_BEFORE : 0) |
			     (!stops || is_symmetrical ? up : 0);
	}
	relate(constraints, dependent.id, provider.id, relations);
}

static bool role_is_promoted(const char *role)
{
	return strcasecmp(role, "Promoted") == 0 || strcasecmp(role, "Master") == 0;
}

static void read_colocation(struct constraints *constraints, const xmlNode *own,
			    struct side dependent, struct side provider)
{
	const char *score = option_of(own, "score"), *place = option_of(own, "node-attribute");
	unsigned int relations = RELATION_ANY_COLOCATION;

	if ((strcmp(score + (score[0] == '+'), "INFINITY") == 0 ||
	     strtol(score, NULL, 10) >= SCORE_INFINITY) &&
	    (place[0] == '\0' || strcmp(place, "#uname") == 0) &&
	    !role_is_promoted(dependent.detail)) {
		relations |= RELATION_RUNS_WITH |
			     (role_is_promoted(provider.detail) ? RELATION_WITH_PROMOTED : 0);
	}
	relate(constraints, dependent.id, provider.id, relations);
}

/* ---- resource sets ---- */

static struct side member_side(const xmlNode *member)
{
	const xmlNode *set = member->parent;

	return (struct side){ element_value(member, "id"),
			      element_is(set->parent, "rsc_order")
				      ? value_or(set, "action", "start")
				      : element_value(set, "role") };
}

/* A member of a colocation depends on the one before it, but a set on the set after it. */
static void read_members(struct constraints *constraints, const xmlNode *earlier,
			 const xmlNode *later)
{
	const xmlNode *set = earlier->parent, *constraint = set->parent;
	const bool is_one_set = later->parent == set;
	const xmlNode *own = is_one_set ? set : constraint;

	if (element_is(constraint, "rsc_order")) {
		read_order(constraints, own, member_side(earlier), member_side(later));
	} else if (is_one_set && !element_has(set, "ordering", "listed")) {
		read_colocation(constraints, own, member_side(later), member_side(earlier));
	} else {
		read_colocation(constraints, own, member_side(earlier), member_side(later));
	}
}

static void read_set(struct constraints *constraints, const xmlNode *set, const xmlNode *next_set)
{
	const bool is_sequential = !cib_is_false(element_value(set, "sequential"));
	/* Then the next set waits for any one member, and so is sure of none. */
	const bool is_any = element_is(set->parent, "rsc_order") &&
			    cib_is_false(option_of(set, "require-all")) &&
			    element_next(set, element_find(set, "resource_ref", NULL) ?: set,
					 "resource_ref") != NULL;
	const xmlNode *waiting = is_any ? NULL : next_set;

	FOR_EACH_ELEMENT(member, set, "resource_ref")
	{
		const xmlNode *next = element_next(set, member, "resource_ref");

		if (is_sequential && next != NULL) {
			read_members(constraints, member, next);
		}
		FOR_EACH_ELEMENT(other, waiting, "resource_ref")
		{
			read_members(constraints, member, other);
		}
	}
}

struct constraints *constraints_read(const xmlNode *cib)
{
	const xmlNode *resources = element_find(cib, "resources", NULL);
	const xmlNode *section = element_find(cib, "constraints", NULL);
	struct constraints *constraints = record_alloc(1, sizeof(*constraints));
	size_t count = 0;

	FOR_EACH_ELEMENT(primitive, resources, "primitive")
	{
		count++;
	}
	constraints->cib = cib;
	constraints->primitive = (const xmlNode **)record_alloc(count, sizeof(const xmlNode *));
	constraints->direct = record_alloc(count * count, sizeof(*constraints->direct));
	FOR_EACH_ELEMENT(primitive, resources, "primitive")
	{
		constraints->primitive[constraints->count++] = primitive;
	}
	FOR_EACH_ELEMENT(group, resources, "group")
	{
		read_group(constraints, group);
	}
	FOR_EACH_ELEMENT(order, section, "rsc_order")
	{
		const char *action = value_or(order, "first-action", "start");

		read_order(constraints, order,
			   (struct side){ element_value(order, "first"), action },
			   (struct side){ element_value(order, "then"),
					  value_or(order, "then-action", action) });
	}
	FOR_EACH_ELEMENT(colocation, section, "rsc_colocation")
	{
		read_colocation(constraints, colocation,
				(struct side){ element_value(colocation, "rsc"),
					       element_value(colocation, "rsc-role") },
				(struct side){ element_value(colocation, "with-rsc"),
					       element_value(colocation, "with-rsc-role") });
	}
	FOR_EACH_ELEMENT(set, section, "resource_set")
	{
		if (!element_is(set->parent, "rsc_location") &&
		    !element_is(set->parent, "rsc_ticket")) {
			read_set(constraints, set, element_next(set->parent, set, "resource_set"));
		}
	}
	return constraints;
}

void constraints_free(struct constraints *constraints)
{
	free((void *)constraints->primitive);
	free(constraints->direct);
	free(constraints);
}

/* ---- queries ---- */

static size_t index_of(const struct constraints *constraints, const xmlNode *primitive)
{
	size_t index = 0;

	while (index + 1 < constraints->count && constraints->primitive[index] != primitive) {
		index++;
	}
	return index;
}

/* Follows chains of one relation. Returns all relations of the links that end at the provider. */
static unsigned int follow(const struct constraints *constraints, size_t dependent, size_t provider,
			   enum relation relation)
{
	size_t *queue = record_alloc(constraints->count + 1, sizeof(*queue)), length = 1;
	bool *is_queued = record_alloc(constraints->count, sizeof(*is_queued));
	unsigned int found = 0;

	queue[0] = dependent;
	is_queued[dependent] = true;
	for (size_t next = 0; next < length; next++) {
		const uint8_t *row = &constraints->direct[queue[next] * constraints->count];

		found |= (row[provider] & relation) != 0 ? row[provider] : 0;
		for (size_t i = 0; i < constraints->count; i++) {
			if ((row[i] & relation) != 0 && !is_queued[i]) {
				is_queued[i] = true;
				queue[length++] = i;
			}
		}
	}
	free(queue);
	free(is_queued);
	return found;
}

unsigned int constraints_between(const struct constraints *constraints, const xmlNode *dependent,
				 const xmlNode *provider)
{
	const size_t from = index_of(constraints, dependent), to = index_of(constraints, provider);

	return (follow(constraints, from, to, RELATION_STARTS_AFTER) &
		(RELATION_STARTS_AFTER | RELATION_AFTER_PROMOTE)) |
	       (follow(constraints, from, to, RELATION_STOPS_BEFORE) & RELATION_STOPS_BEFORE) |
	       (follow(constraints, from, to, RELATION_RUNS_WITH) &
		(RELATION_RUNS_WITH | RELATION_WITH_PROMOTED)) |
	       (constraints->direct[(from * constraints->count) + to] &
		(RELATION_ANY_ORDER | RELATION_ANY_COLOCATION));
}

void constraints_assume(struct constraints *constraints, const xmlNode *dependent,
			const xmlNode *provider, unsigned int relations)
{
	relate(constraints, element_value(dependent, "id"), element_value(provider, "id"),
	       relations);
}
