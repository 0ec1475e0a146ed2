// SPDX-License-Identifier: GPL-2.0-or-later
/* The parameters of vxha's agents as facts, and what is wrong with them in any cluster. */
#include "agent/adm/settings.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include <json-c/json_object.h>
#include <json-c/linkhash.h>

#include "agent/pacemaker/cib.h"
#include "agent/pacemaker/cib_tree.h"
#include "base/facts.h"
#include "base/limits.h"
#include "base/text.h"

#define NAME_LETTERS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_.-"
#define NAME_LENGTH_MAX 31
#define SEPARATORS ", \t\n"
#define DURATION_DIGITS_MAX 6
/* The shell functions of OCF read these for every agent. */
#define COMMON_PARAMETERS "trace_ra trace_file trace_dir OCF_CHECK_LEVEL"

static bool word_is_id(const char *word, size_t length)
{
	return length > 0 && strchr("-.", word[0]) == NULL && strspn(word, NAME_LETTERS) >= length;
}

static bool is_name(const char *value)
{
	return word_is_id(value, strlen(value)) && strlen(value) <= NAME_LENGTH_MAX;
}

static bool is_id(const char *value)
{
	return word_is_id(value, strlen(value));
}

static bool is_name_list(const char *value)
{
	for (value += strspn(value, SEPARATORS); *value != '\0';
	     value += strspn(value, SEPARATORS)) {
		const size_t length = strcspn(value, SEPARATORS);

		if (!word_is_id(value, length) || length > NAME_LENGTH_MAX) {
			return false;
		}
		value += length;
	}
	return true;
}

static bool is_boolean(const char *value)
{
	return cib_parameter_is_true(value) || cib_is_false(value);
}

/* The agent takes a whole number with a unit, and at least one second. */
static bool is_duration(const char *value)
{
	const size_t digits = strspn(value, "0123456789");
	const char *unit = value + digits;

	return digits > 0 && digits <= DURATION_DIGITS_MAX && value[0] != '0' &&
	       strpbrk(unit, " .uU") == NULL && cib_duration_s(value) > 0 &&
	       (strncasecmp(unit, "ms", 2) != 0 || digits > 3);
}

static bool is_path(const char *value)
{
	return value[0] == '/';
}

static bool is_activation(const char *value)
{
	return text_list_has("ew sw sr ro off", value);
}

#define BOOLEAN is_boolean, "true or false"
#define VOLUMES is_name_list, "a list of volume names"

static const struct parameter {
	const char *agent, *name;
	const char *fallback; /* NULL: the parameter is required. */
	bool (*is_valid)(const char *value);
	const char *expected;
} parameters[] = {
	{ "vxclust", "config", "", is_path, "an absolute path" },
	{ "vxclust", "join_timeout", "", is_duration, "a duration such as 180s or 3min" },
	{ "vxclust", "allow_fencing_disabled", "false", BOOLEAN },
	{ "vxdg", "diskgroup", NULL, is_name, "the name of a disk group" },
	{ "vxdg", "dgid", "", is_id, "the id of a disk group" },
	{ "vxdg", "activation", "sw", is_activation, "ew, sw, sr, ro or off" },
	{ "vxdg", "volumes", "", VOLUMES },
	{ "vxdg", "io_test", "", VOLUMES },
	{ "vxdg", "deport_on_stop", "false", BOOLEAN },
	{ "vxdg", "start_volumes", "true", BOOLEAN },
	{ "vxdg", "private", "false", BOOLEAN },
	{ "vxvol", "diskgroup", NULL, is_name, "the name of a disk group" },
	{ "vxvol", "volume", NULL, is_name, "the name of a volume" },
	{ "vxvol", "require_exclusive", "true", BOOLEAN },
	{ "vxtape", "device", NULL, is_path, "an absolute path" },
};

/* An invalid value is left out of "parameters". */
static void add_parameter(const struct parameter *parameter, const char *given,
			  struct json_object *item)
{
	struct json_object *values = fact_get(item, "parameters");
	const char *value = given[0] != '\0' ? given : parameter->fallback;

	if (value == NULL || (value[0] != '\0' && !parameter->is_valid(value))) {
		struct json_object *fault = fact_add_item(item, "faults");

		fact_set_text(fault, "name", "%s", parameter->name);
		fact_set_text(fault, "value", "%s", given);
		fact_set_text(fault, "expected", "%s", parameter->expected);
	} else if (parameter->is_valid == is_boolean) {
		fact_set_flag(values, parameter->name, cib_parameter_is_true(value));
	} else {
		fact_set_text(values, parameter->name, "%s", value);
	}
}

/* Returns true if several nodes may have the resource in its highest role. */
static bool runs_on_many(const xmlNode *primitive)
{
	const xmlNode *top = resource_top(primitive);
	const bool promotes = resource_is_promotable(primitive);
	const char *limit =
		element_pair(top, "meta_attributes", promotes ? "promoted-max" : "clone-max");

	return limit != NULL ? strtol(limit, NULL, 10) > 1
			     : resource_is_cloned(primitive) && !promotes;
}

void settings_parameters(const xmlNode *cib, const xmlNode *primitive, struct json_object *item)
{
	struct json_object *given = resource_parameters(cib, primitive);

	json_object_object_add(item, "parameters", facts_new());
	fact_set_flag(item, "runs_on_many", runs_on_many(primitive));
	for (size_t i = 0; i < VX_COUNT_OF(parameters); i++) {
		if (resource_has_agent(cib, primitive, parameters[i].agent)) {
			add_parameter(&parameters[i], fact_text(given, parameters[i].name), item);
			json_object_object_del(given, parameters[i].name);
		}
	}
	json_object_object_foreach(given, name, value)
	{
		(void)value;
		/* A group or a clone may have parameters for its other members. */
		if (!text_list_has(COMMON_PARAMETERS, name) &&
		    resource_parameter(cib, primitive, name)[0] != '\0') {
			fact_add_word(item, "unknown", name);
		}
	}
	json_object_put(given);
}
