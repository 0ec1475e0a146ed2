/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A value of VXHA-MIB, and how one is made from a member of a JSON object. Pure. */
#ifndef VX_AGENT_SNMP_VALUE_H
#define VX_AGENT_SNMP_VALUE_H

#include <stdint.h>

#define MIB_TEXT_MAX 255 /* bytes of a VxhaText */

struct json_object;

enum mib_type { MIB_INTEGER, MIB_GAUGE, MIB_COUNTER, MIB_TEXT };

struct mib_value {
	enum mib_type type;
	uint32_t number;
	char text[MIB_TEXT_MAX + 1];
};

/* The words of an enumeration count from 2, and end with NULL. Any other word is unknown(1). */
#define MIB_UNKNOWN 1
#define MIB_TRUE 1 /* TruthValue */
#define MIB_FALSE 2

enum field_kind {
	FIELD_TEXT,  /* escaped as text_escape() does it, and cut between two characters */
	FIELD_WORD,  /* an enumeration */
	FIELD_TRUTH, /* false if the member is missing */
	FIELD_COUNT, /* a Gauge32, which stays at its limits */
	FIELD_MIB,   /* bytes, as a Gauge32 of whole mebibytes */
};

struct field {
	const char *key;
	enum field_kind kind;
	const char *const *words;
};

/* These accept any JSON, and NULL. A missing member, or one of another type, is NULL, "" or 0. */
struct json_object *value_member(struct json_object *object, const char *key);
struct json_object *value_item(struct json_object *array, uint32_t position);
uint32_t value_item_count(struct json_object *array);
const char *value_string(struct json_object *object, const char *key);
uint32_t value_count(struct json_object *object, const char *key);
void value_of_field(struct json_object *object, const struct field *field, struct mib_value *out);

void value_set_number(struct mib_value *out, enum mib_type type, uint32_t number);
void value_set_text(struct mib_value *out, const char *text);

#endif
