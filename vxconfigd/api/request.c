// SPDX-License-Identifier: GPL-2.0-or-later
/* Accessors of a request. */
#include "vxconfigd/api/request.h"

#include <string.h>

#include "base/limits.h"

/* Between the nodes, and in the audit trail. */
static const char *const verbs[] = {
	[INTERNAL_PLEXERROR] = "plexerror", [INTERNAL_SYNCED] = "synced",
	[INTERNAL_VERIFIED] = "verified",   [INTERNAL_COPIES] = "copies",
	[INTERNAL_GONE] = "gone",	    [INTERNAL_MARK] = "markdetaches",
	[INTERNAL_PROOFS] = "recordproofs", [INTERNAL_REATTACH] = "reattach",
	[INTERNAL_RELOCATE] = "relocate",   [INTERNAL_FINISH] = "finishsnapshot",
	[INTERNAL_FAILING] = "failing",	    [INTERNAL_UNREADABLE] = "unreadable",
	[INTERNAL_REWRITTEN] = "rewritten",
};

enum internal_verb internal_verb(const Vx__Request *request)
{
	for (size_t i = INTERNAL_NONE + 1; i < VX_COUNT_OF(verbs); i++) {
		if (strcmp(request->verb, verbs[i]) == 0 &&
		    strcmp(request->tool, CONFIGD_NAME) == 0) {
			return (enum internal_verb)i;
		}
	}
	return INTERNAL_NONE;
}

const char *internal_verb_name(enum internal_verb verb)
{
	return verbs[verb];
}

bool request_is(const Vx__Request *request, const char *tool, const char *verb)
{
	return strcmp(request->tool, tool) == 0 && strcmp(request->verb, verb) == 0;
}

bool request_is_internal(const Vx__Request *request)
{
	return internal_verb(request) != INTERNAL_NONE;
}

bool request_creates(const Vx__Request *request)
{
	return request_is(request, "vxdg", "init") || request_is(request, "vxdg", "import");
}

bool request_needs_disk_verbs(const Vx__Request *request)
{
	return (strcmp(request->tool, "vxdg") == 0 && request_has_flag(request, "k")) ||
	       request_is(request, "vxdg", "flush") || request_is(request, "vxdisk", "flush") ||
	       request_is(request, "vxdisk", "resize");
}

bool request_has_flag(const Vx__Request *request, const char *flag)
{
	for (size_t i = 0; i < request->n_flag; i++) {
		if (strcmp(request->flag[i], flag) == 0) {
			return true;
		}
	}
	return false;
}

const char *request_flag_value(const Vx__Request *request, const char *prefix)
{
	for (size_t i = 0; i < request->n_flag; i++) {
		if (strncmp(request->flag[i], prefix, strlen(prefix)) == 0) {
			return request->flag[i] + strlen(prefix);
		}
	}
	return NULL;
}

const char *request_attr(const Vx__Request *request, const char *key)
{
	for (size_t i = 0; i < request->n_attr; i++) {
		if (strcmp(request->attr[i]->key, key) == 0) {
			return request->attr[i]->value;
		}
	}
	return NULL;
}
