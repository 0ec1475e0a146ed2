/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What goes wrong in a run. Most faults end by themselves after a while. */
#ifndef VX_TESTS_LIFESIM_FAULTS_H
#define VX_TESTS_LIFESIM_FAULTS_H

#include "tests/lifesim/world.h"

#define CALM_US (30 * SECONDS)

/*
 * X(name, the keys that its line needs, whether it lasts until for= or a heal, what happens).
 * The story draws a kind without keys as several other steps.
 */
#define FAULT_KINDS(X) \
	X(crash, "hosts", true, "a host loses its power") \
	X(blackout, "", true, "all hosts lose their power") \
	X(daemon, "hosts daemon", false, "a daemon is killed") \
	X(interrupt, "", false, "a utility is killed") \
	X(path, "hosts disks", true, "one host loses its path to a disk") \
	X(disk, "disks", true, "a disk is away for all hosts") \
	X(death, "disks", false, "a disk dies") \
	X(outage, "", true, "all disks are away") \
	X(stall, "hosts disks for", false, "the writes of one host to a disk stall") \
	X(clock, "hosts lag", false, "the clock of a host jumps") \
	X(rival, "hosts", false, \
	  "another host imports the private group, by force if its owner is off") \
	X(race, "lag", false, "all hosts import the group at the same moment") \
	X(transfer, NULL, false, \
	  "the group changes hands while a disk is away, and then all hosts lose their power") \
	X(seizure, "hosts", false, \
	  "another host takes the group with -C from an owner that may be cut off") \
	X(rename, "hosts name", false, "a host gets another name") \
	X(twin, "hosts name", false, "a host boots with the name of another one") \
	X(site, "lag", false, \
	  "two sites are cut apart, one fails, and the other imports its half by force") \
	X(writes, "disks", true, "a disk fails its writes, perhaps for good") \
	X(sector, "disks offset", false, "a sector becomes unreadable") \
	X(wipe, NULL, false, "the private regions are wiped, and a backup is restored") \
	X(hang, "hosts disks", true, "all I/O of a host to a disk hangs") \
	X(slow, "hosts disks lag", true, "each transfer of a host to a disk takes longer") \
	X(pool, "disks", true, "a disk refuses writes to pages that have never held data") \
	X(holes, "disks", true, "a disk rejects holes") \
	X(nospace, "disks", true, "a disk refuses all writes for lack of space") \
	X(decay, "disks offset", false, "a byte changes without a write") \
	X(rollback, "disks", false, "a disk returns to an earlier content") \
	X(link, "hosts", true, "no link carries data between some hosts, and Corosync works") \
	X(cable, "hosts", true, "the link that the data prefer fails between some hosts") \
	X(caches, "", false, "the disks lose their write caches, if all hosts are off")

#define FAULT_KIND_WORD(name, ...) #name " "
#define FAULT_WORDS FAULT_KINDS(FAULT_KIND_WORD)

enum fault_kind {
#define FAULT_KIND_ENUM(name, ...) FAULT_##name,
	FAULT_KINDS(FAULT_KIND_ENUM)
#undef FAULT_KIND_ENUM
		FAULT_KIND_COUNT
};

extern const struct fault_form {
	const char *name, *required;
	bool lasts;
	const char *what;
} fault_forms[FAULT_KIND_COUNT];

/* The story draws these kinds. The last one is a part of each blackout. */
#define FAULTS_DRAWN ((1u << FAULT_caches) - 1)
/* Those that leave no disk behind the others. */
#define FAULTS_HARMLESS \
	(1u << FAULT_caches | 1u << FAULT_crash | 1u << FAULT_blackout | 1u << FAULT_daemon | \
	 1u << FAULT_interrupt | 1u << FAULT_outage | 1u << FAULT_clock | 1u << FAULT_cable)

struct faults {
	uint32_t happened;    /* a bit for each kind that has begun */
	unsigned int pending; /* faults that will begin or end by themselves */
	uint64_t changed_us;  /* when the last one began or ended */
	uint64_t first_us;    /* when the first one began that is not harmless; 0: none has */
	unsigned int begun;   /* those that harm more than a utility */
	bool has_lost_sector;
	uint32_t stamp_at_lost_sector; /* of the last write that had begun by then */
	bool site_is_lost;
	unsigned int seizures;	 /* imports with -C that are under way */
	struct process *utility; /* the one that the administrator waits for */
};

extern struct faults faults;

static inline bool faults_had(enum fault_kind kind)
{
	return (faults.happened & 1u << kind) != 0;
}

struct san_disk;

/* The disk is away for all hosts, from now on. */
void faults_cut_disk(const struct san_disk *disk, uint64_t duration_us);
/* The disk loses half of the blocks that were not flushed. */
void faults_lose_cache(struct san_disk *disk);
/* A blank disk takes its place and its name. */
void faults_swap_disk(struct san_disk *disk);
/* Ends each fault that can end. */
void faults_heal_all(void);
/* Keeps the content of the disk; gives it back; inverts one byte. */
void faults_save_disk(const struct san_disk *disk);
void faults_roll_back(struct san_disk *disk);
void faults_decay(struct san_disk *disk, uint64_t offset);
/* Returns true if a fault of these kinds, a bit for each, has been in effect since that time. */
bool faults_since(uint32_t kinds, uint64_t since_us);
/* The same for the last minute. Damage that stays counts only at its beginning. */
bool faults_lately(uint32_t kinds);
/*
 * The same two, but they return a bit for each disk that such a fault has hit. A disk whose host is
 * away has the fault "disk", and a fight for the ownership hits all disks.
 */
unsigned int faults_disks_since(uint32_t kinds, uint64_t since_us);
unsigned int faults_disks_lately(uint32_t kinds);
/* Returns a bit for each host that has lost its power, a daemon or its data links since then. */
unsigned int faults_hosts_since(uint64_t since_us);
/* Returns true if no disk is damaged, and no fault since that time has harmed a host or a disk. */
bool faults_are_absent_since(uint64_t since_us);
/* Records that a fault of the kind begins; that it is in effect on the disks or hosts of the mask.
 */
void faults_note(enum fault_kind kind);
void faults_note_disks(enum fault_kind kind, unsigned int disks);
void faults_note_hosts(enum fault_kind kind, uint64_t hosts);
/* Waits until the timed faults have ended, and all hosts have noticed. */
void faults_await_calm(void);
/*
 * Returns true if all hosts are up and none has left, and for so long no fault, stop or start has
 * begun or ended that all have noticed.
 */
bool faults_are_calm(void);
/* Returns true if all disks have been away for so long that waiting I/O may fail. */
bool faults_have_long_outage(void);

#endif
