/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Talks to Pacemaker's executor on this node. The call blocks, so a daemon does not make it. */
#ifndef VX_AGENT_PACEMAKER_EXECUTOR_H
#define VX_AGENT_PACEMAKER_EXECUTOR_H

struct json_object;

/*
 * Runs one monitor of the resource with these parameters (base/facts.h), and waits for its end. The
 * executor also gives the result to Pacemaker's controller, which records a failure with the
 * agent's exit reason. Returns 0 if the executor has taken the request, and otherwise -ENOTCONN or
 * -ENOMEM.
 */
[[nodiscard]] int executor_monitor(const char *resource, struct json_object *parameters);

/*
 * Queues a reload-agent that changes nothing, and which the controller records as a start. It does
 * not wait, because the caller is an action of the same resource. The results are the same.
 */
[[nodiscard]] int executor_record_reload(const char *resource, struct json_object *parameters);

#endif
