// SPDX-License-Identifier: GPL-2.0-or-later
/* How long a disk keeps this node waiting. */
#include "volio/config/disk_clock.h"

#include <sys/param.h>

#include "base/bits.h"
#include "base/mutant.h"
#include "base/timeouts.h"
#include "volio/config/volconf.h"

/* Another thread may have read the time later than the caller. */
static uint64_t elapsed_ms(uint64_t since_ms, uint64_t now_ms)
{
	return now_ms > since_ms ? now_ms - since_ms : 0;
}

/*
 * A wait counts for at least as long again after it was seen. So disks that are all slow, or that
 * return one after the other, do not look prompt between two of their answers.
 */
static uint64_t recent_lag_ms(const struct disk_clock *clock, uint64_t now_ms)
{
	uint64_t lag_ms = clock->lag_ms;

	return elapsed_ms(clock->lag_seen_ms, now_ms) <= MAX(lag_ms, VX_DISK_LAG_MS) ? lag_ms : 0;
}

/* Two threads may overwrite each other here. The next scan of each records its wait again. */
void disk_clock_note_wait(struct disk_clock *clock, uint64_t waited_ms, uint64_t now_ms)
{
	if (waited_ms < VX_DISK_LATE_MS) {
		return;
	}
	clock->late_ms = now_ms;

	/* A wait that is only a little shorter renews the lag, or it would lapse between two. */
	uint64_t lag_ms = recent_lag_ms(clock, now_ms);

	if (2 * waited_ms >= lag_ms) {
		clock->lag_seen_ms = now_ms;
		clock->lag_ms = MAX(lag_ms, waited_ms);
	}
}

void disk_clock_begin_probe(struct disk_clock *clock, uint64_t now_ms)
{
	clock->probe_began_ms = now_ms;
}

void disk_clock_end_probe(struct disk_clock *clock, bool has_succeeded, uint64_t now_ms)
{
	disk_clock_note_wait(clock, disk_clock_silence_ms(clock, now_ms), now_ms);
	clock->answered_ms = has_succeeded ? now_ms : 0;
	clock->probe_began_ms = 0;
}

uint64_t disk_clock_silence_ms(const struct disk_clock *clock, uint64_t now_ms)
{
	uint64_t began_ms = clock->probe_began_ms;

	return began_ms != 0 ? elapsed_ms(began_ms, now_ms) : 0;
}

bool disk_clock_is_late(const struct disk_clock *clock, uint64_t now_ms)
{
	uint64_t late_ms = clock->late_ms;

	return (late_ms != 0 && elapsed_ms(late_ms, now_ms) < VX_DISK_LATE_MS) ||
	       disk_clock_silence_ms(clock, now_ms) >= VX_DISK_LATE_MS;
}

uint32_t plexes_late(const struct volconf *conf, uint64_t now_ms)
{
	uint32_t late = 0;

	for (uint32_t i = 0; i < conf->disks; i++) {
		if (disk_clock_is_late(&conf->disk[i]->clock, now_ms)) {
			late |= volconf_plexes_on(conf, i);
		}
	}
	return late & bits_lowest(conf->plexes);
}

static bool answers_within(const struct disk_clock *clock, uint64_t allowed_ms, uint64_t now_ms)
{
	uint64_t answered_ms = clock->answered_ms;
	uint64_t lag_ms = MAX(recent_lag_ms(clock, now_ms), disk_clock_silence_ms(clock, now_ms));

	return answered_ms != 0 &&
	       elapsed_ms(answered_ms, now_ms) <= VX_DISK_PROBE_VALID_MS + lag_ms &&
	       (lag_ms <= allowed_ms || LIFE_MUTANT(V172_LAG));
}

uint32_t plexes_ahead(const struct volconf *conf, struct disk_limits limits, uint64_t waited_ms,
		      uint64_t now_ms)
{
	uint32_t ahead = bits_lowest(conf->plexes);

	if (limits.io_ms == 0 || limits.mirror_ms == 0 || waited_ms < limits.mirror_ms) {
		return 0;
	}
	for (uint32_t i = 0; i < conf->disks; i++) {
		if (!answers_within(&conf->disk[i]->clock, waited_ms - limits.mirror_ms, now_ms)) {
			ahead &= ~volconf_plexes_on(conf, i);
		}
	}
	return ahead;
}
