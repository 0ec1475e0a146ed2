// SPDX-License-Identifier: GPL-2.0-or-later
/* vxdctl check: the findings as text or JSON, and the exit code. */
#include "vxconfigd/cmd/check/check.h"

#include <unistd.h>

#include "base/facts.h"
#include "base/limits.h"
#include "vxconfigd/cmd/check/check_gather.h"
#include "vxconfigd/cmd/check/check_rules.h"
#include "vxconfigd/cmd/print/json.h"

#define STATUS_WIDTH 8
#define ID_WIDTH 20
#define COMMAND_INDENT 11

/* The lists of commands that a finding may have. */
static const char *const tools[] = { "pcs", "crmsh" };

struct check_tally {
	size_t errors, warnings, skipped;
	const char *result, *phrase;
	int exit_code;
};

static struct check_tally check_count(const struct json_object *report)
{
	struct check_tally tally = { .result = "fit", .phrase = "is fit" };

	FACT_FOR_EACH (finding, report, "findings") {
		tally.errors += fact_is(finding, "status", "error");
		tally.warnings += fact_is(finding, "status", "warning");
		tally.skipped += fact_is(finding, "status", "skipped");
	}
	if (tally.errors > 0) {
		tally.result = "unfit";
		tally.phrase = "is not fit";
		tally.exit_code = CHECK_EXIT_UNFIT;
	} else if (tally.skipped > 0) {
		tally.result = "incomplete";
		tally.phrase = "could not be checked in whole";
		tally.exit_code = CHECK_EXIT_INCOMPLETE;
	}
	return tally;
}

static void check_print_json(const struct json_object *report, const char *node,
			     const struct check_tally *tally, bool quiet, FILE *out)
{
	static const char *const key[] = { "id", "status", "text", "remedy" };
	struct json_object *root = facts_new();

	json_add_text(root, "node", node);
	json_add_text(root, "result", tally->result);
	json_add_number(root, "errors", tally->errors);
	json_add_number(root, "warnings", tally->warnings);
	json_add_number(root, "skipped", tally->skipped);

	struct json_object *list = json_list(root, "findings");

	FACT_FOR_EACH (finding, report, "findings") {
		if (quiet && fact_is(finding, "status", "ok")) {
			continue;
		}

		struct json_object *entry = json_entry(list);

		for (size_t i = 0; i < VX_COUNT_OF(key); i++) {
			json_add_text(entry, key[i], fact_text(finding, key[i]));
		}
		for (size_t i = 0; i < VX_COUNT_OF(tools); i++) {
			for (size_t k = 0; fact_word(finding, tools[i], k) != NULL; k++) {
				fact_add_word(entry, tools[i], fact_word(finding, tools[i], k));
			}
		}
	}
	json_print(root, out);
}

static void check_print_text(const struct json_object *report, const char *node,
			     const struct check_tally *tally, bool quiet, FILE *out)
{
	FACT_FOR_EACH (finding, report, "findings") {
		if (quiet && fact_is(finding, "status", "ok")) {
			continue;
		}
		fprintf(out, "%-*s %-*s %s\n", STATUS_WIDTH, fact_text(finding, "status"), ID_WIDTH,
			fact_text(finding, "id"), fact_text(finding, "text"));
		if (!fact_is(finding, "remedy", "")) {
			fprintf(out, "%-*s %-*s %s\n", STATUS_WIDTH, "", ID_WIDTH,
				"  remedy:", fact_text(finding, "remedy"));
		}
		for (size_t i = 0; i < VX_COUNT_OF(tools); i++) {
			for (size_t k = 0; fact_word(finding, tools[i], k) != NULL; k++) {
				fprintf(out, "%*s%s\n", COMMAND_INDENT, "",
					fact_word(finding, tools[i], k));
			}
		}
	}
	fprintf(out, "Node %s %s: %zu error%s, %zu warning%s, %zu skipped.\n", node, tally->phrase,
		tally->errors, tally->errors == 1 ? "" : "s", tally->warnings,
		tally->warnings == 1 ? "" : "s", tally->skipped);
}

int check_print(const struct json_object *report, const char *node, bool json, bool quiet,
		FILE *out)
{
	struct check_tally tally = check_count(report);

	(json ? check_print_json : check_print_text)(report, node, &tally, quiet, out);
	return tally.exit_code;
}

int check_run(const struct command *command, FILE *out)
{
	char node[VX_NODENAME_MAX + 1] = "";
	struct json_object *facts = check_gather();
	struct json_object *report = check_judge(facts);

	gethostname(node, sizeof(node) - 1);

	int exit_code = check_print(report, node, command_has(command, "json"),
				    command_has(command, "quiet"), out);

	json_object_put(report);
	json_object_put(facts);
	return exit_code;
}
