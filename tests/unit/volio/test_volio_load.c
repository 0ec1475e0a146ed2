// SPDX-License-Identifier: GPL-2.0-or-later
/* vxconfigd tells what changed (V45): nothing else is touched, and what does not follow is refused. */
#include "tests/unit/lib/suite.h"
#include "volio/control/context.h"
#include "volio/control/load.h"

#include <check.h>
#include <limits.h>
#include <unistd.h>

#include "base/errors.h"
#include "tests/unit/lib/temp.h"
#include "volio/settle.h"
#include "tests/unit/volio/volio_world.h"

#define VOLUMES 4
#define MINE 7 /* a connection */
#define SECTORS 2048

/* The records of some volumes, each with one plex. */
static struct {
	Vx__Config config;
	Vx__Dg dg;
	Vx__Dm dm, *dms[1];
	Vx__Vol vol[VOLUMES], *vols[VOLUMES];
	Vx__Plex plex[VOLUMES], *plexes[VOLUMES];
	Vx__Sd sd[VOLUMES], *sds[VOLUMES];
	Vx__DiskPath path, *paths[1];
	char name[VOLUMES][8];
} records;

static void records_begin(uint64_t seq)
{
	vx__config__init(&records.config);
	vx__dg__init(&records.dg);
	vx__dm__init(&records.dm);
	vx__disk_path__init(&records.path);
	records.dg.name = world.group.name;
	records.dg.dgid = world.group.dgid;
	records.dm.rid = 1000;
	records.dm.name = records.dm.diskid = records.path.diskid = hand.disk[0].diskid;
	records.dm.pub_len = UINT64_C(1) << 20;
	records.path.path = hand.disk[0].path;
	records.dms[0] = &records.dm;
	records.paths[0] = &records.path;
	records.config.dg = &records.dg;
	records.config.dm = records.dms;
	records.config.n_dm = 1;
	records.config.vol = records.vols;
	records.config.plex = records.plexes;
	records.config.sd = records.sds;
	records.config.epoch = 1;
	records.config.seq = seq;
}

static void records_add(uint64_t rid, uint64_t len)
{
	size_t i = records.config.n_vol++;
	Vx__Vol *vol = records.vols[i] = &records.vol[i];
	Vx__Plex *plex = records.plexes[i] = &records.plex[i];
	Vx__Sd *sd = records.sds[i] = &records.sd[i];

	records.config.n_plex++;
	records.config.n_sd++;
	vx__vol__init(vol);
	vx__plex__init(plex);
	vx__sd__init(sd);
	snprintf(records.name[i], sizeof(records.name[i]), "v%u", (unsigned int)rid);
	vol->name = plex->name = sd->name = records.name[i];
	vol->rid = plex->vol_rid = rid;
	plex->rid = sd->plex_rid = rid + 100;
	sd->rid = rid + 200;
	vol->kstate = plex->kstate = VX__KSTATE__KS_ENABLED;
	vol->state = VX__VOL_STATE__VOL_ACTIVE;
	plex->state = VX__PLEX_STATE__PLEX_ACTIVE;
	vol->len = plex->len = sd->len = len;
	sd->dm_rid = records.dm.rid;
	sd->disk_offset = rid * 4 * SECTORS;
}

static int ask(uint64_t asker, Vx__Ipc *msg)
{
	world.answers = 0;
	load_submit(&hand.iod, asker, msg);
	hand_end_disk(-1, 0); /* volumes that go are flushed */
	ck_assert_uint_eq(world.answers, 1);
	return world.answer;
}

static int load(uint64_t asker)
{
	Vx__IodLoad load = VX__IOD_LOAD__INIT;
	Vx__Ipc msg = VX__IPC__INIT;

	load.config = &records.config;
	load.path = records.paths;
	load.n_path = 1;
	load.force = true;
	load.activation = VX__ACTIVATION__ACT_SW;
	msg.body_case = VX__IPC__BODY_IOD_LOAD;
	msg.iod_load = &load;
	return ask(asker, &msg);
}

/* resume: the number of a transaction; 0: none. */
static int change(uint64_t asker, uint64_t base_seq, uint64_t gone, uint8_t resume)
{
	Vx__IodChange request = VX__IOD_CHANGE__INIT;
	Vx__Ipc msg = VX__IPC__INIT;

	request.config = &records.config;
	request.path = records.paths;
	request.n_path = 1;
	request.base_epoch = 1;
	request.base_seq = base_seq;
	request.gone_rid = &gone;
	request.n_gone_rid = gone != 0;
	request.resume.data = &resume;
	request.resume.len = resume != 0;
	msg.body_case = VX__IPC__BODY_IOD_CHANGE;
	msg.iod_change = &request;
	return ask(asker, &msg);
}

static void suspend(uint64_t rid, uint8_t txid)
{
	Vx__IodSuspend request = VX__IOD_SUSPEND__INIT;
	Vx__Ipc msg = VX__IPC__INIT;

	request.txid.data = &txid;
	request.txid.len = 1;
	request.dgid = world.group.dgid;
	request.vol_rid = &rid;
	request.n_vol_rid = 1;
	msg.body_case = VX__IPC__BODY_IOD_SUSPEND;
	msg.iod_suspend = &request;
	suspend_request(&hand.iod, MINE, &msg);
	hand_turn();
}

static const struct volume *volume(uint64_t rid)
{
	return iod_volume(&hand.iod, world.group.dgid, rid);
}

/* A group with the volumes 1 and 2, loaded as sequence 5. */
static void begin(void)
{
	world_open(hand_conf(1, 0, 0, 1), false); /* volume 1, as nobody loaded it */
	snprintf(hand.disk[0].diskid, sizeof(hand.disk[0].diskid), "disk1");
	snprintf(hand.disk[0].path, sizeof(hand.disk[0].path), "/dev/disk1");
	hand.disk[0].size = UINT64_C(1) << 40;
	LIST_INSERT_HEAD(&hand.iod.disks.list, &hand.disk[0], link);
	records_begin(5);
	records_add(1, SECTORS);
	records_add(2, SECTORS);
	ck_assert_int_eq(load(MINE), 0);
}

static void end(void)
{
	records_begin(100);
	ck_assert_int_eq(load(MINE), 0);
	ck_assert(LIST_EMPTY(&world.group.volumes));
	world_end();
}

TEST_CASE("changes", .setup = hand_open, .teardown = hand_close);

START_TEST(only_what_changed_is_touched)
{
	const struct volconf *first;

	begin();
	first = volume(1)->conf;
	records_begin(6);
	records_add(2, 2 * SECTORS);
	records_add(3, SECTORS);
	ck_assert_int_eq(change(MINE, 5, 0, 0), 0);
	ck_assert_ptr_eq(volume(1)->conf, first);
	ck_assert_uint_eq(volume(2)->conf->length, 2 * SECTORS * VX_SECTOR);
	ck_assert_ptr_nonnull(volume(3));
	records_begin(7);
	ck_assert_int_eq(change(MINE, 6, 2, 0), 0);
	ck_assert_ptr_null(volume(2));
	ck_assert_ptr_eq(volume(1)->conf, first);
	ck_assert_ptr_nonnull(volume(3));
	end();
}
END_TEST

/* Another connection, a change that was missed, a load that failed. */
START_TEST(what_does_not_follow_is_refused)
{
	begin();
	records_begin(7);
	records_add(2, 2 * SECTORS);
	ck_assert_int_eq(change(MINE, 6, 1, 0), -VX_E_STALE);
	ck_assert_int_eq(change(MINE + 1, 5, 1, 0), -VX_E_STALE);
	ck_assert_ptr_nonnull(volume(1));
	ck_assert_uint_eq(volume(2)->conf->length, SECTORS * VX_SECTOR);
	ck_assert_int_eq(change(MINE, 5, 0, 0), 0);
	records_begin(8);
	records_add(2, SECTORS);
	records.sd[0].len = 1; /* a hole */
	ck_assert_int_ne(change(MINE, 7, 0, 0), 0);
	records.sd[0].len = SECTORS;
	ck_assert_int_eq(change(MINE, 7, 0, 0), -VX_E_STALE);
	end();
}
END_TEST

/* I/O goes on with the new configuration, and with no other. */
START_TEST(what_was_suspended_goes_on_with_the_change)
{
	begin();
	suspend(1, 1);
	suspend(2, 2);
	records_begin(6);
	records_add(2, 2 * SECTORS);
	ck_assert_int_eq(change(MINE, 4, 0, 2), -VX_E_STALE);
	ck_assert_uint_eq(volume(2)->holds, VIO_HOLD_TXN);
	ck_assert_int_eq(change(MINE, 5, 0, 2), 0);
	ck_assert_uint_eq(volume(2)->holds, 0);
	ck_assert_uint_eq(volume(1)->holds, VIO_HOLD_TXN);
	records_begin(7);
	ck_assert_int_eq(change(MINE, 6, 0, 1), 0);
	ck_assert_uint_eq(volume(1)->holds, 0);
	end();
}
END_TEST

/* A change of one volume repeats what the others have to report, until none has anything. */
START_TEST(resync_work_of_other_volumes_is_not_forgotten)
{
	begin();
	ck_assert(world.group.resyncs_idle);
	records_begin(6);
	records_add(2, SECTORS);
	records.vol[0].sync_paused = true; /* Its resync has ended, which vxconfigd must learn. */
	ck_assert_int_eq(change(MINE, 5, 0, 0), 0);
	ck_assert_uint_eq(world.synced, 1);
	records_begin(7);
	records_add(1, SECTORS);
	ck_assert_int_eq(change(MINE, 6, 0, 0), 0);
	ck_assert_uint_eq(world.synced, 2);
	records_begin(8);
	records_add(2, SECTORS);
	ck_assert_int_eq(change(MINE, 7, 0, 0), 0);
	ck_assert_uint_eq(world.synced, 2);
	ck_assert(world.group.resyncs_idle);
	end();
}
END_TEST

/* V48: the others run with it, too; where it is comes with a later load. */
START_TEST(a_disk_that_is_not_seen_keeps_nothing_back)
{
	char folder[TEMP_PATH_MAX], list[PATH_MAX];

	temp_template(folder);
	ck_assert_ptr_nonnull(mkdtemp(folder)); /* for the list of open disks (V29) */
	setenv("VXHA_RUN_DIR", folder, 1);
	begin();
	records_begin(6);
	records.dm.diskid = "away";
	records_add(1, SECTORS);
	ck_assert_int_eq(load(MINE), 0);
	ck_assert_int_eq(volume(1)->conf->disk[0]->fd, -1);
	snprintf(hand.disk[1].diskid, sizeof(hand.disk[1].diskid), "away");
	snprintf(hand.disk[1].path, sizeof(hand.disk[1].path), "/dev/disk2");
	hand.disk[1].size = UINT64_C(1) << 40;
	LIST_INSERT_HEAD(&hand.iod.disks.list, &hand.disk[1], link);
	records.path.diskid = hand.disk[1].diskid;
	records.path.path = hand.disk[1].path;
	ck_assert_int_eq(load(MINE), 0);
	ck_assert_ptr_eq(volume(1)->conf->disk[0], &hand.disk[1]);
	end();
	settle_list_path(list, sizeof(list));
	ck_assert_int_eq(unlink(list), 0);
	ck_assert_int_eq(rmdir(folder), 0);
}
END_TEST
