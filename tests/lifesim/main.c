// SPDX-License-Identifier: GPL-2.0-or-later
/* vxlifesim: the whole life of a disk group, with the real daemons and utilities. See
 * tests/README.md. */
#include <ftw.h>
#include <getopt.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/limits.h"
#include "tests/lifesim/draw.h"
#include "tests/lifesim/faults.h"
#include "tests/lifesim/mutants.h"
#include "tests/lifesim/story.h"
#include "tests/sim/runner.h"
#include "tests/lifesim/estate.h"
#include "tests/lifesim/relayouts.h"
#include "tests/lifesim/repairs.h"
#include "tests/lifesim/sites.h"

#define RUN_CPU_S 60

static const struct {
	const char *name, *what;
} fault_kinds[] = {
#define FAULT_KIND_ROW(name, what) { #name, what },
	FAULT_KINDS(FAULT_KIND_ROW)
#undef FAULT_KIND_ROW
};

static struct {
	uint32_t kinds;
	bool keeps_going, needs_coverage, searches_mutants;
	struct story_tally *tally; /* shared with all runs */
	bool *has_failed;	   /* shared with all runs; set only with keeps_going */
	char *failure;		   /* shared with the present run */
} options = { .kinds = FAULTS_ALL };

#define FAILURE_SIZE 600

static void *shared_alloc(size_t size)
{
	void *memory = mmap(NULL, size, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);

	if (memory == MAP_FAILED) {
		abort();
	}
	return memory;
}

/* ---- one seed, in a process of its own ---- */

static void seed_on_failure(const char *text)
{
	snprintf(options.failure, FAILURE_SIZE, "%s", text);
}

static int remove_entry(const char *path, const struct stat *status, int type, struct FTW *walk)
{
	(void)status, (void)type, (void)walk;
	return remove(path);
}

__attribute__((noreturn)) static void seed_play(uint64_t seed)
{
	const struct rlimit cpu = { RUN_CPU_S, RUN_CPU_S };

	setrlimit(RLIMIT_CPU, &cpu);
	world.rng = seed * UINT64_C(0x2545f4914f6cdd1d) + 1;
	world.failed = seed_on_failure;
	story_run(options.kinds, options.tally);
	fflush(stdout);
	_exit(0);
}

static bool seed_run(uint64_t seed, const char **out_failure)
{
	int status = 0;

	options.failure = options.failure != NULL ? options.failure : shared_alloc(FAILURE_SIZE);
	options.failure[0] = '\0';
	*out_failure = options.failure;
	snprintf(world.dir, sizeof(world.dir), "%s/vxlifesim.XXXXXX",
		 access("/dev/shm", W_OK) == 0 ? "/dev/shm" : "/tmp");
	fflush(stdout);

	pid_t pid = mkdtemp(world.dir) != NULL ? fork() : -1;

	if (pid == 0) {
		seed_play(seed);
	}
	if (pid < 0 || waitpid(pid, &status, 0) != pid) {
		seed_on_failure("SETUP the run cannot be started");
	} else if (WIFSIGNALED(status)) {
		snprintf(options.failure, FAILURE_SIZE, "CRASH %s", strsignal(WTERMSIG(status)));
	} else if (WEXITSTATUS(status) != 0 && options.failure[0] == '\0') {
		seed_on_failure("CRASH a program has called exit()");
	}
	nftw(world.dir, remove_entry, 16, FTW_DEPTH | FTW_PHYS);
	if (options.keeps_going && options.failure[0] != '\0') {
		printf("seed %llu: %s\n", (unsigned long long)seed, options.failure);
		fflush(stdout);
		*options.has_failed = true;
		return true;
	}
	return options.failure[0] == '\0';
}

/* ---- many seeds ---- */

static void count_nothing(uint64_t *count)
{
	(void)count;
}

static void print_progress(const uint64_t *count)
{
	unsigned int drawn = 0, succeeded = 0;

	(void)count;
	for (size_t i = 0; i < action_count; i++) {
		drawn += options.tally->drawn[i];
		succeeded += options.tally->succeeded[i];
	}
	printf(": %u actions, of which %u succeeded\n", drawn, succeeded);
}

static int actions_print(void)
{
	for (size_t i = 0; i < action_count; i++) {
		printf("%s\n", actions[i].script);
	}
	return 0;
}

/* An action that is always refused would only seem to test its verb. */
static bool actions_have_succeeded(void)
{
	bool all = true;

	for (size_t i = 0; i < action_count; i++) {
		if (options.tally->succeeded[i] == 0 &&
		    (actions[i].purpose & (IS_REFUSED | IS_RARE)) == 0) {
			printf("# never succeeded in %u tries: %s\n", options.tally->drawn[i],
			       actions[i].script);
			all = false;
		}
	}
	printf("%s - each action has succeeded\n", all ? "ok" : "not ok");
	return all;
}

static int seeds_run(struct runner *runner)
{
	struct runner_result result;
	bool *has_failed = shared_alloc(sizeof(*has_failed));

	options.has_failed = has_failed;
	runner->print = print_progress;

	bool passed = runner_run(runner, &result) && !*has_failed;

	printf("%s - %llu seeds keep the invariants\n", passed ? "ok" : "not ok",
	       (unsigned long long)result.done);
	if (result.failed) {
		printf("seed %llu: %s\n", (unsigned long long)result.seed, result.failure);
	}
	return passed && (!options.needs_coverage || actions_have_succeeded()) ? 0 : 1;
}

/* ---- options ---- */

static int usage(FILE *out)
{
	fputs("usage: vxlifesim [--faults KIND,...] [--mutant NAME] --seed N [--trace]\n"
	      "       vxlifesim [--faults KIND,...] [--mutant NAME] --seeds N | --seconds S "
	      "[--first N]\n"
	      "                 [--jobs N] [--keep-going] [--coverage] [--moves | --sites]\n"
	      "                 [--repairs]\n"
	      "       vxlifesim --mutants [NAME]\n"
	      "       vxlifesim --verbs\n\n"
	      "Plays the life of a disk group with the real daemons and utilities.\n\n"
	      "  --trace       print the commands, the faults and the logs; DEBUG=1 adds debug "
	      "lines\n"
	      "  --keep-going  print each seed that fails, and do not stop\n"
	      "  --repairs     also change stopped volumes, and import under a temporary name\n"
	      "  --moves       play splits, joins and moves between several groups instead\n"
	      "  --relayout    also change the layouts of volumes\n"
	      "  --sites       put the disks at two sites, and make the group site-consistent\n"
	      "  --coverage    fail if an action has never succeeded\n"
	      "  --favour      draw the actions that match this extended shell pattern more often\n"
	      "  --verbs       print the actions, also those that are derived from the verbs\n"
	      "  --mutant      drop a rule of base/mutant.h\n"
	      "  --mutants     fail if dropping such a rule goes unnoticed\n"
	      "  --faults      \"all\", \"none\", or some of these kinds:\n",
	      out);
	for (size_t i = 0; i < VX_COUNT_OF(fault_kinds); i++) {
		fprintf(out, "    %-10s  %s\n", fault_kinds[i].name, fault_kinds[i].what);
	}
	return out == stdout ? 0 : 2;
}

static bool kinds_parse(char *list)
{
	options.kinds = strcmp(list, "all") == 0 ? FAULTS_ALL : 0;
	if (options.kinds != 0 || strcmp(list, "none") == 0) {
		return true;
	}
	while (list != NULL) {
		const char *name = strsep(&list, ",");
		size_t kind = 0;

		while (kind < FAULT_KIND_COUNT && strcmp(fault_kinds[kind].name, name) != 0) {
			kind++;
		}
		if (kind == FAULT_KIND_COUNT) {
			return false;
		}
		options.kinds |= 1u << kind;
	}
	return true;
}

static int seed_run_one(uint64_t seed)
{
	const char *failure = NULL;
	bool passed = seed_run(seed, &failure);

	printf("seed %llu: %s\n", (unsigned long long)seed,
	       passed ? "all invariants hold" : failure);
	return passed ? 0 : 1;
}

int main(int argc, char **argv)
{
	static const struct option longs[] = {
		{ "seed", required_argument, NULL, '1' },
		{ "seeds", required_argument, NULL, 's' },
		{ "seconds", required_argument, NULL, 'T' },
		{ "first", required_argument, NULL, 'f' },
		{ "jobs", required_argument, NULL, 'j' },
		{ "faults", required_argument, NULL, 'k' },
		{ "favour", required_argument, NULL, 'a' },
		{ "mutant", required_argument, NULL, 'm' },
		{ "trace", no_argument, NULL, 't' },
		{ "keep-going", no_argument, NULL, 'g' },
		{ "coverage", no_argument, NULL, 'c' },
		{ "repairs", no_argument, NULL, 'P' },
		{ "moves", no_argument, NULL, 'o' },
		{ "relayout", no_argument, NULL, 'Y' },
		{ "sites", no_argument, NULL, 'S' },
		{ "verbs", no_argument, NULL, 'v' },
		{ "help", no_argument, NULL, 'h' },
		{ "mutants", no_argument, NULL, 'M' },
		{ NULL, 0, NULL, 0 },
	};
	struct runner runner = { .run = seed_run,
				 .count = count_nothing,
				 .first = 1,
				 .jobs = (int)sysconf(_SC_NPROCESSORS_ONLN) };
	uint64_t seed = 0;
	int letter = 0;

	if (!actions_init()) {
		return 1;
	}
	while ((letter = getopt_long(argc, argv, "", longs, NULL)) != -1) {
		if (letter == 'v') {
			return actions_print();
		}
		if (letter == 'h' || letter == '?' || (letter == 'k' && !kinds_parse(optarg)) ||
		    (letter == 'm' && !mutant_choose(optarg, &options.kinds))) {
			return usage(letter == 'h' ? stdout : stderr);
		}
		seed = letter == '1' ? runner_number(optarg) : seed;
		world.trace |= letter == 't';
		draw_favours = letter == 'a' ? optarg : draw_favours;
		repairs_are_played |= letter == 'P';
		estate.is_played |= letter == 'o';
		relayouts_are_played |= letter == 'Y';
		sites_are_played |= letter == 'S';
		options.keeps_going |= letter == 'g';
		options.needs_coverage |= letter == 'c';
		options.searches_mutants |= letter == 'M';
		runner_take_option(&runner, letter, optarg);
	}
	if (optind + options.searches_mutants < argc || runner.jobs < 1 ||
	    (seed != 0) + (runner.seeds != 0) + options.searches_mutants != 1) {
		return usage(stderr);
	}
	runner.jobs = runner.jobs < RUNNER_JOBS_MAX ? runner.jobs : RUNNER_JOBS_MAX;
	setvbuf(stdout, NULL, _IOLBF, 0);
	options.tally = shared_alloc(sizeof(*options.tally));
	if (options.searches_mutants) {
		return mutants_search(&runner, argv[optind], &options.kinds) ? 0 : 1;
	}
	return seed != 0 ? seed_run_one(seed) : seeds_run(&runner);
}
