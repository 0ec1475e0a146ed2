// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Can this node do what is proposed? (T2) Names, the content that it is based on, disks that must
 * be reached, volumes that must not be open.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/errors.h"
#include "base/log.h"
#include "base/mutant.h"
#include "base/proto.h"
#include "vxconfigd/api/feature.h"
#include "vxconfigd/metadata/volume/detach_policy.h"
#include "vxconfigd/disk/disk_coverage.h"
#include "vxconfigd/metadata/record/record.h"
#include "vxconfigd/metadata/record/revision.h"
#include "vxconfigd/metadata/snapshot/instant.h"
#include "vxconfigd/metadata/snapshot/snapshot.h"
#include "vxconfigd/plan/plan_harm.h"
#include "vxconfigd/protocol/share.h"
#include "vxconfigd/group/shelf.h"
#include "vxconfigd/group/partition.h"
#include "vxconfigd/txn/txn_run.h"
#include "vxconfigd/disk/disk_history.h"
#include "vxconfigd/txn/txn_group_move.h"

struct txn_check {
	struct txn_job job;
	unsigned int waiting; /* questions that were not answered yet */
	bool freezes;	      /* the file systems of a snapshot are still to be frozen (V87) */
	bool writers;	      /* of the volumes that are open only those that may be written count */
	int error;
	char reason[VX_REASON_MAX];
};

static void txn_check_no(struct txn_check *check, int error, const char *format, ...)
	__attribute__((format(printf, 3, 4)));

static void txn_check_no(struct txn_check *check, int error, const char *format, ...)
{
	va_list args;

	if (check->error != 0) {
		return; /* the first reason is told */
	}
	check->error = error;
	va_start(args, format);
	vsnprintf(check->reason, sizeof(check->reason), format, args);
	va_end(args);
}

static void txn_check_freeze(struct txn_check *check);

/* T36: this is asked last, because the other checks may wait for disks. A move has begun with its first step. */
static void txn_check_withdrawal(struct txn_check *check)
{
	struct group *group = txn_job_group(&check->job);
	const Vx__GroupMoveStep *step = group != NULL ? group->pending.propose->step : NULL;

	if (step != NULL && step->action != VX__GROUP_MOVE_ACTION__DO_STOP) {
		return;
	}
	if (group != NULL && group->configd->ops->txn_is_withdrawn(group)) {
		txn_check_no(check, -VX_E_REFUSED, "the utility of a request has ended");
	}
}

static void txn_check_answered(struct txn_check *check)
{
	if (check->waiting == 1) {
		txn_check_withdrawal(check);
	}
	if (check->waiting == 1 && check->freezes && check->error == 0) {
		txn_check_freeze(check);
	}
	if (--check->waiting == 0) {
		txn_run_result(check->job.configd, check->job.dgid, TXN_EV_CHECKED, &check->job.ref,
			       check->error, check->reason);
		free(check);
	}
}

/* ---- disks ---- */

static const char *txn_check_disk_name(const struct txn_check *check, const char *diskid)
{
	struct group *group = txn_job_group(&check->job);
	const Vx__Config *config = group == NULL		  ? NULL
				   : group->pending.after != NULL ? group->pending.after
								  : group->config;

	return config != NULL ? config_disk_name(config, diskid) : diskid;
}

static void txn_check_disk_free(struct txn_check *check, const struct group *group,
				const char *diskid, bool label_read)
{
	char reason[VX_REASON_MAX];
	int rc = group_may_take(group, diskid, txn_check_disk_name(check, diskid), label_read, reason);

	if (rc != 0) {
		txn_check_no(check, rc, "%s", reason);
	}
}

/* Another transaction came before this one in the stream, and takes the disk: so on every node. */
static void txn_check_claims(struct txn_check *check, const struct group *group)
{
	const Vx__Propose *propose = group->pending.propose;

	for (size_t i = 0; i < propose->n_need_disk; i++) {
		const char *diskid = propose->need_disk[i];
		const struct group *other =
			group_with_disk(check->job.configd, diskid, GROUP_TAKES, group);

		if (other != NULL) {
			txn_check_no(check, -VX_E_BUSY, "disk %s (%s) is taken by disk group %s",
				     txn_check_disk_name(check, diskid), diskid, other->name);
		}
	}
}

static void txn_check_on_coverage(void *ctx, const char *refusal)
{
	struct txn_check *check = ctx;

	if (refusal != NULL) {
		txn_check_no(check, -VX_E_NOFENCE, "fencing would not protect the disk: %s", refusal);
	}
	txn_check_answered(check);
}

/* R26: a shared group takes no disk to which a fenced node could still write. */
static void txn_check_coverage(struct txn_check *check, const struct group *group)
{
	const Vx__Propose *propose = group->pending.propose;
	const char *taken[VX_DISKS_MAX];
	size_t count = 0;

	for (size_t i = 0; i < propose->n_need_disk && count < VX_DISKS_MAX; i++) {
		if (group->config == NULL || config_dm_disk(group->config, propose->need_disk[i]) == NULL) {
			taken[count++] = propose->need_disk[i];
		}
	}
	if (count > 0 && group->pending.after != NULL && group->pending.after->dg->shared &&
	    disk_coverage_ask(check->job.configd->loop, taken, count, txn_check_on_coverage, check)) {
		check->waiting++;
	}
}

/* D33: a node whose kernel still has the old size of a LUN could not use the new space. */
static void txn_check_disk_size(struct txn_check *check, const struct group *group, const char *diskid)
{
	const Vx__Dm *dm = group->pending.after != NULL ? config_dm_disk(group->pending.after, diskid) : NULL;
	const struct disk *disk = disk_by_id(group->configd->disks, diskid);

	if (dm != NULL && disk != NULL && disk->len < dm->pub_offset + dm->pub_len) {
		txn_check_no(check, -VX_E_NOSPACE,
			     "disk %s needs %llu sectors, and device %s has %llu there; if the LUN has grown, "
			     "let that node's kernel read its size again (vxdisk(8))",
			     dm->name, (unsigned long long)(dm->pub_offset + dm->pub_len), disk->device,
			     (unsigned long long)disk->len);
	}
}

static void txn_check_on_probe(void *ctx, int error, const char *diskid, const char *reason)
{
	struct txn_check *check = ctx;
	const struct group *group = txn_job_group(&check->job);

	for (size_t i = 0; group != NULL && i < group->pending.propose->n_need_disk; i++) {
		txn_check_disk_free(check, group, group->pending.propose->need_disk[i], error == 0);
		if (error == 0) {
			txn_check_disk_size(check, group, group->pending.propose->need_disk[i]);
		}
	}
	const Vx__Config *after = group != NULL ? group->pending.after : NULL;
	const Vx__Dm *dm = after != NULL && diskid != NULL ? config_dm_disk(after, diskid) : NULL;

	if (error != 0 && dm != NULL && after->dg->fss && dm->host[0] == '\0') {
		txn_check_no(check, -VX_E_NODISK,
			     "does not see disk %s (%s): %s; if only one node has it, run vxdisk export there", dm->name,
			     diskid, reason);
	} else if (error != 0 && dm != NULL && dm->host[0] != '\0' && partition_excludes(group->configd, group->configd->cluster.self)) {
		txn_check_no(check, -VX_E_NODISK,
			     "does not see disk %s, because no data link leads to node %s; repair the link, or put node %s into standby",
			     dm->name, dm->host, group->configd->cluster.node);
	} else if (error != 0) {
		txn_check_no(check, -VX_E_NODISK, "does not see disk %s (%s): %s",
			     txn_check_disk_name(check, diskid != NULL ? diskid : ""),
			     diskid != NULL ? diskid : "", reason);
	}
	if (check->error == 0 && group != NULL) {
		txn_check_coverage(check, group);
	}
	txn_check_answered(check);
}

static void txn_check_disks(struct txn_check *check, const char *const *diskid, size_t count)
{
	if (count > 0) {
		check->waiting++;
		disk_probe(check->job.configd->disks, diskid, count, txn_check_on_probe, check);
	}
}

/* A node that cannot read the changed log of a volume counts all of it as dirty (V10), which only a cache can afford. */
static bool change_extends_volume(const Vx__Config *before, const Vx__Config *after)
{
	for_each_subdisk (sd, after) {
		const Vx__Sd *old = record_find(before, RECORD_SD, sd->rid);
		const Vx__Vol *vol = old == NULL || old->len != sd->len ? subdisk_volume(after, sd) : NULL;

		if (vol != NULL && vol->store == NULL && config_vol_rid(before, vol->rid) != NULL) {
			return true;
		}
	}
	return false;
}

/* T35: the I/O of a node that is cut off waits until it reaches the disks that the others go on with. */
static void txn_check_needed_disks(struct txn_check *check, const struct group *group)
{
	const Vx__Propose *propose = group->pending.propose;
	const char **diskid = record_alloc(propose->n_need_disk + 1, sizeof(*diskid));
	const bool may_skip = partition_excludes(group->configd, group->configd->cluster.self) && !LIFE_MUTANT(T35_VOTE) &&
			      !change_extends_volume(group->config, group->pending.after);
	size_t count = 0;

	for (size_t i = 0; i < propose->n_need_disk; i++) {
		if (!may_skip || !partition_hides_disk(group, propose->need_disk[i])) {
			diskid[count++] = propose->need_disk[i];
		}
	}
	txn_check_disks(check, diskid, count);
	free((void *)diskid);
}

/* T18: a plex that one node cannot write stays while another one reaches all of it. */
static void txn_check_on_lost(void *ctx, int error, const char *diskid, const char *reason)
{
	struct txn_check *check = ctx;

	(void)diskid;
	(void)reason;
	if (error == 0) {
		txn_check_no(check, -VX_E_LOCAL, "reaches all disks of the plex");
	}
	txn_check_answered(check);
}

static void txn_check_lost(struct txn_check *check, const struct group *group)
{
	const Vx__Propose *propose = group->pending.propose;
	struct configd *configd = check->job.configd;
	const char *diskid[VX_DISKS_MAX];

	if (propose->lost_plex != 0 && propose->nodeid != configd->cluster.self &&
	    !detach_policy_failed_here(&configd->lost, propose->lost_plex, clock_ms())) {
		check->waiting++;
		disk_probe(configd->disks, diskid,
			   detach_policy_voting_disks(group->config, propose->lost_plex, diskid),
			   txn_check_on_lost, check);
	}
}

/* ---- open volumes ---- */

/* Is the volume harmed (V250), stopped or renamed (V88) once the transaction is in force? */
static bool txn_check_is_lost(const struct group *group, const Vx__Vol *before)
{
	const Vx__Vol *after;

	if (before == NULL) {
		return false;
	}
	if (group->pending.after == NULL) {
		return true; /* deport, activation off */
	}
	after = config_vol_rid(group->pending.after, before->rid);
	if (volume_harm(before, after) != HARM_NONE) {
		return volume_harm(before, after) != HARM_CUT || !LIFE_MUTANT(V250_USER);
	}
	return after->kstate < before->kstate || strcmp(after->name, before->name) != 0;
}

/* The same, or does it become exclusive? */
static bool txn_check_is_cut(const struct group *group, const Vx__Vol *before)
{
	return txn_check_is_lost(group, before) ||
	       (before != NULL && !before->exclusive && config_vol_rid(group->pending.after, before->rid)->exclusive);
}

/* A master of release 0.6.0 does not count the users. There only the node that has asked may be one. */
static bool txn_check_may_be_user(const struct group *group)
{
	const Vx__Author *author = group->pending.propose->author;

	return protocol_has(group->configd->cluster.view->protocol, FEATURE_SOLE_USER) ||
	       (author != NULL && strcmp(author->node, group->configd->cluster.node) == 0);
}

/* V236: returns true if this node may keep that use of a volume, provided that no other node has one. */
static bool txn_check_keeps(struct group *group, const Vx__OpenBy *open, const char *pid)
{
	struct group_pending *pending = &group->pending;
	const Vx__Vol *vol = group->config != NULL ? config_vol(group->config, open->volume) : NULL;
	char refusal[VX_REASON_MAX];

	if (vol == NULL || txn_check_is_lost(group, vol) || strcmp(open->how, "overdue") == 0 ||
	    !txn_check_may_be_user(group)) {
		return false;
	}
	if (pending->kept_count == 0) {
		snprintf(refusal, sizeof(refusal),
			 "volume %s is open: %s%s; another node uses it too, or another volume of this command: name one volume at a "
			 "time, and end its use on all nodes but one",
			 open->volume, open->command, pid);
		pending->kept_refusal = proto_string(refusal);
	}
	for (size_t i = 0; i < pending->kept_count; i++) {
		if (pending->kept_rid[i] == vol->rid) {
			return true;
		}
	}
	PROTO_ADD(pending->kept_rid, pending->kept_count, vol->rid);
	return true;
}

/* Would who has it open lose what he uses? */
static bool txn_check_is_in_use(const struct group *group, const Vx__OpenBy *open)
{
	const Vx__Vol *vol = group->config != NULL ? config_vol(group->config, open->volume) : NULL;
	const bool deactivates = group->pending.propose != NULL &&
				 group->pending.propose->kind == VX__TXN_KIND__TXN_ACTIVATE;
	const bool destroys = group->pending.propose != NULL && group->pending.propose->destroy;

	if (deactivates && strcmp(open->how, "hold") == 0) {
		return false; /* The node's own deactivation ends its holds. */
	}
	/*
	 * V54: the volume stays loaded, so the node still guards the detached plex. A write that may
	 * land on a plex in use has not completed, so its application still has the volume open.
	 */
	if (deactivates && strcmp(open->how, "overdue") == 0) {
		return false;
	}
	if (open->yields && group->pending.after == NULL && !destroys && !LIFE_MUTANT(V204_YIELD)) {
		return false; /* V204 */
	}
	return group->config == NULL || txn_check_is_cut(group, vol);
}

static void txn_check_on_opens(void *ctx, int error, const char *reason, const Vx__Ipc *answer)
{
	struct txn_check *check = ctx;
	struct group *group = txn_job_group(&check->job);
	char pid[32];

	if (error != 0) {
		txn_check_no(check, error, "cannot tell which volumes are open: %s", reason);
	}
	for (size_t i = 0;
	     error == 0 && group != NULL && answer->body_case == VX__IPC__BODY_IOD_REPORT &&
	     i < answer->iod_report->n_open;
	     i++) {
		const Vx__OpenBy *open = answer->iod_report->open[i];

		snprintf(pid, sizeof(pid), " (pid %u)", open->pid);
		if (strcmp(open->group, group->name) == 0 && (open->write || !check->writers) &&
		    txn_check_is_in_use(group, open) && !txn_check_keeps(group, open, open->pid != 0 ? pid : "")) {
			txn_check_no(check, -VX_E_OPEN, "volume %s is open%s: %s%s; end that use first", open->volume,
				     check->writers ? " for writing" : "", open->command,
				     open->pid != 0 ? pid : "");
		}
	}
	txn_check_answered(check);
}

static void txn_check_opens(struct txn_check *check, struct group *group)
{
	Vx__IodQuery query = VX__IOD_QUERY__INIT;
	Vx__Ipc msg = VX__IPC__INIT;

	query.opens = true;
	query.dgid = group->dgid;
	for (size_t i = 0; group->config != NULL && i < group->config->n_vol; i++) {
		const Vx__Vol *vol = group->config->vol[i];

		if (txn_check_is_cut(group, vol)) {
			PROTO_ADD(query.losing_rid, query.n_losing_rid, vol->rid);
		}
	}
	msg.body_case = VX__IPC__BODY_IOD_QUERY;
	msg.iod_query = &query;
	check->waiting++;
	iod_call(group->configd->iod, &msg, txn_check_on_opens, check);
	free(query.losing_rid);
}

/* ---- this node's memory (T5): a group for which it has no place is refused before it begins ---- */

static void txn_check_on_reserved(void *ctx, int error)
{
	struct txn_check *check = ctx;
	char reason[VX_REASON_MAX];

	if (error != 0 && !memory_is_unwritable(error)) {
		memory_explain(check->job.configd->memory, error, reason);
		txn_check_no(check, error, "%s", reason);
	}
	txn_check_answered(check);
}

static void txn_check_memory(struct txn_check *check)
{
	if (memory_is_ready(check->job.configd->memory, check->job.dgid)) {
		return;
	}
	check->waiting++;
	memory_reserve(check->job.configd->memory, check->job.dgid, txn_check_on_reserved, check);
}

/* ---- devices ---- */

static bool txn_check_runs(const Vx__Config *config, uint64_t vol_rid)
{
	const Vx__Vol *vol = config != NULL ? config_vol_rid(config, vol_rid) : NULL;

	return vol != NULL && vol->kstate == VX__KSTATE__KS_ENABLED;
}

static void txn_check_on_devices(void *ctx, int error, const char *reason, const Vx__Ipc *answer)
{
	struct txn_check *check = ctx;

	(void)answer;
	if (error != 0) {
		txn_check_no(check, error, "%s", reason[0] != '\0' ? reason : vx_strerror(error));
	}
	txn_check_answered(check);
}

/* Volumes that come into use here: can their devices appear? before: what is in use here now. */
static void txn_check_devices(struct txn_check *check, struct group *group,
			      const Vx__Config *before, const Vx__Config *after)
{
	Vx__IodDevices devices = VX__IOD_DEVICES__INIT;
	Vx__Ipc msg = VX__IPC__INIT;

	devices.group = after->dg->name;
	for (size_t i = 0; i < after->n_vol; i++) {
		const Vx__Vol *vol = after->vol[i];

		if (before != NULL && revision_shares_volume(before, after, i)) {
			continue;
		}
		if (!txn_check_runs(after, vol->rid) || vol->upper_rid != 0) {
			continue;
		}
		if (!txn_check_runs(before, vol->rid)) {
			PROTO_ADD(devices.volume, devices.n_volume, vol->name);
		}
	}
	if (devices.n_volume > 0) {
		msg.body_case = VX__IPC__BODY_IOD_DEVICES;
		msg.iod_devices = &devices;
		check->waiting++;
		iod_call(group->configd->iod, &msg, txn_check_on_devices, check);
	}
	free(devices.volume);
}

/* V87: this comes last, so that a snapshot that this node refuses freezes nothing here. */
static void txn_check_freeze(struct txn_check *check)
{
	struct group *group = txn_job_group(&check->job);
	Vx__IodSuspend freeze = VX__IOD_SUSPEND__INIT;
	Vx__Ipc msg = VX__IPC__INIT;

	check->freezes = false;
	for (size_t i = 0; group != NULL && i < group->pending.propose->n_quiesce; i++) {
		uint64_t rid = group->pending.propose->quiesce[i];

		if (snapshot_is_taken(group->config, group->pending.after, rid) ||
		    link_is_made_from(group->config, group->pending.after, rid)) {
			PROTO_ADD(freeze.split_rid, freeze.n_split_rid, rid);
		}
	}
	if (freeze.n_split_rid > 0) {
		freeze.txid = group->pending.propose->txid;
		freeze.dgid = group->dgid;
		msg.body_case = VX__IPC__BODY_IOD_SUSPEND;
		msg.iod_suspend = &freeze;
		group->pending.suspended = true; /* so that the end of the transaction thaws them */
		check->waiting++;
		iod_call(group->configd->iod, &msg, txn_check_on_devices, check);
	}
	free(freeze.split_rid);
}

/* ---- the kinds ---- */

static bool txn_check_base(struct txn_check *check, struct group *group)
{
	const Vx__Propose *propose = group->pending.propose;

	if (group->state == GROUP_DISABLED) {
		txn_check_no(check, -VX_E_INVAL, "the disk group is disabled there: %s",
			     group->reason);
		return false;
	}
	if (group->config == NULL || group->config->epoch != propose->base_epoch ||
	    group->config->seq != propose->base_seq) {
		txn_check_no(check, -VX_E_STALE, "runs another configuration of the disk group");
		return false;
	}
	return true;
}

/* What is given up by force must have nothing to lose anywhere. */
static bool txn_check_disabled(struct txn_check *check, const struct group *group)
{
	if (group->state != GROUP_DISABLED) {
		txn_check_no(check, -VX_E_INVAL, "the disk group is not disabled there");
	}
	return check->error == 0;
}

static void txn_check_change(struct txn_check *check, struct group *group)
{
	const Vx__Propose *propose = group->pending.propose;
	Vx__Config *after;
	bool cut = false;
	int rc;

	if (!txn_check_base(check, group)) {
		return;
	}
	if (propose->delta == NULL) {
		txn_check_no(check, -VX_E_PROTO, "the proposal holds no change");
		return;
	}
	after = revision_create(group->config);
	rc = revision_replay(after, group->config, propose->delta, check->reason);
	if (rc == 0) {
		rc = group->config_checked ?
			     revision_check(after, group->config, &group->owners, check->reason) :
			     config_check(after, check->reason);
	}
	if (rc != 0) {
		check->error = rc;
		revision_free(after, group->config);
		return;
	}
	after->seq = propose->base_seq + 1;
	share_outcomes_add(after, propose, true);
	group->pending.after = after;
	check->freezes = !propose->dry_run;
	txn_check_memory(check);
	txn_check_needed_disks(check, group);
	txn_check_lost(check, group);
	for (size_t i = 0; i < group->config->n_vol; i++) {
		if (revision_shares_volume(group->config, after, i)) {
			continue;
		}
		cut = cut || txn_check_is_cut(group, group->config->vol[i]);
	}
	if (cut) {
		txn_check_opens(check, group);
	}
	if (group_activation(group) != VX__ACTIVATION__ACT_OFF) {
		txn_check_devices(check, group, group->config, after);
	}
}

/* A name is taken by any other group of this node, be it private, shared or just being made. */
static void txn_check_name(struct txn_check *check, struct group *group)
{
	struct group *other;

	GROUP_FOREACH_ON_NODE(other, group->configd)
	{
		if (other != group && !other->gone && strcmp(other->name, group->name) == 0) {
			txn_check_no(check, -VX_E_EXISTS, "a %sdisk group of that name exists there",
				     other->configd == group->configd ? "" : group_is_shared(other) ? "shared " : "private ");
		}
	}
	if (!group_is_shared(group) && group_name_is_shared(group->configd, group->name, group->dgid)) {
		txn_check_no(check, -VX_E_EXISTS, "the disks of a shared disk group have that name");
	}
}

static void txn_check_import_config(struct txn_check *check, struct group *group)
{
	const Vx__Propose *propose = group->pending.propose;
	const Vx__Config *after = group->pending.after;

	if (config_check(after, check->reason) != 0) {
		check->error = -VX_E_INVAL;
	}
	txn_check_disks(check, (const char *const *)propose->need_disk, propose->n_need_disk);
	if (check->error == 0 && after->dg->activation != VX__ACTIVATION__ACT_OFF && !propose->is_managed) {
		txn_check_devices(check, group, NULL, after);
	}
}

/* A configuration that is too large for a message is read from the disks. */
static void txn_check_on_read(void *ctx, struct copies_found *found)
{
	struct txn_check *check = ctx;
	struct group *group = txn_job_group(&check->job);

	if (group != NULL && (found->error != 0 || found->config == NULL)) {
		txn_check_no(check, found->error != 0 ? found->error : -VX_E_NODISK,
			     "cannot read the configuration: %s", found->reason);
	} else if (group != NULL) {
		const Vx__Propose *propose = group->pending.propose;

		group->pending.after = found->config;
		found->config = NULL;
		if (propose->delta != NULL && /* what hangs on disks that are not there */
		    config_apply(group->pending.after, propose->delta, check->reason) != 0) {
			check->error = -VX_E_STALE;
		}
		group_config_own(group->configd, group->pending.after);
		group->pending.after->dg->temporary = propose->temporary;
		group->pending.after->dg->locked_s = propose->locked_s;
		group->pending.after->epoch = cview_epoch(&group->configd->cluster);
		group->pending.after->seq = propose->base_seq + 1;
		if (config_hash(group->pending.after) != propose->hash) {
			txn_check_no(check, -VX_E_STALE,
				     "reads another configuration from the disks");
		}
		txn_check_import_config(check, group);
	}
	txn_check_answered(check);
}

/* D40: the administrator gives the other side up, however new it is. */
static bool txn_import_is_chosen(const Vx__Propose *propose)
{
	const Vx__History *history = propose->history;
	const Vx__Fork *fork = history_id(history) != 0 ? history->fork[history->n_fork - 1] : NULL;

	return fork != NULL && fork->is_chosen && fork->base_epoch == propose->base_epoch &&
	       fork->base_seq == propose->base_seq;
}

static void txn_check_import(struct txn_check *check, struct group *group)
{
	const Vx__Propose *propose = group->pending.propose;
	struct memory_group known;

	txn_check_name(check, group);
	if (group->state != GROUP_NEW) {
		txn_check_no(check, -VX_E_EXISTS, "the disk group is imported there");
	} else if (propose->history != NULL) {
		disk_history_pin(group->configd->disks, group->dgid, propose->history);
	}
	if (memory_get(group->configd->memory, group->dgid, &known) && !txn_import_is_chosen(propose) &&
	    (known.epoch > propose->base_epoch ||
	     (known.epoch == propose->base_epoch && known.seq > propose->base_seq))) {
		txn_check_no(check, -VX_E_STALE, /* T12 */
			     "remembers a newer configuration (%#llx.%llu) than the disks hold "
			     "(%#llx.%llu)",
			     (unsigned long long)known.epoch, (unsigned long long)known.seq,
			     (unsigned long long)propose->base_epoch,
			     (unsigned long long)propose->base_seq);
	}
	if (propose->by_name && memory_rival(group->configd->memory, group->name, group->dgid, &known)) {
		txn_check_no(check, -VX_E_EXISTS, /* D30 */
			     "it last used another disk group of that name (%s); to import this one, give its "
			     "id (vxdg -s import %s)", known.dgid, group->dgid);
	}
	if (check->error != 0) {
		return;
	}
	txn_check_memory(check);
	if (propose->config != NULL) {
		group->pending.after = proto_clone(propose->config);
		txn_check_import_config(check, group);
		return;
	}

	struct copies *copies = shelf_open(group->configd->shelf, group->dgid, NULL);

	if (copies == NULL) {
		txn_check_no(check, -VX_E_NODISK, "sees no disk of the disk group");
		return;
	}
	check->waiting++;
	copies_force(copies, propose->forced);
	copies_read(copies, UINT64_MAX, txn_check_on_read, check);
}

static void txn_check_activate(struct txn_check *check, struct group *group)
{
	const Vx__Propose *propose = group->pending.propose;
	struct configd *configd = group->configd;
	uint32_t other;
	int rc = activation_check(&group->activation, propose->nodeid, propose->activation, &other);

	if (group->state == GROUP_DISABLED) {
		txn_check_no(check, -VX_E_INVAL, "the disk group is disabled there: %s",
			     group->reason);
	} else if (rc == -VX_E_VERSION) {
		txn_check_no(check, rc, "does not know this activation mode");
	} else if (rc != 0) {
		txn_check_no(check, -VX_E_BUSY, "activation %s conflicts with %s on node %s",
			     activation_name(propose->activation),
			     activation_name(activation_get(&group->activation, other)),
			     cview_name(&configd->cluster, other));
	} else if (propose->nodeid == configd->cluster.self &&
		   !activation_writes(propose->activation) &&
		   group_activation(group) != VX__ACTIVATION__ACT_OFF) {
		check->writers = propose->activation != VX__ACTIVATION__ACT_OFF;
		txn_check_opens(check, group);
	} else if (propose->nodeid == configd->cluster.self &&
		   group_activation(group) == VX__ACTIVATION__ACT_OFF && group->config != NULL) {
		txn_check_devices(check, group, NULL, group->config);
	}
}

/* T25: vxiod replies in order, so the vote also waits until it has carried out the step before. */
static void txn_check_step(struct txn_check *check, struct group *group)
{
	Vx__IodQuery query = VX__IOD_QUERY__INIT;
	Vx__Ipc msg = VX__IPC__INIT;

	check->error = txn_group_move_expand(group, check->reason);
	msg.body_case = VX__IPC__BODY_IOD_QUERY;
	msg.iod_query = &query;
	check->waiting++;
	iod_call(group->configd->iod, &msg, txn_check_on_devices, check);
}

void txn_check(struct group *group, const struct txn_ref *ref)
{
	struct txn_check *check = proto_grow(NULL, 0, sizeof(*check));

	memset(check, 0, sizeof(*check));
	txn_job_init(&check->job, group, ref);
	check->waiting = 1;
	txn_check_claims(check, group);
	if (!group->configd->enabled) {
		txn_check_no(check, -VX_E_INVAL, "vxconfigd is disabled there (vxdctl enable)");
	}
	if (check->error == 0 && group->pending.propose->step != NULL) {
		txn_check_step(check, group);
	}
	switch (check->error == 0 ? group->pending.propose->kind : VX__TXN_KIND__TXN_CHANGE) {
	case VX__TXN_KIND__TXN_CHANGE:
		if (check->error == 0) {
			txn_check_change(check, group);
		}
		break;
	case VX__TXN_KIND__TXN_IMPORT:
		txn_check_import(check, group);
		break;
	case VX__TXN_KIND__TXN_DEPORT:
		if (group->pending.propose->forced ? txn_check_disabled(check, group)
						   : txn_check_base(check, group)) {
			txn_check_opens(check, group);
		}
		break;
	case VX__TXN_KIND__TXN_ACTIVATE:
		txn_check_activate(check, group);
		break;
	case _VX__TXN_KIND_IS_INT_SIZE:
		txn_check_no(check, -VX_E_VERSION, "does not know this kind of transaction");
		break;
	}
	txn_check_answered(check);
}
