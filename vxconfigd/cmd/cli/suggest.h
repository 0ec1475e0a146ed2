/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What a user may have meant by a word that a utility refuses. */
#ifndef VX_CMD_SUGGEST_H
#define VX_CMD_SUGGEST_H

#include <stddef.h>
#include <stdio.h>

#include "vxha.pb-c.h"

/*
 * Writes the command that does what the unknown verb does in LVM or md, or else the one with the
 * most similar verb, or else "".
 */
void suggest_verb(const char *tool, const char *typed, char *out, size_t size);
/* Prints a notice if an operand of the failed request is the device of a volume. */
void suggest_volume_name(const Vx__Request *request, FILE *err);

#endif
