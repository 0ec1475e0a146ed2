/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Prints a listing in the form that the options of vxprint select. */
#ifndef VX_CMD_PRINT_LISTING_H
#define VX_CMD_PRINT_LISTING_H

#include "vxconfigd/cmd/records/format.h"
#include "vxconfigd/cmd/print/json.h"

enum listing_form {
	FORM_PLAIN,
	FORM_TYPED,
	FORM_LONG,
	FORM_NAMES,
	FORM_DESCRIPTION,
	FORM_ATTRIBUTES, /* a description with one line for each record */
};

struct listing_style {
	enum listing_form form;
	const struct format *format[LISTING_CLASS_COUNT]; /* overrides the form; may be NULL */
	bool header;
	bool all_headers; /* FORM_TYPED: also those of classes that do not occur */
};

void print_listing(const struct listing *list, const struct listing_style *style, FILE *out);

/* Prints the numbers of a group's records. */
void print_listing_summary(const Vx__Config *config, bool header, FILE *out);
void print_listing_summary_json(const Vx__Config *config, struct json_object *object);

#endif
