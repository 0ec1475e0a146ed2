/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The state that is private to this directory. */
#ifndef VX_VXCONFIGD_SERVER_CONTEXT_H
#define VX_VXCONFIGD_SERVER_CONTEXT_H

#include "vxconfigd/server/server.h"

/* R32: the node that the master has last allowed to leave. */
struct leave_permit {
	uint32_t nodeid;
	uint64_t epoch, until_ms;
	unsigned int tries; /* of its handover */
};

/* T31: a node that has asked in this view whether it may leave, again and again since first_ms. */
struct leave_request {
	uint32_t nodeid;
	uint64_t epoch;
	uint64_t first_ms, last_ms;
};

struct leaves {
	struct leave_permit permit;
	struct leave_request request[VX_NODES_MAX]; /* by slot */
	unsigned int transactions;		    /* handovers and closes that have not ended */
	bool has_failed;			    /* one of them, since the last try began */
	uint64_t progress_ms;			    /* when one of them last began or ended */
	uint64_t close_epoch;			    /* the view in which a close was last tried */
};

struct server {
	struct configd *configd;
	struct ipc_server *ipc;
	uint64_t ids;
	TAILQ_HEAD(, caller) callers;
	struct ask_list loading;		/* replies that wait for vxiod */
	TAILQ_HEAD(, relay) relays;		/* requests forwarded to the master */
	TAILQ_HEAD(, io_round) io_rounds;	/* queries to the vxiods of all nodes */
	TAILQ_HEAD(, held_report) held_reports; /* that other nodes fetch in parts */
	size_t held_bytes;
	struct leaves leaves;
	uint64_t cookies;			 /* numbers the requests to other nodes */
	TAILQ_HEAD(, disk_setup_job) disk_waits; /* until their disk is free */
	struct loop_timer disk_timer;		 /* makes them check again */
	struct loop_timer withdrawal_timer;	 /* for the relays of utilities that have ended */
	struct loop_timer stop_timer;		 /* ends the daemon after vxdctl stop */
};

/* Returns the name by which messages call this node. */
static inline const char *server_node_name(const struct configd *configd)
{
	return configd->cluster.node[0] != '\0' ? configd->cluster.node : configd->host;
}

/* Scans the disks, and then answers the request. */
void server_disk_scan(struct ask *ask);

#endif
