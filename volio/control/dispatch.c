// SPDX-License-Identifier: GPL-2.0-or-later
/* Passes each request of a client to its handler, and serves the small requests itself. */
#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "base/bits.h"
#include "base/errors.h"
#include "base/log.h"
#include "base/proto.h"
#include "volio/config/disk_claims.h"
#include "volio/control/context.h"
#include "volio/control/disk_leases.h"
#include "volio/control/freeze.h"
#include "volio/control/hold.h"
#include "volio/control/report.h"
#include "volio/instant/extents.h"
#include "volio/link/control.h"
#include "volio/net/network.h"
#include "volio/volume/volume.h"

/* A request that waits until the claims that an earlier request dropped are released (V59). */
struct deferred {
	STAILQ_ENTRY(deferred) entry;
	uint64_t asker;
	Vx__Ipc *msg;
};

/* ---- the report, with the users of the devices (V47) ---- */

struct control_report {
	struct gather gather;
	struct iod *iod;
	uint64_t asker, cookie;
	Vx__IodQuery *query;
	Vx__IodReport mounts; /* The report takes its list over. */
};

static void control_report(struct gather *gather)
{
	struct control_report *ask = gather->ctx;
	Vx__Ipc msg = VX__IPC__INIT;
	Vx__IodReport *report = report_make(ask->iod, ask->query);

	if (ask->query->links) {
		report->links = network_describe(ask->iod->network);
	}
	report->mount = ask->mounts.mount;
	report->n_mount = ask->mounts.n_mount;
	msg.cookie = ask->cookie;
	msg.body_case = VX__IPC__BODY_IOD_REPORT;
	msg.iod_report = report;
	control_send(ask->iod->control, ask->asker, &msg);
	vx__iod_report__free_unpacked(report, NULL);
	proto_free(ask->query);
	free(ask);
}

static void control_query(struct iod *iod, uint64_t asker, const Vx__Ipc *request)
{
	struct control_report *ask = record_alloc(1, sizeof(*ask));

	ask->iod = iod;
	ask->asker = asker;
	ask->cookie = request->cookie;
	ask->query = proto_clone(request->iod_query);
	gather_begin(&ask->gather, control_report, ask);
	for (int i = 0; ask->query->opens && i < FRONT_COUNT; i++) {
		if (iod->front[i] != NULL && iod->front_table[i]->look != NULL) {
			iod->front_table[i]->look(iod->front[i], ask->query, &ask->gather);
		}
	}
	for (int i = 0; ask->query->mounts && i < FRONT_COUNT; i++) {
		if (iod->front[i] != NULL && iod->front_table[i]->list_mounts != NULL) {
			iod->front_table[i]->list_mounts(iod->front[i], &ask->mounts, &ask->gather);
		}
	}
	if (ask->query->probes_links) {
		network_probe(iod->network, &ask->gather);
	}
	gather_end(&ask->gather, 0, NULL);
}

static void control_set(struct iod *iod, uint64_t asker, const Vx__Ipc *request)
{
	const Vx__IodSet *set = request->iod_set;
	char *end;
	unsigned long number = strtoul(set->value, &end, 10);
	int rc = 0;

	if (hold_serve(iod, asker, request)) {
		return;
	}
	if (strcmp(set->name, "resync_slow_ms") == 0) {
		if (set->value[0] == '\0' || *end != '\0' || number > 60000) {
			rc = -VX_E_SYNTAX;
		} else {
			iod->resync_slow_ms = (uint32_t)number;
		}
	} else if (strcmp(set->name, "debug") == 0) {
		log_debug_set(strcmp(set->value, "yes") == 0);
	} else {
		rc = -VX_E_NOTFOUND;
	}
	control_answer(iod->control, asker, request->cookie, rc,
		       rc != 0 ? "unknown name or invalid value" : NULL);
}

/* ---- the check whether devices can be made ---- */

struct control_devices {
	struct gather gather;
	struct iod *iod;
	uint64_t asker, cookie;
};

static void control_devices_checked(struct gather *gather)
{
	struct control_devices *devices = gather->ctx;

	control_answer(devices->iod->control, devices->asker, devices->cookie, gather->error,
		       gather->reason);
	free(devices);
}

/* The request is answered when the gather of the result ends. */
static struct control_devices *control_devices_begin(struct iod *iod, uint64_t asker,
						     const Vx__Ipc *request)
{
	struct control_devices *devices = record_alloc(1, sizeof(*devices));

	devices->iod = iod;
	devices->asker = asker;
	devices->cookie = request->cookie;
	gather_begin(&devices->gather, control_devices_checked, devices);
	return devices;
}

static void control_devices(struct iod *iod, uint64_t asker, const Vx__Ipc *request)
{
	struct control_devices *devices = control_devices_begin(iod, asker, request);

	for (int i = 0; i < FRONT_COUNT; i++) {
		if (iod->front[i] != NULL && iod->front_table[i]->check != NULL) {
			iod->front_table[i]->check(iod->front[i], request->iod_devices,
						   &devices->gather);
		}
	}
	gather_end(&devices->gather, 0, NULL);
}

/* ---- the differences between two snapshots ---- */

struct control_diff {
	struct iod *iod;
	uint64_t asker, cookie;
	uint32_t count;
	uint64_t since;
};

static void control_on_diff(void *ctx, int error, const uint64_t *bits)
{
	struct control_diff *ask = ctx;
	Vx__IodDiff diff = VX__IOD_DIFF__INIT;
	Vx__Ipc msg = VX__IPC__INIT;

	diff.since = ask->since;
	diff.bits.data = error == 0 ? bits_bytes(bits, ask->count) : NULL;
	diff.bits.len = diff.bits.data != NULL ? (ask->count + 7) / 8 : 0;
	msg.cookie = ask->cookie;
	msg.error = error;
	msg.body_case = VX__IPC__BODY_IOD_DIFF;
	msg.iod_diff = &diff;
	control_send(ask->iod->control, ask->asker, &msg);
	free(diff.bits.data);
	free(ask);
}

static void control_diff(struct iod *iod, uint64_t asker, const Vx__Ipc *request)
{
	const Vx__IodDiff *diff = request->iod_diff;
	const struct iod_group *group = iod_group(iod, diff->dgid);
	struct control_diff *ask = record_alloc(1, sizeof(*ask));

	*ask = (struct control_diff){ iod, asker, request->cookie, diff->count, diff->since };
	if (group == NULL || diff->count == 0 || diff->count > VX_EXTENT_REGIONS_MAX) {
		control_on_diff(ask, group == NULL ? -ENOENT : -EINVAL, NULL);
		return;
	}
	extents_query(group,
		      &(struct extent_query){ diff->vol_rid,
					      diff->base_rid,
					      diff->first,
					      diff->count,
					      control_on_diff,
					      ask,
					      diff->for_restore,
					      { diff->maps, diff->since, diff->len * VX_SECTOR } });
}

/* A volume that was removed has no writes to fail. */
static void control_local(struct iod *iod, uint64_t asker, const Vx__Ipc *request)
{
	struct volume *volume =
		iod_volume(iod, request->iod_local->dgid, request->iod_local->vol_rid);

	if (volume != NULL) {
		volume_fail_writes(volume, request->iod_local->is_blind);
	}
	control_answer(iod->control, asker, request->cookie, 0, NULL);
}

static void control_outage(struct iod *iod, uint64_t asker, const Vx__Ipc *request)
{
	struct iod_group *group = iod_group(iod, request->iod_outage->dgid);
	struct volume *volume;

	for (size_t i = 0; i < request->iod_outage->n_vol_rid; i++) {
		volume =
			iod_volume(iod, request->iod_outage->dgid, request->iod_outage->vol_rid[i]);
		if (volume != NULL) {
			volume_outage(volume);
		}
	}
	if (group != NULL && request->iod_outage->n_vol_rid == 0) {
		group->outage_ms = clock_ms();
		LIST_FOREACH(volume, &group->volumes, link)
		{
			volume_outage(volume);
		}
	}
	control_answer(iod->control, asker, request->cookie, 0, NULL);
}

static void control_serve(struct iod *iod, uint64_t asker, const Vx__Ipc *msg);

static void control_on_released(struct gather *gather)
{
	struct dispatch *dispatch = gather->ctx;
	struct deferred *request;

	while (dispatch->released.pending == 0 &&
	       (request = STAILQ_FIRST(&dispatch->deferred)) != NULL) {
		STAILQ_REMOVE_HEAD(&dispatch->deferred, entry);
		control_serve(dispatch->iod, request->asker, request->msg);
		proto_free(request->msg);
		free(request);
	}
}

static void control_claim_disks(struct iod *iod, uint64_t asker, const Vx__Ipc *request)
{
	struct control_devices *reply = control_devices_begin(iod, asker, request);
	struct gather *released = &iod->dispatch->released;

	gather_begin(released, control_on_released, iod->dispatch);
	disk_claims_set(iod->disk_claims, request->iod_claim_disks->path,
			request->iod_claim_disks->n_path, released, &reply->gather);
	gather_end(&reply->gather, 0, NULL);
	gather_end(released, 0, NULL);
}

static void control_exports(struct iod *iod, uint64_t asker, const Vx__Ipc *request)
{
	struct control_devices *reply = control_devices_begin(iod, asker, request);

	network_set_exports(iod->network, request->exports, &reply->gather);
	gather_end(&reply->gather, 0, NULL);
}

static void control_serve(struct iod *iod, uint64_t asker, const Vx__Ipc *msg)
{
	if (msg->body_case == VX__IPC__BODY_IOD_CHANGE ||
	    msg->body_case == VX__IPC__BODY_IOD_LOAD) {
		load_submit(iod, asker, msg);
	} else if (msg->body_case == VX__IPC__BODY_IOD_UNLOAD) {
		unload_submit(iod, asker, msg);
	} else if (msg->body_case == VX__IPC__BODY_IOD_DEPUTY) {
		deputy_submit(iod, asker, msg);
	} else if (msg->body_case == VX__IPC__BODY_IOD_SUSPEND &&
		   msg->iod_suspend->n_vol_rid == 0 && msg->iod_suspend->n_split_rid > 0) {
		freeze_request(iod, asker, msg);
	} else if (msg->body_case == VX__IPC__BODY_IOD_SUSPEND) {
		suspend_request(iod, asker, msg);
	} else if (msg->body_case == VX__IPC__BODY_IOD_RESUME) {
		resume_request(iod, asker, msg);
	} else if (msg->body_case == VX__IPC__BODY_IOD_FORMAT_LOG) {
		format_log_submit(iod, asker, msg);
	} else if (msg->body_case == VX__IPC__BODY_IOD_QUERY) {
		control_query(iod, asker, msg);
	} else if (msg->body_case == VX__IPC__BODY_IOD_DEVICES) {
		control_devices(iod, asker, msg);
	} else if (msg->body_case == VX__IPC__BODY_IOD_DIFF) {
		control_diff(iod, asker, msg);
	} else if (msg->body_case == VX__IPC__BODY_IOD_LOCAL) {
		control_local(iod, asker, msg);
	} else if (msg->body_case == VX__IPC__BODY_IOD_OUTAGE) {
		control_outage(iod, asker, msg);
	} else if (msg->body_case == VX__IPC__BODY_IOD_CLAIM_DISKS) {
		control_claim_disks(iod, asker, msg);
	} else if (msg->body_case == VX__IPC__BODY_EXPORTS) {
		control_exports(iod, asker, msg);
	} else if (msg->body_case == VX__IPC__BODY_IOD_LEASE) {
		disk_leases_request(iod, asker, msg);
	} else if (msg->body_case == VX__IPC__BODY_IOD_SET) {
		control_set(iod, asker, msg);
	} else {
		control_answer(iod->control, asker, msg->cookie, -VX_E_PROTO,
			       "not a request that vxiod serves");
	}
}

void control_dispatch(struct iod *iod, uint64_t asker, const Vx__Ipc *msg)
{
	struct deferred *request;

	if (iod->dispatch->released.pending == 0) {
		control_serve(iod, asker, msg);
		return;
	}
	request = record_alloc(1, sizeof(*request));
	request->asker = asker;
	request->msg = proto_clone(msg);
	STAILQ_INSERT_TAIL(&iod->dispatch->deferred, request, entry);
}
