/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * One disk group in the daemon: its configuration in force, its place in the cluster, the
 * transaction that is under way, the requests that wait.
 */
#ifndef VX_VXCONFIGD_GROUP_H
#define VX_VXCONFIGD_GROUP_H

#include "base/proto.h"
#include "vxconfigd/group/failed_disks.h"
#include "vxconfigd/metadata/volume/activation.h"
#include "vxconfigd/group/configd.h"
#include "vxconfigd/group/copy_repair.h"
#include "vxconfigd/metadata/record/touched.h"
#include "vxconfigd/protocol/txn.h"

#define GROUP_STATES(X) \
	X(NEW) /* its import or making is under way */ \
	X(ENABLED) \
	X(DISABLED) /* known, but no change is possible: reason */

enum group_state {
#define GROUP_ENUM(name) GROUP_##name,
	GROUP_STATES(GROUP_ENUM)
#undef GROUP_ENUM
};

struct txn_input; /* an event that waits for the one before (txn_run.c) */
TAILQ_HEAD(txn_input_list, txn_input);

/* The transaction that is pending here, as a member. */
struct group_pending {
	Vx__Propose *propose;
	/* CHANGE, IMPORT: the configuration once it is in force. That of a change shares records with
	 * the group's (revision.h). */
	Vx__Config *after;
	bool suspended;	   /* volumes of it were suspended in vxiod */
	/* V236: the volumes that become exclusive while this node uses them, and the refusal if another node does too */
	uint64_t *kept_rid;
	size_t kept_count;
	char *kept_refusal;
};

struct plan;

/* What the master's transaction is for. The queue of requests fills it in, and owns what it points to. */
struct group_work {
	Vx__Propose *propose;			   /* NULL: this node has begun none */
	const struct plan *plan[VX_TXN_SHARE_MAX]; /* of each request; NULL for an import or an activation */
	size_t count;
};

/* What vxiod was told last (group_load.c). */
struct group_told {
	uint64_t connection; /* 0: it is in doubt */
	uint64_t epoch, seq;
	size_t disks;	/* that are seen */
	uint64_t paths; /* hash of where they are */
	Vx__Activation activation;
};

struct group {
	TAILQ_ENTRY(group) next;
	struct configd *configd;
	char dgid[64], name[VX_NAME_MAX + 1];
	enum group_state state;
	char reason[VX_REASON_MAX]; /* DISABLED: why */
	Vx__Config *config;	    /* in force; NULL: none in memory */
	struct owner_index owners;  /* of that configuration */
	bool config_checked;	    /* this node checked exactly that configuration before it voted */
	struct activation_map activation;
	bool backup_follows; /* the writer of backups has got every change so far (D36) */
	bool destroyed;
	bool found_unlocked; /* no label named an owner when the import began (T22) */
	bool is_refused; /* a private group that this host may not resume (T22) */
	bool lacks_leases; /* ... or whose bid has failed, so that a later view tries again */
	uint64_t disabled_ms; /* when it was last found to be disabled */
	bool outage_is_judged; /* V55: the nodes have said which disks they access since it was disabled */
	uint64_t outage_until_ms; /* ... and until then it counts that no other node accesses more of them */
	bool was_ticked; /* monitor/heal.c has seen it since its import */
	bool lacks_copy; /* the last write left a copy out */
	uint64_t background_seq, background_again_ms; /* monitor/background.c: the configuration of the last attempt, and when the next may follow */
	uint64_t relayout_refused_seq, relayout_refused_ms; /* the configuration in which a step was first refused, and when */
	struct copy_repair copy_repair;
	struct gone_note lost; /* V58 */
	struct gone_note missed; /* ... the disks that this node could not access while the view was closed */
	bool loaded; /* vxiod runs it */
	uint32_t deputy; /* of this view, as in GroupView */
	struct group_told told;
	uint64_t rerouted_ms; /* V194: when vxiod last got other paths */
	struct touched touched; /* since then, and what it did not take, for it had let go of its volumes */
	bool is_imported; /* what it will be told next: the group was imported just now (V26) */

	struct txn txn;
	struct group_work work;
	struct group_pending pending;
	Vx__Propose *undecided; /* it was pending when the group was disabled (T11) */
	Vx__Propose *incoming; /* PROPOSE that is being handed to the core */
	struct txn_input_list inputs;
	bool running;	  /* events are being carried out */
	bool gone;	  /* to be freed when nothing refers to it any more */
	bool taking_over; /* whoever takes it over decides what is in force, and removes it */
	struct loop_timer timer;

	struct request_list queue;
	struct request *current;  /* the request that the master's transaction is for ... */
	struct request_list sharing; /* ... and those that share it (T15) */
	struct request *starting; /* a request of this group that is being planned */
	uint32_t turn;		  /* the node whose request was begun last */
	uint32_t parts;		  /* that failed transactions were cut into */
};

void group_context_create(struct configd *configd);

struct group *group_find(struct configd *configd, const char *dgid);
/* One that is imported, or is being imported. */
struct group *group_by_name(struct configd *configd, const char *name);

/* These cover the shared and the private groups of this node. */
struct group *group_next_on_node(const struct configd *configd, const struct group *group);
#define GROUP_FOREACH_ON_NODE(group, configd) \
	for ((group) = group_next_on_node(configd, NULL); (group) != NULL; (group) = group_next_on_node(configd, group))
struct group *group_find_on_node(struct configd *configd, const char *dgid);
struct group *group_by_name_on_node(struct configd *configd, const char *name);
/* Returns the configd of the shared groups. */
struct configd *group_shared_configd(struct configd *configd);
/* Returns the identity of this host (T24). */
uint64_t group_host_id(const struct configd *configd);
/* Returns true if the label gives its disk to this cluster, or for the private configd to this host. */
bool group_owns_label(const struct configd *configd, const struct disk_label *label);
/* Returns true if a shared group with another id has the name, be it imported on this node or not. */
bool group_name_is_shared(struct configd *configd, const char *name, const char *dgid);

/* 0; -VX_E_FULL. */
int group_add(struct configd *configd, const char *dgid, const char *name,
	      struct group **out_group);
/* At once, or when its events are done. Requests that wait must be answered before. */
void group_remove(struct group *group);

/* Takes config; what is in force changes for everything that asks from now on. */
void group_config_set(struct group *group, Vx__Config *config);
void group_disable(struct group *group, const char *reason);
/* Of the records in force; 0: there are none. */
uint64_t group_hash(const struct group *group);
bool group_is_shared(const struct group *group);
Vx__Activation group_activation(const struct group *group); /* of this node */
/* Returns true for a shared group that Pacemaker has a resource for (T45). */
bool group_is_managed(const Vx__Dg *dg);

/* Remembers on this node's disk what config is (T5, T12). done is never called from here. A file that cannot be
 * written is logged, and is no error. */
void group_remember(struct group *group, const Vx__Config *config,
		    void (*done)(void *ctx, int error), void *ctx);
/* An imported group belongs to the cluster, or for the private configd to this host. */
void group_config_own(struct configd *configd, Vx__Config *config);

/* ---- whose a disk is (group_disks.c) ---- */

enum group_claim {
	GROUP_HAS,   /* its configuration in force names the disk ... */
	GROUP_TAKES, /* ... or a transaction that was proposed needs it (T16) ... */
	GROUP_PLANS, /* ... or one that this master begins */
};

/* Another group than except; NULL: none. */
const struct group *group_with_disk(struct configd *configd, const char *diskid,
				    enum group_claim claim, const struct group *except);

/* Is there one that this node does not see? */
bool group_misses_disk(const struct group *group);

/* The group that misses a disk which was on this device: whatever its label says now, vxiod may still write there.
 * NULL: none. */
const struct group *group_misses_device(struct configd *configd, const struct disk *disk, const Vx__Dm **out_dm);

/* Returns the name of the group of which a device without a label was a disk, or NULL (D34). */
const char *group_of_lost_label(struct configd *configd, const struct disk *disk);
/* Has nobody else the disk, as far as this node knows (T16)? name: what it is called in group. label_read:
 * its label was read for this question; one that was read before says nothing. 0, or who has it. */
int group_may_take(const struct group *group, const char *diskid, const char *name, bool label_read,
		   char *out_reason);

/* The disks of this node as the plans and vxdisk list want them. Free with proto_free_list(). */
size_t request_disks(struct configd *configd, Vx__DiskInfo ***out_disk);

/* ---- what vxiod runs (group_load.c) ---- */

/* Where the disks of config are on this node. Free with proto_free_list(). */
size_t group_paths(struct configd *configd, const Vx__Config *config, Vx__DiskPath ***out_path);

/* Has vxiod run what is in force; what is suspended for the pending transaction may go on with it. done may be NULL. */
void group_load(struct group *group, void (*done)(void *ctx, int error, const char *reason), void *ctx);
void group_unload(struct group *group);
/* Returns true if the last scan has found disks that vxiod runs without, or that are somewhere else now. */
bool group_has_new_paths(const struct group *group);
/* The disks were looked at: vxiod is told of such disks. */
void group_find_disks(struct group *group);
/* What is suspended for the pending transaction goes on, if that was not said with a load. */
void group_resume_pending(struct group *group);
/* Is there a load, told up to that one (group_load_serial()), that vxiod has not answered? */
bool group_is_loading(const struct configd *configd, uint64_t serial);
uint64_t group_load_serial(const struct configd *configd); /* of the last load */
/* V37: this node reaches less of the volume than others. Its writes fail for a while, its plexes stay. */
void iod_fail_writes(struct configd *configd, const char *dgid, uint64_t vol_rid, bool is_blind);
/* A vxiod that did not take it tells of its trouble again. */
void event_on_told(void *ctx, int error, const char *reason, const Vx__Ipc *answer);

/* What vxiod runs of this node's groups, for a vxconfigd that was killed (in the run folder). */
void group_notes_save(struct configd *configd);
/* NULL: none, or those of an earlier membership. Free with vx__cfg_state__free_unpacked(). */
Vx__CfgState *group_notes_read(struct configd *configd);
bool group_notes_exist(const struct configd *configd);
/* Do the disks say that the group was deported or destroyed, while that vxconfigd was not there? */
bool group_note_is_over(struct configd *configd, const char *dgid);

/* ---- labels (group_labels.c) ---- */

struct group_labels {
	struct configd *configd;
	struct disk_relabel *relabel;
	const char *from_dgid; /* group_labels_own() may take a disk from this group (D50); NULL: from none */
	bool always; /* group_labels_own() leaves no label out */
	size_t count;
};

void group_labels_init(struct group_labels *labels, struct configd *configd);
/* What the label of a disk is to say. own: it is dm of config; left out if it says so already. */
void group_labels_own(struct group_labels *labels, const Vx__Config *config, const Vx__Dm *dm);
void group_labels_own_disk(struct group_labels *labels, const Vx__Config *config,
			   const char *diskid);
/* A deport with a new name, or for another host. "" keeps the name, or leaves no lock. */
void group_labels_pass(struct group_labels *labels, const Vx__Config *config, const Vx__Dm *dm,
		       const char *name, const char *host);
void group_labels_stamp(struct group_labels *labels, const char *dgid, const char *diskid,
			const struct disk_stamp *stamp);
/* DISK_RELEASE: deported; DISK_CLEAR: in no group any more. */
void group_labels_give_up(struct group_labels *labels, enum disk_relabel_kind kind,
			  const char *dgid, const char *diskid);
/* ... of all disks whose label named the group when it was read last. */
void group_labels_give_up_all(struct group_labels *labels, enum disk_relabel_kind kind,
			      const char *dgid);
/* Writes and empties the list; a disk that this node does not see is an error. False: it was empty,
 * done is not called. */
bool group_labels_write(struct group_labels *labels,
			void (*done)(void *ctx, int error, const char *reason), void *ctx);
unsigned int group_label_writes(const struct configd *configd); /* in flight */

const char *group_state_name(enum group_state state);

/* Returns true if no group has a transaction on this node. */
bool group_transactions_ended(const struct configd *configd);

#endif
