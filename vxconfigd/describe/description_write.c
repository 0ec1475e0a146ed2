// SPDX-License-Identifier: GPL-2.0-or-later
/* Writes records as text. */
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "base/model/records.h"
#include "base/proto.h"
#include "vxconfigd/describe/attribute.h"
#include "vxconfigd/describe/description.h"

/* A plex of a volume, or a subdisk of a plex. */
struct member {
	uint64_t owner_rid, column, place;
	const void *record;
};

struct members {
	struct member *member; /* sorted by owner, column and place */
	size_t count;
};

struct description_writer {
	const Vx__Config *config;
	const struct description_style *style;
	FILE *out;
	struct members plexes, subdisks;
};

static int member_compare(const void *left, const void *right)
{
	const struct member *a = left;
	const struct member *b = right;

	if (a->owner_rid != b->owner_rid) {
		return a->owner_rid < b->owner_rid ? -1 : 1;
	}
	if (a->column != b->column) {
		return a->column < b->column ? -1 : 1;
	}
	return (a->place > b->place) - (a->place < b->place);
}

/* Returns the index of the owner's first member, or of what follows if it has none. */
static size_t members_first(const struct members *members, uint64_t owner_rid)
{
	size_t low = 0;
	size_t high = members->count;

	while (low < high) {
		size_t middle = low + (high - low) / 2;

		if (members->member[middle].owner_rid < owner_rid) {
			low = middle + 1;
		} else {
			high = middle;
		}
	}
	return low;
}

static const void *members_at(const struct members *members, size_t index, uint64_t owner_rid)
{
	return index < members->count && members->member[index].owner_rid == owner_rid
		       ? members->member[index].record
		       : NULL;
}

struct description_writer *description_writer_create(const Vx__Config *config,
						     const struct description_style *style,
						     FILE *out)
{
	struct description_writer *writer = record_alloc(1, sizeof(*writer));
	struct member *plex = record_alloc(config->n_plex, sizeof(*plex));
	struct member *sd = record_alloc(config->n_sd, sizeof(*sd));

	for (size_t i = 0; i < config->n_plex; i++) {
		const Vx__Plex *record = config->plex[i];

		plex[i] = (struct member){ record->vol_rid, 0, record->rid, record };
	}
	for (size_t i = 0; i < config->n_sd; i++) {
		const Vx__Sd *record = config->sd[i];

		sd[i] = (struct member){ record->plex_rid, record->column, record->plex_offset,
					 record };
	}
	qsort(plex, config->n_plex, sizeof(*plex), member_compare);
	qsort(sd, config->n_sd, sizeof(*sd), member_compare);
	*writer = (struct description_writer){
		config, style, out, { plex, config->n_plex }, { sd, config->n_sd }
	};
	return writer;
}

void description_writer_free(struct description_writer *writer)
{
	free(writer->plexes.member);
	free(writer->subdisks.member);
	free(writer);
}

static void link_write(const struct description_writer *writer, const char *key,
		       enum record_kind kind, uint64_t rid)
{
	const struct record_head *found = record_find(writer->config, kind, rid);

	if (found != NULL || !writer->style->brief) {
		attribute_write_text(key, found != NULL ? found->name : "", writer->out);
	}
}

static void volume_write_links(const struct description_writer *writer, const Vx__Vol *vol)
{
	size_t first = members_first(&writer->plexes, vol->rid);
	const Vx__Plex *plex;

	link_write(writer, "upper_name", RECORD_VOL, vol->upper_rid);
	fputs("\tplex=", writer->out);
	for (size_t i = first; (plex = members_at(&writer->plexes, i, vol->rid)) != NULL; i++) {
		fprintf(writer->out, "%s%s", i > first ? "," : "", plex->name);
	}
	fputc('\n', writer->out);
}

static void plex_write_links(const struct description_writer *writer, const Vx__Plex *plex)
{
	size_t first = members_first(&writer->subdisks, plex->rid);
	const Vx__Sd *sd;

	link_write(writer, "v_name", RECORD_VOL, plex->vol_rid);
	fputs("\tsd=", writer->out);
	for (size_t i = first; (sd = members_at(&writer->subdisks, i, plex->rid)) != NULL; i++) {
		fprintf(writer->out, "%s%s:", i > first ? "," : "", sd->name);
		if (plex->layout == VX__LAYOUT__LAYOUT_STRIPE) {
			fprintf(writer->out, "%u/", sd->column);
		}
		fprintf(writer->out, "%" PRIu64, sd->plex_offset);
	}
	fputc('\n', writer->out);
}

static void disk_write_udid(const struct description_writer *writer, const Vx__Dm *dm)
{
	const struct description_style *style = writer->style;
	const char *udid = style->udid_of != NULL ? style->udid_of(style->ctx, dm->diskid) : NULL;

	if (udid != NULL && udid[0] != '\0') {
		attribute_write_text("udid", udid, writer->out);
	}
}

/* Returns true for a field that the reader would choose anew if it were left out. */
static bool field_is_always_written(const ProtobufCFieldDescriptor *field)
{
	return strcmp(field->name, "minor") == 0 || strcmp(field->name, "disk_offset") == 0;
}

void description_write_attributes(const struct description_writer *writer, const void *record)
{
	const ProtobufCMessageDescriptor *type = ((const ProtobufCMessage *)record)->descriptor;

	fprintf(writer->out, "%s %s\n", attribute_type_word(type),
		type == &vx__dg__descriptor ? ((const Vx__Dg *)record)->name
					    : ((const struct record_head *)record)->name);
	if (type == &vx__vol__descriptor) {
		volume_write_links(writer, record);
	} else if (type == &vx__plex__descriptor) {
		plex_write_links(writer, record);
	} else if (type == &vx__sd__descriptor) {
		const Vx__Sd *sd = record;

		link_write(writer, "pl_name", RECORD_PLEX, sd->plex_rid);
		link_write(writer, "dm_name", RECORD_DM, sd->dm_rid);
	} else if (type == &vx__dm__descriptor) {
		disk_write_udid(writer, record);
	}
	for (unsigned int i = 0; i < type->n_fields; i++) {
		const ProtobufCFieldDescriptor *field = &type->fields[i];

		if (strcmp(field->name, "name") != 0 && !attribute_is_link(field)) {
			attribute_write(record, field,
					writer->style->brief && !field_is_always_written(field),
					writer->out);
		}
	}
}

static void description_write_record(struct description_writer *writer, const void *record)
{
	description_write_attributes(writer, record);
	fputc('\n', writer->out);
}

static void backup_write_head(struct description_writer *writer, const Vx__Description *head)
{
	const ProtobufCMessageDescriptor *type = &vx__description__descriptor;
	const Vx__Config *config = writer->config;
	Vx__Description version = *head;
	time_t seconds = (time_t)(head->time_ms / 1000);
	char date[64] = "";
	struct tm parts;

	if (gmtime_r(&seconds, &parts) != NULL) {
		strftime(date, sizeof(date), "%Y-%m-%d %H:%M:%S UTC", &parts);
	}
	fprintf(writer->out, "# The configuration of disk group %s at %s; see vxconfigbackup(8).\n",
		config->dg->name, date);
	version.epoch = config->epoch;
	version.seq = config->seq;
	version.next_rid = config->next_rid;
	version.records = 1 + config->n_dm + config->n_vol + config->n_plex + config->n_sd;
	description_write_attributes(writer, config->dg);
	for (unsigned int i = 0; i < type->n_fields; i++) {
		if (type->fields[i].type != PROTOBUF_C_TYPE_MESSAGE) {
			attribute_write(&version.base, &type->fields[i], true, writer->out);
		}
	}
	fputc('\n', writer->out);
}

static void backup_write_subdisks(struct description_writer *writer, uint64_t plex_rid)
{
	const Vx__Sd *sd;

	for (size_t i = members_first(&writer->subdisks, plex_rid);
	     (sd = members_at(&writer->subdisks, i, plex_rid)) != NULL; i++) {
		description_write_record(writer, sd);
	}
}

static void backup_write_plexes(struct description_writer *writer, uint64_t vol_rid)
{
	const Vx__Plex *plex;

	for (size_t i = members_first(&writer->plexes, vol_rid);
	     (plex = members_at(&writer->plexes, i, vol_rid)) != NULL; i++) {
		description_write_record(writer, plex);
		backup_write_subdisks(writer, plex->rid);
	}
}

void description_write_backup(const Vx__Config *config, const Vx__Description *head,
			      const struct description_style *style, FILE *out)
{
	struct description_writer *writer = description_writer_create(config, style, out);

	backup_write_head(writer, head);
	for_each_disk (dm, config) {
		description_write_record(writer, dm);
	}
	for_each_volume (vol, config) {
		description_write_attributes(writer, vol);
		attribute_write_part("link", vol->link, out);
		attribute_write_part("store", vol->store, out);
		fputc('\n', out);
		backup_write_plexes(writer, vol->rid);
	}
	backup_write_plexes(writer, 0);
	backup_write_subdisks(writer, 0);
	description_writer_free(writer);
}
