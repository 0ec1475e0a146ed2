/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The second stage of the parser: description_parse.c cuts the text into words, and the reader
 * makes records of them. Each function returns 0, or -VX_E_SYNTAX with the reason set. Pure.
 */
#ifndef VX_VXCONFIGD_DESCRIBE_DESCRIPTION_READER_H
#define VX_VXCONFIGD_DESCRIBE_DESCRIPTION_READER_H

#include <stdint.h>

#include "vxha.pb-c.h"

/* The caller zeroes it, sets reason, and keeps line up to date. */
struct description_reader {
	char *reason;  /* VX_REASON_MAX bytes */
	uint32_t line; /* 0: the words are those of a command line */
	Vx__Description *description;
	Vx__Described *item; /* the record that is being read */
	uint64_t given[2];   /* its attributes so far: a bit for each field, and for each link */
	uint32_t listed;     /* the members that it has listed so far */
	/* Each name in the plex= of a volume or the sd= of a plex, with its owner and place. */
	Vx__Described **member;
	size_t member_count;
};

[[nodiscard]] int reader_fail(struct description_reader *reader, const char *format, ...)
	__attribute__((format(printf, 2, 3)));

/* Returns true for the word that begins a record: dg, dm, vol, plex or sd. */
bool reader_is_type(const char *word);
[[nodiscard]] int reader_begin(struct description_reader *reader, const char *type,
			       const char *name);
/* The reader may overwrite the value. */
[[nodiscard]] int reader_attribute(struct description_reader *reader, const char *key, char *value);
/* Takes a word without a key, which only a subdisk has: DISK,OFFSET,LENGTH. */
[[nodiscard]] int reader_word(struct description_reader *reader, char *word);
/* Ends the reading in any case. Unless there is an error, it hands the description over. */
[[nodiscard]] int reader_end(struct description_reader *reader, int error,
			     Vx__Description **out_description);

#endif
