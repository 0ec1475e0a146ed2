// SPDX-License-Identifier: GPL-2.0-or-later
/* The attributes of a description: their names, and their values as text. */
#include "vxconfigd/describe/attribute.h"

#include <ctype.h>
#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "base/limits.h"
#include "base/proto.h"
#include "base/text.h"

/* The names that VxVM has for fields. The first one of a field is written, and all are read. */
static const struct {
	const char *field, *name;
} aliases[] = {
	{ "usetype", "use_type" },
	{ "read_policy", "read_pol" },
	{ "read_policy", "readpol" },
	{ "prefer_plex", "pref_name" },
	{ "prefer_plex", "prefname" },
	{ "columns", "ncolumn" },
	{ "columns", "ncolumns" },
	{ "columns", "ncol" },
	{ "stripe_width", "st_width" },
	{ "stripe_width", "stwidth" },
	{ "disk_offset", "dm_offset" },
	{ "disk_offset", "offset" },
	{ "plex_offset", "pl_offset" },
	{ "len", "len" },
	{ "len", "length" },
};

static bool word_is_listed(const char *word, const char *const *list, size_t count)
{
	for (size_t i = 0; i < count; i++) {
		if (strcasecmp(word, list[i]) == 0) {
			return true;
		}
	}
	return false;
}

const char *attribute_type_word(const ProtobufCMessageDescriptor *type)
{
	const ProtobufCMessageDescriptor *record = &vx__record__descriptor;

	for (unsigned int i = 0; i < record->n_fields; i++) {
		if (record->fields[i].descriptor == type) {
			return record->fields[i].name;
		}
	}
	abort();
}

/* Returns the name under which a field is written. */
static const char *attribute_name(const ProtobufCFieldDescriptor *field)
{
	for (size_t i = 0; i < VX_COUNT_OF(aliases); i++) {
		if (field->name[0] == aliases[i].field[0] &&
		    strcmp(field->name, aliases[i].field) == 0) {
			return aliases[i].name;
		}
	}
	return field->name;
}

const ProtobufCFieldDescriptor *attribute_find(const ProtobufCMessageDescriptor *type,
					       const char *name)
{
	for (unsigned int i = 0; i < type->n_fields; i++) {
		/* Tags are the only list of messages that a description has. */
		if (strcasecmp(name, type->fields[i].name) == 0 &&
		    type->fields[i].descriptor != &vx__freed__descriptor) {
			return &type->fields[i];
		}
	}
	for (size_t i = 0; i < VX_COUNT_OF(aliases); i++) {
		if (strcasecmp(name, aliases[i].name) == 0) {
			return protobuf_c_message_descriptor_get_field_by_name(type,
									       aliases[i].field);
		}
	}
	return NULL;
}

bool attribute_is_link(const ProtobufCFieldDescriptor *field)
{
	static const char *const links[] = { "upper_rid", "vol_rid", "plex_rid", "dm_rid" };

	return field->type == PROTOBUF_C_TYPE_UINT64 &&
	       word_is_listed(field->name, links, VX_COUNT_OF(links));
}

bool attribute_is_ignored(const char *name)
{
	static const char *const unused[] = {
		"putil0", "putil1",  "putil2",	 "tutil0",    "tutil1",	    "tutil2",
		"fstype", "compact", "plex_num", "writeback", "update_tid", "comment",
	};
	/* vxprint -m derives these from the other attributes (cmd/records/field.c). */
	static const char *const derived[] = {
		"alignment",	"base_minor",	 "diskdetpolicy", "da_name", "dev_offset",
		"orig_dmname",	"orig_dmoffset", "contig_len",	  "sd_num",  "iofail",
		"pl_num",	"log_type",	 "log_len",	  "badlog",  "fastresync",
		"hasdcolog",	"dco_name",	 "dcoregionsz",	  "instant", "incomplete",
		"inst_invalid", "restore",	 "iscachevol",
	};

	return word_is_listed(name, unused, VX_COUNT_OF(unused)) ||
	       word_is_listed(name, derived, VX_COUNT_OF(derived));
}

/* An enum's values are written without the prefix that they share: PLEX_ACTIVE is ACTIVE. */
static const char *enum_word(const ProtobufCEnumValue *value)
{
	const char *underscore = strchr(value->name, '_');

	return underscore != NULL ? underscore + 1 : value->name;
}

bool attribute_is_size(const ProtobufCFieldDescriptor *field)
{
	const char *underscore = strrchr(field->name, '_');
	const char *last = underscore != NULL ? underscore + 1 : field->name;

	return strcmp(last, "len") == 0 || strcmp(last, "offset") == 0 ||
	       strcmp(last, "width") == 0;
}

static bool field_has_64_bits(const ProtobufCFieldDescriptor *field)
{
	return field->type == PROTOBUF_C_TYPE_UINT64 || field->type == PROTOBUF_C_TYPE_FIXED64;
}

static size_t field_value_size(const ProtobufCFieldDescriptor *field)
{
	if (field->type == PROTOBUF_C_TYPE_STRING || field->type == PROTOBUF_C_TYPE_MESSAGE) {
		return sizeof(void *);
	}
	return field_has_64_bits(field) ? sizeof(uint64_t) : sizeof(uint32_t);
}

/* ---- writing ---- */

static void text_write(const char *text, FILE *out)
{
	static const char bare[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"
				   "0123456789_-.:/{}=+@";
	bool plain;

	if (text[0] != '\0' && text[strspn(text, bare)] == '\0') {
		fputs(text, out);
		return;
	}
	plain = text_is_plain(text);
	fputc('"', out);
	for (const unsigned char *at = (const unsigned char *)text; *at != '\0'; at++) {
		if (*at == '"' || *at == '\\') {
			fprintf(out, "\\%c", *at);
		} else if (!plain && (*at < ' ' || *at > '~')) {
			fprintf(out, "\\x%02x", *at);
		} else {
			fputc(*at, out);
		}
	}
	fputc('"', out);
}

void attribute_write_text(const char *name, const char *value, FILE *out)
{
	fprintf(out, "\t%s=", name);
	text_write(value, out);
	fputc('\n', out);
}

static void tag_write(const char *name, const Vx__Tag *tag, FILE *out)
{
	char *text = record_alloc(strlen(tag->name) + strlen(tag->value) + 2, 1);

	sprintf(text, "%s=%s", tag->name, tag->value);
	attribute_write_text(name, text, out);
	free(text);
}

/* V138: this only says that the plexes lack data, so it is read as an invalid link. */
static void link_write_kind(const char *name, const Vx__Link *link, FILE *out)
{
	if (link != NULL) {
		attribute_write_text(name,
				     enum_word(protobuf_c_enum_descriptor_get_value(
					     &vx__link_kind__descriptor, (int)link->kind)),
				     out);
	}
}

static void value_write(const char *name, const ProtobufCFieldDescriptor *field, const void *value,
			FILE *out)
{
	if (field->type == PROTOBUF_C_TYPE_STRING) {
		attribute_write_text(name, *(char *const *)value, out);
	} else if (field->descriptor == &vx__tag__descriptor) {
		tag_write(name, *(Vx__Tag *const *)value, out);
	} else if (field->descriptor == &vx__link__descriptor) {
		link_write_kind(name, *(Vx__Link *const *)value, out);
	} else if (field->type == PROTOBUF_C_TYPE_BOOL) {
		attribute_write_text(name, *(const protobuf_c_boolean *)value ? "on" : "off", out);
	} else if (field->type == PROTOBUF_C_TYPE_ENUM) {
		const ProtobufCEnumValue *known = protobuf_c_enum_descriptor_get_value(
			field->descriptor, *(const int *)value);

		attribute_write_text(name, known != NULL ? enum_word(known) : "UNKNOWN", out);
	} else if (field_has_64_bits(field)) {
		fprintf(out, "\t%s=%" PRIu64 "\n", name, *(const uint64_t *)value);
	} else if (field->type == PROTOBUF_C_TYPE_UINT32) {
		fprintf(out, strcmp(name, "mode") == 0 ? "\t%s=%#o\n" : "\t%s=%u\n", name,
			*(const uint32_t *)value);
	}
}

/* The zero of an enum has a name that tells the reader something, so it is never left out. */
static bool value_is_empty(const ProtobufCFieldDescriptor *field, const void *value)
{
	static const uint64_t zero;

	if (field->type == PROTOBUF_C_TYPE_STRING) {
		return (*(char *const *)value)[0] == '\0';
	}
	return field->type != PROTOBUF_C_TYPE_ENUM &&
	       memcmp(value, &zero, field_value_size(field)) == 0;
}

void attribute_write(const ProtobufCMessage *message, const ProtobufCFieldDescriptor *field,
		     bool brief, FILE *out)
{
	const char *place = (const char *)message + field->offset;

	if (field->label == PROTOBUF_C_LABEL_REPEATED) {
		size_t count = *(const size_t *)((const char *)message + field->quantifier_offset);

		for (size_t i = 0; i < count; i++) {
			value_write(attribute_name(field), field,
				    *(char *const *)place + i * field_value_size(field), out);
		}
	} else if (!brief || !value_is_empty(field, place)) {
		value_write(attribute_name(field), field, place, out);
	}
}

void attribute_write_part(const char *prefix, const void *part, FILE *out)
{
	const ProtobufCMessage *message = part;

	for (unsigned int i = 0; message != NULL && i < message->descriptor->n_fields; i++) {
		const ProtobufCFieldDescriptor *field = &message->descriptor->fields[i];
		const void *place = (const char *)part + field->offset;
		char name[VX_WORD_MAX];

		snprintf(name, sizeof(name), "%s.%s", prefix, field->name);
		if (field->type == PROTOBUF_C_TYPE_MESSAGE) {
			attribute_write_part(name, *(void *const *)place, out);
		} else if (!value_is_empty(field, place)) {
			value_write(name, field, place, out);
		}
	}
}

/* ---- reading ---- */

static const char *number_read(const char *value, int base, uint64_t *out_number)
{
	char *end;

	if (!isdigit((unsigned char)value[0])) {
		return NULL;
	}
	errno = 0;
	*out_number = strtoull(value, &end, base);
	return errno == 0 ? end : NULL;
}

bool attribute_read_number(const char *value, int base, uint64_t max, uint64_t *out_number)
{
	const char *end = number_read(value, base, out_number);

	return end != NULL && *end == '\0' && *out_number <= max;
}

bool attribute_read_size(const char *value, uint64_t *out_sectors)
{
	static const char units[] = "sbkmgtp";
	static const unsigned int shift[] = { 0, 0, 1, 11, 21, 31, 41 };
	const char *end = number_read(value, 10, out_sectors);
	const char *unit = units;

	if (end != NULL && *end != '\0') {
		unit = end[1] == '\0' ? strchr(units, tolower((unsigned char)*end)) : NULL;
	}
	if (end == NULL || unit == NULL || *out_sectors > VX_SECTORS_MAX >> shift[unit - units]) {
		return false;
	}
	*out_sectors <<= shift[unit - units];
	return true;
}

static const char *enum_read(const ProtobufCEnumDescriptor *type, const char *value, int *out,
			     char *why)
{
	snprintf(why, VX_REASON_MAX, "one of");
	for (unsigned int i = 0; i < type->n_values; i++) {
		if (strcasecmp(value, enum_word(&type->values[i])) == 0) {
			*out = type->values[i].value;
			return NULL;
		}
		text_append(why, VX_REASON_MAX, " %s", enum_word(&type->values[i]));
	}
	return why;
}

static const char *switch_read(const char *value, protobuf_c_boolean *out)
{
	static const char *const on[] = { "on", "yes", "true" };
	static const char *const off[] = { "off", "no", "false" };

	*out = word_is_listed(value, on, VX_COUNT_OF(on));
	return *out || word_is_listed(value, off, VX_COUNT_OF(off)) ? NULL : "on or off";
}

static Vx__Tag *tag_read(const char *value)
{
	Vx__Tag *tag = PROTO_NEW(vx__tag, Vx__Tag);
	size_t length = strcspn(value, "=");

	proto_string_set(&tag->name, value);
	tag->name[length] = '\0';
	proto_string_set(&tag->value, value[length] == '=' ? value + length + 1 : "");
	return tag;
}

static const char *integer_read(const ProtobufCFieldDescriptor *field, const char *value,
				void *place)
{
	bool octal = strcmp(field->name, "mode") == 0;
	uint64_t number;

	if (field->type == PROTOBUF_C_TYPE_UINT64 && attribute_is_size(field)) {
		return attribute_read_size(value, place)
			       ? NULL
			       : "a number of sectors, or a size such as 200m,";
	}
	if (field_has_64_bits(field)) {
		return attribute_read_number(value, 10, UINT64_MAX, place) ? NULL : "a number";
	}
	if (field->type != PROTOBUF_C_TYPE_UINT32 ||
	    !attribute_read_number(value, octal ? 8 : 10, UINT32_MAX, &number)) {
		return octal ? "an octal number" : "a number";
	}
	*(uint32_t *)place = (uint32_t)number;
	return NULL;
}

const ProtobufCFieldDescriptor *attribute_find_part(ProtobufCMessage **message, const char *key)
{
	const size_t length = strcspn(key, ".");
	char name[VX_WORD_MAX];

	snprintf(name, sizeof(name), "%.*s", (int)length, key);

	const ProtobufCFieldDescriptor *field = attribute_find((*message)->descriptor, name);
	const ProtobufCMessageDescriptor *type = field != NULL ? field->descriptor : NULL;

	if (key[length] == '\0') {
		return field;
	}
	if (type != &vx__link__descriptor && type != &vx__link_base__descriptor &&
	    type != &vx__store__descriptor) {
		return NULL;
	}

	ProtobufCMessage **part = (ProtobufCMessage **)((char *)*message + field->offset);

	if (*part == NULL) {
		protobuf_c_message_init(type, *part = record_alloc(1, type->sizeof_message));
	}
	*message = *part;
	return attribute_find_part(message, key + length + 1);
}

const char *attribute_read(ProtobufCMessage *message, const ProtobufCFieldDescriptor *field,
			   const char *value, char *why)
{
	char *place = (char *)message + field->offset;

	if (field->label == PROTOBUF_C_LABEL_REPEATED) {
		size_t *count = (size_t *)((char *)message + field->quantifier_offset);
		size_t size = field_value_size(field);
		char **list = (char **)place;

		if (*count == VX_OPERANDS_MAX) {
			return "a shorter list";
		}
		*list = proto_grow(*list, *count, size);
		place = memset(*list + (*count)++ * size, 0, size);
	}
	if (field->type == PROTOBUF_C_TYPE_STRING) {
		proto_string_set((char **)place, value);
		return NULL;
	}
	if (field->descriptor == &vx__tag__descriptor) {
		*(Vx__Tag **)place = tag_read(value);
		return NULL;
	}
	if (field->descriptor == &vx__link__descriptor) {
		Vx__Link **link = (Vx__Link **)place;

		*link = *link ?: PROTO_NEW(vx__link, Vx__Link);
		(*link)->fault = VX__LINK_FAULT__LINK_LOST;
		return enum_read(&vx__link_kind__descriptor, value, (int *)&(*link)->kind, why);
	}
	if (field->type == PROTOBUF_C_TYPE_BOOL) {
		return switch_read(value, (protobuf_c_boolean *)place);
	}
	if (field->type == PROTOBUF_C_TYPE_ENUM) {
		return enum_read(field->descriptor, value, (int *)place, why);
	}
	return integer_read(field, value, place);
}
