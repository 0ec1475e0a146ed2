// SPDX-License-Identifier: GPL-2.0-or-later
/* vxrescue in states that a lab cannot hold still, such as lost sectors (D73, D74, D75). */
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "tests/unit/lib/suite.h"
#include "vxconfigd/cmd/rescue/rescue_copy.h"
#include "vxconfigd/cmd/rescue/rescue_mirrors.h"

#define BLOCKS 4
#define BLOCK_SECTORS (VX_BLOCK / VX_SECTOR)

/* One volume with two mirrors. The disks are full of the letters a and b. */
static struct {
	char directory[32], file[3][48];
	Vx__Config config;
	Vx__Dg dg;
	Vx__Vol vol, *vols[1];
	Vx__NewSpace pass;
	Vx__Dm dm[2], *dms[2];
	Vx__Plex plex[2], *plexes[2];
	Vx__Sd sd[2], *sds[2];
	Vx__DiskPath path[2], *paths[2];
	struct rescue_group group;
	FILE *err;
	char *said;
	size_t said_size;
} scene;

static void file_write(const char *path, const uint8_t *block)
{
	const int fd = open(path, O_WRONLY | O_CREAT, 0600);

	ck_assert_int_ge(fd, 0);
	for (int i = 0; i < BLOCKS; i++) {
		ck_assert_int_eq(write(fd, block, VX_BLOCK), VX_BLOCK);
	}
	close(fd);
}

static void mirror_make(size_t i)
{
	static char *const names[] = { "a", "b" };
	uint8_t block[VX_BLOCK];

	memset(block, names[i][0], sizeof(block));
	file_write(scene.file[i], block);
	vx__dm__init(scene.dms[i] = &scene.dm[i]);
	vx__plex__init(scene.plexes[i] = &scene.plex[i]);
	vx__sd__init(scene.sds[i] = &scene.sd[i]);
	vx__disk_path__init(scene.paths[i] = &scene.path[i]);
	scene.dm[i].name = scene.dm[i].diskid = scene.path[i].diskid = scene.plex[i].name =
		names[i];
	scene.path[i].path = scene.file[i];
	scene.dm[i].rid = scene.sd[i].dm_rid = 10 + i;
	scene.plex[i].rid = scene.sd[i].plex_rid = 20 + i;
	scene.sd[i].rid = 30 + i;
	scene.plex[i].vol_rid = scene.vol.rid;
	scene.plex[i].state = VX__PLEX_STATE__PLEX_ACTIVE;
	scene.plex[i].len = scene.sd[i].len = scene.vol.len;
}

static void scene_make(void)
{
	memset(&scene, 0, sizeof(scene));
	snprintf(scene.directory, sizeof(scene.directory), "/var/tmp/vxrescue.XXXXXX");
	ck_assert_ptr_nonnull(mkdtemp(scene.directory));
	for (int i = 0; i < 3; i++) {
		snprintf(scene.file[i], sizeof(scene.file[i]), "%s/%d", scene.directory, i);
	}
	vx__config__init(&scene.config);
	vx__dg__init(scene.config.dg = &scene.dg);
	vx__vol__init(scene.vols[0] = &scene.vol);
	vx__new_space__init(&scene.pass);
	scene.vol.rid = 1;
	scene.vol.len = (uint64_t)BLOCKS * BLOCK_SECTORS;
	mirror_make(0);
	mirror_make(1);
	scene.config.vol = scene.vols;
	scene.config.dm = scene.dms;
	scene.config.plex = scene.plexes;
	scene.config.sd = scene.sds;
	scene.config.n_vol = 1;
	scene.config.n_dm = scene.config.n_plex = scene.config.n_sd = scene.group.info.n_path = 2;
	scene.group.info.config = &scene.config;
	scene.group.info.path = scene.paths;
	scene.group.is_newest = true;
	scene.err = open_memstream(&scene.said, &scene.said_size);
}

static void scene_remove(void)
{
	for (int i = 0; i < 3; i++) {
		unlink(scene.file[i]);
	}
	rmdir(scene.directory);
	fclose(scene.err);
	free(scene.said);
}

static bool has_said(const char *text)
{
	fflush(scene.err);
	return strstr(scene.said, text) != NULL;
}

static const struct {
	char *lost[2];
	bool has_pass, is_minority;
	const char *blocks; /* the letter of each block of the copy, or 0 for zeroes */
	int exit_code;
	const char *message;
} copies[] = {
	{ { "", "" }, false, false, "aaaa", 0, "" },
	{ { "9+1", "" }, false, false, "abaa", 0, "" },
	{ { "8+16", "16+8" }, false, false, "ab0a", 21, "the 8 sectors from sector 16 on" },
	{ { "", "" }, true, false, "a00a", 0, "" },
	{ { "", "" }, true, true, "aaaa", 0, "" },
};

TEST_CASE("rescue", .setup = scene_make, .teardown = scene_remove);

START_LOOP_TEST(each_block_comes_from_the_right_place, 0, VX_COUNT_OF(copies))
{
	struct rescue_job job = { .group = &scene.group,
				  .vol = &scene.vol,
				  .name = "g/v",
				  .named = "",
				  .target = scene.file[2] };
	const struct tool_io io = { .out = stdout, .err = scene.err };
	char blocks[BLOCKS + 1] = "";

	scene.plex[0].unreadable = copies[_i].lost[0];
	scene.plex[1].unreadable = copies[_i].lost[1];
	scene.pass.number = 1;
	scene.pass.first = BLOCK_SECTORS;
	scene.pass.end = UINT64_C(3) * BLOCK_SECTORS;
	scene.vol.new_space = copies[_i].has_pass ? &scene.pass : NULL;
	scene.group.is_newest = !copies[_i].is_minority;
	if (copies[_i].is_minority) {
		ck_assert_int_ne(rescue_copy(&io, &job), 0);
		ck_assert(has_said("was still being zeroed"));
		job.takes_old_bytes = true;
	}
	ck_assert_int_eq(rescue_copy(&io, &job), copies[_i].exit_code);

	const int fd = open(scene.file[2], O_RDONLY);

	ck_assert_int_ge(fd, 0);
	for (int i = 0; i < BLOCKS; i++) {
		ck_assert_int_eq(pread(fd, &blocks[i], 1, (off_t)i * VX_BLOCK), 1);
		blocks[i] = (char)(blocks[i] ?: '0');
	}
	close(fd);
	ck_assert_str_eq(blocks, copies[_i].blocks);
	ck_assert(has_said(copies[_i].message));
}
END_TEST

START_TEST(a_mirror_that_is_being_attached_is_not_used)
{
	char reason[VX_REASON_MAX];

	scene.plex[0].state = VX__PLEX_STATE__PLEX_STALE;
	scene.plex[0].mixture = true;
	ck_assert_str_eq(mirror_state(&scene.group, &scene.plex[0]), "partly copied");
	ck_assert_ptr_eq(mirrors_choose(&scene.group, &scene.vol, "").plex[0], &scene.plex[1]);
	scene.group.info.n_path = 1;
	ck_assert_ptr_nonnull(mirrors_obstacle(&scene.group, &scene.vol, "", false, reason));
	ck_assert_ptr_null(mirrors_obstacle(&scene.group, &scene.vol, "a", false, reason));
}
END_TEST

START_LOOP_TEST(old_bytes_are_copied_only_when_asked_for, 0, 2)
{
	char reason[VX_REASON_MAX];

	*(_i == 0 ? &scene.vol.blank : &scene.vol.undecided_len) = 8;
	ck_assert_ptr_nonnull(mirrors_obstacle(&scene.group, &scene.vol, "", false, reason));
	ck_assert_ptr_null(mirrors_obstacle(&scene.group, &scene.vol, "", true, reason));
}
END_TEST

START_TEST(a_volume_that_is_being_restored_is_refused)
{
	static Vx__Link link = VX__LINK__INIT;
	char reason[VX_REASON_MAX];

	link.kind = VX__LINK_KIND__LINK_RESTORE;
	scene.vol.link = &link;
	ck_assert_ptr_nonnull(strstr(mirrors_obstacle(&scene.group, &scene.vol, "a", false, reason),
				     "being restored"));
}
END_TEST

START_TEST(a_disk_that_ends_after_its_label_is_named)
{
	struct disk_label label = { .diskid = "disk", .dgid = "id", .group = "g", .media = "d" };
	char *device = scene.file[0], reason[VX_REASON_MAX];
	struct rescue_groups groups;
	uint8_t block[VX_BLOCK];

	ck_assert_int_eq(disk_label_geometry(8192, 2048, &label, reason), 0);
	disk_label_encode(&label, 1, block);
	file_write(device, block);
	ck_assert_int_eq(rescue_groups_find(&device, 1, scene.err, &groups), 0);
	ck_assert_int_eq(rescue_group_read(groups.group[0], scene.err), 21);
	ck_assert(has_said("/0: its configuration copy is not used"));
	ck_assert(has_said("none of these disks has an intact configuration"));
	rescue_groups_free(&groups);
}
END_TEST
