/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * What the parts of the daemon share: the loop, the outside world, the cluster as this node sees
 * it, the groups. For the daemon's own files only; the pure parts know nothing of it.
 */
#ifndef VX_VXCONFIGD_CONFIGD_H
#define VX_VXCONFIGD_CONFIGD_H

#include <stdbool.h>
#include <stdint.h>
#include <sys/queue.h>

#include "base/conf/conf.h"
#include "base/limits.h"
#include "base/loop.h"
#include "base/worker.h"
#include "vxconfigd/api/request.h"
#include "vxconfigd/disk/disk.h"
#include "vxconfigd/group/group_claims.h"
#include "vxconfigd/link/clust.h"
#include "vxconfigd/link/cview.h"
#include "vxconfigd/link/iod_link.h"
#include "vxconfigd/metadata/volume/detach_policy.h"
#include "vxconfigd/state/memory.h"
#include "vxha.pb-c.h"

struct configd;
struct group;
struct plan;
struct plan_env;

TAILQ_HEAD(group_list, group);
TAILQ_HEAD(request_list, request);

/*
 * The calls that run upward, from a lower directory to a higher one; wiring.c fills them in. Each
 * is synchronous, and its callers depend on that order: txn_run() calls txn_idle() before it frees
 * a group, for example.
 */
struct configd_ops {
	/* from group/ */
	void (*group_loaded)(struct configd *configd);	 /* vxiod has answered a load */
	void (*label_written)(struct configd *configd);
	void (*disks_released)(struct configd *configd); /* a transaction or a group has ended */

	/* from txn/ */
	void (*txn_finished)(struct group *group, int error, uint32_t node, const char *reason);
	void (*txn_deferred)(struct group *group);	 /* until the next view */
	bool (*txn_is_withdrawn)(struct group *group);	 /* a request of the pending proposal (T36) */
	void (*txn_progressed)(struct configd *configd); /* the core takes an event */
	void (*txn_quiesced)(struct configd *configd);	 /* a group's master has nothing under way */
	void (*txn_idle)(struct configd *configd);	 /* a group has handled all its events */
	void (*group_removed)(struct group *group);	 /* it is freed next */
	void (*copy_failed)(struct configd *configd);	 /* a write left a config copy out */

	/* from request/ */
	void (*between_transactions)(struct configd *configd);
	void (*disk_suspected)(struct configd *configd); /* a node has reported a write error */
	int (*plan_healing)(struct group *group, enum internal_verb verb, const Vx__Config *config,
			    const struct plan_env *env, struct plan **out_plan);

	/* from server/ */
	void (*disks_rescanned)(struct configd *configd);
};

/*
 * Only what several directories use stands here. The daemon has two of these (T21): one for the
 * shared groups and one for the private groups. They have loop, conf, worker, disks, memory, iod and
 * tenures in common.
 */
struct configd {
	bool is_private;
	struct configd *sibling; /* the other one; NULL in unit tests */
	bool scanned;		 /* the disks have been scanned since the start */
	const struct configd_ops *ops;
	struct loop *loop;
	struct conf *conf;
	struct worker *worker;
	struct disk_set *disks;
	struct memory *memory;
	struct clust *clust;
	struct iod *iod;
	struct shelf *shelf;
	struct group_leases *group_leases; /* NULL in unit tests */
	char host[VX_NODENAME_MAX + 1];
	uint64_t serial; /* of this process */
	bool leaving;	 /* vxiod let go of its volumes: the groups are kept in memory only */
	bool enabled;	 /* vxdctl enable, disable */
	struct cview cluster;
	struct group_list groups;
	struct ending_ring *endings;	/* what was committed here, also of groups that are gone (T11) */
	struct detach_policy_lost lost; /* what this node's vxiod could not write lately (T18) */

	/* The state of each directory, which only its own private header defines. */
	struct group_context *group_context;
	struct request_context *request_context;
	struct server *server;
	struct monitor_context *monitor_context;
	struct steps *steps;
};

#endif
