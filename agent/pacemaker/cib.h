/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * What vxclustd needs from Pacemaker's configuration (the CIB): the names of the nodes and the
 * fencing policy. This module only parses; pacemaker.c runs the query.
 */
#ifndef VX_AGENT_CIB_H
#define VX_AGENT_CIB_H

#include <stddef.h>
#include <stdint.h>

#include "base/limits.h"

/* For "cibadmin --query --no-children --xpath". Pacemaker Remote nodes have no Corosync id. */
#define CIB_XPATH \
	"/cib/configuration/nodes/node[not(@type='remote')] | /cib/configuration/crm_config" \
	"//nvpair[contains(@name,'stonith-') or contains(@name,'fencing-')]"

/* The same for cib_stops_without_quorum(), with the node's name twice. The node itself keeps the
 * result from being empty. */
#define CIB_STOPS_XPATH \
	"/cib/configuration/crm_config//nvpair[@name='no-quorum-policy'] | " \
	"/cib/configuration/nodes/node[@uname='%s']" \
	" | /cib/status/node_state[@uname='%s']//lrm_rsc_op[@operation='stop' and " \
	"@op-status='-1']"

struct cib_node {
	uint32_t nodeid;
	char name[VX_NODENAME_MAX + 1];
};

enum cib_fence_action { CIB_FENCE_REBOOT, CIB_FENCE_OFF };

struct cib {
	struct cib_node node[2 * VX_NODES_MAX]; /* the CIB may still list removed nodes */
	size_t node_count;
	bool fencing_disabled;		    /* stonith-enabled or fencing-enabled */
	enum cib_fence_action fence_action; /* stonith-action or fencing-action */
	uint32_t fence_timeout_s;	    /* stonith-timeout or fencing-timeout */
	uint32_t priority_delay_s;	    /* priority-fencing-delay */
};

/*
 * Parses the output of the query. A property that is missing or invalid gets Pacemaker's default,
 * so "" gives all defaults. Rules on property sets are not evaluated: cib-bootstrap-options wins,
 * and otherwise the first set that has the property.
 */
void cib_parse(const char *xml, struct cib *out_cib);

/* R55: returns true if a stop is under way, and the policy is to stop resources without quorum. */
bool cib_stops_without_quorum(const char *xml);

/* A duration in one of Pacemaker's forms, rounded up to whole seconds. 0: not a duration. */
uint32_t cib_duration_s(const char *text);
bool cib_duration_is_below_second(const char *text);
/* Pacemaker's words for a boolean, in any case. Another word is neither. */
bool cib_is_true(const char *value);
bool cib_is_false(const char *value);
/* The same for a parameter of an agent, for which ocf_is_true knows one more word. */
bool cib_parameter_is_true(const char *value);

#endif
