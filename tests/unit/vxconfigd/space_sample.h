/* SPDX-License-Identifier: GPL-2.0-or-later */
/* For the unit tests of spares, tags, moves and relocation: where the subdisks of a sample lie. */
#ifndef VX_TESTS_UNIT_VXCONFIGD_SPACE_SAMPLE_H
#define VX_TESTS_UNIT_VXCONFIGD_SPACE_SAMPLE_H

#include "tests/unit/vxconfigd/vxconfigd_sample.h"
#include "vxconfigd/api/messages.h"

/* A group "data" with the disks d1 to d6, of 1 GiB each. */
static inline struct sample *space_create(void)
{
	struct sample *s = sample_create(6);

	sample_do(s, "vxdg -s init data d1=dev0 d2=dev1 d3=dev2 d4=dev3 d5=dev4 d6=dev5");
	return s;
}

/* d1 to d3 are in enclosure a, and d4 to d6 in b. */
static inline void space_tag(struct sample *s)
{
	sample_do(s, "vxdisk -g data settag d1 d2 d3 enclosure=a");
	sample_do(s, "vxdisk -g data settag d4 d5 d6 enclosure=b");
}

/* Returns the disks of a plex in their order in the group, such as "d1 d3", until the next call. */
static inline const char *space_disks(const struct sample *s, const char *plex_name)
{
	static char text[256];
	uint64_t plex_rid = sample_plex(s, plex_name)->rid;
	size_t used = 0;

	text[0] = '\0';
	for (size_t i = 0; i < s->config->n_dm; i++) {
		bool has = false;

		for (size_t k = 0; k < s->config->n_sd; k++) {
			has |= s->config->sd[k]->plex_rid == plex_rid &&
			       s->config->sd[k]->dm_rid == s->config->dm[i]->rid;
		}
		if (has) {
			used += (size_t)snprintf(text + used, sizeof(text) - used, "%s%s",
						 used > 0 ? " " : "", s->config->dm[i]->name);
		}
	}
	return text;
}

#endif
