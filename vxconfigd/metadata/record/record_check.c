// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * What must always hold in a configuration. Every node checks every change with this before it
 * votes, and every content that comes from a disk or a peer.
 *
 * A rule that relates one volume to another must be known to revision_is_local() in revision.c.
 */
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/format/cow_size.h"
#include "base/errors.h"
#include "base/format/sector_ranges.h"
#include "base/id.h"
#include "base/limits.h"
#include "vxconfigd/metadata/record/disk_tags.h"
#include "vxconfigd/metadata/record/layout_check.h"
#include "vxconfigd/metadata/record/record.h"
#include "base/model/record_list.h"

#define bad(out_reason, ...) vx_fail(out_reason, -VX_E_INVAL, __VA_ARGS__)

static bool text_is_set(const char *text)
{
	return text != NULL && text[0] != '\0';
}

/* Enums of proto3 are open: a value of a newer version must not be taken for a known one. */
static int check_enums(const ProtobufCMessage *message, const char *name, char *out_reason)
{
	const ProtobufCMessageDescriptor *type = message->descriptor;

	for (unsigned int i = 0; i < type->n_fields; i++) {
		const ProtobufCFieldDescriptor *field = &type->fields[i];
		int value;

		if (field->type != PROTOBUF_C_TYPE_ENUM) {
			continue;
		}
		memcpy(&value, (const char *)message + field->offset, sizeof(value));
		if (protobuf_c_enum_descriptor_get_value(field->descriptor, value) == NULL) {
			return bad(out_reason, "%s: %s has the unknown value %d", name, field->name,
				   value);
		}
	}
	return 0;
}

static int check_group(const Vx__Config *config, char *out_reason)
{
	const Vx__Dg *dg = config->dg;

	if (dg == NULL || !record_name_valid(dg->name)) {
		return bad(out_reason, "the disk group has no valid name");
	}
	if (!text_is_set(dg->dgid)) {
		return bad(out_reason, "disk group %s: has no id", dg->name);
	}
	if (dg->shared ? !text_is_set(dg->cluster) : !text_is_set(dg->host)) {
		return bad(out_reason, "disk group %s: has no owner", dg->name);
	}
	for (size_t i = 0; i < config->n_outcome; i++) {
		if (config->outcome[i]->txid.len != ID_BYTES) {
			return bad(out_reason, "disk group %s: bad outcome record", dg->name);
		}
	}
	if (config->n_outcome > VX_OUTCOMES_MAX) {
		return bad(out_reason, "disk group %s: too many outcomes", dg->name);
	}
	if (!group_sites_are_valid(dg)) {
		return bad(out_reason, "disk group %s: bad list of sites", dg->name);
	}
	if (dg->transit != NULL && check_enums(&dg->transit->base, dg->name, out_reason) != 0) {
		return -VX_E_INVAL;
	}
	return check_enums(&dg->base, dg->name, out_reason);
}

static int check_list(const Vx__Config *config, enum record_kind kind, char *out_reason)
{
	struct record_list list = record_list(config, kind);
	uint64_t before = 0;

	for (size_t i = 0; i < *list.count; i++) {
		const struct record_head *record = (*list.item)[i];
		int error;

		if (!record_name_valid(record->name)) {
			return bad(out_reason, "%s %" PRIu64 ": has no valid name", list.word,
				   record->rid);
		}
		if (record->rid <= before || record->rid >= config->next_rid) {
			return bad(out_reason, "%s %s: record id %" PRIu64 " is out of order",
				   list.word, record->name, record->rid);
		}
		before = record->rid;
		error = check_enums(&record->base, record->name, out_reason);
		if (error != 0) {
			return error;
		}
	}
	return 0;
}

/* Puts record into a table that is at least half empty; or the one that has its name already. */
static struct record_head *name_put(struct record_head **table, size_t size,
				    struct record_head *record)
{
	size_t place = 0;

	for (const char *at = record->name; *at != '\0'; at++) {
		place = place * 31 + (unsigned char)*at;
	}
	for (place %= size; table[place] != NULL; place = (place + 1) % size) {
		if (strcmp(table[place]->name, record->name) == 0) {
			return table[place];
		}
	}
	table[place] = record;
	return NULL;
}

/* Names are unique over all kinds. */
static int check_names(const Vx__Config *config, char *out_reason)
{
	size_t size = 2 * (config->n_dm + config->n_vol + config->n_plex + config->n_sd) + 1;
	struct record_head **table = record_alloc(size, sizeof(struct record_head *));
	int error = 0;

	for (enum record_kind kind = 0; kind < RECORD_KINDS; kind++) {
		struct record_list list = record_list(config, kind);

		for (size_t i = 0; i < *list.count && error == 0; i++) {
			if (name_put(table, size, (*list.item)[i]) != NULL) {
				error = bad(out_reason, "%s: two objects have this name",
					    (*list.item)[i]->name);
			}
		}
	}
	free(table);
	return error;
}

/* The next record in order of rid over all kinds, each of which is in that order; NULL: no more. */
static const struct record_head *rid_next(const Vx__Config *config, size_t at[RECORD_KINDS])
{
	const struct record_head *next = NULL;
	enum record_kind of = RECORD_DM;

	for (enum record_kind kind = 0; kind < RECORD_KINDS; kind++) {
		struct record_list list = record_list(config, kind);

		if (at[kind] < *list.count &&
		    (next == NULL || (*list.item)[at[kind]]->rid < next->rid)) {
			next = (*list.item)[at[kind]];
			of = kind;
		}
	}
	at[of]++;
	return next;
}

/* So are rids. */
static int check_rids(const Vx__Config *config, char *out_reason)
{
	size_t at[RECORD_KINDS] = { 0 };
	const struct record_head *before = rid_next(config, at), *next;

	while (before != NULL && (next = rid_next(config, at)) != NULL) {
		if (next->rid == before->rid) {
			return bad(out_reason, "%s and %s: have one record id", before->name,
				   next->name);
		}
		before = next;
	}
	return 0;
}

static int check_disks(const Vx__Config *config, char *out_reason)
{
	size_t copies = 0;

	if (config->n_dm > VX_DISKS_MAX) {
		return bad(out_reason, "more than %d disks", VX_DISKS_MAX);
	}
	for (size_t i = 0; i < config->n_dm; i++) {
		const Vx__Dm *dm = config->dm[i];

		if (!text_is_set(dm->diskid)) {
			return bad(out_reason, "disk %s: has no disk id", dm->name);
		}
		for (size_t j = 0; j < i; j++) {
			if (strcmp(dm->diskid, config->dm[j]->diskid) == 0) {
				return bad(out_reason, "disks %s and %s are one disk",
					   config->dm[j]->name, dm->name);
			}
		}
		if (dm->pub_offset > VX_SECTORS_MAX ||
		    dm->pub_len > VX_SECTORS_MAX - dm->pub_offset) {
			return bad(out_reason, "disk %s: impossible size", dm->name);
		}
		if (dm->removed && dm->nconfig) {
			return bad(out_reason, "disk %s: is removed and holds a configuration copy", dm->name);
		}
		if (!disk_tags_are_valid(dm) || (dm->spare && (dm->nohotuse || dm->reserve))) {
			return bad(out_reason, "disk %s: invalid tags or flags", dm->name);
		}
		copies += dm->nconfig ? 1 : 0;
	}
	if (copies == 0 || copies > VX_COPIES_MAX) {
		return bad(out_reason, "%zu configuration copies: 1 to %d are possible", copies,
			   VX_COPIES_MAX);
	}
	return 0;
}

struct plex_count {
	size_t data, good, log;
};

/* V130. A link whose source or store is gone is invalid, so no rule here relates two volumes. */
static int check_link(const Vx__Config *config, const Vx__Vol *vol, struct plex_count count, char *out_reason)
{
	const Vx__Link *link = vol->link;

	if (vol->linked >= config->next_rid || (vol->linked != 0 && (vol->store != NULL || vol->len > COW_VOLUME_MAX_SECTORS)) ||
	    (vol->store != NULL && (vol->store->id == 0 || vol->upper_rid != 0))) {
		return bad(out_reason, "volume %s: impossible part in an instant snapshot", vol->name);
	}
	if (link == NULL) {
		return 0;
	}
	if (link->id == 0 || link->id > vol->linked || link->len == 0 || link->len > vol->len || link->source_rid == vol->rid ||
	    vol->upper_rid != 0 || (volume_is_cached(vol) && (count.data + count.log != 0 || link->len != vol->len))) {
		return bad(out_reason, "volume %s: impossible link", vol->name);
	}
	return check_enums(&link->base, vol->name, out_reason);
}

/* V156: only such a volume may lack a data plex. */
static bool volume_awaits_plex(const Vx__Vol *vol)
{
	return vol->state == VX__VOL_STATE__VOL_EMPTY && vol->kstate == VX__KSTATE__KS_DISABLED && volume_is_flat(vol) &&
	       vol->store == NULL && vol->linked == 0 && vol->len <= PLEXLESS_SECTORS_MAX;
}

static int check_volume(const Vx__Config *config, const Vx__Vol *vol, struct plex_count count,
			char *out_reason)
{
	const Vx__Vol *upper = vol->upper_rid != 0 ? config_vol_rid(config, vol->upper_rid) : NULL;
	const Vx__Plex *prefer = NULL;

	if (vol->upper_rid != 0 && (upper == NULL || !upper->layered)) {
		return bad(out_reason, "volume %s: is a column of no layered volume", vol->name);
	}
	if (vol->layered && (vol->upper_rid != 0 || count.data + count.log != 1)) {
		return bad(out_reason, "volume %s: impossible layers", vol->name);
	}
	if ((vol->len == 0 && (count.data + count.log != 0 || !volume_awaits_plex(vol))) || vol->len > VX_SECTORS_MAX) {
		return bad(out_reason, "volume %s: impossible size", vol->name);
	}
	if ((count.data == 0 && !volume_is_cached(vol) && !volume_awaits_plex(vol)) ||
	    count.data + count.log > VX_PLEXES_MAX) {
		return bad(out_reason, "volume %s: %zu plexes: 1 to %d are possible", vol->name,
			   count.data + count.log, VX_PLEXES_MAX);
	}
	if (vol->kstate == VX__KSTATE__KS_ENABLED && count.good == 0 && !volume_is_cached(vol)) {
		return bad(out_reason, "volume %s: is started and has no active plex", vol->name);
	}
	/* D53: an origin that comes from another group gets a new record id. */
	const Vx__Vol *origin = vol->snapshot_of > vol->rid ? config_vol_rid(config, vol->snapshot_of) : NULL;

	if (vol->snapshot_of == vol->rid ||
	    (vol->snapshot_of > vol->rid && !vol->is_instant && (origin == NULL || origin->log_identity == NULL))) {
		return bad(out_reason, "volume %s: is a snapshot of a volume that is not older", vol->name);
	}
	if (text_is_set(vol->mirror_across) && !record_name_valid(vol->mirror_across)) {
		return bad(out_reason, "volume %s: its mirror rule names no valid tag", vol->name);
	}
	if (!volume_tags_are_valid(vol)) {
		return bad(out_reason, "volume %s: invalid tags", vol->name);
	}
	if (!relayout_is_valid(vol)) {
		return bad(out_reason, "volume %s: impossible relayout", vol->name);
	}
	if (vol->since >= config->next_rid || vol->generation >= config->next_rid || vol->maps > vol->generation) {
		return bad(out_reason, "volume %s: number of its changes is out of order", vol->name);
	}
	if ((vol->region_len != 0) != (count.log != 0)) {
		return bad(out_reason, "volume %s: region size and log plexes do not agree",
			   vol->name);
	}
	if (text_is_set(vol->prefer_plex)) {
		prefer = config_plex(config, vol->prefer_plex);
		if (prefer == NULL || prefer->vol_rid != vol->rid || prefer->is_log) {
			return bad(out_reason, "volume %s: preferred plex %s is not its plex",
				   vol->name, vol->prefer_plex);
		}
	}
	if ((vol->read_policy == VX__READ_POLICY__READ_PREFER) != (prefer != NULL)) {
		return bad(out_reason, "volume %s: read policy and preferred plex do not agree",
			   vol->name);
	}
	return check_link(config, vol, count, out_reason);
}

static int compare_minor(const void *a, const void *b)
{
	const Vx__Vol *left = *(const Vx__Vol *const *)a, *right = *(const Vx__Vol *const *)b;

	return (left->minor > right->minor) - (left->minor < right->minor);
}

static int check_minors(const Vx__Config *config, char *out_reason)
{
	Vx__Vol **vol = record_alloc(config->n_vol, sizeof(Vx__Vol *));
	int error = 0;

	for (size_t i = 0; i < config->n_vol; i++) {
		vol[i] = config->vol[i];
	}
	qsort(vol, config->n_vol, sizeof(Vx__Vol *), compare_minor);
	for (size_t i = 1; i < config->n_vol && error == 0; i++) {
		if (vol[i - 1]->minor == vol[i]->minor) {
			error = bad(out_reason, "volumes %s and %s have one minor number",
				    vol[i - 1]->name, vol[i]->name);
		}
	}
	free(vol);
	return error;
}

static int check_volumes(const Vx__Config *config, char *out_reason)
{
	struct record_list volumes = record_list(config, RECORD_VOL);
	struct plex_count *count = record_alloc(config->n_vol, sizeof(*count));
	int error = 0;

	if (config->n_vol > VX_VOLUMES_MAX) {
		free(count);
		return bad(out_reason, "more than %d volumes", VX_VOLUMES_MAX);
	}
	for (size_t i = 0; i < config->n_plex; i++) {
		const Vx__Plex *plex = config->plex[i];
		size_t index = record_list_find(volumes, plex->vol_rid);

		if (plex->vol_rid == 0) {
			continue;
		}
		if (index == config->n_vol) {
			free(count);
			return bad(out_reason, "plex %s: its volume does not exist", plex->name);
		}
		count[index].data += plex->is_log ? 0 : 1;
		count[index].log += plex->is_log ? 1 : 0;
		count[index].good += plex_serves_reads(plex) ? 1 : 0;
	}
	for (size_t i = 0; i < config->n_vol && error == 0; i++) {
		error = check_volume(config, config->vol[i], count[i], out_reason);
	}
	free(count);
	return error == 0 ? check_minors(config, out_reason) : error;
}

static int compare_in_plex(const void *a, const void *b)
{
	const Vx__Sd *left = *(const Vx__Sd *const *)a, *right = *(const Vx__Sd *const *)b;

	if (left->plex_rid != right->plex_rid) {
		return left->plex_rid < right->plex_rid ? -1 : 1;
	}
	if (left->column != right->column) {
		return left->column < right->column ? -1 : 1;
	}
	return (left->plex_offset > right->plex_offset) - (left->plex_offset < right->plex_offset);
}

int subdisk_compare_on_disk(const void *a, const void *b)
{
	const Vx__Sd *left = *(const Vx__Sd *const *)a, *right = *(const Vx__Sd *const *)b;

	if (left->dm_rid != right->dm_rid) {
		return left->dm_rid < right->dm_rid ? -1 : 1;
	}
	return (left->disk_offset > right->disk_offset) - (left->disk_offset < right->disk_offset);
}

/* The subdisks sd (of this plex, in order) cover each column from 0 to its end, once. */
static int check_cover(const Vx__Plex *plex, Vx__Sd *const *sd, size_t count, char *out_reason)
{
	uint32_t columns = plex->layout == VX__LAYOUT__LAYOUT_STRIPE ? plex->columns : 1;
	uint64_t column_len = plex->len / columns, reached = 0;
	uint32_t column = 0;

	for (size_t i = 0; i < count; i++) {
		if (sd[i]->column != column && reached == column_len) {
			column++;
			reached = 0;
		}
		if (sd[i]->column != column || sd[i]->plex_offset != reached) {
			return bad(out_reason,
				   "plex %s: subdisk %s leaves a hole or covers another",
				   plex->name, sd[i]->name);
		}
		reached += sd[i]->len;
	}
	if (column + 1 != columns || reached != column_len) {
		return bad(out_reason, "plex %s: its subdisks do not cover it", plex->name);
	}
	return 0;
}

/* V53: one subvolume for each column, as long as that, and nothing else. */
static int check_columns(const Vx__Config *config, const Vx__Vol *vol, const Vx__Plex *plex,
			 size_t subdisks, char *out_reason)
{
	bool fits = subdisks == 0 && plex->columns > 0 && plex->columns <= VX_SUBDISKS_MAX;
	bool taken[VX_SUBDISKS_MAX] = { false };
	uint32_t count = 0;

	for (size_t i = 0; fits && i < config->n_vol; i++) {
		const Vx__Vol *lower = config->vol[i];

		if (lower->upper_rid == vol->rid) {
			fits = lower->column < plex->columns && !taken[lower->column] &&
			       lower->len == plex->len / plex->columns;
			taken[fits ? lower->column : 0] = true;
			count++;
		}
	}
	return fits && count == plex->columns ?
		       0 :
		       bad(out_reason, "plex %s: its subvolumes do not cover it", plex->name);
}

static int check_shape(const Vx__Config *config, const Vx__Plex *plex, char *out_reason)
{
	const Vx__Vol *vol = config_vol_rid(config, plex->vol_rid);
	bool stripe = plex->layout == VX__LAYOUT__LAYOUT_STRIPE;

	if ((plex->len == 0 && vol != NULL) || plex->len > VX_SECTORS_MAX) {
		return bad(out_reason, "plex %s: impossible size", plex->name);
	}
	if (stripe ? plex->columns < 2 || plex->stripe_width == 0 || plex->is_log ||
			     plex->len % plex->columns != 0 ||
			     plex->len / plex->columns % plex->stripe_width != 0 :
		     plex->columns > 1) {
		return bad(out_reason, "plex %s: impossible layout", plex->name);
	}
	if (!plex->is_log && vol != NULL && plex->len < vol->len) {
		return bad(out_reason, "plex %s: is shorter than volume %s", plex->name, vol->name);
	}
	if (plex_is_attaching(plex) &&
	    (plex->attach == 0 || vol == NULL || vol->kstate != VX__KSTATE__KS_ENABLED)) {
		return bad(out_reason, "plex %s: is being attached to nothing", plex->name);
	}
	if (plex->attach >= config->next_rid) {
		return bad(out_reason, "plex %s: number of its attach is out of order", plex->name);
	}
	if (plex->is_log ? plex->state == VX__PLEX_STATE__PLEX_ACTIVE ||
				   plex->state == VX__PLEX_STATE__PLEX_CLEAN ||
				   plex->state == VX__PLEX_STATE__PLEX_TEMPRMSD :
			   plex->state == VX__PLEX_STATE__PLEX_LOG) {
		return bad(out_reason, "plex %s: state does not fit what it holds", plex->name);
	}
	return 0;
}

static int check_plexes(const Vx__Config *config, Vx__Sd **sd, char *out_reason)
{
	size_t first = 0;

	qsort(sd, config->n_sd, sizeof(Vx__Sd *), compare_in_plex);
	while (first < config->n_sd && sd[first]->plex_rid == 0) { /* V83: dissociated */
		first++;
	}
	for (size_t i = 0; i < config->n_plex; i++) {
		const Vx__Plex *plex = config->plex[i];
		const Vx__Vol *vol = config_vol_rid(config, plex->vol_rid);
		struct sector_ranges unreadable;
		size_t end = first;
		int error = check_shape(config, plex, out_reason);

		while (end < config->n_sd && sd[end]->plex_rid == plex->rid) {
			end++;
		}
		if (error == 0 && !sector_ranges_parse(plex->unreadable, &unreadable)) {
			error = bad(out_reason, "plex %s: invalid list of unreadable sectors", plex->name);
		}
		if (error == 0 && end - first > (plex->is_log ? 1 : VX_SUBDISKS_MAX)) {
			error = bad(out_reason, "plex %s: too many subdisks", plex->name);
		}
		if (error == 0 && vol != NULL && vol->layered) {
			error = check_columns(config, vol, plex, end - first, out_reason);
		} else if (error == 0 && plex->moves_for != 0 && !plex->is_log) {
			error = move_is_valid(plex, sd + first, end - first) ? 0 :
				bad(out_reason, "plex %s: is not valid as the target of a move", plex->name);
		} else if (error == 0 && plex->len != 0) { /* V83: else it is still being built */
			error = check_cover(plex, sd + first, end - first, out_reason);
		}
		if (error != 0) {
			return error;
		}
		first = end;
	}
	if (first != config->n_sd) {
		return bad(out_reason, "subdisk %s: its plex does not exist", sd[first]->name);
	}
	return 0;
}

static int check_subdisks(const Vx__Config *config, Vx__Sd **sd, char *out_reason)
{
	for (size_t i = 0; i < config->n_sd; i++) {
		const Vx__Dm *dm = config_dm_rid(config, sd[i]->dm_rid);

		if (dm == NULL) {
			return bad(out_reason, "subdisk %s: its disk does not exist", sd[i]->name);
		}
		if (text_is_set(sd[i]->orig_disk) && !record_name_valid(sd[i]->orig_disk)) {
			return bad(out_reason, "subdisk %s: its original disk has no valid name", sd[i]->name);
		}
		if (sd[i]->len == 0 || sd[i]->len > dm->pub_len ||
		    sd[i]->disk_offset > dm->pub_len - sd[i]->len) {
			return bad(out_reason, "subdisk %s: is not inside disk %s", sd[i]->name,
				   dm->name);
		}
	}
	qsort(sd, config->n_sd, sizeof(Vx__Sd *), subdisk_compare_on_disk);
	for (size_t i = 1; i < config->n_sd; i++) {
		if (sd[i]->dm_rid == sd[i - 1]->dm_rid &&
		    sd[i]->disk_offset < sd[i - 1]->disk_offset + sd[i - 1]->len) {
			return bad(out_reason, "subdisks %s and %s overlap", sd[i - 1]->name,
				   sd[i]->name);
		}
	}
	return 0;
}

int config_check(const Vx__Config *config, char *out_reason)
{
	Vx__Sd **sd;
	int error = check_group(config, out_reason);

	for (enum record_kind kind = 0; kind < RECORD_KINDS && error == 0; kind++) {
		error = check_list(config, kind, out_reason);
	}
	error = error == 0 ? check_names(config, out_reason) : error;
	error = error == 0 ? check_rids(config, out_reason) : error;
	error = error == 0 ? check_disks(config, out_reason) : error;
	error = error == 0 ? check_volumes(config, out_reason) : error;
	if (error != 0) {
		return error;
	}
	sd = record_alloc(config->n_sd, sizeof(Vx__Sd *));
	if (config->n_sd > 0) {
		memcpy(sd, config->sd, config->n_sd * sizeof(Vx__Sd *));
	}
	error = check_subdisks(config, sd, out_reason);
	error = error == 0 ? check_plexes(config, sd, out_reason) : error;
	free(sd);
	return error;
}
