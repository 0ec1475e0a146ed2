// SPDX-License-Identifier: GPL-2.0-or-later
/* VxVM's spellings of the words of vxassist become one request. */
#include <stdlib.h>
#include <string.h>

#include "base/limits.h"
#include "tests/unit/lib/suite.h"
#include "vxconfigd/cmd/cli/assist_words.h"
#include "vxconfigd/cmd/cli/utilities.h"

static void request_print(const Vx__Request *request, FILE *out)
{
	fputs(request->verb, out);
	for (size_t i = 0; i < request->n_operand; i++) {
		fprintf(out, " %s", request->operand[i]);
	}
	for (size_t i = 0; i < request->n_attr; i++) {
		fprintf(out, " [%s=%s]", request->attr[i]->key, request->attr[i]->value);
	}
}

/* Returns the words of the request, or the complaint. The caller frees the text. */
static char *translate(const char *typed)
{
	char line[256], words[256], *argv[32] = { NULL }, *text = NULL;
	struct command *command = NULL;
	struct tool_io io = { 0 };
	int argc = 0, exit_code = 0;
	size_t size = 0;

	snprintf(line, sizeof(line), "vxassist -g data %s", typed);
	memcpy(words, line, sizeof(words));
	for (char *rest = words; rest != NULL;) {
		argv[argc++] = strsep(&rest, " ");
	}
	io.out = io.err = open_memstream(&text, &size);
	if (assist_words_begin(&io, &vxassist_tool, argc, argv, &command, &exit_code)) {
		ck_assert_str_eq(command_request(command)->command_line, line);
		ck_assert_str_eq(command_argument(command, "group"), "data");
		request_print(command_request(command), io.out);
		command_free(command);
	} else {
		ck_assert_int_ne(exit_code, 0);
	}
	fclose(io.out);
	return text;
}

static const struct {
	const char *typed, *expected;
} accepted[] = {
	{ "make v 1m ncols=3 stwidth=32k nmirrors=2",
	  "make v 1m [ncol=3] [stripeunit=32k] [nmirror=2]" },
	{ "make v 1m mirror=3 mirror=enclosure", "make v 1m [nmirror=3] [mirror=enclosure]" },
	{ "make alloc=d1,!d2 v 1m d3 alloc=d4", "make v 1m d3 d1 !d2 d4" },
	{ "make v 1m layout=mirror layout=log tag=a=1 tag=b",
	  "make v 1m [layout=mirror,log] [tag=a=1,b]" },
	{ "make v 1m logtype=dco drl=on dcoversion=20", "make v 1m [logtype=dco]" },
	{ "make v 1m nmirror=2 dcoversion=20", "make v 1m [nmirror=2] [logtype=dco]" },
	{ "add log v logtype=drl nlogs=2", "addlog v [nlog=2]" },
	{ "remove mirror v alloc=!d1", "remove mirror v !d1" },
	{ "add -b mirror v", "mirror v" },
	{ "addlog v ndcomirs=2 dcolen=264",
	  "vxha vxassist NOTICE V-80-1-1990 dcolen=264 has no effect: the length of a log follows "
	  "from that of the volume, and from regionsize=\naddlog v [nlog=2]" },
	{ "settag v loglen=1", "settag v loglen=1" },
	{ "-U gen make v 1m", "make v 1m [usetype=gen]" },
	{ "settag v ncols=3 alloc=x cachesize=1 a=", "settag v ncols=3 alloc=x cachesize=1 a" },
}, refused[] = {
	{ "make v 1m ncol=2 ncols=3", "ncol is given twice" },
	{ "-U gen make v 1m usetype=fsgen", "usetype is given twice" },
	{ "make v 1m alloc=", "an empty word" },
	{ "remove volume v alloc=w", "alloc: unknown attribute" },
	{ "remove volume v alloc=!d1,w", "alloc: unknown attribute" },
	{ "setrule v fast", "vxha has no allocation rules; mirror=TAG" },
	{ "snapshot v cachesize=1m", "vxha has no space-optimized snapshots in this command" },
};

START_LOOP_TEST(spellings_are_translated, 0, VX_COUNT_OF(accepted))
{
	char *text = translate(accepted[_i].typed);

	ck_assert_str_eq(text, accepted[_i].expected);
	free(text);
}
END_TEST

START_LOOP_TEST(conflicts_and_missing_features_are_refused, 0, VX_COUNT_OF(refused))
{
	char *text = translate(refused[_i].typed);

	ck_assert_msg(strstr(text, refused[_i].expected) != NULL, "%s", text);
	free(text);
}
END_TEST
