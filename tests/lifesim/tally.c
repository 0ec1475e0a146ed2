// SPDX-License-Identifier: GPL-2.0-or-later
/* Counts what the runs have really tested. */
#include "tests/lifesim/tally.h"

#include <fcntl.h>
#include <stdatomic.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#include "tests/lifesim/world.h"

static const struct {
	const char *name, *what;
	bool is_exemption;
	unsigned int bound; /* in 1,000 runs */
} counters[] = {
#define INVARIANT(name, least, what) { #name, what, false, least },
#include "tests/lifesim/invariants.def"
#define EXEMPTION(name, most, what) { #name, what, true, most },
#include "tests/lifesim/exemptions.def"
};

static uint64_t of_this_run[COUNTER_COUNT];
static enum counter fatal = COUNTER_COUNT;

static struct tally {
	atomic_ullong runs, runs_with[COUNTER_COUNT], times[COUNTER_COUNT];
	atomic_uint drawn[ACTIONS_MAX], succeeded[ACTIONS_MAX];
} *tally;

bool tally_open(const char *file)
{
	if (file == NULL) {
		tally = world_alloc_shared(sizeof(*tally));
		return true;
	}

	const int fd = open(file, O_RDWR | O_CREAT | O_CLOEXEC, 0600);
	const off_t size = fd >= 0 ? lseek(fd, 0, SEEK_END) : -1;

	tally = MAP_FAILED;
	if ((size == 0 || size == sizeof(*tally)) && ftruncate(fd, sizeof(*tally)) == 0) {
		tally = mmap(NULL, sizeof(*tally), PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0);
	}
	if (fd >= 0) {
		close(fd);
	}
	return tally != MAP_FAILED;
}

bool tally_fail_at(const char *exemption)
{
	for (enum counter i = 0; i < COUNTER_COUNT; i++) {
		if (counters[i].is_exemption && strcmp(counters[i].name, exemption) == 0) {
			fatal = i;
		}
	}
	return fatal != COUNTER_COUNT;
}

void tally_action(const struct action *action, bool has_succeeded)
{
	tally->drawn[action - actions]++;
	tally->succeeded[action - actions] += has_succeeded;
}

void tally_count(enum counter counter)
{
	if (of_this_run[counter]++ == 0 && counters[counter].is_exemption) {
		world_trace("EXEMPTION %s", counters[counter].name);
	}
	if (counter == fatal) {
		world_fail("EXEMPTION %s is used", counters[counter].name);
	}
}

void tally_end_run(void)
{
	tally->runs++;
	for (size_t i = 0; i < COUNTER_COUNT; i++) {
		tally->runs_with[i] += of_this_run[i] > 0;
		tally->times[i] += of_this_run[i];
	}
}

void tally_print(void)
{
	for (size_t i = 0; i < COUNTER_COUNT; i++) {
		if (i == 0 || counters[i].is_exemption != counters[i - 1].is_exemption) {
			printf("# %-18s %6s %10s  (%llu runs)\n",
			       counters[i].is_exemption ? "exemption" : "invariant", "runs",
			       "times", tally->runs);
		}
		printf("# %-18s %6llu %10llu  %s\n", counters[i].name, tally->runs_with[i],
		       tally->times[i], counters[i].what);
	}
}

void tally_print_progress(void)
{
	unsigned int drawn = 0, succeeded = 0;

	for (size_t i = 0; i < action_count; i++) {
		drawn += tally->drawn[i];
		succeeded += tally->succeeded[i];
	}
	printf(": %u actions, of which %u succeeded\n", drawn, succeeded);
}

/* An action that is always refused would only seem to test its verb. */
static bool actions_have_succeeded(void)
{
	bool all = true;

	for (size_t i = 0; i < action_count; i++) {
		if (tally->succeeded[i] == 0 &&
		    (actions[i].purpose & (IS_REFUSED | IS_RARE)) == 0) {
			printf("# never succeeded in %u tries: %s\n", tally->drawn[i],
			       actions[i].script);
			all = false;
		}
	}
	printf("%s - each action has succeeded\n", all ? "ok" : "not ok");
	return all;
}

static bool bounds_hold(bool of_exemptions, const char *text)
{
	bool all = tally->runs > 0;

	for (size_t i = 0; i < COUNTER_COUNT; i++) {
		const uint64_t count = tally->runs_with[i] * 1000,
			       bound = counters[i].bound * tally->runs;

		if (counters[i].is_exemption == of_exemptions &&
		    (of_exemptions ? count > bound : count < bound)) {
			printf("# %s: %llu of %llu runs, and the bound is %u in 1,000\n",
			       counters[i].name, tally->runs_with[i], tally->runs,
			       counters[i].bound);
			all = false;
		}
	}
	printf("%s - %s\n", all ? "ok" : "not ok", text);
	return all;
}

bool tally_judge(void)
{
	bool all = actions_have_succeeded();

	all &= bounds_hold(false, "enough runs have evaluated each invariant");
	all &= bounds_hold(true, "few runs have ended early, or used another exemption");
	return all;
}
