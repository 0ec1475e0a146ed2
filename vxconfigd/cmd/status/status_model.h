/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The model of the cluster's state: the JSON object that vxstatus(8) documents. The screen, the
 * events and the metrics are all made from it. Pure, and linear in the number of records.
 */
#ifndef VX_CMD_STATUS_MODEL_H
#define VX_CMD_STATUS_MODEL_H

#include "base/facts.h"
#include "base/model/availability.h"
#include "vxconfigd/cmd/status/status_source.h"

/* The caller frees it with json_object_put(). */
struct json_object *status_model(const struct status_replies *replies);

/* For the parts of the model. */
void status_add_storage(struct json_object *model, const struct status_replies *replies);
void status_add_backup(struct json_object *volume, const Vx__Vol *vol, uint64_t now_s);
/* "volumes" has an item of the model for each volume of the group, in the same order. */
void status_add_unfinished_backups(struct json_object *const *volumes, const Vx__Config *config,
				   uint64_t now_s);
void status_add_task(struct json_object *model, const Vx__Task *info);
/* The model must have its groups and tasks already. */
void status_add_snapshots(struct json_object *model, const struct status_replies *replies);
void status_add_sites(struct json_object *model, const Vx__Config *config);
void status_add_hosts(struct json_object *model, const Vx__GroupInfo *info);
void status_add_problems(struct json_object *model);

/* Returns the item of that node, or NULL. */
const struct json_object *status_node(const struct json_object *model, const char *name);
/* Returns the exit code of a monitoring plugin for a health or a severity: 0 to 3. */
[[nodiscard]] int status_code(const char *health);
/* Returns a flag for each disk of the group: no member can access it. The caller frees them. */
bool *status_failed_disks(const Vx__GroupInfo *info);
/* Returns availability_of_volumes() without the disks that no member can access. */
struct availability *status_availability(const Vx__GroupInfo *info);

#endif
