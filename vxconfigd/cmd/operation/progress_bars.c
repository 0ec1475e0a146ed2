// SPDX-License-Identifier: GPL-2.0-or-later
/* Progress bars on a terminal: one line for each task, redrawn in place. */
#include "vxconfigd/cmd/operation/progress_bars.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <unistd.h>

#include "base/text.h"

#define DEFAULT_COLUMNS 80
#define DEFAULT_ROWS 24
#define BAR_MIN 10
#define BAR_MAX 40
#define TEXT_MAX 256

bool progress_bars_open(struct progress_bars *bars, FILE *out)
{
	const char *term = getenv("TERM");

	*bars = (struct progress_bars){ .out = out };
	return isatty(fileno(out)) == 1 && term != NULL && term[0] != '\0' &&
	       strcmp(term, "dumb") != 0;
}

void progress_bars_erase(struct progress_bars *bars)
{
	if (bars->lines > 0) {
		fprintf(bars->out, "\r\033[%zuA\033[J", bars->lines);
		fflush(bars->out);
	}
	bars->lines = 0;
}

static void format_label(const Vx__Task *task, char out[TEXT_MAX])
{
	if (task->author != NULL) {
		snprintf(out, TEXT_MAX, "%s %s", task->type, task->group);
	} else {
		snprintf(out, TEXT_MAX, "%" PRIu64 " %s %s/%s", task->id, task->type, task->group,
			 task->plex[0] != '\0' ? task->plex : task->volume);
	}
}

/* The rate and the remaining time, or the reason why the task does not advance. */
static void format_status(const Vx__Task *task, char out[TEXT_MAX])
{
	char rate[32], left[32];

	task_rate(task, rate, sizeof(rate));
	task_left(task, left, sizeof(left));
	if (task->waits_for[0] != '\0') {
		snprintf(out, TEXT_MAX, "waits for %s", task->waits_for);
	} else if (rate[0] == '\0') {
		snprintf(out, TEXT_MAX, "%s", print_task_state(task));
	} else {
		snprintf(out, TEXT_MAX, "%s %s", rate, left);
	}
}

/* A line that wrapped would make progress_bars_erase() miss a row, so it is cut. */
static void draw_line(struct progress_bars *bars, const char *text, size_t columns)
{
	char line[TEXT_MAX];

	text_escape(text, line, columns < sizeof(line) ? columns : sizeof(line));
	fprintf(bars->out, "%s\n", line);
	bars->lines++;
}

static void draw_task(struct progress_bars *bars, const Vx__Task *task, size_t label_width,
		      size_t columns)
{
	const size_t other = label_width + sizeof(" [] 100% 1000m/s 1:00:00");
	const size_t room = columns > other + BAR_MIN ? columns - other : BAR_MIN;
	const size_t width = room < BAR_MAX ? room : BAR_MAX;
	const size_t percent = task->done <= task->total ? (size_t)task_percent(task) : 100;
	char label[TEXT_MAX], status[TEXT_MAX], bar[BAR_MAX + 1] = "", text[3 * TEXT_MAX];

	format_label(task, label);
	format_status(task, status);
	memset(bar, '-', width);
	memset(bar, '#', width * percent / 100);
	if (task->author != NULL) {
		snprintf(text, sizeof(text), "%-*s %s", (int)label_width, label, status);
	} else {
		snprintf(text, sizeof(text), "%-*s [%s] %3zu%% %s", (int)label_width, label, bar,
			 percent, status);
	}
	draw_line(bars, text, columns);
}

void progress_bars_draw(struct progress_bars *bars, const struct task_row *row, size_t count)
{
	struct winsize size = { 0 };
	size_t shown = count, label_width = 0;
	char text[TEXT_MAX];

	if (ioctl(fileno(bars->out), TIOCGWINSZ, &size) != 0 || size.ws_col == 0 ||
	    size.ws_row < 3) {
		size = (struct winsize){ .ws_row = DEFAULT_ROWS, .ws_col = DEFAULT_COLUMNS };
	}
	if (count >= size.ws_row) {
		shown = size.ws_row - 2U; /* One row counts the rest, and one holds the cursor. */
	}
	for (size_t i = 0; i < shown; i++) {
		format_label(row[i].task, text);
		label_width = strlen(text) > label_width ? strlen(text) : label_width;
	}
	progress_bars_erase(bars);
	for (size_t i = 0; i < shown; i++) {
		draw_task(bars, row[i].task, label_width, size.ws_col);
	}
	if (shown < count) {
		snprintf(text, sizeof(text), "and %zu more tasks", count - shown);
		draw_line(bars, text, size.ws_col);
	}
}
