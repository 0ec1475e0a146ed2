// SPDX-License-Identifier: GPL-2.0-or-later
/* One volume as the I/O threads need it. */
#include "volio/config/volconf.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/model/backup_tags.h"
#include "base/bits.h"
#include "base/format/cow_size.h"
#include "base/format/drl_size.h"
#include "base/errors.h"
#include "base/format/map_size.h"
#include "base/model/new_space.h"
#include "base/mutant.h"
#include "base/proto.h"

struct volconf_build {
	const struct volconf_index *index;
	const Vx__Vol *vol;
	volconf_disk_fn *find;
	void *ctx;
	struct volconf *conf;
	char *reason;
};

static bool volconf_is_attaching(const Vx__Plex *plex)
{
	return !plex->is_log && plex->attach != 0 &&
	       (plex->state == VX__PLEX_STATE__PLEX_TEMPRMSD ||
		plex->state == VX__PLEX_STATE__PLEX_STALE);
}

static bool volconf_plex_counts(const Vx__Vol *vol, const Vx__Plex *plex)
{
	if (plex->kstate != VX__KSTATE__KS_ENABLED) {
		return false;
	}
	if (plex->is_log) {
		return vol->region_len != 0 && (plex->state == VX__PLEX_STATE__PLEX_LOG ||
						plex->state == VX__PLEX_STATE__PLEX_ACTIVE);
	}
	return plex->state == VX__PLEX_STATE__PLEX_ACTIVE || volconf_is_attaching(plex);
}

void volconf_need_disks(const struct volconf_index *index, const Vx__Vol *vol,
			void (*fn)(void *ctx, const Vx__Dm *dm), void *ctx)
{
	const struct volconf_key *at_plex = NULL;
	const Vx__Plex *plex;

	while (vol->kstate == VX__KSTATE__KS_ENABLED &&
	       (plex = volconf_index_plex(index, vol->rid, &at_plex)) != NULL) {
		const struct volconf_key *at_sd = NULL;
		const Vx__Sd *sd;

		while (volconf_plex_counts(vol, plex) &&
		       (sd = volconf_index_sd(index, plex->rid, &at_sd)) != NULL) {
			const Vx__Dm *dm = volconf_index_dm(index, sd->dm_rid);

			if (dm != NULL) {
				fn(ctx, dm);
			}
		}
	}
}

static int volconf_refuse(const struct volconf_build *build, int error, const char *what,
			  const char *name)
{
	snprintf(build->reason, VX_REASON_MAX, "volume %s: %s %s", build->vol->name, what, name);
	return error;
}

/* Index of the disk in the snapshot. */
static int volconf_disk(struct volconf_build *build, const Vx__Dm *dm, uint32_t *out_index)
{
	struct volconf *conf = build->conf;
	struct iodisk *disk = build->find(build->ctx, dm->diskid);

	if (disk == NULL) {
		return volconf_refuse(build, -VX_E_NODISK, "is not reachable here: disk", dm->name);
	}
	conf->has_exported_disk |= dm->host[0] != '\0';
	for (uint32_t i = 0; i < conf->disks; i++) {
		if (conf->disk[i] == disk) {
			*out_index = i;
			return 0;
		}
	}

	struct iodisk **grown = reallocarray(conf->disk, conf->disks + 1, sizeof(struct iodisk *));

	if (grown == NULL) {
		return -ENOMEM;
	}
	conf->disk = grown;
	iodisk_get(disk);
	conf->disk[conf->disks] = disk;
	if (!conf->block_is_fixed && disk->block > conf->block) {
		conf->block = disk->block;
	}
	*out_index = conf->disks++;
	return 0;
}

/* Index of the subdisk in the snapshot. */
static int volconf_subdisk(struct volconf_build *build, const Vx__Sd *sd, uint32_t *out_index)
{
	struct volconf *conf = build->conf;
	struct volconf_subdisk *grown =
		reallocarray(conf->subdisk, conf->subdisks + 1, sizeof(*grown));

	if (grown == NULL) {
		return -ENOMEM;
	}
	conf->subdisk = grown;
	grown += conf->subdisks;
	memset(grown, 0, sizeof(*grown));
	grown->rid = sd->rid;
	grown->plex_rid = sd->plex_rid;
	snprintf(grown->name, sizeof(grown->name), "%s", sd->name);
	*out_index = conf->subdisks++;
	return 0;
}

static int volconf_sd(struct volconf_build *build, struct layout *layout, const Vx__Sd *sd,
		      bool is_log)
{
	const Vx__Dm *dm = volconf_index_dm(build->index, sd->dm_rid);
	struct layout_sd *out;
	uint32_t disk = 0, subdisk;

	if (dm == NULL || sd->column >= layout->columns || sd->len == 0 || sd->len > dm->pub_len ||
	    sd->disk_offset > dm->pub_len - sd->len ||
	    sd->plex_offset > UINT64_MAX / VX_SECTOR - sd->len ||
	    dm->pub_offset > UINT64_MAX / VX_SECTOR - dm->pub_len) {
		return volconf_refuse(build, -VX_E_INVAL,
				      "subdisk outside of its disk or plex:", sd->name);
	}

	int rc = volconf_disk(build, dm, &disk);

	if (rc != 0) {
		return rc;
	}

	build->conf->has_array_disk |= !is_log && dm->host[0] == '\0' && !LIFE_MUTANT(V191_ARRAY);

	const struct iodisk *io = build->conf->disk[disk];
	uint64_t start = (dm->pub_offset + sd->disk_offset) * VX_SECTOR,
		 length = sd->len * VX_SECTOR;

	if (io->block > build->conf->block && !is_log) { /* V64; a log is written in 4 KiB blocks */
		snprintf(build->reason, VX_REASON_MAX,
			 "volume %s has sectors of %u bytes and cannot use disk %s, whose sectors have "
			 "%u bytes: choose a disk with smaller sectors",
			 build->vol->name, build->conf->block, dm->name, io->block);
		return -VX_E_INVAL;
	}
	if (start + length > io->size) {
		return volconf_refuse(build, -VX_E_INVAL,
				      "subdisk behind the end of its disk:", sd->name);
	}
	if (start % io->block != 0 || length % io->block != 0) {
		return volconf_refuse(build, -VX_E_INVAL,
				      "subdisk not aligned to the disk's blocks:", sd->name);
	}

	struct layout_column *column = &layout->column[sd->column];

	if (column->count == VX_SUBDISKS_MAX) {
		return volconf_refuse(build, -VX_E_FULL, "too many subdisks", "");
	}
	out = reallocarray(column->sd, column->count + 1, sizeof(*out));
	if (out == NULL) {
		return -ENOMEM;
	}
	column->sd = out;
	rc = volconf_subdisk(build, sd, &subdisk);
	if (rc == 0) {
		column->sd[column->count++] = (struct layout_sd){ sd->plex_offset * VX_SECTOR,
								  length, start, disk, subdisk };
	}
	return rc;
}

static int volconf_layout(struct volconf_build *build, const Vx__Plex *plex,
			  struct volconf_plex *out, uint64_t need)
{
	struct layout *layout = &out->layout;
	const struct volconf_key *cursor = NULL;
	const Vx__Sd *sd;
	int rc = 0;

	out->rid = plex->rid;
	out->attach = plex->attach;
	out->since = plex->since;
	out->filled = resume_point_len(build->index->config, plex->filled) * VX_SECTOR;
	out->lacks_from = plex->since_len != 0 ? plex->since_len * VX_SECTOR : UINT64_MAX;
	snprintf(out->name, sizeof(out->name), "%s", plex->name);
	layout->columns =
		plex->layout == VX__LAYOUT__LAYOUT_STRIPE && plex->columns > 0 ? plex->columns : 1;
	if (layout->columns > VX_SUBDISKS_MAX || plex->len > UINT64_MAX / VX_SECTOR) {
		return volconf_refuse(build, -VX_E_INVAL, "invalid plex", plex->name);
	}
	layout->stripe = plex->stripe_width * VX_SECTOR;
	layout->length = plex->len * VX_SECTOR;
	layout->column = calloc(layout->columns, sizeof(*layout->column));
	if (layout->column == NULL) {
		layout->columns = 0;
		return -ENOMEM;
	}
	if (build->vol->layered) {
		return (layout->stripe > 0 || layout->columns == 1) && out == build->conf->plex ?
			       0 :
			       volconf_refuse(build, -VX_E_INVAL, "invalid plex", plex->name);
	}
	while (rc == 0 && (sd = volconf_index_sd(build->index, plex->rid, &cursor)) != NULL) {
		rc = volconf_sd(build, layout, sd, plex->is_log);
	}
	out->sparse = plex->moves_for != 0 && out->filling;
	if (rc == 0 && out->sparse) {
		rc = layout_add_holes(layout);
	}
	if (rc == 0 && !layout_check(layout, need)) {
		rc = volconf_refuse(build, -VX_E_INVAL, "subdisks do not cover plex", plex->name);
	}
	return rc;
}

/* V98: what any active plex lacks, the volume lacks. */
static int volconf_unreadable(struct volconf_build *build, const Vx__Plex *plex)
{
	struct volconf *conf = build->conf;
	struct sector_ranges ranges;
	bool valid = sector_ranges_parse(plex->unreadable, &ranges);

	if (conf->unreadable == NULL && (conf->unreadable = calloc(1, sizeof(ranges))) == NULL) {
		return -ENOMEM;
	}
	for (size_t i = 0; i < ranges.count && valid; i++) {
		valid = sector_ranges_add(conf->unreadable, ranges.range[i]);
	}
	return valid ? 0 : volconf_refuse(build, -VX_E_INVAL, "invalid list of unreadable sectors: plex", plex->name);
}

static int volconf_plexes(struct volconf_build *build)
{
	struct volconf *conf = build->conf;
	const Vx__Vol *vol = build->vol;
	uint64_t log_bytes = VX_SECTOR * (conf->maps.id != 0 ? map_log_len(vol->len, vol->region_len, vol->grain_len) :
								drl_log_len(vol->len, vol->region_len));

	const struct volconf_key *cursor = NULL;
	const Vx__Plex *plex;

	while ((plex = volconf_index_plex(build->index, build->vol->rid, &cursor)) != NULL) {
		struct volconf_plex *out;
		int rc;

		if (!volconf_plex_counts(build->vol, plex)) {
			continue;
		}
		if (conf->written == VX_PLEXES_MAX || conf->logs == VX_PLEXES_MAX) {
			return volconf_refuse(build, -VX_E_FULL, "too many plexes", "");
		}
		conf->plexes += plex->state == VX__PLEX_STATE__PLEX_ACTIVE && !plex->is_log;
		out = plex->is_log ? &conf->log[conf->logs++] : &conf->plex[conf->written++];
		out->filling = volconf_is_attaching(plex);
		conf->moves_log |= plex->is_log && plex->moves_for != 0;
		rc = volconf_layout(build, plex, out, plex->is_log ? log_bytes : conf->length);
		if (rc == 0 && plex->unreadable[0] != '\0' && !out->filling) {
			rc = volconf_unreadable(build, plex);
		}
		if (rc != 0) {
			return rc;
		}
		if (plex->is_log && layout_map(&out->layout, 0, log_bytes).length != log_bytes) {
			return volconf_refuse(build, -VX_E_INVAL, "log is not in one piece: plex",
					      plex->name);
		}
	}
	return 0;
}

/* V21: of ACTIVE ones the one that has been complete the longest comes first. */
static int volconf_plex_compare(const void *a, const void *b)
{
	const struct volconf_plex *x = a, *y = b;
	uint64_t since_x = x->attach != 0 ? x->attach : x->rid;
	uint64_t since_y = y->attach != 0 ? y->attach : y->rid;

	return x->filling != y->filling ? x->filling - y->filling :
					  (since_x > since_y) - (since_x < since_y);
}

/* V41. With room for changes in a log that takes I/O. */
static uint64_t volconf_since(const struct volconf_build *build, uint32_t regions)
{
	const Vx__Vol *vol = build->vol;
	bool counts = vol->since_epoch == build->index->config->epoch && build->conf->logs > 0 &&
		      drl_changes_unit(regions) != 0;

	if (build->conf->maps.id != 0) {
		return build->conf->logs > 0 ? build->conf->maps.id : 0;
	}
	return counts ? vol->since : 0;
}

/* A subvolume is filled through the link of its layered volume. */
static void volconf_read_checksums(struct volconf_build *build)
{
	const Vx__Config *config = build->index->config;
	const Vx__Vol *vol = build->vol;
	const Vx__VerifyOptions *options = vol->verify_options;
	const size_t upper = vol->upper_rid != 0 ? volconf_index_vol(build->index, vol->upper_rid) : config->n_vol;
	const Vx__Vol *whole = upper < config->n_vol ? config->vol[upper] : vol;

	if (options != NULL && options->number == vol->verify && options->generation >= vol->maps &&
	    volume_can_have_checksums(config, vol) && whole->link == NULL) {
		build->conf->checksums = (struct volconf_checksums){
			.generation = options->generation,
			.log_offset = checksum_log_offset(vol) * VX_SECTOR,
			.identity = { 0, build->conf->log_rid, vol->maps, vol->len, vol->shrinks,
				      vol->restored, whole->snapshot_time_s, vol->written_in },
		};
	}
}

static int volconf_read_maps(struct volconf_build *build)
{
	const Vx__Vol *vol = build->vol;

	if (!volume_has_maps(build->index->config, vol)) {
		return 0;
	}

	const uint64_t maps_len = map_log_len(vol->len, vol->region_len, vol->grain_len);

	if (maps_len == 0 || vol->generation < vol->maps) {
		return volconf_refuse(build, -VX_E_INVAL, "invalid change maps", "");
	}
	build->conf->maps = (struct volconf_maps){
		.id = vol->maps,
		.generation = vol->generation,
		.grain_bytes = vol->grain_len * VX_SECTOR,
		.unwritten_from = vol->unwritten_from * VX_SECTOR,
		.blank = vol->blank,
		.blank_from = vol->blank_from * VX_SECTOR,
		.blank_since = vol->blank_since,
		.written_in = vol->written_in,
		.fine_offset = maps_len * VX_SECTOR,
		.fine_end = (maps_len + map_fine_len(vol->region_len)) * VX_SECTOR,
	};
	volconf_read_checksums(build);
	return 0;
}

static int volconf_read_new_space(struct volconf_build *build)
{
	const Vx__Vol *vol = build->vol;
	const Vx__NewSpace *space = vol->new_space;
	struct volconf *conf = build->conf;

	if (volume_awaits_pass(build->index->config, vol) && !vol->layered) {
		if (space->first >= space->end || space->end > vol->len) {
			return volconf_refuse(build, -VX_E_INVAL, "invalid new space", "");
		}
		conf->pass = (struct volconf_pass){ space->number, space->first * VX_SECTOR, space->end * VX_SECTOR };
	}
	conf->undecided_bytes = MIN(vol->undecided_len, vol->len) * VX_SECTOR;
	if (volume_zeroes_on_demand(build->index->config, vol) && conf->maps.blank_from < conf->length) {
		if (!volconf_has_maps(conf)) { /* No log is in use. */
			conf->undecided_bytes = MAX(conf->undecided_bytes, conf->length - conf->maps.blank_from);
			return 0;
		}
		conf->chunks = blank_chunks_create(conf->region_bytes, conf->regions, conf->maps.blank_from);
		return conf->chunks != NULL ? 0 : -ENOMEM;
	}
	return 0;
}

static int volconf_read_link(struct volconf_build *build)
{
	const Vx__Vol *vol = build->vol;
	const Vx__Link *link = vol->link;
	struct volconf *conf = build->conf;

	if (vol->store != NULL) {
		bool grows = vol->store->autogrow && vol->len < vol->store->max_len;

		conf->store = (struct volconf_store){ vol->store->id, vol->store->is_formatted,
						      grows ? vol->store->highwater : 0 };
		conf->withheld = true;
	}
	if (vol->linked == 0 && link == NULL) {
		return 0;
	}
	if (vol->linked == 0 || vol->len > COW_VOLUME_MAX_SECTORS || (link != NULL && (link->len == 0 || link->len > vol->len))) {
		return volconf_refuse(build, -VX_E_INVAL, "invalid link", "");
	}
	conf->linked = vol->linked;
	conf->has_link = link != NULL;
	conf->is_cached = volume_is_cached(vol);
	if (link != NULL) {
		conf->link = (struct volconf_link){ .id = link->id,
						    .linked = vol->linked,
						    .source = link->source_rid,
						    .store = link->store_rid,
						    .length = link->len * VX_SECTOR,
						    .kind = link->kind,
						    .is_valid = link_is_valid(build->index->config, link),
						    .is_paused = link->is_paused,
						    .was_repaired = link->was_repaired,
						    .slow_ms = link->slow_ms,
						    .io_bytes = link->io_len * VX_SECTOR };
	}
	if (link != NULL && link->common != NULL) {
		conf->link.base.source_maps = link->common->source_maps;
		conf->link.base.source_since = link->common->source_since;
		conf->link.base.own_maps = link->common->own_maps;
		conf->link.base.own_since = link->common->own_since;
		conf->link.base.length = link->common->len * VX_SECTOR;
	}
	conf->writable = calloc(bits_words(cow_regions(conf->length)), sizeof(*conf->writable));
	return conf->writable != NULL ? 0 : -ENOMEM;
}

/* The names become a path and an export's name. */
static bool volconf_name_is_valid(const char *name)
{
	return name[0] != '\0' && name[0] != '.' && strlen(name) <= VX_NAME_MAX &&
	       strpbrk(name, "/\n ") == NULL;
}

static void volconf_plex_free(struct volconf_plex *plex, uint32_t count)
{
	for (uint32_t i = 0; plex != NULL && i < count; i++) {
		for (uint32_t j = 0; j < plex[i].layout.columns; j++) {
			free(plex[i].layout.column[j].sd);
		}
		free(plex[i].layout.column);
	}
	free(plex);
}

static bool volconf_disk_is_near(const struct volconf_index *index, uint64_t dm_rid)
{
	const Vx__Dm *dm = volconf_index_dm(index, dm_rid);

	for (size_t i = 0; dm != NULL && i < dm->n_tag; i++) {
		if (strcmp(dm->tag[i]->name, "site") == 0) {
			return strcmp(dm->tag[i]->value, index->site) == 0;
		}
	}
	return false;
}

/* V155: returns the readable plexes that lie wholly at the site of this node. */
static uint32_t volconf_near(const struct volconf_index *index, const struct volconf *conf)
{
	uint32_t near = 0;

	if (conf->read_policy != VX__READ_POLICY__READ_SITEREAD || index->site == NULL || index->site[0] == '\0') {
		return 0;
	}
	for (uint32_t i = 0; i < conf->plexes; i++) {
		const struct volconf_key *cursor = NULL;
		const Vx__Sd *sd;
		bool is_near = true;

		while (is_near && (sd = volconf_index_sd(index, conf->plex[i].rid, &cursor)) != NULL) {
			is_near = volconf_disk_is_near(index, sd->dm_rid);
		}
		near |= (uint32_t)is_near << i;
	}
	return near;
}

/* V190, V191 */
static void volconf_avoid_remote(struct volconf *conf)
{
	uint32_t all = bits_lowest(conf->plexes), own = all;

	for (uint32_t i = 0; i < conf->disks; i++) {
		own &= conf->disk[i]->remote != NULL ? ~volconf_plexes_on(conf, i) : all;
	}
	conf->is_all_remote = own == 0 && all != 0;
	if (own != 0 && own != all && conf->read_policy != VX__READ_POLICY__READ_ROUND) {
		conf->near = (conf->near & own) != 0 ? conf->near & own : own;
	}
}

/* SELECT prefers the only striped plex, as the original. */
static void volconf_prefer(struct volconf *conf, const Vx__Vol *vol)
{
	uint32_t stripes = 0, stripe = 0;

	for (uint32_t i = 0; i < conf->plexes; i++) {
		if (strcmp(conf->plex[i].name, vol->prefer_plex) == 0) {
			conf->prefer = i;
		}
		if (conf->plex[i].layout.columns > 1) {
			stripes++;
			stripe = i;
		}
	}
	if (vol->read_policy == VX__READ_POLICY__READ_SELECT && stripes == 1) {
		conf->read_policy = VX__READ_POLICY__READ_PREFER;
		conf->prefer = stripe;
	}
}

static int volconf_fill(struct volconf_build *build)
{
	const Vx__Vol *vol = build->vol;
	struct volconf *conf = build->conf;
	uint64_t region = vol->region_len != 0 ? vol->region_len : drl_region_len(vol->len);

	if (!volconf_name_is_valid(vol->name) || !volconf_name_is_valid(build->index->config->dg->name)) {
		return volconf_refuse(build, -VX_E_INVAL, "invalid name in disk group",
				      build->index->config->dg->name);
	}
	/* V156: a stopped volume has the length 0 until it gets its first plex. */
	if ((vol->len == 0 && vol->kstate == VX__KSTATE__KS_ENABLED) || vol->len > INT64_MAX / VX_SECTOR / 2) {
		return volconf_refuse(build, -VX_E_INVAL, "invalid length", "");
	}
	if (conf->block < VX_SECTOR || conf->block > VX_BLOCK || (conf->block & (conf->block - 1)) != 0) {
		return volconf_refuse(build, -VX_E_INVAL, "invalid sector size", "");
	}
	if (vol->column >= VX_SUBDISKS_MAX || (vol->layered && vol->upper_rid != 0)) {
		return volconf_refuse(build, -VX_E_INVAL, "invalid subvolume", "");
	}
	if (vol->len != 0 && drl_region_count(vol->len, region) == 0) {
		return volconf_refuse(build, -VX_E_INVAL, "invalid length of dirty regions", "");
	}
	conf->region_bytes = region * VX_SECTOR;
	conf->enabled = vol->kstate == VX__KSTATE__KS_ENABLED;

	int rc = volconf_read_maps(build) ?: volconf_read_link(build);

	rc = rc == 0 && conf->enabled ? volconf_plexes(build) : rc;
	if (rc != 0) {
		return rc;
	}
	qsort(conf->plex, conf->written, sizeof(conf->plex[0]), volconf_plex_compare);
	qsort(conf->log, conf->logs, sizeof(conf->log[0]), volconf_plex_compare);
	conf->since = volconf_since(build, drl_region_count(vol->len, region));
	/*
	 * One plex cannot differ from itself: no regions, no log (its plexes may still be there when the
	 * others were detached), unless it keeps what these lack (V39). No plex: only the log is looked at, to
	 * write it anew.
	 */
	if (conf->is_cached || (conf->plexes == 1 && conf->written == 1 && conf->since == 0 && conf->zeroing == 0)) {
		volconf_plex_free(conf->log, conf->logs);
		conf->log = NULL;
		conf->logs = 0;
	} else {
		conf->regions = drl_region_count(vol->len, region);
	}
	volconf_prefer(conf, vol);
	conf->near = volconf_near(build->index, conf);
	volconf_avoid_remote(conf);
	if (conf->length % conf->block != 0) {
		return volconf_refuse(build, -VX_E_INVAL,
				      "length is not a multiple of the disks' blocks", "");
	}
	for (uint32_t i = 0; i < conf->written; i++) {
		const struct layout *layout = &conf->plex[i].layout;

		if (layout->columns > 1 && layout->stripe % conf->block != 0) {
			return volconf_refuse(build, -VX_E_INVAL,
					      "stripe unit is not a multiple of the disks' blocks:"
					      " plex",
					      conf->plex[i].name);
		}
	}
	return volconf_read_new_space(build);
}

int volconf_make(const struct volconf_index *index, const Vx__Vol *vol, volconf_disk_fn *find,
		 void *ctx, struct volconf **out_conf, char *out_reason)
{
	struct volconf *conf = record_alloc(1, sizeof(*conf));

	conf->plex = calloc(VX_PLEXES_MAX, sizeof(*conf->plex));
	conf->log = calloc(VX_PLEXES_MAX, sizeof(*conf->log));
	snprintf(conf->group, sizeof(conf->group), "%s", index->config->dg->name);
	conf->is_fss = index->config->dg->fss;
	snprintf(conf->dgid, sizeof(conf->dgid), "%s", index->config->dg->dgid);
	snprintf(conf->name, sizeof(conf->name), "%s", vol->name);
	conf->uses = 1;
	conf->rid = vol->rid;
	snprintf(conf->log_dgid, sizeof(conf->log_dgid), "%s",
		 vol->log_identity != NULL ? vol->log_identity->dgid : conf->dgid);
	conf->log_rid = vol->log_identity != NULL ? vol->log_identity->rid : vol->rid;
	conf->length = vol->len * VX_SECTOR;
	conf->minor = vol->minor;
	conf->is_new =
		vol->state == VX__VOL_STATE__VOL_SYNC || vol->state == VX__VOL_STATE__VOL_NEEDSYNC;
	conf->was_clean = vol->state == VX__VOL_STATE__VOL_CLEAN;
	conf->exclusive = vol->exclusive;
	conf->withheld = vol->zeroing != 0;
	conf->zeroing = vol->layered ? 0 : vol->zeroing;
	conf->awaits_image = volume_awaits_image(vol);
	conf->is_of_backup = conf->awaits_image || volume_is_backup_snapshot(vol);
	conf->is_snapshot = vol->snapshot_of != 0;
	conf->snapshot = (struct volconf_snapshot){ vol->snapshot_of, vol->origin_since, vol->snapshot_since,
						    (vol->common_len ?: vol->len) * VX_SECTOR };
	snprintf(conf->permissions.user, sizeof(conf->permissions.user), "%s", vol->user);
	snprintf(conf->permissions.group, sizeof(conf->permissions.group), "%s", vol->group);
	conf->permissions.mode = vol->mode != 0 ? vol->mode & 0777 : 0600;
	conf->layered = vol->layered;
	conf->upper_rid = vol->upper_rid;
	conf->column = vol->column;
	conf->reclaims = vol->reclaims != 0 && vol->reclaims == conf->zeroing;
	conf->pace = pace_of(index->config, vol);
	conf->read_policy = vol->read_policy;
	conf->block_is_fixed = vol->sector_bytes != 0;
	conf->block = conf->block_is_fixed ? vol->sector_bytes : VX_SECTOR;

	struct volconf_build build = { index, vol, find, ctx, conf, out_reason };
	int rc = conf->plex == NULL || conf->log == NULL ? -ENOMEM : volconf_fill(&build);

	*out_conf = conf; /* the caller frees it in any case: it holds disks */
	return rc;
}

struct volconf *volconf_get(struct volconf *conf)
{
	conf->uses++;
	return conf;
}

void volconf_free(struct iodisk_set *set, struct volconf *conf)
{
	if (conf == NULL || --conf->uses > 0) {
		return;
	}
	for (uint32_t i = 0; i < conf->disks; i++) {
		iodisk_put(set, conf->disk[i]);
	}
	volconf_plex_free(conf->plex, conf->written);
	volconf_plex_free(conf->log, conf->logs);
	volconf_free(set, conf->before);
	free(conf->disk);
	free(conf->subdisk);
	free(conf->unreadable);
	free(conf->writable);
	free(conf->chunks);
	free(conf);
}

struct volconf_run volconf_next_run(const struct volconf *conf, uint64_t offset, uint64_t end)
{
	const struct sector_range wanted = { offset / VX_SECTOR, end / VX_SECTOR };
	const struct sector_range *range = conf->unreadable != NULL ? sector_ranges_find(conf->unreadable, wanted) : NULL;

	if (range == NULL) {
		return (struct volconf_run){ end - offset, false };
	}

	uint64_t first = range->first * VX_SECTOR / conf->block * conf->block;
	uint64_t last = (range->end * VX_SECTOR + conf->block - 1) / conf->block * conf->block;

	return first > offset ? (struct volconf_run){ first - offset, false } :
				(struct volconf_run){ (last < end ? last : end) - offset, true };
}

void volconf_take_counters(struct volconf *conf, const struct volconf *old)
{
	for (uint32_t i = 0; i < conf->subdisks; i++) {
		for (uint32_t j = 0; j < old->subdisks; j++) {
			if (conf->subdisk[i].rid == old->subdisk[j].rid) {
				conf->subdisk[i].counters = old->subdisk[j].counters;
			}
		}
	}
}

bool volconf_is_given_up(const struct volconf *conf)
{
	return conf->pace.given_up && conf->written == conf->plexes;
}

bool volconf_is_usable(const struct volconf *conf)
{
	return conf->enabled && (conf->plexes > 0 || conf->is_cached);
}

const struct volconf_plex *volconf_plex(const struct volconf *conf, uint64_t rid)
{
	for (uint32_t i = 0; i < conf->written + conf->logs; i++) {
		const struct volconf_plex *plex =
			i < conf->written ? &conf->plex[i] : &conf->log[i - conf->written];

		if (plex->rid == rid) {
			return plex;
		}
	}
	return NULL;
}

uint32_t volconf_plexes_on(const struct volconf *conf, uint32_t disk)
{
	uint32_t plexes = 0;

	for (uint32_t i = 0; i < conf->written; i++) {
		plexes |= layout_uses_disk(&conf->plex[i].layout, disk) ? 1u << i : 0;
	}
	return plexes;
}

bool volconf_has_remote_disk(const struct volconf *conf)
{
	for (uint32_t i = 0; i < conf->disks; i++) {
		if (conf->disk[i]->remote != NULL) {
			return true;
		}
	}
	return false;
}

bool volconf_can_discard(const struct volconf *conf)
{
	for (uint32_t i = 0; i < conf->disks; i++) {
		if (conf->disk[i]->discard == IODISK_DISCARD_NEVER && volconf_plexes_on(conf, i) != 0) {
			return false;
		}
	}
	return true;
}
