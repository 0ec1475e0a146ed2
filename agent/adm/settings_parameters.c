// SPDX-License-Identifier: GPL-2.0-or-later
/* The parameters of vxha's agents as facts, and what is wrong with them in any cluster. */
#include "agent/adm/settings.h"

#include <stdlib.h>
#include <string.h>

#include <json-c/json_object.h>
#include <json-c/linkhash.h>

#include "agent/adm/parameters.h"
#include "agent/pacemaker/cib_tree.h"
#include "base/facts.h"
#include "base/text.h"

/* The shell functions of OCF read these for every agent. */
#define COMMON_PARAMETERS "trace_ra trace_file trace_dir OCF_CHECK_LEVEL"

/* An invalid value is left out of "parameters". */
static void add_parameter(const struct parameter *parameter, const char *given,
			  struct json_object *item)
{
	struct json_object *values = fact_get(item, "parameters");
	const char *value =
		given[0] == '\0' && parameter->fallback != NULL ? parameter->fallback : given;
	char *text = NULL;

	if (!parameter_parse(parameter, value, &text)) {
		struct json_object *fault = fact_add_item(item, "faults");

		fact_set_text(fault, "name", "%s", parameter->name);
		fact_set_text(fault, "value", "%s", given);
		fact_set_text(fault, "expected", "%s", parameter->expected);
	} else if (parameter->type == PARAMETER_BOOLEAN) {
		fact_set_flag(values, parameter->name, strcmp(text, "1") == 0);
	} else {
		fact_set_text(values, parameter->name, "%s", text);
	}
	free(text);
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
	for (size_t i = 0; parameter_at(i) != NULL; i++) {
		const struct parameter *parameter = parameter_at(i);

		if (resource_has_agent(cib, primitive, parameter->agent)) {
			add_parameter(parameter, fact_text(given, parameter->name), item);
			json_object_object_del(given, parameter->name);
		}
	}
	json_object_object_foreach(given, name, value)
	{
		(void)value;
		/* A group or a clone may have parameters for its other members. */
		if (!text_list_has(COMMON_PARAMETERS, name) &&
		    resource_pair(cib, primitive, "instance_attributes", name)[0] != '\0') {
			fact_add_word(item, "unknown", name);
		}
	}
	json_object_put(given);
}
