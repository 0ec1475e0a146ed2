/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The attributes and the words of -o that VxVM has and vxha lacks, or spells differently. */
#ifndef VX_CMD_VXVM_OPTIONS_H
#define VX_CMD_VXVM_OPTIONS_H

#include <stdio.h>

#include "base/limits.h"
#include "vxconfigd/api/verb.h"

#define VXVM_OPTION_SIZE (VX_WORD_MAX + 32)

/*
 * Replaces the word by its meaning in vxha. A word that only tunes what vxha does not need becomes
 * "", with a notice. The caller passes a word of -o as "-o WORD", and may get a long option back.
 * Returns 0, or an exit code after refusing a word that cannot be ignored safely.
 */
[[nodiscard]] int vxvm_option_translate(const char *tool, const struct verb *verb,
					char word[VXVM_OPTION_SIZE], FILE *err);

#endif
