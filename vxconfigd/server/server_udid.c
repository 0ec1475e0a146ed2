// SPDX-License-Identifier: GPL-2.0-or-later
/* vxdisk updateudid: the administrator says that a device is the disk whose label it has (D26). */
#include <stdio.h>

#include "base/errors.h"
#include "base/log.h"
#include "base/proto.h"
#include "vxconfigd/api/messages.h"
#include "vxconfigd/group/group.h"
#include "vxconfigd/group/identity_report.h"
#include "vxconfigd/request/request_queue.h"
#include "vxconfigd/server/context.h"

static void udid_refuse(struct ask *ask, const char *why)
{
	Vx__Reply *reply = ask_reply_new();

	message_add(reply, ask->request->tool, MSG_UDID_REFUSED, ask->request->operand[0], why);
	ask_answer(ask, reply);
}

/* Returns the clone that the request names. Otherwise it answers the request and returns NULL. */
static const struct disk *udid_find_clone(struct ask *ask)
{
	const struct disk_set *disks = ask->configd->disks;
	const char *tool = ask->request->tool;
	const char *name = ask->request->operand[0];
	const struct disk *clone = disk_by_device(disks, name);
	const struct disk *used =
		clone != NULL ? disk_by_id(disks, clone->read_label.diskid) : NULL;
	Vx__Reply *reply = ask_reply_new();

	if (ask_stops(ask, reply)) {
		ask_answer(ask, reply);
		return NULL;
	}
	if (clone != NULL && clone->error == -VX_E_COPY && used == NULL) {
		proto_free(reply);
		return clone;
	}
	if (clone == NULL) {
		message_add(reply, tool, MSG_DISK_UNKNOWN, name, server_node_name(ask->configd));
	} else if (clone->error == -VX_E_COPY) {
		message_add(reply, tool, MSG_UDID_ORIGINAL, name, server_node_name(ask->configd),
			    used->device);
	} else if (clone->error != 0) {
		message_add(reply, tool, MSG_UDID_REFUSED, name, clone->reason);
	}
	ask_answer(ask, reply);
	return NULL;
}

/* Returns true if it answered a dry run. */
static bool udid_dry_run(struct ask *ask, const struct disk *clone, const char *scope)
{
	char text[2 * VX_REASON_MAX];
	Vx__Reply *reply;

	if (!request_flags(ask->request).dry_run) {
		log_notice("device=%s udid=%s is disk %s from now on, %s", clone->device,
			   clone->udid, clone->read_label.diskid, scope);
		return false;
	}
	reply = ask_reply_new();
	snprintf(text, sizeof(text), "update  device %s (%s) becomes disk %s, %s", clone->device,
		 clone->udid, clone->read_label.diskid, scope);
	PROTO_ADD(reply->line, reply->n_line, proto_string(text));
	PROTO_ADD(reply->line, reply->n_line, proto_string("dry run: nothing was changed"));
	ask_answer(ask, reply);
	return true;
}

static void udid_on_promoted(void *ctx, int error, const char *reason)
{
	struct ask *ask = ctx;

	if (error != 0) {
		udid_refuse(ask, reason);
	} else {
		identity_report_send(ask->configd, false);
		server_disk_scan(ask);
	}
}

/* A promotion would take the disk from a node that still uses the device with the old WWID. */
static void udid_on_paths(void *ctx, const Vx__Reply *paths)
{
	struct ask *ask = ctx;
	const struct disk *clone = udid_find_clone(ask);
	char why[VX_REASON_MAX];

	if (clone == NULL) {
		return;
	}
	for (size_t i = 0; i < paths->n_node; i++) {
		const Vx__IodReport *report = paths->node[i]->io;

		if (report == NULL || report_has_path(report, clone->read_label.diskid)) {
			snprintf(why, sizeof(why), "node %s %s", paths->node[i]->node,
				 report == NULL ? "did not say whether it still has the disk itself"
						: "still has the disk itself");
			udid_refuse(ask, why);
			return;
		}
	}
	if (!udid_dry_run(ask, clone, "for all nodes")) {
		disk_promote(ask->configd->disks, &clone, 1, udid_on_promoted, ask);
	}
}

static void udid_on_scanned(void *ctx)
{
	struct ask *ask = ctx;
	struct configd *configd = ask->configd;
	const struct disk *clone = udid_find_clone(ask);

	if (clone == NULL) {
		return;
	}
	if (clone->verdict == IDENTITY_DIVERGED) {
		udid_refuse(ask, clone->reason);
	} else if (group_find_on_node(configd, clone->read_label.dgid) != NULL &&
		   !request_flags(ask->request).force) {
		udid_refuse(ask, "its disk group is imported, and its volumes would use the data "
				 "on this device (use -f if that is the current data)");
	} else if (clone->verdict == IDENTITY_UNPROVEN) {
		if (!udid_dry_run(ask, clone, "for all nodes")) {
			disk_promote(configd->disks, &clone, 1, udid_on_promoted, ask);
		}
	} else if (clone->verdict != IDENTITY_MISMATCH) {
		if (!udid_dry_run(ask, clone, "for this node")) {
			disk_set_accept(configd->disks, clone);
			server_disk_scan(ask);
		}
	} else if (!cview_is_settled(&configd->cluster)) {
		udid_refuse(ask, "its label must change for all nodes, which only a member of a "
				 "running cluster can do");
	} else {
		server_paths_internal(configd, udid_on_paths, ask);
	}
}

void server_disk_update_udid(struct ask *ask)
{
	if (ask->request->n_operand != 1) {
		Vx__Reply *reply = ask_reply_new();

		message_add(reply, ask->request->tool, MSG_USAGE, "vxdisk updateudid DEVICE");
		ask_answer(ask, reply);
		return;
	}
	disk_scan(ask->configd->disks, udid_on_scanned, ask);
}
