/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Turns what Corosync, Pacemaker and sbd print or store into facts (base/facts.h), with their own
 * defaults filled in. The functions are pure, and add to `facts`.
 */
#ifndef VX_AGENT_SETTINGS_H
#define VX_AGENT_SETTINGS_H

#include <stdbool.h>

struct json_object;

/* The output of corosync-cmapctl. */
void settings_corosync_cmap(const char *text, struct json_object *facts);
/* The text of corosync.conf. */
void settings_corosync_file(const char *text, struct json_object *facts);
/* The output of corosync-quorumtool -s. */
void settings_corosync_quorum(const char *text, struct json_object *facts);

/* A whole CIB. Returns false if the text is none. Rules in the CIB are not evaluated. */
bool settings_pacemaker_cib(const char *xml, struct json_object *facts);

/* Returns true for the words that Pacemaker and sbd take as true. */
bool settings_is_true(const char *word);

/* The text of /etc/default/sbd. */
void settings_sbd_file(const char *text, struct json_object *facts);
/* The output of `sbd dump`, for one item of "disks". Returns false if it shows no header. */
bool settings_sbd_header(const char *text, struct json_object *disk);

#endif
