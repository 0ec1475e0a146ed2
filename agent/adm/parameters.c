// SPDX-License-Identifier: GPL-2.0-or-later
/* The parameters of vxha's agents, and how their values may be spelt. */
#include "agent/adm/parameters.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "agent/pacemaker/cib.h"
#include "base/limits.h"

#define NAME_LETTERS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_.-"
#define SEPARATORS ", \t\n"
#define SECONDS_SIZE sizeof("4294967295")

#define BOOLEAN(fallback) PARAMETER_BOOLEAN, fallback, "true or false"
#define VOLUMES PARAMETER_VOLUMES, "", "a list of volume names"
#define DISK_GROUP PARAMETER_NAME, NULL, "the name of a disk group"

static const struct parameter parameters[] = {
	{ "vxclust", "config", PARAMETER_PATH, "", "an absolute path" },
	{ "vxclust", "join_timeout", PARAMETER_SECONDS, "", "a duration such as 180s or 3min" },
	{ "vxclust", "allow_fencing_disabled", BOOLEAN("false") },
	{ "vxdg", "diskgroup", DISK_GROUP },
	{ "vxdg", "dgid", PARAMETER_ID, "", "the id of a disk group" },
	{ "vxdg", "activation", PARAMETER_ACTIVATION, "sw", "ew, sw, sr, ro or off" },
	{ "vxdg", "volumes", VOLUMES },
	{ "vxdg", "io_test", VOLUMES },
	{ "vxdg", "deport_on_stop", BOOLEAN("false") },
	{ "vxdg", "start_volumes", BOOLEAN("true") },
	{ "vxdg", "private", BOOLEAN("false") },
	{ "vxvol", "diskgroup", DISK_GROUP },
	{ "vxvol", "volume", PARAMETER_NAME, NULL, "the name of a volume" },
	{ "vxvol", "require_exclusive", BOOLEAN("true") },
	{ "vxtape", "device", PARAMETER_PATH, NULL, "an absolute path" },
};

const struct parameter *parameter_at(size_t index)
{
	return index < VX_COUNT_OF(parameters) ? &parameters[index] : NULL;
}

bool parameter_names_object(const struct parameter *parameter)
{
	return parameter->type == PARAMETER_NAME || parameter->type == PARAMETER_ID ||
	       parameter->type == PARAMETER_PATH;
}

static bool is_id(const char *word, size_t length)
{
	return strchr("-.", word[0]) == NULL && strspn(word, NAME_LETTERS) >= length;
}

static bool is_name(const char *word, size_t length)
{
	return is_id(word, length) && length <= VX_NAME_MAX;
}

static bool parse_boolean(const char *value, char *text, size_t size)
{
	if (!cib_parameter_is_true(value) && !cib_is_false(value)) {
		return false;
	}
	snprintf(text, size, "%d", cib_parameter_is_true(value));
	return true;
}

static bool parse_seconds(const char *value, char *text, size_t size)
{
	if (cib_duration_s(value) == 0 || cib_duration_is_below_second(value)) {
		return false;
	}
	snprintf(text, size, "%" PRIu32, cib_duration_s(value));
	return true;
}

static bool parse_activation(const char *value, char *text, size_t size)
{
	static const char *const spellings[][3] = { { "ew", "exclusive-write", "exclusivewrite" },
						    { "sw", "shared-write", "sharedwrite" },
						    { "sr", "shared-read", "sharedread" },
						    { "ro", "read-only", "readonly" },
						    { "off", "off", "off" } };

	for (size_t mode = 0; mode < VX_COUNT_OF(spellings); mode++) {
		for (size_t i = 0; i < VX_COUNT_OF(spellings[mode]); i++) {
			if (strcasecmp(value, spellings[mode][i]) == 0) {
				snprintf(text, size, "%s", spellings[mode][0]);
				return true;
			}
		}
	}
	return false;
}

static bool parse_volumes(const char *value, char *text, size_t size)
{
	size_t used = 0;

	text[0] = '\0';
	for (value += strspn(value, SEPARATORS); *value != '\0';
	     value += strspn(value, SEPARATORS)) {
		const size_t length = strcspn(value, SEPARATORS);

		if (!is_name(value, length)) {
			snprintf(text, size, "%.*s", (int)length, value);
			return false;
		}
		used += (size_t)snprintf(text + used, size - used, "%s%.*s", used > 0 ? " " : "",
					 (int)length, value);
		value += length;
	}
	return true;
}

bool parameter_parse(const struct parameter *parameter, const char *value, char **out_text)
{
	const size_t length = strlen(value), size = length + SECONDS_SIZE;
	char *text = malloc(size);

	*out_text = text;
	if (text == NULL) {
		return false;
	}
	memcpy(text, value, length + 1);
	if (length == 0) {
		return parameter->fallback != NULL;
	}
	switch (parameter->type) {
	case PARAMETER_NAME:
		return is_name(value, length);
	case PARAMETER_ID:
		return is_id(value, length);
	case PARAMETER_PATH:
		return value[0] == '/' && strchr(value, '\n') == NULL;
	case PARAMETER_BOOLEAN:
		return parse_boolean(value, text, size);
	case PARAMETER_SECONDS:
		return parse_seconds(value, text, size);
	case PARAMETER_ACTIVATION:
		return parse_activation(value, text, size);
	case PARAMETER_VOLUMES:
		return parse_volumes(value, text, size);
	}
	return false;
}
