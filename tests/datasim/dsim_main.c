// SPDX-License-Identifier: GPL-2.0-or-later
/* The simulator of the data path: seeds, and the shortest story of a failure. */
#include <getopt.h>
#include <malloc.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "tests/datasim/dsim.h"
#include "tests/sim/runner.h"

#define RUNS_A_PROCESS 200 /* what lost nodes had is not given back before */

static struct dsim_options options = { .faults = 5 };

static void run_one(void *ctx)
{
	*(bool *)ctx = dsim_run(&options);
}

bool dsim_try(const struct dsim_options *with)
{
	bool good = false;
	int number;

	options = *with;
	number = runner_guard(run_one, &good);
	if (number != 0) {
		snprintf(dsim.failure, sizeof(dsim.failure), "CRASH node %u: signal %d at %.3f ms, event %llu",
			 dsim.self, number, (double)(dsim.now - DSIM_START) / 1000.0,
			 (unsigned long long)dsim.events);
	}
	return good;
}

/* ---- many ---- */

enum { EVENTS, WRITES, READS, VIEWS, CHANGES, RESYNCS, FAULTS };

static bool many_run(uint64_t seed, const char **out_failure)
{
	struct dsim_options with = options;

	with.seed = seed;
	*out_failure = dsim.failure;
	return dsim_try(&with);
}

static void many_count(uint64_t *count)
{
	count[EVENTS] += dsim.events;
	count[WRITES] += dsim.writes;
	count[READS] += dsim.reads;
	count[VIEWS] += dsim.views;
	count[CHANGES] += dsim.changes;
	count[RESYNCS] += dsim.resyncs;
	for (int i = 0; i < FAULT_COUNT; i++) {
		count[FAULTS + i] += dsim.coverage[i];
	}
}

static void many_print(const uint64_t *count)
{
	printf(", %llu events, %llu writes, %llu reads, %llu views, %llu configurations, %llu resyncs\n",
	       (unsigned long long)count[EVENTS], (unsigned long long)count[WRITES],
	       (unsigned long long)count[READS], (unsigned long long)count[VIEWS],
	       (unsigned long long)count[CHANGES], (unsigned long long)count[RESYNCS]);
}

/* ---- a failure, made short ---- */

static bool still_fails(struct dsim_options *with, const struct dsim_fault *fault, size_t count,
			const char *failure)
{
	with->fault = fault;
	with->fault_count = count;
	return !dsim_try(with) && strncmp(dsim.failure, failure, 5) == 0;
}

static void shorten(struct dsim_options *with)
{
	struct dsim_fault fault[DSIM_FAULTS_MAX], fewer[DSIM_FAULTS_MAX];
	char failure[300];
	size_t count;

	(void)dsim_try(with);
	count = dsim.fault_count;
	memcpy(fault, dsim.fault, sizeof(fault));
	memcpy(failure, dsim.failure, sizeof(failure));
	for (size_t i = 0; i < count;) {
		memcpy(fewer, fault, sizeof(fewer));
		memmove(&fewer[i], &fewer[i + 1], (count - i - 1) * sizeof(fewer[0]));
		if (still_fails(with, fewer, count - 1, failure)) {
			memcpy(fault, fewer, sizeof(fault));
			count--;
			i = 0;
		} else {
			i++;
		}
	}
	printf("the shortest story found, %zu faults:\n", count);
	for (size_t i = 0; i < count; i++) {
		printf("  before event %llu: %s, node %u\n", (unsigned long long)fault[i].at,
		       fault_name(fault[i].kind), fault[i].node);
	}
	with->trace = true;
	(void)still_fails(with, fault, count, failure);
	printf("=> %s\n", dsim.failure);
}

static int many(const struct runner *runner)
{
	struct dsim_options with = options;
	struct runner_result result;
	bool good = runner_run(runner, &result);

	for (int i = 0; i < FAULT_COUNT; i++) {
		printf("%s%s %llu", i > 0 ? ", " : "faults: ", fault_name((enum dsim_fault_kind)i),
		       (unsigned long long)result.count[FAULTS + i]);
	}
	printf("\n%d passed, %d failed, 0 skipped\n", good, !good);
	if (result.failed) {
		printf("seed %llu fails: %s\nagain: make datasim SEED=%llu TRACE=1\n",
		       (unsigned long long)result.seed, result.failure, (unsigned long long)result.seed);
		fflush(stdout);
		with.seed = result.seed;
		shorten(&with);
	}
	return good ? 0 : 1;
}

static void usage(FILE *out)
{
	fputs("usage: vxdatasim [--seeds N | --seconds N] [--first N] [--nodes 1..4] [--faults 0..16] [--kinds "
	      "MASK] [--jobs N]\n"
	      "       vxdatasim --seed N [--trace] [--shorten]   run one, --trace tells its story\n"
	      "       vxdatasim --mutants [NAME]                 is each mutation noticed?\n",
	      out);
}

int main(int argc, char **argv)
{
	static const struct option words[] = {
		{ "seeds", 1, NULL, 's' },  { "first", 1, NULL, 'f' },	{ "nodes", 1, NULL, 'n' },
		{ "kinds", 1, NULL, 'k' },  { "faults", 1, NULL, 'F' }, { "jobs", 1, NULL, 'j' },
		{ "seed", 1, NULL, 'S' },   { "seconds", 1, NULL, 'T' }, { "trace", 0, NULL, 't' },
		{ "help", 0, NULL, 'h' },   { "shorten", 0, NULL, 'x' }, { "mutants", 0, NULL, 'm' },
		{ NULL, 0, NULL, 0 },
	};
	struct runner runner = { .run = many_run,
				 .count = many_count,
				 .print = many_print,
				 .first = 1,
				 .seeds = 1000,
				 .a_process = RUNS_A_PROCESS,
				 .jobs = (int)sysconf(_SC_NPROCESSORS_ONLN) };
	bool one = false, shortest = false, mutants = false;
	int word;

	while ((word = getopt_long(argc, argv, "", words, NULL)) != -1) {
		if (runner_take_option(&runner, word, optarg)) {
			continue;
		}
		switch (word) {
		case 'n':
			options.nodes = (uint32_t)runner_number(optarg);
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
		default:
			usage(word == 'h' ? stdout : stderr);
			return word == 'h' ? 0 : 2;
		}
	}
	if (optind + (mutants ? 1 : 0) < argc || options.nodes > DSIM_NODES_MAX || options.faults > DSIM_FAULTS_MAX ||
	    options.kinds >= BIT(FAULT_COUNT) || runner.jobs < 1 || runner.jobs > RUNNER_JOBS_MAX) {
		usage(stderr);
		return 2;
	}
	runner_catch();
	mallopt(M_TRIM_THRESHOLD, 1 << 28); /* the next run needs it again */
	mallopt(M_MMAP_THRESHOLD, 1 << 28);
	if (mutants) {
		return mutants_run(&runner, argv[optind], &options) ? 0 : 1;
	}
	if (!one) {
		return many(&runner);
	}
	if (shortest) {
		struct dsim_options with = options;

		shorten(&with);
		return 1;
	}
	if (!dsim_try(&(struct dsim_options){ .seed = options.seed, .nodes = options.nodes, .faults = options.faults,
					      .kinds = options.kinds, .trace = options.trace })) {
		printf("=> seed %llu: %s\n", (unsigned long long)options.seed, dsim.failure);
		return 1;
	}
	printf("seed %llu: %llu events, %llu writes, %llu views: all is well\n", (unsigned long long)options.seed,
	       (unsigned long long)dsim.events, (unsigned long long)dsim.writes, (unsigned long long)dsim.views);
	return 0;
}
