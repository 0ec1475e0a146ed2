/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The rules of `vxdctl check`: pure functions from the facts of check_gather.h to findings. The ids
 * of findings are stable, and vxdctl(8) lists them.
 */
#ifndef VX_CMD_CHECK_RULES_H
#define VX_CMD_CHECK_RULES_H

#include <stddef.h>
#include <stdint.h>

#include "base/facts.h"

/* Returns findings[id, status, text, remedy, pcs[], crmsh[]], which the caller frees. */
struct json_object *check_judge(const struct json_object *facts);

/*
 * The same for the rules that vxstatus shares. They need only conf{file, error, fencing} and
 * pacemaker{configured, fencing_enabled}.
 */
struct json_object *check_judge_settings(const struct json_object *facts);

/* Returns the item of the section "management" for that node, or NULL. */
const struct json_object *check_managed_node(const struct json_object *management,
					     const char *name);

/* ---- for the rules ---- */

struct check {
	const struct json_object *facts;
	const struct json_object *conf, *storage, *vxclustd, *corosync, *pacemaker, *sbd;
	struct json_object *report;
};

enum check_status { CHECK_OK, CHECK_WARNING, CHECK_ERROR, CHECK_SKIPPED };

/* Adds a finding. check_remedy() must follow each one that is not ok. */
__attribute__((format(printf, 4, 5))) void check_add(struct check *check, enum check_status status,
						     const char *id, const char *format, ...);
__attribute__((format(printf, 2, 3))) void check_remedy(struct check *check, const char *format,
							...);
/* Gives the last finding the commands pcs[] and crmsh[] of that object. */
void check_commands(struct check *check, const struct json_object *object);
/* Adds an ok finding, unless the report has a finding with this id already. */
__attribute__((format(printf, 3, 4))) void check_else_ok(struct check *check, const char *id,
							 const char *format, ...);

/* Return true if that configuration is known, and otherwise add a skipped finding with this id. */
bool check_needs_corosync(struct check *check, const char *id);
bool check_needs_pacemaker(struct check *check, const char *id);

/* A list of names for a message, which ends in "..." if it gets too long. */
struct check_names {
	char text[256];
	size_t count;
};
void check_names_add(struct check_names *names, const char *name);
struct check_names check_names_of(const struct json_object *object, const char *key);

/* Returns true if the fence device is enabled and can stop a node that runs. */
bool check_device_fences(const struct json_object *device);
/* Returns true if Pacemaker takes a lost node for fenced once the watchdog time-out has passed. */
bool check_trusts_watchdog(const struct check *check);
/* Returns how long Pacemaker waits for the watchdog. */
int64_t check_watchdog_wait_s(const struct check *check);

/* Returns true if vxiod runs on a machine that belongs to no cluster. */
bool check_is_standalone(const struct check *check);

/* R51: returns true if Pacemaker keeps vxclust off this node, and no daemon of vxha runs here. */
bool check_only_votes(const struct check *check);

/* Adds an error and returns false if no daemon would start with vxha.conf. */
bool check_conf_parses(struct check *check);
void check_fencing_enabled(struct check *check);

void check_node(struct check *check);
void check_disks(struct check *check);
void check_hosts(struct check *check);
void check_quorum(struct check *check);
void check_fencing(struct check *check);
void check_sbd(struct check *check);
void check_resources(struct check *check);
void check_parameters(struct check *check);
void check_constraints(struct check *check);
void check_versions(struct check *check);

#endif
