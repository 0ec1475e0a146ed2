// SPDX-License-Identifier: GPL-2.0-or-later
/* The types of attributes. */
#include "vxconfigd/plan/work/attributes.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/limits.h"
#include "base/format/map_size.h"
#include "base/size.h"
#include "base/text.h"
#include "vxconfigd/api/messages.h"
#include "vxconfigd/metadata/record/record.h"

#define COMMENT_BYTES_MAX 40 /* as in VxVM */
#define ACCOUNT_BYTES_MAX 64
#define DIGITS "0123456789"
/* '@' and '\' occur in the names of directory services, '$' in those of machine accounts. */
#define ACCOUNT_CHARACTERS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ" DIGITS "._-@\\$"

struct type {
	/* Returns NULL, or what is wrong; "": the value is no number from min to max. */
	const char *(*decode)(const struct type *type, const char *text, uint64_t *out_number);
	unsigned int min, max;
	const char *words, *needed;
};

static const char *decode_number(const struct type *type, const char *text, uint64_t *out_number)
{
	size_t length = strspn(text, DIGITS);

	*out_number = strtoull(text, NULL, 10);
	if (length < 1 || length > 9 || text[length] != '\0' || *out_number < type->min ||
	    *out_number > type->max) {
		return type->needed ?: "";
	}
	return NULL;
}

/* 0 stands for the default. */
static const char *decode_copy_count(const struct type *type, const char *text,
				     uint64_t *out_number)
{
	*out_number = strcmp(text, "all") == 0 ? type->max : 0;
	return text_list_has("all default", text) ? NULL : decode_number(type, text, out_number);
}

static const char *decode_choice(const struct type *type, const char *text, uint64_t *out_number)
{
	int place = text_list_find(type->words, text, strlen(text));

	*out_number = (uint64_t)place;
	return place >= 0 ? NULL : type->needed;
}

static const char *decode_size(const struct type *type, const char *text, uint64_t *out_number)
{
	bool valid = size_parse(text, out_number) == 0 && *out_number > 0 &&
		     *out_number <= type->max && *out_number % ALLOCATE_ALIGN_SECTORS == 0;

	return valid ? NULL : type->needed;
}

static const char *decode_power_of_two(const struct type *type, const char *text,
				       uint64_t *out_number)
{
	bool valid = decode_size(type, text, out_number) == NULL && *out_number >= type->min &&
		     (*out_number & (*out_number - 1)) == 0;

	return valid ? NULL : type->needed;
}

/* In the record, 0 stands for the default. */
static const char *decode_mode(const struct type *type, const char *text, uint64_t *out_number)
{
	*out_number = strtoull(text, NULL, 8);
	if (text[strspn(text, "01234567")] != '\0' || *out_number == 0 || *out_number > type->max) {
		return "an octal number from 1 to 0777, such as 0660";
	}
	return NULL;
}

static const char *decode_comment(const struct type *type, const char *text, uint64_t *out_length)
{
	*out_length = strlen(text);
	if (*out_length > type->max) {
		return "is longer than 40 bytes";
	}
	return text_is_plain(text) ? NULL : "is not one line of text in UTF-8";
}

static const char *decode_account(const struct type *type, const char *text, uint64_t *out_length)
{
	*out_length = strlen(text);
	if (*out_length == 0 || *out_length > type->max || text[0] == '-' ||
	    strspn(text, ACCOUNT_CHARACTERS) != *out_length) {
		return "a name of at most 64 characters or a number";
	}
	/* To chown(2), the highest number means "leave it as it is". */
	if (strspn(text, DIGITS) == *out_length && strtoull(text, NULL, 10) >= UINT32_MAX) {
		return "the highest id is 4294967294";
	}
	return NULL;
}

/* The number is 0 for the words that let any two disks do. */
static const char *decode_tag_name(const struct type *type, const char *text, uint64_t *out_number)
{
	*out_number = !text_list_has(type->words, text);
	if (!record_name_valid(text)) {
		return "enclosure, the name of another tag, or disk";
	}
	return text_list_has("no off none", text)
		       ? "mirror=disk lifts the rule; layout=nomirror omits mirrors"
		       : NULL;
}

static const char *decode_yes_or_on(const struct type *type, const char *text, uint64_t *out_number)
{
	const char *wrong = decode_choice(type, text, out_number);

	*out_number %= 2;
	return wrong;
}

#define ANY_TEXT .decode = NULL
#define NUMBER(low, high, hint) \
	.decode = decode_number, .min = (low), .max = (high), .needed = (hint)
#define COPY_COUNT .decode = decode_copy_count, .min = 1, .max = VX_COPIES_MAX
#define CHOICE(list, hint) .decode = decode_choice, .words = (list), .needed = (hint)
#define SWITCH CHOICE("off on", "on or off")
#define YES_OR_ON \
	.decode = decode_yes_or_on, .words = "off on no yes", .needed = "on or yes, off or no"
#define ALIGNED_SIZE(high, hint) .decode = decode_size, .max = (high), .needed = (hint)
#define POWER_OF_TWO(low, high, hint) \
	.decode = decode_power_of_two, .min = (low), .max = (high), .needed = (hint)
#define FILE_MODE .decode = decode_mode, .max = 0777
#define COMMENT .decode = decode_comment, .max = COMMENT_BYTES_MAX
#define ACCOUNT .decode = decode_account, .max = ACCOUNT_BYTES_MAX
#define TAG_NAME .decode = decode_tag_name, .words = "disk yes on"

static const struct row {
	const char *key;
	size_t offset;
	enum verb_id only; /* VERB_COUNT: for every verb */
	struct type type;
} rows[] = {
#define ATTRIBUTE(name, type) { #name, offsetof(struct attributes, name), VERB_COUNT, { type } },
#define NARROWER(tool, verb, name, type) \
	{ #name, offsetof(struct attributes, name), VERB_##tool##_##verb, { type } },
#include "vxconfigd/api/attributes.def"
};

static int value_decode_for(enum verb_id verb, struct value *value, const char *tool,
			    Vx__Reply *reply)
{
	const struct type *type = NULL;
	char range[64];

	for (const struct row *row = rows; row < rows + VX_COUNT_OF(rows); row++) {
		if (strcmp(row->key, value->key) == 0 &&
		    (row->only == verb || (row->only == VERB_COUNT && type == NULL))) {
			type = &row->type;
		}
	}
	if (type == NULL || type->decode == NULL) {
		return 0;
	}

	const char *why = type->decode(type, value->text, &value->number);

	snprintf(range, sizeof(range), "a number from %u to %u is needed", type->min, type->max);
	return why == NULL ? 0
			   : message_add(reply, tool, MSG_ATTR_INVALID, value->key, value->text,
					 why[0] != '\0' ? why : range);
}

int value_decode(struct value *value, const char *tool, Vx__Reply *reply)
{
	return value_decode_for(VERB_COUNT, value, tool, reply);
}

static const char *verb_sent_attrs(const struct verb *verb)
{
	return verb->sent.differs ? verb->sent.attrs : verb->attrs;
}

int attributes_check(const struct verb *verb, const Vx__Request *request, Vx__Reply *reply)
{
	const char *known = verb_sent_attrs(verb);

	for (size_t i = 0; i < request->n_attr && !text_list_has(known, "*"); i++) {
		if (!text_list_has(known, request->attr[i]->key)) {
			return message_add(reply, request->tool, MSG_ATTR_UNKNOWN,
					   request->attr[i]->key, known ?: "none");
		}
	}
	return 0;
}

int attributes_decode(const struct verb *verb, const Vx__Request *request,
		      struct attributes *out_attrs, Vx__Reply *reply)
{
	int error = 0;

	for (const struct row *row = rows; error == 0 && row < rows + VX_COUNT_OF(rows); row++) {
		struct value *value = (struct value *)((char *)out_attrs + row->offset);

		*value = (struct value){ .key = row->key };
		for (size_t i = 0; i < request->n_attr; i++) {
			if (strcmp(request->attr[i]->key, row->key) == 0 &&
			    text_list_has(verb_sent_attrs(verb), row->key)) {
				value->text = request->attr[i]->value;
			}
		}
		if (value->text != NULL) {
			error = value_decode_for(verb->id, value, request->tool, reply);
		}
	}
	return error;
}
