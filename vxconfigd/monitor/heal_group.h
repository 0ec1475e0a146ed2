/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The state of healing for one disk group, shared by heal.c and heal_pass.c. */
#ifndef VX_VXCONFIGD_MONITOR_HEAL_GROUP_H
#define VX_VXCONFIGD_MONITOR_HEAL_GROUP_H

#include "vxconfigd/monitor/heal_policy.h"
#include "vxconfigd/monitor/heartbeats.h"

struct heal_settings {
	bool reattach, heartbeat, relocate;
	uint64_t relocation_delay_ms;
};

struct heal_entry {
	char diskid[DISK_ID_SIZE];
	struct heal_disk history;
	uint64_t handover; /* the number of its last one */
	bool has_failed_plex;
	bool backoff_logged;
};

struct heal_group {
	LIST_ENTRY(heal_group) link;
	struct configd *configd;
	const struct heal_settings *settings;
	char dgid[DISK_ID_SIZE];
	struct heartbeat_list heartbeats;
	uint64_t members_ms; /* V193: the members have been the same since then, */
	uint64_t held_ms;    /* ... and the logs show every later write of those that have left */
	struct heal_entry *disk; /* in the order of config->dm at the last tick */
	size_t disk_count;

	struct heal_pass *pass;		 /* NULL: none is under way */
	uint64_t asked_epoch, asked_seq; /* the configuration for which proofs were last sought */
	uint64_t start_ms, start_seq;	 /* no waiting volume is started before then, at that seq */
	uint64_t failed_ms;		 /* when a disk last got its first failed plex */
	uint64_t check_ms;		 /* the nodes are not asked for their disks before then */
	uint64_t relocate_ms; /* a relocation that was refused is not repeated before then */
	char obstacle[VX_REASON_MAX]; /* why relocation is impossible, as last logged */
};

/* Returns the group if this node may change it now as its master, or else NULL. */
struct group *heal_group_mastered(const struct heal_group *heal);
/* Returns NULL for a disk that has joined the group since the last tick. */
struct heal_entry *heal_group_disk(const struct heal_group *heal, const char *diskid);
/* Returns true for a failed plex of a started volume. */
bool heal_wants_plex(const Vx__Config *config, const Vx__Plex *plex);

/* Begins a pass if there is something to do. heal must live until heal->pass is NULL again. */
void heal_pass_begin(struct heal_group *heal, const struct group *group);
[[nodiscard]] int heal_pass_plan(struct heal_pass *pass, enum internal_verb verb,
				 const Vx__Config *config, const struct plan_env *env,
				 struct plan **out_plan);

#endif
