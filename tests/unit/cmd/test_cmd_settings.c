// SPDX-License-Identifier: GPL-2.0-or-later
/* Takes each row of the table of a volume's settings through all that copies or shows them. */
#include <json-c/json_object.h>

#include "base/text.h"
#include "tests/unit/lib/suite.h"
#include "tests/unit/vxconfigd/vxconfigd_sample.h"
#include "vxconfigd/cmd/backup/backup_layout.h"
#include "vxconfigd/cmd/print/json.h"
#include "vxconfigd/cmd/print/print_record.h"
#include "vxconfigd/metadata/volume/settings.h"

/* The fields that are no settings. A new field belongs here or into the table. */
static const char state[] =
	" rid name len state kstate minor guid region_len since since_epoch sync_paused"
	" sync_slow_ms sync_io_len sync_tag zeroing verify verify_fix layered upper_rid column"
	" snapshot_of snapshot_time_s origin_since snapshot_since restored sector_bytes maps"
	" grain_len generation unwritten_from blank blank_from common_len zeroed verified scrub"
	" reclaims link store linked is_instant log_identity apart shrinks relayout blank_since"
	" written_in verify_options host_wait new_space is_examined cut_time_s undecided_len ";

static struct sample *s;

/* v is a mirror of stripes at two sites, and so are its snapshot mirrors v-05 and v-06. */
static void setup(void)
{
	s = sample_create(8);
	sample_do(s, "vxdg -s init data d1=dev0 d2=dev1 d3=dev2 d4=dev3 d5=dev4 d6=dev5 d7=dev6 "
		     "d8=dev7");
	sample_do(s, "vxdisk -g data settag d1 d2 d5 d6 site=east");
	sample_do(s, "vxdisk -g data settag d3 d4 d7 d8 site=west");
	sample_do(s, "vxassist -g data make v 10m layout=mirror-stripe ncol=2 nlog=2 init=active "
		     "d1 d2 d3 d4");
	sample_do(s, "vxdg -g data addsite east");
	sample_do(s, "vxdg -g data addsite west");
}

static void teardown(void)
{
	sample_free(s);
}

static void take(void)
{
	sample_do(s, "vxsnap -g data addmir v d5 d6");
	sample_do(s, "vxsnap -g data addmir v d7 d8");
	sample_synced(s, "v");
	sample_do(s, "vxsnap -g data make source=v/newvol=snap/nmirror=2");
}

static void refresh(const char *last_step)
{
	s->refreshes = true;
	sample_do(s, "vxsnap -g data reattach snap source=v");
	sample_synced(s, "v");
	sample_do(s, last_step);
}

/* Gives each setting another value than its default. */
static void set_all(const char *name, const char *preferred)
{
	Vx__Vol *vol = sample_vol(s, name);
	Vx__Tag *tag = PROTO_NEW(vx__tag, Vx__Tag);

	proto_string_set(&tag->name, "owner");
	PROTO_ADD(vol->tag, vol->n_tag, tag);
	proto_string_set(&vol->usetype, "gen");
	proto_string_set(&vol->comment, "mine");
	proto_string_set(&vol->user, "dba");
	proto_string_set(&vol->group, "staff");
	proto_string_set(&vol->mirror_across, "site");
	proto_string_set(&vol->prefer_plex, preferred);
	vol->read_policy = VX__READ_POLICY__READ_PREFER;
	vol->mode = 0640;
	vol->exclusive = vol->declared_shared = vol->block = vol->checksums = true;
	vol->allsites = vol->siteconsistent = true;
}

/* Returns a copy of the volume in which that setting is the one of the other volume. */
static Vx__Vol *with_setting_of(const Vx__Vol *vol, const Vx__Vol *other,
				const struct volume_setting *setting)
{
	Vx__Vol *result = proto_clone(vol), *source = proto_clone(other);

	proto_swap_field(result, source, volume_setting_field(setting));
	proto_free(source);
	return result;
}

static bool has_same(const Vx__Vol *a, const Vx__Vol *b, const struct volume_setting *setting)
{
	Vx__Vol *mixed = with_setting_of(a, b, setting);
	const bool is_same = proto_equal(mixed, a);

	proto_free(mixed);
	return is_same;
}

static void check_passed(const Vx__Vol *from, const Vx__Vol *to, enum setting_use use)
{
	for_each_setting (setting, ~0U) {
		ck_assert_msg(has_same(from, to, setting) == ((setting->uses & use) != 0), "%s",
			      setting->name);
	}
}

/* Fails unless the text about v changes with exactly the settings that have one of the uses. */
static void check_shown(char *(*text_of)(const Vx__Vol *vol), unsigned int uses)
{
	static const Vx__Vol plain = VX__VOL__INIT;

	set_all("v", "v-01");

	char *whole = text_of(sample_vol(s, "v"));

	for_each_setting (setting, ~0U) {
		Vx__Vol *vol = with_setting_of(sample_vol(s, "v"), &plain, setting);
		char *text = text_of(vol);

		ck_assert_msg((strcmp(text, whole) != 0) == ((setting->uses & uses) != 0), "%s",
			      setting->name);
		free(text);
		proto_free(vol);
	}
	free(whole);
}

static char *text_of_json(struct json_object *object)
{
	char *text = proto_string(json_line(object));

	json_object_put(object);
	return text;
}

static char *as_backup(const Vx__Vol *vol)
{
	struct json_object *object = json_object_new_object();

	backup_layout_describe(s->config, vol, object);
	return text_of_json(object);
}

static char *as_json(const Vx__Vol *vol)
{
	struct json_object *object = json_object_new_object();

	json_record(object, s->config, &(struct listing_item){ .class = LISTING_VOL, .vol = vol });
	return text_of_json(object);
}

static char *as_long_listing(const Vx__Vol *vol)
{
	struct listing list;
	char *text = NULL;
	size_t length = 0;
	FILE *out = open_memstream(&text, &length);

	listing_make(&list, s->config,
		     &(struct listing_choice){ .classes = LISTING_BIT(LISTING_VOL) }, NULL);
	list.item[0].vol = vol;
	print_record_long(&list, out);
	listing_free(&list);
	fclose(out);
	return text;
}

TEST_CASE("settings", .setup = setup, .teardown = teardown);

START_TEST(each_field_is_a_setting_or_state)
{
	for (unsigned int i = 0; i < vx__vol__descriptor.n_fields; i++) {
		const ProtobufCFieldDescriptor *field = &vx__vol__descriptor.fields[i];
		char word[64];

		snprintf(word, sizeof(word), " %s ", field->name);

		int places = strstr(state, word) != NULL;

		for_each_setting (setting, ~0U) {
			places += volume_setting_field(setting) == field;
		}
		ck_assert_msg(places == 1, "%s is declared %d times", field->name, places);
	}
}
END_TEST

START_TEST(a_snapshot_inherits)
{
	set_all("v", "v-01");
	take();
	check_passed(sample_vol(s, "v"), sample_vol(s, "snap"), SETTING_SNAPSHOT);
}
END_TEST

/* V95 */
START_TEST(a_refresh_keeps_all)
{
	take();
	set_all("snap", "v-05");

	Vx__Vol *before = proto_clone(sample_vol(s, "snap"));

	refresh("vxsnap -g data make source=v/newvol=snap/nmirror=2");
	for_each_setting (setting, ~0U) {
		ck_assert_msg(has_same(before, sample_vol(s, "snap"), setting), "%s",
			      setting->name);
	}
	proto_free(before);
}
END_TEST

START_TEST(a_refresh_drops_what_a_lost_plex_has_made_untrue)
{
	take();
	set_all("snap", "v-05");
	refresh("vxsnap -g data make source=v/newvol=snap/plex=v-06");

	const Vx__Vol *vol = sample_vol(s, "snap");

	ck_assert(vol->read_policy == VX__READ_POLICY__READ_SELECT && vol->prefer_plex[0] == '\0');
	ck_assert(!vol->allsites && !vol->siteconsistent && vol->checksums);
}
END_TEST

START_TEST(a_subvolume_gets)
{
	set_all("v", "v-01");

	Vx__Vol *before = proto_clone(sample_vol(s, "v"));
	struct plan *plan = NULL;

	sample_do(s, "vxassist -g data convert v layout=stripe-mirror");
	sample_apply_planned(s, plan_relayout_next(s->config, &s->env, before->rid, &plan), &plan);
	check_passed(before, sample_vol(s, "v-L01"), SETTING_SUBVOLUME);
	proto_free(before);
}
END_TEST

START_TEST(a_backup_stores)
{
	check_shown(as_backup, SETTING_BACKUP);
}
END_TEST

START_LOOP_TEST(vxprint_shows_all, 0, 2)
{
	check_shown(_i == 0 ? as_json : as_long_listing, ~0U);
}
END_TEST
