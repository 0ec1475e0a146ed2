// SPDX-License-Identifier: GPL-2.0-or-later
/* The rows of api/verbs.def name only what exists, and decide which flags a request may have. */
#include <string.h>

#include "base/limits.h"
#include "base/text.h"
#include "tests/unit/lib/suite.h"
#include "vxconfigd/cmd/cli/utilities.h"

static const struct tool *const tools[] = {
#define UTILITY_TOOL(name) &name##_tool,
	UTILITIES(UTILITY_TOOL)
#undef UTILITY_TOOL
};

static const char typed_attributes[] =
#define ATTRIBUTE(name, type) #name " "
#define NARROWER(tool, verb, name, type)
#include "vxconfigd/api/attributes.def"
	"*";

static void assert_listed(const struct verb *verb, const char *words, const char *list)
{
	for (const char *at = words ?: ""; *at != '\0'; at = text_list_next(at)) {
		ck_assert_msg(text_list_find(list, at, strcspn(at, " ")) >= 0, "%s %s: %s",
			      verb->tool, verb->name, at);
	}
}

START_LOOP_TEST(the_options_of_a_row_exist, 0, VX_COUNT_OF(tools))
{
	const struct tool *tool = tools[_i];
	char names[1024] = "";

	for (const struct tool_option *option = tool->option; option->name != NULL; option++) {
		ck_assert_msg(option->use != OPTION_FLAG || flag_of_option(option->name) != NULL,
			      "%s --%s is not in flags.def", tool->name, option->name);
		text_append(names, sizeof(names), "%s ", option->name);
	}
	ck_assert_ptr_nonnull(verb_next(tool->name, NULL));
	for (const struct verb *verb = NULL; (verb = verb_next(tool->name, verb)) != NULL;) {
		assert_listed(verb, verb->options, names);
		ck_assert(verb_is_only(verb) == tool->verbless);
	}
}
END_TEST

START_TEST(the_attributes_of_a_planner_have_types)
{
	for (const struct verb *verb = verb_table; verb < verb_table + VERB_COUNT; verb++) {
		if (verb->on_master) {
			assert_listed(verb, verb->sent.differs ? verb->sent.attrs : verb->attrs,
				      typed_attributes);
		}
	}
}
END_TEST

static const struct {
	char *flag;
	enum verb_id verb;
	bool is_taken;
} flags[] = {
	{ "o:slow", VERB_vxplex_att, true },
	{ "o:slow=5", VERB_vxplex_att, true },
	{ "o:slowly", VERB_vxplex_att, false },
	{ "o:iosize=1m", VERB_vxplex_att, true },
	{ "o:iosize", VERB_vxplex_att, false },
	{ "o:fmr=on", VERB_vxplex_att, false },
	{ "o:", VERB_vxplex_att, false },
	{ "o:useclonedev=off", VERB_vxdg_import, true },
	{ "o:useclonedev=o", VERB_vxdg_import, false },
	{ "o:useclonedev=updateid", VERB_vxdg_import, false },
	{ "n=other", VERB_vxdg_deport, true },
	{ "n", VERB_vxdg_deport, false },
	{ "n=other", VERB_vxdg_destroy, false },
	{ "s", VERB_vxrecover_recover, true },
	{ "dry-run", VERB_vxvol_setlen, true },
};

START_LOOP_TEST(a_row_decides_on_the_flags, 0, VX_COUNT_OF(flags))
{
	Vx__Request request = request_of_verb(flags[_i].verb);
	char *flag = flags[_i].flag;

	request.flag = &flag;
	request.n_flag = 1;
	ck_assert_ptr_eq(verb_unknown_flag(request_verb(&request), &request),
			 flags[_i].is_taken ? NULL : flag);
}
END_TEST
