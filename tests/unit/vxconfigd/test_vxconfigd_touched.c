// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * What vxiod is told of a change (V45). That nothing is left out each test of vxconfigd's plans looks at
 * (vxconfigd_sample.h); here: that no more is told.
 */
#include "tests/unit/lib/suite.h"
#include "vxconfigd/metadata/record/touched.h"

#include "tests/unit/vxconfigd/vxconfigd_sample.h"

/* "v1 v2 -v3" for two that changed and one that is gone; "all". */
static void tell(const struct touched *touched, const Vx__Config *before, const Vx__Config *after,
		 char *out, size_t size)
{
	Vx__Config part;
	uint64_t *gone;
	size_t gone_count, used = 0;

	out[0] = '\0';
	if (touched->all) {
		snprintf(out, size, "all");
		return;
	}
	touched_pick_indexed(touched, after, &(struct owner_index){ 0 }, &part, &gone, &gone_count);
	for (size_t i = 0; i < part.n_vol; i++) {
		used += (size_t)snprintf(out + used, size - used, "%s%s", used > 0 ? " " : "",
					 part.vol[i]->name);
	}
	for (size_t i = 0; i < gone_count; i++) {
		used += (size_t)snprintf(out + used, size - used, "%s-%s", used > 0 ? " " : "",
					 config_vol_rid(before, gone[i])->name);
	}
	touched_free(&part);
	free(gone);
}

START_TEST(no_more_than_changed)
{
	static const struct {
		const char *line, *told;
	} table[] = {
		{ "vxassist -g data make v1 1m", "v1" },
		{ "vxassist -g data make v2 1m layout=mirror nmirror=2 logtype=drl", "v2" },
		{ "vxvol -g data set comment=words v1", "v1" },
		{ "vxplex -g data det v2-02", "v2" },
		{ "vxassist -g data growby v1 1m", "v1" },
		{ "vxplex -g data -o rm dis v2-02", "v2" },
		{ "vxvol -g data stop v1 v2", "v1 v2" },
		{ "vxassist -g data remove volume v1", "-v1" },
		{ "vxdg -g data set diskdetpolicy=local", "all" },
		{ "vxdg -g data adddisk d3=dev2", "all" },
	};
	struct sample *s = sample_create(3);
	char told[256];

	sample_do(s, "vxdg -s init data d1=dev0 d2=dev1");
	for (size_t i = 0; i < VX_COUNT_OF(table); i++) {
		Vx__Config *before = proto_clone(s->config);
		struct touched touched = { 0 };

		sample_do(s, table[i].line);
		touched_add(&touched, before, s->config);
		tell(&touched, before, s->config, told, sizeof(told));
		ck_assert_str_eq(told, table[i].told);
		proto_free(before);
	}
	sample_free(s);
}
END_TEST

/* Several changes before vxiod is told: it hears of all of them at once. */
START_TEST(changes_add_up)
{
	struct sample *s = sample_create(2);
	struct touched touched = { 0 };
	char line[64], told[256];
	Vx__Config *first, *before;

	sample_do(s, "vxdg -s init data d1=dev0 d2=dev1");
	sample_do(s, "vxassist -g data make old 1m");
	first = proto_clone(s->config);
	touched_add(&touched, first, s->config);
	tell(&touched, first, s->config, told, sizeof(told));
	ck_assert_str_eq(told, "");
	for (int i = 0; i <= TOUCHED_MAX; i++) {
		before = proto_clone(s->config);
		snprintf(line, sizeof(line), "vxassist -g data make v%d 1m", i);
		sample_do(s, line);
		touched_add(&touched, before, s->config);
		proto_free(before);
		if (i == 1) {
			tell(&touched, first, s->config, told, sizeof(told));
			ck_assert_str_eq(told, "v0 v1");
		}
	}
	ck_assert(touched.all);
	touched = (struct touched){ 0 };
	touched_add(&touched, NULL, s->config);
	ck_assert(touched.all);
	proto_free(first);
	sample_free(s);
}
END_TEST
