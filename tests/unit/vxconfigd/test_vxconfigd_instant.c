// SPDX-License-Identifier: GPL-2.0-or-later
/* The planning of caches and instant snapshots, and what it refuses (V136, V138, V139). */
#include "tests/unit/lib/suite.h"
#include "tests/unit/vxconfigd/vxconfigd_sample.h"
#include "vxconfigd/api/messages.h"
#include "vxconfigd/metadata/snapshot/instant.h"
#include "vxconfigd/plan/plan_event.h"

#define CACHE_SECTORS 10240

static struct sample *s;

/* The volume v has the snapshot so in the cache pool, and the unfilled snapshot full. */
static void setup(void)
{
	s = sample_create(4);
	sample_do(s, "vxdg -s init data d1=dev0 d2=dev1 d3=dev2 d4=dev3");
	sample_do(s, "vxassist -g data make v 10m d1");
	sample_do(s, "vxassist -g data make w 10m d1");
	sample_do(s, "vxassist -g data make full 10m d2");
	sample_do(s, "vxassist -g data make small 5m d2");
	sample_do(s, "vxassist -g data make cv 5m d3");
	sample_do(s, "vxcache -g data make pool cachevolname=cv");
	sample_do(s, "vxcache -g data start pool");
	sample_do(s, "vxsnap -g data make source=v/newvol=so/cache=pool source=v/snapvol=full");
}

static void teardown(void)
{
	sample_free(s);
}

static bool is_valid(const char *name)
{
	return link_is_valid(s->config, sample_vol(s, name)->link);
}

static bool is_quiesced(const char *name)
{
	for (size_t i = 0; i < s->plan->quiesce_count; i++) {
		if (s->plan->quiesce[i] == sample_vol(s, name)->rid) {
			return true;
		}
	}
	return false;
}

static const struct {
	const char *line;
	uint32_t message;
	const char *text;
} REFUSALS[] = {
	{ "vxcache -g data make c", MSG_USAGE, "cachevolname=" },
	{ "vxcache -g data make c cachevolname=none", MSG_VOLUME_UNKNOWN, "none" },
	{ "vxcache -g data make c cachevolname=cv", MSG_INSTANT_UNFIT, "in use as one already" },
	{ "vxcache -g data make c cachevolname=v", MSG_HARM_SNAPSHOT, "origin of snapshot" },
	{ "vxcache -g data make c cachevolname=full", MSG_HARM_SNAPSHOT, "is a snapshot" },
	{ "vxvol -g data -f stop full", MSG_INSTANT_FILLING, "syncwait" },
	{ "vxcache -g data start none", MSG_CACHE_UNKNOWN, "none" },
	{ "vxcache -g data start pool", MSG_CACHE_STARTED, "pool" },
	{ "vxcache -g data stop pool", MSG_CACHE_IN_USE, "snapshot so" },
	{ "vxcache -g data set pool", MSG_USAGE, "name an attribute" },
	{ "vxcache -g data set highwatermark=101 pool", MSG_ATTR_INVALID, "1 to 100" },
	{ "vxcache -g data set maxautogrow=2t pool", MSG_ATTR_INVALID, "1 TiB" },
	{ "vxcache -g data shrinkcacheby pool 1m", MSG_INSTANT_NEEDED, "volume so" },
	{ "vxedit -g data -r -f rm pool", MSG_CACHE_IN_USE, "snapshot so" },

	{ "vxsnap -g data make source=v/newvol=x/cache=pool/cachesize=1m", MSG_SNAP_TUPLE,
	  "exclude each other" },
	{ "vxsnap -g data make source=v/newvol=x/snapvol=w", MSG_SNAP_TUPLE, "either" },
	{ "vxsnap -g data make source=v/newvol=x/cache=pool/autogrow=no", MSG_SNAP_TUPLE,
	  "need cachesize=" },
	{ "vxsnap -g data make source=v/newvol=x/cache=pool/syncing=no", MSG_SNAP_TUPLE,
	  "needs snapvol=" },
	{ "vxsnap -g data make source=v/newvol=x/cache=none", MSG_CACHE_UNKNOWN, "none" },
	{ "vxsnap -g data make source=v/newvol=x/cachesize=100g", MSG_NO_SPACE, "data" },
	{ "vxsnap -g data make source=cv/newvol=x/cache=pool", MSG_INSTANT_UNFIT, "cache or map" },
	{ "vxsnap -g data make source=so/newvol=x/cache=pool", MSG_INSTANT_CACHED, "no snapshots" },
	{ "vxsnap -g data make source=full/newvol=x/cache=pool", MSG_INSTANT_FILLING, "syncwait" },
	{ "vxsnap -g data make source=w/snapvol=w", MSG_INSTANT_UNFIT, "it is the source" },
	{ "vxsnap -g data make source=w/snapvol=cv", MSG_INSTANT_UNFIT, "cache or map" },
	{ "vxsnap -g data make source=w/snapvol=full", MSG_HARM_SNAPSHOT, "is a snapshot" },
	{ "vxsnap -g data make source=w/snapvol=v", MSG_HARM_SNAPSHOT, "origin of snapshot" },
	{ "vxsnap -g data make source=w/snapvol=small", MSG_INSTANT_LENGTH, "growto small 20480" },
	{ "vxsnap -g data refresh w", MSG_SNAP_NOT_SNAPSHOT, "w" },
	{ "vxsnap -g data refresh so source=w", MSG_SNAP_NOT_SNAPSHOT, "of w" },
	{ "vxsnap -g data refresh so so", MSG_TWICE, "so" },
	{ "vxsnap -g data restore w source=so", MSG_SNAP_NOT_SNAPSHOT, "of w" },
	{ "vxsnap -g data syncpause so", MSG_INSTANT_CACHED, "never filled" },
	{ "vxsnap -g data dis full", MSG_INSTANT_FILLING, "syncwait" },
	{ "vxsnap -g data -f dis full", MSG_INSTANT_FILLING, "syncwait" },

	/* V138: -f does not help. */
	{ "vxassist -g data -f remove volume v", MSG_INSTANT_NEEDED, "Volume v:" },
	{ "vxassist -g data -f remove volume cv", MSG_INSTANT_NEEDED, "volume so" },
	{ "vxassist -g data -f remove volume full_map-01", MSG_INSTANT_NEEDED, "syncwait full" },
	{ "vxassist -g data -f shrinkto v 5m", MSG_INSTANT_NEEDED, "Volume v:" },
	{ "vxassist -g data growto full 20m", MSG_INSTANT_FILLING, "syncwait" },
	{ "vxvol -g data -f stop cv", MSG_INSTANT_NEEDED, "stop its origin too" },
};

TEST_CASE("instant", .setup = setup, .teardown = teardown);

START_LOOP_TEST(what_cannot_be_done_is_refused, 0, VX_COUNT_OF(REFUSALS))
{
	sample_refuse(s, REFUSALS[_i].line, REFUSALS[_i].message, REFUSALS[_i].text);
}
END_TEST

START_TEST(a_new_cache_is_stopped_and_needs_room_for_one_slot)
{
	sample_do(s, "vxassist -g data make tiny 128k");
	sample_refuse(s, "vxcache -g data make c cachevolname=tiny", MSG_INSTANT_UNFIT, "192 KiB");
	sample_do(s, "vxassist -g data growto tiny 192k");
	sample_do(s, "vxcache -g data make c cachevolname=tiny");
	sample_refuse(s, "vxsnap -g data make source=w/newvol=x/cache=c", MSG_CACHE_STOPPED,
		      "start c");
	sample_do(s, "vxcache -g data start c");
	sample_do(s, "vxsnap -g data make source=w/newvol=x/cache=c");
}
END_TEST

/* V139 */
START_TEST(one_transaction_takes_all_snapshots)
{
	sample_do(s,
		  "vxsnap -g data make source=v/newvol=x/cache=pool source=w/newvol=y/cache=pool");
	ck_assert(is_quiesced("v") && is_quiesced("w") && !is_quiesced("small"));
	ck_assert(is_valid("x") && is_valid("y"));
	ck_assert_uint_gt(sample_vol(s, "x")->link->id, sample_vol(s, "so")->link->id); /* V130 */
}
END_TEST

START_TEST(attributes_apply_to_the_tuples)
{
	sample_do(s, "vxassist -g data make copy 10m d2");
	sample_do(s, "vxsnap -g data make source=w/snapvol=copy source=w/newvol=x/cachesize=1m "
		     "syncing=no alloc=d4");
	ck_assert(sample_vol(s, "copy")->link->is_paused &&
		  !sample_vol(s, "full")->link->is_paused);
	ck_assert_ptr_nonnull(config_sd(s->config, "d4-01"));
}
END_TEST

START_TEST(only_an_implicit_store_goes_with_its_last_link)
{
	const size_t volumes = s->config->n_vol;

	sample_do(s, "vxsnap -g data make source=v/newvol=x/cachesize=1m");
	ck_assert_uint_eq(s->config->n_vol, volumes + 2);
	sample_do(s, "vxedit -g data -r -f rm x so");
	ck_assert_uint_eq(s->config->n_vol, volumes - 1);
	sample_do(s, "vxedit -g data -r -f rm pool");
	ck_assert_ptr_null(config_vol(s->config, "cv"));
}
END_TEST

START_TEST(a_restore_keeps_its_snapshot)
{
	sample_do(s, "vxsnap -g data restore v source=so");
	ck_assert(volume_is_restoring(sample_vol(s, "v")) && is_valid("so") && is_valid("full"));
	sample_refuse(s, "vxassist -g data -f remove volume so", MSG_INSTANT_NEEDED, "syncwait v");
	sample_refuse(s, "vxsnap -g data refresh so", MSG_INSTANT_FILLING, "syncwait v");
	sample_refuse(s, "vxsnap -g data make source=v/newvol=x/cache=pool", MSG_INSTANT_FILLING,
		      "syncwait v");
}
END_TEST

/* Reports, as vxiod does, that a write waits for a slot of the cache. */
static void cache_report_full(void)
{
	Vx__IodInstant event = VX__IOD_INSTANT__INIT;
	struct plan *plan = NULL;

	event.need = VX__INSTANT_NEED__INSTANT_FULL;
	event.vol_rid = sample_vol(s, "cv")->rid;
	event.first = sample_vol(s, "cv")->len;
	event.last = sample_vol(s, "so")->link->id;
	sample_apply_planned(s, plan_instant_event(s->config, &s->env, &event, &plan), &plan);
}

/* V136 */
START_TEST(a_full_cache_grows_and_then_loses_its_oldest_snapshot)
{
	sample_do(s, "vxsnap -g data make source=v/newvol=x/cache=pool");
	cache_report_full();
	ck_assert_uint_eq(sample_vol(s, "cv")->len, CACHE_SECTORS + CACHE_SECTORS / 5);
	for (int i = 0; i < 5; i++) {
		cache_report_full();
	}
	ck_assert_uint_gt(sample_vol(s, "cv")->len, (uint64_t)2 * CACHE_SECTORS);
	ck_assert(is_valid("so"));
	sample_vol(s, "cv")->store->max_len = (uint64_t)4 * CACHE_SECTORS;
	for (int i = 0; i < 10 && is_valid("so"); i++) {
		cache_report_full();
	}
	ck_assert_uint_eq(sample_vol(s, "cv")->len, (uint64_t)4 * CACHE_SECTORS);
	ck_assert(!is_valid("so") && is_valid("x"));

	sample_refuse(s, "vxsnap -g data restore v source=so", MSG_INSTANT_INVALID,
		      "its cache was full");
	sample_do(s, "vxsnap -g data refresh so");
	ck_assert(is_valid("so"));
}
END_TEST
