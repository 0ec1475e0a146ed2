// SPDX-License-Identifier: GPL-2.0-or-later
/* Applies the rules of problems.h to the model, and sorts what they find by severity. */
#include <stdarg.h>
#include <string.h>

#include "vxconfigd/cmd/print/json.h"
#include "vxconfigd/cmd/status/problems.h"

static const char *const severity_word[] = { "critical", "unknown", "warning" };

int status_code(const char *health)
{
	static const char *const words[] = { "ok", "warning", "critical" };
	int code = 0;

	while (code < (int)VX_COUNT_OF(words) && strcmp(health, words[code]) != 0) {
		code++;
	}
	return code;
}

static void set_formatted(struct json_object *problem, const char *key, const char *format,
			  va_list arguments)
{
	char text[2 * VX_REASON_MAX];

	vsnprintf(text, sizeof(text), format, arguments);
	json_add_text(problem, key, text);
}

void problem(struct judge *judge, enum severity severity, const char *id,
	     const struct json_object *object, const char *format, ...)
{
	const char *group = fact_text(object, "group");
	va_list arguments;

	judge->last = fact_add_item(judge->found, severity_word[severity]);
	json_add_text(judge->last, "id", id);
	json_add_text(judge->last, "severity", severity_word[severity]);
	fact_set_text(judge->last, "object", "%s%s%s", group, group[0] != '\0' ? "/" : "",
		      fact_text(object, "name"));
	va_start(arguments, format);
	set_formatted(judge->last, "text", format, arguments);
	va_end(arguments);
}

void remedy(struct judge *judge, const char *format, ...)
{
	va_list arguments;

	va_start(arguments, format);
	set_formatted(judge->last, "remedy", format, arguments);
	va_end(arguments);
}

void status_add_problems(struct json_object *model)
{
	static const struct {
		const char *list;
		void (*rule)(struct judge *judge, const struct json_object *item);
	} rules[] = {
		{ "volumes", judge_mounts },	 { "nodes", judge_node },
		{ "groups", judge_group },	 { "data_links", judge_link },
		{ "disks", judge_disk },	 { "volumes", judge_access },
		{ "volumes", judge_writes },	 { "volumes", judge_volume },
		{ "volumes", judge_unreadable }, { "tasks", judge_task },
		{ "snapshots", judge_snapshot }, { "restores", judge_restore },
		{ "caches", judge_cache },	 { "sites", judge_site },
		{ "volumes", judge_placement },	 { "volumes", judge_backup },
	};
	struct judge judge = {
		.model = model,
		.found = facts_new(),
		.lost = facts_new(),
		.lost_here = facts_new(),
		.failed = facts_new(),
		.blocking = facts_new(),
	};
	struct json_object *problems = fact_get(model, "problems");

	if (judge_daemons(&judge)) {
		judge_cluster(&judge);
		for (size_t i = 0; i < VX_COUNT_OF(rules); i++) {
			FACT_FOR_EACH (item, model, rules[i].list) {
				rules[i].rule(&judge, item);
			}
		}
	}
	judge_settings(&judge);
	judge_management(&judge);
	for (enum severity severity = 0; severity < SEVERITY_COUNT; severity++) {
		const char *word = severity_word[severity];

		for (size_t i = 0; i < fact_count(judge.found, word); i++) {
			json_object_array_add(problems,
					      json_object_get(fact_item(judge.found, word, i)));
		}
	}
	if (fact_count(model, "problems") > 0) {
		json_add_text(model, "health",
			      fact_text(fact_item(model, "problems", 0), "severity"));
	}
	json_object_put(judge.found);
	json_object_put(judge.lost);
	json_object_put(judge.lost_here);
	json_object_put(judge.failed);
	json_object_put(judge.blocking);
}
