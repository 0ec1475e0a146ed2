// SPDX-License-Identifier: GPL-2.0-or-later
/* The progress bars of vxtask monitor, on a pseudo-terminal. */
#include <pty.h>
#include <stdlib.h>
#include <string.h>
#include <termios.h>
#include <unistd.h>

#include "tests/unit/cmd/cmd_sample.h"
#include "tests/unit/lib/suite.h"
#include "vxconfigd/cmd/operation/progress_bars.h"

#define TASKS 5

static struct progress_bars bars;
static int screen;
static Vx__Task task;
static struct task_row row[TASKS];

static void open_terminal(unsigned short rows, unsigned short columns)
{
	const struct winsize size = { .ws_row = rows, .ws_col = columns };
	struct termios raw = { 0 };
	int terminal;

	cfmakeraw(&raw);
	ck_assert_int_eq(openpty(&screen, &terminal, NULL, &raw, &size), 0);
	setenv("TERM", "xterm", 1);
	ck_assert(progress_bars_open(&bars, fdopen(terminal, "w")));
	vx__task__init(&task);
	task.id = 33;
	task.type = TEXT("ATCOPY");
	task.state = TEXT("R");
	task.group = TEXT("data");
	task.volume = TEXT("vol1");
	task.plex = TEXT("vol1-02");
	task.total = 200;
	task.done = 100;
	for (size_t i = 0; i < TASKS; i++) {
		row[i].task = &task;
	}
}

static void expect_screen(const char *expected)
{
	char text[1024] = "";
	size_t used = 0;
	ssize_t length;

	fclose(bars.out);
	while ((length = read(screen, text + used, sizeof(text) - 1 - used)) > 0) {
		used += (size_t)length;
	}
	close(screen);
	ck_assert_str_eq(text, expected);
}

START_TEST(a_bar_is_redrawn_in_place_and_erased_at_the_end)
{
	open_terminal(24, 67);
	task.rate = 100 << 20;
	task.left_ms = 61000;
	progress_bars_draw(&bars, row, 1);
	task.done = 150;
	task.rate = 0;
	task.state = TEXT("P");
	progress_bars_draw(&bars, row, 1);
	progress_bars_draw(&bars, row, 0);
	expect_screen(
		"33 ATCOPY data/vol1-02 [##########----------]  50% 100m/s 01:01\n\r\033[1A\033[J"
		"33 ATCOPY data/vol1-02 [###############-----]  75% paused\n\r\033[1A\033[J");
}
END_TEST

START_TEST(the_bars_fit_a_small_terminal)
{
	open_terminal(4, 30);
	progress_bars_draw(&bars, row, TASKS);
	progress_bars_erase(&bars);
	expect_screen("33 ATCOPY data/vol1-02 [#####\n33 ATCOPY data/vol1-02 [#####\n"
		      "and 3 more tasks\n\r\033[3A\033[J");
}
END_TEST

START_TEST(a_file_and_a_dumb_terminal_get_no_bars)
{
	struct progress_bars other;
	FILE *file = tmpfile();

	open_terminal(24, 80);
	ck_assert_ptr_nonnull(file);
	ck_assert(!progress_bars_open(&other, file));
	setenv("TERM", "dumb", 1);
	ck_assert(!progress_bars_open(&other, bars.out));
	fclose(file);
	expect_screen("");
}
END_TEST
