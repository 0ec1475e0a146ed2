// SPDX-License-Identifier: GPL-2.0-or-later
/* The other operations on groups: IodUnload, IodDeputy, IodFormatLog. */
#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "base/errors.h"
#include "base/log.h"
#include "base/mutant.h"
#include "base/bits.h"
#include "volio/control/context.h"
#include "volio/link/cluster.h"
#include "volio/link/control.h"
#include "volio/drl/drl_disk.h"
#include "volio/maps/map_shared.h"
#include "volio/resync/fold.h"
#include "volio/control/load.h"
#include "volio/drl/reshape.h"
#include "volio/resync/sync.h"
#include "volio/volume/volume.h"

/* ---- unload ---- */

struct unload {
	struct op op;
	struct gather part;
};

static bool unload_is_of_group(void *ctx, const struct volume *volume)
{
	return volume->group == ctx;
}

static void unload_done(struct gather *gather)
{
	struct unload *unload = gather->ctx;
	struct iod *iod = unload->op.iod;
	struct iod_group *group = iod_group(iod, unload->op.dgid);

	if (group != NULL && LIST_EMPTY(&group->volumes)) {
		suspensions_lift(iod, group->dgid, true);
		notes_clear_group(iod, group->dgid);
		log_notice("dg=%s: unloaded", group->name);
		LIST_REMOVE(group, link);
		free(group);
	}
	op_end(&unload->op, 0, NULL);
}

void ops_drop_empty_groups(struct iod *iod)
{
	struct iod_group *group, *next;

	for (group = LIST_FIRST(&iod->groups); group != NULL; group = next) {
		next = LIST_NEXT(group, link);
		if (group->shared && LIST_EMPTY(&group->volumes)) {
			suspensions_lift(iod, group->dgid, true);
			notes_clear_group(iod, group->dgid);
			LIST_REMOVE(group, link);
			free(group);
		}
	}
}

static void unload_start(struct op *op)
{
	struct unload *unload = (struct unload *)op;
	struct iod_group *group = iod_group(op->iod, op->dgid);
	struct volume *volume, *next;
	char reason[VX_REASON_MAX];

	if (group == NULL) {
		op_end(op, 0, NULL); /* it is not there: what was asked for */
		return;
	}
	if (!op->msg->iod_unload->force &&
	    opens_text(&op->iod->opens, unload_is_of_group, group, "; ", reason, sizeof(reason)) > 0) {
		op_end(op, -VX_E_OPEN, reason);
		return;
	}
	gather_begin(&unload->part, unload_done, unload);
	for (volume = LIST_FIRST(&group->volumes); volume != NULL; volume = next) {
		next = LIST_NEXT(volume, link);
		if (!volume_is_leaving(volume)) { /* T28: a save that has failed is not tried again. */
			volume_remove(volume, !volume->is_saved, -ENODEV, &unload->part);
		}
	}
	gather_end(&unload->part, 0, NULL);
}

void unload_submit(struct iod *iod, uint64_t asker, const Vx__Ipc *msg)
{
	const char *dgid = msg->iod_unload->dgid;
	const struct iod_group *group = iod_group(iod, dgid);

	op_submit(iod, asker, msg, sizeof(struct unload), dgid, group != NULL && group->shared,
		  unload_start);
}

/* ---- deputy: after a load that is still under way ---- */

static void deputy_start(struct op *op)
{
	struct iod_group *group = iod_group(op->iod, op->dgid);

	if (group != NULL) {
		group->deputy_epoch = op->msg->iod_deputy->epoch;
		group->deputy = op->msg->iod_deputy->nodeid;
	}
	op_end(op, 0, NULL);
}

void deputy_submit(struct iod *iod, uint64_t asker, const Vx__Ipc *msg)
{
	op_submit(iod, asker, msg, sizeof(struct op), msg->iod_deputy->dgid, true, deputy_start);
}

/* ---- format a log ---- */

struct format {
	struct load load; /* for its disks */
	struct worker_job job;
	struct volconf *conf;
	struct volconf fresh, in_use; /* of conf: its logs that are written, and the others */
	struct drl_disk log, live;
	struct volconf *old; /* not NULL: the log of another length becomes this one's */
	struct volconf *bare; /* not NULL: the volume in use has plexes that no log looks after */
	struct volconf *merged; /* not NULL: the log gains the FastResync map of this volume (V85) */
	uint64_t *recover;
	uint32_t folded; /* regions that need recovery after a fold */
	struct map_merge merge;
	uint64_t unchanged_since; /* not 0: the maps are only read (T34) */
	bool dirty, fold;
	int error;
};

static void format_end(struct format *format, int error, const char *reason)
{
	volconf_free(&format->load.op.iod->disks, format->conf);
	volconf_free(&format->load.op.iod->disks, format->old);
	volconf_free(&format->load.op.iod->disks, format->bare);
	volconf_free(&format->load.op.iod->disks, format->merged);
	free(format->recover);
	load_close_disks(&format->load);
	op_end(&format->load.op, error, reason);
}

/* V117: the entries are copied after the coarse bits, because a node that is leaving may still save. */
static int format_maps(struct format *format)
{
	const struct volconf *conf = format->conf;
	struct drl_disk before = { .conf = format->old };
	struct drl_disk *from = format->old != NULL ? &before : &format->live;

	if (conf->maps.id == 0 || format->merged != NULL) {
		return 0;
	}
	return map_disk_format(&format->log, !format->log.begins_maps && from->conf->logs > 0 ? from : NULL);
}

static void format_run(struct worker_job *job)
{
	struct format *format = (struct format *)((char *)job - offsetof(struct format, job));

	if (format->unchanged_since != 0) {
		format->error = map_disk_has_changes(&format->log, format->unchanged_since) ? -VX_E_STALE : 0;
		return;
	}
	if (format->fold) {
		/* V14: with a second log plex, an old block could have a higher sequence number than the new one. */
		format->log.rewrites_unreadable = format->conf->logs == 1 && format->conf->chunks == NULL && !LIFE_MUTANT(V14_SECTOR);
		format->error = drl_disk_fold(&format->log, FOLD_ALL_SLOTS, &format->folded);
		return;
	}
	if (format->bare != NULL && !MUTANT(V32_FLUSH) && drl_disk_settle(format->bare) != 0) {
		format->error = -VX_E_DISKIO;
	} else if (format->merged != NULL) {
		format->error = map_merge(&format->log, &format->merge, &format->folded);
	} else if (format->old != NULL && !reshape_is_needed(format->old, format->conf)) {
		format->error = drl_disk_convert(&format->log, format->old);
	} else if (format->old != NULL) {
		format->error = drl_disk_reshape(&format->log, format->old);
	} else {
		format->error = drl_disk_format(&format->log,
						format->in_use.logs > 0 && !MUTANT(V32_LIVE) ?
							&format->live :
							NULL,
						format->recover);
	}
	if (format->error == 0 && (format->log.failed != 0 || format_maps(format) != 0)) {
		format->error = -VX_E_DISKIO; /* a new log must be whole on every log plex */
	}
}

/* No I/O reveals a broken log of a volume with one plex. It is detached here, or it would block each attach. */
static void format_report_errors(const struct format *format, struct volume *volume)
{
	for (uint32_t i = 0; volume->conf->logs == 0 && i < format->fresh.logs; i++) {
		if ((format->log.failed >> i & 1) != 0) {
			control_plex_error(volume, format->fresh.log[i].rid, 0, VX_BLOCK, true, -EIO);
		}
	}
}

static void format_done(struct worker_job *job)
{
	struct format *format = (struct format *)((char *)job - offsetof(struct format, job));
	struct volume *volume = iod_volume(format->load.op.iod, format->load.op.dgid, format->conf->rid);
	bool starts = format->fold || (volume != NULL && !volume->conf->enabled && format->conf->enabled);

	iod_job_end(format->load.op.iod, format->load.op.shared);
	format->error = job->error != 0 ? job->error : format->error;
	if (format->unchanged_since != 0) {
		format_end(format, format->error, format->error != 0 ? "the mirror has missed writes" : NULL);
		return;
	}
	if (format->error == 0 && format->fold) {
		drl_disk_tell_damage(&format->log);
		log_notice("dg=%s vol=%s: %u of %u regions need recovery", format->conf->group,
			   format->conf->name, format->folded, format->conf->regions);
	} else if (format->error == 0 && format->merged != NULL) {
		log_notice("dg=%s vol=%s: %u of %u regions were written in snapshot %s",
			   format->conf->group, format->conf->name, format->folded,
			   format->conf->regions, format->merged->name);
	} else if (format->error == 0) {
		drl_disk_tell_damage(&format->live); /* The new log plexes have inherited that. */
		log_notice("dg=%s vol=%s: new dirty region log, %u regions%s", format->conf->group,
			   format->conf->name, format->conf->regions,
			   format->dirty ? ", all to be synchronised" : "");
	}
	if (volume != NULL && !starts) {
		format_report_errors(format, volume);
	}
	format_end(format, format->error,
		   format->error == 0 ? NULL :
		   format->error == -VX_E_BUSY ? "the volume cannot grow that far until its resynchronization has ended (vxtask list)" :
		   starts	      ? "cannot write the dirty region log (after vxassist remove log the volume starts)" :
					"cannot write the dirty region log");
}

static struct iodisk *format_find_disk(void *ctx, const char *diskid)
{
	return load_disk(ctx, diskid);
}

/* Log plexes that the loaded volume uses hold live maps: they are read, not written. They go to the
 * end. */
static void format_part(struct format *format, const struct volume *volume)
{
	struct volconf *conf = format->conf;
	uint32_t fresh = 0;

	for (uint32_t i = 0; i < conf->logs; i++) {
		struct volconf_plex log = conf->log[i];
		bool live = false;

		for (uint32_t j = 0; volume != NULL && j < volume->conf->logs; j++) {
			live = live || volume->conf->log[j].rid == log.rid;
		}
		if (!live) {
			conf->log[i] = conf->log[fresh];
			conf->log[fresh++] = log;
		}
	}
	format->fresh = format->in_use = *conf;
	format->fresh.logs = fresh;
	format->in_use.log = conf->log + fresh;
	format->in_use.logs = conf->logs - fresh;
	format->log.conf = &format->fresh;
	format->live.conf = &format->in_use;
}

/* What is to be recovered of a volume that has had no log is in memory only: it gets into the log. */
static void format_recover(struct format *format, const struct volume *volume, uint64_t dirty_bytes)
{
	uint32_t regions = format->conf->regions;
	bool known = volume != NULL && volume->maps_ready && volume->map != NULL &&
		     volume->conf->regions == regions;
	bool equal = volume != NULL && volume->conf->regions == 0; /* one plex */
	bool grows = volume != NULL && volume->maps_ready && volume->map != NULL && volume->conf->regions > 0 &&
		     volume->conf->logs == 0 && volume->conf->length < format->conf->length;

	format->recover = bits_new(regions);
	if (grows && !format->dirty) { /* V245 */
		reshape_map(volume->conf, volume->map, format->conf, format->recover);
	} else if (format->dirty || (volume != NULL && !known && !equal)) {
		bits_put_all(format->recover, regions, true);
	} else if (known) {
		bits_or(format->recover, volume->map, regions);
	}
	if (dirty_bytes > 0 && dirty_bytes <= format->conf->length) { /* V162 */
		for (uint32_t i = volconf_region(format->conf, format->conf->length - dirty_bytes); i < regions; i++) {
			bits_put(format->recover, i, true);
		}
	}
}

static int format_make_conf(struct format *format, uint64_t vol_rid, struct volconf **out_conf,
			    char *out_reason)
{
	const Vx__Config *config = format->load.config;
	size_t at = volconf_index_vol(&format->load.index, vol_rid);

	return at == config->n_vol ? -VX_E_NOTFOUND :
				     volconf_make(&format->load.index, config->vol[at], format_find_disk,
						  &format->load, out_conf, out_reason);
}

/* V176: a log that gets room for checksums may also get another place. */
static bool format_lengthens(const struct volconf *old, const struct volconf *conf)
{
	for (uint32_t i = 0; i < conf->logs && conf->maps.id != 0; i++) {
		for (uint32_t k = 0; k < old->logs; k++) {
			if (old->log[k].rid == conf->log[i].rid && old->log[k].layout.length < conf->log[i].layout.length) {
				return true;
			}
		}
	}
	return false;
}

static void format_opened(struct gather *gather)
{
	struct format *format = gather->ctx;
	struct op *op = &format->load.op;
	Vx__IodFormatLog *request = op->msg->iod_format_log;
	char reason[VX_REASON_MAX] = "no such volume";
	const struct volume *volume;
	int rc = load_take_disks(&format->load);

	if (gather->error != 0 || rc != 0) {
		format_end(format, gather->error != 0 ? gather->error : rc, gather->reason);
		return;
	}
	if (op->shared && (cluster_has_left(op->iod->cluster) || !cluster_has_view(op->iod->cluster))) {
		/* its volumes are gone, so logs that others use look unused */
		format_end(format, -VX_E_NOTMEMBER, "this node is in no cluster: it writes no shared log");
		return;
	}
	rc = format_make_conf(format, request->vol_rid, &format->conf, reason);
	if (rc == 0 && request->merge_rid != 0) {
		rc = format_make_conf(format, request->merge_rid, &format->merged, reason);
	}
	if (rc != 0) {
		format_end(format, rc, reason);
		return;
	}
	/* A merge writes the log plexes that are in use. */
	volume = format->merged == NULL ? iod_volume(op->iod, op->dgid, request->vol_rid) : NULL;
	format->merge = (struct map_merge){ format->merged, request->merge_since, request->restores };
	format->log.begins_maps = format->conf->maps.id != 0 &&
				  (volume != NULL ? volume->conf->maps.id != format->conf->maps.id : request->is_new);
	if (volume != NULL && volume->conf->logs > 0 &&
	    (reshape_is_needed(volume->conf, format->conf) || format->log.begins_maps ||
	     format_lengthens(volume->conf, format->conf))) {
		format->old = volconf_get(volume->conf);
		volume = NULL; /* every log is written */
	} else if (volume != NULL && volume->conf->logs == 0 && volume->conf->written > 1) {
		format->bare = volconf_get(volume->conf);
	}
	format_part(format, volume);
	format->unchanged_since = request->unchanged_since;
	if (format->fresh.logs == 0) {
		format_end(format, request->unchanged_since != 0 ? -VX_E_STALE : 0, NULL);
		return;
	}
	format->dirty = request->dirty;
	format->fold = request->fold;
	format_recover(format, volume, request->dirty_len * VX_SECTOR);
	format->job.run = format_run;
	format->job.done = format_done;
	iod_job_begin(op->iod, op->shared);
	worker_submit(op->iod->worker, "", &format->job);
}

static bool format_names(const Vx__IodFormatLog *request, uint64_t vol_rid)
{
	return vol_rid == request->vol_rid || (vol_rid == request->merge_rid && vol_rid != 0);
}

/* The volume need not be enabled yet: only its log counts here. */
static void format_shape(Vx__IodFormatLog *request)
{
	for (size_t i = 0; i < request->config->n_vol; i++) {
		Vx__Vol *vol = request->config->vol[i];

		vol->kstate = format_names(request, vol->rid) ? VX__KSTATE__KS_ENABLED
							      : VX__KSTATE__KS_DISABLED;
	}
	for (size_t i = 0; i < request->config->n_plex; i++) {
		Vx__Plex *plex = request->config->plex[i];

		if (format_names(request, plex->vol_rid) && plex->is_log &&
		    plex->state == VX__PLEX_STATE__PLEX_LOG) {
			plex->kstate = VX__KSTATE__KS_ENABLED;
		} else if (format_names(request, plex->vol_rid)) {
			plex->vol_rid = 0;
		}
	}
}

static void format_start(struct op *op)
{
	struct format *format = (struct format *)op;
	Vx__IodFormatLog *request = op->msg->iod_format_log;

	format_shape(request);
	gather_begin(&format->load.part, format_opened, format);
	format->load.config = request->config;
	format->load.path = request->path;
	format->load.paths = request->n_path;
	load_open_disks(&format->load);
	gather_end(&format->load.part, 0, NULL);
}

void format_log_submit(struct iod *iod, uint64_t asker, const Vx__Ipc *msg)
{
	const Vx__IodFormatLog *request = msg->iod_format_log;

	if (request->config == NULL || request->config->dg == NULL) {
		control_answer(iod->control, asker, msg->cookie, -VX_E_PROTO,
			       "no configuration in the request");
		return;
	}
	op_submit(iod, asker, msg, sizeof(struct format), request->config->dg->dgid,
		  request->config->dg->shared, format_start);
}
