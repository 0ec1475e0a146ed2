/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Records of a group one a line, as vxprint shows them.
 *
 * Everything comes from the records, nothing from the node: the same on every node.
 */
#ifndef VX_CMD_PRINT_RECORD_H
#define VX_CMD_PRINT_RECORD_H

#include <stdbool.h>
#include <stdio.h>

#include "vxconfigd/cmd/print/listing.h"

/* Columns TY NAME ASSOC KSTATE LENGTH PLOFFS STATE TUTIL0 PUTIL0. */
void print_record_plain(const struct listing *list, bool header, FILE *out);
/* -t: columns of its own for each class; all_headers: also of classes that do not occur. */
void print_record_typed(const struct listing *list, bool header, bool all_headers, FILE *out);
/* -l: a block of lines each. */
void print_record_long(const struct listing *list, FILE *out);

/* FastResync: does the log of the volume have room for what a detached plex lacks? Does the plex lack only that? */
bool print_record_keeps(const Vx__Vol *vol);
bool print_record_lacks_changes(const Vx__Config *config, const Vx__Plex *plex);
/* Returns true if the records name the heartbeats that the disks of this failed plex must show (V78). */
bool print_record_has_proof(const Vx__Config *config, const Vx__Plex *plex);

/* Words that several formats share. out: at least 64 bytes, returned. */
const char *print_record_mode(const Vx__Plex *plex);
const char *print_record_layout(const Vx__Plex *plex);
const char *print_record_columns(const struct listing *list, const Vx__Plex *plex, char *out, size_t size);
/* The columns [COL/]OFF, STATE and KSTATE; "-" where a record has none. */
const char *print_record_place(const struct listing *list, const Vx__Sd *sd, char *out, size_t size);
const char *print_record_state(const struct listing *list, const struct listing_item *item);
const char *print_record_kstate(const struct listing *list, const struct listing_item *item);

/* The owner or group, and the mode, of a volume's devices, with the defaults filled in. */
const char *print_record_account(const char *stored);
uint32_t print_record_permissions(const Vx__Vol *vol);

#endif
