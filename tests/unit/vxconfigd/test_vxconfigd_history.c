// SPDX-License-Identifier: GPL-2.0-or-later
/* Whether a disk is merely behind its group or has diverged, and which side an import takes (D38 to
 * D40). */
#include "tests/unit/lib/suite.h"
#include "tests/unit/vxconfigd/vxconfigd_sample.h"
#include "vxconfigd/format/history.h"

#define DISKS 4
#define BASE_EPOCH 5
#define BASE_SEQ 9
#define FORK_ID 77

/* The disks 0 to 2 hold the copies. Each test begins with all disks at the base. */
static struct sample *s;
static Vx__CopySummary copy[DISKS];
static struct history_disk disk[DISKS];

static void setup(void)
{
	s = sample_create(DISKS);
	sample_do(s, "vxdg -s init data d0=dev0 d1=dev1 d2=dev2 d3=dev3");
	for (size_t i = 0; i < DISKS; i++) {
		s->config->dm[i]->nconfig = i < 3;
		copy[i] = (Vx__CopySummary)VX__COPY_SUMMARY__INIT;
		copy[i].epoch = i < 3 ? BASE_EPOCH : 0;
		copy[i].seq = BASE_SEQ;
		disk[i] = (struct history_disk){ s->disk[i].diskid, 0, &copy[i] };
	}
}

static void teardown(void)
{
	sample_free(s);
}

static bool is_in_mask(void *ctx, const char *diskid)
{
	for (size_t i = 0; i < DISKS; i++) {
		if (strcmp(disk[i].diskid, diskid) == 0) {
			return (*(const unsigned int *)ctx & 1u << i) != 0;
		}
	}
	return false;
}

/* Imports the disks of the mask by force, and returns their history. */
static const Vx__History *force(unsigned int mask, bool is_chosen)
{
	Vx__Fork fork = VX__FORK__INIT;

	fork.id = FORK_ID;
	fork.base_epoch = BASE_EPOCH;
	fork.base_seq = BASE_SEQ;
	fork.is_chosen = is_chosen;
	history_fork(s->config, &fork, is_in_mask, &mask);
	for (size_t i = 0; i < DISKS; i++) {
		if ((mask & 1u << i) != 0) {
			disk[i].history_id = history_id(s->config->dg->history);
			copy[i].history = s->config->dg->history;
			copy[i].epoch = BASE_EPOCH + 1;
		}
	}
	return s->config->dg->history;
}

TEST_CASE("history", .setup = setup, .teardown = teardown);

/* D38 */
START_TEST(only_a_minority_forks)
{
	ck_assert_ptr_null(force(0x3, false));
	ck_assert_uint_eq(history_id(force(0x1, false)), FORK_ID);
	ck_assert_uint_eq(s->config->dg->history->fork[0]->n_left_out, 3);
	ck_assert_uint_eq(s->config->dg->history->fork[0]->n_holder, 2);
	for (size_t i = 0; i < HISTORY_FORKS_MAX; i++) {
		force(0x1, false);
	}
	ck_assert_uint_eq(s->config->dg->history->n_fork, HISTORY_FORKS_MAX);
}
END_TEST

/* D39 */
START_TEST(disks_that_were_only_away_are_behind)
{
	const Vx__History *history = force(0x1, false);
	const Vx__CopySummary *chosen = NULL;

	for (size_t i = 0; i < DISKS; i++) {
		ck_assert_int_eq(history_judge(history, disk, DISKS, i), HISTORY_SHARED);
	}
	ck_assert(history_choose(disk, DISKS, &chosen));
	ck_assert_ptr_eq(chosen, &copy[0]);
}
END_TEST

/* D39, D40: the other side has one more change, or a far higher epoch. */
START_LOOP_TEST(disks_that_went_on_have_diverged, 0, 2)
{
	const Vx__History *history = force(0x1, false);
	const Vx__CopySummary *chosen = NULL;

	for (size_t i = 1; i < 3; i++) {
		copy[i].seq += _i == 0;
		copy[i].epoch += _i == 0 ? 0 : 100;
	}
	ck_assert_int_eq(history_judge(history, disk, DISKS, 1), HISTORY_DIVERGED);
	ck_assert_int_eq(history_judge(history, disk, DISKS, 3), HISTORY_UNPROVEN);
	ck_assert_int_eq(history_judge(NULL, disk, DISKS, 0), HISTORY_DIVERGED);
	ck_assert(!history_choose(disk, DISKS, &chosen));
	ck_assert_ptr_eq(history_side(disk, DISKS, 3), &copy[1]);
}
END_TEST

/* D39 */
START_TEST(a_disk_without_a_copy_needs_witnesses)
{
	const Vx__History *history = force(0x1, false);
	const struct history_disk back[] = { disk[0], disk[3], disk[1] };

	ck_assert_int_eq(history_judge(history, back, 2, 1), HISTORY_UNPROVEN);
	ck_assert_int_eq(history_judge(history, back, 3, 1), HISTORY_SHARED);
}
END_TEST

/* D39 */
START_TEST(an_unread_copy_proves_nothing)
{
	const Vx__History *history = force(0x1, false);

	disk[1].copy = NULL;
	ck_assert_int_eq(history_judge(history, disk, DISKS, 1), HISTORY_UNPROVEN);
}
END_TEST

/* D40 */
START_TEST(a_choice_lasts)
{
	const Vx__History *history = force(0x1, true);
	const Vx__CopySummary *chosen = NULL;

	copy[1].epoch += 100;
	ck_assert(history_choose(disk, DISKS, &chosen));
	ck_assert_ptr_eq(chosen, &copy[0]);
	ck_assert_int_eq(history_judge(history, disk, DISKS, 1), HISTORY_DIVERGED);
}
END_TEST

/* D56 */
START_TEST(a_remembered_fork_counts_until_a_side_is_chosen)
{
	ck_assert(!history_lacks_fork(NULL, disk[1].diskid, 0));
	ck_assert(history_lacks_fork(NULL, disk[1].diskid, FORK_ID));

	const Vx__History *history = force(1u << 0, true);

	ck_assert(!history_lacks_fork(history, disk[0].diskid, FORK_ID));
	ck_assert(history_lacks_fork(history, disk[0].diskid, FORK_ID + 2));
	ck_assert(!history_lacks_fork(history, disk[1].diskid, FORK_ID + 2));
}
END_TEST
