// SPDX-License-Identifier: GPL-2.0-or-later
/* vxlifesim: the life of a disk group, with the real daemons and utilities. See README.md. */
#include <getopt.h>
#include <inttypes.h>
#include <string.h>
#include <unistd.h>

#include "tests/lifesim/draw.h"
#include "tests/lifesim/faults.h"
#include "tests/lifesim/mutants.h"
#include "tests/lifesim/run.h"
#include "tests/lifesim/script_value.h"
#include "tests/lifesim/shrink.h"
#include "tests/lifesim/stories.h"
#include "tests/lifesim/tally.h"
#include "tests/sim/runner.h"

static struct {
	struct story_options story;
	uint64_t seed;
	uint64_t first, count, begin; /* of the seeds */
	const char *script, *counts;
	struct stories_options stories;
	bool keeps_going, needs_coverage, checks_mutants, shrinks;
	bool *has_failed; /* shared with all jobs; set only with keeps_going */
} options = { .story.kinds = FAULTS_DRAWN };

/* ---- one seed or script ---- */

/* Prints the failure as a comment, so that the output is a script. */
static void failure_print(const char *failure)
{
	while (*failure != '\0') {
		const int length = (int)strcspn(failure, "\n");

		printf("# %.*s\n", length, failure);
		failure += length + (failure[length] == '\n');
	}
}

static void shrink_and_print(struct script *script, const char *failure)
{
	world.trace = false;
	shrink(script, failure);
	failure_print(run_script(script)->failure);
	script_print(script, stdout);
}

static int seed_play(uint64_t seed)
{
	const struct outcome *outcome = run_seed(seed, &options.story);
	struct script script;

	if (!run_has_failed(outcome)) {
		printf("seed %" PRIu64 ": all invariants hold\n", seed);
		return 0;
	}
	printf("# Seed %" PRIu64 " fails. vxlifesim --script FILE replays these lines.\n", seed);
	if (options.shrinks && script_parse(&script, "story", outcome->script)) {
		shrink_and_print(&script, outcome->failure);
	} else {
		failure_print(outcome->failure);
		fputs(outcome->script, stdout);
	}
	return 1;
}

static int script_play(const char *file)
{
	struct script script;

	if (!script_read(&script, file)) {
		return 2;
	}

	const struct outcome *outcome = run_script(&script);

	if (!run_has_failed(outcome)) {
		printf("ok - %s\n", file);
		return 0;
	}
	if (options.shrinks) {
		shrink_and_print(&script, outcome->failure);
	} else {
		printf("not ok - %s:%u: with delays %" PRIu64 "\n", file, outcome->line,
		       outcome->delays);
		failure_print(outcome->failure);
	}
	return 1;
}

/* ---- many seeds ---- */

static uint64_t seed_of_turn(uint64_t turn)
{
	const uint64_t skipped = options.begin > options.first ? options.begin - options.first : 0;
	const uint64_t seed = turn + skipped;

	return seed - options.first < options.count ? seed : seed - options.count;
}

static bool seeds_on_seed(uint64_t turn, const char **out_failure)
{
	const uint64_t seed = seed_of_turn(turn);
	const struct outcome *outcome = run_seed(seed, &options.story);

	*out_failure = outcome->failure;
	if (options.keeps_going && run_has_failed(outcome)) {
		printf("seed %" PRIu64 ": %s\n", seed, outcome->failure);
		*options.has_failed = true;
	}
	return options.keeps_going || !run_has_failed(outcome);
}

static void count_nothing(uint64_t *)
{
}

static void print_progress(const uint64_t *)
{
	tally_print_progress();
}

static int seeds_play(const struct runner *runner)
{
	struct runner_result result;
	bool *has_failed = world_alloc_shared(sizeof(*has_failed));

	options.has_failed = has_failed;
	options.first = runner->first;
	options.count = runner->seeds;

	const bool passed = runner_run(runner, &result) && !*has_failed;

	printf("%s - %" PRIu64 " seeds keep the invariants\n", passed ? "ok" : "not ok",
	       result.done);
	if (!result.failed && options.counts == NULL) {
		tally_print();
	}
	if (result.failed) {
		printf("seed %" PRIu64 ": %s\n", seed_of_turn(result.seed), result.failure);
		(void)seed_play(seed_of_turn(result.seed));
	}
	return passed && (!options.needs_coverage || tally_judge()) ? 0 : 1;
}

/* ---- options ---- */

static int actions_print(void)
{
	for (size_t i = 0; i < action_count; i++) {
		printf("%s\n", actions[i].script);
	}
	return 0;
}

static int usage(FILE *out)
{
	fputs("usage: vxlifesim [OPTION...] --script FILE\n"
	      "       vxlifesim [OPTION...] --seed N\n"
	      "       vxlifesim [OPTION...] --seeds N | --seconds S [--first N] [--jobs N]\n"
	      "       vxlifesim [OPTION...] --troubles 1|2|3 [--match PATTERN] [--part K/N]\n"
	      "       vxlifesim [OPTION...] --story NAME\n"
	      "       vxlifesim --counts FILE --coverage\n"
	      "       vxlifesim --mutants [NAME]\n"
	      "       vxlifesim --verbs\n\n"
	      "Plays the life of a disk group with the real daemons and utilities.\n"
	      "A seed that fails prints its script; see tests/lifesim/README.md.\n\n"
	      "  --trace           print the steps and the logs; DEBUG=1 adds debug lines\n"
	      "  --shrink          drop the steps that a failure does not need\n"
	      "  --keep-going      print one line for each seed that fails, and do not stop\n"
	      "  --begin N         begin with this one of the --seeds, and play the lower ones "
	      "last\n"
	      "  --troubles N      play the stories with one trouble, or up to two, or some with "
	      "three\n"
	      "  --match PATTERN   only those whose names match this shell pattern\n"
	      "  --part K/N        only every Nth of the pairs or triples\n"
	      "  --story NAME      play one story, and print its script\n"
	      "  --repairs         always change stopped volumes, and use a temporary name\n"
	      "  --moves           always split, join and move groups\n"
	      "  --relayout        always change the layouts of volumes\n"
	      "  --sites           always put the disks at two sites\n"
	      "  --local           always put the disks inside the hosts, which export them\n"
	      "  --ioship          always let a shared group ship its I/O\n"
	      "  --fencings        always lose hosts whose fencing takes long\n"
	      "  --coverage        fail if the seeds have tested too little\n"
	      "  --counts FILE     add the counts to a file that several simulators share\n"
	      "  --favour PATTERN  draw the actions that match this shell pattern more often\n"
	      "  --verbs           print the actions, also those derived from the verbs\n"
	      "  --mutant NAME     drop a rule of tests/sim/mutants.h\n"
	      "  --mutants         fail if the script of such a rule does not notice that\n"
	      "  --fail-at NAME    fail when a run uses this exemption of exemptions.def\n"
	      "  --faults KIND,... \"all\", \"none\", or some of these kinds:\n",
	      out);
	for (size_t i = 0; (FAULTS_DRAWN & 1u << i) != 0; i++) {
		fprintf(out, "    %-10s  %s\n", fault_forms[i].name, fault_forms[i].what);
	}
	return out == stdout ? 0 : 2;
}

static bool kinds_parse(const char *list)
{
	uint64_t kinds = strcmp(list, "all") == 0 ? FAULTS_DRAWN : 0;
	const bool is_valid = kinds != 0 || strcmp(list, "none") == 0 ||
			      (value_mask(FAULT_WORDS, list, &kinds) && kinds <= FAULTS_DRAWN);

	options.story.kinds = (uint32_t)kinds;
	return is_valid;
}

static bool option_take(int letter, const char *value)
{
	options.seed = letter == '1' ? runner_number(value) : options.seed;
	options.script = letter == 'x' ? value : options.script;
	options.stories.troubles = letter == 'u' ? runner_number(value) : options.stories.troubles;
	options.stories.match = letter == 'H' ? value : options.stories.match;
	options.stories.part = letter == 'p' ? value : options.stories.part;
	options.stories.name = letter == 'y' ? value : options.stories.name;
	options.counts = letter == 'C' ? value : options.counts;
	draw_favours = letter == 'a' ? value : draw_favours;
	world.trace |= letter == 't';
	options.story.features |= letter == 'P' ? WITH_REPAIRS : 0;
	options.story.features |= letter == 'o' ? WITH_MOVES : 0;
	options.story.features |= letter == 'Y' ? WITH_RELAYOUT : 0;
	options.story.features |= letter == 'S' ? WITH_SITES : 0;
	options.story.features |= letter == 'L' ? WITH_LOCAL | WITH_SHARED : 0;
	options.story.features |= letter == 'I' ? WITH_IOSHIP | WITH_SHARED : 0;
	options.story.features |= letter == 'F' ? WITH_FENCINGS : 0;
	options.begin = letter == 'b' ? runner_number(value) : options.begin;
	options.keeps_going |= letter == 'g';
	options.needs_coverage |= letter == 'c';
	options.checks_mutants |= letter == 'M';
	options.shrinks |= letter == 'r';
	return letter != '?' && (letter != 'k' || kinds_parse(value)) &&
	       (letter != 'm' || mutant_choose(value)) && (letter != 'e' || tally_fail_at(value));
}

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
	{ "script", required_argument, NULL, 'x' },
	{ "shrink", no_argument, NULL, 'r' },
	{ "counts", required_argument, NULL, 'C' },
	{ "local", no_argument, NULL, 'L' },
	{ "ioship", no_argument, NULL, 'I' },
	{ "fencings", no_argument, NULL, 'F' },
	{ "begin", required_argument, NULL, 'b' },
	{ "troubles", required_argument, NULL, 'u' },
	{ "match", required_argument, NULL, 'H' },
	{ "part", required_argument, NULL, 'p' },
	{ "story", required_argument, NULL, 'y' },
	{ "fail-at", required_argument, NULL, 'e' },
	{ NULL, 0, NULL, 0 },
};

int main(int argc, char **argv)
{
	struct runner runner = { .run = seeds_on_seed,
				 .count = count_nothing,
				 .print = print_progress,
				 .first = 1,
				 .jobs = (int)sysconf(_SC_NPROCESSORS_ONLN) };
	int letter = 0;

	if (!actions_init()) {
		return 1;
	}
	while ((letter = getopt_long(argc, argv, "", longs, NULL)) != -1) {
		if (letter == 'v') {
			return actions_print();
		}
		if (letter == 'h' || !option_take(letter, optarg)) {
			return usage(letter == 'h' ? stdout : stderr);
		}
		runner_take_option(&runner, letter, optarg);
	}

	const int modes = (options.seed != 0) + (runner.seeds != 0) + options.checks_mutants +
			  (options.script != NULL) + (options.stories.troubles != 0) +
			  (options.stories.name != NULL);
	const bool only_judges = modes == 0 && options.counts != NULL && options.needs_coverage;

	if (optind + options.checks_mutants < argc || runner.jobs < 1 || modes + only_judges != 1) {
		return usage(stderr);
	}
	if (!tally_open(options.counts)) {
		fprintf(stderr, "%s cannot be opened, or is not a file of counts\n",
			options.counts);
		return 2;
	}
	runner.jobs = runner.jobs < RUNNER_JOBS_MAX ? runner.jobs : RUNNER_JOBS_MAX;
	setvbuf(stdout, NULL, _IOLBF, 0);
	if (only_judges) {
		tally_print();
		return tally_judge() ? 0 : 1;
	}
	if (options.checks_mutants) {
		return mutants_check(argv[optind]) ? 0 : 1;
	}
	if (options.stories.troubles != 0 || options.stories.name != NULL) {
		options.stories.jobs = runner.jobs;
		return stories_play(&options.stories);
	}
	if (options.script != NULL) {
		return script_play(options.script);
	}
	return options.seed != 0 ? seed_play(options.seed) : seeds_play(&runner);
}
