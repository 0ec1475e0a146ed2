/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Turns what Corosync, Pacemaker and sbd print or store into facts (base/facts.h), with their own
 * defaults filled in. The functions are pure, and add to `facts`.
 */
#ifndef VX_AGENT_SETTINGS_H
#define VX_AGENT_SETTINGS_H

#include <libxml/tree.h>

struct json_object;

/* The output of corosync-cmapctl. */
void settings_corosync_cmap(const char *text, struct json_object *facts);
/* The text of corosync.conf. */
void settings_corosync_file(const char *text, struct json_object *facts);
/* The output of corosync-quorumtool -s. */
void settings_corosync_quorum(const char *text, struct json_object *facts);

/* A whole CIB. Returns false if the text is none. Rules in the CIB are not evaluated. */
bool settings_pacemaker_cib(const char *xml, struct json_object *facts);

/*
 * These two are parts of it. The first adds to a resource's item its "parameters", with booleans as
 * flags, "faults[]" for those that the agent refuses, and "unknown[]" for those that it ignores.
 */
void settings_parameters(const xmlNode *cib, const xmlNode *primitive, struct json_object *item);
/*
 * R52: adds devices[resource, group, volume] for the volumes that other agents' parameters name,
 * and missing[dependent, provider, lacks, group, pcs[], crmsh[]]. A "group" means that the
 * constraint is needed only if that disk group is shared.
 */
void settings_dependencies(const xmlNode *cib, struct json_object *facts);

/*
 * From the XML of crm_mon and the CIB: quorate, maintenance, nodes[name, online, votes,
 * maintenance, standby, runs_vxclust], and unmanaged[id, option, holder]. An empty holder stands
 * for the resource defaults. Returns false if one of the texts is no XML.
 */
bool settings_management(const char *status, const char *cib, struct json_object *facts);
/*
 * R51: returns the CIB without all that keeps vxclust off a node only for a time, or NULL. The
 * caller frees it.
 */
char *settings_undisturbed_cib(const char *cib, const struct json_object *facts);
/* Adds nodes[].votes_only, from the transition graph that the scheduler has made of that CIB. */
void settings_voters(const char *graph, struct json_object *facts);

/* The text of /etc/default/sbd. */
void settings_sbd_file(const char *text, struct json_object *facts);
/* The output of `sbd dump`, for one item of "disks". Returns false if it shows no header. */
bool settings_sbd_header(const char *text, struct json_object *disk);

#endif
