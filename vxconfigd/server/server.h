/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Requests of the utilities of this node, and those that other nodes forward: who answers them.
 *
 * Every ask is answered exactly once. One that came from another node is answered over port u.
 */
#ifndef VX_VXCONFIGD_SERVER_H
#define VX_VXCONFIGD_SERVER_H

#include "base/id.h"
#include "vxconfigd/group/configd.h"

struct group;

struct ask {
	struct configd *configd;
	Vx__Request *request; /* owned; its txid has ID_BYTES */
	uint64_t cookie;
	uint64_t caller;	 /* a client of this node, ... */
	uint32_t nodeid;	 /* ... or the node that forwarded it; 0: the former */
	void (*answered)(void *ctx, const Vx__Reply *reply); /* ... or vxconfigd itself */
	void *answered_ctx;
	bool changes;		 /* it was typed here, and is no question */
	bool is_withdrawn;	 /* its utility has ended (T36) */
	LIST_ENTRY(ask) of_caller; /* while that utility is connected */
	Vx__Reply *reply;	 /* of an answer that waits for vxiod ... */
	uint64_t load_serial;	 /* ... until it has loaded what it was told up to then */
	struct loop_timer timer; /* of a change of vxconfigd's own that is tried again */
	struct loop_timer tell_timer; /* until what it waits for is told */
	uint64_t asked_epoch; /* upgrade: the view in which a new one was asked for */
	TAILQ_ENTRY(ask) next;
};
TAILQ_HEAD(ask_list, ask);

void server_create(struct configd *configd);
/* 0; -EADDRINUSE: another vxconfigd serves. */
int server_listen(struct server *server);
void server_destroy(struct server *server);

/* Frees ask and reply. */
void ask_answer(struct ask *ask, Vx__Reply *reply);
/* The same, once this node's vxiod has loaded what it was told so far: what was made can be used. */
void ask_answer_loaded(struct ask *ask, Vx__Reply *reply);
void ask_progress(struct ask *ask, const Vx__Reply *reply);
/*
 * T36: a command that writes without a transaction calls this after each wait. Returns true, and
 * says so in reply, if the utility has ended.
 */
bool ask_stops(const struct ask *ask, Vx__Reply *reply);
/* From now on, until the end, what it waits for is told (server_wait.c). */
void ask_wait_begin(struct ask *ask);
void ask_wait_end(struct ask *ask);
/* Answers with an error of the catalogue already in reply, or an empty success. */
Vx__Reply *ask_reply_new(void);

/* Gives a change to the queue of its group: this node is the master. Takes ask. */
void server_submit(struct configd *configd, struct ask *ask);
/* A change of internal.h: to the master, whoever it is. answered may be NULL. */
void server_change_internal(struct configd *configd, const Vx__Request *request,
			    void (*answered)(void *ctx, const Vx__Reply *reply), void *ctx);
/* vxconfigd itself asks the vxiod of each node for its volumes. */
void server_volumes_internal(struct configd *configd,
			     void (*answered)(void *ctx, const Vx__Reply *reply), void *ctx);
/* The same for who has which volume open. */
void server_opens_internal(struct configd *configd,
			   void (*answered)(void *ctx, const Vx__Reply *reply), void *ctx);
/* vxconfigd itself asks what vxdisk path does. */
void server_paths_internal(struct configd *configd,
			   void (*answered)(void *ctx, const Vx__Reply *reply), void *ctx);
/* Makes the other members scan their disks, and does not wait for them. */
void server_scan_others(struct configd *configd);
/* T36: returns true if this node knows that a request of the pending proposal is withdrawn. */
bool server_has_withdrawn(struct group *group);
/* vxiod has answered a load. */
void server_on_loaded(struct configd *configd);
/* Port u: a request or an answer. */
void server_on_command(struct configd *configd, uint32_t from, const Vx__CmdMsg *msg);

/* ---- what is answered here; each takes ask ---- */

typedef void server_answer(struct ask *ask);

#define VERB(tool, verb, ...)
#define ANSWERED(tool, verb, handler, ...) server_answer handler;
#include "vxconfigd/api/verbs.def"

/* server_query.c */
server_answer server_startable;
/* The caller frees it. Without records, its configuration has only the name and id. */
Vx__GroupInfo *server_group_info(struct group *group, bool records);
/* Is the group of -g imported here, or none was named? Else reply says that it is not. */
bool server_group_known(const struct ask *ask, Vx__Reply *reply);
/* Is there a record of that name in it, or in any group? */
bool server_has_record(const struct ask *ask, const char *name);
/* server_leave.c */
/* T30: returns true while a host has handed over, and is expected to leave in this view. */
bool server_host_is_leaving(const struct configd *configd);
/* server_disk.c */
/* A change of a group has ended: vxdisk setup may wait for its disk. */
void server_disk_look_again(struct configd *configd);
/* server_ctl.c */
bool server_parse_txid(const char *text, uint8_t out_txid[ID_BYTES]);
/* The master's answer to server_outcome(), or this node's: what it means here. Takes both. */
void server_outcome_answer(struct ask *ask, Vx__Reply *reply);
/* server_audit.c */
/* Is the end of ask something that no group's list of outcomes tells? Then this node keeps it. */
void server_audit_keep(const struct ask *ask, const Vx__Reply *reply);
/* What this node keeps, as if vxiod had been asked (iod_call()). */
void server_audit_read(struct configd *configd, iod_done *done, void *ctx);
/* server_io.c */
/* Asks all nodes and adds what they report to reply, the answer to ask. Takes both. */
void server_io_ask(struct ask *ask, Vx__Reply *reply);
/* Answers of server_io_local() on other nodes. False: not one of these. */
bool server_io_on_reply(struct configd *configd, uint64_t cookie, const Vx__Reply *reply);

#endif
