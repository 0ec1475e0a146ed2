/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The I/O daemon as a whole: what its parts in the main thread share. Main thread only. */
#ifndef VX_VOLIO_IOD_H
#define VX_VOLIO_IOD_H

#include <stdbool.h>
#include <stdint.h>
#include <sys/queue.h>

#include "base/conf/conf.h"
#include "base/ipc/ipc.h"
#include "base/loop.h"
#include "base/worker.h"
#include "volio/volume/devices.h"
#include "volio/volume/events.h"
#include "volio/volume/front.h"
#include "volio/config/iodisk.h"
#include "volio/engine/lane.h"
#include "volio/volume/op.h"
#include "volio/volume/opens.h"
#include "vxha.pb-c.h"

struct volume;
struct cluster;
struct control;
struct disk_claims;
struct disk_leases;
struct dispatch;
struct instants;
struct network;
struct resyncs;
struct volume_ops;

LIST_HEAD(volume_list, volume);

#define IOD_BUCKETS 509

struct iod_group {
	LIST_ENTRY(iod_group) link;
	struct iod *iod;
	char name[VX_NAME_MAX + 1];
	char dgid[128];
	bool shared;
	Vx__Activation activation; /* of this node */
	char site[VX_NAME_MAX + 1]; /* the same (V155) */
	struct volume_list volumes;
	struct volume_list by_rid[IOD_BUCKETS]; /* the same, by record id modulo that */
	uint64_t asker;	     /* the connection that loaded what runs; 0: nobody, or not all of it (V45) */
	uint64_t epoch, seq; /* ... and which content that is */
	bool has_closed;     /* a volume may still be closed to opens by a transaction */
	bool keeps_session;  /* V208: a linked volume goes on during this fencing */
	bool resyncs_idle;   /* no volume had resync work when it was last examined (V45) */
	uint64_t outage_ms;  /* V55: when no node was last known to reach its disks; 0: never */
	uint64_t next_probe_ms;	  /* V170: of all its disks */
	uint64_t deputy_epoch; /* in that view ... */
	uint32_t deputy;       /* ... this member folds its maps (T20) */
};

LIST_HEAD(iod_group_list, iod_group);

struct iod {
	struct loop *loop;
	struct conf *conf;
	struct mailbox box; /* from lanes */
	struct worker *worker;
	struct lane *lane[VX_LANES_MAX];
	unsigned int lanes;
	enum ring_kind ring_kind;
	int io_uring_error; /* V209: why vxiod has fallen back to threads, or 0 */
	struct ring_team *team;
	struct pool_budget budget;
	struct iodisk_set disks;
	struct disk_claims *disk_claims; /* V59 */
	struct worker *claim_worker;
	struct disk_leases *disk_leases; /* private to control/ */
	struct opens opens;
	const struct volume_ops *volume_ops;
	const struct front_ops *const *front_table; /* FRONT_COUNT rows */
	void *front[FRONT_COUNT];
	struct devices_wait devices;
	struct iod_group_list groups;
	struct op_list ops;
	unsigned int shared_jobs; /* worker jobs that do I/O for shared groups (V17) */
	struct control *control;  /* toward vxconfigd */
	struct cluster *cluster;  /* toward vxclustd */
	struct network *network;  /* toward the vxiods that export disks, or use this node's */
	struct dispatch *dispatch; /* private to control/ */
	struct resyncs *resyncs;   /* private to resync/ */
	struct instants *instants; /* private to instant/ */
	struct events_log events;
	struct loop_timer health_check_timer, health_round_timer; /* V97 */
	uint64_t health_checked_ms;
	uint32_t stall_ms;	  /* V61 */
	uint32_t resync_slow_ms;
	struct disk_limits limits; /* V54, V172 */
	uint32_t disk_probes;	   /* that are under way (V170) */
	LIST_HEAD(, log_wait) log_waits; /* V178 */
	struct loop_timer log_waits_timer;
	uint32_t outage_wait_s;	  /* V55 */
	uint64_t dirty_max_bytes; /* V51 */
	uint64_t claims;   /* questions of this vxiod about exclusive volumes (V46) */
	struct loop_timer holders_timer; /* V230 */
	bool marks_left; /* shared volumes went, and not all of their regions were clean (V16) */
	bool stopping; /* on the way out */
};

struct iod_group *iod_group(const struct iod *iod, const char *dgid);
struct volume *iod_volume(const struct iod *iod, const char *dgid, uint64_t rid);
/* One that is being removed. */
struct volume *iod_volume_leaving(const struct iod *iod, const char *dgid, uint64_t rid);
struct volume *iod_volume_by_name(const struct iod *iod, const char *group, const char *volume);
/* Is the gate of this group open: private, or the gate of shared groups is. */
bool iod_gate_is_open(const struct iod_group *group);
/* Slot of this node's active map: its nid, 0 for a private group. */
uint32_t cluster_slot(const struct iod_group *group);
/* Node ids of the view's members; 0 of them for a private group. */
uint32_t cluster_members(const struct iod_group *group, uint32_t out_member[VX_NODES_MAX]);
/* A job with I/O, of a shared group or not: counted so that STOP can wait for it (V17). Paired. */
void iod_job_begin(struct iod *iod, bool shared);
void iod_job_end(struct iod *iod, bool shared);
/* Is no shared volume loaded? */
bool iod_is_clean(const struct iod *iod);
/* V59: the node has left or aborted. Only the disks of private volumes stay claimed. */
void iod_release_claims(struct iod *iod);
/* V61: Corosync may deliver nothing for this long without losing a member. */
void iod_set_stall(struct iod *iod, uint32_t stall_ms);
/* R40: from that time on, no shared volume begins any I/O. */
void iod_set_lease(struct iod *iod, uint64_t until_us);
bool iod_has_lease(const struct iod *iod);

#endif
