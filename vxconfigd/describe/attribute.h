/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The attributes of a description: their names, and their values as text. Pure. */
#ifndef VX_VXCONFIGD_DESCRIBE_ATTRIBUTE_H
#define VX_VXCONFIGD_DESCRIBE_ATTRIBUTE_H

#include <stdio.h>

#include "vxha.pb-c.h"

/* Returns "dg", "dm", "vol", "plex" or "sd" for a type of record. */
const char *attribute_type_word(const ProtobufCMessageDescriptor *type);

/* Finds a field by any of its names, in either case. Returns NULL if the type has none. */
const ProtobufCFieldDescriptor *attribute_find(const ProtobufCMessageDescriptor *type,
					       const char *name);
/* Returns true for a record id that a description gives as the name of that record. */
bool attribute_is_link(const ProtobufCFieldDescriptor *field);
/* Returns true for a length or an offset in sectors. */
bool attribute_is_size(const ProtobufCFieldDescriptor *field);
/* Returns true for an attribute of VxVM that vxha lacks, or derives from others. */
bool attribute_is_ignored(const char *name);

/* Writes a line for each value of the field. brief: a zero or empty value gets none. */
void attribute_write(const ProtobufCMessage *message, const ProtobufCFieldDescriptor *field,
		     bool brief, FILE *out);
void attribute_write_text(const char *name, const char *value, FILE *out);

/*
 * Sets the field, or appends to it if it is repeated. Returns NULL, or what the value should have
 * been, which may lie in why (VX_REASON_MAX).
 */
const char *attribute_read(ProtobufCMessage *message, const ProtobufCFieldDescriptor *field,
			   const char *value, char *why);
/* Reads a number of sectors with an optional unit. */
bool attribute_read_size(const char *value, uint64_t *out_sectors);
bool attribute_read_number(const char *value, int base, uint64_t max, uint64_t *out_number);

/* V146: a backup also has the link and the store of a volume, as in "link.id=7". part may be NULL.
 */
void attribute_write_part(const char *prefix, const void *part, FILE *out);
/* Finds the field of such a key, and moves *message to the part that has it. Returns NULL if none.
 */
const ProtobufCFieldDescriptor *attribute_find_part(ProtobufCMessage **message, const char *key);

#endif
