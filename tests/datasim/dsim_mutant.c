// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The simulator of the data path: is each mutation of DATA_MUTANTS (tests/sim/mutants.h) noticed? Seed after seed runs with it
 * until a promise is broken; the same seed without it must keep all promises.
 */
#include <stdio.h>
#include <string.h>

#include "tests/sim/mutants.h"
#include "tests/datasim/dsim.h"
#include "tests/sim/runner.h"

#define MUTANT_RUNS 8000 /* not noticed by then: not noticed */
#define MERGE_KINDS (BIT(FAULT_CRASH) | BIT(FAULT_POWER_LOSS) | BIT(FAULT_DISK_HANGS))

enum mutant vx_mutant;

static const struct {
	enum mutant mutant;
	const char *name, *what;
} mutant_table[] = {
#define MUTANT_ROW(name, what) { MUTANT_##name, #name, what },
	DATA_MUTANTS(MUTANT_ROW)
#undef MUTANT_ROW
};

/* Faults that lead to where the rule matters; 0: all of them. */
static uint32_t mutant_kinds(enum mutant mutant)
{
	switch ((int)mutant) {
	case MUTANT_V8_STOPPED:
		return BIT(FAULT_STOP_VOLUME) | BIT(FAULT_PAUSE);
	case MUTANT_V10_STUCK:
	case MUTANT_V33_DIRTY:
	case MUTANT_V33_NEW:
		return BIT(FAULT_GROW) | BIT(FAULT_DISK_WRITES) | BIT(FAULT_CRASH_ALL);
	case MUTANT_V10_READ:
		return BIT(FAULT_DISK_READS) | BIT(FAULT_LOG) | BIT(FAULT_ATTACH) | BIT(FAULT_CRASH);
	case MUTANT_V12_HEARD:
		return BIT(FAULT_DISK_WRITES);
	case MUTANT_V12_STUCK:
	case MUTANT_V16_CLEAN:
		return BIT(FAULT_DISK_WRITES) | BIT(FAULT_DISK_FLUSH) | BIT(FAULT_LEAVE) | BIT(FAULT_ABORT) |
		       BIT(FAULT_CRASH);
	case MUTANT_V18_OWN:
		return BIT(FAULT_CRASH) | BIT(FAULT_CRASH_ALL) | BIT(FAULT_MASTER) | BIT(FAULT_PAUSE);
	case MUTANT_V16_LOAD:
		return BIT(FAULT_LEAVE) | BIT(FAULT_RESTING) | BIT(FAULT_DETACH);
	case MUTANT_V14_DAMAGE:
	case MUTANT_V15_FOLD:
	case MUTANT_V18_READ:
	case MUTANT_V22_READ:
	case MUTANT_V26_FULL:
		return BIT(FAULT_CRASH) | BIT(FAULT_CRASH_ALL) | BIT(FAULT_POWER_LOSS);
	case MUTANT_V31_WRITES:
	case MUTANT_V38_KEEP:
	case MUTANT_V39_FOLD:
	case MUTANT_V40_ALL:
		return BIT(FAULT_DETACH) | BIT(FAULT_ATTACH) | BIT(FAULT_CRASH);
	case MUTANT_V32_LIVE:
	case MUTANT_V32_FLUSH:
		return BIT(FAULT_LOG) | BIT(FAULT_ATTACH) | BIT(FAULT_CRASH);
	case MUTANT_V45_RESUME:
		return BIT(FAULT_LOG) | BIT(FAULT_ATTACH) | BIT(FAULT_DISK_READS);
	case MUTANT_V35_CLEAN:
		return BIT(FAULT_STOP_VOLUME);
	case MUTANT_V54_WAITS:
	case MUTANT_V54_BUFFER:
	case MUTANT_V54_SETTLED:
	case MUTANT_V75_KEEP:
		return BIT(FAULT_DISK_HANGS) | BIT(FAULT_ATTACH);
	case MUTANT_V54_WINDOW:
		return BIT(FAULT_DISK_HANGS) | BIT(FAULT_GROW) | BIT(FAULT_CRASH);
	case MUTANT_V36_LOAD:
		return BIT(FAULT_STOP_VOLUME) | BIT(FAULT_GROW) | BIT(FAULT_LOG) | BIT(FAULT_ATTACH);
	case MUTANT_V111_MARKED:
	case MUTANT_V114_ORDER:
	case MUTANT_V115_ACK:
	case MUTANT_V115_HOLE:
		return BIT(FAULT_DETACH) | BIT(FAULT_ATTACH) | BIT(FAULT_MIRROR);
	case MUTANT_V112_UNION:
		return BIT(FAULT_MIRROR) | BIT(FAULT_LEAVE);
	case MUTANT_V117_COPY:
		return BIT(FAULT_MIRROR) | BIT(FAULT_LEAVE) | BIT(FAULT_DISK_WRITES);
	case MUTANT_V112_COARSE:
		return BIT(FAULT_CRASH) | BIT(FAULT_MIRROR) | BIT(FAULT_LEAVE) | BIT(FAULT_DISK_WRITES);
	case MUTANT_V113_DAMAGE:
		return BIT(FAULT_LEAVE) | BIT(FAULT_STOP_VOLUME) | BIT(FAULT_DISK_WRITES);
	case MUTANT_V114_HELD:
	case MUTANT_V117_CONVERT:
		return BIT(FAULT_UPGRADE) | BIT(FAULT_DETACH) | BIT(FAULT_MIRROR);
	case MUTANT_V115_LENGTH:
		return BIT(FAULT_DETACH) | BIT(FAULT_GROW) | BIT(FAULT_ATTACH);
	case MUTANT_V120_AHEAD:
	case MUTANT_V120_DETACH:
		return BIT(FAULT_DETACH) | BIT(FAULT_ATTACH) |
		       (mutant == MUTANT_V120_AHEAD ? BIT(FAULT_LEAVE_ALL) : 0);
	case MUTANT_V110_LOG:
		return BIT(FAULT_DETACH) | BIT(FAULT_LOG);
	case MUTANT_V14_UNION:
	case MUTANT_V178_KEEP:
		return MERGE_KINDS;
	case MUTANT_V180_FOLD:
	case MUTANT_V180_EARLIER:
	case MUTANT_V182_DURABLE:
		return BIT(FAULT_CRASH) | BIT(FAULT_POWER_LOSS);
	default:
		return 0;
	}
}

/* "COVER region 3 ..." -> "COVER" */
static int mutant_word(const char *failure)
{
	return (int)strcspn(failure, " ");
}

bool mutants_run(const struct runner *of, const char *only, struct dsim_options *options)
{
	const uint32_t faults = options->faults;
	unsigned int passed = 0, failed = 0;
	struct runner runner = *of;

	runner.print = NULL;
	runner.seeds = MUTANT_RUNS;
	printf("%-12s %-6s %6s %8s  %s\n", "mutation", "finds", "seed", "--kinds", "what is dropped");
	for (size_t i = 0; i < VX_COUNT_OF(mutant_table); i++) {
		struct runner_result result;
		bool baseline = false;

		if (only != NULL && strcmp(only, mutant_table[i].name) != 0) {
			continue;
		}
		vx_mutant = mutant_table[i].mutant;
		options->kinds = mutant_kinds(vx_mutant);
		options->faults = options->kinds == MERGE_KINDS ? MANY_FAULTS : faults;
		(void)runner_run(&runner, &result);
		vx_mutant = MUTANT_NONE;
		if (result.failed) {
			struct runner same = runner;
			struct runner_result without;

			same.first = result.seed;
			same.seeds = 1;
			baseline = !runner_run(&same, &without);
		}
		printf("%-12s %-6.*s %6llu %#8x  %s%s\n", mutant_table[i].name, mutant_word(result.failure),
		       result.failed ? result.failure : "-", (unsigned long long)result.seed, options->kinds,
		       mutant_table[i].what,
		       !result.failed ? " - NOT NOTICED" :
		       baseline	      ? " - FAILS WITHOUT THE MUTATION" :
					"");
		fflush(stdout);
		*(result.failed && !baseline ? &passed : &failed) += 1;
	}
	printf("%u passed, %u failed, 0 skipped\n", passed, failed);
	return failed == 0 && passed > 0;
}
