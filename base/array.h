/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Short arrays. */
#ifndef VX_BASE_ARRAY_H
#define VX_BASE_ARRAY_H

#include <stdlib.h>
#include <string.h>

/* For numbers and pointers. It may evaluate its arguments several times. */
#define ARRAY_HAS(array, count, value) \
	({ \
		size_t at_ = 0; \
		while (at_ < (count) && (array)[at_] != (value)) { \
			at_ += 1; \
		} \
		at_ < (count); \
	})

static inline bool texts_have(char *const *list, size_t count, const char *text)
{
	for (size_t i = 0; i < count; i++) {
		if (strcmp(list[i], text) == 0) {
			return true;
		}
	}
	return false;
}

/* Frees an array of pointers, and what they point to. */
static inline void list_free(void **list, size_t count)
{
	for (size_t i = 0; i < count; i++) {
		free(list[i]);
	}
	free((void *)list);
}

#endif
