// SPDX-License-Identifier: GPL-2.0-or-later
/* Whether a volume has all the mirrors and logs that its records give it. */
#include "vxconfigd/metadata/volume/redundancy.h"

#include <stdio.h>
#include <stdlib.h>

#include "base/limits.h"
#include "base/mutant.h"
#include "base/proto.h"
#include "base/text.h"

/* Snapshot mirrors, temporary plexes and mirrors that are being added do not count. */
static bool plex_adds_redundancy(const Vx__Plex *plex)
{
	return (plex_role(plex) == PLEX_IS_MIRROR || plex_role(plex) == PLEX_IS_LOG) &&
	       !plex_is_new(plex);
}

static enum redundancy_state state_of(const struct plex_counts *sum)
{
	if (sum->mirrors_current + sum->mirrors_attaching < sum->mirrors) {
		return REDUNDANCY_DEGRADED;
	}
	if (sum->mirrors < 2) {
		return REDUNDANCY_UNMIRRORED;
	}
	if (sum->logs_attached < sum->logs) {
		return REDUNDANCY_DEGRADED;
	}
	return sum->mirrors_attaching > 0 ? REDUNDANCY_REBUILDING : REDUNDANCY_FULL;
}

/* V195: mirrors that one host or site takes with it are no better than one. */
static void add_common_domains(const Vx__Config *config, struct redundancy *list)
{
	struct common_domain *common = common_domains(config, COMMON_TO_PRESENT_MIRRORS);

	for (size_t i = 0; i < config->n_vol && !LIFE_MUTANT(V195_STATUS); i++) {
		list[i].common = common[i];
		if (common[i].tag != NULL && list[i].state == REDUNDANCY_FULL) {
			list[i].state = REDUNDANCY_UNMIRRORED;
		}
	}
	free(common);
}

struct redundancy *redundancy_of_volumes(const Vx__Config *config)
{
	struct redundancy *list = record_alloc(config->n_vol, sizeof(*list));

	for_each_plex (plex, config) {
		size_t index = record_index(config, RECORD_VOL, plex->vol_rid);

		if (index < config->n_vol && !config->vol[index]->layered &&
		    plex_adds_redundancy(plex)) {
			struct plex_counts *counts = &list[index].plexes;
			const unsigned int current = counts->mirrors_current;

			plex_counts_add(counts, config->vol[index], plex);
			/* T32: a stopped volume keeps the plexes of a host that is away. */
			if (config->dg->fss && volume_is_stopped(config->vol[index]) &&
			    plex_away_disk(config, plex) != NULL) {
				counts->mirrors_current = current;
			}
		}
	}
	for (size_t i = 0; i < config->n_vol; i++) {
		if (config->vol[i]->layered) {
			continue;
		}

		size_t upper = record_index(config, RECORD_VOL, config->vol[i]->upper_rid);

		list[i].state = state_of(&list[i].plexes);
		if (upper < config->n_vol && list[i].state >= list[upper].state) {
			list[upper] = list[i];
		}
	}
	add_common_domains(config, list);
	return list;
}

const char *redundancy_word(enum redundancy_state state)
{
	static const char *const words[] = {
#define REDUNDANCY_WORD(name, word) [REDUNDANCY_##name] = (word),
		REDUNDANCY_STATES(REDUNDANCY_WORD)
#undef REDUNDANCY_WORD
	};

	return words[state];
}

void redundancy_describe(const struct redundancy *redundancy, char *out_text)
{
	int used = snprintf(out_text, VX_REASON_MAX, "%u of %u mirrors up to date",
			    redundancy->plexes.mirrors_current, redundancy->plexes.mirrors);

	if (redundancy->plexes.logs > 0) {
		snprintf(out_text + used, VX_REASON_MAX - (size_t)used, ", %u of %u logs attached",
			 redundancy->plexes.logs_attached, redundancy->plexes.logs);
	}
	if (redundancy->common.tag != NULL) {
		text_append(out_text, VX_REASON_MAX, ", all mirrors depend on %s %s",
			    redundancy->common.tag, redundancy->common.value);
	}
}
