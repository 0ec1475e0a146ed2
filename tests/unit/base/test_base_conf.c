// SPDX-License-Identifier: GPL-2.0-or-later
/* vxha.conf as people type it: each ordinary form gives the clean value, or a message with a cause.
 */
#include <errno.h>
#include <iconv.h>
#include <string.h>

#include "base/conf/conf.h"
#include "base/conf/conf_text.h"
#include "base/errors.h"
#include "base/limits.h"
#include "tests/unit/lib/suite.h"
#include "tests/unit/lib/temp.h"

#define BOM "\xef\xbb\xbf"

static char reason[VX_REASON_MAX];

static int read_bytes(const char *bytes, size_t length, struct conf **out_conf)
{
	char path[TEMP_PATH_MAX];
	int fd, rc;

	temp_template(path);
	fd = mkstemp(path);
	ck_assert_int_ge(fd, 0);
	ck_assert_int_eq(write(fd, bytes, length), length);
	close(fd);
	rc = conf_read(path, out_conf, reason);
	unlink(path);
	return rc;
}

static void expect_bytes(const char *bytes, size_t length, enum conf_key key, const char *value)
{
	struct conf *conf = NULL;

	ck_assert_msg(read_bytes(bytes, length, &conf) == 0, "%s", reason);
	ck_assert_str_eq(conf_get(conf, key), value);
	ck_assert_pstr_eq(conf_warning(conf, 0), NULL);
	conf_free(conf);
}

static const char *const two_disks[] = {
	"disks = /d/a /d/b\n",
	"disks=/d/a\t/d/b",
	"disks = /d/a\ndebug = no\ndisks = /d/b\n",
	"disks = /d/a\ndisks += /d/b\n",
	"disks = /d/a, /d/b\n",
	"disks = /d/a,/d/b,\n",
	"disks = /d/a , /d/b\n",
	"disks = /d/a; /d/b;\n",
	"disks = /d/a;/d/b\n",
	"disks = \"/d/a\" '/d/b'\n",
	"disks = \"/d/a\",\"/d/b\"\n",
	"disks = \"/d/a /d/b\"\n",
	"disks = ' /d/a, /d/b '\n",
	"disks = \xe2\x80\x9c/d/a\xe2\x80\x9d \xe2\x80\x98/d/b\xe2\x80\x99\n",
	"disks = [ \"/d/a\", \"/d/b\" ]\n",
	"disks=(/d/a /d/b)\n",
	"disks = [\n  \"/d/a\", # the first\n  \"/d/b\",\n]\n",
	"disks:\n  - /d/a\n  - /d/b\n",
	"DISKS = /d/a /d/b\n",
	"  Disks: /d/a /d/b\n",
	"disks /d/a /d/b\n",
	"\"disks\" = /d/a /d/b\n",
	"\357\273\277disks = /d/a\n\357\273\277disks = /d/b\n",
	"# settings\rdisks = /d/a\rdisks = /d/b\r",
	"disks = /d/a \\\r\n\t/d/b\r\n",
	"disks\302\240=\302\240/d/a\302\240/d/b\xe2\x80\x8b\n",
	"# gr\366\337er\ndisks =\xa0/d/a /d/b\n",
	"disks = /d/a \\\n# /d/old \\\n/d/b\n",
	"disks = /d/a /d/\\\nb\n",
	"disks = /d/a /d/b \\\ndebug = yes\n",
	"disks = /d/a,\n        /d/b\n",
	"disks =\n  /d/a\n  /d/b\n",
	"disks = /d/a /d/b # Bob's, not /d/c\n",
	"disks = /d/a /d/b ; the new array\n",
	"disks = /d/a /d/b // the new array\n",
	"; disks = /d/c\n// disks = /d/d\n# a comment goes no further \\\ndisks = /d/a /d/b\n\x1a",
};

TEST_CASE("all", .timeout_s = 60);

START_LOOP_TEST(forms_of_a_list_give_the_clean_one, 0, VX_COUNT_OF(two_disks))
{
	expect_bytes(two_disks[_i], strlen(two_disks[_i]), CONF_disks, "/d/a /d/b");
}
END_TEST

static const struct {
	const char *text;
	enum conf_key key;
	const char *value;
} values[] = {
	{ "disks = /d/{a,b} /d/[a,b]x {/e,/f}/*", CONF_disks, "/d/{a,b} /d/[a,b]x {/e,/f}/*" },
	{ "disks = /d/{a, b}, /e/{ c,{d,e} }", CONF_disks, "/d/{a,b} /e/{c,{d,e}}" },
	{ "disks = /d/sd{b..d} /d/{08..10}", CONF_disks, "/d/sd{b,c,d} /d/{08,09,10}" },
	{ "disks = \"/my disks/*\" /d/'a b'", CONF_disks, "/my\\ disks/* /d/a\\ b" },
	{ "disks = /my\\ disks/\\*", CONF_disks, "/my\\ disks/\\*" },
	{ "disks = \"/d/#1\" /d/b#2", CONF_disks, "/d/#1 /d/b" },
	{ "disks = /bob's/a /al's/b", CONF_disks, "/bob's/a /al's/b" },
	{ "disks = /d/ip-10.0.0.1:3260=x/M\xc3\xa0 /d/\xe9", CONF_disks,
	  "/d/ip-10.0.0.1:3260=x/M\xc3\xa0 /d/\xe9" },
	{ "debug = True", CONF_debug, "yes" },
	{ "debug = 'on';", CONF_debug, "yes" },
	{ "debug = 1 ; for now", CONF_debug, "yes" },
	{ "debug = yes\ndebug = on", CONF_debug, "yes" },
	{ "Realtime = FALSE // in a container", CONF_realtime, "no" },
	{ "fencing = \"Unsafe_None\"", CONF_fencing, "unsafe-none" },
	{ "fencing = unsafe\xe2\x80\x93none", CONF_fencing, "unsafe-none" },
	{ "disk-identity = NODE", CONF_disk_identity, "node" },
	{ "io_backend = io_uring", CONF_io_backend, "io_uring" },
	{ "io_backend = IO-URING", CONF_io_backend, "io_uring" },
	{ "io_threads = \\\n +04", CONF_io_threads, "4" },
	{ "io_timeout_s = 90.0", CONF_io_timeout_s, "90" },
	{ "io_timeout_s = 90s", CONF_io_timeout_s, "90" },
	{ "io_timeout_s = 1,5 min", CONF_io_timeout_s, "90" },
	{ "resync_slow_ms = 0.25s", CONF_resync_slow_ms, "250" },
	{ "dirty_max_mib = 2 GiB", CONF_dirty_max_mib, "2048" },
};

START_LOOP_TEST(values_are_cleaned, 0, VX_COUNT_OF(values))
{
	expect_bytes(values[_i].text, strlen(values[_i].text), values[_i].key, values[_i].value);
}
END_TEST

static const struct {
	const char *text, *message;
} refusals[] = {
	{ "\r\n\r\ndisks = /d/a \"/d/b", ":3: disks = \"/d/b: a quote has no partner" },
	{ "disks = /d/a\"", ":1: disks = /d/a\": a quote has no partner" },
	{ "disks = /d/{a,b /d/c", ":1: disks = /d/{a,b /d/c: a brace is not closed" },
	{ "disks = /d/{a b}", "a blank stands within braces" },
	{ "disks = /d/{1..z}", "this range is not understood" },
	{ "disks = /d/{1..99999}", "this range is not understood" },
	{ "disks = [ /d/a", "the bracket around the list is not closed" },
	{ "disks = /d/a ;/d/b", "disks = ;/d/b: this could be a comment or more disks" },
	{ "disks = /d/a // not /d/b", "this could be a comment or more disks" },
	{ "disks = /d/a\\\n/d/b", ":1: the next line could be the rest of this path" },
	{ "disks = /d/\x1b[Aa", "a control character stands in a pattern" },
	{ "disks = \"\"", "but not nothing" },
	{ "disks = /d/a\nand more", ":2: not `key = value`: 'and more'" },
	{ "disks = /d/a\n[global]",
	  ":2: not `key = value`: '[global]'; this file has no sections" },
	{ "disks extra = /d/a", "unknown key 'disks extra'" },
	{ "debug = no\n/d/a", ":2: not `key = value`" },
	{ "debug = yes; realtime = no", "each setting needs a line of its own" },
	{ "disks = /d/a; debug = yes", "each setting needs a line of its own" },
	{ "debug = yes no", "may be yes|no" },
	{ "dirty_max_mib = 32,768", "write the number without a separator" },
	{ "dirty_max_mib = 1.000", "write the number without a separator" },
	{ "dirty_max_mib = 32 GB", "write MiB, GiB or TiB" },
	{ "io_timeout_s = 1.5", "may be 0-86400, in whole numbers" },
	{ "io_timeout_s = 25h", "may be 0-86400" },
	{ "io_threads = 2s", "may be 0-8" },
};

START_LOOP_TEST(ambiguous_forms_are_refused_with_the_cause, 0, VX_COUNT_OF(refusals))
{
	struct conf *conf = NULL;

	ck_assert_int_eq(read_bytes(refusals[_i].text, strlen(refusals[_i].text), &conf),
			 -VX_E_SYNTAX);
	ck_assert_msg(strstr(reason, refusals[_i].message) != NULL, "%s", reason);
}
END_TEST

/* Earlier releases accepted these files, so they keep their meaning. */
static const struct {
	const char *text;
	enum conf_key key;
	const char *value, *warning;
} doubts[] = {
	{ "debug = no\ndebug = yes", CONF_debug, "yes",
	  ":2: debug = yes replaces the value no of" },
	{ "disks = /d/a b", CONF_disks, "/d/a b", ":1: disks = b: this is no absolute path" },
	{ "disks = /d/a,b", CONF_disks, "/d/a,b", ":1: disks = /d/a,b: this is read as one path" },
};

START_LOOP_TEST(doubtful_forms_get_a_warning, 0, VX_COUNT_OF(doubts))
{
	struct conf *conf = NULL;

	ck_assert_int_eq(read_bytes(doubts[_i].text, strlen(doubts[_i].text), &conf), 0);
	ck_assert_str_eq(conf_get(conf, doubts[_i].key), doubts[_i].value);
	ck_assert_ptr_nonnull(conf_warning(conf, 0));
	ck_assert_ptr_nonnull(strstr(conf_warning(conf, 0), doubts[_i].warning));
	conf_free(conf);
}
END_TEST

static const struct {
	const char *name;
	bool mark;
} encodings[] = { { "UTF-16LE", true },	 { "UTF-16BE", true }, { "UTF-16LE", false },
		  { "UTF-16BE", false }, { "UTF-32LE", true }, { "UTF-32BE", true } };

START_LOOP_TEST(wide_encodings_are_refused, 0, VX_COUNT_OF(encodings))
{
	char text[] = BOM "disks = /d/\xc3\xa4\r\n# the end", wide[256];
	char *in = text + (encodings[_i].mark ? 0 : strlen(BOM)), *out = wide;
	size_t in_left = strlen(in), out_left = sizeof(wide), length;
	iconv_t converter = iconv_open(encodings[_i].name, "UTF-8");
	struct conf *conf = NULL;

	ck_assert_uint_eq(iconv(converter, &in, &in_left, &out, &out_left), 0);
	iconv_close(converter);
	length = (size_t)(out - wide);
	ck_assert_int_eq(read_bytes(wide, length, &conf), -EILSEQ);
	ck_assert_ptr_nonnull(
		strstr(reason, "UTF-16 or UTF-32; save it as UTF-8, or convert it with iconv"));
}
END_TEST

START_TEST(nul_bytes_hide_nothing)
{
	static const char padded[] = "disks = /d/a\n\0\0\0", within[] = "disks = /d/a\0 /d/b\n";
	struct conf *conf = NULL;

	expect_bytes(padded, sizeof(padded), CONF_disks, "/d/a");
	ck_assert_int_eq(read_bytes(within, sizeof(within) - 1, &conf), -VX_E_SYNTAX);
}
END_TEST

START_TEST(a_line_has_any_length_and_a_file_a_limit)
{
	static char text[CONF_TEXT_MAX + 1];
	int length = sprintf(text, "disks =");
	struct conf *conf = NULL;

	for (int i = 0; i < 2000; i++) {
		length += sprintf(text + length, " /dev/disk/by-id/wwn-0x6%031d", i);
	}
	expect_bytes(text, (size_t)length, CONF_disks, text + strlen("disks = "));
	memset(text, '#', sizeof(text));
	ck_assert_int_eq(read_bytes(text, sizeof(text), &conf), -EFBIG);
}
END_TEST

/* Any text gives a value or a message; under the sanitizers this also checks the bounds. */
START_TEST(random_text_is_read_or_refused)
{
	static const char *const pieces[] = { "disks=", "debug ", "/a", " ", "\n", "\\", "\"",
					      "'",	"{",	  "}",	"[", "]",  "(",	 ",",
					      ";",	"..",	  "1",	"#", "//", "- ", "\xe2" };
	uint32_t random = 1;

	for (int round = 0; round < 3000; round++) {
		char text[256] = "disks = ", *end = strchr(text, '\0');
		struct conf *conf = NULL;
		int rc;

		for (int i = 0; i < round % 12; i++) {
			random = random * 1664525 + 1013904223;
			end = stpcpy(end, pieces[(random >> 16) % VX_COUNT_OF(pieces)]);
		}
		rc = read_bytes(text, strlen(text), &conf);
		ck_assert_msg(rc == 0 ? conf_get(conf, CONF_disks)[0] != '\0' : rc == -VX_E_SYNTAX,
			      "%s", text);
		conf_free(conf);
	}
}
END_TEST
