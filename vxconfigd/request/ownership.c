// SPDX-License-Identifier: GPL-2.0-or-later
/* How an import takes a disk group from its owner, and how a deport passes it on (T22). */
#include "vxconfigd/request/ownership.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/proto.h"
#include "vxconfigd/api/messages.h"
#include "vxconfigd/metadata/record.h"

#define HOST_ID_CHARACTERS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._-"

#define ownership_say(req, name, ...) \
	message_add((req)->reply, (req)->request->tool, MSG_##name, ##__VA_ARGS__)

/* Returns the time of the fencing, or 0 if the option is missing or malformed. */
static uint64_t fenced_at_s(const Vx__Request *request)
{
	const char *value = request_flag_value(request, IMPORT_FENCED);
	const char *colon = value != NULL ? strchr(value, ':') : NULL;

	if (colon == NULL || colon == value || colon[1 + strspn(colon + 1, "0123456789")] != '\0') {
		return 0;
	}
	return strtoull(colon + 1, NULL, 10);
}

bool ownership_is_fenced(const Vx__Request *request, const char *host)
{
	const char *value = request_flag_value(request, IMPORT_FENCED);

	return fenced_at_s(request) != 0 && strcspn(value, ":") == strlen(host) &&
	       strncmp(value, host, strlen(host)) == 0;
}

bool ownership_is_passed(const Vx__Request *request)
{
	return request_flag_value(request, "n=") != NULL ||
	       request_flag_value(request, "h=") != NULL;
}

int ownership_check_options(struct request *req)
{
	const Vx__Request *request = req->request;
	const char *why = NULL;

	if (request_has_flag(request, "t") && request_has_flag(request, "s")) {
		why = "-t is for private disk groups; the cluster imports a shared one at each "
		      "start";
	} else if (request_has_flag(request, "t") && import_new_name(request) != NULL) {
		why = "vxha has no temporary names; import it with -n alone, and give it its old "
		      "name back with vxdg -n OLD-NAME deport";
	} else if (request_flag_value(request, IMPORT_FENCED) != NULL &&
		   fenced_at_s(request) == 0) {
		why = "-o fenced= takes HOSTID:SECONDS, with the time of the fencing since 1970";
	}
	return why != NULL ? ownership_say(req, IMPORT_OPTIONS, plan_group(request), why) : 0;
}

int ownership_check_import(struct request *req, const struct import_target *target,
			   const struct copies_found *found)
{
	const struct configd *configd = req->configd;
	const Vx__Dg *dg = found->config->dg;
	uint32_t protocol = configd->cluster.view->protocol;

	if (!dg->shared && protocol < VX_PROTOCOL_IDENTITY) {
		return ownership_say(req, PRIVATE_PROTOCOL, dg->name,
				     "the import of a private group", VX_PROTOCOL_IDENTITY,
				     protocol);
	}
	if (target->disputed && !dg->shared && found->durable_count > 0 &&
	    strcmp(dg->host, configd->host) != 0 && !request_has_flag(req->request, "C") &&
	    !ownership_is_fenced(req->request, dg->host)) {
		char owner[VX_REASON_MAX];

		snprintf(owner, sizeof(owner), "host %s", dg->host);
		return ownership_say(req, GROUP_OWNED, dg->name, owner);
	}
	if (target->of_fenced && !request_has_flag(req->request, "C") &&
	    ownership_is_fenced(req->request, dg->host) &&
	    dg->locked_s > fenced_at_s(req->request)) {
		return ownership_say(req, IMPORT_NOT_FENCED, dg->name, dg->host);
	}
	if (configd->is_private && target->of_cluster && found->durable_count > 0 &&
	    !request_has_flag(req->request, "f") &&
	    !request_has_flag(req->request, "o:useclonedev=on")) {
		return ownership_say(req, IMPORT_CLUSTER_ALIVE, dg->name, dg->cluster,
				     found->durable[0]->name);
	}
	return 0;
}

int ownership_plan_deport(struct request *req)
{
	const char *name = request_flag_value(req->request, "n=");
	const char *host = request_flag_value(req->request, "h=");
	uint32_t protocol = req->configd->cluster.view->protocol;

	if (ownership_is_passed(req->request) && protocol < VX_PROTOCOL_IDENTITY) {
		return ownership_say(req, PRIVATE_PROTOCOL, req->group->name,
				     "a deport with -n or -h", VX_PROTOCOL_IDENTITY, protocol);
	}
	if (name != NULL && !record_name_valid(name)) {
		return ownership_say(req, NAME_INVALID, name);
	}
	if (host != NULL &&
	    (host[strspn(host, HOST_ID_CHARACTERS)] != '\0' || strlen(host) > VX_NODENAME_MAX)) {
		return ownership_say(req, HOST_ID_INVALID, host);
	}
	proto_string_set(&req->propose->new_name, name != NULL ? name : "");
	proto_string_set(&req->propose->new_host, host != NULL ? host : "");
	return 0;
}
