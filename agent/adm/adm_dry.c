// SPDX-License-Identifier: GPL-2.0-or-later
/* vxclustadm --dry-run. */
#include "agent/adm/adm_dry.h"

#include <stdio.h>

#include "agent/adm/adm_query.h"
#include "agent/adm/adm_show.h"
#include "agent/adm/adm_volumes.h"

static int dry_end(Vx__Ipc *answer, bool changes)
{
	puts(changes ? "dry run: nothing was changed" : "dry run: there is nothing to be changed");
	vx__ipc__free_unpacked(answer, NULL);
	return 0;
}

int adm_dry_state(Vx__NodeState wanted)
{
	Vx__NodeState state;
	Vx__Ipc *answer;
	int rc = adm_ask_state(false, &answer);

	if (rc != 0) {
		return adm_error_talk(rc);
	}
	state = answer->adm_state->state;
	if (state != wanted) {
		printf("change  state %s->%s\n", adm_state_text(state), adm_state_text(wanted));
		if (wanted == VX__NODE_STATE__NODE_OUT) {
			(void)adm_volumes(&(struct adm_options){ 0 }, 0, NULL);
		}
	}
	return dry_end(answer, state != wanted);
}

int adm_dry_preference(long wanted)
{
	Vx__Ipc *answer;
	int rc = adm_ask_state(false, &answer);

	if (rc != 0) {
		return adm_error_talk(rc);
	}
	if (answer->adm_state->preference != wanted) {
		printf("change  preference %d->%ld\n", answer->adm_state->preference, wanted);
	}
	return dry_end(answer, answer->adm_state->preference != wanted);
}
