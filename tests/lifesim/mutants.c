// SPDX-License-Identifier: GPL-2.0-or-later
/* The mutations of tests/sim/mutants.h that this simulator must notice. */
#include "tests/lifesim/mutants.h"

#include <string.h>

#include "base/limits.h"
#include "tests/sim/mutants.h"
#include "tests/lifesim/run.h"

#define SCRIPTS "tests/lifesim/scripts/mutations"

enum mutant vx_mutant;

static const struct mutation {
	enum mutant mutant;
	const char *name, *what;
} mutations[] = {
#define MUTATION_ROW(name, what) { MUTANT_##name, #name, what },
	LIFE_MUTANTS(MUTATION_ROW)
#undef MUTATION_ROW
};

bool mutant_choose(const char *name)
{
	for (size_t i = 0; i < VX_COUNT_OF(mutations); i++) {
		if (strcmp(mutations[i].name, name) == 0) {
			vx_mutant = mutations[i].mutant;
			return true;
		}
	}
	return false;
}

bool mutant_is_to_blame(const struct script *script)
{
	const enum mutant mutant = vx_mutant;

	vx_mutant = MUTANT_NONE;

	const bool is_to_blame = mutant == MUTANT_NONE || !run_has_failed(run_script(script));

	vx_mutant = mutant;
	return is_to_blame;
}

static bool mutation_is_noticed(const struct mutation *mutation)
{
	char file[PATH_MAX];
	struct script script;

	snprintf(file, sizeof(file), SCRIPTS "/%s.life", mutation->name);
	if (!script_read(&script, file)) {
		return false;
	}
	vx_mutant = mutation->mutant;

	const struct outcome *with = run_script(&script);

	printf("%-14s %-10.*s %6llu  %s", mutation->name, (int)strcspn(with->failure, " "),
	       with->failure, (unsigned long long)with->delays, mutation->what);
	script.head.first_delays = script.head.last_delays = with->delays;

	const char *fault = !run_has_failed(with)	   ? " - NOT NOTICED"
			    : !mutant_is_to_blame(&script) ? " - FAILS WITHOUT THE MUTATION"
							   : "";

	printf("%s\n", fault);
	return fault[0] == '\0';
}

bool mutants_check(const char *only)
{
	unsigned int passed = 0, failed = 0;

	printf("%-14s %-10s %6s  %s\n", "mutation", "finds", "delays", "what is dropped");
	for (size_t i = 0; i < VX_COUNT_OF(mutations); i++) {
		if (only == NULL || strcmp(only, mutations[i].name) == 0) {
			*(mutation_is_noticed(&mutations[i]) ? &passed : &failed) += 1;
		}
	}
	printf("%u passed, %u failed, 0 skipped\n", passed, failed);
	return failed == 0 && passed > 0;
}
