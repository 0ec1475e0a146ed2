/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Text that a stranger typed, for people to read; and lists of words. Any thread. */
#ifndef VX_BASE_TEXT_H
#define VX_BASE_TEXT_H

#include <stdbool.h>
#include <stddef.h>

/*
 * Copies text to out. What a terminal or a log would obey (control bytes, line ends) and what is
 * no UTF-8 becomes \xNN. What does not fit is left out, never half of a character. size is at
 * least 1. Copying it again changes nothing.
 */
void text_escape(const char *text, char *out, size_t size);
/* Would text_escape() leave it as it is? */
bool text_is_plain(const char *text);

/* Adds to the text in out, as far as it fits. */
__attribute__((format(printf, 3, 4))) void text_append(char *out, size_t size, const char *format, ...);

/* A list has blanks between its words, and may be NULL. Returns the place of the word, or -1. */
int text_list_find(const char *list, const char *word, size_t length);
bool text_list_has(const char *list, const char *word);
/* Returns the rest of the list after its first word. */
const char *text_list_next(const char *list);

#endif
