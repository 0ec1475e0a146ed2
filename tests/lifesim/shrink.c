// SPDX-License-Identifier: GPL-2.0-or-later
/* Makes a failing script short. */
#include "tests/lifesim/shrink.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "tests/lifesim/mutants.h"
#include "tests/lifesim/run.h"

#define SYMPTOM_LETTERS 24

/* Keeps the beginning of the text without its numbers and host names, which vary between runs. */
static void symptom_of(const char *failure, char *out_symptom)
{
	size_t used = 0;

	for (; *failure != '\0' && used < SYMPTOM_LETTERS; failure++) {
		if (isalpha((unsigned char)*failure) && strchr("abc", *failure) == NULL) {
			out_symptom[used++] = *failure;
		}
	}
	out_symptom[used] = '\0';
}

static bool fails_alike(const struct script *script, const char *wanted)
{
	const struct outcome *outcome = run_script(script);
	struct script once = *script;
	char symptom[SYMPTOM_LETTERS + 1];

	symptom_of(outcome->failure, symptom);
	once.head.first_delays = once.head.last_delays = outcome->delays;
	return strcmp(symptom, wanted) == 0 && mutant_is_to_blame(&once);
}

/* Drops the steps of a range if the failure stays. With a model, it drops only steps of that verb.
 */
static void try_without(struct script *script, size_t first, size_t end, const struct step *model,
			const char *symptom)
{
	struct script shorter = *script;

	shorter.step = world_alloc(script->step_count * sizeof(struct step *));
	shorter.step_count = 0;
	for (size_t i = 0; i < script->step_count; i++) {
		if (i < first || i >= end ||
		    (model != NULL && model->play != script->step[i]->play)) {
			shorter.step[shorter.step_count++] = script->step[i];
		}
	}
	if (shorter.step_count < script->step_count && fails_alike(&shorter, symptom)) {
		free(script->step);
		*script = shorter;
	} else {
		free(shorter.step);
	}
}

void shrink(struct script *script, const char *failure)
{
	/* A story has many of these steps, and most failures need none of them. */
	static const struct step frequent[] = { { .play = admin_play_await },
						{ .play = application_play_collide },
						{ .play = admin_play_sleep },
						{ .play = faults_play_fault },
						{ .play = NULL } };
	char symptom[SYMPTOM_LETTERS + 1];
	size_t before = 0;

	symptom_of(failure, symptom);
	for (const struct step *model = frequent; model->play != NULL; model++) {
		try_without(script, 0, script->step_count, model, symptom);
	}
	for (size_t size = script->step_count; size > 1 || script->step_count < before;) {
		size = (size + 2) / 3;
		before = script->step_count;
		/* The first step stays, because it creates the group. */
		for (size_t end = before; end > 1;) {
			const size_t first = end > size ? end - size : 1;

			try_without(script, first, end, NULL, symptom);
			end = first;
		}
	}
}
