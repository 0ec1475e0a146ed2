/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The 64-bit hash FNV-1a. Its values are on disks and in messages, so it must not change. Pure. */
#ifndef VX_BASE_FNV_H
#define VX_BASE_FNV_H

#include <stdint.h>
#include <string.h>

#define FNV_BASIS UINT64_C(0xcbf29ce484222325) /* the hash of no bytes */

static inline uint64_t fnv_add(uint64_t hash, const void *data, size_t length)
{
	for (size_t i = 0; i < length; i++) {
		hash = (hash ^ ((const uint8_t *)data)[i]) * UINT64_C(0x100000001b3);
	}
	return hash;
}

static inline uint64_t fnv_add_text(uint64_t hash, const char *text)
{
	return fnv_add(hash, text, strlen(text));
}

#endif
