/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Which member reaches which disk, and since when; which hosts it reaches on no data link; and the
 * partition that the master has chosen from that (T35). Pure.
 */
#ifndef VX_VXCONFIGD_GROUP_REACH_TABLE_H
#define VX_VXCONFIGD_GROUP_REACH_TABLE_H

#include <stddef.h>
#include <stdint.h>

#include "base/limits.h"
#include "vxconfigd/format/disk_label.h"

/* Which members can access a disk. */
enum disk_reach { REACH_UNKNOWN, REACH_NONE, REACH_SOME, REACH_ALL };

struct node_set {
	uint32_t nodeid[VX_NODES_MAX];
	size_t count;
};

struct reach_entry {
	char diskid[DISK_ID_SIZE];
	bool is_reached;
	uint64_t since_ms, observed_ms;
};

struct reach_row {
	uint32_t nodeid;
	bool has_reported; /* on its disks, in this view */
	bool is_silent;	   /* It has not answered the last poll, and has not reported since. */
	struct reach_entry *entry; /* sorted by disk id */
	size_t count;

	struct node_set unreachable;
	uint32_t idle_ms;
	uint64_t links_heard_ms; /* 0: not in this view */
};

/* All zeroes: there are no members. */
struct reach_table {
	struct reach_row row[VX_NODES_MAX];
	size_t count;
	uint64_t links_since_ms; /* when the unreachable hosts of some member last changed */
	struct node_set partition, lost_hosts; /* both empty: no partition is chosen */
};

struct node_set node_set_of(const uint32_t *nodeid, size_t count);
bool node_set_has(const struct node_set *set, uint32_t nodeid);

/* Begins a view. The disks are unknown again. What is known of the links stays, but is not fresh.
 */
void reach_begin_view(struct reach_table *table, const struct node_set *members);
/* Returns NULL for a node that is no member. */
struct reach_row *reach_row(const struct reach_table *table, uint32_t nodeid);
void reach_forget_row(struct reach_row *row);

/* Records what a scan has found at or after that time, unless something newer is known. */
void reach_observe(struct reach_row *row, const char *diskid, bool is_reached,
		   uint64_t observed_ms);
/* Forgets the disks that the member has missed, except those that were observed since that time. */
void reach_forget_missing(struct reach_row *row, uint64_t since_ms);
/* Returns NULL if nothing is known. */
const struct reach_entry *reach_entry(const struct reach_row *row, const char *diskid);

/* Returns REACH_UNKNOWN unless all members have answered. */
enum disk_reach reach_of_disk(const struct reach_table *table, const char *diskid);
/* Returns when the access of some member to the disk last changed. */
uint64_t reach_since_ms(const struct reach_table *table, const char *diskid);
/* Returns true if a member that answers reaches the disk. */
bool reach_has_any(const struct reach_table *table, const char *diskid);
bool reach_misses_any(const struct reach_table *table);

void reach_observe_links(struct reach_table *table, struct reach_row *row,
			 const struct node_set *unreachable, uint32_t idle_ms, uint64_t now_ms);
/* Returns true if some member reaches some other on no link. */
bool reach_has_cut(const struct reach_table *table);
/* Returns true if all members have reported lately, and nothing new for VX_PARTITION_SETTLE_MS. */
bool reach_links_are_settled(const struct reach_table *table, uint64_t now_ms);

#endif
