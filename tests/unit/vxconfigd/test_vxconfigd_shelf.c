// SPDX-License-Identifier: GPL-2.0-or-later
/* The copies that a node has in hand, on real files: which disks of a group are looked at. */
#include "tests/unit/vxconfigd/shelf_group.h"
#include "tests/unit/lib/suite.h"

#define DISKS (VX_COPIES_MAX + 3)

TEST_CASE("all", .setup = setup, .teardown = teardown);

/*
 * D12: a group has more disks than copies, and nothing says which disks hold one before they are read:
 * a node that starts reads every disk whose label names the group.
 */
START_TEST(every_disk_of_the_group_is_read)
{
	disks_make(DISKS);
	vx__config__free_unpacked(group_make(7), NULL);
	copies_look();
	ck_assert_uint_eq(answer_seq, 7);
	ck_assert_uint_eq(answer_durable, 1);
}
END_TEST

static void on_step_time(void *timer)
{
	if (configd.steps->work == NULL) {
		on_done(NULL);
	} else {
		loop_timer_set(configd.loop, timer, 1, on_step_time, timer);
	}
}

/* R12, D25: the last member stamps the disks and says that nobody is left, also as a slave to the end. */
START_TEST(the_last_member_closes)
{
	static const struct clust_ops clust_ops;
	struct group data = { .configd = &configd, .dgid = REGION_DGID, .state = GROUP_ENABLED };
	Vx__StepRun run = VX__STEP_RUN__INIT;
	struct loop_timer timer = { 0 };

	disks_make(REGION_DISKS);
	data.config = group_make(7);
	snprintf(configd.cluster.cluster, sizeof(configd.cluster.cluster), "demo");
	TAILQ_INSERT_TAIL(&configd.groups, &data, next);
	ck_assert_int_eq(clust_create(configd.loop, &clust_ops, &configd, &configd.clust), 0);
	run.step = VX__STEP__STEP_CLOSE;
	survey_run(&configd, &run);
	on_step_time(&timer);
	loop_run(configd.loop);
	ck_assert(disk_stamp_of(configd.disks, data.config->dm[0]->diskid)->on_all);
	copies_look();
	ck_assert_uint_eq(answer_seq, 7);
	ck_assert_uint_eq(answer_durable, 0);
	clust_destroy(configd.clust);
	vx__config__free_unpacked(data.config, NULL);
}
END_TEST

/* What cannot be looked at as a whole is not looked at in part: too many is an error. */
START_TEST(too_many_disks)
{
	disks_make(VX_DISKS_MAX + 1);
	ck_assert_ptr_null(shelf_open(configd.shelf, REGION_DGID, NULL));
}
END_TEST

static size_t open_disks(void)
{
	DIR *descriptors = opendir("/proc/self/fd");
	const struct dirent *entry;
	size_t count = 0;

	ck_assert_ptr_nonnull(descriptors);
	while ((entry = readdir(descriptors)) != NULL) {
		char target[TEMP_PATH_MAX + 32] = "";

		count += readlinkat(dirfd(descriptors), entry->d_name, target, sizeof(target) - 1) > 0 &&
			 strncmp(target, folder, strlen(folder)) == 0;
	}
	closedir(descriptors);
	return count;
}

START_TEST(a_disk_is_closed_and_can_be_read_again)
{
	disks_make(REGION_DISKS);
	vx__config__free_unpacked(group_make(7), NULL);
	copies_look();
	ck_assert_uint_eq(open_disks(), REGION_DISKS);
	shelf_close_disk(configd.shelf, disk_at(configd.disks, 0)->label.diskid);
	ck_assert_uint_eq(open_disks(), REGION_DISKS - 1);
	copies_close_device(shelf_find(configd.shelf, REGION_DGID), NULL);
	ck_assert_uint_eq(open_disks(), 0);
	copies_look();
	ck_assert_uint_eq(answer_seq, 7);
}
END_TEST
