/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Who changed what, or wanted to, as vxdctl audit shows it. */
#ifndef VX_CMD_PRINT_AUDIT_H
#define VX_CMD_PRINT_AUDIT_H

#include <stdbool.h>
#include <stdio.h>

#include "vxha.pb-c.h"

/*
 * A line a request: TIME GROUP RESULT NODE USER PID COMMAND, why it failed behind a #; the oldest first.
 * group: only this one, "": all.
 */
void print_audit(const Vx__Reply *reply, const char *group, FILE *out);
/* Is there such a group, or was there one? A name that was only refused is none. */
bool print_audit_any(const Vx__Reply *reply, const char *group);
void print_audit_json(const Vx__Reply *reply, const char *group, FILE *out);

#endif
