/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * What vxclustd asks of Pacemaker, by its own tools, never blocking.
 *
 * Three lanes, each with one tool at a time and a bounded queue, so that requests keep their order
 * and a slow attribute never delays a call for help: requests about nodes (terminate, fail,
 * fencing), fencing at once, and attributes. Errors of a tool are logged here, once until it works again. Main
 * thread only. Functions return 0, -VX_E_FULL when too many wait, -VX_E_SYNTAX for a name that
 * Pacemaker could not have, or -ENOMEM; never the fate of the tool.
 */
#ifndef VX_AGENT_PACEMAKER_H
#define VX_AGENT_PACEMAKER_H

#include <stdbool.h>

#include "agent/pacemaker/cib.h"
#include "base/loop.h"

struct pacemaker;

enum pacemaker_answer {
	PACEMAKER_UNKNOWN, /* no answer in time, or one that does not say it */
	PACEMAKER_ABSENT,  /* it does not run on this node */
	PACEMAKER_NO,
	PACEMAKER_YES,
};

int pacemaker_create(struct loop *loop, struct pacemaker **out_pacemaker);
/*
 * Starts what still waits but for attributes, and waits for nothing: a tool that was started
 * does its work also when this process ends. No answer comes any more.
 */
void pacemaker_destroy(struct pacemaker *pacemaker);

/* Asks Pacemaker's policy to fence the node (attribute terminate=true). */
int pacemaker_terminate(struct pacemaker *pacemaker, const char *node);
/*
 * Asks the fencer itself to fence the node, past Pacemaker's policy, which acts only when its
 * present transition is over: a start that waits for this very fencing would hold it up for
 * minutes. One that is under way is waited for, and so is one that ended within 3 s; an earlier one
 * does not count: whoever asks needs to hear of a new one.
 *
 * The request follows stonith-action and stonith-timeout, which are read just before it. split: the
 * node is out of reach and this side has no majority, so the node may be fencing this one; then
 * priority-fencing-delay applies.
 */
int pacemaker_fence(struct pacemaker *pacemaker, const char *node, bool split);
/* Reads the CIB again. That ends before a later pacemaker_fencing_enabled() is answered. */
int pacemaker_cib_refresh(struct pacemaker *pacemaker);
/* What was last read with success; the pointer is valid for the life of pacemaker. */
const struct cib *pacemaker_cib(const struct pacemaker *pacemaker);
/* A transient attribute of this node. A newer value replaces one that waits. */
int pacemaker_attr_set(struct pacemaker *pacemaker, const char *name, const char *value);
/*
 * R50: makes Pacemaker monitor the resource vxclust on this node at once. Returns -ENOENT if
 * Pacemaker has not started the daemons.
 */
int pacemaker_fail(struct pacemaker *pacemaker, const char *node);
/* Returns false until that monitor has ended or has been given up. */
bool pacemaker_is_told_of_failure(const struct pacemaker *pacemaker);
/* Did the agent of a resource start us? */
bool pacemaker_has_resource(void);
/* Is fencing enabled in the cluster? fn is called once, from the loop. */
int pacemaker_fencing_enabled(struct pacemaker *pacemaker,
			      void (*fn)(void *ctx, enum pacemaker_answer answer), void *ctx);
/*
 * R55: asks whether Pacemaker is stopping a resource on the node, under a no-quorum-policy that stops them. fn is
 * called once, from the loop. -ENOENT: Pacemaker has not started vxha.
 */
int pacemaker_stops_without_quorum(struct pacemaker *pacemaker, const char *node,
				   void (*fn)(void *ctx, enum pacemaker_answer answer), void *ctx);

#endif
