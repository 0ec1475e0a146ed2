// SPDX-License-Identifier: GPL-2.0-or-later
/* Configurations: copying, hashing, finding records, outcomes, names and sizes. */
#include "vxconfigd/metadata/record/record.h"

#include <assert.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "base/errors.h"
#include "base/fnv.h"
#include "base/id.h"
#include "base/limits.h"
#include "base/proto.h"
#include "base/size.h"
#include "base/model/record_list.h"

/* FNV-1a: equal contents are what is asked, nobody forges here. */
uint64_t config_hash(const Vx__Config *config)
{
	Vx__Config records = *config;
	uint64_t hash;
	uint8_t *data;
	size_t length;

	records.epoch = 0;
	records.seq = 0;
	records.n_outcome = 0;
	records.outcome = NULL;
	data = proto_pack(&records, &length);
	hash = fnv_add(FNV_BASIS, data, length);
	free(data);
	return hash;
}

const Vx__Outcome *config_outcome_find(const Vx__Config *config, const uint8_t *txid)
{
	for (size_t i = config->n_outcome; i > 0; i--) {
		const Vx__Outcome *outcome = config->outcome[i - 1];

		if (outcome->txid.len == ID_BYTES &&
		    memcmp(outcome->txid.data, txid, ID_BYTES) == 0) {
			return outcome;
		}
	}
	return NULL;
}

static void config_outcome_drop(Vx__Config *config, size_t index)
{
	vx__outcome__free_unpacked(config->outcome[index], NULL);
	config->n_outcome--;
	memmove(config->outcome + index, config->outcome + index + 1,
		(config->n_outcome - index) * sizeof(*config->outcome));
}

void config_outcome_add(Vx__Config *config, const uint8_t *txid, bool committed,
			const Vx__Author *author)
{
	Vx__Outcome *outcome = record_alloc(1, sizeof(*outcome));

	for (size_t i = config->n_outcome; i > 0; i--) {
		const Vx__Outcome *old = config->outcome[i - 1];

		if (old->txid.len == ID_BYTES && memcmp(old->txid.data, txid, ID_BYTES) == 0) {
			config_outcome_drop(config, i - 1);
		}
	}
	while (config->n_outcome >= VX_OUTCOMES_MAX) {
		config_outcome_drop(config, 0);
	}
	vx__outcome__init(outcome);
	outcome->txid.data = record_alloc(1, ID_BYTES);
	outcome->txid.len = ID_BYTES;
	memcpy(outcome->txid.data, txid, ID_BYTES);
	outcome->epoch = config->epoch;
	outcome->seq = config->seq;
	outcome->committed = committed;
	outcome->author = author != NULL ? proto_clone(author) : NULL;
	PROTO_ADD(config->outcome, config->n_outcome, outcome);
}

static void *config_by_name(const Vx__Config *config, enum record_kind kind, const char *name)
{
	return record_list_named(record_list(config, kind), name);
}

Vx__Vol *config_vol(const Vx__Config *config, const char *name)
{
	return config_by_name(config, RECORD_VOL, name);
}

Vx__Vol *config_vol_rid(const Vx__Config *config, uint64_t rid)
{
	return record_find(config, RECORD_VOL, rid);
}

Vx__Plex *config_plex(const Vx__Config *config, const char *name)
{
	return config_by_name(config, RECORD_PLEX, name);
}

Vx__Plex *config_plex_rid(const Vx__Config *config, uint64_t rid)
{
	return record_find(config, RECORD_PLEX, rid);
}

Vx__Dm *config_dm(const Vx__Config *config, const char *name)
{
	return config_by_name(config, RECORD_DM, name);
}

Vx__Dm *config_dm_rid(const Vx__Config *config, uint64_t rid)
{
	return record_find(config, RECORD_DM, rid);
}

Vx__Sd *config_sd(const Vx__Config *config, const char *name)
{
	return config_by_name(config, RECORD_SD, name);
}

Vx__Dm *config_dm_disk(const Vx__Config *config, const char *diskid)
{
	for (size_t i = 0; i < config->n_dm; i++) {
		if (strcmp(config->dm[i]->diskid, diskid) == 0) {
			return config->dm[i];
		}
	}
	return NULL;
}

const char *config_disk_name(const Vx__Config *config, const char *diskid)
{
	const Vx__Dm *dm = config_dm_disk(config, diskid);

	return dm != NULL ? dm->name : diskid;
}

bool config_name_used(const Vx__Config *config, const char *name)
{
	for (enum record_kind kind = 0; kind < RECORD_KINDS; kind++) {
		if (config_by_name(config, kind, name) != NULL) {
			return true;
		}
	}
	for (size_t i = 0; i < config->n_vol; i++) {
		if (config->vol[i]->store != NULL && strcmp(config->vol[i]->store->cache, name) == 0) {
			return true;
		}
	}
	return false;
}

bool volume_is_flat(const Vx__Vol *vol)
{
	return vol != NULL && !vol->layered && vol->upper_rid == 0;
}

bool subdisk_is_reclaimed(const Vx__Config *config, const Vx__Sd *sd)
{
	const Vx__Plex *plex = config_plex_rid(config, sd->plex_rid);
	const Vx__Vol *vol = plex != NULL ? config_vol_rid(config, plex->vol_rid) : NULL;

	return vol != NULL && volume_reclaims(vol);
}

bool record_name_valid(const char *name)
{
	static const char allowed[] = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz"
				      "0123456789_.-";
	size_t length;

	if (name == NULL || name[0] == '-' || name[0] == '.') {
		return false;
	}
	length = strspn(name, allowed);
	return length >= 1 && length <= VX_NAME_MAX && name[length] == '\0';
}

int record_size_parse(const char *text, uint64_t *out_sectors)
{
	return size_parse(text, out_sectors);
}
