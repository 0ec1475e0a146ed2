// SPDX-License-Identifier: GPL-2.0-or-later
/* A block that could not be read is written anew. */
#include "volio/resync/bad_block.h"

#include <stdlib.h>
#include <unistd.h>

#include "base/log.h"
#include "base/bits.h"
#include "base/proto.h"
#include "volio/config/disk_transfer.h"
#include "volio/resync/differs.h"
#include "volio/volume/volume.h"

/* It may outlive its volume: a disk that hangs holds up nobody. */
struct bad_block {
	struct worker_job job;
	struct iod *iod;
	struct volconf *conf;
	const struct volconf_plex *plex;
	struct layout_extent extent;
	uint64_t offset, length;
	bool answers; /* its disk, elsewhere */
};

/* A path that is gone fails every read, and no write would mend it. */
static void bad_block_probe(struct worker_job *job)
{
	struct bad_block *bad = (struct bad_block *)job;
	_Alignas(VX_BLOCK) uint8_t label[VX_BLOCK];

	const struct iodisk *disk = bad->conf->disk[bad->extent.disk];

	bad->answers = disk_pread(disk, disk->fd, label, VX_BLOCK, 0) == VX_BLOCK;
}

static void bad_block_tell(const struct bad_block *bad, struct volume *volume)
{
	const struct volconf *conf = bad->conf;
	uint32_t first = volconf_region(conf, bad->offset);
	uint32_t last = volconf_region(conf, bad->offset + bad->length - 1);
	uint64_t *map = bits_new(conf->regions);

	for (uint32_t region = first; region <= last; region++) {
		bits_put(map, region, !bits_get(volume->map, region) || fine_map_divides(&volume->fine, region)); /* else it is copied anyway */
	}
	if (bits_count(map, conf->regions) > 0) {
		log_warning("dg=%s vol=%s plex=%s: a bad block within %llu bytes at %llu is being rewritten from "
			    "another plex",
			    conf->group, conf->name, bad->plex->name, (unsigned long long)bad->length,
			    (unsigned long long)bad->offset);
		volume->vio->counters.bad_blocks++;
		conf->subdisk[bad->extent.subdisk].counters.bad_blocks++;
		conf->disk[bad->extent.disk]->counters.bad_blocks++;
		differs_found(volume, map);
	}
	free(map);
}

static void bad_block_probed(struct worker_job *job)
{
	struct bad_block *bad = (struct bad_block *)job;
	struct volume *volume = iod_volume(bad->iod, bad->conf->dgid, bad->conf->rid);

	if (volume != NULL) {
		volume->bad_blocks.is_probing = false;
		if (bad->answers && volume->conf == bad->conf && volume->holds == 0 &&
		    volume->map != NULL) {
			bad_block_tell(bad, volume);
		}
	}
	volconf_free(&bad->iod->disks, bad->conf);
	free(bad);
}

void bad_block_mend(struct volume *volume, uint64_t plex_rid, uint64_t offset, uint64_t length)
{
	const struct volconf_plex *plex = volconf_plex(volume->conf, plex_rid);
	struct bad_block *bad;

	if (volume->bad_blocks.is_probing || volume->differs.telling > 0 || plex == NULL) {
		return;
	}
	bad = record_alloc(1, sizeof(*bad));
	*bad = (struct bad_block){
		.job = { .run = bad_block_probe, .done = bad_block_probed },
		.iod = volume->group->iod,
		.conf = volconf_get(volume->conf),
		.plex = plex,
		.extent = layout_map(&plex->layout, offset, length),
		.offset = offset,
		.length = length,
	};
	volume->bad_blocks.is_probing = true;
	worker_submit(bad->iod->worker, bad->conf->disk[bad->extent.disk]->diskid, &bad->job);
}
