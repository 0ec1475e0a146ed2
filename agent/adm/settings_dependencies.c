// SPDX-License-Identifier: GPL-2.0-or-later
/* R52: which resource needs which, and the commands for the constraints that are missing. */
#include "agent/adm/settings.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <json-c/json_object.h>
#include <json-c/linkhash.h>

#include "agent/pacemaker/cib.h"
#include "agent/pacemaker/cib_tree.h"
#include "agent/pacemaker/constraints.h"
#include "base/facts.h"
#include "base/limits.h"
#include "base/text.h"

#define DEVICE_PREFIX "/dev/vx/"
#define DEVICE_FORMAT DEVICE_PREFIX "%7[a-z]%*[/]%63[A-Za-z0-9_.-]%*[/]%63[A-Za-z0-9_.-]"
#define WORD_SIZE 64
#define LINE_SIZE 1024
#define ORDERS (RELATION_STARTS_AFTER | RELATION_STOPS_BEFORE | RELATION_AFTER_PROMOTE)
#define COLOCATIONS (RELATION_RUNS_WITH | RELATION_WITH_PROMOTED)

struct survey {
	const xmlNode *cib, *resources;
	struct constraints *constraints;
	struct json_object *facts;
};

/* A resource, and what it uses. */
struct need {
	const xmlNode *dependent;
	const char *group, *volume;
	bool writes;
};

static const char *id_of(const xmlNode *element)
{
	return element_value(element, "id");
}

/* ---- the commands ---- */

__attribute__((format(printf, 3, 4))) static void
add_command(struct json_object *item, const char *tool, const char *format, ...)
{
	char line[LINE_SIZE];
	va_list arguments;

	va_start(arguments, format);
	vsnprintf(line, sizeof(line), format, arguments);
	va_end(arguments);
	fact_add_word(item, tool, line);
}

/* crmsh wants an id for the constraint, which a weaker one may have taken. */
static void choose_id(const struct survey *survey, const char *dependent, const char *word,
		      const char *provider, char out[LINE_SIZE])
{
	unsigned int number = 1;

	snprintf(out, LINE_SIZE, "%s-%s-%s", dependent, word, provider);
	while (element_find(survey->cib, "rsc_order", out) != NULL ||
	       element_find(survey->cib, "rsc_colocation", out) != NULL) {
		snprintf(out, LINE_SIZE, "%s-%s-%s-%u", dependent, word, provider, ++number);
	}
}

/* pcs refuses a second constraint between two resources without --force. */
static void add_constraints(const struct survey *survey, const char *dependent,
			    const char *provider, unsigned int wanted, unsigned int present,
			    struct json_object *item)
{
	const bool promoted = (wanted & RELATION_AFTER_PROMOTE) != 0;
	char id[LINE_SIZE];

	if ((wanted & ~present & ORDERS) != 0) {
		choose_id(survey, dependent, "after", provider, id);
		add_command(item, "pcs", "pcs constraint order %s %s then start %s%s",
			    promoted ? "promote" : "start", provider, dependent,
			    (present & RELATION_ANY_ORDER) != 0 ? " --force" : "");
		add_command(item, "crmsh", "crm configure order %s Mandatory: %s%s %s%s", id,
			    provider, promoted ? ":promote" : "", dependent,
			    promoted ? ":start" : "");
	}
	if ((wanted & ~present & COLOCATIONS) != 0) {
		choose_id(survey, dependent, "with", provider, id);
		add_command(item, "pcs", "pcs constraint colocation add %s with %s%s%s", dependent,
			    promoted ? "Promoted " : "", provider,
			    (present & RELATION_ANY_COLOCATION) != 0 ? " --force" : "");
		add_command(item, "crmsh", "crm configure colocation %s inf: %s %s%s", id,
			    dependent, provider, promoted ? ":Promoted" : "");
	}
}

static bool member_precedes(const xmlNode *member, const xmlNode *other)
{
	while (member != NULL && member != other) {
		member = member->next;
	}
	return member != NULL;
}

static void add_missing(struct survey *survey, const struct need *need, const xmlNode *provider,
			unsigned int wanted, unsigned int present)
{
	const xmlNode *dependent = need->dependent;
	const bool is_one_group = resource_top(dependent) == resource_top(provider);
	const xmlNode *from = is_one_group ? dependent : resource_top(dependent);
	const xmlNode *to = is_one_group ? provider : resource_top(provider);
	const unsigned int lacking = wanted & ~present;
	const bool is_conditional = resource_has_agent(survey->cib, provider, "vxclust") &&
				    !resource_has_agent(survey->cib, dependent, "vxdg");
	struct json_object *item = fact_add_item(survey->facts, "missing");

	fact_set_text(item, "dependent", "%s", id_of(dependent));
	fact_set_text(item, "provider", "%s", id_of(provider));
	fact_set_text(item, "group", "%s", is_conditional ? need->group : "");
	fact_set_text(item, "lacks", "%s",
		      (lacking & ORDERS) == 0	     ? "colocation"
		      : (lacking & COLOCATIONS) == 0 ? "order"
						     : "both");
	fact_set_flag(item, "promoted", (wanted & RELATION_AFTER_PROMOTE) != 0);
	if (is_one_group && member_precedes(dependent, provider)) {
		const char *group = id_of(dependent->parent);

		fact_set_flag(item, "reorders", true);
		add_command(item, "pcs", "pcs resource group add %s %s --before %s", group,
			    id_of(provider), id_of(dependent));
		add_command(
			item, "crmsh",
			"printf 'modgroup %s remove %s\\nmodgroup %s add %s before %s\\ncommit\\n' "
			"| crm configure",
			group, id_of(provider), group, id_of(provider), id_of(dependent));
	} else {
		add_constraints(survey, id_of(from), id_of(to), wanted, present, item);
	}
	if (!is_conditional) {
		constraints_assume(survey->constraints, from, to, wanted);
	}
}

/* ---- the needs ---- */

static bool provides(const struct survey *survey, const xmlNode *primitive, const char *agent,
		     const struct need *need)
{
	if (!resource_has_agent(survey->cib, primitive, agent)) {
		return false;
	}

	struct json_object *values = resource_parameters(survey->cib, primitive);
	const bool matches =
		strcmp(agent, "vxclust") == 0 ||
		(fact_is(values, "diskgroup", need->group) &&
		 (strcmp(agent, "vxdg") == 0 || fact_is(values, "volume", need->volume)));

	json_object_put(values);
	return matches;
}

/* The instances of a promotable clone that are not promoted may only read. */
static unsigned int relations_wanted(const struct need *need, const xmlNode *provider)
{
	const bool needs_promoted = need->writes && resource_is_promotable(provider) &&
				    !resource_is_cloned(need->dependent);

	return RELATION_STARTS_AFTER | RELATION_STOPS_BEFORE | RELATION_RUNS_WITH |
	       (needs_promoted ? RELATION_AFTER_PROMOTE | RELATION_WITH_PROMOTED : 0);
}

/* Any one resource of the agent will do. Returns false if the CIB has none for this need. */
static bool require(struct survey *survey, const struct need *need, const char *agent)
{
	const xmlNode *best = NULL;
	unsigned int best_present = 0;

	FOR_EACH_ELEMENT(provider, survey->resources, "primitive")
	{
		if (!provides(survey, provider, agent, need)) {
			continue;
		}

		const unsigned int present =
			constraints_between(survey->constraints, need->dependent, provider);

		if ((relations_wanted(need, provider) & ~present) == 0) {
			return true;
		}
		if (best == NULL || (best_present == 0 && present != 0)) {
			best = provider;
			best_present = present;
		}
	}
	if (best != NULL) {
		add_missing(survey, need, best, relations_wanted(need, best), best_present);
	}
	return best != NULL;
}

static void require_group(struct survey *survey, const struct need *need)
{
	if (!require(survey, need, "vxdg")) {
		(void)require(survey, need, "vxclust");
	}
}

static void survey_vxdg(struct survey *survey, const xmlNode *primitive, struct json_object *values)
{
	if (!cib_parameter_is_true(fact_text(values, "private"))) {
		(void)require(survey, &(struct need){ primitive, "", "", false }, "vxclust");
	}
}

static void survey_vxvol(struct survey *survey, const xmlNode *primitive,
			 struct json_object *values)
{
	require_group(survey,
		      &(struct need){ primitive, fact_text(values, "diskgroup"), "", true });
}

static bool mounts_read_only(const struct json_object *values)
{
	char options[LINE_SIZE];

	snprintf(options, sizeof(options), ",%s,", fact_text(values, "options"));
	return strstr(options, ",ro,") != NULL;
}

/* A clone cannot follow a vxvol, which runs on one node. */
static void survey_device(struct survey *survey, const xmlNode *primitive, const char *path,
			  bool writes)
{
	char directory[WORD_SIZE], group[WORD_SIZE], volume[WORD_SIZE];
	const struct need need = { primitive, group, volume, writes };

	if (sscanf(path, DEVICE_FORMAT, directory, group, volume) != 3 ||
	    !text_list_has("dsk rdsk blk", directory)) {
		return;
	}

	struct json_object *device = fact_add_item(survey->facts, "devices");

	fact_set_text(device, "resource", "%s", id_of(primitive));
	fact_set_text(device, "group", "%s", group);
	fact_set_text(device, "volume", "%s", volume);
	if (resource_is_cloned(primitive) || !require(survey, &need, "vxvol")) {
		require_group(survey, &need);
	}
}

static void survey_user(struct survey *survey, const xmlNode *primitive, struct json_object *values)
{
	json_object_object_foreach(values, name, value)
	{
		(void)name;
		for (const char *at = strstr(json_object_get_string(value), DEVICE_PREFIX);
		     at != NULL; at = strstr(at + 1, DEVICE_PREFIX)) {
			survey_device(survey, primitive, at, !mounts_read_only(values));
		}
	}
}

void settings_dependencies(const xmlNode *cib, struct json_object *facts)
{
	/* From the bottom up, because one new constraint may serve several resources. */
	static const struct {
		const char *agent; /* NULL: an agent of another provider */
		void (*survey)(struct survey *survey, const xmlNode *primitive,
			       struct json_object *values);
	} layers[] = { { "vxdg", survey_vxdg }, { "vxvol", survey_vxvol }, { NULL, survey_user } };
	struct survey survey = { cib, element_find(cib, "resources", NULL), constraints_read(cib),
				 facts };

	for (size_t i = 0; i < VX_COUNT_OF(layers); i++) {
		FOR_EACH_ELEMENT(primitive, survey.resources, "primitive")
		{
			if (resource_has_agent(cib, primitive, layers[i].agent) ==
			    (layers[i].agent != NULL)) {
				struct json_object *values = resource_parameters(cib, primitive);

				layers[i].survey(&survey, primitive, values);
				json_object_put(values);
			}
		}
	}
	constraints_free(survey.constraints);
}
