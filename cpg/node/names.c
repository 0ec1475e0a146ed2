// SPDX-License-Identifier: GPL-2.0-or-later
/* The names of nodes (R24). */
#include "cpg/node/names.h"

#include <arpa/inet.h>
#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#define NAMES_ID_PREFIX "nodeid-"

static const char *names_in_cib(const struct names *names, uint32_t nodeid)
{
	for (size_t i = 0; i < names->pacemaker->node_count; i++) {
		if (names->pacemaker->node[i].nodeid == nodeid) {
			return names->pacemaker->node[i].name;
		}
	}
	return NULL;
}

/* NULL: neither Pacemaker nor Corosync lists the node. */
static const char *names_listed(const struct names *names, uint32_t nodeid)
{
	const struct cluster_node *node = cluster_node_find(names->corosync, nodeid);
	const char *name = names_in_cib(names, nodeid);

	return name != NULL || node == NULL ? name : node->name;
}

/* A stale CIB entry may share its name with a node of Corosync's list; that node comes first. */
static uint32_t names_find_listed(const struct names *names, const char *name)
{
	for (size_t i = 0; i < names->corosync->count; i++) {
		uint32_t nodeid = names->corosync->node[i].nodeid;
		const char *listed = names_listed(names, nodeid);

		if (listed != NULL && strcasecmp(listed, name) == 0) {
			return nodeid;
		}
	}
	for (size_t i = 0; i < names->pacemaker->node_count; i++) {
		if (strcasecmp(names->pacemaker->node[i].name, name) == 0) {
			return names->pacemaker->node[i].nodeid;
		}
	}
	for (size_t i = 0; i < names->corosync->count; i++) {
		if (strcasecmp(names->corosync->node[i].addr, name) == 0) {
			return names->corosync->node[i].nodeid;
		}
	}
	return 0;
}

/* The entry of the node; a new one has an empty name. */
static struct cib_node *names_former(struct names *names, uint32_t nodeid)
{
	struct cib_node *entry;

	for (size_t i = 0; i < VX_COUNT_OF(names->former); i++) {
		if (names->former[i].nodeid == nodeid) {
			return &names->former[i];
		}
	}
	entry = &names->former[names->former_next++ % VX_COUNT_OF(names->former)];
	*entry = (struct cib_node){ .nodeid = nodeid };
	return entry;
}

void names_add_former(struct names *names, uint32_t nodeid, const char *name)
{
	size_t length = strlen(name);
	struct cib_node remembered = { .nodeid = nodeid };

	if (nodeid == 0 || length == 0 || length > VX_NODENAME_MAX) {
		return;
	}
	for (size_t i = 0; i < length; i++) {
		if (!isgraph((unsigned char)name[i])) {
			return; /* it comes from a disk, and goes to logs and terminals */
		}
	}
	memcpy(remembered.name, name, length);
	for (size_t i = 0; i < VX_COUNT_OF(names->former); i++) {
		if (strcasecmp(names->former[i].name, remembered.name) == 0) {
			names->former[i].name[0] = '\0'; /* one name never stands for two nodes */
		}
	}
	*names_former(names, nodeid) = remembered;
}

const char *names_of(struct names *names, uint32_t nodeid)
{
	const char *listed = names_listed(names, nodeid);
	struct cib_node *former;

	if (nodeid == 0) {
		return "";
	}
	if (listed != NULL && (cluster_node_find(names->corosync, nodeid) != NULL ||
			       names_find_listed(names, listed) == nodeid)) {
		return listed;
	}
	former = names_former(names, nodeid);
	if (former->name[0] == '\0' || names_find_listed(names, former->name) != 0) {
		snprintf(former->name, sizeof(former->name), NAMES_ID_PREFIX "%u", nodeid);
	}
	return former->name;
}

uint32_t names_find(struct names *names, const char *name)
{
	uint32_t nodeid = name[0] != '\0' ? names_find_listed(names, name) : 0;
	size_t prefix_length = strlen(NAMES_ID_PREFIX);
	char *end;

	if (nodeid != 0 || name[0] == '\0') {
		return nodeid;
	}
	for (size_t i = 0; i < VX_COUNT_OF(names->former); i++) {
		if (strcasecmp(names->former[i].name, name) == 0 &&
		    !names_is_listed(names, names->former[i].nodeid)) {
			return names->former[i].nodeid;
		}
	}
	if (strncmp(name, NAMES_ID_PREFIX, prefix_length) != 0 ||
	    !isdigit((unsigned char)name[prefix_length])) {
		return 0;
	}

	uint64_t number = strtoull(name + prefix_length, &end, 10);

	return *end == '\0' && number <= UINT32_MAX ? (uint32_t)number : 0;
}

bool names_is_listed(const struct names *names, uint32_t nodeid)
{
	const char *listed = names_listed(names, nodeid);

	return cluster_node_find(names->corosync, nodeid) != NULL ||
	       (listed != NULL && names_find_listed(names, listed) == nodeid);
}

/* Pacemaker takes ring0_addr as the name if it is a host name, but never an IP address. */
bool names_is_unresolved(const struct names *names, uint32_t nodeid)
{
	const struct cluster_node *node = cluster_node_find(names->corosync, nodeid);
	struct in_addr address;

	return node != NULL && names_in_cib(names, nodeid) == NULL &&
	       (node->name[0] == '\0' || strchr(node->name, ':') != NULL ||
		inet_pton(AF_INET, node->name, &address) == 1);
}
