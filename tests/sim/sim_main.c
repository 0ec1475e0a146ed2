// SPDX-License-Identifier: GPL-2.0-or-later
/* The simulator: seeds, processes, the shortest story of a failure. */
#include <getopt.h>
#include <malloc.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/limits.h"
#include "tests/sim/runner.h"
#include "tests/sim/sim.h"

static struct sim sim;

struct one {
	const struct sim_options *options;
	bool good;
};

static void run_guarded(void *ctx)
{
	struct one *one = ctx;

	one->good = sim_run(&sim, one->options);
}

/* One run; a core that crashes is a failure as any other. */
static bool run_one(const struct sim_options *options)
{
	struct one one = { .options = options };
	int number = runner_guard(run_guarded, &one);

	if (number != 0) {
		snprintf(sim.failure, sizeof(sim.failure), "%s at %.3f ms, event %llu",
			 number == SIGABRT     ? "ASSERT an assertion of a core does not hold"
			 : number == SIGVTALRM ? "LOOP a core does not come to an end"
					       : "CRASH a core crashes",
			 (double)(sim.now - SIM_START) / 1000.0, (unsigned long long)sim.events);
		sim_end(&sim, true);
		return false;
	}
	return one.good;
}

const struct sim *sim_try(const struct sim_options *options)
{
	(void)run_one(options);
	return &sim;
}

/* ---- a failure, made short ---- */

static bool same_kind(const char *a, const char *b)
{
	return strncmp(a, b, 4) == 0;
}

/* Does it still fail in the same way? */
static bool still_fails(const struct sim_options *options, const char *failure)
{
	return !run_one(options) && same_kind(sim.failure, failure);
}

/* First without this fault or that one, then with fewer transactions. */
static void shorten(struct sim_options *options)
{
	struct sim_fault fault[SIM_FAULTS_MAX];
	size_t count;
	char failure[300];
	bool again = true;

	(void)run_one(options);
	count = sim.fault_count;
	memcpy(fault, sim.fault, sizeof(fault));
	snprintf(failure, sizeof(failure), "%s", sim.failure);
	while (again) {
		again = false;
		for (size_t i = 0; i < count && !again; i++) {
			struct sim_fault fewer[SIM_FAULTS_MAX];

			memcpy(fewer, fault, sizeof(fewer));
			memmove(&fewer[i], &fewer[i + 1], (count - i - 1) * sizeof(fewer[0]));
			options->fault = fewer;
			options->fault_count = count - 1;
			if (still_fails(options, failure)) {
				memcpy(fault, fewer, sizeof(fault));
				count--;
				again = true;
			}
		}
	}
	options->fault = fault;
	options->fault_count = count;
	for (options->txns = 1; options->txns <= 8; options->txns *= 2) {
		if (still_fails(options, failure)) {
			break;
		}
	}
	options->txns = options->txns <= 8 ? options->txns : 0;
	printf("the shortest story found, %zu faults:\n", count);
	for (size_t i = 0; i < count; i++) {
		printf("  before event %llu: %s, node %u%s\n", (unsigned long long)fault[i].at,
		       fault_name(fault[i].kind), fault[i].node,
		       fault[i].node == 0 ? " (the master)" : "");
	}
	options->trace = true;
	(void)run_one(options);
	printf("=> %s\n", sim.failure);
}

/* ---- many seeds ---- */

static struct sim_options options = { .nodes = 3, .copies = 3, .faults = 5 };

enum { EVENTS, VIEWS, SWITCHES, COMMITTED, ABORTED, SHARED, SPLIT, FAULTS };

static bool many_run(uint64_t seed, const char **out_failure)
{
	struct sim_options own = options;

	own.seed = seed;
	*out_failure = sim.failure;
	return run_one(&own);
}

static void many_count(uint64_t *count)
{
	count[EVENTS] += sim.events;
	count[VIEWS] += sim.views;
	count[SWITCHES] += sim.switches;
	count[COMMITTED] += sim.txns_ok;
	count[ABORTED] += sim.txns_failed;
	count[SHARED] += sim.txns_shared;
	count[SPLIT] += sim.txns_split;
	for (int i = 0; i < FAULT_COUNT; i++) {
		count[FAULTS + i] += sim.coverage[i];
	}
}

static void many_print(const uint64_t *count)
{
	printf(", %llu events, %llu views, %llu master switches, %llu committed, %llu aborted; %llu went with "
	       "another, %llu were tried again in halves\n",
	       (unsigned long long)count[EVENTS], (unsigned long long)count[VIEWS],
	       (unsigned long long)count[SWITCHES], (unsigned long long)count[COMMITTED],
	       (unsigned long long)count[ABORTED], (unsigned long long)count[SHARED],
	       (unsigned long long)count[SPLIT]);
}

static int many(const struct runner *runner)
{
	struct runner_result result;
	bool good = runner_run(runner, &result);

	for (int i = 0; i < FAULT_COUNT; i++) {
		printf("%s%s %llu", i > 0 ? ", " : "faults: ", fault_name((enum sim_fault_kind)i),
		       (unsigned long long)result.count[FAULTS + i]);
	}
	printf("\n%d passed, %d failed, 0 skipped\n", good, !good);
	if (result.failed) {
		struct sim_options own = options;

		own.seed = result.seed;
		printf("seed %llu fails: %s\nagain: make sim SEED=%llu NODES=%u COPIES=%u DISK_GROUPS=%u "
		       "FAULT_COUNT=%u KINDS=%u%s TRACE=1\n",
		       (unsigned long long)own.seed, result.failure, (unsigned long long)own.seed, own.nodes,
		       own.copies, own.groups, own.faults, own.kinds, own.hard ? " HARD=1" : "");
		fflush(stdout);
		shorten(&own);
	} else if (!good) {
		printf("%d workers ended before their runs did\n", result.lost);
	}
	return good ? 0 : 1;
}

static void usage(FILE *out)
{
	fputs("usage: vxsim [--seeds N | --seconds N] [--first N] [--nodes 2..5] [--copies 1..5] "
	      "[--groups 1..3]\n"
	      "             [--faults 0..16] [--kinds MASK] [--jobs N] [--hard]   run seeds, each "
	      "a cluster with "
	      "faults\n"
	      "       vxsim --seed N [--trace]    run one, --trace tells its story\n"
	      "       vxsim --exhaustive          one fault at each event of a quiet run\n"
	      "       vxsim-mutants --mutants [NAME]   is each mutation noticed?\n",
	      out);
}

int main(int argc, char **argv)
{
	static const struct option words[] = {
		{ "seeds", 1, NULL, 's' },	{ "first", 1, NULL, 'f' },
		{ "nodes", 1, NULL, 'n' },	{ "copies", 1, NULL, 'c' },
		{ "groups", 1, NULL, 'g' },	{ "kinds", 1, NULL, 'k' },
		{ "faults", 1, NULL, 'F' },	{ "jobs", 1, NULL, 'j' },
		{ "seed", 1, NULL, 'S' },	{ "seconds", 1, NULL, 'T' },
		{ "trace", 0, NULL, 't' },	{ "help", 0, NULL, 'h' },
		{ "shorten", 0, NULL, 'x' },	{ "mutants", 0, NULL, 'm' },
		{ "exhaustive", 0, NULL, 'e' }, { "hard", 0, NULL, 'h' + 256 },
		{ NULL, 0, NULL, 0 },
	};
	struct runner runner = { .run = many_run,
				 .count = many_count,
				 .print = many_print,
				 .first = 1,
				 .seeds = 1000,
				 .jobs = (int)sysconf(_SC_NPROCESSORS_ONLN) };
	bool one = false, shortest = false, mutants = false, exhaustive = false;
	int word;

	while ((word = getopt_long(argc, argv, "", words, NULL)) != -1) {
		if (runner_take_option(&runner, word, optarg)) {
			continue;
		}
		switch (word) {
		case 'n':
			options.nodes = (uint32_t)runner_number(optarg);
			break;
		case 'c':
			options.copies = (uint32_t)runner_number(optarg);
			break;
		case 'g':
			options.groups = (uint32_t)runner_number(optarg);
			break;
		case 'k':
			options.kinds = (uint32_t)runner_number(optarg);
			break;
		case 'F':
			options.faults = (uint32_t)runner_number(optarg);
			break;
		case 'S':
			options.seed = runner_number(optarg);
			one = true;
			break;
		case 't':
			options.trace = true;
			break;
		case 'x':
			shortest = true;
			break;
		case 'm':
			mutants = true;
			break;
		case 'h' + 256:
			options.hard = true;
			break;
		case 'e':
			exhaustive = true;
			break;
		case 'h':
			usage(stdout);
			return 0;
		default:
			usage(stderr);
			return 2;
		}
	}
	if (optind + (mutants ? 1 : 0) < argc || options.nodes < 1 ||
	    options.nodes > SIM_NODES_MAX || options.copies < 1 ||
	    options.copies > SIM_COPIES_MAX || options.groups > SIM_GROUPS_MAX ||
	    options.kinds >= 1u << FAULT_COUNT || options.faults > SIM_FAULTS_MAX ||
	    runner.jobs < 1 || runner.jobs > RUNNER_JOBS_MAX) {
		usage(stderr);
		return 2;
	}
	runner_catch();
	mallopt(M_TRIM_THRESHOLD, 1 << 28); /* the next run needs it again */
	if (mutants) {
		return mutants_run(argv[optind], runner.first, runner.jobs);
	}
	if (exhaustive) {
		return exhaustive_run(&options, runner.jobs);
	}
	if (!one) {
		return many(&runner);
	}
	if (shortest) {
		shorten(&options);
		return 1;
	}
	if (!run_one(&options)) {
		printf("=> seed %llu: %s\n", (unsigned long long)options.seed, sim.failure);
		return 1;
	}
	printf("seed %llu: %llu events, %llu views, %llu committed, %llu aborted: all is well\n",
	       (unsigned long long)options.seed, (unsigned long long)sim.events,
	       (unsigned long long)sim.views, (unsigned long long)sim.txns_ok,
	       (unsigned long long)sim.txns_failed);
	return 0;
}
