/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Asks the three daemons of this node for their state, each within a time limit. */
#ifndef VX_CMD_STATUS_SOURCE_H
#define VX_CMD_STATUS_SOURCE_H

#include <limits.h>
#include <stdint.h>

#include "base/limits.h"
#include "vxha.pb-c.h"

struct json_object;

enum status_daemon { STATUS_CLUSTD, STATUS_CONFIGD, STATUS_IOD, STATUS_DAEMON_COUNT };

enum status_depth {
	STATUS_BRIEF,	 /* enough to tell whether something has changed */
	STATUS_RECORDS,	 /* all that the model needs from this node */
	STATUS_PING,	 /* ... and whether the other nodes answer, and the mounts of all */
	STATUS_COUNTERS, /* ... and this node's I/O counters */
};

/* The vxha.conf with which the daemons would start now. */
struct status_conf {
	char file[PATH_MAX];
	char error[VX_REASON_MAX];
	bool is_unsafe_none;
	bool is_managed; /* Pacemaker runs the daemons. */
};

/* What the daemons have answered. The pointer of one that has not is NULL. */
struct status_replies {
	uint64_t time_ms;
	char host[VX_NODENAME_MAX + 1];
	bool has_corosync_conf;
	struct status_conf conf;
	int error[STATUS_DAEMON_COUNT];
	const Vx__AdmState *cluster;
	const Vx__Reply *storage;
	const Vx__IodReport *io;
	const struct json_object *management; /* of `vxclustadm settings`; may be NULL */
};

struct status_source;

/* The source keeps its connections, and makes a lost one again. */
struct status_source *status_source_new(uint32_t answer_ms);
void status_source_free(struct status_source *source);
/* The replies are valid until the next call. */
const struct status_replies *status_source_ask(struct status_source *source,
					       enum status_depth depth);
/* Asks briefly. Returns true if the replies differ from those of the previous call. */
bool status_source_changed(struct status_source *source);

const char *status_daemon_name(enum status_daemon daemon);

#endif
