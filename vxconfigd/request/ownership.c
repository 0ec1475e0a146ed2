// SPDX-License-Identifier: GPL-2.0-or-later
/* How an import takes a disk group from its owner, and how a deport passes it on (T22). */
#include "vxconfigd/request/ownership.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/errors.h"
#include "base/proto.h"
#include "vxconfigd/api/messages.h"
#include "vxconfigd/disk/disk_watch.h"
#include "vxconfigd/group/group_lease.h"
#include "vxconfigd/metadata/record/record.h"

#define HOST_ID_CHARACTERS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._-"

/* Returns the time of the fencing, or 0 if the option is missing or malformed. */
static uint64_t fenced_at_s(const Vx__Request *request)
{
	const char *value = request_flags(request).fenced;
	const char *colon = value != NULL ? strchr(value, ':') : NULL;

	if (colon == NULL || colon == value || colon[1 + strspn(colon + 1, "0123456789")] != '\0') {
		return 0;
	}
	return strtoull(colon + 1, NULL, 10);
}

bool ownership_is_passed(const Vx__Request *request)
{
	return request_flags(request).new_name != NULL || request_flags(request).host != NULL;
}

int ownership_check_options(struct request *req)
{
	const Vx__Request *request = req->request;
	const struct flags flags = request_flags(request);
	const char *why = NULL;

	if (flags.temporary && flags.shared) {
		why = "-t is for private disk groups; the cluster imports a shared one at each "
		      "start";
	} else if (flags.temporary && flags.new_name != NULL && flags.update_id) {
		why = "-o updateid makes a new disk group, whose name cannot be temporary; "
		      "leave -t out";
	} else if (flags.fenced != NULL && fenced_at_s(request) == 0) {
		why = "-o fenced= takes HOSTID:SECONDS, with the time of the fencing since 1970";
	}
	return why != NULL ? request_say(req, IMPORT_OPTIONS, plan_group(request), why) : 0;
}

static struct owner_intent intent_of(const Vx__Request *request)
{
	const struct flags flags = request_flags(request);
	struct owner_intent intent = { .action = flags.auto_import ? OWNER_RESUMES : OWNER_IMPORTS,
				       .clears_lock = flags.clear,
				       .is_forced = flags.force || flags.use_clones,
				       .fenced_s = fenced_at_s(request),
				       .fencing_is_stored = flags.stored_fencing };

	if (intent.fenced_s != 0) {
		snprintf(intent.fenced_host, sizeof(intent.fenced_host), "%.*s",
			 (int)strcspn(flags.fenced, ":"), flags.fenced);
	}
	return intent;
}

static int ownership_refuse(struct request *req, const char *dgid, const struct copies_found *found,
			    const struct owner_decision *decision)
{
	const struct configd *configd = req->configd;
	const Vx__Dg *dg = found != NULL && found->config != NULL ? found->config->dg : NULL;
	const char *group = dg != NULL ? dg->name : plan_group(req->request);
	const struct lease_record *occupant =
		disk_find_occupant(configd->disks, dgid, configd->group_leases->identity.holder);
	char owner[VX_REASON_MAX];

	snprintf(owner, sizeof(owner), "%s %s", decision->is_cluster ? "cluster" : "host",
		 decision->name);
	if (decision->verdict == OWNER_IS_OTHER && request_flags(req->request).auto_import) {
		return request_say(req, IMPORT_NOT_OWN, group);
	}
	if (decision->verdict == OWNER_IS_OTHER) {
		char remedy[VX_REASON_MAX] = "if that owner is off, -C takes the group over";

		if (!decision->is_cluster) {
			snprintf(remedy, sizeof(remedy),
				 "it is a private group: run vxdg deport %s on that host; only if "
				 "that is off, -C takes the group over",
				 group);
		}
		return request_say(req, GROUP_OWNED, group, owner, remedy);
	}
	if (decision->verdict == OWNER_IS_NOT_FENCED) {
		return request_say(req, IMPORT_NOT_FENCED, group, decision->name);
	}
	if (decision->verdict == OWNER_HAS_NOT_CLOSED && found != NULL) {
		return request_say(req, IMPORT_CLUSTER_ALIVE, group, decision->name,
				   found->durable[0]->name);
	}
	if (decision->verdict != OWNER_IS_ALIVE || dg == NULL) {
		return 0;
	}
	if (occupant != NULL && configd->is_private && !(dg->shared && found->durable_count > 0)) {
		return request_say(req, IMPORT_HOST_ALIVE, group, occupant->host);
	}
	return request_say(req, IMPORT_OWNER_ALIVE, group, dg->shared ? "cluster" : "host",
			   dg->shared ? dg->cluster : dg->host);
}

int ownership_check_clones(struct request *req, const char *dgid)
{
	const struct owner_intent intent = intent_of(req->request);
	struct owner_decision decision;

	group_lease_check_owner(req->configd, dgid, NULL, &intent, true, &decision);
	return ownership_refuse(req, dgid, NULL, &decision);
}

int ownership_check_import(struct request *req, const char *dgid, const struct copies_found *found)
{
	const struct owner_intent intent = intent_of(req->request);
	struct owner_decision decision;

	group_lease_check_owner(req->configd, dgid, found, &intent, false, &decision);
	return ownership_refuse(req, dgid, found, &decision);
}

int ownership_acquire(struct request *req, const struct copies_found *found)
{
	const Vx__Dg *dg = found->config->dg;
	const struct owner_intent intent = intent_of(req->request);
	struct owner_decision decision;

	if (req->lease_dgid[0] == '\0') {
		snprintf(req->lease_dgid, sizeof(req->lease_dgid), "%s", dg->dgid);
		group_lease_use(req->configd, dg->dgid);
	} else if (strcmp(req->lease_dgid, dg->dgid) != 0) {
		return request_say(req, IMPORT_FAILED, dg->name,
				   "another disk group has got that name meanwhile");
	}
	if (request_flags(req->request).dry_run) {
		return group_lease_watch(req->configd, found, &intent) ? -VX_E_AGAIN : 0;
	}

	int error = group_lease_acquire(req->configd, found, &intent, &decision);

	if (error == 0 || error == -VX_E_AGAIN) {
		return error;
	}
	if (decision.verdict != OWNER_MAY_TAKE) {
		return ownership_refuse(req, dg->dgid, found, &decision);
	}
	if (error == -VX_E_OWNER) {
		return request_say(req, IMPORT_RIVAL, dg->name);
	}
	return request_say(req, IMPORT_FAILED, dg->name,
			   error == -VX_E_MINORITY
				   ? "too few of the disks with its configuration copies can be "
				     "written (-f imports it with those that can)"
				   : "vxiod is not running");
}

int ownership_plan_deport(struct request *req)
{
	const char *name = request_flags(req->request).new_name;
	const char *host = request_flags(req->request).host;

	if (name != NULL && !record_name_valid(name)) {
		return request_say(req, NAME_INVALID, name);
	}
	if (host != NULL &&
	    (host[strspn(host, HOST_ID_CHARACTERS)] != '\0' || strlen(host) > VX_NODENAME_MAX)) {
		return request_say(req, HOST_ID_INVALID, host);
	}
	proto_string_set(&req->propose->new_name, name ?: "");
	proto_string_set(&req->propose->new_host, host ?: "");
	return 0;
}
