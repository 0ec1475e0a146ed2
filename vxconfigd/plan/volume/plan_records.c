// SPDX-License-Identifier: GPL-2.0-or-later
/* Planning for vxmake: adds the records of a description, and writes nothing on their disks. */
#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/errors.h"
#include "base/format/cow_size.h"
#include "base/format/drl_size.h"
#include "base/id.h"
#include "vxconfigd/describe/attribute.h"
#include "vxconfigd/describe/description.h"
#include "vxconfigd/describe/description_index.h"
#include "vxconfigd/metadata/recreate.h"
#include "vxconfigd/metadata/volume/sharing.h"
#include "vxconfigd/plan/volume/plan_build.h"
#include "vxconfigd/plan/volume/plan_volume.h"

#define STRIPE_WIDTH_SECTORS 128 /* the default of vxassist */

struct build {
	struct plan_work *work;
	Vx__Config *config;
	struct description_index index;
	Vx__Described **item; /* in the order of their owners' lists */
	size_t count;
};

__attribute__((format(printf, 3, 4))) static int
build_fail(struct build *build, const Vx__Described *item, const char *format, ...)
{
	char text[VX_REASON_MAX];
	int used = item->line != 0 ? snprintf(text, sizeof(text), "line %u: ", item->line) : 0;
	va_list args;

	used += snprintf(text + used, sizeof(text) - (size_t)used,
			 "%s %.64s: ", attribute_type_word(item->record->dg->base.descriptor),
			 described_name(item));
	va_start(args, format);
	vsnprintf(text + used, sizeof(text) - (size_t)used, format, args);
	va_end(args);
	return plan_say(build->work, DESCRIPTION_INVALID, text);
}

/* Adds a copy of the item's record under a new record id. */
static void *build_add(struct build *build, const Vx__Described *item)
{
	enum record_kind kind = RECORD_DM;
	struct record_head *record = proto_clone(put_record(item->record, &kind));

	record->rid = build->config->next_rid++;
	record_list_add(record_list(build->config, kind), record);
	return record;
}

/* ---- volumes ---- */

static bool volume_has_twin(const Vx__Config *config, const Vx__Vol *vol, bool by_guid)
{
	for_each_volume (other, config) {
		if (other != vol &&
		    (by_guid ? strcmp(other->guid, vol->guid) == 0 : other->minor == vol->minor)) {
			return true;
		}
	}
	return false;
}

/* The volume keeps its GUID and its minor number, unless another volume has them now. */
static void volume_identify(struct build *build, const Vx__Described *item, Vx__Vol *vol)
{
	uint32_t base = build->config->dg->minor_base;

	if (vol->guid[0] == '\0' || volume_has_twin(build->config, vol, true)) {
		char guid[ID_GUID_SIZE];

		id_guid(build->work->env->random, build->config->n_vol, guid);
		proto_string_set(&vol->guid, guid);
	}
	if (!item->has_minor || vol->minor < base || vol->minor - base > VX_VOLUMES_MAX ||
	    volume_has_twin(build->config, vol, false)) {
		vol->minor = UINT32_MAX;
		vol->minor = volume_minor(build->config);
	}
}

/* The attributes that vxedit set takes are checked as they are there. */
static int volume_check_permissions(struct build *build, const Vx__Vol *vol)
{
	char mode[16];
	struct value given[] = { { .key = "user", .text = vol->user },
				 { .key = "group", .text = vol->group },
				 { .key = "mode", .text = mode },
				 { .key = "comment", .text = vol->comment } };
	int error = 0;

	snprintf(mode, sizeof(mode), "%.0o", vol->mode);
	for (size_t i = 0; i < VX_COUNT_OF(given) && error == 0; i++) {
		if (given[i].text[0] != '\0') {
			error = value_decode(&given[i], build->work->request->tool,
					     build->work->reply);
		}
	}
	return error;
}

static const char *volume_fault(const Vx__Vol *vol)
{
	uint32_t bytes = vol->sector_bytes;

	if (strcmp(vol->usetype, "fsgen") != 0 && strcmp(vol->usetype, "gen") != 0) {
		return "use_type is neither fsgen nor gen";
	}
	if (bytes != 0 && (bytes < VX_SECTOR || bytes > VX_BLOCK || (bytes & (bytes - 1)) != 0)) {
		return "sector_bytes is not 512, 1024, 2048 or 4096";
	}
	if (vol->len % BUILD_ALIGN_SECTORS != 0) {
		return "len is not a multiple of 8 sectors";
	}
	if (strlen(vol->guid) >= ID_GUID_SIZE ||
	    vol->guid[strspn(vol->guid, "{}-0123456789abcdefABCDEF")] != '\0') {
		return "guid is not a GUID";
	}
	if (vol->mirror_across[0] != '\0' && !record_name_valid(vol->mirror_across)) {
		return "mirror_across is not the name of a tag";
	}
	return NULL;
}

static int volume_add(struct build *build, const Vx__Described *item)
{
	Vx__Vol *vol;

	if (build->config->n_vol >= VX_VOLUMES_MAX) {
		return plan_say(build->work, LIMIT, plan_group_name(build->work), VX_VOLUMES_MAX,
				"volumes");
	}
	vol = build_add(build, item);
	if (vol->usetype[0] == '\0') {
		proto_string_set(&vol->usetype, "fsgen");
	}
	/* A snapshot comes back as an ordinary volume. */
	if (volume_is_cached(vol)) {
		return build_fail(build, item, "a space-optimized snapshot cannot be made again");
	}
	vol->is_instant = false;
	vol->snapshot_of = 0;
	vol->snapshot_time_s = 0;
	vol->restored = 0;
	vol->upper_rid = 0;
	if (volume_fault(vol) != NULL) {
		return build_fail(build, item, "%s", volume_fault(vol));
	}
	volume_identify(build, item, vol);
	return volume_check_permissions(build, vol);
}

static int volume_link(struct build *build, const Vx__Described *item)
{
	if (item->owner[0] == '\0') {
		return 0;
	}
	if (description_owner(&build->index, item) == NULL) {
		return build_fail(build, item, "its layered volume %s is not described",
				  item->owner);
	}
	config_vol(build->config, described_name(item))->upper_rid =
		config_vol(build->config, item->owner)->rid;
	return 0;
}

static int volume_check_plex(struct build *build, const Vx__Described *item, const Vx__Vol *vol,
			     const Vx__Plex *plex)
{
	uint64_t needed = plex->is_log ? drl_log_len(vol->len, vol->region_len) : vol->len;

	if (plex->len == 0) {
		return build_fail(
			build, item,
			"plex %s is incomplete: it has no subdisk, a hole, or columns that "
			"are not the same whole number of stripe units",
			plex->name);
	}
	if (plex->is_log && needed == 0) {
		return build_fail(build, item, "region_len does not fit its length");
	}
	if (plex->len < needed) {
		return build_fail(build, item,
				  "plex %s has %" PRIu64 " sectors, and needs %" PRIu64, plex->name,
				  plex->len, needed);
	}
	return 0;
}

/* Without a length, the volume is as long as its shortest plex. */
static int volume_finish(struct build *build, const Vx__Described *item)
{
	const Vx__Config *config = build->config;
	Vx__Vol *vol = config_vol(config, described_name(item));
	uint64_t shortest = UINT64_MAX;
	bool has_log = false;
	int error = 0;

	for_each_plex_of (plex, config, vol) {
		has_log |= plex->is_log != 0;
		shortest = !plex->is_log && plex->len < shortest ? plex->len : shortest;
	}
	if (shortest != UINT64_MAX) {
		vol->len = vol->len ?: shortest;
	} else if (vol->len > PLEXLESS_SECTORS_MAX) {
		return build_fail(build, item, "len is too large");
	} else if (!volume_is_flat(vol) || vol->store != NULL ||
		   (has_log && vol->len == 0)) { /* V156 */
		return build_fail(build, item, "has no data plex (plex=)");
	}
	sharing_begin(config->dg, vol);
	vol->region_len = has_log ? vol->region_len ?: drl_region_len(vol->len) : 0;
	for_each_plex_of (plex, config, vol) {
		error = error ?: volume_check_plex(build, item, vol, plex);
	}
	return error;
}

/* ---- plexes ---- */

static uint32_t plex_count_subdisks(const struct build *build, const char *name)
{
	uint32_t count = 0;

	for (size_t i = 0; i < build->count; i++) {
		count += strcmp(build->item[i]->owner, name) == 0;
	}
	return count;
}

static int plex_add(struct build *build, const Vx__Described *item)
{
	Vx__Plex *plex = build_add(build, item);

	plex->vol_rid = 0;
	plex->attach = 0;
	plex->moves_for = 0;
	if (plex->layout != VX__LAYOUT__LAYOUT_STRIPE) {
		return plex->columns > 1 ? build_fail(build, item, "ncolumn needs layout=STRIPE")
					 : 0;
	}
	plex->columns = plex->columns ?: plex_count_subdisks(build, plex->name);
	plex->stripe_width = plex->stripe_width ?: STRIPE_WIDTH_SECTORS;
	if (plex->columns < 2 || plex->columns > VX_SUBDISKS_MAX || plex->is_log) {
		return build_fail(build, item, "a stripe holds data in 2 to %d columns (ncolumn=)",
				  VX_SUBDISKS_MAX);
	}
	return plex->stripe_width % BUILD_ALIGN_SECTORS != 0
		       ? build_fail(build, item, "st_width is not a multiple of 8 sectors")
		       : 0;
}

/* A plex whose volume is not described stays dissociated. */
static int plex_link(struct build *build, const Vx__Described *item)
{
	Vx__Plex *plex = config_plex(build->config, described_name(item));

	if (plex == NULL) {
		return build_fail(build, item, "is neither described nor in the disk group");
	}
	if (plex->vol_rid != 0) {
		return build_fail(build, item, "belongs to volume %s",
				  plex_volume(build->config, plex)->name);
	}
	if (description_owner(&build->index, item) != NULL) {
		plex->vol_rid = config_vol(build->config, item->owner)->rid;
	}
	if (item->existing) { /* the first plex of the list is the source of the others */
		plex_change(plex, item->position == 1 || plex->is_log ? PLEX_MARK_EMPTY
								      : PLEX_MARK_STALE);
	}
	return 0;
}

static int plex_finish(struct build *build, const Vx__Described *item)
{
	Vx__Plex *plex = config_plex(build->config, described_name(item));
	const Vx__Vol *vol = plex_volume(build->config, plex);
	uint64_t len = build_plex_len(build->config, plex);

	if (item->existing || (vol != NULL && vol->layered)) {
		return 0;
	}
	if (plex->len != 0 && plex->len != len) {
		return build_fail(build, item, "its subdisks do not cover len=%" PRIu64 " exactly",
				  plex->len);
	}
	plex->len = len;
	return 0;
}

/* ---- subdisks ---- */

static int subdisk_check_space(struct build *build, const Vx__Sd *sd, const Vx__Dm *dm)
{
	for_each_subdisk_on (other, build->config, dm) {
		if (other != sd && other->disk_offset < sd->disk_offset + sd->len &&
		    sd->disk_offset < other->disk_offset + other->len) {
			const Vx__Plex *plex = subdisk_plex(build->config, other);

			return plan_say(build->work, SPACE_TAKEN, sd->name, dm->name, other->name,
					plex != NULL ? plex->name : "dissociated");
		}
	}
	return 0;
}

/* V246: a newer subdisk on its disk has got the name that the subdisk of a removed volume had. */
static bool subdisk_needs_name(struct build *build, const Vx__Described *item)
{
	const Vx__Sd *other = item->record->kind_case == VX__RECORD__KIND_SD
				      ? config_sd(build->config, described_name(item))
				      : NULL;
	const Vx__Described *plex = other != NULL ? description_owner(&build->index, item) : NULL;
	const Vx__Described *volume =
		plex != NULL && !plex->existing ? description_owner(&build->index, plex) : NULL;

	return volume != NULL && volume->record->vol->guid[0] != '\0' &&
	       config_dm_rid(build->config, other->dm_rid) == config_dm(build->config, item->disk);
}

static Vx__Sd *subdisk_of_item(const struct build *build, const Vx__Described *item)
{
	const Vx__Dm *dm = item->existing ? NULL : config_dm(build->config, item->disk);

	for (size_t i = 0; dm != NULL && i < build->config->n_sd; i++) {
		Vx__Sd *sd = build->config->sd[i];

		if (sd->dm_rid == dm->rid && sd->disk_offset == item->record->sd->disk_offset) {
			return sd;
		}
	}
	return config_sd(build->config, described_name(item));
}

static int subdisk_add(struct build *build, const Vx__Described *item)
{
	const Vx__Dm *dm = config_dm(build->config, item->disk);
	const bool needs_name = subdisk_needs_name(build, item);
	Vx__Sd *sd = build_add(build, item);

	if (needs_name) {
		char name[VX_NAME_MAX + 1];

		plan_next_name(build->config, item->disk, name);
		proto_string_set(&sd->name, name);
	}
	if (dm == NULL || dm->removed) {
		return build_fail(build, item, "disk %.64s is not in the disk group", item->disk);
	}
	if (sd->len > dm->pub_len || sd->disk_offset > dm->pub_len - sd->len) {
		return build_fail(build, item, "ends beyond the %" PRIu64 " sectors of disk %s",
				  dm->pub_len, dm->name);
	}
	if (sd->len % BUILD_ALIGN_SECTORS != 0 || sd->disk_offset % BUILD_ALIGN_SECTORS != 0) {
		return build_fail(build, item, "offset and length must be multiples of 8 sectors");
	}
	if (sd->orig_disk[0] != '\0' && !record_name_valid(sd->orig_disk)) {
		return build_fail(build, item, "orig_disk is not the name of a disk");
	}
	sd->dm_rid = dm->rid;
	sd->plex_rid = 0;
	sd->column = 0;
	sd->plex_offset = 0;
	return subdisk_check_space(build, sd, dm);
}

static int subdisk_link(struct build *build, const Vx__Described *item)
{
	const Vx__Described *owner = description_owner(&build->index, item);
	const struct build_place place = { item->has_column, item->has_offset,
					   item->record->sd->column,
					   item->record->sd->plex_offset };
	Vx__Sd *sd = subdisk_of_item(build, item);
	const char *mismatch = NULL;

	if (sd == NULL) {
		return build_fail(build, item, "is neither described nor in the disk group");
	}
	if (sd->plex_rid != 0) {
		return build_fail(build, item, "belongs to plex %s",
				  subdisk_plex(build->config, sd)->name);
	}
	if (owner != NULL && owner->existing) {
		mismatch = "its plex is not described";
	} else if (owner != NULL) {
		mismatch = build_place_subdisk(build->config,
					       config_plex(build->config, item->owner), sd, place);
	}
	return mismatch != NULL ? build_fail(build, item, "%s", mismatch) : 0;
}

/* ---- the whole description ---- */

static const struct build_step {
	Vx__Record__KindCase kind;
	bool adds;
	int (*run)(struct build *build, const Vx__Described *item);
} build_steps[] = {
	{ VX__RECORD__KIND_VOL, true, volume_add },
	{ VX__RECORD__KIND_PLEX, true, plex_add },
	{ VX__RECORD__KIND_SD, true, subdisk_add },
	{ VX__RECORD__KIND_VOL, false, volume_link },
	{ VX__RECORD__KIND_PLEX, false, plex_link },
	{ VX__RECORD__KIND_SD, false, subdisk_link },
	{ VX__RECORD__KIND_PLEX, false, plex_finish },
	{ VX__RECORD__KIND_VOL, false, volume_finish },
};

static int build_run(struct build *build, const struct build_step *step)
{
	int error = 0;

	for (size_t i = 0; i < build->count && error == 0; i++) {
		const Vx__Described *item = build->item[i];

		if (item->record->kind_case != step->kind || (step->adds && item->existing)) {
			continue;
		}
		if (step->adds && !subdisk_needs_name(build, item)) {
			error = plan_new_name(build->work, described_name(item));
		}
		error = error ?: step->run(build, item);
	}
	return error;
}

/* Sorts by the position in the owner's list. Records that no list names come last. */
static int item_compare(const void *left, const void *right)
{
	const Vx__Described *a = *(Vx__Described *const *)left;
	const Vx__Described *b = *(Vx__Described *const *)right;
	uint32_t first = a->position - 1;
	uint32_t second = b->position - 1;

	if (first != second) {
		return first < second ? -1 : 1;
	}
	return a->line != b->line ? (a->line < b->line ? -1 : 1)
				  : strcmp(described_name(a), described_name(b));
}

static void build_begin(struct build *build, const Vx__Description *description)
{
	description_index_create(description, &build->index);
	build->count = build->index.count;
	build->item = record_alloc(build->count, sizeof(Vx__Described *));
	memcpy(build->item, build->index.item, build->count * sizeof(Vx__Described *));
	qsort(build->item, build->count, sizeof(Vx__Described *), item_compare);
}

int plan_build_records(struct plan_work *work)
{
	struct build build = { .work = work, .config = work->after };
	uint64_t first_rid = work->after->next_rid;
	char reason[VX_REASON_MAX];
	int error = 0;

	if (!description_is_well_formed(work->request->description)) {
		return plan_say(work, DESCRIPTION_INVALID, "No record is described");
	}
	build_begin(&build, work->request->description);
	for (size_t i = 0; i < VX_COUNT_OF(build_steps) && error == 0; i++) {
		error = build_run(&build, &build_steps[i]);
	}
	free(build.item);
	description_index_free(&build.index);
	if (error != 0) {
		return error;
	}
	recreate_records(work->after, first_rid);
	recreate_links(work->after, first_rid);
	return config_check(work->after, reason) != 0 ? plan_say(work, DESCRIPTION_INVALID, reason)
						      : 0;
}
