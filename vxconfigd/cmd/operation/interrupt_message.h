/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A message that the utility prints if SIGINT, SIGTERM or SIGHUP ends it. The process still dies of
 * the signal, so that Ctrl-C also stops the script that called it.
 */
#ifndef VX_CMD_INTERRUPT_MESSAGE_H
#define VX_CMD_INTERRUPT_MESSAGE_H

#include <stdio.h>

/* Returns the stream to print the message to. Pass it to interrupt_message_arm() next. */
FILE *interrupt_message_open(void);
/* Closes the stream. From now on, a signal prints its text on standard error. */
void interrupt_message_arm(FILE *text);
void interrupt_message_disarm(void);

#endif
