// SPDX-License-Identifier: GPL-2.0-or-later
/* What each volume and snapshot must contain. */
#include "tests/lifesim/model.h"

#include <string.h>

#include "base/model/backup_tags.h"
#include "base/format/cow_size.h"
#include "base/format/map_size.h"
#include "base/limits.h"
#include "base/proto.h"
#include "tests/lifesim/absences.h"
#include "tests/lifesim/copies.h"
#include "tests/lifesim/faults.h"
#include "tests/lifesim/front.h"
#include "tests/lifesim/links.h"
#include "tests/lifesim/loads.h"
#include "tests/lifesim/owners.h"
#include "tests/lifesim/relayouts.h"
#include "tests/lifesim/sites.h"
#include "tests/lifesim/tally.h"
#include "vxconfigd/format/history.h"
#include "vxconfigd/metadata/snapshot/instant.h"
#include "vxconfigd/metadata/record/record.h"

#define BLOCK_SECTORS (VX_BLOCK / VX_SECTOR)

struct model model = { .starts_over = true };

#define STAMPS_MAX (1u << 20)

static uint8_t writer_of[STAMPS_MAX]; /* the index of the volume that each write went to */
static bool writes_zeroes[STAMPS_MAX];
static unsigned __int128 zeroed;	 /* a bit for each volume that has got such a write */
static uint64_t seen_history[HOSTS_MAX]; /* the last one of the model that each host has read */

struct model_volume *model_find(uint64_t rid)
{
	for (size_t i = 0; i < model.count; i++) {
		if (model.volume[i]->present && model.volume[i]->vol->rid == rid) {
			return model.volume[i];
		}
	}
	return NULL;
}

struct model_volume *model_named(const char *name)
{
	for (size_t i = 0; name != NULL && i < model.count; i++) {
		if (model.volume[i]->present && strcmp(model.volume[i]->vol->name, name) == 0) {
			return model.volume[i];
		}
	}
	return NULL;
}

bool model_has_group(const char *dgid)
{
	return model.config != NULL && strcmp(model.config->dg->dgid, dgid) == 0;
}

struct model_volume *model_any(enum generator generator)
{
	struct model_volume *chosen = NULL;
	uint64_t seen = 0;

	for (size_t i = 0; i < model.count; i++) {
		if (model.volume[i]->present && random_below(generator, ++seen) == 0) {
			chosen = model.volume[i];
		}
	}
	return chosen;
}

static void model_forget_from(struct model_volume *volume, uint32_t first)
{
	for (uint32_t i = first; i < MODEL_BLOCKS_MAX; i++) {
		volume->block[i].known = volume->block[i].may_be_older = false;
		volume->block[i].is_new = false;
	}
	volume->generation++;
}

void model_forget(struct model_volume *volume)
{
	model_forget_from(volume, 0);
}

void model_age(struct model_volume *volume, uint64_t earliest_us)
{
	for (struct model_block *at = volume->block; at < volume->block + MODEL_BLOCKS_MAX; at++) {
		at->may_be_older = (at->known || at->may_be_older) &&
				   !exempts(YOUNG_DATA, at->since_us >= earliest_us);
		at->known = at->is_new = false;
	}
	volume->generation++;
}

uint32_t model_stamp(struct model_volume *volume, bool is_zero)
{
	if (++model.last_stamp >= STAMPS_MAX) {
		world_fail("SETUP the model has room for %u writes", STAMPS_MAX);
	}
	while (model.volume[writer_of[model.last_stamp]] != volume) {
		writer_of[model.last_stamp]++;
	}
	volume->was_written = true;
	writes_zeroes[model.last_stamp] = is_zero;
	zeroed |= (unsigned __int128)is_zero << writer_of[model.last_stamp];
	return model.last_stamp;
}

bool model_stamps_are_equal(uint32_t first, uint32_t second)
{
	return first == second || (writes_zeroes[first] && writes_zeroes[second]);
}

void model_flush(struct model_volume *volume, uint64_t began_us)
{
	for (struct model_block *at = volume->block; at < volume->block + volume->blocks; at++) {
		if (at->cached_us < began_us) {
			at->cached_us = 0;
		}
	}
}

void model_lose_block(struct model_block *block)
{
	if (block->cached_us != 0 && block->flushed_stamp != 0 &&
	    block->maybe_count < MODEL_MAYBE_MAX) {
		block->maybe[block->maybe_count++] = block->flushed_stamp;
	} else if (block->cached_us != 0) {
		block->known = block->may_be_older = false;
	}
	block->cached_us = 0;
}

void model_lose_unflushed(struct model_volume *volume, const struct host *writer)
{
	volume->cache_lost_us = writer == NULL ? world.now_us : volume->cache_lost_us;
	for (struct model_block *at = volume->block; at < volume->block + volume->blocks; at++) {
		if (writer == NULL || at->writer == writer) {
			evaluates(FLUSH, at->known && at->cached_us == 0);
			model_lose_block(at);
		}
	}
}

size_t model_known_blocks(const struct model_volume *volume, uint32_t from_block)
{
	size_t count = 0;

	for (uint32_t i = from_block; i < volume->blocks; i++) {
		count += volume->block[i].known;
	}
	return count;
}

/* ---- the bytes of a block ---- */

void model_fill_block(uint8_t *data, uint32_t stamp, uint32_t index)
{
	const uint32_t word[2] = { stamp, index };

	memcpy(data, word, sizeof(word));
	for (size_t filled = sizeof(word); filled < VX_BLOCK; filled *= 2) {
		memcpy(data + filled, data, filled);
	}
}

static bool word_is_of_write(const uint32_t word[2], uint32_t stamp, uint32_t index)
{
	return writes_zeroes[stamp] ? word[0] == 0 && word[1] == 0
				    : word[0] == stamp && word[1] == index;
}

bool model_allows_block(const struct model_volume *volume, uint32_t index, const uint8_t *data)
{
	const struct model_block *block = &volume->block[index];
	uint32_t word[2];

	memcpy(word, data, sizeof(word));

	bool allowed = word_is_of_write(word, block->stamp, index);

	for (size_t i = 0; i < block->maybe_count; i++) {
		allowed |= word_is_of_write(word, block->maybe[i], index);
	}
	return !block->known ||
	       (allowed && memcmp(data, data + sizeof(word), VX_BLOCK - sizeof(word)) == 0);
}

void model_check_new(const struct model_volume *volume, uint32_t index, const uint8_t *data)
{
	static const uint8_t zeroes[VX_BLOCK];
	const struct model_block *block = &volume->block[index];
	uint32_t word[2];

	memcpy(word, data, sizeof(word));

	bool is_allowed = memcmp(data, zeroes, VX_BLOCK) == 0;

	for (size_t i = 0; i < block->maybe_count; i++) {
		is_allowed |= word_is_of_write(word, block->maybe[i], index);
	}
	if (evaluates(NEW, block->is_new) && !is_allowed) {
		world_fail("NEW block %u of %s was never written, and has write %u of block %u",
			   index, volume->vol->name, word[0], word[1]);
	}
}

void model_check_block(const struct model_volume *volume, uint32_t index, const uint8_t *data,
		       const char *what)
{
	uint32_t word[2];

	memcpy(word, data, sizeof(word));
	if (evaluates(OLDER, volume->block[index].may_be_older) &&
	    (word[0] != 0 || (volume->writers & zeroed) == 0) &&
	    (word[0] == 0 || word[0] > model.last_stamp || word[1] != index ||
	     (volume->writers >> writer_of[word[0]] & 1) == 0)) {
		world_fail("OLDER block %u of %s has write %u of block %u, which it has never held "
			   "(%s)",
			   index, volume->vol->name, word[0], word[1], what);
	}
	if (!model_allows_block(volume, index, data)) {
		world_fail(
			"%s has write %u of block %u in block %u of %s, which must hold write %u",
			what, word[0], word[1], index, volume->vol->name,
			volume->block[index].stamp);
	}
}

/* ---- following the configuration ---- */

static void volume_copy(struct model_volume *to, const struct model_volume *from, uint64_t blocks)
{
	for (uint32_t i = 0; i < MODEL_BLOCKS_MAX && i < blocks; i++) {
		const struct process *user = to->block[i].user;

		to->block[i] = from->block[i];
		to->block[i].user = user;
		to->block[i].is_own = false;
		to->block[i].cached_us = 0; /* V139: a point in time is durable. */
		to->block[i].since_us = world.now_us;
		to->block[i].known &= user == NULL; /* Its write may land after the restore. */
		to->block[i].is_new &= user == NULL;
	}
	to->writers |= from->writers;
	to->was_written = false;
	to->generation++;
}

static void volume_vanish(struct model_volume *volume)
{
	volume->is_away = model.is_splitting && !model.starts_over;
	if (evaluates(LOST, !volume->is_away && !model.starts_over &&
				    model_known_blocks(volume, 0) > 0) &&
	    !volume->may_vanish && !volume_is_backup_snapshot(volume->vol)) {
		world_fail("LOST volume %s is gone, and no command has asked for that",
			   volume->vol->name);
	}
	volume->present = false;
	volume->generation++;
}

static struct model_volume *volume_add(const Vx__Vol *vol)
{
	struct model_volume *volume = world_alloc(sizeof(*volume));
	const struct model_volume *origin = model_find(vol->snapshot_of);

	if (model.count == MODEL_VOLUMES_MAX) {
		world_fail("SETUP the model has room for %d volumes", MODEL_VOLUMES_MAX);
	}
	if (origin != NULL) {
		volume_copy(volume, origin, MODEL_BLOCKS_MAX);
	}
	volume->writers |= (unsigned __int128)1 << model.count;
	volume->present = true;
	volume->vol = vol;
	model.volume[model.count++] = volume;
	return volume;
}

static void volume_restore(struct model_volume *volume, uint32_t blocks)
{
	const struct model_volume *snapshot = volume->restore_from;

	if (snapshot == NULL) {
		world_fail("LOST volume %s is restored, and no command has asked for that",
			   volume->vol->name);
	}
	if (model_known_blocks(snapshot, blocks) > 0 && !snapshot->forfeits) {
		world_fail("LAST the restore of %s drops the end of snapshot %s", volume->vol->name,
			   snapshot->vol->name);
	}
	volume_copy(volume, snapshot, MODEL_BLOCKS_MAX);
}

/* V130: the volume shows from now on what its source holds at this moment. */
static void volume_link(struct model_volume *volume, const Vx__Link *link)
{
	const struct model_volume *source = model_find(link->source_rid);

	if (source != NULL) {
		volume_copy(volume, source, link->len / BLOCK_SECTORS);
	} else {
		model_forget(volume);
	}
}

/* A volume that returns from another group has new record ids, and its old content. */
static struct model_volume *volume_return(const Vx__Config *config, const Vx__Vol *vol)
{
	for (size_t i = 0; i < model.count; i++) {
		struct model_volume *volume = model.volume[i];

		if (volume->is_away && strcmp(volume->vol->guid, vol->guid) == 0) {
			volume->is_away = false;
			volume->present = true;
			volume->records = config;
			volume->vol = vol;
			return volume;
		}
	}
	return NULL;
}

static bool volume_gets_other_disk(const struct model_volume *volume, const Vx__Config *config)
{
	for (size_t i = 0; volume->records != NULL && i < config->n_sd; i++) {
		const Vx__Plex *plex = config_plex_rid(config, config->sd[i]->plex_rid);
		const Vx__Dm *old = config_dm_rid(volume->records, config->sd[i]->dm_rid);

		if (plex != NULL && plex->vol_rid == volume->vol->rid && old != NULL &&
		    strcmp(old->diskid, config_dm_rid(config, old->rid)->diskid) != 0) {
			return true;
		}
	}
	return false;
}

/* Only the records tell a new volume with zeroes from one that was asked to keep the old bytes. */
static bool volume_is_made_with_zeroes(const Vx__Config *config, const Vx__Vol *vol)
{
	bool has_zeroes = false;

	for_each_part (part, config, vol) {
		has_zeroes |= part->new_space != NULL;
	}
	return has_zeroes && vol->rid >= model.config->next_rid;
}

void model_on_command(const char *line)
{
	if (strstr(line, " grow") != NULL || strstr(line, " len=") != NULL) {
		model.keeps_old_bytes =
			strstr(line, "init=active") != NULL || strstr(line, "init=none") != NULL;
	}
}

/* A shrink that cuts the undecided space off accepts nothing. */
static bool volume_accepts_old_bytes(const struct model_volume *volume, const Vx__Config *config)
{
	for_each_part (old, volume->records, volume->vol) {
		const Vx__Vol *part = config_vol_rid(config, old->rid);

		if (old->undecided_len != 0 && part != NULL && part->undecided_len == 0 &&
		    part->len > old->len - old->undecided_len) {
			return true;
		}
	}
	return false;
}

static void volume_follow_new_space(struct model_volume *volume, const Vx__Config *config,
				    const Vx__Vol *vol, uint32_t blocks)
{
	if (model.starts_over || model.goes_back || vol->store != NULL) {
		return;
	}

	const bool is_known = volume->records != NULL;
	const bool gains_zeroes = is_known ? !volume_is_empty(volume->vol) &&
						     !model.keeps_old_bytes &&
						     vol->restored == volume->vol->restored &&
						     vol->link == NULL && !volume->forfeits
					   : volume_is_made_with_zeroes(config, vol);

	if (exempts(ACCEPTED_SPACE, is_known && volume_accepts_old_bytes(volume, config))) {
		for (uint32_t i = 0; i < volume->blocks; i++) {
			volume->block[i].is_new = false;
		}
	}
	for (uint32_t i = volume->blocks; gains_zeroes && i < blocks; i++) {
		volume->block[i].is_new = true;
		volume->block[i].maybe_count = 0;
	}
}

static void volume_follow(const Vx__Config *config, const Vx__Vol *vol)
{
	struct model_volume *volume = model_find(vol->rid);
	uint32_t blocks = vol->len / BLOCK_SECTORS < MODEL_BLOCKS_MAX
				  ? (uint32_t)(vol->len / BLOCK_SECTORS)
				  : MODEL_BLOCKS_MAX;

	if (volume != NULL && strcmp(volume->vol->guid, vol->guid) != 0) {
		volume_vanish(volume);
		volume = NULL;
	}
	volume = volume ?: volume_return(config, vol) ?: volume_add(vol);
	volume->had_disk_replaced |= volume_gets_other_disk(volume, config);
	links_on_change(volume, config, vol->link);
	if (exempts(REPLACED, volume->forfeits) || vol->store != NULL) {
		model_forget(volume);
	} else if (model.starts_over && !model.keeps_data) {
		model_age(volume, faults.first_us ?: world.now_us);
	} else if (vol->restored == volume->vol->restored || volume->goes_back) {
		/* It has the same content, or the command calls model_age(). */
	} else if (vol->link != NULL && vol->link->id == vol->restored) {
		volume_link(volume, vol->link);
	} else if (volume->vol->link != NULL) {
		model_forget(volume); /* vxsnap dis */
	} else {
		volume_restore(volume, blocks);
	}
	if (blocks != volume->blocks) {
		model_forget_from(volume, blocks);
	}
	volume_follow_new_space(volume, config, vol, blocks);
	volume->was_filling |= vol->link != NULL && !volume_is_cached(vol);
	volume->blocks = blocks;
	volume->records = config;
	volume->vol = vol;
}

static void model_follow(const Vx__Config *config)
{
	for (size_t i = 0; i < config->n_vol; i++) {
		if (config->vol[i]->upper_rid == 0 &&
		    (config->vol[i]->store == NULL || volume_is_cache(config->vol[i]))) {
			volume_follow(config, config->vol[i]);
		}
	}
	for (size_t i = 0; i < model.count; i++) {
		if (model.volume[i]->present && model.volume[i]->records != config) {
			volume_vanish(model.volume[i]);
		}
	}
	sites_on_change(model.config, config);
	relayouts_on_change(model.config, config);
	absences_on_change(model.config, config);
	model.config = config;
	model.starts_over = model.goes_back = false;
}

static bool is_newer(const Vx__Config *config)
{
	return config->epoch > model.config->epoch ||
	       (config->epoch == model.config->epoch && config->seq > model.config->seq);
}

void model_on_history(const struct host *host, uint64_t id)
{
	if (model.config != NULL && id == history_id(model.config->dg->history)) {
		seen_history[host->index] = id;
	}
}

/* D56: nothing shows a forced import to a host that has never read one of its disks. */
static bool is_unaware_of_fork(const Vx__Config *config)
{
	const uint64_t id = history_id(model.config->dg->history);

	return history_id(config->dg->history) != id &&
	       exempts(UNSEEN_FORK, seen_history[world.running->host->index] != id &&
					    (is_newer(config) || copies_of_history_are_dead()));
}

static bool is_about_group(const Vx__Ipc *msg)
{
	if (msg->body_case == VX__IPC__BODY_IOD_LOAD) {
		const Vx__Dg *dg = msg->iod_load->config->dg;

		return model_has_group(dg->dgid) || strcmp(dg->name, "data") == 0;
	}
	if (msg->body_case == VX__IPC__BODY_IOD_CHANGE) {
		return model_has_group(msg->iod_change->config->dg->dgid);
	}
	return msg->body_case == VX__IPC__BODY_IOD_UNLOAD && model_has_group(msg->iod_unload->dgid);
}

void model_observe(const Vx__Ipc *msg)
{
	if (!is_about_group(msg)) {
		return;
	}
	if (msg->body_case == VX__IPC__BODY_IOD_LOAD && !model.starts_over && !model.goes_back) {
		model.starts_over = is_unaware_of_fork(msg->iod_load->config);
	} else if (msg->body_case == VX__IPC__BODY_IOD_LOAD && model.starts_over) {
		front_renew_devices(world.running->host);
	}
	if (msg->body_case == VX__IPC__BODY_IOD_LOAD &&
	    (model.starts_over || model.goes_back || is_newer(msg->iod_load->config))) {
		owners_on_load(msg->iod_load->config);
		model_follow(proto_clone(msg->iod_load->config));
	} else if (msg->body_case == VX__IPC__BODY_IOD_CHANGE &&
		   is_newer(msg->iod_change->config)) {
		model_follow(loads_apply_change(model.config, msg->iod_change));
	} else if (msg->body_case == VX__IPC__BODY_IOD_UNLOAD) {
		owners_on_unload();
	}
}
