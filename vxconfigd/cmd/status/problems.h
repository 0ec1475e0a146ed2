/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The rules that find in the model what needs attention. A problem is critical if I/O fails or
 * waits or data is being damaged, and otherwise a warning. The ids are stable, and vxstatus(8)
 * lists them.
 */
#ifndef VX_CMD_STATUS_PROBLEMS_H
#define VX_CMD_STATUS_PROBLEMS_H

#include "vxconfigd/cmd/status/status_model.h"

/* From the worst to the best. */
enum severity { CRITICAL, UNKNOWN, WARNING, SEVERITY_COUNT };

struct judge {
	const struct json_object *model;
	struct json_object *found; /* a list of problems for each severity */
	struct json_object *last;  /* the newest problem */
	/* These have "GROUP/DISK" for each disk that some member, or this node, cannot access. */
	struct json_object *lost, *lost_here;
	struct json_object *failed;   /* the same for those that no member can access, */
	struct json_object *blocking; /* and for such disks of disabled groups */
};

/* object is an item of the model, or NULL. remedy() must follow. */
__attribute__((format(printf, 5, 6))) void problem(struct judge *judge, enum severity severity,
						   const char *id, const struct json_object *object,
						   const char *format, ...);
__attribute__((format(printf, 2, 3))) void remedy(struct judge *judge, const char *format, ...);

/* problems_cluster.c. The first returns false if there is nothing more to judge. */
bool judge_daemons(struct judge *judge);
void judge_cluster(struct judge *judge);
void judge_settings(struct judge *judge);
void judge_management(struct judge *judge);
void judge_node(struct judge *judge, const struct json_object *node);
void judge_link(struct judge *judge, const struct json_object *link);

/* problems_disks.c. judge_disk() fills the sets of the judge, whose keys disk_key() makes. */
void disk_key(char *key, size_t size, const char *group, const char *disk);
void judge_group(struct judge *judge, const struct json_object *group);
void judge_disk(struct judge *judge, const struct json_object *disk);
void judge_site(struct judge *judge, const struct json_object *site);

/* problems_volumes.c. These need the sets of the judge. */
void judge_mounts(struct judge *judge, const struct json_object *volume);
void judge_access(struct judge *judge, const struct json_object *volume);
void judge_writes(struct judge *judge, const struct json_object *volume);
void judge_volume(struct judge *judge, const struct json_object *volume);
void judge_unreadable(struct judge *judge, const struct json_object *volume);
void judge_placement(struct judge *judge, const struct json_object *volume);
void judge_task(struct judge *judge, const struct json_object *task);

/* problems_snapshots.c */
void judge_snapshot(struct judge *judge, const struct json_object *snapshot);
void judge_restore(struct judge *judge, const struct json_object *restore);
void judge_cache(struct judge *judge, const struct json_object *cache);
void judge_backup(struct judge *judge, const struct json_object *volume);

#endif
