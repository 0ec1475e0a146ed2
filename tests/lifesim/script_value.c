// SPDX-License-Identifier: GPL-2.0-or-later
/* The keys of a script's steps, and the types of their values. */
#include "tests/lifesim/script_value.h"

#include <ctype.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "base/limits.h"
#include "base/text.h"
#include "tests/lifesim/actions.h"
#include "tests/lifesim/faults.h"
#include "tests/lifesim/host.h"

enum value_type {
	NUMBER,
	DURATION,
	STATUS,
	WORD,
	MASK,
	HOST,
	HOSTS,
	DISKS,
	TEXT,
	COMMAND,
	PATTERN
};

static const char *const type_hints[] = {
	[NUMBER] = "a whole number",
	[DURATION] = "a duration such as 30s, 1.5ms or 200us",
	[STATUS] = "an exit status, \"fails\" or \"any\"",
	[WORD] = "one of: ",
	[MASK] = "a list with commas of: ",
	[HOST] = "one host of this script, \"master\" or \"slave\"",
	[HOSTS] = "\"all\" or a list of this script's hosts, such as a,b",
	[DISKS] = "\"all\" or a list of this script's disks, such as lun1,lun2",
	[TEXT] = "a name",
	[COMMAND] = "a command that the simulator can run",
	[PATTERN] = "an extended regular expression",
};

#define AT(field) offsetof(struct step, field)

static const struct key {
	const char *name;
	enum value_type type;
	size_t offset;
	const char *words;
} keys[] = {
	{ "host", HOST, AT(hosts), "" },
	{ "hosts", HOSTS, AT(hosts), "" },
	{ "peers", HOSTS, AT(peers), "" },
	{ "way", WORD, AT(way), WAY_WORDS },
	{ "disks", DISKS, AT(disks), "" },
	{ "purpose", MASK, AT(purpose), PURPOSE_WORDS },
	{ "kind", WORD, AT(kind), FAULT_WORDS },
	{ "result", WORD, AT(result), RESULT_WORDS },
	{ "daemon", WORD, AT(daemon), DAEMON_WORDS },
	{ "site", WORD, AT(site), SITE_WORDS },
	{ "during", WORD, AT(during), DURING_WORDS },
	{ "state", WORD, AT(state), STATE_WORDS },
	{ "for", DURATION, AT(for_us), "" },
	{ "after", DURATION, AT(after_us), "" },
	{ "within", DURATION, AT(within_us), "" },
	{ "throughout", DURATION, AT(throughout_us), "" },
	{ "longest", DURATION, AT(longest_us), "" },
	{ "lag", DURATION, AT(lag_us), "" },
	{ "choices", NUMBER, AT(choices), "" },
	{ "times", NUMBER, AT(times), "" },
	{ "first", NUMBER, AT(first), "" },
	{ "blocks", NUMBER, AT(blocks), "" },
	{ "offset", NUMBER, AT(offset), "" },
	{ "status", STATUS, AT(status), "" },
	{ "command", COMMAND, AT(command), "" },
	{ "volume", TEXT, AT(volume), "" },
	{ "snapshot", TEXT, AT(snapshot), "" },
	{ "name", TEXT, AT(name), "" },
	{ "on", PATTERN, AT(on), "" },
	{ "output", PATTERN, AT(output), "" },
	{ "lacks", PATTERN, AT(lacks), "" },
};

bool value_number(const char *text, uint64_t *out_number)
{
	char *end = NULL;

	errno = 0;
	*out_number = strtoull(text, &end, 10);
	return isdigit((unsigned char)text[0]) && *end == '\0' && errno == 0;
}

bool value_mask(const char *words, const char *text, uint64_t *out_mask)
{
	*out_mask = 0;
	do {
		const size_t length = strcspn(text, ",");
		const int place = text_list_find(words, text, length);

		if (place < 0) {
			return false;
		}
		*out_mask |= UINT64_C(1) << place;
		text += length;
	} while (*text++ == ',');
	return true;
}

static bool value_word(const char *words, const char *text, uint64_t *out_place)
{
	const int place = text_list_find(words, text, strlen(text));

	*out_place = (uint64_t)place;
	return place >= 0;
}

static bool value_duration(const char *text, uint64_t *out_us)
{
	static const double unit_ns[] = { 1e3, 1e6, 1e9 };
	char *end = NULL;
	const double number = strtod(text, &end);
	uint64_t unit = 0;

	if (!isdigit((unsigned char)text[0]) || number > 1e9 ||
	    !value_word("us ms s", end, &unit)) {
		return false;
	}
	*out_us = ((uint64_t)(number * unit_ns[unit]) + 500) / 1000;
	return true;
}

static bool value_status(const char *text, uint64_t *out_status)
{
	if (value_word("fails any", text, out_status)) {
		*out_status += STATUS_FAILS;
		return true;
	}
	return value_number(text, out_status) && *out_status < STATUS_FAILS;
}

/* The script has the first count of the words, and those of the mask of roles. */
static bool value_subset(const char *words, uint64_t count, uint64_t roles, const char *text,
			 uint64_t *out_mask)
{
	const uint64_t all = (UINT64_C(1) << count) - 1;

	*out_mask = all;
	return strcmp(text, "all") == 0 ||
	       (value_mask(words, text, out_mask) && (*out_mask & ~(all | roles)) == 0);
}

static bool commands_are_known(const char *text)
{
	for (; text != NULL; text = strchr(text, ';')) {
		text += text[0] == ';';
		if (!shell_knows(text + strspn(text, " -"))) {
			return false;
		}
	}
	return true;
}

static bool value_parse(const struct key *key, const struct script_head *head, const char *text,
			void *field)
{
	switch (key->type) {
	case NUMBER:
		return value_number(text, field);
	case DURATION:
		return value_duration(text, field);
	case STATUS:
		return value_status(text, field);
	case WORD:
		return value_word(key->words, text, field);
	case MASK:
		return value_mask(key->words, text, field);
	case HOST:
	case HOSTS:
		return value_subset(HOST_WORDS, head->hosts, ROLE_MASTER | ROLE_SLAVE, text,
				    field) &&
		       (key->type == HOSTS || __builtin_popcountll(*(uint64_t *)field) == 1);
	case DISKS:
		return value_subset(DISK_WORDS, head->disks, 0, text, field);
	case TEXT:
	case COMMAND:
		*(const char **)field = text;
		return key->type == TEXT ? text[0] != '\0' : commands_are_known(text);
	case PATTERN:
		*(regex_t **)field = world_alloc(sizeof(regex_t));
		return text[0] != '\0' && regcomp(*(regex_t **)field, text,
						  REG_EXTENDED | REG_NEWLINE | REG_NOSUB) == 0;
	}
	return false;
}

bool value_store(struct step *step, const struct script_head *head, const char *name,
		 const char *text, char *out_error)
{
	for (const struct key *key = keys; key < keys + VX_COUNT_OF(keys); key++) {
		if (strcmp(key->name, name) == 0) {
			snprintf(out_error, SCRIPT_ERROR_SIZE, "%s: \"%.80s\" is not %s%s", name,
				 text, type_hints[key->type], key->words);
			return value_parse(key, head, text, (char *)step + key->offset);
		}
	}
	abort(); /* steps.def names a key that the table lacks. */
}
