// SPDX-License-Identifier: GPL-2.0-or-later
/* Accessors of a request. */
#include "vxconfigd/api/request.h"

#include <string.h>

#include "base/limits.h"

static const struct {
	const char *word;
	unsigned int traits;
} verbs[] = {
#define INTERNAL(name, word, planner, purpose, traits) [INTERNAL_##name] = { word, traits },
#include "vxconfigd/api/internal_verbs.def"
};

enum internal_verb internal_verb(const Vx__Request *request)
{
	for (size_t i = INTERNAL_NONE + 1; i < VX_COUNT_OF(verbs); i++) {
		if (strcmp(request->verb, verbs[i].word) == 0 &&
		    strcmp(request->tool, CONFIGD_NAME) == 0) {
			return (enum internal_verb)i;
		}
	}
	return INTERNAL_NONE;
}

const char *internal_verb_name(enum internal_verb verb)
{
	return verbs[verb].word;
}

bool request_has_trait(const Vx__Request *request, enum internal_trait trait)
{
	return (verbs[internal_verb(request)].traits & trait) != 0;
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
