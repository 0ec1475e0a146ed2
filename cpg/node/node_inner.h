/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The inside of the shell, shared by node*.c only. */
#ifndef VX_CPG_NODE_INNER_H
#define VX_CPG_NODE_INNER_H

#include "agent/pacemaker/fence.h"
#include "agent/pacemaker/pacemaker.h"
#include "base/process/child.h"
#include "base/ipc/ipc.h"
#include "base/ipc/sockets.h"
#include "base/timeouts.h"
#include "base/worker.h"
#include "cpg/corosync/corosync_cfg.h"
#include "cpg/corosync/corosync_cmap.h"
#include "cpg/corosync/corosync_cpg.h"
#include "cpg/corosync/corosync_quorum.h"
#include "cpg/node/data_keys.h"
#include "cpg/node/link_order.h"
#include "cpg/node/names.h"
#include "cpg/node/node.h"
#include "cpg/node/packet.h"
#include "cpg/node/restart.h"
#include "cpg/node/round.h"
#include "cpg/node/store.h"
#include "cpg/node/timeline.h"
#include "cpg/membership/member_lease.h"
#include "cpg/membership/view.h"

#define NODE_WORKS (16 + VX_NODES_MAX) /* of them ADMIT: one for each joiner (R22) */
#define CLUSTER_GROUP_MAX 128
#define NODE_ADMS 16
#define NODE_PORTS 3
#define NODE_FENCER_PROBE 0 /* cookie of a fencer query that is not the core's, whose tokens begin at 1 */

enum node_client { NODE_IOD, NODE_CONFIGD, NODE_CLIENTS };

/* A question to local clients, and the event of the core that its end becomes. */
struct node_ask {
	Vx__Step step;
	enum view_event_type event;
	bool iod, configd; /* who is asked */
	const char *reason;
	uint32_t master; /* prestop: who is to become master (R19); 0: no switch */
};

/* Something that local clients were asked to do; its end becomes an event of the core. */
struct node_work {
	bool used;
	uint64_t serial; /* in StepRun and StepAck */
	uint64_t token;	 /* of the core */
	struct node_ask ask;
	bool waits[NODE_CLIENTS];
	int error;
	char reason[VX_REASON_MAX];
	char progress[VX_REASON_MAX];
	uint64_t max_epoch;
	bool unclean, io_runs, can_shut_out;
	enum view_io io; /* stop: what may go on (R38) */
	struct view_member durable[VX_NODES_MAX];
	size_t durable_count;
	uint64_t open_claim[VX_OPEN_CLAIMS_MAX];
	size_t open_claim_count;
	Vx__Look *look;	 /* LOOK: the answer; ADMIT: the joiner's */
	struct view view; /* what SURVEY and CLAIM speak of; else the core's */
	bool has_view;
	struct loop_timer stall, hang;
	uint64_t own_disk_ms; /* when vxiod last said that it waits for a disk inside this host */
	uint64_t progress_ms; /* when it began, or last made progress */
	struct node *node;
};

/* An administrator's request that is not answered yet. */
struct node_adm {
	struct ipc_peer *peer;
	uint64_t cookie;
	enum {
		ADM_WAITS_START,
		ADM_WAITS_STOP,
		ADM_WAITS_CANCEL,
		ADM_WAITS_ABORT,
		ADM_WAITS_STORE,
		ADM_WAITS_SWITCH
	} waits;
};

/* What is remembered on the node's disk. One write at a time, by a thread: a system disk that is
 * slow must not make this vxclustd mute (R11). */
struct node_store {
	struct store wanted, writing; /* what is to be there; what the thread works on */
	bool busy, again;	      /* again: wanted changed meanwhile */
	int error;
	uint64_t token; /* of the core, which waits for the epoch; 0: it does not */
	struct worker *worker;
	struct worker_job job;
	struct loop_timer stall;
};

/* What Pacemaker is to show as attributes of this node. */
struct node_attributes {
	const char *role, *state; /* NULL: never set */
	uint32_t delay_ms;
	struct loop_timer timer;
};

/* The probes of Corosync during one query of a fencer that was apart. */
struct node_fencer_sync {
	uint64_t token;	 /* of the core's query */
	uint64_t serial; /* of the last probe */
	unsigned int sent, returned;
	struct loop_timer timer;
};

struct node_watch {
	struct loop_timer timer;
	pid_t pid[NODE_CLIENTS]; /* that has sent the last sign of life; 0: none has */
	uint32_t silent_ms[NODE_CLIENTS];
};

struct node_lease {
	struct member_lease core;
	uint64_t serial; /* of the last probe */
	struct loop_timer timer;
};

/* This node was fenced by SCSI-3 reservations, or may have been (R27). */
struct node_fenced {
	bool draining; /* it aborts, and its writes are not known to have ended */
	struct loop_timer deadline;
};

/* What a member without quorum knows of Pacemaker's stops (R55). */
struct node_no_quorum {
	bool is_asking;
	uint64_t stop_seen_ms; /* Each answer since then has shown a stop; 0: the last one has not. */
	struct loop_timer timer;
};

/* Fencings of other nodes that proved nothing (R26), since the last view that ran. */
struct node_uncovered {
	uint32_t nodeid[VX_NODES_MAX];
	size_t count;
	char reason[VX_REASON_MAX];
};

/* A process of the CPG group. */
struct node_peer {
	struct view_node id;
	uint64_t serial;      /* 0: its node is not in the ring */
	Vx__Exports *exports; /* NULL: it has announced none */
};

/* Who is in the ring, and which disks each exports (R30). */
struct node_exports {
	Vx__Exports *own; /* as vxconfigd has sent them; NULL: it has not */
	Vx__Exports *announced; /* by this node, since it has joined the CPG group; NULL: nothing */
	struct node_peer peer[2 * VX_NODES_MAX];
	size_t peer_count;
	uint64_t last_serial;
	bool has_ring;	 /* Corosync has reported one since the join */
	bool is_in_use;	 /* The clients have a list that is not empty. */
	bool had_link; /* Corosync has had a link for data_link since vxclustd started. */
};

/* The links and the key that Corosync uses (R37). */
struct node_links {
	struct corosync_links known;
	struct links_poll *poll; /* NULL: there is no connection to Corosync */
	struct loop_timer timer;
	uint32_t reloads;
	bool is_key_due; /* Corosync has reloaded since the key was read. */
	struct data_keys keys;
	char trouble[VX_REASON_MAX]; /* why vxiod cannot reach some host; "": it reaches all */
};

struct node {
	struct loop *loop;
	const struct conf *conf;
	void (*ended)(void *ctx, int code);
	void *ctx;

	struct view_core *core;
	bool in_event;			  /* the core's effects are being carried out */
	char abort_reason[VX_REASON_MAX]; /* ... and led to this */
	struct loop_timer timer[VT_COUNT];
	struct node_timer {
		struct node *node;
		enum view_timer which;
	} timer_ctx[VT_COUNT];

	struct cluster_info info;
	struct names names;
	uint32_t ring[2 * VX_NODES_MAX]; /* nodes of the totem ring */
	size_t ring_count;
	struct corosync_cfg *cfg;
	struct loop_timer shutdown_timer;
	struct corosync_cpg *cpg;
	struct corosync_quorum *quorum;
	struct corosync_timing *timing;
	uint32_t stall_ms; /* Corosync's token plus consensus, as last read; 0: never read */
	uint32_t vote_ms;  /* the part of it that a quorum device adds */
	bool corosync_dead;
	uint64_t serial; /* of packets */
	struct fence *fence;
	struct node_fencer_sync fencer_sync;
	struct node_lease lease;
	struct node_watch watch;
	struct node_fenced fenced;
	struct node_no_quorum no_quorum;
	struct node_uncovered uncovered;
	struct pacemaker *pacemaker;
	struct node_attributes attributes;
	struct node_exports exports;
	struct node_links links;
	bool fencing;	    /* is it enabled */
	bool fencing_asked; /* Pacemaker has not answered yet */
	enum pacemaker_answer fencing_answer;
	uint64_t fencing_ms; /* it was asked last */
	bool fencer_probing; /* a joining node waits for the first reply of its fencer */
	int fencer_error;    /* of that reply; -EINPROGRESS: there was none yet */
	uint64_t fencer_probe_ms;
	struct node_store store;
	struct timeline timeline;
	char reason[VX_REASON_MAX]; /* why it is out */

	/* local clients */
	struct ipc_server *server;
	struct ipc_peer *client[NODE_CLIENTS];
	struct round_keeper kept; /* the answers that vxconfigd gets at once */
	struct loop_timer kept_timer;
	bool iod_clean;
	uint64_t disks_hang_ms;	   /* R11: when it last said that a last mirror hangs */
	bool configd_stopped; /* by hand: not lost */
	bool configd_died;    /* and is to be started again */
	bool configd_left;    /* it did not last: not any more */
	struct restart restart;
	struct child *settle, *spawned;
	struct loop_timer spawn_timer; /* vxconfigd is to be started, and does not run */
	pid_t gone_pid;		       /* a vxconfigd whose connection closed, */
	uint64_t gone_ms;	       /* then */
	struct loop_timer gone_timer;
	char configd_trouble[VX_REASON_MAX]; /* why vxconfigd does not run; empty: it does, or not known */
	struct node_work work[NODE_WORKS];
	uint64_t work_serial;

	/* ports: v, w, u */
	uint64_t port_up[NODE_PORTS]; /* bit = place in the node list */
	bool port_local[NODE_PORTS];  /* our own "up" was delivered */

	/* joining, administrators */
	bool start_wanted, terminating;
	bool abort_meant; /* by an administrator, or by who ends vxclustd */
	uint32_t start_timeout_ms;
	struct loop_timer start_timer;
	uint64_t start_deadline_ms, join_deadline_ms;
	uint64_t absent_ms; /* Corosync or Pacemaker does not run since then; 0: not known */
	uint32_t again_ms; /* refused, and it may pass: so long until the next try (R22) */
	Vx__Look *look;	   /* what vxconfigd of this node saw of the cluster's groups */
	Vx__Look *asked[VX_NODES_MAX]; /* ... of joiners, by place in the node list */
	struct node_adm adm[NODE_ADMS];
	uint32_t switch_to; /* ADM_WAITS_SWITCH: who is to become master */
	Vx__Audit *switch_asked; /* ... and who wanted that, also when nobody waits for it any more; NULL: nobody */
	uint64_t switch_until_ms; /* Until then a busy master is asked again. 0: vxconfigd has asked, which does not wait. */
	uint64_t settled_ms; /* when the last view was settled */
	bool switch_is_paused; /* The master was busy, and switch_timer will ask it again. */
	struct loop_timer adm_timer, switch_timer, end_timer;
	int end_code;
};

/* node.c */
void node_event(struct node *node, const struct view_event *event);
const char *node_name(void *ctx, uint32_t nodeid);
const char *node_addr(void *ctx, uint32_t nodeid);

static inline struct packet_names node_packet_names(struct node *node)
{
	return (struct packet_names){ node_name, node_addr, node, node->info.count };
}
const char *node_self_name(const struct node *node);
void node_abort(struct node *node, const char *reason);
void node_fencing_ask(struct node *node);
/* Returns true if the fencing of that node cannot succeed, or has taken too long. Only then is this advice given. */
bool node_fencing_is_overdue(const struct node *node, uint32_t nodeid);
#define NODE_CONFIRM_ADVICE "switch it off, and only then type pcs stonith confirm %s: confirming a node that runs corrupts the volumes"
/* Returns true if a fencing of that node proved nothing, and another one would not either (R26). */
bool node_is_uncovered(const struct node *node, uint32_t nodeid);
/* Reads Pacemaker's node names again, unless vxha runs without Pacemaker (R24). */
void node_names_refresh(struct node *node);

/* node_attributes.c. role and state are constant strings. */
void node_attributes_set(struct node *node, const char *role, const char *state);
/* Pacemaker may have been restarted, which erases them. */
void node_attributes_restore(void *ctx);

/* node_fencer_sync.c (R6). token: of a query for which the fencer asks its peers first. */
void node_fencer_sync_begin(struct node *node, uint64_t token);
/* A packet of this process has come back. */
void node_fencer_sync_delivered(struct node *node, uint64_t serial);
/* True if the reply to that query must not count. */
bool node_fencer_sync_stalled(const struct node *node, uint64_t token);

/* node_watch.c (R56) */
void node_watch_hear(struct node *node, enum node_client client);

/* node_lease.c (R40) */
void node_lease_on_view(struct node *node);
void node_lease_delivered(struct node *node, uint64_t serial); /* a packet of this node */
void node_lease_end(struct node *node);

/* node_fenced.c (R27). Both do nothing unless a fenced node can run on. */
/* The node aborts, and may be fenced. It resets itself if its writes do not end soon. */
void node_fenced_suspect(struct node *node);
/* The fencer says that this node was fenced. */
void node_fenced_confirm(struct node *node);

/* node_no_quorum.c (R55). The core has learnt of a change of quorum. */
void node_no_quorum_update(struct node *node);

/* node_exports.c. The first two come before the core's event, and return its stops_again. */
bool node_exports_on_confchg(struct node *node, const struct view_event *event);
bool node_exports_on_ring(struct node *node);
void node_exports_on_packet(struct node *node, uint32_t from, uint32_t pid, const Vx__Exports *exports);
void node_exports_set_own(struct node *node, const Vx__Exports *exports);
/* Sends the list to a client that has just registered. */
void node_exports_tell(struct node *node, enum node_client client);
/* Returns true if this node exports a disk that only it has. */
bool node_exports_has_local(const struct node *node);
/* Corosync's links have changed, or it has reloaded its key. */
void node_exports_on_links(struct node *node, bool has_new_key);
/* The node has left the CPG group. */
void node_exports_reset(struct node *node);

/* node_links.c (R37) */
/* Reads the key before a join, and recalls the one that the node used last. */
void node_links_read_key(struct node *node);
/* Reads the links, and follows them from then on. Returns 0, -VX_E_AGAIN or -VX_E_NODAEMON. */
int node_links_open(struct node *node);
void node_links_close(struct node *node);
/* Reads the links soon, and the key too if Corosync has reloaded. */
void node_links_refresh(struct node *node);
/* Keeps the key in use for a vxclustd that starts before Corosync's next reload. */
void node_links_remember_key(const struct node *node);
/* vxiod has reported the state of its links. */
void node_links_on_report(struct node *node, const Vx__DataLinks *links);

/* node_shutdown.c: the callback of corosync_cfg_create() (R25) */
void node_shutdown_requested(void *ctx, bool forced);

/* node_join.c: Corosync, joining */
void node_start_try(void *ctx);
/* Pacemaker has replied. A join that waits for the reply continues without waiting for its next retry. */
void node_start_wake(struct node *node);
/* Closes all connections to Corosync. */
void node_corosync_close(struct node *node);
/* vxconfigd said what it sees, or that it does not take part; the look is the node's then. */
void node_start_looked(struct node *node, int error, const char *reason, Vx__Look *look);
/* It is out, by an abort or cleanly: does it matter for the next join (R16)? */
void node_join_gone(struct node *node, bool aborted, const char *reason);
/* Refused for a reason that may pass in that time from the start on: is it tried again? */
bool node_start_again(struct node *node, uint32_t may_pass_ms);

/* node_list.c: Corosync's node list */
/* The other one of two, where quorum does not exclude it (R20); 0: none. */
uint32_t node_list_peer(const struct node *node);
/* Reads it again, while the node may be a member. 0, or an error with a text in out_reason. */
int node_list_reread(struct node *node, char *out_reason);
/* Reads it again if one of these is not in it. */
void node_list_meet(struct node *node, const struct view_node *member, size_t count);

/* node_work.c: questions to local clients */
extern const struct node_ask node_ask_abort; /* node.c */
/* view: what it speaks of; NULL: the core's. */
void node_work_start(struct node *node, const struct node_ask *ask, uint64_t token,
		     const struct view *view);
/* May a joiner that sees this take part (R22)? */
/* Asks both clients to stop. vxiod may leave the volumes of that scope running. */
/* R38: the volumes that this node's settings let go on during a fencing. */
enum view_io node_io_allowed(const struct node *node);
void node_work_stop(struct node *node, uint64_t token, enum view_io io);
void node_work_admit(struct node *node, uint64_t token, const Vx__Look *look);
void node_work_ack(struct node *node, enum node_client client, const Vx__StepAck *ack);
void node_work_client_up(struct node *node, enum node_client client);
void node_work_client_down(struct node *node, enum node_client client);
/* Its connection closed: it says nothing any more, and is waited for until it is gone. */
void node_work_configd_closed(struct node *node);
/* R11: the last mirror of a volume hangs here, on a shared disk. */
bool node_disks_hang(const struct node *node);
bool node_work_waits_configd(const struct node *node);
/* It is not started any more: what needs it has stalled. */
void node_work_configd_given_up(struct node *node);
void node_work_cancel_all(struct node *node);
/* Forgets what the core does not wait for any longer: a client that was asked for something newer
 * since then does not answer it, and its time-out means nothing (R11). */
void node_work_prune(struct node *node);
/* Is the work of this step still under way, and on what? NULL if not. */
const struct node_work *node_work_of(const struct node *node, Vx__Step step);

/* node_configd.c: the life of vxconfigd (R16) */
/* A step needs it, and it does not run. */
void node_configd_spawn(struct node *node);
void node_configd_registered(struct node *node);
/* Its connection closed: it is gone when the process is. */
void node_configd_closed(struct node *node, pid_t pid);

/* node_store.c: the node's disk */
int node_store_create(struct node *node);
/* Only when it is not busy: else the thread still uses the node's memory. */
void node_store_free(struct node *node);
void node_store_write(struct node *node);
void node_store_epoch(struct node *node, uint64_t token);
void node_store_reason(struct node *node, const char *reason);
/* As node_work_prune(). */
void node_store_prune(struct node *node);

/* node_client.c: the IPC server, registration, ports */
int node_client_serve(struct node *node);
/* All that a client that is there is told goes this way: packets that are kept for it come first (R23). */
void node_client_tell(struct node *node, enum node_client client, const Vx__Ipc *msg);
/* Sends a packet to all nodes. */
void node_cast(struct node *node, Vx__Cpg *msg);
void node_client_view(struct node *node);
void node_client_ring_timing(struct node *node);
void node_client_registered(struct node *node, enum node_client client);
void node_port_reset(struct node *node);
void node_port_announce(struct node *node);
void node_port_tell_loss(struct node *node, uint32_t nodeid); /* V232 */
/* Sends a packet that every program ignores, and returns its serial. */
uint64_t node_port_probe(struct node *node);
/* Is vxconfigd (port w) of a node up, as the stream says? */
bool node_configd_is_up(const struct node *node, uint32_t nodeid);
void node_port_packet(struct node *node, const Vx__Cpg *msg, uint32_t from, uint32_t pid);

/* node_adm.c: vxclustadm */
void node_adm_message(struct node *node, struct ipc_peer *peer, const Vx__Ipc *msg);
void node_adm_closed(struct node *node, const struct ipc_peer *peer);
void node_adm_done(struct node *node, int waits, int error, const char *reason);
/* A view runs: is it the one that a new master was asked for (R19)? */
void node_adm_settled(struct node *node);
void node_adm_switch_refused(struct node *node, const char *reason);

#endif
