// SPDX-License-Identifier: GPL-2.0-or-later
/* Counts what the runs have really tested. */
#include "tests/lifesim/tally.h"

#include <fcntl.h>
#include <stdatomic.h>
#include <sys/mman.h>
#include <unistd.h>

#include "tests/lifesim/world.h"

static struct tally {
	atomic_uint runs;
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

void tally_action(const struct action *action, bool has_succeeded)
{
	tally->drawn[action - actions]++;
	tally->succeeded[action - actions] += has_succeeded;
}

void tally_end_run(void)
{
	tally->runs++;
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

bool tally_judge(void)
{
	return actions_have_succeeded();
}
