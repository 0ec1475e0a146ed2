// SPDX-License-Identifier: GPL-2.0-or-later
/* Prints a listing in the form that the options of vxprint select. */
#include "vxconfigd/cmd/records/print_listing.h"

#include <stdlib.h>

#include "base/model/volume.h"
#include "vxconfigd/cmd/print/output.h"
#include "vxconfigd/cmd/print/print_record.h"
#include "vxconfigd/cmd/records/field.h"
#include "vxconfigd/describe/description.h"

#define SUMMARY_COUNTS 6

static void print_description(const struct listing *list, FILE *out)
{
	const struct description_style style = { .brief = false };
	struct description_writer *writer = description_writer_create(list->config, &style, out);

	for (size_t i = 0; i < list->count; i++) {
		description_write_attributes(writer, list->item[i].dg); /* a union of all classes */
		field_write_derived(list, &list->item[i], out);
		fputc('\n', out);
	}
	description_writer_free(writer);
}

/* Joins the lines of each record: a tab begins an attribute, and an empty line ends a record. */
static void print_attributes(const struct listing *list, FILE *out)
{
	char *text;
	size_t length;
	FILE *lines = memory_stream(&text, &length);

	print_description(list, lines);
	fclose(lines);
	for (size_t i = 0; i < length; i++) {
		if (text[i] == '\n' && i + 1 < length) {
			fputc(text[++i] == '\t' ? ' ' : '\n', out);
		} else {
			fputc(text[i], out);
		}
	}
	free(text);
}

static void print_form(const struct listing *list, const struct listing_style *style, bool header,
		       FILE *out)
{
	switch (style->form) {
	case FORM_PLAIN:
		print_record_plain(list, header, out);
		break;
	case FORM_TYPED:
		print_record_typed(list, header, style->all_headers, out);
		break;
	case FORM_LONG:
		print_record_long(list, out);
		break;
	case FORM_NAMES:
		for (size_t i = 0; i < list->count; i++) {
			print_text(listing_name(&list->item[i]), out);
			fputc('\n', out);
		}
		break;
	case FORM_DESCRIPTION:
		print_description(list, out);
		break;
	case FORM_ATTRIBUTES:
		print_attributes(list, out);
		break;
	}
}

/* The header comes first, if any record is printed in the form that it describes. */
static void print_mixed(const struct listing *list, const struct listing_style *style,
			unsigned int formatted, FILE *out)
{
	struct listing part = *list;

	part.count = 0;
	part.classes &= ~formatted;
	if (part.classes != 0) {
		print_form(&part, style, style->header, out);
	}
	for (size_t i = 0; i < list->count; i += part.count) {
		const struct format *format = style->format[list->item[i].class];

		part.item = &list->item[i];
		part.count = 1;
		if (format != NULL) {
			format_print(format, list, part.item, out);
			continue;
		}
		while (i + part.count < list->count &&
		       style->format[part.item[part.count].class] == NULL) {
			part.count++;
		}
		print_form(&part, style, false, out);
	}
}

void print_listing(const struct listing *list, const struct listing_style *style, FILE *out)
{
	unsigned int formatted = 0;

	for (int class = 0; class < LISTING_CLASS_COUNT; class++) {
		formatted |= style->format[class] != NULL ? LISTING_BIT(class) : 0;
	}
	if (formatted != 0) {
		print_mixed(list, style, formatted, out);
	} else {
		print_form(list, style, style->header, out);
	}
}

static void summary_count(const Vx__Config *config, size_t count[SUMMARY_COUNTS])
{
	count[0] = config->n_vol;
	count[1] = config->n_plex;
	count[2] = config->n_sd;
	count[3] = count[4] = 0;
	count[5] = config->n_dm;
	for_each_plex (plex, config) {
		count[3] += plex->vol_rid == 0;
	}
	for_each_subdisk (sd, config) {
		count[4] += sd->plex_rid == 0;
	}
}

void print_listing_summary(const Vx__Config *config, bool header, FILE *out)
{
	static const struct table_column column[SUMMARY_COUNTS] = {
		{ 8, false }, { 8, false }, { 8, false }, { 8, false }, { 8, false }, { 8, false },
	};
	struct table *table = table_new(column, SUMMARY_COUNTS);
	size_t count[SUMMARY_COUNTS];

	summary_count(config, count);
	if (header) {
		table_words(table, "VOLUMES PLEXES SUBDISKS PLEXFREE SDFREE DISKS");
	}
	for (size_t i = 0; i < SUMMARY_COUNTS; i++) {
		table_cell(table, "%zu", count[i]);
	}
	table_end_row(table);
	table_print(table, out);
}

void print_listing_summary_json(const Vx__Config *config, struct json_object *object)
{
	static const char *const key[SUMMARY_COUNTS] = {
		"volumes", "plexes", "subdisks", "free_plexes", "free_subdisks", "disks",
	};
	size_t count[SUMMARY_COUNTS];

	summary_count(config, count);
	json_add_text(object, "group", config->dg->name);
	for (size_t i = 0; i < SUMMARY_COUNTS; i++) {
		json_add_number(object, key[i], count[i]);
	}
}
