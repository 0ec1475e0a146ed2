/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Records as text, in the format of vxprint -m and vxmake -d (man/vxmake.8). Pure, any thread.
 *
 *	vol vol1
 *		len=204800
 *		plex=vol1-01
 *	plex vol1-01 layout=CONCAT sd=d1-01:0
 *	sd d1-01 dm_name=d1 dm_offset=0 len=204800
 *
 * The attributes come from the descriptors of base/vxha.proto, so a new field of a record is
 * written and read without a change here.
 */
#ifndef VX_VXCONFIGD_DESCRIBE_DESCRIPTION_H
#define VX_VXCONFIGD_DESCRIBE_DESCRIPTION_H

#include <stddef.h>
#include <stdio.h>

#include "vxha.pb-c.h"

struct description_style {
	bool brief; /* attributes that are zero or empty are left out */
	/* Returns the UDID of a disk's device, or NULL. The function may be NULL. */
	const char *(*udid_of)(const void *ctx, const char *diskid);
	const void *ctx;
};

struct description_writer;

/* The configuration and the style must outlive the writer. */
struct description_writer *description_writer_create(const Vx__Config *config,
						     const struct description_style *style,
						     FILE *out);
void description_writer_free(struct description_writer *writer);
/*
 * Writes one record of the configuration: a Vx__Dg, Vx__Dm, Vx__Vol, Vx__Plex or Vx__Sd. The caller
 * may add attributes, and ends the record with an empty line.
 */
void description_write_attributes(const struct description_writer *writer, const void *record);

/* Writes a whole configuration with its version. Of head it uses time_ms, command, destroyed. */
void description_write_backup(const Vx__Config *config, const Vx__Description *head,
			      const struct description_style *style, FILE *out);

/*
 * Reads length bytes of text. The caller frees *out_description with proto_free(). Returns 0, or
 * -VX_E_SYNTAX with "line N: cause" in out_reason (VX_REASON_MAX).
 */
[[nodiscard]] int description_parse(const char *text, size_t length,
				    Vx__Description **out_description, char *out_reason);
/* The same for one record on a command line: TYPE NAME [ATTRIBUTE=VALUE ...]. */
[[nodiscard]] int description_parse_words(char *const *word, size_t count,
					  Vx__Description **out_description, char *out_reason);
/* Reads only the group's record at the start of a backup, of which text may be the first part. */
[[nodiscard]] int description_parse_head(const char *text, size_t length,
					 Vx__Description **out_description, char *out_reason);

const char *described_name(const Vx__Described *item);

#endif
