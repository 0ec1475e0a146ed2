// SPDX-License-Identifier: GPL-2.0-or-later
/* Volumes without a plex (V156), and the plexes and the length of stopped ones (V157 to V159). */
#include "base/format/map_size.h"
#include "base/model/own_name.h"
#include "base/model/plex.h"
#include "tests/unit/lib/suite.h"
#include "tests/unit/vxconfigd/space_sample.h"
#include "vxconfigd/describe/description.h"
#include "vxconfigd/metadata/volume/losses.h"
#include "vxconfigd/metadata/volume/plex_state.h"

#define LEN 204800 /* 100m */

static struct sample *s;

/* Plans and applies vxmake with these operands. Returns 0 or the error. */
static int make(const char *line)
{
	struct sample_words *words = malloc(sizeof(*words));
	Vx__Reply *reply = PROTO_NEW(vx__reply, Vx__Reply);
	char text[128];
	char *word[8];
	char reason[VX_REASON_MAX];
	size_t count = 0;
	struct plan *plan = NULL;

	snprintf(text, sizeof(text), "%s", line);
	for (char *rest = text; rest != NULL;) {
		word[count++] = strsep(&rest, " ");
	}
	sample_split(words, "vxmake -g data make");
	ck_assert_int_eq(description_parse_words(word, count, &words->request.description, reason),
			 0);

	int error = plan_make(s->config, &words->request, &s->env, &plan, reply);

	ck_assert(error != 0 || config_apply(s->config, plan->delta, reason) == 0);
	plan_free(plan);
	proto_free(words->request.description);
	proto_free(reply);
	free(words);
	return error;
}

static enum plex_content content(const char *name)
{
	const Vx__Plex *plex = sample_plex(s, name);

	return plex_content(config_vol_rid(s->config, plex->vol_rid), plex);
}

static void finish_attach(const char *name)
{
	const Vx__Plex *plex = sample_plex(s, name);
	struct plan *plan = NULL;
	char reason[VX_REASON_MAX];

	ck_assert_int_eq(plan_synced(s->config, plex->vol_rid, &plex->attach, 1, &plan), 0);
	ck_assert_int_eq(config_apply(s->config, plan->delta, reason), 0);
	plan_free(plan);
}

/* The volume v has two mirrors and logs. The plexes old1 and old2 are dissociated, and hold data.
 */
static void setup(void)
{
	s = space_create();
	sample_do(s, "vxassist -g data make v 100m layout=mirror logtype=drl init=active d1 d2");
	sample_do(
		s,
		"vxassist -g data make w 100m layout=mirror,nolog nmirror=3 init=active d3 d4 d5");
	sample_do(s, "vxplex -g data dis w-02 w-03");
	sample_do(s, "vxedit -g data rename w-02 old1");
	sample_do(s, "vxedit -g data rename w-03 old2");
}

static void teardown(void)
{
	sample_free(s);
}

TEST_CASE("all", .setup = setup, .teardown = teardown);

START_TEST(a_volume_without_a_plex_never_starts)
{
	ck_assert_int_eq(make("vol e"), 0);
	ck_assert(volume_is_plexless(s->config, sample_vol(s, "e")));
	sample_refuse(s, "vxvol -g data start e", MSG_VOLUME_PLEXLESS, "att e PLEX");
	sample_refuse(s, "vxvol -g data init clean e", MSG_VOLUME_PLEXLESS, "e");
	sample_refuse(s, "vxvol -g data init zero e", MSG_VOLUME_PLEXLESS, "e");
	sample_refuse(s, "vxsnap -g data prepare e", MSG_VOLUME_PLEXLESS, "e");
	sample_do(s, "vxvol -g data stopall");
	sample_do(s, "vxvol -g data startall");
	sample_do(s, "vxrecover -g data -s recover");
	ck_assert_int_eq(sample_vol(s, "v")->kstate, VX__KSTATE__KS_ENABLED);
	ck_assert_int_eq(sample_vol(s, "e")->kstate, VX__KSTATE__KS_DISABLED);
	sample_do(s, "vxvol -g data setlen len=1g e");
	sample_refuse(s, "vxcache -g data make c cachevolname=e", MSG_VOLUME_PLEXLESS, "e");
	sample_refuse(s, "vxvol -g data setlen len=4096p e", MSG_SIZE_RANGE, "4096p");
	ck_assert_int_ne(make("vol f len=4096p"), 0);
	sample_do(s, "vxedit -g data rm e");
}
END_TEST

START_TEST(only_a_stopped_empty_volume_lacks_a_plex)
{
	char reason[VX_REASON_MAX];

	ck_assert_int_eq(make("vol e len=1m"), 0);
	sample_vol(s, "e")->state = VX__VOL_STATE__VOL_CLEAN;
	ck_assert_int_ne(config_check(s->config, reason), 0);
}
END_TEST

START_TEST(the_first_plex_is_the_content_and_fills_the_others)
{
	s->disk[3].sector_bytes = 4096;
	ck_assert_int_eq(make("vol e"), 0);
	ck_assert_int_eq(make("plex hollow"), 0);
	sample_refuse(s, "vxplex -g data att e hollow", MSG_PLEX_INCOMPLETE, "hollow");
	sample_do(s, "vxplex -g data att e old1 old2");
	ck_assert_uint_eq(sample_vol(s, "e")->len, LEN);
	ck_assert_uint_eq(sample_vol(s, "e")->sector_bytes, 4096);
	ck_assert_int_eq(content("old1"), PLEX_HOLDS_CURRENT);
	ck_assert(plex_is_unfinished(sample_plex(s, "old2")));
	sample_do(s, "vxvol -g data start e");
	ck_assert(plex_serves_reads(sample_plex(s, "old1")));
	ck_assert(plex_is_attaching(sample_plex(s, "old2")));
}
END_TEST

START_TEST(a_mixture_becomes_the_content_only_by_force)
{
	ck_assert_int_eq(make("vol e"), 0);
	sample_do(s, "vxplex -g data att w old1");
	sample_do(s, "vxplex -g data dis old1");
	sample_refuse(s, "vxplex -g data att e old1", MSG_PLEX_UNFINISHED, "old1");
	sample_do(s, "vxplex -g data -f att e old1");
	ck_assert(!sample_plex(s, "old1")->mixture);
}
END_TEST

START_TEST(fastresync_applies_as_on_a_started_volume)
{
	sample_do(s, "vxplex -g data det v-02");
	sample_do(s, "vxvol -g data stop v");
	sample_do(s, "vxplex -g data att v v-02 old1");
	sample_do(s, "vxvol -g data start v");
	ck_assert_uint_ne(sample_plex(s, "v-02")->since, 0);
	ck_assert_uint_eq(sample_plex(s, "old1")->since, 0);
	finish_attach("v-02");
	sample_do(s, "vxplex -g data det v-02");
	losses_detach(s->config, sample_plex(s, "v-02"));
	sample_do(s, "vxvol -g data stop v");
	sample_do(s, "vxplex -g data att v v-02");
	ck_assert_uint_eq(sample_plex(s, "v-02")->since, 0);
}
END_TEST

START_TEST(a_plex_with_data_needs_an_accessible_source)
{
	sample_do(s, "vxvol -g data stop w");
	s->disk[2].status = "error";
	sample_refuse(s, "vxplex -g data att w old1", MSG_GUARD_SOURCE, "d3");
}
END_TEST

START_TEST(the_last_plex_leaves_only_a_stopped_volume_and_by_force)
{
	sample_refuse(s, "vxplex -g data -f dis w-01", MSG_PLEX_LAST, "w-01");
	sample_do(s, "vxvol -g data stop w");
	sample_refuse(s, "vxplex -g data dis w-01", MSG_PLEX_LAST, "-f dis w-01");
	ck_assert_int_eq(s->exit_code, 18);
	sample_do(s, "vxplex -g data -f dis w-01");
	ck_assert_int_eq(sample_vol(s, "w")->state, VX__VOL_STATE__VOL_EMPTY);
	ck_assert_uint_eq(sample_vol(s, "w")->len, LEN);
	sample_do(s, "vxplex -g data att w w-01");
	sample_do(s, "vxvol -g data start w");
}
END_TEST

START_TEST(no_plex_becomes_the_source_without_a_choice)
{
	sample_do(s, "vxplex -g data det v-02");
	sample_do(s, "vxvol -g data stop v");
	sample_do(s, "vxplex -g data att v old1");
	ck_assert(volume_has_maps(s->config, sample_vol(s, "v")));
	sample_do(s, "vxplex -g data -f dis v-01");
	ck_assert(!volume_has_maps(s->config, sample_vol(s, "v")));
	ck_assert_uint_eq(sample_plex(s, "v-02")->since, 0);
	ck_assert_int_eq(sample_plex(s, "old1")->kstate, VX__KSTATE__KS_DETACHED);
	sample_refuse(s, "vxplex -g data att v v-02", MSG_ATTACH_NO_SOURCE, "fix clean");
	sample_do(s, "vxplex -g data att v old2 v-01");
	ck_assert_int_eq(sample_plex(s, "old2")->kstate, VX__KSTATE__KS_DETACHED);
	sample_refuse(s, "vxvol -g data start v", MSG_VOLUME_NO_PLEX, "v");
	sample_do(s, "vxmend -g data fix clean v-01");
	sample_do(s, "vxvol -g data start v");
	ck_assert_uint_eq(volume_others(s->config, sample_vol(s, "v"), NULL), 1);
}
END_TEST

START_TEST(snapshots_lose_their_record_of_changes)
{
	sample_do(s, "vxsnap -g data make source=v/newvol=snap/plex=v-02");
	sample_do(s, "vxvol -g data stopall");
	ck_assert_uint_ne(sample_vol(s, "snap")->origin_since, 0);
	sample_do(s, "vxplex -g data -f dis v-01");
	ck_assert_uint_eq(sample_vol(s, "snap")->origin_since, 0);
	sample_do(s, "vxplex -g data -f dis v-02");
	ck_assert_uint_eq(sample_vol(s, "snap")->snapshot_of, 0);
}
END_TEST

START_TEST(a_volume_on_which_others_depend_keeps_its_last_plex)
{
	sample_do(s, "vxassist -g data make cv 10m d6");
	sample_do(s, "vxcache -g data make c cachevolname=cv");
	sample_do(s, "vxcache -g data start c");
	sample_do(s, "vxsnap -g data make source=w/newvol=snap/cache=c");
	sample_do(s, "vxassist -g data make l 10m layout=concat-mirror init=active");
	sample_do(s, "vxassist -g data make z 10m init=zero");
	sample_do(s, "vxvol -g data stopall");
	sample_refuse(s, "vxplex -g data -f dis w-01", MSG_PLEX_LAST, "instant snapshot");
	sample_refuse(s, "vxplex -g data -f dis cv-01", MSG_PLEX_LAST, "cache");
	sample_refuse(s, "vxplex -g data -f dis l-01", MSG_PLEX_LAST, "layered");
	sample_refuse(s, "vxplex -g data -f dis l-L01-01 l-L01-02", MSG_PLEX_LAST, "subvolume");
	sample_refuse(s, "vxplex -g data -f dis z-01", MSG_PLEX_LAST, "zeroed");
	sample_refuse(s, "vxvol -g data -f setlen len=1m w", MSG_VOLUME_NOT_STARTED, "w");
	sample_do(s, "vxmend -g data fix stale z-01");
	sample_refuse(s, "vxplex -g data att z old1", MSG_VOLUME_ZEROING, "z");
}
END_TEST

START_TEST(the_length_stays_within_the_plexes)
{
	sample_do(s, "vxvol -g data stop v");
	sample_refuse(s, "vxvol -g data -f setlen len=101m v", MSG_LENGTH_BEYOND_PLEX, "v-01");
	sample_refuse(s, "vxvol -g data setlen len=50m v", MSG_SHRINK_LOSES, "-f");
	sample_do(s, "vxvol -g data -f setlen len=50m v");
	ck_assert_uint_eq(sample_plex(s, "v-01")->len, LEN);
	ck_assert(!volume_has_maps(s->config, sample_vol(s, "v")));
	sample_do(s, "vxvol -g data setlen len=100m init=zero v");
	ck_assert_int_eq(sample_vol(s, "v")->state, VX__VOL_STATE__VOL_NEEDSYNC);
	ck_assert(s->plan->format_log_count == 1 && s->plan->format_dirty);
}
END_TEST

START_TEST(only_a_plex_that_was_never_used_shrinks_without_force)
{
	ck_assert(make("sd piece d6,0,8m") == 0 && make("plex fresh sd=piece") == 0);
	ck_assert(make("vol e") == 0 && make("vol f") == 0);
	sample_do(s, "vxplex -g data att e fresh");
	sample_do(s, "vxvol -g data setlen len=4m e");
	sample_do(s, "vxplex -g data att f old1");
	sample_refuse(s, "vxvol -g data setlen len=4m f", MSG_SHRINK_LOSES, "-f");
}
END_TEST

/* D55: an older release has imported the group without -t, and has left the field. */
START_TEST(a_name_is_temporary_only_during_a_temporary_import)
{
	Vx__Dg *dg = s->config->dg;

	proto_string_set(&dg->own_name, "home");
	ck_assert_str_eq(dg_own_name(dg), "data");
	dg->temporary = true;
	dg_take_own_name(dg);
	ck_assert_str_eq(dg->name, "home");
	ck_assert(!dg_name_is_temporary(dg));
}
END_TEST

/* V157: otherwise the plex of a dead disk would keep the volume from starting. */
START_TEST(an_attach_needs_the_disks_that_the_start_will_write)
{
	static const char *const attach[] = { "vxplex -g data att v v-02",
					      "vxplex -g data att v v-04" };

	sample_do(s, "vxplex -g data det v-02 v-04");
	sample_do(s, "vxvol -g data stop v");
	ck_assert(sample_plex(s, "v-04")->is_log);
	for (size_t i = 0; i < VX_COUNT_OF(attach); i++) {
		ck_assert_int_eq(sample_plan(s, attach[i]), 0);
		ck_assert_uint_eq(s->plan->need_disk_count, 1);
		ck_assert_str_eq(s->plan->need_disk[0], config_dm(s->config, "d2")->diskid);
	}
}
END_TEST
