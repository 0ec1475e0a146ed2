// SPDX-License-Identifier: GPL-2.0-or-later
/* The formats and search patterns of vxprint, and the objects that a name selects for vxstat. */
#include "base/errors.h"
#include "base/text.h"
#include "tests/unit/cmd/cmd_sample.h"
#include "tests/unit/lib/suite.h"
#include "vxconfigd/metadata/stat_select.h"
#include "vxconfigd/cmd/records/pattern.h"
#include "vxconfigd/cmd/records/print_listing.h"
#include "vxconfigd/cmd/print/unit.h"

#define VOLUMES LISTING_BIT(LISTING_VOL)
#define SEARCHED (VOLUMES | LISTING_BIT(LISTING_PLEX) | LISTING_BIT(LISTING_SD))

static struct sample_group group;
static struct syntax_error error;
static char shown[1 << 16];

static void setup(void)
{
	sample_group_init(&group);
}

static const char *show(const struct listing_choice *choice, const struct listing_style *style)
{
	FILE *out = fmemopen(shown, sizeof(shown), "w");
	struct listing list;

	shown[0] = '\0';
	listing_make(&list, &group.config, choice, NULL);
	print_listing(&list, style, out);
	listing_free(&list);
	fclose(out);
	return shown;
}

static bool filter(const void *ctx, const struct listing *list, const struct listing_item *item)
{
	return pattern_matches(ctx, list, item);
}

/* Returns the names of the records that match, or NULL after a syntax error. */
static const char *search(const char *text)
{
	struct listing_choice choice = { .classes = SEARCHED, .filter = filter };
	struct pattern *pattern;

	if (pattern_parse(text, SEARCHED, &pattern, &error) != 0) {
		return NULL;
	}
	choice.filter_ctx = pattern;
	show(&choice, &(struct listing_style){ .form = FORM_NAMES });
	pattern_free(pattern);
	for (char *at = strchr(shown, '\n'); at != NULL; at = strchr(at, '\n')) {
		*at = at[1] != '\0' ? ' ' : '\0';
	}
	return shown;
}

/* Returns the line of the named record, or of all records, or NULL after a syntax error. */
static const char *formatted(const char *text, const char *name)
{
	const struct listing_choice choice = { .name = (char **)&name, .name_count = name != NULL };
	struct listing_style style = { .form = FORM_NAMES };
	struct format *format;

	if (format_parse(text, &format, &error) != 0) {
		return NULL;
	}
	for (int i = 0; i < LISTING_CLASS_COUNT; i++) {
		style.format[i] = (format_classes(format) & LISTING_BIT(i)) != 0 ? format : NULL;
	}
	show(&choice, &style);
	format_free(format);
	return shown;
}

static const char *const searches[][2] = {
	{ "pl_subdisk.sd_dm_name == \"d1\"", "vol1-01" },
	{ "v_nplex > 0 && v_plex.pl_subdisk.sd_dm_name == \"d3\" && name == \"vol1\"", "vol1" },
	{ "as.as=\"vol1\"", "d1-01 d1-02 d2-01 d3-01" },
	{ "\"d2\" in (aslist.aslist.sd_disk)", "vol1" },
	{ "sd_disk in (\"d2\", \"d3\")", "d2-01 d3-01 d3-02" },
	{ "!assoc", "old-01" },
	{ "v_name = 'vol1'", "vol1" },
	{ "v_len >= 1g || pl_layout == STRIPE", "apps old-01" },
	{ "!(pl_state == ACTIVE)", "old-01 vol1-02" },
	{ "any v_plex.pl_state != \"active\"", "vol1" },
	{ "all v_plex.pl_state == ACTIVE", "apps" },
	{ "all 200000 > pl_sd.len", "old-01 vol1-03" },
	{ "sd_dm_offset + sd_len * 1 == 200m", "d1-02 d2-01" },
	{ "sd_len / 0 == 0 || sd_len - 1t > 0", "" },
	{ "/^d[12]-0[2-9]$/ || pl_name !~ /^vol/", "old-01 d1-02" },
	{ "pl_log == on && len == \"1024\"", "vol1-03" },
	{ "v_mode == 0600 && kstate == DISABLED", "apps" },
};

TEST_CASE("all", .setup = setup, .timeout_s = 60);

START_LOOP_TEST(a_pattern_selects_records, 0, VX_COUNT_OF(searches))
{
	ck_assert_pstr_eq(search(searches[_i][0]), searches[_i][1]);
}
END_TEST

static const char *const formats[][3] = {
	{ "%type %dgname %name %admin_state %kstate", "vol1", "v data vol1 ACTIVE ENABLED\n" },
	{ "%da_name %dm %plex %vol %dev_offset", "d1-02", "sdb d1 vol1-01 vol1 365536\n" },
	{ "%{name:6}|%{name:-6}|%{len:2}|100%%", "apps", "  apps|apps  |2097152|100%\n" },
	{ "%{comment|device|name}.%device.%{device:2*}.%{nope:*}.", "apps", "apps.-.  ..\n" },
	{ "%plex %{aslist.aslist.disk}", "vol1", "vol1-01,vol1-02,vol1-03 d1,d2,d3\n" },
	{ "%align %rec_type", "data", "16 dg\n" },
	{ "plex,sd:%len", "old-01", "2048\n" },
	{ "plex,sd:%len", "d1", "d1\n" },
	{ "size:%len", "d1", "size:2031616\n" },
};

START_LOOP_TEST(a_format_prints_fields, 0, VX_COUNT_OF(formats))
{
	ck_assert_pstr_eq(formatted(formats[_i][0], formats[_i][1]), formats[_i][2]);
}
END_TEST

static const struct {
	bool pattern;
	const char *text;
	size_t position;
	const char *reason;
} mistakes[] = {
	{ true, "name == vol1", 9, "double quotes" },
	{ true, "name == \"\xc3\xa4\" )", 13, "end of the pattern" },
	{ true, "name == \"vol", 9, "not closed" },
	{ true, "len > \"big\"", 5, "a number is compared with text" },
	{ true, "len > 1x", 7, "not a number" },
	{ true, "len.name", 4, "names no record" },
	{ true, "aslist.as.aslist.as.name", 21, "at most 4 parts" },
	{ true, "(((((((((((((((((len", 17, "nested" },
	{ true, "all (len > 1 || log)", 1, "one comparison" },
	{ true, "name ~ /(a{99}){99}/", 8, "too many repetitions" },
	{ true, "name ~ /(a)\\1/", 8, "back references" },
	{ true, "name ~ /(/", 8, "regular expression" },
	{ false, "a %nmae", 4, "\"nmae\"" },
	{ false, "a %{name", 4, "has no }" },
	{ false, "%{name:99999999999999999999}", 8, "at most 255" },
	{ false, "%{name:x}", 8, "expected }" },
	{ false, "5%", 2, "percent sign" },
};

START_LOOP_TEST(a_mistake_is_refused_with_its_position, 0, VX_COUNT_OF(mistakes))
{
	const char *text = mistakes[_i].text;

	ck_assert_ptr_null(mistakes[_i].pattern ? search(text) : formatted(text, NULL));
	ck_assert_msg(strstr(error.reason, mistakes[_i].reason) != NULL, "%s", error.reason);
	ck_assert_uint_eq(error.position, mistakes[_i].position);
}
END_TEST

START_TEST(long_text_is_refused)
{
	char text[PATTERN_BYTES_MAX + 2] = { 0 };

	memset(text, ' ', sizeof(text) - 1);
	text[0] = '1';
	ck_assert_ptr_null(search(text));
	ck_assert_ptr_null(formatted(text, NULL));
}
END_TEST

/* The fuzz target: damaged text is refused with a position in it, or can be used on all records. */
START_TEST(damaged_text_is_refused_or_works)
{
	static const char marks[] = "%{}()[]|&!~=<>*+-/\\\"'.,: 019a";
	unsigned int seed = 1;
	int accepted = 0;

	for (int round = 0; round < 20000; round++) {
		bool pattern = round % 2 == 0;
		size_t pick = (size_t)rand_r(&seed);
		char text[PATTERN_BYTES_MAX];
		int length = snprintf(text, sizeof(text), "%s",
				      pattern ? searches[pick % VX_COUNT_OF(searches)][0]
					      : formats[pick % VX_COUNT_OF(formats)][0]);

		for (int i = 0; i <= round % 3; i++) {
			int byte =
				i == 2 ? rand_r(&seed) : marks[rand_r(&seed) % (int)sizeof(marks)];

			text[rand_r(&seed) % length] = (char)byte;
		}
		if ((pattern ? search(text) : formatted(text, NULL)) != NULL) {
			accepted++;
		} else if (error.position < 1 || error.position > strlen(text) + 1) {
			ck_abort_msg("round %d: position %zu", round, error.position);
		}
	}
	ck_assert_int_gt(accepted, 1000);
}
END_TEST

START_TEST(the_text_of_users_stays_text)
{
	static char text[] = "a\n\033[2J%s\xff\xc2\x9b";
	Vx__Tag tag = VX__TAG__INIT;
	Vx__Tag *tags[] = { &tag };

	tag.name = TEXT("t");
	tag.value = group.vol[0].comment = group.vol[0].sync_tag = group.vol[0].guid = text;
	group.vol[0].tag = tags;
	group.vol[0].n_tag = 1;
	ck_assert_pstr_eq(formatted("%tag", "vol1"), "t=a\\x0a\\x1b[2J%s\\xff\\xc2\\x9b\n");
	for (enum listing_form form = FORM_PLAIN; form <= FORM_ATTRIBUTES; form++) {
		group.vol[0].prefer_plex = form == FORM_TYPED ? text : TEXT("");
		show(&(struct listing_choice){ .classes = VOLUMES },
		     &(struct listing_style){ .form = form });
		ck_assert_ptr_null(strpbrk(shown, "\033\xff\x9b"));
		ck_assert(form == FORM_PLAIN || form == FORM_NAMES ||
			  strstr(shown, "a\\x0a\\x1b[2J%s") != NULL);
	}
}
END_TEST

START_TEST(lengths_have_units)
{
	char unit;

	ck_assert_str_eq(unit_format(40960, 'm').text, "20.00m");
	ck_assert_str_eq(unit_format(1, 'h').text, "0.50k");
	ck_assert_str_eq(unit_format(3 << 20, 'h').text, "1.50g");
	ck_assert(unit_parse("G", &unit) && unit == 'g');
	ck_assert(!unit_parse("mb", &unit) && !unit_parse("", &unit));
}
END_TEST

static void note_name(void *ctx, char type, const char *name)
{
	fprintf(ctx, "%c:%s ", type, name);
}

START_TEST(a_name_selects_what_shares_its_subdisks)
{
	FILE *out = fmemopen(shown, sizeof(shown), "w");

	stat_select(&group.config, "d3", "vp", note_name, out);
	stat_select(&group.config, "vol1-02", "psd", note_name, out);
	fclose(out);
	ck_assert_str_eq(shown, "p:vol1-03 v:vol1 p:old-01 p:vol1-02 s:d2-01 d:d2 ");
}
END_TEST
