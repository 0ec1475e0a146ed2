/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A stream with one JSON object on each line. Pure. It is parsed piece by piece as it arrives, so a
 * long line does not keep the caller from its requests.
 */
#ifndef VX_AGENT_SNMP_LINES_H
#define VX_AGENT_SNMP_LINES_H

#include <stddef.h>

#define LINES_LENGTH_MAX ((size_t)64 << 20)

struct json_object;
struct json_tokener;

struct lines {
	/* Gets NULL for a line that is too long or no JSON object. It borrows the object. */
	void (*deliver)(void *ctx, struct json_object *object);
	void *ctx;
	struct json_tokener *tokener;
	size_t length;	/* of the current line so far */
	bool delivered; /* the rest of the current line is skipped */
};

/* 0 or -ENOMEM. */
[[nodiscard]] int lines_init(struct lines *lines,
			     void (*deliver)(void *ctx, struct json_object *object), void *ctx);
void lines_release(struct lines *lines);
void lines_feed(struct lines *lines, const char *data, size_t length);
/* Forgets a line that has begun. */
void lines_reset(struct lines *lines);

#endif
