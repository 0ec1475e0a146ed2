// SPDX-License-Identifier: GPL-2.0-or-later
/* The mutations of base/mutant.h that this simulator must notice. */
#include "tests/lifesim/mutants.h"

#include <stdio.h>
#include <string.h>

#include "base/limits.h"
#include "base/mutant.h"
#include "tests/lifesim/draw.h"
#include "tests/lifesim/faults.h"
#include "tests/lifesim/estate.h"
#include "tests/lifesim/relayouts.h"
#include "tests/lifesim/repairs.h"
#include "tests/lifesim/sites.h"

#define SEARCH_SEEDS 1000

enum mutant vx_mutant;

static const struct mutation {
	enum mutant mutant;
	const char *name, *what;
} mutations[] = {
#define MUTATION_ROW(name, what) { MUTANT_##name, #name, what },
	LIFE_MUTANTS(MUTATION_ROW)
#undef MUTATION_ROW
};

static const char REPAIRS[] = "the story with repairs";
static const char MOVES[] = "the story of moves, in place of a pattern of actions";
static const char RELAYOUT[] = "*@(relayout|convert)*";
static const char SITES[] = "the story with sites";

/* The faults and the actions under which a mutation shows soonest. */
static const struct {
	enum mutant mutant;
	uint32_t kinds;
	const char *favours;
} focus[] = {
	{ MUTANT_D39_NEWER, 1u << FAULT_site, NULL },
	{ MUTANT_D40_REFUSE, 1u << FAULT_site, "*vxdg deport*" },
	{ MUTANT_D41_HOLDER, 1u << FAULT_twin, NULL },
	{ MUTANT_D42_BID, 1u << FAULT_race, NULL },
	{ MUTANT_D43_QUORUM, 1u << FAULT_seizure, NULL },
	{ MUTANT_D43_WAIT, 1u << FAULT_seizure, NULL },
	{ MUTANT_D48_REFUSAL, 1u << FAULT_writes, NULL },
	{ MUTANT_D44_GUARD, 1u << FAULT_seizure, NULL },
	{ MUTANT_D50_KEEP, 1u << FAULT_blackout, MOVES },
	{ MUTANT_D51_IDENTITY, 0, MOVES },
	{ MUTANT_D52_TRUST, 0, MOVES },
	{ MUTANT_D53_LASTED, 0, MOVES },
	{ MUTANT_T25_FINISH, 1u << FAULT_interrupt, MOVES },
	{ MUTANT_T26_FROZEN, 1u << FAULT_interrupt, MOVES },
	{ MUTANT_T27_PROOF, 1u << FAULT_interrupt, MOVES },
	{ MUTANT_T28_DRAIN, 1u << FAULT_stall, "*vxdg deport*" },
	{ MUTANT_V161_APART, 0, RELAYOUT },
	{ MUTANT_V163_REPEAT, 0, RELAYOUT },
	{ MUTANT_V151_WHOLE, 1u << FAULT_disk, SITES },
	{ MUTANT_V151_START, 1u << FAULT_disk, SITES },
	{ MUTANT_V157_FILL, 0, REPAIRS },
	{ MUTANT_V157_SOURCE, 0, REPAIRS },
	{ MUTANT_T22_NEWEST, 1u << FAULT_handover, NULL },
	{ MUTANT_T23_WATCH, 1u << FAULT_twin, NULL },
	{ MUTANT_T24_IDENTITY, 1u << FAULT_rename, NULL },
	{ MUTANT_V24_RESCUE, 1u << FAULT_writes, "*@(mirror %V|vxevac)*" },
	{ MUTANT_V37_REFUSAL, 1u << FAULT_writes, "*diskdetpolicy=local*" },
	{ MUTANT_V55_PRIVATE, 1u << FAULT_outage, NULL },
	{ MUTANT_V96_GATE, 1u << FAULT_seizure, NULL },
	{ MUTANT_V97_FAILING, 1u << FAULT_writes, NULL },
	{ MUTANT_V98_INHERIT, 1u << FAULT_sector, "*@(mirror %V|vxevac)*" },
	{ MUTANT_V98_READ, 1u << FAULT_sector, "*@(mirror %V|vxevac)*" },
	{ MUTANT_V98_WRITE, 1u << FAULT_sector, "*@(mirror %V|vxevac)*" },
	{ MUTANT_V86_MIRRORS, 0, "*@(%N/nmirror=2|resyncfromreplica)*" },
	{ MUTANT_V92_ROLE, 0, "*@(%V; vxassist mirror|remove mirror %V nmirror)*" },
	{ MUTANT_V93_SOURCE, 1u << FAULT_death, "*@(addmir %V; vxsnap make|} refresh %S)*" },
	{ MUTANT_V93_LENGTH, 0, "*@(vxsnap make|shrinkby|restore)*" },
	{ MUTANT_V100_UNDECIDED, 1u << FAULT_wipe, "*mirror %V" },
	{ MUTANT_V118_MERGE, 0, "*@(vxsnap make|snapback|reattach|refresh)*" },
	{ MUTANT_V130_ORDER, 0, "*@(cachesize|cache=%C|source=%I)*" },
	{ MUTANT_V131_PRESERVE, 0, "*@(cachesize|snapvol)*" },
	{ MUTANT_V131_RESTORE, 0, "*@(cachesize|cache=%C|source=%I)*" },
	{ MUTANT_V132_TABLE, 0, "*@(cachesize|vxdg deport)*" },
	{ MUTANT_V133_LOAD, 0, "*@(cachesize|vxdg deport)*" },
	{ MUTANT_V134_VERIFY, 0, "*@(cachesize|refresh %I)*" },
	{ MUTANT_V134_ACK, 0, "*@(cachesize|refresh %I)*" },
	{ MUTANT_V135_SWEEP, 0, "*@(cachesize|cache=%C|refresh %I)*" },
	{ MUTANT_V136_INVALID, 0, "*cachesize*" },
	{ MUTANT_V137_OWN, 0, "*@(snapvol|refresh %I)*" },
	{ MUTANT_V137_WRITTEN, 0, "*@(snapvol|refresh %I|syncresume)*" },
	{ MUTANT_V138_GUARD, 0, "*@(cachesize|remove volume %V|shrinkby)*" },
	{ MUTANT_V139_LAYERS, 0, "*cachesize*" },
	{ MUTANT_V140_OWN, 0, "*@(addmir %V; vxsnap make|snapvol)*" },
	{ MUTANT_V94_WARNING, 0, "*@(vxsnap make|vxevac)*" },
	{ MUTANT_V95_FINISH, 1u << FAULT_interrupt, "*@(vxsnap make|refresh)*" },
};

bool mutant_choose(const char *name, uint32_t *out_kinds)
{
	for (size_t i = 0; i < VX_COUNT_OF(mutations); i++) {
		if (strcmp(mutations[i].name, name) == 0) {
			vx_mutant = mutations[i].mutant;
		}
	}
	for (size_t i = 0; i < VX_COUNT_OF(focus); i++) {
		if (focus[i].mutant == vx_mutant) {
			*out_kinds = focus[i].kinds;
			draw_favours = focus[i].favours;
			repairs_are_played = draw_favours == REPAIRS;
			estate.is_played = draw_favours == MOVES;
			relayouts_are_played = draw_favours == RELAYOUT;
			sites_are_played = draw_favours == SITES;
		}
	}
	return vx_mutant != MUTANT_NONE;
}

/* A seed counts only if it passes without the mutation. */
static bool mutation_is_noticed(struct runner runner, const struct mutation *mutation)
{
	struct runner_result with, without;

	runner.seeds = SEARCH_SEEDS;
	(void)runner_run(&runner, &with);
	vx_mutant = MUTANT_NONE;
	runner.first = with.seed;
	runner.seeds = 1;

	const char *fault = !with.failed		     ? " - NOT NOTICED"
			    : !runner_run(&runner, &without) ? " - FAILS WITHOUT THE MUTATION"
							     : "";

	printf("%-12s %-10.*s %6llu  %s%s\n", mutation->name, (int)strcspn(with.failure, " "),
	       with.failure, (unsigned long long)with.seed, mutation->what, fault);
	return fault[0] == '\0';
}

bool mutants_search(const struct runner *runner, const char *only, uint32_t *out_kinds)
{
	unsigned int passed = 0, failed = 0;

	printf("%-12s %-10s %6s  %s\n", "mutation", "finds", "seed", "what is dropped");
	for (size_t i = 0; i < VX_COUNT_OF(mutations); i++) {
		if (only == NULL || strcmp(only, mutations[i].name) == 0) {
			mutant_choose(mutations[i].name, out_kinds);
			*(mutation_is_noticed(*runner, &mutations[i]) ? &passed : &failed) += 1;
		}
	}
	printf("%u passed, %u failed, 0 skipped\n", passed, failed);
	return failed == 0 && passed > 0;
}
