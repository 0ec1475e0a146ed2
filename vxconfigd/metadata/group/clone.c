// SPDX-License-Identifier: GPL-2.0-or-later
/* The new identity of a set of clones. */
#include "vxconfigd/metadata/group/clone.h"

#include <inttypes.h>
#include <stdio.h>

#include "base/fnv.h"
#include "base/proto.h"
#include "vxconfigd/format/disk_label.h"
#include "vxconfigd/metadata/snapshot/maps.h"
#include "vxconfigd/metadata/record/record.h"
#include "vxconfigd/metadata/snapshot/since.h"
#include "vxconfigd/metadata/group/separation.h"
#include "vxconfigd/metadata/volume/new_space.h"
#include "vxconfigd/metadata/volume/sharing.h"

#define MINOR_STEP 1000

/* The inputs are random ids, so the hash need not be a cryptographic one. */
static uint64_t clone_hash(const char *first, const char *second)
{
	return fnv_add_text(fnv_add_text(fnv_add_text(FNV_BASIS, first), "/"), second);
}

void clone_diskid(const char *dgid, const char *old_diskid, char *out_diskid)
{
	snprintf(out_diskid, DISK_ID_SIZE, "%016" PRIx64 "%016" PRIx64,
		 clone_hash(dgid, old_diskid), clone_hash(old_diskid, dgid));
}

/* A group takes the minor numbers from its base on, in whole steps, and those of its volumes. */
static bool clone_minors_collide(const Vx__Config *other, uint32_t base, size_t count)
{
	uint64_t end = base + (count / MINOR_STEP + 1) * MINOR_STEP;

	for_each_volume (vol, other) {
		if (vol->minor >= base && vol->minor < end) {
			return true;
		}
	}
	return other->dg->minor_base < end && (uint64_t)other->dg->minor_base + MINOR_STEP > base;
}

static uint32_t clone_minor_base(const Vx__Config *config, const struct clone_identity *identity)
{
	for (uint32_t base = MINOR_STEP;; base += MINOR_STEP) {
		bool taken = clone_minors_collide(config, base, config->n_vol);

		for (size_t i = 0; i < identity->other_count && !taken; i++) {
			taken = clone_minors_collide(identity->others[i], base, config->n_vol);
		}
		if (!taken) {
			return base;
		}
	}
}

void clone_rename(Vx__Config *config, const struct clone_identity *identity)
{
	Vx__Dg *dg = config->dg;
	char diskid[DISK_ID_SIZE];

	dg->minor_base = clone_minor_base(config, identity);
	proto_free(dg->history);
	dg->history = NULL;
	proto_free(dg->transit); /* The clone takes no part in a pending move. */
	dg->transit = NULL;
	proto_free(config->staged);
	config->staged = NULL;
	proto_string_set(&dg->clone_of, dg->dgid);
	proto_string_set(&dg->dgid, identity->dgid);
	proto_string_set(&dg->name, identity->name);
	proto_string_set(&dg->own_name, "");
	for_each_disk (dm, config) {
		if (!dm->removed) {
			clone_diskid(dg->dgid, dm->diskid, diskid);
			proto_string_set(&dm->diskid, diskid);
		}
	}
	for (size_t i = 0; i < config->n_vol; i++) {
		config->vol[i]->minor = dg->minor_base + (uint32_t)i;
		char guid[ID_GUID_SIZE];

		id_guid(identity->random, i, guid);
		proto_string_set(&config->vol[i]->guid, guid);
		separation_forget(config->vol[i]);
		sharing_begin(dg, config->vol[i]);
		proto_free(config->vol[i]->log_identity);
		config->vol[i]->log_identity = NULL;
	}
	while (config->n_outcome > 0) {
		proto_free(config->outcome[--config->n_outcome]);
	}
	new_space_carry(config, CLONE_EPOCH, false);
	maps_carry(config, CLONE_EPOCH, false);
	since_carry(config, CLONE_EPOCH, true); /* The logs carry the old group id. */
	config->seq = 1;
}
