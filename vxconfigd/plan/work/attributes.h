/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The attributes of a request, decoded by their types (api/attributes.def). Pure. */
#ifndef VX_VXCONFIGD_PLAN_ATTRIBUTES_H
#define VX_VXCONFIGD_PLAN_ATTRIBUTES_H

#include <stdint.h>

#include "vxconfigd/api/verb.h"

struct value {
	const char *key;
	const char *text; /* as it was typed; NULL: it was not given */
	uint64_t number;  /* what its type makes of that; 0 if it was not given */
};

struct attributes {
#define ATTRIBUTE(name, type) struct value name;
#define NARROWER(tool, verb, name, type)
#include "vxconfigd/api/attributes.def"
};

static inline unsigned int value_or(const struct value *value, unsigned int fallback)
{
	return value->text != NULL ? (unsigned int)value->number : fallback;
}

/* Each of these returns 0, or the error of the message that it adds to the reply. */

/* Refuses an attribute that the verb does not take. */
[[nodiscard]] int attributes_check(const struct verb *verb, const Vx__Request *request,
				   Vx__Reply *reply);
/* The texts in out_attrs belong to the request. The last of two values counts. */
[[nodiscard]] int attributes_decode(const struct verb *verb, const Vx__Request *request,
				    struct attributes *out_attrs, Vx__Reply *reply);
/* Decodes a value that has its key and text from elsewhere, as the attribute of that name. */
[[nodiscard]] int value_decode(struct value *value, const char *tool, Vx__Reply *reply);

#endif
