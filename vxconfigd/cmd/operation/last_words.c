/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A message that the utility prints if a signal ends it. */
#include "vxconfigd/cmd/operation/last_words.h"

#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/limits.h"

static const int signals[] = { SIGINT, SIGTERM, SIGHUP };

/* A signal handler has no argument through which it could receive the text. */
static char words[2 * VX_REASON_MAX];

static void on_signal(int number)
{
	ssize_t written = write(STDERR_FILENO, words, strlen(words));

	(void)written;
	raise(number);
}

/* A signal that the caller ignores, as under nohup, stays ignored. */
static void handlers_replace(void (*from)(int), void (*to)(int))
{
	for (size_t i = 0; i < VX_COUNT_OF(signals); i++) {
		struct sigaction action;

		if (sigaction(signals[i], NULL, &action) == 0 && action.sa_handler == from) {
			action.sa_handler = to;
			action.sa_flags = (int)SA_RESETHAND;
			sigaction(signals[i], &action, NULL);
		}
	}
}

FILE *last_words_open(void)
{
	FILE *text = fmemopen(words, sizeof(words) - 1, "w");

	if (text == NULL) {
		abort();
	}
	return text;
}

void last_words_arm(FILE *text)
{
	fclose(text);
	handlers_replace(SIG_DFL, on_signal);
}

void last_words_disarm(void)
{
	handlers_replace(on_signal, SIG_DFL);
}
