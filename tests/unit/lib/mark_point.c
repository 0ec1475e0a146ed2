// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Makes assertions that hold cheap. Check writes the place of each one to a file, so that it can
 * say "after this point" when a test crashes. That is most of the time of a test with millions of
 * them. Every unit test is linked with --wrap=_mark_point: after a test's first assertions only
 * some of the places are written. An assertion that fails is reported as always.
 */
#define ALL_MARKS 100
#define THEN_ONE_IN 10000

void __real__mark_point(const char *file, int line);
void __wrap__mark_point(const char *file, int line);

void __wrap__mark_point(const char *file, int line)
{
	static _Thread_local unsigned long count;

	count++;
	if (count <= ALL_MARKS || count % THEN_ONE_IN == 0) {
		__real__mark_point(file, line);
	}
}
