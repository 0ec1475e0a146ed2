// SPDX-License-Identifier: GPL-2.0-or-later
/* Makes records of the words of a description, and joins each to its owner by name. */
#include "vxconfigd/describe/description_reader.h"

#include <assert.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "base/bits.h"
#include "base/errors.h"
#include "base/limits.h"
#include "base/proto.h"
#include "base/text.h"
#include "vxconfigd/describe/attribute.h"
#include "vxconfigd/describe/description.h"

/* The bits of description_reader.given that stand for no field of the record. */
#define GIVEN_OWNER 127
#define GIVEN_DISK 126
#define GIVEN_HEAD 112 /* and up: the fields of a backup's version */

int reader_fail(struct description_reader *reader, const char *format, ...)
{
	char text[VX_REASON_MAX];
	int used = reader->line != 0 ? snprintf(text, sizeof(text), "line %u: ", reader->line) : 0;
	va_list args;

	va_start(args, format);
	vsnprintf(text + used, sizeof(text) - (size_t)used, format, args);
	va_end(args);
	text_escape(text, reader->reason, VX_REASON_MAX);
	return -VX_E_SYNTAX;
}

/* ---- records ---- */

/* The pointers of a record's union share one place. */
static ProtobufCMessage *item_message(const Vx__Described *item)
{
	return (ProtobufCMessage *)item->record->dg;
}

static char **item_name(const Vx__Described *item)
{
	return item->record->kind_case == VX__RECORD__KIND_DG ? &item->record->dg->name
							      : &item->record->dm->name;
}

const char *described_name(const Vx__Described *item)
{
	return *item_name(item);
}

static const char *item_type(const Vx__Described *item)
{
	return attribute_type_word(item_message(item)->descriptor);
}

static bool name_is_valid(const char *name)
{
	size_t length = strspn(name, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"
				     "0123456789_-.");

	return length > 0 && length <= VX_NAME_MAX && name[length] == '\0' && name[0] != '-' &&
	       name[0] != '.';
}

static int reader_check_name(struct description_reader *reader, const char *name)
{
	return name_is_valid(name) ? 0
				   : reader_fail(reader,
						 "\"%.64s\" is not a valid name: 1 to %d letters, "
						 "digits, '_', '-', '.'",
						 name, VX_NAME_MAX);
}

static int reader_new_item(struct description_reader *reader, const char *type, const char *name,
			   Vx__Described **out_item)
{
	const ProtobufCFieldDescriptor *kind = attribute_find(&vx__record__descriptor, type);
	const ProtobufCMessageDescriptor *message = kind->descriptor;
	size_t count = reader->description != NULL ? reader->description->n_item : 0;
	Vx__Described *item;

	if (reader_check_name(reader, name) != 0) {
		return -VX_E_SYNTAX;
	}
	if (count >= VX_DESCRIPTION_RECORDS_MAX ||
	    reader->member_count >= VX_DESCRIPTION_RECORDS_MAX) {
		(void)reader_fail(reader, "more than %d records", VX_DESCRIPTION_RECORDS_MAX);
		return -VX_E_SYNTAX; /* The analyzer cannot see that reader_fail() returns this. */
	}
	item = PROTO_NEW(vx__described, Vx__Described);
	item->line = reader->line;
	item->record = PROTO_NEW(vx__record, Vx__Record);
	item->record->kind_case = (Vx__Record__KindCase)kind->id;
	item->record->dg = record_alloc(1, message->sizeof_message);
	protobuf_c_message_init(message, item->record->dg);
	proto_string_set(item_name(item), name);
	*out_item = item;
	return 0;
}

bool reader_is_type(const char *word)
{
	return attribute_find(&vx__record__descriptor, word) != NULL;
}

static bool reader_was_given(const struct description_reader *reader, const char *name)
{
	const ProtobufCMessageDescriptor *type = item_message(reader->item)->descriptor;

	return bits_get(reader->given, (uint32_t)(attribute_find(type, name) - type->fields));
}

/* A subdisk says where data lies, so no part of its place has a default. */
static int reader_end_record(struct description_reader *reader)
{
	Vx__Described *item = reader->item;
	const char *missing = NULL;

	if (item != NULL && item->record->kind_case == VX__RECORD__KIND_VOL) {
		Vx__Vol *vol = item->record->vol;

		item->has_minor = reader_was_given(reader, "minor");
		/* V235: a printed description has a guid, and says exclusive=off also if nobody has
		 * chosen that. */
		if (reader_was_given(reader, "exclusive") && !reader_was_given(reader, "guid") &&
		    !reader_was_given(reader, "declared_shared")) {
			vol->declared_shared = !vol->exclusive;
		}
	}
	if (item == NULL || item->record->kind_case != VX__RECORD__KIND_SD) {
		return 0;
	}
	item->has_offset = reader_was_given(reader, "plex_offset");
	item->has_column = reader_was_given(reader, "column");
	if (item->disk[0] == '\0') {
		missing = "disk (dm_name=)";
	} else if (!reader_was_given(reader, "disk_offset")) {
		missing = "offset on its disk (dm_offset=)";
	} else if (item->record->sd->len == 0) {
		missing = "length (len=)";
	} else {
		return 0;
	}
	reader->line = item->line;
	return reader_fail(reader, "sd %s has no %s", described_name(item), missing);
}

int reader_begin(struct description_reader *reader, const char *type, const char *name)
{
	int error = reader_end_record(reader);

	if (error == 0 && !reader_is_type(type)) {
		error = reader_fail(reader, "\"%.64s\" is not a type of record (vol, plex, sd)",
				    type);
	}
	error = error == 0 ? reader_new_item(reader, type, name, &reader->item) : error;
	if (error != 0) {
		return error;
	}
	if (reader->description == NULL) {
		reader->description = PROTO_NEW(vx__description, Vx__Description);
	}
	PROTO_ADD(reader->description->item, reader->description->n_item, reader->item);
	memset(reader->given, 0, sizeof(reader->given));
	reader->listed = 0;
	return 0;
}

/* ---- attributes ---- */

static int reader_mark(struct description_reader *reader, const char *key, ptrdiff_t bit)
{
	if (bits_get(reader->given, (uint32_t)bit)) {
		return reader_fail(reader, "%s %s: %s is given twice", item_type(reader->item),
				   described_name(reader->item), key);
	}
	bits_put(reader->given, (uint32_t)bit, true);
	return 0;
}

/* A subdisk in a list may have its place behind a colon: OFFSET, or COLUMN/OFFSET. */
static int member_read_place(struct description_reader *reader, Vx__Described *item, char *place)
{
	char *slash = strchr(place, '/');
	uint64_t column = 0;

	if (slash != NULL) {
		*slash = '\0';
	}
	if ((slash != NULL && !attribute_read_number(place, 10, UINT32_MAX, &column)) ||
	    !attribute_read_size(slash != NULL ? slash + 1 : place,
				 &item->record->sd->plex_offset)) {
		return reader_fail(reader, "the place of sd %s is not OFFSET or COLUMN/OFFSET",
				   described_name(item));
	}
	item->record->sd->column = (uint32_t)column;
	item->has_column = slash != NULL;
	item->has_offset = true;
	return 0;
}

static int reader_list(struct description_reader *reader, const char *type, char *list)
{
	char *rest = NULL;
	int error = 0;

	for (char *name = strtok_r(list, ", \t", &rest); name != NULL && error == 0;
	     name = strtok_r(NULL, ", \t", &rest)) {
		char *colon = strcmp(type, "sd") == 0 ? strchr(name, ':') : NULL;
		Vx__Described *member = NULL;

		if (colon != NULL) {
			*colon = '\0';
		}
		if (reader_new_item(reader, type, name, &member) != 0) {
			return -VX_E_SYNTAX;
		}
		PROTO_ADD(reader->member, reader->member_count, member);
		proto_string_set(&member->owner, described_name(reader->item));
		member->existing = true;
		member->position = ++reader->listed;
		error = colon != NULL ? member_read_place(reader, member, colon + 1) : 0;
	}
	return error;
}

enum link_kind { LINK_OWNER, LINK_DISK, LINK_UDID, LINK_MEMBERS, LINK_LOG };

static const struct link {
	const char *key;
	Vx__Record__KindCase record;
	enum link_kind kind;
} links[] = {
	{ "udid", VX__RECORD__KIND_DM, LINK_UDID },
	{ "upper_name", VX__RECORD__KIND_VOL, LINK_OWNER },
	{ "plex", VX__RECORD__KIND_VOL, LINK_MEMBERS },
	{ "v_name", VX__RECORD__KIND_PLEX, LINK_OWNER },
	{ "sd", VX__RECORD__KIND_PLEX, LINK_MEMBERS },
	{ "log_sd", VX__RECORD__KIND_PLEX, LINK_LOG },
	{ "pl_name", VX__RECORD__KIND_SD, LINK_OWNER },
	{ "dm_name", VX__RECORD__KIND_SD, LINK_DISK },
	{ "disk", VX__RECORD__KIND_SD, LINK_DISK },
};

static int reader_link(struct description_reader *reader, const struct link *link, char *value)
{
	Vx__Described *item = reader->item;

	if (value[0] == '\0') {
		return 0;
	}
	switch (link->kind) {
	case LINK_OWNER:
		proto_string_set(&item->owner, value);
		return reader_check_name(reader, value)
			       ?: reader_mark(reader, link->key, GIVEN_OWNER);
	case LINK_DISK:
		proto_string_set(&item->disk, value);
		return reader_check_name(reader, value)
			       ?: reader_mark(reader, link->key, GIVEN_DISK);
	case LINK_UDID:
		proto_string_set(&item->disk, value);
		return reader_mark(reader, link->key, GIVEN_DISK);
	case LINK_MEMBERS:
		return reader_list(reader, link->key, value);
	case LINK_LOG:
		item->record->plex->is_log = true;
		return reader_list(reader, "sd", value);
	}
	abort();
}

static int reader_field(struct description_reader *reader, ProtobufCMessage *message,
			const ProtobufCFieldDescriptor *field, const char *key, const char *value)
{
	ptrdiff_t index = field - message->descriptor->fields;
	bool of_head = message == &reader->description->base;
	char why[VX_REASON_MAX];
	const char *needed;

	assert(of_head ? GIVEN_HEAD + index < GIVEN_DISK : index < GIVEN_HEAD);
	if (field->label != PROTOBUF_C_LABEL_REPEATED && strchr(key, '.') == NULL &&
	    reader_mark(reader, key, of_head ? GIVEN_HEAD + index : index) != 0) {
		return -VX_E_SYNTAX;
	}
	if (strlen(value) >= VX_REASON_MAX) {
		return reader_fail(reader, "%s: the value is longer than %d bytes", key,
				   VX_REASON_MAX - 1);
	}
	needed = attribute_read(message, field, value, why);
	return needed == NULL ? 0
			      : reader_fail(reader, "%s=%.64s: %s is needed", key, value, needed);
}

int reader_attribute(struct description_reader *reader, const char *key, char *value)
{
	const ProtobufCFieldDescriptor *field;
	ProtobufCMessage *message;

	if (reader->item == NULL) {
		return reader_fail(reader,
				   "attribute %.64s comes before the first record (vol, plex, sd)",
				   key);
	}
	for (size_t i = 0; i < VX_COUNT_OF(links); i++) {
		if (links[i].record == reader->item->record->kind_case &&
		    strcasecmp(key, links[i].key) == 0) {
			return reader_link(reader, &links[i], value);
		}
	}
	message = item_message(reader->item);
	field = attribute_find_part(&message, key);
	if (field == NULL && message->descriptor == &vx__dg__descriptor &&
	    strcasecmp(key, "item") != 0) {
		message = &reader->description->base;
		field = attribute_find(message->descriptor, key);
	}
	if (field != NULL && !attribute_is_link(field) && strcmp(field->name, "name") != 0) {
		return reader_field(reader, message, field, key, value);
	}
	return attribute_is_ignored(key)
		       ? 0
		       : reader_fail(reader, "%s %s: unknown attribute \"%.64s\"",
				     item_type(reader->item), described_name(reader->item), key);
}

int reader_word(struct description_reader *reader, char *word)
{
	char *offset = strchr(word, ',');
	char *length = offset != NULL ? strchr(offset + 1, ',') : NULL;

	if (reader->item == NULL || reader->item->record->kind_case != VX__RECORD__KIND_SD ||
	    length == NULL) {
		return reader_fail(reader,
				   "\"%.64s\" is neither a type of record (vol, plex, sd) nor "
				   "ATTRIBUTE=VALUE",
				   word);
	}
	*offset++ = '\0';
	*length++ = '\0';
	return reader_attribute(reader, "dm_name", word) ?:
		       reader_attribute(reader, "dm_offset", offset) ?:
			       reader_attribute(reader, "len", length);
}

/* ---- the lists of members ---- */

/* The group's name does not share the space of the other names. */
static int item_compare(const void *left, const void *right)
{
	const Vx__Described *a = *(const Vx__Described *const *)left;
	const Vx__Described *b = *(const Vx__Described *const *)right;
	int order = (a->record->kind_case == VX__RECORD__KIND_DG) -
		    (b->record->kind_case == VX__RECORD__KIND_DG);

	return order != 0 ? order : strcmp(described_name(a), described_name(b));
}

static int reader_check_unique(struct description_reader *reader, Vx__Described **sorted,
			       size_t count)
{
	for (size_t i = 1; i < count; i++) {
		const Vx__Described *a = sorted[i - 1];
		const Vx__Described *b = sorted[i];

		reader->line = a->line > b->line ? a->line : b->line;
		if (a->record->kind_case == VX__RECORD__KIND_DG) {
			return reader_fail(reader, "a second disk group; describe only one");
		}
		if (item_compare(&a, &b) == 0) {
			return reader_fail(reader, "%s is described twice, also in line %u",
					   described_name(a), a->line + b->line - reader->line);
		}
	}
	return 0;
}

static int member_merge_place(struct description_reader *reader, Vx__Described *item,
			      const Vx__Described *listed)
{
	Vx__Sd *sd = item->record->sd;
	const Vx__Sd *place = listed->record->sd;

	if ((item->has_offset && listed->has_offset && sd->plex_offset != place->plex_offset) ||
	    (item->has_column && listed->has_column && sd->column != place->column)) {
		return reader_fail(reader, "sd %s has another place in its record in line %u",
				   sd->name, item->line);
	}
	sd->plex_offset = listed->has_offset ? place->plex_offset : sd->plex_offset;
	sd->column = listed->has_column ? place->column : sd->column;
	item->has_offset |= listed->has_offset;
	item->has_column |= listed->has_column;
	return 0;
}

static int member_merge(struct description_reader *reader, Vx__Described *item,
			const Vx__Described *listed)
{
	const char *name = described_name(item);

	reader->line = listed->line;
	if (item->record->kind_case != listed->record->kind_case) {
		return reader_fail(reader, "%s is listed as %s, but described as %s", name,
				   item_type(listed), item_type(item));
	}
	if (item->position != 0) {
		return reader_fail(reader, "%s %s is listed twice", item_type(item), name);
	}
	if (item->owner[0] != '\0' && strcmp(item->owner, listed->owner) != 0) {
		return reader_fail(reader, "%s lists %s, which belongs to %s by line %u",
				   listed->owner, name, item->owner, item->line);
	}
	proto_string_set(&item->owner, listed->owner);
	item->position = listed->position;
	return item->record->kind_case == VX__RECORD__KIND_SD
		       ? member_merge_place(reader, item, listed)
		       : 0;
}

/* A member that the description lacks becomes an item that stands for a record of the group. */
static int reader_join(struct description_reader *reader)
{
	Vx__Description *description = reader->description;
	size_t count = description->n_item;
	Vx__Described **sorted = record_alloc(count, sizeof(Vx__Described *));
	int error;

	memcpy(sorted, description->item, count * sizeof(Vx__Described *));
	qsort(sorted, count, sizeof(Vx__Described *), item_compare);
	error = reader_check_unique(reader, sorted, count);
	for (size_t i = 0; i < reader->member_count && error == 0; i++) {
		Vx__Described **listed = &reader->member[i];
		Vx__Described **item =
			bsearch(listed, sorted, count, sizeof(Vx__Described *), item_compare);

		if (item != NULL) {
			error = member_merge(reader, *item, *listed);
		} else {
			PROTO_ADD(description->item, description->n_item, *listed);
			*listed = NULL;
		}
	}
	free(sorted);
	return error;
}

int reader_end(struct description_reader *reader, int error, Vx__Description **out_description)
{
	if (error == 0 && reader->description == NULL) {
		reader->line = 0;
		error = reader_fail(reader, "no record is described");
	} else if (error == 0) {
		error = reader_end_record(reader) ?: reader_join(reader);
	}
	proto_free_list(reader->member, reader->member_count);
	if (error != 0) {
		proto_free(reader->description);
		return error;
	}
	*out_description = reader->description;
	return 0;
}
