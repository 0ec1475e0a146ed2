/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The state and the functions that the files of control/ share. Main thread only. */
#ifndef VX_VOLIO_CONTROL_CONTEXT_H
#define VX_VOLIO_CONTROL_CONTEXT_H

#include <stdint.h>
#include <sys/queue.h>

#include "base/gather.h"
#include "vxha.pb-c.h"

struct cluster;
struct iod;

/* The requests of vxconfigd that are waiting or in effect. */
struct dispatch {
	struct iod *iod;
	struct gather released; /* requests are deferred while it is pending */
	STAILQ_HEAD(, deferred) deferred;
	LIST_HEAD(, suspension) suspensions;
	LIST_HEAD(, freeze) freezes;
};

/* dispatch.c: serves a request, or defers it behind a release of disk claims (V59). */
void control_dispatch(struct iod *iod, uint64_t asker, const Vx__Ipc *msg);

/* load.c, group_ops.c: each queues an operation. load_submit() serves IodLoad and IodChange. */
void load_submit(struct iod *iod, uint64_t asker, const Vx__Ipc *msg);
void unload_submit(struct iod *iod, uint64_t asker, const Vx__Ipc *msg);
void deputy_submit(struct iod *iod, uint64_t asker, const Vx__Ipc *msg);
void format_log_submit(struct iod *iod, uint64_t asker, const Vx__Ipc *msg);
/* Forgets shared groups without volumes. */
void ops_drop_empty_groups(struct iod *iod);

/* suspend.c */
void suspend_request(struct iod *iod, uint64_t asker, const Vx__Ipc *msg);
void resume_request(struct iod *iod, uint64_t asker, const Vx__Ipc *msg);
/* Continues the suspensions that have waited for the last operation of the group. */
void suspensions_go_on(struct iod *iod, const char *dgid);
/* V184: returns true while a transaction is under way that may free the space of a log. */
bool suspensions_free_space(const struct iod *iod);
/*
 * Lifts the suspensions of a transaction. during: the caller is a load that keeps its volumes
 * suspended itself. Otherwise they are lifted after the loads that were requested earlier.
 */
void suspensions_resume(struct iod *iod, const ProtobufCBinaryData *txid, bool during);
/* Lifts a group's suspensions whose client has disconnected (V27), or all of them. */
void suspensions_lift(struct iod *iod, const char *dgid, bool all);

/*
 * stop.c: suspends the shared volumes, but for those of the scope that can go on (V206). Returns
 * how many of them serve applications. If that is 0, the gather's part ends when nothing is in
 * flight.
 */
uint32_t stop_shared_volumes(struct iod *iod, Vx__IoScope scope, struct gather *gather);
/* R57: resumes the volumes that a STOP with that scope will leave running. */
void stop_resume_scope(struct iod *iod, Vx__IoScope scope);

/* iosteps.c */
void iosteps_run(struct cluster *cluster, const Vx__StepRun *run);
void steps_lost(struct cluster *cluster); /* the connection to vxclustd is gone */
void steps_poke(struct cluster *cluster);
void steps_poke_later(struct cluster *cluster); /* from the loop */

#endif
