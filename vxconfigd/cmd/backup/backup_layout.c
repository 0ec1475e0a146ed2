// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The layout and the attributes of a volume in a backup. The data is worth more than any of them,
 * so a restore asks for one after the other, and only warns of those that the group cannot give.
 */
#include "vxconfigd/cmd/backup/backup_layout.h"

#include <assert.h>
#include <inttypes.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include <json-c/json_object.h>

#include "base/format/map_size.h"
#include "base/model/volume.h"
#include "vxconfigd/cmd/cli/complain.h"
#include "vxconfigd/cmd/cli/utilities.h"
#include "vxconfigd/cmd/print/json.h"
#include "vxconfigd/metadata/record/record.h"
#include "vxconfigd/metadata/volume/redundancy.h"
#include "vxconfigd/metadata/volume/relayout.h"
#include "vxconfigd/metadata/volume/settings.h"

#define GRAIN_DEFAULT_BYTES (256 << 10)

/* What a restore asks vxassist for. 0 and "" leave it to the group's defaults. */
struct wishes {
	int64_t sector_bytes, mirrors, logs, columns, grain_bytes;
	bool is_layered, has_no_log, has_all_sites;
	const char *across;
};

struct target {
	const struct backup_run *run;
	const struct json_object *backup, *volume;
	const char *name;
	struct wishes wishes;
};

/* ---- the description ---- */

/* Counts as vxstatus does, but takes the best column of a layered volume. It records at least one
 * mirror, because 0 means "unknown". */
static void plexes_describe(const Vx__Config *config, const Vx__Vol *vol,
			    struct json_object *volume)
{
	struct redundancy *redundancy = redundancy_of_volumes(config);
	unsigned int mirrors = 1, logs = 0;
	uint64_t grain_len = 0;

	for_each_part (part, config, vol) {
		const struct plex_counts *plexes =
			&redundancy[record_index(config, RECORD_VOL, part->rid)].plexes;

		mirrors = MAX(mirrors, plexes->mirrors);
		logs = MAX(logs, plexes->logs - plexes->logs_moving);
		grain_len = MAX(grain_len, volume_has_maps(config, part) ? part->grain_len : 0);
	}
	free(redundancy);
	json_add_number(volume, "mirrors", mirrors);
	json_add_number(volume, "logs", logs);
	json_add_number(volume, "grain_bytes", grain_len * VX_SECTOR);
}

static bool tag_is_own(const char *name)
{
	return strcmp(name, VOLUME_TAG_BACKUP) == 0 ||
	       strncmp(name, VOLUME_TAG_JOB, strlen(VOLUME_TAG_JOB)) == 0;
}

static const char *read_policy_word(const Vx__Vol *vol)
{
	switch ((int)vol->read_policy) {
	case VX__READ_POLICY__READ_ROUND:
		return "round";
	case VX__READ_POLICY__READ_PREFER:
		return "prefer";
	case VX__READ_POLICY__READ_SITEREAD:
		return "siteread";
	default:
		return "select";
	}
}

static void tags_describe(const Vx__Vol *vol, struct json_object *volume)
{
	json_list(volume, "tags");
	for (size_t i = 0; i < vol->n_tag; i++) {
		if (!tag_is_own(vol->tag[i]->name)) {
			struct json_object *tag = fact_add_item(volume, "tags");

			json_add_text(tag, "name", vol->tag[i]->name);
			json_add_text(tag, "value", vol->tag[i]->value);
		}
	}
}

static void setting_describe(const Vx__Vol *vol, const ProtobufCFieldDescriptor *field,
			     struct json_object *volume)
{
	const void *value = (const char *)vol + field->offset;

	if (value == (const void *)&vol->tag) {
		tags_describe(vol, volume);
	} else if (value == &vol->read_policy) {
		json_add_text(volume, field->name, read_policy_word(vol));
	} else if (field->type == PROTOBUF_C_TYPE_STRING) {
		json_add_text(volume, field->name, *(char *const *)value);
	} else if (field->type == PROTOBUF_C_TYPE_BOOL) {
		json_add_bool(volume, field->name, *(const protobuf_c_boolean *)value);
	} else {
		assert(field->type == PROTOBUF_C_TYPE_UINT32);
		json_add_number(volume, field->name, *(const uint32_t *)value);
	}
}

void backup_layout_describe(const Vx__Config *config, const Vx__Vol *vol,
			    struct json_object *volume)
{
	const Vx__Geometry geometry = volume_geometry(config, vol);

	json_add_text(volume, "guid", vol->guid);
	plexes_describe(config, vol, volume);
	json_add_number(volume, "sector_bytes", vol->sector_bytes);
	json_add_number(volume, "columns", geometry.columns);
	json_add_number(volume, "stripe_unit_bytes", geometry.stripe_width * VX_SECTOR);
	json_add_bool(volume, "layered", geometry.layered);
	for_each_setting (setting, SETTING_BACKUP) {
		setting_describe(vol, volume_setting_field(setting), volume);
	}
}

/* ---- vxassist make ---- */

/* Adds the settings with that use as attributes, and returns true if one is not at its default. */
static bool words_add_settings(struct words *words, const struct json_object *volume,
			       enum setting_use use)
{
	bool is_any_set = false;

	for_each_setting (setting, use) {
		const ProtobufCType type = volume_setting_field(setting)->type;
		const char *name = setting->name;

		if (type == PROTOBUF_C_TYPE_BOOL) {
			words_add(words, "%s=%s", name, fact_flag(volume, name) ? "on" : "off");
			is_any_set |= fact_flag(volume, name);
		} else if (type == PROTOBUF_C_TYPE_STRING && !fact_is(volume, name, "")) {
			words_add(words, "%s=%s", name, fact_text(volume, name));
			is_any_set = true;
		} else if (type == PROTOBUF_C_TYPE_UINT32 && fact_number(volume, name) != 0) {
			words_add(words, "%s=%04" PRIo64, name,
				  (uint64_t)fact_number(volume, name));
			is_any_set = true;
		}
	}
	return is_any_set;
}

static void words_add_number(struct words *words, const char *key, int64_t number)
{
	if (number > 0) {
		words_add(words, "%s=%" PRId64, key, number);
	}
}

static void words_add_wishes(struct words *words, const struct json_object *volume,
			     const struct wishes *wishes)
{
	const Vx__Geometry geometry = { .columns = (uint32_t)wishes->columns,
					.layered = wishes->is_layered };

	if (wishes->mirrors > 0) {
		words_add(words, "layout=%s%s",
			  geometry_word(&geometry, (unsigned int)wishes->mirrors),
			  wishes->mirrors == 1 && !wishes->is_layered ? ",nomirror" : "");
	}
	words_add_number(words, "nmirror", wishes->mirrors > 1 ? wishes->mirrors : 0);
	if (wishes->columns > 1) {
		words_add_number(words, "ncol", wishes->columns);
		words_add_number(words, "stripeunit",
				 fact_number(volume, "stripe_unit_bytes") / VX_SECTOR);
	}
	if (!wishes->has_no_log && (wishes->mirrors > 1 || wishes->logs > 0)) {
		words_add(words, "logtype=drl");
	} else if (wishes->has_no_log) {
		words_add(words, "logtype=none");
	}
	words_add_number(words, "nlog", wishes->logs);
	words_add_number(words, "regionsize", wishes->grain_bytes / VX_SECTOR);
	words_add_number(words, "sectorsize", wishes->sector_bytes);
	if (wishes->across != NULL) {
		words_add(words, "mirror=%s", wishes->across);
	}
	if (wishes->has_all_sites) {
		words_add(words, "allsites=on");
		words_add(words, "siteconsistent=%s",
			  fact_flag(volume, "siteconsistent") ? "on" : "off");
	}
}

static int target_run(const struct target *target, const struct wishes *wishes, bool is_dry,
		      bool is_quiet)
{
	struct words words = words_begin(target->run, "vxassist");

	if (is_dry) {
		words_add(&words, "--dry-run");
	}
	words_add(&words, "make");
	words_add(&words, "%s", target->name);
	words_add(&words, "%" PRId64, fact_number(target->volume, "size_bytes") / VX_SECTOR);
	words_add(&words, "tag=" VOLUME_TAG_RESTORING "=%" PRId64,
		  fact_number(target->backup, "number"));
	(void)words_add_settings(&words, target->volume, SETTING_MAKE);
	if (fact_flag(target->volume, "exclusive") ||
	    fact_flag(target->volume, "declared_shared")) { /* V235 */
		words_add(&words, "exclusive=%s",
			  fact_flag(target->volume, "exclusive") ? "on" : "off");
	}
	words_add_wishes(&words, target->volume, wishes);
	words.is_quiet = is_quiet;

	const int exit_code = words_run(target->run, &words, vxassist_run);

	return exit_code == 0 || is_quiet
		       ? exit_code
		       : complain(target->run->io->err, BACKUP_TOOL, SAY_IMAGE_NOT_RESTORED,
				  target->name,
				  "it cannot be made; make it with vxassist, and restore with -f");
}

int backup_layout_check(const struct backup_run *run, const struct json_object *volume,
			const char *target)
{
	const struct target plain = { .run = run, .volume = volume, .name = target };

	return target_run(&plain, &plain.wishes, true, true) == 0 ||
			       target_run(&plain, &(struct wishes){ .mirrors = 1 }, true, true) == 0
		       ? 0
		       : target_run(&plain, &plain.wishes, true, false);
}

/* ---- what the group can give ---- */

/* Keeps the wishes if the group can meet them. */
static bool target_grant(struct target *target, const struct wishes *wishes)
{
	const bool is_granted = target_run(target, wishes, true, true) == 0;

	target->wishes = is_granted ? *wishes : target->wishes;
	return is_granted;
}

__attribute__((format(printf, 3, 4))) static void warn(const struct backup_run *run,
						       const char *name, const char *format, ...)
{
	char text[VX_REASON_MAX];
	va_list arguments;

	va_start(arguments, format);
	vsnprintf(text, sizeof(text), format, arguments);
	va_end(arguments);
	(void)complain(run->io->err, BACKUP_TOOL, SAY_IMAGE_DIFFERS, name, text);
}

/*
 * Release 0.4.0 wrote 0 for the mirrors of every volume. Such a volume is made with the defaults of
 * its group, because a guess could take the space that the next volume of the restore needs.
 */
static void mirrors_warn_unknown(const struct target *target)
{
	const struct backup_run *run = target->run;
	char evidence[VX_REASON_MAX] = "";
	int64_t missing = 1;

	FACT_FOR_EACH (other, run->repository.catalog, "backups") {
		const int64_t mirrors = fact_number(
			backup_volume(other, fact_text(target->volume, "name")), "mirrors");

		if (mirrors > 0 && fact_is(other, "group", fact_text(target->backup, "group"))) {
			snprintf(evidence, sizeof(evidence),
				 " (backup %" PRId64 " records %" PRId64 ")",
				 fact_number(other, "number"), mirrors);
			missing = mirrors > 1 ? mirrors - 1 : 1;
			break;
		}
	}
	(void)complain(run->io->err, BACKUP_TOOL, SAY_IMAGE_MIRRORS_UNKNOWN, target->name,
		       (long long)fact_number(target->backup, "number"), evidence, run->group,
		       target->name, (long long)missing);
}

static void mirrors_ask(struct target *target)
{
	const int64_t wanted = MIN(fact_number(target->volume, "mirrors"), VX_PLEXES_MAX);
	struct wishes wishes = target->wishes;

	if (wanted <= 0) {
		mirrors_warn_unknown(target);
		return;
	}
	wishes.mirrors = wanted;
	while (wishes.mirrors > 0 && !target_grant(target, &wishes)) {
		wishes.mirrors--;
	}
	if (wishes.mirrors > 0 && wishes.mirrors < wanted) {
		(void)complain(target->run->io->err, BACKUP_TOOL, SAY_IMAGE_MIRRORS_FEWER,
			       target->name, (long long)wishes.mirrors, (long long)wanted,
			       target->run->group, target->name,
			       (long long)(wanted - wishes.mirrors));
	}
}

static void sectors_warn(const struct backup_run *run, const char *name, int64_t bytes)
{
	warn(run, name,
	     "it may not get the original's sectors of %" PRId64
	     " bytes. A file system with smaller "
	     "blocks or a partition table then cannot be used; restore onto disks with such "
	     "sectors",
	     bytes);
}

static void sectors_ask(struct target *target)
{
	struct wishes wishes = target->wishes;

	wishes.sector_bytes = fact_number(target->volume, "sector_bytes");
	if (wishes.sector_bytes != 0 && !target_grant(target, &wishes)) {
		sectors_warn(target->run, target->name, wishes.sector_bytes);
	}
}

static void stripes_ask(struct target *target)
{
	struct wishes wishes = target->wishes;

	wishes.columns = fact_number(target->volume, "columns");
	wishes.is_layered = fact_flag(target->volume, "layered");
	if ((wishes.columns > 1 || wishes.is_layered) &&
	    (wishes.mirrors == 0 || !target_grant(target, &wishes))) {
		const Vx__Geometry geometry = { .columns = (uint32_t)wishes.columns,
						.layered = wishes.is_layered };

		warn(target->run, target->name,
		     "the group lacks the disks for layout=%s with %" PRId64
		     " columns; vxassist relayout gives it that later",
		     geometry_word(&geometry, (unsigned int)wishes.mirrors), wishes.columns);
	}
}

static void domains_ask(struct target *target)
{
	struct wishes wishes = target->wishes;

	wishes.across = fact_text(target->volume, "mirror_across");
	if (wishes.across[0] != '\0' && !target_grant(target, &wishes)) {
		warn(target->run, target->name,
		     "the group cannot keep its mirrors on different values of the tag %s",
		     wishes.across);
	}
	wishes = target->wishes;
	wishes.has_all_sites = fact_flag(target->volume, "allsites");
	if (wishes.has_all_sites && !target_grant(target, &wishes)) {
		warn(target->run, target->name, "the group cannot give it a mirror at each site");
	}
}

static void logs_ask(struct target *target)
{
	struct wishes wishes = target->wishes;
	const int64_t grain_bytes = fact_number(target->volume, "grain_bytes");

	if (fact_get(target->volume, "logs") == NULL) {
		return;
	}
	wishes.logs = fact_number(target->volume, "logs");
	wishes.has_no_log = wishes.logs == 0;
	if (!target_grant(target, &wishes)) {
		warn(target->run, target->name,
		     "it does not get %" PRId64 " logs; vxassist addlog adds one", wishes.logs);
	}
	wishes = target->wishes;
	wishes.grain_bytes = grain_bytes;
	if (grain_bytes != 0 && grain_bytes != GRAIN_DEFAULT_BYTES &&
	    !target_grant(target, &wishes)) {
		warn(target->run, target->name, "it gets the default regionsize=");
	}
}

/* ---- the settings that vxassist make does not take ---- */

/* The utilities say what fails, and the restore goes on. */
static void settings_apply(const struct target *target)
{
	const struct backup_run *run = target->run;
	const char *policy = fact_text(target->volume, "read_policy");
	struct words words = words_begin(run, "vxvol");

	words_add(&words, "set");
	if (words_add_settings(&words, target->volume, SETTING_SET)) {
		words_add(&words, "%s", target->name);
		(void)words_run(run, &words, vxvol_run);
	} else {
		words_free(&words);
	}
	if (strcmp(policy, "round") == 0 || strcmp(policy, "siteread") == 0) {
		words = words_begin(run, "vxvol");
		words_add(&words, "rdpol");
		words_add(&words, "%s", policy);
		words_add(&words, "%s", target->name);
		(void)words_run(run, &words, vxvol_run);
	}
	FACT_FOR_EACH (tag, target->volume, "tags") {
		if (record_name_valid(fact_text(tag, "name"))) {
			(void)backup_tag_set(run, target->name, fact_text(tag, "name"),
					     fact_text(tag, "value"));
		}
	}
}

int backup_layout_make(const struct backup_run *run, const struct json_object *backup,
		       const struct json_object *volume, const char *target)
{
	struct target made = { .run = run, .backup = backup, .volume = volume, .name = target };

	mirrors_ask(&made);
	sectors_ask(&made);
	domains_ask(&made);
	stripes_ask(&made);
	logs_ask(&made);
	if (fact_is(volume, "read_policy", "prefer")) {
		warn(run, target, "it prefers no plex for reads; vxvol rdpol sets one");
	}

	const int exit_code = run->is_dry ? 0 : target_run(&made, &made.wishes, false, false);

	if (exit_code == 0 && !run->is_dry) {
		settings_apply(&made);
	}
	return exit_code;
}

void backup_layout_compare(const struct backup_run *run, const struct json_object *volume,
			   const Vx__Vol *vol)
{
	const int64_t sector_bytes = fact_number(volume, "sector_bytes");

	if (sector_bytes != 0 && vol->sector_bytes != 0 && sector_bytes != vol->sector_bytes) {
		sectors_warn(run, vol->name, sector_bytes);
	}
	if (vol->len * VX_SECTOR > (uint64_t)fact_number(volume, "size_bytes")) {
		warn(run, vol->name, "it is longer, and keeps its present data after byte %" PRId64,
		     fact_number(volume, "size_bytes"));
	}
}
