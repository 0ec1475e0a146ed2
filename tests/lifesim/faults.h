/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What goes wrong in a run. Most faults end by themselves after a while. */
#ifndef VX_TESTS_LIFESIM_FAULTS_H
#define VX_TESTS_LIFESIM_FAULTS_H

#include "tests/lifesim/world.h"

#define CALM_US (30 * SECONDS)

/* X(name, what happens) */
#define FAULT_KINDS(X) \
	X(crash, "a host loses its power") \
	X(blackout, "all hosts lose their power") \
	X(daemon, "a daemon is killed") \
	X(interrupt, "a utility is killed") \
	X(path, "one host loses its path to a disk") \
	X(disk, "a disk is away for all hosts") \
	X(death, "a disk dies") \
	X(outage, "all disks are away") \
	X(stall, "the writes of one host to a disk stall") \
	X(clock, "the clock of a host jumps") \
	X(rival, "another host imports the private group, by force if its owner is off") \
	X(race, "all hosts import the group at the same moment") \
	X(handover, \
	  "the group changes hands while a disk is away, and then all hosts lose their power") \
	X(seizure, "another host takes the group with -C from an owner that may be cut off") \
	X(rename, "a host gets another name") \
	X(twin, "a host boots with the name of another one") \
	X(site, "two sites are cut apart, one fails, and the other imports its half by force") \
	X(writes, "a disk fails its writes, perhaps for good") \
	X(sector, "a sector becomes unreadable") \
	X(wipe, "the private regions are wiped, and a backup is restored")

enum fault_kind {
#define FAULT_KIND_ENUM(name, what) FAULT_##name,
	FAULT_KINDS(FAULT_KIND_ENUM)
#undef FAULT_KIND_ENUM
		FAULT_KIND_COUNT
};

#define FAULTS_ALL ((1u << FAULT_KIND_COUNT) - 1)
/* Those that leave no disk behind the others. */
#define FAULTS_HARMLESS \
	(1u << FAULT_crash | 1u << FAULT_blackout | 1u << FAULT_daemon | 1u << FAULT_interrupt | \
	 1u << FAULT_outage | 1u << FAULT_clock)

struct faults {
	uint32_t kinds;	      /* a bit for each kind that this run may have */
	unsigned int pending; /* faults that have not begun or not ended */
	uint64_t changed_us;  /* when the last one began or ended */
	unsigned int begun;   /* those that harm more than a utility */
	bool has_lost_sector;
	uint32_t stamp_at_lost_sector; /* of the last write that had begun by then */
	bool site_is_lost;
	bool wipe_is_due;	 /* The administrator's next step plays it. */
	struct process *utility; /* the one that the administrator waits for */
};

extern struct faults faults;

static inline bool faults_have(enum fault_kind kind)
{
	return (faults.kinds & 1u << kind) != 0;
}

struct san_disk;

/* The disk is away for all hosts, from now on. */
void faults_cut_disk(const struct san_disk *disk, uint64_t duration_us);
/* One fault of the run's kinds begins after the delay. */
void faults_schedule(uint64_t delay_us);
/* Returns true if all hosts are up, and no fault has begun or ended for so long that all have
 * noticed. */
bool faults_are_calm(void);

#endif
