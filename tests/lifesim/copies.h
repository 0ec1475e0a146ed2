/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The copies of a volume's data, judged from its records and from the disks themselves. This is
 * deliberately not the product's own reading of the records.
 */
#ifndef VX_TESTS_LIFESIM_COPIES_H
#define VX_TESTS_LIFESIM_COPIES_H

#include "tests/lifesim/model.h"
#include "tests/lifesim/san.h"
#include "vxconfigd/format/disk_label.h"

/* A layered volume has the figures of its worst subvolume. */
struct copy_count {
	unsigned int sources;	/* up-to-date plexes on disks that all hosts reach */
	unsigned int survivors; /* up-to-date plexes on disks that are not dead */
	unsigned int writable;	/* the sources on disks that take writes */
	unsigned int mirrors;	/* the sources that are no snapshot mirrors */
	unsigned int planned;  /* the mirrors, and the plexes that are being attached or repaired to
				  become such */
	unsigned int healable; /* the same on any disk: the mirrors after all faults have healed */
	unsigned int crowded;  /* mirrors that the administrator has put on the disk of another */
	unsigned int disks;    /* a bit for each disk with data of the volume */
	unsigned int
		lasting_disks; /* the same without snapshot mirrors and the targets of copies */
};

/* Returns false for a disk of the other side of a diverged group. */
bool disk_has_history(const struct san_disk *disk);
/* Returns the disk and the byte offset of a log that is the only one of its volume, or NULL. */
struct san_disk *copies_find_only_log(uint64_t *out_offset);
struct copy_count copies_tally(const struct model_volume *volume);
/*
 * Returns true if the volume is stopped, and one of its disks has missed a close of the group. Any
 * change may then detach the plexes on that disk (D25).
 */
bool copies_may_be_stale(const struct model_volume *volume);
/* Returns what the label of the disk has, or zeroes if it names another group. */
struct disk_stamp copies_close_generation(const struct san_disk *disk);
/*
 * Ends the run unless each plex that the records call up to date has all acknowledged writes.
 * Returns true if each of those writes is on some plex, in whatever state.
 */
bool copies_check(const struct model_volume *volume);
/* Returns the bytes of a block of a flat volume's plex, or NULL if no disk has them or the plex
 * lists them as lost. */
const uint8_t *copies_plex_block(const Vx__Config *config, const Vx__Plex *plex, uint32_t index);
/* Returns true if the disks of that plex have all acknowledged writes, whatever its state is. */
bool copies_plex_is_complete(const struct model_volume *volume, const Vx__Plex *plex);
/* Returns true if the history of the model is only on dead disks. */
bool copies_of_history_are_dead(void);
/* Returns true if an up-to-date plex has the block, readable, on a disk that is not dead. */
bool copies_have_block(const Vx__Config *config, const Vx__Vol *vol, uint32_t index);

/* Returns a bit for each disk of the plex. */
unsigned int copies_plex_disks(const Vx__Config *config, const Vx__Plex *plex);
bool plex_has_all_writes(const Vx__Vol *vol, const Vx__Plex *plex);
bool plex_awaits_repair(const Vx__Plex *plex);
/* Returns true if each disk of the plex is fit. A disk without its label is NULL. */
bool plex_is_on(const Vx__Config *config, const Vx__Plex *plex,
		bool (*is_fit)(const struct san_disk *disk));
/* Returns true if all hosts that use the group reach the disk, and it has not diverged. */
bool disk_is_usable(const struct san_disk *disk);
/* Returns true if each disk of the volume may give it another MiB. */
bool copies_have_room(const Vx__Config *config, const Vx__Vol *vol);

#endif
