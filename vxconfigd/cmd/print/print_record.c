// SPDX-License-Identifier: GPL-2.0-or-later
/* Records of a group one a line, as vxprint shows them. */
#include "vxconfigd/cmd/print/print_record.h"

#include <inttypes.h>
#include <string.h>

#include "base/format/cow_size.h"
#include "base/format/drl_size.h"
#include "base/limits.h"
#include "base/format/map_size.h"
#include "vxconfigd/cmd/print/no_device.h"
#include "vxconfigd/cmd/print/print_link.h"
#include "vxconfigd/cmd/print/print_policy.h"
#include "vxconfigd/cmd/print/print_table.h"
#include "vxconfigd/cmd/print/unit.h"
#include "vxconfigd/cmd/cli/words.h"

#define PRINT_DISK_TYPE "auto" /* the format of the private region is found, not told */

static const char *const print_record_headers[LISTING_CLASS_COUNT] = {
	[LISTING_DG] = "DG NAME NCONFIG NLOG MINORS GROUP-ID",
	[LISTING_DM] = "DM NAME DEVICE TYPE PRIVLEN PUBLEN STATE",
	[LISTING_VOL] = "V NAME RVG/VSET/CO KSTATE STATE LENGTH READPOL PREFPLEX UTYPE",
	[LISTING_PLEX] = "PL NAME VOLUME KSTATE STATE LENGTH LAYOUT NCOL/WID MODE",
	[LISTING_SD] = "SD NAME PLEX DISK DISKOFFS LENGTH [COL/]OFF DEVICE MODE",
};

#define PRINT_CACHE_HEADER "CO NAME CACHEVOL KSTATE STATE"
#define PRINT_SUBVOLUME_HEADER "SV NAME PLEX VOLNAME NVOLLAYR LENGTH [COL/]OFF AM/NM MODE"

static void print_record_length(struct table *table, const struct listing *list, uint64_t sectors)
{
	table_cell(table, "%s", unit_format(sectors, list->unit).text);
}

/* VxVM marks the records of the second layer as v2, p2 and s2. */
static void print_record_type(struct table *table, const struct listing_item *item)
{
	table_cell(table, item->nested ? "%.1s2" : "%s", listing_class_text(item->class));
}

/* An application's I/O to the plex: a plex that is being filled is only written. */
const char *print_record_mode(const Vx__Plex *plex)
{
	bool filled = plex->state == VX__PLEX_STATE__PLEX_TEMP ||
		      plex->state == VX__PLEX_STATE__PLEX_TEMPRMSD ||
		      plex->state == VX__PLEX_STATE__PLEX_STALE;

	return filled && plex->kstate == VX__KSTATE__KS_ENABLED ? "WO" : "RW";
}

bool print_record_keeps(const Vx__Vol *vol)
{
	return drl_changes_unit(drl_region_count(vol->len, vol->region_len)) != 0;
}

bool print_record_lacks_changes(const Vx__Config *config, const Vx__Plex *plex)
{
	const Vx__Vol *vol = listing_vol_of(config, plex);

	return vol != NULL && plex->since != 0 && (plex->since == vol->since || volume_has_maps(config, vol));
}

bool print_record_has_proof(const Vx__Config *config, const Vx__Plex *plex)
{
	bool found = false;

	for (size_t i = 0; plex->since != 0 && i < config->n_sd; i++) {
		if (config->sd[i]->plex_rid == plex->rid) {
			if (config->sd[i]->heartbeat_series == 0) {
				return false;
			}
			found = true;
		}
	}
	return found;
}

const char *print_record_layout(const Vx__Plex *plex)
{
	return word_enum(&vx__layout__descriptor, (int)plex->layout);
}

const char *print_record_columns(const struct listing *list, const Vx__Plex *plex, char *out, size_t size)
{
	if (plex->layout == VX__LAYOUT__LAYOUT_STRIPE) {
		snprintf(out, size, "%" PRIu32 "/%s", plex->columns, unit_format(plex->stripe_width, list->unit).text);
	} else {
		snprintf(out, size, "-");
	}
	return out;
}

const char *print_record_place(const struct listing *list, const Vx__Sd *sd, char *out, size_t size)
{
	const Vx__Plex *plex = listing_plex_of(list->config, sd);
	const struct unit_text offset = unit_format(sd->plex_offset, list->unit);

	if (plex == NULL || plex->is_log) {
		return plex == NULL ? "-" : "LOG";
	}
	if (plex->layout == VX__LAYOUT__LAYOUT_STRIPE) {
		snprintf(out, size, "%" PRIu32 "/%s", sd->column, offset.text);
	} else {
		snprintf(out, size, "%s", offset.text);
	}
	return out;
}

static void print_record_dg(struct table *table, const Vx__Dg *dg)
{
	table_cell(table, "%s", dg->name);
	table_cell(table, "default");
	table_cell(table, "default");
	table_cell(table, "%" PRIu32, dg->minor_base);
	table_cell(table, "%s", dg->dgid);
}

static void print_record_dm(struct table *table, const struct listing *list, const struct listing_item *item)
{
	const Vx__Dm *dm = item->dm;

	table_cell(table, "%s", dm->name);
	table_cell(table, "%s", dm->device);
	table_cell(table, PRINT_DISK_TYPE);
	print_record_length(table, list, dm->priv_len);
	print_record_length(table, list, dm->pub_len);
	table_cell(table, "%s", no_device_state(list, item, print_policy_state(dm)));
}

/* The plex that is read first: policy SELECT prefers the only striped one. */
static const char *print_record_prefer(const struct listing *list, const Vx__Vol *vol)
{
	const struct listing_item *item;
	size_t count = listing_plexes_of(list, vol, &item), stripes = 0;
	const char *name = vol->prefer_plex;

	for (size_t i = 0; vol->read_policy == VX__READ_POLICY__READ_SELECT && i < count; i++) {
		if (item[i].plex->layout == VX__LAYOUT__LAYOUT_STRIPE &&
		    item[i].plex->state == VX__PLEX_STATE__PLEX_ACTIVE) {
			name = stripes++ == 0 ? item[i].plex->name : vol->prefer_plex;
		}
	}
	return name;
}

/* The cache that a cache volume holds, or in which a space-optimized snapshot lies. */
static const char *print_record_cache_name(const struct listing *list, const Vx__Vol *vol)
{
	return volume_is_cache(vol) ? vol->store->cache : print_link_cache(list->config, vol);
}

/* A cache is no record of its own, so it is shown with the hierarchy of its volume. */
static bool print_record_has_cache(const struct listing *list, size_t index)
{
	const struct listing_item *item = &list->item[index];

	return item->class == LISTING_VOL && volume_is_cache(item->vol) && index + 1 < list->count &&
	       item[1].depth > 0;
}

static void print_record_cache(struct table *table, const Vx__Vol *vol, bool typed)
{
	bool enabled = !vol->store->is_stopped && vol->kstate == VX__KSTATE__KS_ENABLED;

	table_cell(table, "co");
	table_cell(table, "%s", vol->store->cache);
	table_cell(table, "%s", vol->name);
	table_cell(table, enabled ? "ENABLED" : "DISABLED");
	if (typed) {
		table_words(table, enabled ? "ACTIVE" : "CLEAN");
	} else {
		table_words(table, enabled ? "- - ACTIVE - -" : "- - CLEAN - -");
	}
}

static void print_record_vol(struct table *table, const struct listing *list, const struct listing_item *item)
{
	const Vx__Vol *vol = item->vol;

	table_cell(table, "%s", vol->name);
	table_cell(table, "%s", print_record_cache_name(list, vol));
	table_cell(table, "%s", word_enum(&vx__kstate__descriptor, (int)vol->kstate));
	table_cell(table, "%s", no_device_state(list, item, word_enum(&vx__vol_state__descriptor, (int)vol->state)));
	print_record_length(table, list, vol->len);
	table_cell(table, "%s", word_enum(&vx__read_policy__descriptor, (int)vol->read_policy));
	table_cell(table, "%s", print_record_prefer(list, vol));
	table_cell(table, "%s", vol->usetype);
}

static void print_record_plex(struct table *table, const struct listing *list, const struct listing_item *item)
{
	const Vx__Plex *plex = item->plex;
	const Vx__Vol *vol = listing_vol_of(list->config, plex);
	char columns[64];

	table_cell(table, "%s", plex->name);
	table_cell(table, "%s", vol != NULL ? vol->name : "-");
	table_cell(table, "%s", word_enum(&vx__kstate__descriptor, (int)plex->kstate));
	table_cell(table, "%s", no_device_state(list, item, word_plex_state(plex)));
	if (plex->is_log) {
		table_cell(table, "LOGONLY");
	} else {
		print_record_length(table, list, plex->len);
	}
	table_cell(table, "%s", print_record_layout(plex));
	table_cell(table, "%s", print_record_columns(list, plex, columns, sizeof(columns)));
	table_cell(table, "%s", print_record_mode(plex));
}

static void print_record_sd(struct table *table, const struct listing *list, const struct listing_item *item)
{
	const Vx__Sd *sd = item->sd;
	const Vx__Plex *plex = listing_plex_of(list->config, sd);
	const Vx__Dm *dm = listing_dm_of(list->config, sd);
	char place[64];

	table_cell(table, "%s", sd->name);
	table_cell(table, "%s", plex != NULL ? plex->name : "-");
	table_cell(table, "%s", dm != NULL ? dm->name : "-");
	print_record_length(table, list, sd->disk_offset);
	print_record_length(table, list, sd->len);
	table_cell(table, "%s", print_record_place(list, sd, place, sizeof(place)));
	table_cell(table, "%s", dm != NULL ? dm->device : "-");
	table_cell(table, "%s", dm != NULL && !no_device(list, item) ? "ENA" : "NDEV");
}

/* Where other plexes have subdisks: NAME PLEX VOLNAME NVOLLAYR LENGTH [COL/]OFF AM/NM MODE, as the original. */
static void print_record_subvolume(struct table *table, const struct listing *list,
				   const Vx__Plex *stripe, const Vx__Vol *vol)
{
	const struct listing_item *item;
	size_t count = listing_plexes_of(list, vol, &item), active = 0, mirrors = 0;

	for (size_t i = 0; i < count; i++) {
		mirrors += !item[i].plex->is_log;
		active += item[i].plex->state == VX__PLEX_STATE__PLEX_ACTIVE;
	}
	table_cell(table, "sv");
	table_cell(table, "%s", vol->name);
	table_cell(table, "%s", stripe->name);
	table_cell(table, "%s", vol->name);
	table_cell(table, "1");
	print_record_length(table, list, vol->len);
	table_cell(table, "%" PRIu32 "/%s", vol->column, unit_format(0, list->unit).text);
	table_cell(table, "%zu/%zu", active, mirrors);
	table_cell(table, vol->kstate == VX__KSTATE__KS_ENABLED ? "ENA" : "DIS");
	table_end_row(table);
}

static void print_record_plain_subvolume(struct table *table, const struct listing *list,
					 const Vx__Plex *stripe, const Vx__Vol *vol)
{
	table_cell(table, "sv");
	table_cell(table, "%s", vol->name);
	table_cell(table, "%s", stripe->name);
	table_cell(table, "%s", word_enum(&vx__kstate__descriptor, (int)vol->kstate));
	print_record_length(table, list, vol->len);
	print_record_length(table, list, 0);
	table_words(table, "- - -");
}

typedef void print_subvolume(struct table *table, const struct listing *list, const Vx__Plex *stripe,
			     const Vx__Vol *vol);

/* The sv lines that follow a row: all of a layered plex, or the one of the nested subvolume that comes next. */
static void print_record_subvolumes(struct table *table, const struct listing *list, size_t index,
				    print_subvolume *print)
{
	const Vx__Config *config = list->config;
	const struct listing_item *item = &list->item[index], *stripe;

	if (index + 1 < list->count && item[1].nested && item[1].class == LISTING_VOL) {
		if (listing_plexes_of(list, listing_upper_of(config, item[1].vol), &stripe) > 0) {
			print(table, list, stripe->plex, item[1].vol);
		}
		return;
	}
	if (item->class != LISTING_PLEX || item->depth == 0 || !listing_vol_of(config, item->plex)->layered) {
		return;
	}
	for (size_t i = 0; i < config->n_vol; i++) {
		if (config->vol[i]->upper_rid == item->plex->vol_rid) {
			print(table, list, item->plex, config->vol[i]);
		}
	}
}

static bool print_record_has_layers(const struct listing *list)
{
	for (size_t i = 0; i + 1 < list->count; i++) {
		if (list->item[i].class == LISTING_VOL && list->item[i].vol->layered && list->item[i + 1].depth > 0) {
			return true;
		}
	}
	return false;
}

/* A new paragraph begins: another class, or a record with others below it. */
static bool print_record_breaks(const struct listing *list, size_t index)
{
	const struct listing_item *item = &list->item[index];

	if (index == 0 || item->depth > 0) {
		return false;
	}
	return item[-1].class != item->class || item[-1].depth > 0 ||
	       (index + 1 < list->count && item[1].depth > 0);
}

static void print_record_typed_row(struct table *table, const struct listing *list,
				   const struct listing_item *item)
{
	print_record_type(table, item);
	switch (item->class) {
	case LISTING_DG:
		print_record_dg(table, item->dg);
		break;
	case LISTING_DM:
		print_record_dm(table, list, item);
		break;
	case LISTING_VOL:
		print_record_vol(table, list, item);
		break;
	case LISTING_PLEX:
		print_record_plex(table, list, item);
		break;
	case LISTING_SD:
		print_record_sd(table, list, item);
		break;
	case LISTING_CLASS_COUNT:
		break;
	}
	table_end_row(table);
}

void print_record_typed(const struct listing *list, bool header, bool all_headers, FILE *out)
{
	static const struct table_column column[] = { { 2, false }, { 12, false }, { 12, false },
						      { 8, false }, { 8, false },  { 8, false },
						      { 9, false }, { 8, false },  { 4, false } };
	struct table *table = table_new(column, VX_COUNT_OF(column));

	for (int class = 0; header && class < LISTING_CLASS_COUNT; class ++) {
		if (all_headers || (list->classes & LISTING_BIT(class)) != 0) {
			table_words(table, print_record_headers[class]);
		}
	}
	if (header && print_record_has_layers(list)) {
		table_words(table, PRINT_SUBVOLUME_HEADER);
	}
	for (size_t i = 0; header && i < list->count; i++) {
		if (print_record_has_cache(list, i)) {
			table_words(table, PRINT_CACHE_HEADER);
			break;
		}
	}
	if (header && list->count > 0) {
		table_end_row(table);
	}
	for (size_t i = 0; i < list->count; i++) {
		if (print_record_breaks(list, i)) {
			table_end_row(table);
		}
		if (print_record_has_cache(list, i)) {
			print_record_cache(table, list->item[i].vol, true);
		}
		print_record_typed_row(table, list, &list->item[i]);
		print_record_subvolumes(table, list, i, print_record_subvolume);
	}
	table_print(table, out);
}

/* ASSOC KSTATE LENGTH PLOFFS STATE of a record. */
struct print_record_line {
	const char *assoc, *kstate, *state;
	uint64_t length, offset;
	bool has_length, has_offset;
};

static struct print_record_line print_record_line(const struct listing *list,
						  const struct listing_item *item)
{
	struct print_record_line line = { "-", "-", "-", 0, 0, false, false };
	const Vx__Plex *plex;
	const Vx__Vol *vol;

	switch (item->class) {
	case LISTING_DG:
		line.assoc = item->dg->name;
		break;
	case LISTING_DM:
		line.assoc = item->dm->device;
		line.state = print_policy_state(item->dm);
		line.length = item->dm->pub_len;
		line.has_length = true;
		break;
	case LISTING_VOL:
		line.assoc = item->vol->usetype;
		line.kstate = word_enum(&vx__kstate__descriptor, (int)item->vol->kstate);
		line.state = word_enum(&vx__vol_state__descriptor, (int)item->vol->state);
		line.length = item->vol->len;
		line.has_length = true;
		break;
	case LISTING_PLEX:
		vol = listing_vol_of(list->config, item->plex);
		line.assoc = vol != NULL ? vol->name : "-";
		line.kstate = word_enum(&vx__kstate__descriptor, (int)item->plex->kstate);
		line.state = word_plex_state(item->plex);
		line.length = item->plex->len;
		line.has_length = true;
		break;
	case LISTING_SD:
		plex = listing_plex_of(list->config, item->sd);
		line.assoc = plex != NULL ? plex->name : "-";
		line.kstate =
			plex != NULL ? word_enum(&vx__kstate__descriptor, (int)plex->kstate) : "-";
		line.length = item->sd->len;
		line.offset = item->sd->plex_offset;
		line.has_length = true;
		line.has_offset = plex != NULL;
		break;
	case LISTING_CLASS_COUNT:
		break;
	}
	return line;
}

const char *print_record_state(const struct listing *list, const struct listing_item *item)
{
	return no_device_state(list, item, print_record_line(list, item).state);
}

const char *print_record_kstate(const struct listing *list, const struct listing_item *item)
{
	return print_record_line(list, item).kstate;
}

static void print_record_number(struct table *table, const struct listing *list, bool has, uint64_t value)
{
	if (has) {
		print_record_length(table, list, value);
	} else {
		table_cell(table, "-");
	}
}

static void print_record_plain_row(struct table *table, const struct listing *list,
				   const struct listing_item *item)
{
	struct print_record_line line = print_record_line(list, item);

	print_record_type(table, item);
	table_cell(table, "%s", listing_name(item));
	table_cell(table, "%s", line.assoc);
	table_cell(table, "%s", line.kstate);
	if (item->class == LISTING_PLEX && item->plex->is_log) {
		table_cell(table, "LOGONLY");
	} else {
		print_record_number(table, list, line.has_length, line.length);
	}
	if (item->class == LISTING_SD && line.has_offset &&
	    listing_plex_of(list->config, item->sd)->is_log) {
		table_cell(table, "LOG");
	} else {
		print_record_number(table, list, line.has_offset, line.offset);
	}
	table_cell(table, "%s", no_device_state(list, item, line.state));
	table_cell(table, "-");
	table_cell(table, "-");
	table_end_row(table);
}

void print_record_plain(const struct listing *list, bool header, FILE *out)
{
	static const struct table_column column[] = { { 2, false }, { 12, false }, { 12, false },
						      { 8, false }, { 8, false },  { 8, false },
						      { 8, false }, { 7, false },  { 7, false } };
	struct table *table = table_new(column, VX_COUNT_OF(column));

	if (header) {
		table_words(table, "TY NAME ASSOC KSTATE LENGTH PLOFFS STATE TUTIL0 PUTIL0");
	}
	for (size_t i = 0; i < list->count; i++) {
		if (print_record_breaks(list, i)) {
			table_end_row(table);
		}
		if (print_record_has_cache(list, i)) {
			print_record_cache(table, list->item[i].vol, false);
		}
		print_record_plain_row(table, list, &list->item[i]);
		print_record_subvolumes(table, list, i, print_record_plain_subvolume);
	}
	table_print(table, out);
}

const char *print_record_account(const char *stored)
{
	return stored[0] != '\0' ? stored : "root";
}

uint32_t print_record_permissions(const Vx__Vol *vol)
{
	return vol->mode != 0 ? vol->mode : 0600;
}
