// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Opens of an exclusive volume (V46) in the main thread: what is asked of the other nodes, what they are answered, and
 * that nobody opens a volume while it becomes exclusive.
 */
#include "tests/unit/lib/suite.h"
#include "volio/control/context.h"
#include "volio/volume/opening.h"

#include <check.h>
#include <errno.h>
#include <signal.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/errors.h"
#include "volio/resync/sync.h"
#include "tests/unit/volio/volio_world.h"

#define RUNS 1 /* not answered yet */

static struct opening opening[3];
static int result[3];
static char why[VX_REASON_MAX];

static void on_done(struct opening *which, int error, const char *reason)
{
	result[which - opening] = error;
	snprintf(why, sizeof(why), "%s", reason);
}

static void shared_open(bool exclusive)
{
	struct volconf *conf = hand_conf(1, 0, 0, 8);

	conf->exclusive = exclusive;
	world_open(conf, false);
	world_share();
}

static void shared_close(void)
{
	world.cluster->view = NULL;
	while (!LIST_EMPTY(&hand.iod.opens.list)) {
		opens_remove(&hand.iod.opens, LIST_FIRST(&hand.iod.opens.list));
	}
	world_close();
}

static int ask(int which, pid_t pid)
{
	opening[which] = (struct opening){ .pid = pid, .how = "fuse", .done = on_done };
	result[which] = RUNS;
	volume_open(world.volume, &opening[which]);
	return result[which];
}

/* What this node said last comes back to it. */
static void hear_self(void)
{
	sync_receive(&hand.iod, SELF, world.said, world.said_size);
}

static void hear(const Vx__IodMsg *msg)
{
	uint8_t data[4096];

	sync_receive(&hand.iod, OTHER, data, vx__iod_msg__pack(msg, data));
}

static void hear_answer(const char *taken)
{
	Vx__ClaimAnswer answer = VX__CLAIM_ANSWER__INIT;
	Vx__IodMsg msg = VX__IOD_MSG__INIT;

	answer.dgid = world.group.dgid;
	answer.vol_rid = world.volume->conf->rid;
	answer.serial = hand.iod.claims;
	answer.nodeid = SELF;
	answer.taken = (char *)(uintptr_t)taken;
	msg.body_case = VX__IOD_MSG__BODY_CLAIM_ANSWER;
	msg.claim_answer = &answer;
	hear(&msg);
}

/* What this node answers another one. */
static void check_claim(uint64_t rid, const char *taken)
{
	Vx__Claim claim = VX__CLAIM__INIT;
	Vx__IodMsg msg = VX__IOD_MSG__INIT, *said;

	claim.dgid = world.group.dgid;
	claim.vol_rid = rid;
	claim.serial = 4711;
	msg.body_case = VX__IOD_MSG__BODY_CLAIM;
	msg.claim = &claim;
	hear(&msg);
	said = vx__iod_msg__unpack(NULL, world.said_size, world.said);
	ck_assert_int_eq(said->body_case, VX__IOD_MSG__BODY_CLAIM_ANSWER);
	ck_assert_uint_eq(said->claim_answer->nodeid, OTHER);
	ck_assert_uint_eq(said->claim_answer->serial, 4711);
	if (taken[0] == '\0') {
		ck_assert_str_eq(said->claim_answer->taken, "");
	} else {
		ck_assert_ptr_nonnull(strstr(said->claim_answer->taken, taken));
	}
	vx__iod_msg__free_unpacked(said, NULL);
}

TEST_CASE("all", .setup = hand_open, .teardown = hand_close);

START_TEST(the_first_open_waits)
{
	shared_open(true);
	ck_assert_int_eq(ask(0, getpid()), RUNS);
	ck_assert_int_eq(ask(1, getpid()), RUNS);
	ck_assert_uint_eq(world.sent, 1);
	check_claim(world.volume->conf->rid, ""); /* the other one was first */
	world.sent = 0;
	sync_forget(&hand.iod);
	openings_on_view(&hand.iod); /* it is said again */
	ck_assert_uint_eq(world.sent, 1);
	hear_self();
	check_claim(world.volume->conf->rid, "is being opened");
	hear_answer("");
	ck_assert(result[0] == 0 && result[1] == 0);
	check_claim(world.volume->conf->rid, "open by pid");
	check_claim(100, ""); /* not loaded */
	world.sent = 0;
	ck_assert_int_eq(ask(2, getpid()), 0); /* it has it */
	ck_assert_uint_eq(world.sent, 0);
	shared_close();
}
END_TEST

START_TEST(another_node_has_it)
{
	shared_open(true);
	ck_assert_int_eq(ask(0, getpid()), RUNS);
	hear_self();
	hear_answer("data/vol1: open by pid 7 (db) since 1 s");
	ck_assert_int_eq(result[0], -EBUSY);
	ck_assert_ptr_nonnull(strstr(why, "node b: data/vol1: open by pid 7 (db)"));
	check_claim(world.volume->conf->rid, "");
	world.sent = 0;
	world.cluster->hears = 1; /* who does not hear does not answer */
	ck_assert_int_eq(ask(0, getpid()), RUNS);
	ck_assert_uint_eq(world.sent, 0);
	shared_close();
	ck_assert_int_eq(result[0], -ENODEV); /* the volume is gone */
}
END_TEST

/* Others open it at once: not exclusive; private. */
START_LOOP_TEST(nobody_is_asked, 0, 2)
{
	shared_open(_i != 0);
	world.group.shared = _i != 1;
	ck_assert_int_eq(ask(0, getpid()), 0);
	ck_assert_uint_eq(world.sent, 0);
	shared_close();
}
END_TEST

START_TEST(a_killed_process_does_not_wait)
{
	pid_t child;

	shared_open(true);
	child = fork();
	if (child == 0) {
		for (;;) {
			pause();
		}
	}
	ask(0, child);
	openings_look(world.volume);
	ck_assert_int_eq(result[0], RUNS);
	kill(child, SIGKILL);
	while (result[0] == RUNS) {
		openings_look(world.volume);
	}
	waitpid(child, NULL, 0);
	ck_assert_int_eq(result[0], -EINTR);
	hear_self();
	check_claim(world.volume->conf->rid, ""); /* nobody wants it any more */
	ask(1, getpid());
	opening_cancel(&opening[1]);
	shared_close();
	ck_assert_int_eq(result[1], RUNS);
}
END_TEST

static int suspend(void)
{
	Vx__IodSuspend request = VX__IOD_SUSPEND__INIT;
	Vx__Ipc msg = VX__IPC__INIT;

	request.dgid = world.group.dgid;
	request.vol_rid = request.closed_rid = &world.volume->conf->rid;
	request.n_vol_rid = request.n_closed_rid = 1;
	msg.body_case = VX__IPC__BODY_IOD_SUSPEND;
	msg.iod_suspend = &request;
	world.answers = 0;
	suspend_request(&hand.iod, 1, &msg);
	hand_turn();
	ck_assert_uint_eq(world.answers, 1);
	return world.answer;
}

static void resume(void)
{
	const ProtobufCBinaryData txid = { 0 };

	suspensions_resume(&hand.iod, &txid, true);
	hand_turn();
}

START_TEST(it_becomes_exclusive_when_nobody_has_it)
{
	struct op op = { .dgid = "1.a" };

	shared_open(false);
	ck_assert_int_eq(ask(0, getpid()), 0);
	ck_assert_int_eq(suspend(), -VX_E_OPEN);
	resume();
	opens_remove(&hand.iod.opens, opening[0].entry);
	ck_assert_int_eq(suspend(), 0);
	ck_assert_int_eq(ask(0, getpid()), RUNS);
	resume(); /* it was given up */
	ck_assert_int_eq(result[0], 0);
	opens_remove(&hand.iod.opens, opening[0].entry);
	ck_assert_int_eq(suspend(), 0);
	ck_assert_int_eq(ask(0, getpid()), RUNS);
	TAILQ_INSERT_TAIL(&hand.iod.ops, &op, link);
	resume(); /* the change is on its way */
	ck_assert_int_eq(result[0], RUNS);
	world.volume->conf->exclusive = true;
	TAILQ_REMOVE(&hand.iod.ops, &op, link);
	openings_reopen(world.volume);
	ck_assert_int_eq(result[0], RUNS);
	ck_assert_uint_eq(world.sent, 1); /* the others are asked */
	shared_close();
}
END_TEST

/* ---- V68: the lease of the block device ---- */

static int read_result;

static void on_read(struct io_request *request, int error)
{
	read_result = error;
	io_request_put(request);
}

static void block_read(void)
{
	struct io_request *request = io_request_get(world.volume->vio);

	request->of_block_device = true;
	request->kind = IO_READ;
	request->offset = 0;
	request->length = 4096;
	request->done = on_read;
	read_result = RUNS;
	io_submit(request);
	hand_turn();
}

/* The first read asks, and the other node answers so. */
static void lease_ask(const char *taken)
{
	block_read();
	ck_assert_uint_eq(hand.ops, 0);
	hear_self();
	hear_answer(taken);
	hand_turn();
}

static void lease_open(void)
{
	shared_open(true);
	world.volume->vio->lease.required = true;
}

static void hear_claim(void)
{
	Vx__Claim claim = VX__CLAIM__INIT;
	Vx__IodMsg msg = VX__IOD_MSG__INIT;

	claim.dgid = world.group.dgid;
	claim.vol_rid = world.volume->conf->rid;
	msg.body_case = VX__IOD_MSG__BODY_CLAIM;
	msg.claim = &claim;
	hear(&msg);
}

static bool said_taken(void)
{
	Vx__IodMsg *said = vx__iod_msg__unpack(NULL, world.said_size, world.said);
	bool taken;

	ck_assert_int_eq(said->body_case, VX__IOD_MSG__BODY_CLAIM_ANSWER);
	taken = said->claim_answer->taken[0] != '\0';
	vx__iod_msg__free_unpacked(said, NULL);
	return taken;
}

START_TEST(a_refused_read_reaches_no_disk)
{
	lease_open();
	lease_ask("data/v: mounted at /mnt");
	ck_assert_int_eq(read_result, -EIO);
	ck_assert_uint_eq(hand.ops, 0);
	check_claim(world.volume->conf->rid, "");
	shared_close();
}
END_TEST

START_TEST(an_unused_lease_is_given_up)
{
	unsigned int sent;

	lease_open();
	lease_ask("");
	hand_end_disk(-1, 0);
	ck_assert_int_eq(read_result, 0);
	sent = world.sent;
	block_read();
	hand_end_disk(-1, 0);
	ck_assert_int_eq(read_result, 0);
	ck_assert_uint_eq(world.sent, sent); /* it has the lease, and asks nobody */
	hear_claim();
	ck_assert_uint_eq(world.sent, sent); /* no answer before the I/O thread has let go */
	hand_turn();
	ck_assert(!said_taken());
	lease_ask("data/v: mounted at /mnt");
	ck_assert_int_eq(read_result, -EIO);
	shared_close();
}
END_TEST

/* A read is still in flight, or began and ended during the check: it may be that of a mount. */
START_LOOP_TEST(a_used_lease_is_kept, 0, 2)
{
	unsigned int sent;

	lease_open();
	lease_ask("");
	sent = world.sent;
	if (_i == 1) {
		hand_end_disk(-1, 0);
	}
	hear_claim();
	if (_i == 1) {
		world.volume->vio->lease.admitted++;
	}
	hand_turn();
	ck_assert_uint_eq(world.sent, sent);
	ck_assert(block_lease_is_held(world.volume));
	hand_end_disk(-1, 0);
	while (world.sent == sent) { /* the next check finds it idle */
		usleep(10000);
		world_loop();
		hand_turn();
	}
	ck_assert(!said_taken());
	shared_close();
}
END_TEST

START_TEST(the_user_of_a_lease_is_named)
{
	struct open_entry *entry;

	lease_open();
	ck_assert_int_eq(opens_add_block(&hand.iod.opens, world.volume, true, &entry), 0);
	opens_use(&hand.iod.opens, world.volume, 0, "mounted at /mnt");
	check_claim(world.volume->conf->rid, ""); /* without the lease it can do no I/O */
	lease_ask("");
	hand_end_disk(-1, 0);
	check_claim(world.volume->conf->rid, "mounted at /mnt");
	shared_close();
}
END_TEST

/* ---- V101: the page cache ---- */

static struct {
	int inspection; /* what an inspection of the cache gives */
	unsigned int inspections;
	struct gather *purge; /* under way */
} cache;

static void cache_step(void *device, enum front_cache_step step, struct gather *gather)
{
	(void)device;
	gather_add(gather);
	if (step == FRONT_CACHE_PURGE) {
		cache.purge = gather;
		return;
	}
	cache.inspections += world.volume->lease.state == LEASE_INSPECTING;
	gather_end(gather, step == FRONT_CACHE_INSPECT ? cache.inspection : 0, "");
}

static void cache_open(int inspection)
{
	static const struct front_ops front = { .name = "block", .cache = cache_step };
	static const struct front_ops *const table[FRONT_COUNT] = { [FRONT_block] = &front };

	lease_open();
	memset(&cache, 0, sizeof(cache));
	cache.inspection = inspection;
	hand.iod.front_table = table;
	world.volume->device[FRONT_block] = &cache;
}

static void cache_close(void)
{
	world.volume->device[FRONT_block] = NULL;
	shared_close();
}

static void open_ask(const char *taken)
{
	block_lease_opened(world.volume);
	hand_turn();
	hear_self();
	hear_answer(taken);
	hand_turn();
}

START_TEST(an_open_gets_the_lease_at_once)
{
	cache_open(-ESTALE);
	open_ask("");
	ck_assert_int_eq(world.volume->lease.state, LEASE_HELD);
	ck_assert_uint_eq(cache.inspections, 0);
	cache_close();
}
END_TEST

START_TEST(the_pages_of_an_unreported_open_stay)
{
	cache_open(-ESTALE);
	lease_ask("");
	ck_assert_ptr_null(cache.purge);
	hand_end_disk(-1, 0);
	ck_assert_int_eq(read_result, 0);
	cache_close();
}
END_TEST

/* The pages date from an open that was refused. */
START_TEST(suspect_pages_reach_no_disk)
{
	cache_open(-ESTALE);
	open_ask("data/v: mounted at /mnt");
	block_lease_opened(world.volume);
	hand_turn();
	lease_ask("");
	ck_assert_int_eq(read_result, -EIO);
	block_read();
	ck_assert_int_eq(read_result, -EIO);
	ck_assert_uint_eq(hand.ops, 0);
	gather_end(cache.purge, 0, NULL);
	block_read();
	hand_end_disk(-1, 0);
	ck_assert_int_eq(read_result, 0);
	cache_close();
}
END_TEST

/* Without a count of the dirty pages, only a write is taken for a writeback. */
START_LOOP_TEST(an_older_kernel_purges_before_a_write, 0, 2)
{
	cache_open(-ENOSYS);
	world.volume->lease.is_suspect = true;
	world.volume->vio->lease.write_waits = _i == 1;
	lease_ask("");
	ck_assert_int_eq(cache.purge != NULL, _i == 1);
	if (_i == 1) {
		gather_end(cache.purge, 0, NULL);
	} else {
		hand_end_disk(-1, 0);
	}
	ck_assert_int_eq(read_result, _i == 1 ? -EIO : 0);
	cache_close();
}
END_TEST
