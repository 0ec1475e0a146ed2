/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Leads from a pointer to a member to the struct that contains it. */
#ifndef VX_BASE_CONTAINER_H
#define VX_BASE_CONTAINER_H

#include <stddef.h>

/* This does not compile unless the pointer has the type of that member. */
#define container_of(pointer, type, member) \
	_Generic((pointer), \
		typeof(((type *)nullptr)->member) *: (type *)((char *)(pointer) - \
							      offsetof(type, member)))

#endif
