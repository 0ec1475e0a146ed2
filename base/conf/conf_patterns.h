/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A list of shell patterns, from what the administrator typed. */
#ifndef VX_BASE_CONF_CONF_PATTERNS_H
#define VX_BASE_CONF_CONF_PATTERNS_H

#include <glob.h>
#include <stdio.h>

/*
 * Writes each pattern of typed to out, with one space before it, in the form that glob() takes with
 * GLOB_BRACE. A space within a pattern has a backslash before it. Returns NULL, or why the list
 * cannot be read and what to do; *out_at is then where in typed the fault begins.
 */
const char *conf_patterns_parse(const char *typed, FILE *out, const char **out_at);

/* Returns the length of the first pattern of a list that conf_patterns_parse() wrote. */
size_t conf_pattern_length(const char *list);
/* Fills paths, which is zeroed, with what the patterns of such a list match. It blocks. */
void conf_patterns_glob(const char *list, glob_t *paths);

/*
 * Returns the quote that closes the one at `at` within text, or NULL if none opens there. A quote
 * opens at the start of a word or of a path's component; elsewhere it is an apostrophe.
 */
const char *conf_quote_end(const char *text, const char *at);

#endif
