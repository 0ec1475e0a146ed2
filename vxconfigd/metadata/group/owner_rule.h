/* SPDX-License-Identifier: GPL-2.0-or-later */
/* T22 to T24: the one rule for taking a disk group, at import, resume and restore. Pure. */
#ifndef VX_VXCONFIGD_METADATA_GROUP_OWNER_RULE_H
#define VX_VXCONFIGD_METADATA_GROUP_OWNER_RULE_H

#include "vxconfigd/format/disk_label.h"
#include "vxha.pb-c.h"

enum owner_action {
	OWNER_RESUMES, /* a boot, the restart of a daemon, or the takeover in a new view */
	OWNER_IMPORTS,
	OWNER_RESTORES,
};

struct owner_intent {
	enum owner_action action;
	bool clears_lock; /* -C */
	bool is_forced;	  /* -f: the nodes of a cluster that has not closed the group are off */
	char fenced_host[VX_NODENAME_MAX + 1];
	uint64_t fenced_s;
	bool fencing_is_stored; /* Pacemaker no longer knows of it (T46). */
};

/* Whether other hosts hold leases on the group's disks. */
enum owner_leases { LEASES_NONE, LEASES_FREE, LEASES_OCCUPIED };
enum owner_watch { WATCH_NOT_DONE, WATCH_SILENT, WATCH_ALIVE };

struct owner_facts {
	struct owner_intent intent;
	const char *host;
	uint64_t host_id;
	const char *cluster; /* that wants to share the group; NULL: it is to be private */

	const Vx__Dg *dg; /* of the newest configuration; NULL: none was read */
	bool is_in_use;	  /* its checkpoint lists a member */
	const struct disk_label *const *label;
	size_t label_count;
	enum owner_leases leases;
	enum owner_watch watch;
};

enum owner_verdict {
	OWNER_MAY_TAKE,
	OWNER_MUST_WATCH,     /* ask again with the result of a watch */
	OWNER_IS_OTHER,	      /* Another owner has the lock, or at a resume no owner has. */
	OWNER_IS_NOT_FENCED,  /* the fencing was not that of this owner */
	OWNER_HAS_NOT_CLOSED, /* the nodes of a cluster may still use the group */
	OWNER_IS_ALIVE,
};

struct owner_decision {
	enum owner_verdict verdict;
	bool is_cluster;
	char name[VX_NODENAME_MAX + 1]; /* of the lock's owner; "": the group is not locked */
};

void owner_decide(const struct owner_facts *facts, struct owner_decision *out_decision);
/* T24: returns true if the label locks its disk for this host. */
bool owner_label_is_of_host(const struct disk_label *label, const char *host, uint64_t host_id);

#endif
