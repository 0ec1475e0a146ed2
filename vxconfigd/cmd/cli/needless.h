/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The attributes and the words of -o that VxVM has and vxha lacks, or spells differently. */
#ifndef VX_VXCONFIGD_CMD_CLI_NEEDLESS_H
#define VX_VXCONFIGD_CMD_CLI_NEEDLESS_H

#include <stdio.h>

#include "base/limits.h"
#include "vxconfigd/api/verb.h"

#define NEEDLESS_WORD_SIZE (VX_WORD_MAX + 32)

/*
 * Replaces the word by what it means in vxha, which is "" if it only tunes what vxha has no need
 * of. A word of -o is passed as "-o WORD", and may become a long option. A notice says what has no
 * effect. Returns 0, or an exit code after refusing a word whose neglect would change the result.
 */
int needless_translate(const char *tool, const struct verb *verb, char word[NEEDLESS_WORD_SIZE],
		       FILE *err);

#endif
