/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Check's tests, which register themselves in the order of their file. suite.c has main(). */
#ifndef VX_TESTS_UNIT_SUITE_H
#define VX_TESTS_UNIT_SUITE_H

#include <check.h>

struct suite_case {
	const char *name;
	SFun setup, teardown; /* run in the process of each test */
	double timeout_s;     /* 0: Check's default */
	bool needs_root;      /* for a network namespace; other users skip the tests */
};

void suite_begin_case(const struct suite_case *wanted);
void suite_add(const TTest *test, int first, int end);

#define SUITE_JOIN(a, b) a##b
#define SUITE_AT_START(line) __attribute__((constructor)) static void SUITE_JOIN(start_, line)(void)

/* Gives the tests that follow a name and the other members of struct suite_case. */
#define TEST_CASE(...) \
	SUITE_AT_START(__LINE__) \
	{ \
		suite_begin_case(&(struct suite_case){ .name = __VA_ARGS__ }); \
	} \
	struct suite_case

/* Runs a test of an earlier TEST_CASE in the present one too. */
#define TEST_AGAIN(name) \
	SUITE_AT_START(__LINE__) \
	{ \
		suite_add(&name##_test, 0, 1); \
	} \
	struct suite_case

/* The test runs once for each `_i` from first to end - 1. */
#define START_LOOP_TEST(name, first, end) \
	static void name(int _i); \
	static const TTest name##_test = { #name, name, __FILE__, __LINE__ }; \
	SUITE_AT_START(name) \
	{ \
		suite_add(&name##_test, first, end); \
	} \
	static void name(int _i CK_ATTRIBUTE_UNUSED)

#undef START_TEST
#define START_TEST(name) START_LOOP_TEST(name, 0, 1)

#endif
