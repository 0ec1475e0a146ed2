/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Defines the replacement of a function that LIFE_WRAP in simulators.mk names. */
#ifndef VX_TESTS_LIFESIM_WRAP_H
#define VX_TESTS_LIFESIM_WRAP_H

#define WRAP(type, name, ...) \
	type __real_##name(__VA_ARGS__); \
	type __wrap_##name(__VA_ARGS__); \
	type __wrap_##name(__VA_ARGS__)

#endif
