/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A message that the utility prints if a signal ends it. */
#include "vxconfigd/cmd/operation/interrupt_message.h"

#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/limits.h"

static const int signals[] = { SIGINT, SIGTERM, SIGHUP };

/* A signal handler has no argument through which it could receive the text. */
static char message[2 * VX_REASON_MAX];

static void on_signal(int number)
{
	ssize_t written = write(STDERR_FILENO, message, strlen(message));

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

FILE *interrupt_message_open(void)
{
	FILE *text = fmemopen(message, sizeof(message) - 1, "w");

	if (text == NULL) {
		abort();
	}
	return text;
}

void interrupt_message_arm(FILE *text)
{
	fclose(text);
	handlers_replace(SIG_DFL, on_signal);
}

void interrupt_message_disarm(void)
{
	handlers_replace(on_signal, SIG_DFL);
}
