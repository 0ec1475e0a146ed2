/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The fields of records, as vxprint -F prints them and vxprint -e compares them. Pure.
 *
 * A field is an attribute of a description (describe/attribute.h), or is derived from the records.
 * Its name may have the prefix of a record type, "pl_state", and may follow links to related
 * records: "v_plex.pl_subdisk.sd_dm_name".
 */
#ifndef VX_CMD_FIELD_H
#define VX_CMD_FIELD_H

#include <stdio.h>

#include "vxconfigd/cmd/print/listing.h"

#define FIELD_STEPS_MAX 4
#define FIELD_NAME_CHARACTERS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_"

enum field_kind {
	FIELD_TEXT,
	FIELD_WORD, /* a state or the like: its case does not matter */
	FIELD_NUMBER,
	FIELD_SECTORS,
	FIELD_OCTAL,
	FIELD_SWITCH,
};

struct field_value {
	enum field_kind kind;
	uint64_t number;
	char *text; /* NULL for the numeric kinds */
};

struct field_values {
	struct field_value *value;
	size_t count;
};

/* What one name means for one class of records. Both are NULL if the class has no such field. */
struct field_source {
	const struct field_row *derived;
	const ProtobufCFieldDescriptor *stored;
};

struct field {
	struct field_source step[FIELD_STEPS_MAX][LISTING_CLASS_COUNT];
	size_t step_count;
	bool numeric;
	bool list; /* a record may have several values */
};

/* Where a format or a pattern is wrong, and why. */
struct syntax_error {
	size_t position; /* in characters, from 1 */
	char reason[160];
};

/* Fills in the error for the place `at` in text. Returns -VX_E_SYNTAX. */
__attribute__((format(printf, 4, 5))) int syntax_fail(struct syntax_error *error, const char *text,
						      const char *at, const char *format, ...);
/* Counts the characters of length bytes of UTF-8. */
size_t syntax_characters(const char *text, size_t length);

/* Resolves the name of length bytes at `at` in text. Returns 0 or -VX_E_SYNTAX. */
[[nodiscard]] int field_parse(const char *text, const char *at, size_t length,
			      struct field *out_field, struct syntax_error *error);
/* Makes the field apply to records of this class only. */
void field_restrict(struct field *field, enum listing_class class);

/* Appends the record's values. Returns false if the field does not apply to its class. */
bool field_get(const struct field *field, const struct listing *list,
	       const struct listing_item *item, struct field_values *values);

/* Writes the derived fields that VxVM's descriptions have, as attributes that vxmake ignores. */
void field_write_derived(const struct listing *list, const struct listing_item *item, FILE *out);

/* Appends a value. The text is copied. */
void field_values_add(struct field_values *values, enum field_kind kind, uint64_t number,
		      const char *text);
void field_values_free(struct field_values *values);

#endif
