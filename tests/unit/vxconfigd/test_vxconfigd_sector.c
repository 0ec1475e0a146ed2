// SPDX-License-Identifier: GPL-2.0-or-later
/* A volume keeps its sector size (D29). Disks d1 to d4 have 512 bytes, k1 and k2 have 4096. */
#include "tests/unit/lib/suite.h"
#include "tests/unit/vxconfigd/vxconfigd_sample.h"
#include "vxconfigd/api/messages.h"

static struct sample *s;

static void setup(void)
{
	s = sample_create(6);
	for (size_t i = 0; i < 6; i++) {
		s->disk[i].sector_bytes = i < 2 ? 4096 : 512;
	}
	sample_do(s, "vxdg -s init data k1=dev0 k2=dev1 d1=dev2 d2=dev3 d3=dev4 d4=dev5");
}

static void teardown(void)
{
	sample_free(s);
}

static void refused(const char *line)
{
	ck_assert_int_ne(sample_try(s, line), 0);
	ck_assert_msg(strstr(s->text, "has a fixed sector size of 512 bytes") != NULL, "%s: %s",
		      line, s->text);
}

TEST_CASE("all", .setup = setup, .teardown = teardown);

START_TEST(larger_sectors_are_refused)
{
	sample_do(s, "vxassist -g data make vol 10m layout=mirror init=active d1 d2");
	ck_assert_uint_eq(sample_vol(s, "vol")->sector_bytes, 512);
	refused("vxassist -g data mirror vol k1");
	refused("vxassist -g data addlog vol k1");
	refused("vxassist -g data growto vol 20m k1 k2");
	refused("vxassist -g data mirror vol nmirror=3");
	sample_do(s, "vxassist -g data make big 10m layout=mirror init=active k1 k2");
	sample_do(s, "vxplex -g data dis big-02");
	refused("vxplex -g data att vol big-02");
}
END_TEST

START_TEST(allocation_passes_them_over)
{
	sample_do(s, "vxassist -g data make vol 10m d1");
	sample_do(s, "vxassist -g data mirror vol");
	ck_assert_str_eq(config_dm_rid(s->config, s->config->sd[1]->dm_rid)->name, "d2");
}
END_TEST

START_TEST(smaller_sectors_change_nothing)
{
	sample_do(s, "vxassist -g data make old 10m layout=mirror init=active k1 d1");
	sample_do(s, "vxassist -g data make small 10m d2");
	sample_vol(s, "old")->sector_bytes = sample_vol(s, "small")->sector_bytes =
		0; /* as release 0.1.0 stored them */
	refused("vxassist -g data mirror small k2");
	sample_do(s, "vxassist -g data remove mirror old !k1");
	ck_assert_uint_eq(sample_vol(s, "old")->sector_bytes, 4096);
	sample_do(s, "vxassist -g data mirror old k2");
}
END_TEST

START_TEST(columns_have_the_size_of_the_whole)
{
	sample_do(s, "vxassist -g data make vol 10m layout=stripe-mirror ncol=2 k1 d1 d2 d3");
	ck_assert_uint_eq(s->config->n_vol, 3);
	for (size_t i = 0; i < s->config->n_vol; i++) {
		ck_assert_uint_eq(s->config->vol[i]->sector_bytes, 4096);
	}
}
END_TEST
