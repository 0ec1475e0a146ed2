/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The search patterns of vxprint -e; man/vxprint.8 has the language. Pure. */
#ifndef VX_CMD_PATTERN_H
#define VX_CMD_PATTERN_H

#include "base/limits.h"
#include "vxconfigd/cmd/records/field.h"

#define PATTERN_BYTES_MAX VX_WORD_MAX
#define PATTERN_DEPTH_MAX 16
#define PATTERN_REPEATS_MAX 1024 /* the product of a regular expression's repeat counts */

struct pattern;

/*
 * classes: the LISTING_BIT()s of the records that will be searched. Returns 0 or -VX_E_SYNTAX.
 * Free the pattern with pattern_free().
 */
[[nodiscard]] int pattern_parse(const char *text, unsigned int classes,
				struct pattern **out_pattern, struct syntax_error *error);
void pattern_free(struct pattern *pattern);

bool pattern_matches(const struct pattern *pattern, const struct listing *list,
		     const struct listing_item *item);

#endif
