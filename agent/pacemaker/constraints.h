/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * What the orders, colocations and groups of a CIB guarantee between two primitives, also through
 * clones, templates, tags, resource sets and other primitives. Pure.
 */
#ifndef VX_AGENT_PACEMAKER_CONSTRAINTS_H
#define VX_AGENT_PACEMAKER_CONSTRAINTS_H

#include <libxml/tree.h>

/* Of a dependent resource to a provider. Only mandatory constraints count. */
enum relation {
	RELATION_STARTS_AFTER = 1 << 0,
	RELATION_STOPS_BEFORE = 1 << 1,
	RELATION_RUNS_WITH = 1 << 2,
	RELATION_AFTER_PROMOTE = 1 << 3,
	RELATION_WITH_PROMOTED = 1 << 4,
	/* A constraint of that kind joins the two, whatever it guarantees. */
	RELATION_ANY_ORDER = 1 << 5,
	RELATION_ANY_COLOCATION = 1 << 6,
};

struct constraints;

/* The CIB must outlive the result. The process ends if memory is short. */
struct constraints *constraints_read(const xmlNode *cib);
void constraints_free(struct constraints *constraints);

/* Returns the relations of one primitive to another. */
unsigned int constraints_between(const struct constraints *constraints, const xmlNode *dependent,
				 const xmlNode *provider);
/* Adds relations between all primitives of two resources. */
void constraints_assume(struct constraints *constraints, const xmlNode *dependent,
			const xmlNode *provider, unsigned int relations);

#endif
