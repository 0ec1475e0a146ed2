// SPDX-License-Identifier: GPL-2.0-or-later
/* vxdg reminor renumbers idle volumes only. */
#include "tests/unit/lib/suite.h"
#include "vxconfigd/plan/plan.h"

#include "tests/unit/vxconfigd/vxconfigd_sample.h"
#include "vxconfigd/api/messages.h"

START_TEST(reminor_numbers_idle_volumes)
{
	struct sample *s = sample_create(3);

	sample_do(s, "vxdg -s init data dev0 dev1 dev2");
	sample_do(s, "vxassist -g data make one 1m");
	sample_do(s, "vxassist -g data make two 1m layout=mirror,log init=active");
	sample_do(s, "vxdg -g data reminor 45000");
	ck_assert_uint_eq(s->plan->quiesce_count, 2);
	ck_assert_uint_eq(s->config->dg->minor_base, 45000);
	ck_assert_uint_eq(sample_vol(s, "one")->minor, 45000);
	ck_assert_uint_eq(sample_vol(s, "two")->minor, 45001);
	sample_refuse(s, "vxdg -g data reminor 65001", MSG_ATTR_INVALID, "65000");
	sample_refuse(s, "vxdg -g data reminor 1k", MSG_ATTR_INVALID, "65000");
	sample_do(s, "vxassist -g data mirror one");
	sample_refuse(s, "vxdg -g data reminor 1000", MSG_REMINOR_BUSY, "volume one");
	sample_free(s);
}
END_TEST
