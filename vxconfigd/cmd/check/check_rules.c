// SPDX-License-Identifier: GPL-2.0-or-later
/* The report of `vxdctl check`, and the order in which the rules add to it. */
#include "vxconfigd/cmd/check/check_rules.h"

#include <assert.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "base/limits.h"
#include "base/text.h"

#define CHECK_TEXT_SIZE 1024

/* Texts hold names from files and other programs, which must not reach a terminal raw. */
static void finding_set(struct json_object *finding, const char *key, const char *format,
			va_list arguments)
{
	char text[CHECK_TEXT_SIZE], plain[CHECK_TEXT_SIZE];

	vsnprintf(text, sizeof(text), format, arguments);
	text_escape(text, plain, sizeof(plain));
	fact_set_text(finding, key, "%s", plain);
}

static struct json_object *finding_new(struct check *check, enum check_status status,
				       const char *id)
{
	static const char *const name[] = {
		[CHECK_OK] = "ok",
		[CHECK_WARNING] = "warning",
		[CHECK_ERROR] = "error",
		[CHECK_SKIPPED] = "skipped",
	};
	struct json_object *finding = fact_add_item(check->report, "findings");

	fact_set_text(finding, "id", "%s", id);
	fact_set_text(finding, "status", "%s", name[status]);
	return finding;
}

void check_add(struct check *check, enum check_status status, const char *id, const char *format,
	       ...)
{
	va_list arguments;

	va_start(arguments, format);
	finding_set(finding_new(check, status, id), "text", format, arguments);
	va_end(arguments);
}

void check_remedy(struct check *check, const char *format, ...)
{
	size_t count = fact_count(check->report, "findings");
	va_list arguments;

	assert(count > 0);
	va_start(arguments, format);
	finding_set(fact_item(check->report, "findings", count - 1), "remedy", format, arguments);
	va_end(arguments);
}

void check_commands(struct check *check, const struct json_object *object)
{
	static const char *const tools[] = { "pcs", "crmsh" };
	struct json_object *finding =
		fact_item(check->report, "findings", fact_count(check->report, "findings") - 1);
	char plain[CHECK_TEXT_SIZE];

	for (size_t i = 0; i < VX_COUNT_OF(tools); i++) {
		for (size_t k = 0; fact_word(object, tools[i], k) != NULL; k++) {
			text_escape(fact_word(object, tools[i], k), plain, sizeof(plain));
			fact_add_word(finding, tools[i], plain);
		}
	}
}

const struct json_object *check_managed_node(const struct json_object *management, const char *name)
{
	FACT_FOR_EACH (node, management, "nodes") {
		if (fact_is(node, "name", name)) {
			return node;
		}
	}
	return NULL;
}

void check_else_ok(struct check *check, const char *id, const char *format, ...)
{
	va_list arguments;

	FACT_FOR_EACH (finding, check->report, "findings") {
		if (fact_is(finding, "id", id)) {
			return;
		}
	}
	va_start(arguments, format);
	finding_set(finding_new(check, CHECK_OK, id), "text", format, arguments);
	va_end(arguments);
}

static bool check_needs(struct check *check, const char *id, const struct json_object *section,
			const char *name, const char *finding)
{
	if (fact_flag(section, "configured")) {
		return true;
	}
	check_add(check, CHECK_SKIPPED, id, "The configuration of %s is not known.", name);
	check_remedy(check, "See the finding %s.", finding);
	return false;
}

bool check_needs_corosync(struct check *check, const char *id)
{
	return check_needs(check, id, check->corosync, "Corosync", "cluster.corosync");
}

bool check_needs_pacemaker(struct check *check, const char *id)
{
	return check_needs(check, id, check->pacemaker, "Pacemaker", "cluster.pacemaker");
}

void check_names_add(struct check_names *names, const char *name)
{
	static const char more[] = ", ...";
	size_t length = strlen(names->text);
	size_t room = sizeof(names->text) - length;

	if (strstr(names->text, more) == NULL) {
		if (strlen(", ") + strlen(name) + sizeof(more) <= room) {
			snprintf(names->text + length, room, "%s%s", length > 0 ? ", " : "", name);
		} else {
			snprintf(names->text + length, room, "%s", more);
		}
	}
	names->count++;
}

struct check_names check_names_of(const struct json_object *object, const char *key)
{
	struct check_names names = { 0 };

	for (size_t i = 0; fact_word(object, key, i) != NULL; i++) {
		check_names_add(&names, fact_word(object, key, i));
	}
	return names;
}

struct json_object *check_judge(const struct json_object *facts)
{
	struct check check = {
		.facts = facts,
		.conf = fact_get(facts, "conf"),
		.storage = fact_get(facts, "storage"),
		.vxclustd = fact_get(facts, "vxclustd"),
		.corosync = fact_get(facts, "corosync"),
		.pacemaker = fact_get(facts, "pacemaker"),
		.sbd = fact_get(facts, "sbd"),
		.report = facts_new(),
	};

	if (!fact_flag(facts, "root")) {
		check_add(&check, CHECK_SKIPPED, "user",
			  "Only root can inspect the devices, the daemons and the cluster.");
		check_remedy(&check, "Run vxdctl check as root.");
		return check.report;
	}
	check_node(&check);
	if (!check_only_votes(&check)) {
		check_disks(&check);
	}
	if (!check_is_standalone(&check)) {
		check_quorum(&check);
		check_fencing(&check);
		check_sbd(&check);
		check_resources(&check);
		check_hosts(&check);
	}
	check_versions(&check);
	return check.report;
}

struct json_object *check_judge_settings(const struct json_object *facts)
{
	struct check check = {
		.facts = facts,
		.conf = fact_get(facts, "conf"),
		.pacemaker = fact_get(facts, "pacemaker"),
		.report = facts_new(),
	};

	check_fencing_enabled(&check);
	(void)check_conf_parses(&check);
	return check.report;
}
