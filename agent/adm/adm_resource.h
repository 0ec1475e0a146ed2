/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * vxclustadm resourcestate: all that the resource agents decide by, as key=value lines. It sends
 * only questions that the daemons of every release answer, so it works in a rolling upgrade.
 */
#ifndef VX_AGENT_ADM_RESOURCE_H
#define VX_AGENT_ADM_RESOURCE_H

#include <stdio.h>

#include "agent/adm/adm.h"
#include "agent/adm/adm_daemons.h"
#include "vxha.pb-c.h"

/* The subject and the daemons' answers. An answer is NULL if it was not asked for or not given. */
struct resource_facts {
	const char *group, *dgid, *volume; /* NULL: not named */
	struct adm_daemon daemon[ADM_DAEMONS];
	int error[ADM_DAEMONS]; /* of the question that a running daemon has not answered */
	const Vx__AdmState *node;
	const Vx__IodReport *io;
	bool has_opens; /* that report lists the opens */
	const Vx__Reply *mode, *groups, *volumes, *disks;
};

adm_verb_fn adm_resourcestate, adm_judge;

/* Returns the entry of the named group in the reply, or NULL. The reply may be NULL. */
const Vx__GroupInfo *resource_find_group(const Vx__Reply *reply, const char *name);
/* Returns NULL if there is none. */
const Vx__Vol *resource_find_volume(const Vx__Config *config, const char *name);
bool resource_is_reconfiguring(const struct resource_facts *facts);
/* Prints the keys that vxclustadm(8) lists. It also checks that the volume's device exists. */
void resource_print(FILE *out, const struct resource_facts *facts);

#endif
