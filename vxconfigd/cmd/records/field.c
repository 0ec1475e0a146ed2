// SPDX-License-Identifier: GPL-2.0-or-later
/* The fields of records, as vxprint -F prints them and vxprint -e compares them. */
#include "vxconfigd/cmd/records/field.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include "base/errors.h"
#include "base/format/map_size.h"
#include "base/limits.h"
#include "base/model/volume.h"
#include "base/proto.h"
#include "base/text.h"
#include "vxconfigd/cmd/cli/words.h"
#include "vxconfigd/cmd/print/no_device.h"
#include "vxconfigd/cmd/print/print_link.h"
#include "vxconfigd/cmd/print/print_record.h"
#include "vxconfigd/cmd/records/open_volumes.h"
#include "vxconfigd/describe/attribute.h"
#include "vxconfigd/metadata/record/disk_tags.h"
#include "vxconfigd/metadata/snapshot/instant.h"

#define FIELD_NAME_MAX 40

#define DG LISTING_BIT(LISTING_DG)
#define DM LISTING_BIT(LISTING_DM)
#define VOL LISTING_BIT(LISTING_VOL)
#define PLEX LISTING_BIT(LISTING_PLEX)
#define SD LISTING_BIT(LISTING_SD)

struct subject {
	const struct listing *list;
	const struct listing_item *item;
};

/* A row with a link leads to the records of that class, and its values are their names. */
struct field_row {
	const char *names; /* separated by blanks */
	unsigned int classes;
	enum listing_class link;
	enum field_kind kind;
	const char *(*text)(const struct subject *of, char *buffer);
	uint64_t (*number)(const struct subject *of);
};

#define FIELD_BUFFER_SIZE 80

/* ---- derived fields ---- */

static const Vx__Dm *disk_of(const struct subject *of)
{
	return of->item->class == LISTING_DM ? of->item->dm
					     : subdisk_disk(of->list->config, of->item->sd);
}

/* Returns the volume's first attached log, or else its first log, or NULL. */
static const Vx__Plex *log_choose(const struct listing *list, const Vx__Vol *vol)
{
	const Vx__Plex *found = NULL;
	const struct listing_item *item;
	size_t count = listing_plexes_of(list, vol, &item);

	for (size_t i = 0; i < count; i++) {
		const Vx__Plex *plex = item[i].plex;

		if (plex->is_log &&
		    (found == NULL || (plex_is_detached(found) && !plex_is_detached(plex)))) {
			found = plex;
		}
	}
	return found;
}

/*
 * A log plex holds what VxVM keeps in a DCO, so it stands for one. Returns the log of a volume, or
 * the plex itself if it is a log, or NULL. A layered volume has the worst log of its subvolumes.
 */
static const Vx__Plex *log_of(const struct subject *of)
{
	if (of->item->class == LISTING_PLEX) {
		return of->item->plex->is_log ? of->item->plex : NULL;
	}

	const Vx__Vol *vol = of->item->vol;
	const Vx__Plex *worst = log_choose(of->list, vol);

	if (!vol->layered) {
		return worst;
	}
	for_each_part (part, of->list->config, vol) {
		const Vx__Plex *log = log_choose(of->list, part);

		if (log != NULL &&
		    (worst == NULL || (!plex_is_detached(worst) && plex_is_detached(log)))) {
			worst = log;
		}
	}
	return worst;
}

/* Defines the function of a row. Its expression may use of and buffer. */
#define TEXT_OF(name, expression) \
	static const char *name(const struct subject *of, char *buffer) \
	{ \
		(void)of; \
		(void)buffer; \
		return expression; \
	}
#define NUMBER_OF(name, expression) \
	static uint64_t name(const struct subject *of) \
	{ \
		(void)of; \
		return expression; \
	}

/* clang-format off */
TEXT_OF(get_nothing, "")
TEXT_OF(get_type, listing_class_text(of->item->class))
TEXT_OF(get_record_type, attribute_type_word(of->item->dg->base.descriptor))
TEXT_OF(get_group_id, of->list->config->dg->dgid)
TEXT_OF(get_admin_state, print_record_state(of->list, of->item))
TEXT_OF(get_kstate, print_record_kstate(of->list, of->item))
TEXT_OF(get_plex_state, word_plex_state(of->item->plex))
TEXT_OF(get_io_mode, print_record_mode(of->item->plex))
TEXT_OF(get_columns, print_record_columns(of->list, of->item->plex, buffer, FIELD_BUFFER_SIZE))
TEXT_OF(get_place, print_record_place(of->list, of->item->sd, buffer, FIELD_BUFFER_SIZE))
TEXT_OF(get_device, disk_of(of) != NULL ? disk_of(of)->device : "")
TEXT_OF(get_site, disk_of(of) != NULL ? disk_tag_value(disk_of(of), TAG_SITE) ?: "" : "")
TEXT_OF(get_usetype, of->item->vol->usetype)
TEXT_OF(get_user, print_record_account(of->item->vol->user))
TEXT_OF(get_group, print_record_account(of->item->vol->group))
TEXT_OF(get_log_type, of->item->vol->region_len > 0 ? "REGION" : "NONE")
TEXT_OF(get_task_tag, of->item->vol->sync_tag)
NUMBER_OF(get_alignment, ALLOCATE_ALIGN_SECTORS)
NUMBER_OF(get_minor_base, of->item->dg->minor_base)
NUMBER_OF(get_disk_len, of->item->dm->pub_len)
NUMBER_OF(get_plex_len, of->item->plex->len)
NUMBER_OF(get_is_log, of->item->plex->is_log != 0)
NUMBER_OF(get_mode, print_record_permissions(of->item->vol))
NUMBER_OF(get_fastresync, print_record_keeps(of->item->vol))
TEXT_OF(get_cache, volume_is_cache(of->item->vol) ? of->item->vol->store->cache : print_link_cache(of->list->config, of->item->vol))
TEXT_OF(get_log_name, log_of(of) != NULL ? log_of(of)->name : "")
NUMBER_OF(get_has_log, log_of(of) != NULL)
NUMBER_OF(get_bad_log, log_of(of) != NULL && plex_is_detached(log_of(of)))
NUMBER_OF(get_incomplete, of->item->vol->link != NULL)
NUMBER_OF(get_invalid, of->item->vol->link != NULL && !link_is_valid(of->list->config, of->item->vol->link))
NUMBER_OF(get_is_cache, volume_is_cache(of->item->vol))
NUMBER_OF(get_io_failed, plex_is_iofail(of->item->plex))
TEXT_OF(get_detach_policy, of->item->dg->detach_policy == VX__DETACH_POLICY__DETACH_LOCAL ? "local" : "global")
TEXT_OF(get_original_disk, of->item->sd->orig_disk)
NUMBER_OF(get_original_offset, of->item->sd->orig_offset)
NUMBER_OF(get_restore, volume_is_restoring(of->item->vol))
NUMBER_OF(get_instant, of->item->vol->layered || volume_is_cached(of->item->vol) || print_record_keeps(of->item->vol))
NUMBER_OF(get_open, open_volumes_has(of->list->opens, of->list->config->dg->name, of->item->vol->name))
NUMBER_OF(get_no_device, no_device(of->list, of->item))
/* clang-format on */

static uint64_t get_map_grain(const struct subject *of)
{
	const Vx__Plex *log = log_of(of);
	const Vx__Vol *vol = log != NULL ? plex_volume(of->list->config, log) : NULL;

	vol = vol == NULL && of->item->class == LISTING_VOL ? of->item->vol : vol;
	return vol != NULL && volume_has_maps(of->list->config, vol) ? vol->grain_len : 0;
}

static uint64_t get_log_len(const struct subject *of)
{
	const Vx__Plex *log = log_of(of);
	const struct listing_item *sd;
	size_t count = log != NULL ? listing_subdisks_of(of->list, log, &sd) : 0;
	uint64_t len = 0;

	for (size_t i = 0; i < count; i++) {
		len += sd[i].sd->len;
	}
	return len;
}

static uint64_t get_is_in_log(const struct subject *of)
{
	const Vx__Plex *plex = subdisk_plex(of->list->config, of->item->sd);

	return plex != NULL && plex->is_log;
}

static uint64_t get_device_offset(const struct subject *of)
{
	const Vx__Dm *dm = disk_of(of);

	return (dm != NULL ? dm->pub_offset : 0) + of->item->sd->disk_offset;
}

static uint64_t get_member_count(const struct subject *of)
{
	const struct listing_item *first;

	return of->item->class == LISTING_VOL
		       ? listing_plexes_of(of->list, of->item->vol, &first)
		       : listing_subdisks_of(of->list, of->item->plex, &first);
}

/* clang-format off */
#define LINK(names, classes, to) { names, classes, LISTING_##to, FIELD_TEXT, NULL, NULL }
#define TEXT(names, classes, kind, get) { names, classes, LISTING_CLASS_COUNT, FIELD_##kind, get, NULL }
#define NUMBER(names, classes, kind, get) { names, classes, LISTING_CLASS_COUNT, FIELD_##kind, NULL, get }

/* A row takes precedence over a stored field of the same name. */
static const struct field_row rows[] = {
	LINK("dg dgname dg_name diskgroup", LISTING_ALL, DG),
	LINK("dm disk dm_name dmname", DM | SD, DM),
	LINK("vol volume v_name", VOL | PLEX | SD, VOL),
	LINK("plex pl_name", VOL | PLEX | SD, PLEX),
	LINK("sd subdisk", PLEX | SD, SD),
	LINK("assoc as", DG, DG),
	LINK("assoc as", PLEX, VOL),
	LINK("assoc as", SD, PLEX),
	LINK("aslist", VOL, PLEX),
	LINK("aslist", PLEX, SD),
	TEXT("assoc", DM, TEXT, get_device),
	TEXT("assoc", VOL, TEXT, get_usetype),
	TEXT("type", LISTING_ALL, TEXT, get_type),
	TEXT("rec_type", LISTING_ALL, TEXT, get_record_type),
	TEXT("dgid dg_id", LISTING_ALL, TEXT, get_group_id),
	TEXT("admin_state", LISTING_ALL, WORD, get_admin_state),
	TEXT("kstate", SD, WORD, get_kstate),
	TEXT("state", PLEX, WORD, get_plex_state),
	TEXT("iomode", PLEX, WORD, get_io_mode),
	TEXT("ncolumn_st_width", PLEX, TEXT, get_columns),
	TEXT("column_pl_offset", SD, TEXT, get_place),
	TEXT("device da_name daname last_da_name device_tag", DM | SD, TEXT, get_device),
	TEXT("site", DM | SD, TEXT, get_site),
	TEXT("user", VOL, TEXT, get_user),
	TEXT("group", VOL, TEXT, get_group),
	TEXT("log_type logtype", VOL, WORD, get_log_type),
	TEXT("task_tag", VOL, TEXT, get_task_tag),
	TEXT("putil0 putil1 putil2 tutil0 tutil1 tutil2", LISTING_ALL, TEXT, get_nothing),
	TEXT("comment", DG | DM | PLEX | SD, TEXT, get_nothing),
	TEXT("fstype", VOL, TEXT, get_nothing),
	NUMBER("align alignment", DG, SECTORS, get_alignment),
	NUMBER("base_minor", DG, NUMBER, get_minor_base),
	NUMBER("len length", DM, SECTORS, get_disk_len),
	NUMBER("contig_len", PLEX, SECTORS, get_plex_len),
	NUMBER("dev_offset", SD, SECTORS, get_device_offset),
	NUMBER("nplex plex_num pl_num", VOL, NUMBER, get_member_count),
	NUMBER("nsd sd_num", PLEX, NUMBER, get_member_count),
	NUMBER("log", PLEX, SWITCH, get_is_log),
	NUMBER("mode", VOL, OCTAL, get_mode),
	NUMBER("fastresync", VOL, SWITCH, get_fastresync),
	TEXT("cache", VOL, TEXT, get_cache),
	NUMBER("dcoregionsz regionsz", VOL | PLEX, SECTORS, get_map_grain),
	TEXT("dco_name", VOL, TEXT, get_log_name),
	NUMBER("hasdcolog", VOL, SWITCH, get_has_log),
	NUMBER("drl", VOL | PLEX, SWITCH, get_has_log),
	NUMBER("badlog", VOL | PLEX, SWITCH, get_bad_log),
	NUMBER("log_len loglen", VOL, SECTORS, get_log_len),
	NUMBER("sd_is_log", SD, SWITCH, get_is_in_log),
	NUMBER("incomplete", VOL, SWITCH, get_incomplete),
	NUMBER("inst_invalid", VOL, SWITCH, get_invalid),
	NUMBER("iscachevol", VOL, SWITCH, get_is_cache),
	NUMBER("iofail", PLEX, SWITCH, get_io_failed),
	TEXT("diskdetpolicy", DG, WORD, get_detach_policy),
	TEXT("orig_dmname", SD, TEXT, get_original_disk),
	NUMBER("orig_dmoffset", SD, SECTORS, get_original_offset),
	NUMBER("restore", VOL, SWITCH, get_restore),
	NUMBER("instant", VOL, SWITCH, get_instant),
	NUMBER("devopen", VOL, SWITCH, get_open),
	NUMBER("nodevice nodarec", DM | VOL | PLEX | SD, SWITCH, get_no_device),
};
/* clang-format on */

static const struct {
	const char *prefix;
	const ProtobufCMessageDescriptor *type;
	const char *described; /* the rows that vxprint -m adds; attribute_is_ignored() has each */
} classes[LISTING_CLASS_COUNT] = {
	[LISTING_DG] = { "dg_", &vx__dg__descriptor, "alignment base_minor diskdetpolicy" },
	[LISTING_DM] = { "dm_", &vx__dm__descriptor, "da_name" },
	[LISTING_VOL] = { "v_", &vx__vol__descriptor,
			  "pl_num log_type log_len badlog fastresync hasdcolog dco_name "
			  "dcoregionsz instant incomplete inst_invalid restore iscachevol" },
	[LISTING_PLEX] = { "pl_", &vx__plex__descriptor, "contig_len sd_num iofail" },
	[LISTING_SD] = { "sd_", &vx__sd__descriptor,
			 "da_name dev_offset orig_dmname orig_dmoffset" },
};

/* ---- names ---- */

size_t syntax_characters(const char *text, size_t length)
{
	size_t count = 0;

	for (size_t i = 0; i < length; i++) {
		count += ((unsigned char)text[i] & 0xc0) != 0x80;
	}
	return count;
}

int syntax_fail(struct syntax_error *error, const char *text, const char *at, const char *format,
		...)
{
	va_list arguments;

	error->position = syntax_characters(text, (size_t)(at - text)) + 1;
	va_start(arguments, format);
	vsnprintf(error->reason, sizeof(error->reason), format, arguments);
	va_end(arguments);
	return -VX_E_SYNTAX;
}

static bool source_exists(const struct field_source *source)
{
	return source->derived != NULL || source->stored != NULL;
}

static bool source_is_link(const struct field_source *source)
{
	return source->derived != NULL && source->derived->link != LISTING_CLASS_COUNT;
}

static struct field_source source_find_exact(enum listing_class class, const char *name)
{
	struct field_source source = { NULL, attribute_find(classes[class].type, name) };

	for (size_t i = 0; i < VX_COUNT_OF(rows); i++) {
		/* A row that stands in for a field of VxVM yields to one that the records have. */
		if ((rows[i].classes & LISTING_BIT(class)) != 0 &&
		    text_list_has(rows[i].names, name) &&
		    (rows[i].text != get_nothing || source.stored == NULL)) {
			return (struct field_source){ &rows[i], NULL };
		}
	}
	return source;
}

/* "pl_name" is a subdisk's plex, but not the plexes of a volume. */
static struct field_source source_find(enum listing_class class, const char *name)
{
	size_t prefix = strlen(classes[class].prefix);
	struct field_source source = { NULL, NULL };

	if (class != LISTING_VOL || strcmp(name, "pl_name") != 0) {
		source = source_find_exact(class, name);
	}
	if (!source_exists(&source) && strncmp(name, classes[class].prefix, prefix) == 0) {
		source = source_find_exact(class, name + prefix);
	}
	return source;
}

static enum field_kind source_kind(const struct field_source *source)
{
	const ProtobufCFieldDescriptor *stored = source->stored;

	if (source->derived != NULL) {
		return source->derived->kind;
	}
	if (stored->type == PROTOBUF_C_TYPE_UINT64) {
		return attribute_is_size(stored) ? FIELD_SECTORS : FIELD_NUMBER;
	}
	if (stored->type == PROTOBUF_C_TYPE_UINT32) {
		return FIELD_NUMBER;
	}
	if (stored->type == PROTOBUF_C_TYPE_BOOL) {
		return FIELD_SWITCH;
	}
	return stored->type == PROTOBUF_C_TYPE_ENUM ? FIELD_WORD : FIELD_TEXT;
}

static bool link_is_list(enum listing_class from, enum listing_class to)
{
	return (from == LISTING_VOL && to == LISTING_PLEX) ||
	       (from == LISTING_PLEX && to == LISTING_SD);
}

/* Adds a step for the classes in *reached, and sets that to the classes to which it links. */
static bool field_add_step(struct field *field, const char *name, unsigned int *reached)
{
	struct field_source *step = field->step[field->step_count++];
	unsigned int from = *reached;
	bool found = false;

	*reached = 0;
	for (enum listing_class class = 0; class < LISTING_CLASS_COUNT; class++) {
		struct field_source *source = &step[class];

		if ((from & LISTING_BIT(class)) != 0) {
			*source = source_find(class, name);
		}
		if (!source_exists(source)) {
			continue;
		}
		found = true;
		field->numeric = source_kind(source) >= FIELD_NUMBER;
		if (source_is_link(source)) {
			*reached |= LISTING_BIT(source->derived->link);
			field->list |= link_is_list(class, source->derived->link);
		} else if (source->stored != NULL) {
			field->list |= source->stored->label == PROTOBUF_C_LABEL_REPEATED;
		}
	}
	return found;
}

int field_parse(const char *text, const char *at, size_t length, struct field *out_field,
		struct syntax_error *error)
{
	const char *end = at + length;
	unsigned int reached = LISTING_ALL;

	*out_field = (struct field){ 0 };
	for (;; at++) {
		const char *stop = memchr(at, '.', (size_t)(end - at)) ?: end;
		char name[FIELD_NAME_MAX + 1];

		snprintf(name, sizeof(name), "%.*s", (int)(stop - at), at);
		if (stop == at) {
			return syntax_fail(error, text, at, "the name of a field is missing");
		}
		if (reached == 0) {
			return syntax_fail(error, text, at - 1,
					   "the field before the dot names no record");
		}
		if (out_field->step_count == FIELD_STEPS_MAX) {
			return syntax_fail(error, text, at, "a field has at most %d parts",
					   FIELD_STEPS_MAX);
		}
		if (!field_add_step(out_field, name, &reached)) {
			return syntax_fail(error, text, at, "%s has a field \"%s\"",
					   out_field->step_count > 1 ? "no such related record"
								     : "no record",
					   name);
		}
		if (stop == end) {
			return 0;
		}
		at = stop;
	}
}

void field_restrict(struct field *field, enum listing_class class)
{
	for (enum listing_class other = 0; other < LISTING_CLASS_COUNT; other++) {
		if (other != class) {
			field->step[0][other] = (struct field_source){ NULL, NULL };
		}
	}
}

/* ---- values ---- */

void field_values_add(struct field_values *values, enum field_kind kind, uint64_t number,
		      const char *text)
{
	const struct field_value value = { kind, number, text != NULL ? proto_string(text) : NULL };

	PROTO_ADD(values->value, values->count, value);
}

void field_values_free(struct field_values *values)
{
	for (size_t i = 0; i < values->count; i++) {
		free(values->value[i].text);
	}
	free(values->value);
	*values = (struct field_values){ NULL, 0 };
}

static void values_add_tags(Vx__Tag *const *tag, size_t count, struct field_values *values)
{
	for (size_t i = 0; i < count; i++) {
		char *text = record_alloc(strlen(tag[i]->name) + strlen(tag[i]->value) + 2, 1);

		sprintf(text, "%s%s%s", tag[i]->name, tag[i]->value[0] != '\0' ? "=" : "",
			tag[i]->value);
		field_values_add(values, FIELD_TEXT, 0, text);
		free(text);
	}
}

static void values_add_stored(const struct field_source *source, const char *record,
			      struct field_values *values)
{
	const ProtobufCFieldDescriptor *stored = source->stored;
	const void *place = record + stored->offset;
	enum field_kind kind = source_kind(source);

	if (stored->descriptor == &vx__tag__descriptor) {
		values_add_tags(*(Vx__Tag *const *const *)place,
				*(const size_t *)(record + stored->quantifier_offset), values);
	} else if (stored->type == PROTOBUF_C_TYPE_STRING) {
		field_values_add(values, kind, 0, *(char *const *)place);
	} else if (stored->type == PROTOBUF_C_TYPE_ENUM) {
		field_values_add(values, kind, 0,
				 word_enum(stored->descriptor, *(const int *)place));
	} else if (stored->type == PROTOBUF_C_TYPE_UINT64) {
		field_values_add(values, kind, *(const uint64_t *)place, NULL);
	} else {
		field_values_add(values, kind, *(const uint32_t *)place, NULL);
	}
}

static void values_add(const struct field_source *source, const struct subject *of,
		       struct field_values *values)
{
	const struct field_row *row = source->derived;
	char buffer[FIELD_BUFFER_SIZE];

	if (row == NULL) {
		values_add_stored(source, (const char *)of->item->dg, values);
	} else if (row->number != NULL) {
		field_values_add(values, row->kind, row->number(of), NULL);
	} else {
		const char *text = row->text(of, buffer);

		/* The functions that also fill vxprint's columns return a dash for no value. */
		field_values_add(values, row->kind, 0, strcmp(text, "-") != 0 ? text : "");
	}
}

/* Returns how many records the link leads to. *out_first may point to room. */
static size_t link_follow(const struct subject *of, enum listing_class to,
			  struct listing_item *room, const struct listing_item **out_first)
{
	const Vx__Config *config = of->list->config;
	const struct listing_item *item = of->item;

	if (link_is_list(item->class, to)) {
		return to == LISTING_PLEX ? listing_plexes_of(of->list, item->vol, out_first)
					  : listing_subdisks_of(of->list, item->plex, out_first);
	}
	*room = *item;
	*out_first = room;
	if (to == LISTING_DG) {
		room->dg = config->dg;
	} else if (to == LISTING_DM) {
		room->dm = disk_of(of);
	} else if (to != item->class) {
		room->plex =
			item->class == LISTING_SD ? subdisk_plex(config, item->sd) : item->plex;
		if (to == LISTING_VOL && room->plex != NULL) {
			room->vol = plex_volume(config, room->plex);
		}
	}
	room->class = to;
	return room->dg != NULL ? 1 : 0;
}

struct walk {
	const struct field *field;
	struct field_values *values;
	const void *last[FIELD_STEPS_MAX]; /* the record that each step reached last */
};

static bool walk_step(struct walk *walk, size_t step, const struct subject *of)
{
	const struct field_source *source = &walk->field->step[step][of->item->class];
	bool final = step + 1 == walk->field->step_count;
	const struct listing_item *item;
	struct listing_item room;
	size_t count;

	if (!source_is_link(source)) {
		if (!final || !source_exists(source)) {
			return false;
		}
		values_add(source, of, walk->values);
		return true;
	}
	count = link_follow(of, source->derived->link, &room, &item);
	if (final && count == 0 && !link_is_list(of->item->class, source->derived->link)) {
		field_values_add(walk->values, FIELD_TEXT, 0, "");
	}
	for (size_t i = 0; i < count; i++) {
		if (item[i].dg == walk->last[step]) { /* siblings lead to the same record */
			continue;
		}
		walk->last[step] = item[i].dg;
		if (final) {
			field_values_add(walk->values, FIELD_TEXT, 0, listing_name(&item[i]));
		} else if (!walk_step(walk, step + 1, &(struct subject){ of->list, &item[i] })) {
			return false;
		}
	}
	return true;
}

bool field_get(const struct field *field, const struct listing *list,
	       const struct listing_item *item, struct field_values *values)
{
	struct walk walk = { .field = field, .values = values };

	return walk_step(&walk, 0, &(struct subject){ list, item });
}

static void derived_write(const struct subject *of, const char *name, FILE *out)
{
	const struct field_row *row = source_find_exact(of->item->class, name).derived;
	char buffer[FIELD_BUFFER_SIZE];

	if (row->number == NULL) {
		attribute_write_text(name, row->text(of, buffer), out);
	} else if (row->kind == FIELD_SWITCH) {
		attribute_write_text(name, row->number(of) != 0 ? "on" : "off", out);
	} else if (row->number != get_map_grain || row->number(of) != 0) {
		/* Scripts take any dcoregionsz of the group for the size of a region. */
		fprintf(out, "\t%s=%" PRIu64 "\n", name, row->number(of));
	}
}

void field_write_derived(const struct listing *list, const struct listing_item *item, FILE *out)
{
	for (const char *at = classes[item->class].described; *at != '\0';
	     at = text_list_next(at)) {
		char name[FIELD_NAME_MAX + 1];

		snprintf(name, sizeof(name), "%.*s", (int)strcspn(at, " "), at);
		derived_write(&(struct subject){ list, item }, name, out);
	}
}
