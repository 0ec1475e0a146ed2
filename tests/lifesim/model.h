/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * What each volume and snapshot must contain. The model learns of volumes, snapshots and restores
 * from the configurations that vxconfigd loads into vxiod, and of data from the applications.
 */
#ifndef VX_TESTS_LIFESIM_MODEL_H
#define VX_TESTS_LIFESIM_MODEL_H

#include "tests/lifesim/world.h"
#include "vxha.pb-c.h"

#define MODEL_VOLUMES_MAX 128 /* of one run, the removed ones included */
#define MODEL_BLOCKS_MAX 768  /* The model knows nothing about later blocks of a volume. */
#define MODEL_MAYBE_MAX 3

struct model_block {
	bool known;
	bool is_new;	   /* It is not known, but is new space that no write has succeeded in. */
	bool is_own;	   /* It was written to this volume, and is not shown through a link. */
	bool may_be_older; /* It is not known, but holds one of the writes that it has ever held. */
	uint64_t since_us; /* It has held such a write since then. */
	uint8_t maybe_count;
	uint32_t stamp;			 /* of the last acknowledged write */
	uint32_t maybe[MODEL_MAYBE_MAX]; /* of later writes, which have failed or are in progress */
	uint64_t
		cached_us; /* The last write was acknowledged then, and is not flushed; 0: it is. */
	const struct host *writer; /* of that write */
	uint32_t flushed_stamp; /* the only other write that a lost cache may leave; 0: not known */
	const struct process *user; /* It reads or writes the block now, if it is alive. */
};

struct model_volume {
	uint64_t cache_lost_us; /* when all its mirrors last lost their caches */
	bool present;
	const Vx__Config *records; /* the last load that had the volume */
	const Vx__Vol *vol;	   /* in records */
	uint32_t blocks;
	uint64_t generation; /* It rises when the content changes other than by a write. */
	bool may_vanish;     /* A command has asked for its removal. */
	bool had_disk_replaced;
	bool forfeits;		   /* A command has asked for other content. */
	bool goes_back;		   /* A command has asked for older content. */
	bool was_filling;	   /* It has had a link and plexes of its own. */
	bool was_written;	   /* since it last got the data of another volume */
	bool is_away;		   /* It has been split off, and must return. */
	unsigned __int128 writers; /* a bit for itself and each volume whose data it has got */
	const struct model_volume *restore_from;
	uint64_t fails_fast_until_us; /* V55: after a failure vxiod queues nothing for a while. */
	/* It has waited so long for its blocks that all others wait behind it. */
	const struct process *next_user;
	struct model_block block[MODEL_BLOCKS_MAX];
};

struct model {
	struct model_volume *volume[MODEL_VOLUMES_MAX];
	size_t count;
	const Vx__Config *config; /* the newest that was loaded */
	bool keeps_old_bytes; /* The last command that may grow a volume has asked for that (V247).
			       */
	bool starts_over;  /* The administrator accepts whichever configuration is loaded next. */
	bool keeps_data;   /* ... but not the loss of a write. */
	bool goes_back;	   /* The next one comes from a backup, and may have a lower version. */
	bool is_splitting; /* Volumes may leave for another group. */
	uint32_t last_stamp;
};

extern struct model model;

/* Sees each message that a daemon sends to another daemon of its host. */
void model_observe(const Vx__Ipc *msg);
/* Returns the present volume with this record id, or NULL. */
struct model_volume *model_find(uint64_t rid);
struct model_volume *model_named(const char *name);
/* The model follows the group "data", and ignores all others. */
bool model_has_group(const char *dgid);
/* Returns any present volume, or NULL. */
struct model_volume *model_any(enum generator generator);
void model_forget(struct model_volume *volume);
/* The volume may have gone back to its content of any moment from earliest_us on. */
void model_age(struct model_volume *volume, uint64_t earliest_us);
/* Returns the stamp for a new write to the volume. */
uint32_t model_stamp(struct model_volume *volume, bool is_zero);
/* Returns true if the two writes leave the same bytes in a block. */
bool model_stamps_are_equal(uint32_t first, uint32_t second);
/* A flush that began at that time has succeeded. */
void model_flush(struct model_volume *volume, uint64_t began_us);
/* The disks have lost their caches, so each write that was not flushed may be undone.
 * With a writer, that holds only for its writes. */
void model_lose_unflushed(struct model_volume *volume, const struct host *writer);
void model_lose_block(struct model_block *block);
void model_on_command(const char *line);
/* The host has read the label of a disk with this history. */
void model_on_history(const struct host *host, uint64_t id);
size_t model_known_blocks(const struct model_volume *volume, uint32_t from_block);

void model_fill_block(uint8_t *data, uint32_t stamp, uint32_t index);
bool model_allows_block(const struct model_volume *volume, uint32_t index, const uint8_t *data);
/* V240: ends the run if a read of new space has returned old bytes. */
void model_check_new(const struct model_volume *volume, uint32_t index, const uint8_t *data);
/* Ends the run unless the data is what the block may hold. what begins the message. */
void model_check_block(const struct model_volume *volume, uint32_t index, const uint8_t *data,
		       const char *what);

#endif
