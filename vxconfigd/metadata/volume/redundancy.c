// SPDX-License-Identifier: GPL-2.0-or-later
/* Whether a volume has all the mirrors and logs that its records give it. */
#include "vxconfigd/metadata/volume/redundancy.h"

#include <stdio.h>

#include "base/limits.h"
#include "base/model/plex.h"
#include "base/proto.h"
#include "vxconfigd/metadata/volume/plex_state.h"
#include "vxconfigd/metadata/record/record.h"
#include "base/model/record_list.h"

/* Snapshot mirrors, the targets of moves and copies, and mirrors that are being added do not count.
 */
static bool plex_adds_redundancy(const Vx__Plex *plex)
{
	return (plex_role(plex) == PLEX_IS_MIRROR || plex_role(plex) == PLEX_IS_LOG) &&
	       !plex_is_new(plex);
}

static void plex_count(const Vx__Vol *vol, const Vx__Plex *plex, struct redundancy *sum)
{
	if (plex->is_log) {
		sum->logs++;
		sum->logs_attached += !plex_is_detached(plex);
	} else {
		sum->mirrors++;
		sum->mirrors_up_to_date += plex_is_current(vol, plex);
		sum->mirrors_attaching += plex_is_attaching(plex);
	}
}

static enum redundancy_state state_of(const struct redundancy *sum)
{
	if (sum->mirrors_up_to_date + sum->mirrors_attaching < sum->mirrors) {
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

struct redundancy *redundancy_of_volumes(const Vx__Config *config)
{
	struct record_list volumes = record_list(config, RECORD_VOL);
	struct redundancy *list = record_alloc(config->n_vol, sizeof(*list));

	for_each_plex (plex, config) {
		size_t index = record_list_find(volumes, plex->vol_rid);

		if (index < config->n_vol && !config->vol[index]->layered &&
		    plex_adds_redundancy(plex)) {
			plex_count(config->vol[index], plex, &list[index]);
		}
	}
	for (size_t i = 0; i < config->n_vol; i++) {
		if (config->vol[i]->layered) {
			continue;
		}

		size_t upper = record_list_find(volumes, config->vol[i]->upper_rid);

		list[i].state = state_of(&list[i]);
		if (upper < config->n_vol && list[i].state >= list[upper].state) {
			list[upper] = list[i];
		}
	}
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
			    redundancy->mirrors_up_to_date, redundancy->mirrors);

	if (redundancy->logs > 0) {
		snprintf(out_text + used, VX_REASON_MAX - (size_t)used, ", %u of %u logs attached",
			 redundancy->logs_attached, redundancy->logs);
	}
}
