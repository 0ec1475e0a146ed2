/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Operands of the form GROUP/NAME, as vxstatus prints them. Pure. */
#ifndef VX_CMD_QUALIFIED_NAME_H
#define VX_CMD_QUALIFIED_NAME_H

#include "vxconfigd/api/verb.h"

/*
 * The word is the next one after the request's operands. If it has that form, also behind "!" or
 * "source=", the group moves from the word into the request. The word stays as it is if the
 * request has another group, or if the verb may take a path there.
 */
void qualified_name_split(const struct verb *verb, Vx__Request *request, char *word);

#endif
