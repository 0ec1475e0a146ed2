// SPDX-License-Identifier: GPL-2.0-or-later
/* Accessors of a request. */
#include "vxconfigd/api/request.h"

#include <string.h>

#include "base/limits.h"

/* The nodes send these words to each other, and the audit trail records them. */
static const char *const verbs[] = {
	[INTERNAL_PLEXERROR] = "plexerror",
	[INTERNAL_SYNCED] = "synced",
	[INTERNAL_VERIFIED] = "verified",
	[INTERNAL_COPIES] = "copies",
	[INTERNAL_GONE] = "gone",
	[INTERNAL_SIDE] = "chooseside",
	[INTERNAL_MARK] = "markdetaches",
	[INTERNAL_PROOFS] = "recordproofs",
	[INTERNAL_REATTACH] = "reattach",
	[INTERNAL_RELOCATE] = "relocate",
	[INTERNAL_FINISH] = "finishsnapshot",
	[INTERNAL_FAILING] = "failing",
	[INTERNAL_UNREADABLE] = "unreadable",
	[INTERNAL_REWRITTEN] = "rewritten",
	[INTERNAL_MAPS] = "convertlogs",
	[INTERNAL_REACHED] = "reached",
	[INTERNAL_INSTANT] = "instant",
	[INTERNAL_GROUP_MOVE] = "finishmove",
	[INTERNAL_RELAYOUT] = "relayout",
	[INTERNAL_HANDOVER] = "handover",
	[INTERNAL_BEFORE_CLOSE] = "stopvolumes",
	[INTERNAL_UNCHANGED] = "keepmirror",
	[INTERNAL_CLOSE] = "close",
	[INTERNAL_START] = "startwaiting",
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

bool request_is_internal(const Vx__Request *request)
{
	return internal_verb(request) != INTERNAL_NONE;
}

bool author_is_daemon(const Vx__Author *author)
{
	return author == NULL ||
	       strncmp(author->command_line, CONFIGD_NAME " ", strlen(CONFIGD_NAME " ")) == 0;
}

bool request_creates(const Vx__Request *request)
{
	return request_is(request, VERB_vxdg_init) || request_is(request, VERB_vxdg_import);
}

bool request_scans_first(const Vx__Request *request)
{
	const struct verb *verb = request_verb(request);

	return verb != NULL && (verb->scans_first || (strcmp(request->tool, "vxdg") == 0 &&
						      request_flags(request).keep));
}

struct flags request_flags(const Vx__Request *request)
{
	struct flags flags = { 0 };

	for (size_t i = request->n_flag; i > 0; i--) {
		const char *flag = request->flag[i - 1];

#define FLAG(member, option, word) flags.member |= strcmp(flag, word) == 0;
#define FLAG_VALUE(member, option, prefix) \
	flags.member = \
		strncmp(flag, prefix, strlen(prefix)) == 0 ? flag + strlen(prefix) : flags.member;
#include "vxconfigd/api/flags.def"
	}
	return flags;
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
