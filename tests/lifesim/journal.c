// SPDX-License-Identifier: GPL-2.0-or-later
/* The log of a run, and the steps that wait for one of its lines. */
#include "tests/lifesim/journal.h"

#include "base/proto.h"

struct trigger {
	struct step *step;
	uint64_t matches;
	event_fn *fn; /* NULL: it has fired */
};

static bool keeps_lines;
static char **lines;
static size_t line_count, mark;
static struct trigger **triggers;
static size_t trigger_count;

static void journal_on_line(const char *line)
{
	if (keeps_lines) {
		PROTO_ADD(lines, line_count, proto_string(line));
	}
	for (size_t i = 0; i < trigger_count; i++) {
		event_fn *fn = triggers[i]->fn;

		if (fn != NULL && regexec(triggers[i]->step->on, line, 0, NULL, 0) == 0 &&
		    ++triggers[i]->matches >= triggers[i]->step->times) {
			triggers[i]->fn = NULL;
			fn(triggers[i]->step);
		}
	}
}

void journal_start(void)
{
	keeps_lines = true;
	world.logged = journal_on_line;
}

const char *journal_find(const regex_t *pattern)
{
	for (size_t i = mark; i < line_count; i++) {
		if (regexec(pattern, lines[i], 0, NULL, 0) == 0) {
			return lines[i];
		}
	}
	return NULL;
}

void journal_arm(struct step *step, event_fn *fn)
{
	struct trigger *trigger = world_alloc(sizeof(*trigger));

	*trigger = (struct trigger){ .step = step, .fn = fn };
	PROTO_ADD(triggers, trigger_count, trigger);
	world.logged = journal_on_line;
}

void journal_check_triggers(void)
{
	for (size_t i = 0; i < trigger_count; i++) {
		if (triggers[i]->fn != NULL) {
			world_fail("EXPECT nothing has triggered the fault of line %u",
				   triggers[i]->step->line);
		}
	}
}

void journal_play_mark(const struct step *)
{
	mark = line_count;
}

void journal_play_disarm(const struct step *)
{
	for (size_t i = 0; i < trigger_count; i++) {
		triggers[i]->fn = NULL;
	}
	world.logged = keeps_lines ? journal_on_line : NULL;
}
