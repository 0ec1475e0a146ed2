// SPDX-License-Identifier: GPL-2.0-or-later
/* The simulator of the data path: diskdetpolicy=local (T18), as the vxconfigds of all members vote on it. */
#include <stdlib.h>
#include <string.h>

#include "tests/datasim/dsim.h"
#include "vxconfigd/metadata/volume/detach_policy.h"
#include "vxconfigd/metadata/record/record.h"

static struct detach_policy_lost lost[DSIM_NODES_MAX + 1]; /* what each node could not write */

void detach_init(void)
{
	memset(lost, 0, sizeof(lost));
}

void detach_note(uint32_t node, uint64_t plex)
{
	detach_policy_note(&lost[node], plex, dsim.now / DSIM_MS);
}

static bool detach_reaches(uint32_t node, const char *const *diskid, size_t count)
{
	for (size_t i = 0; i < count; i++) {
		if (!disk_can((uint32_t)strtoul(diskid[i] + strlen("id-"), NULL, 10), DSIM_WRITE, node)) {
			return false;
		}
	}
	return true;
}

/* As vxconfigd/monitor/iod_events.c: who reaches no data either leaves the log to the others. */
static bool detach_is_blind(uint32_t node, uint64_t log)
{
	const Vx__Config *config = configd_config();
	uint64_t volume = config_plex_rid(config, log)->vol_rid;

	for (size_t i = 0; i < config->n_plex; i++) {
		const Vx__Plex *plex = config->plex[i];
		const char *diskid[VX_DISKS_MAX];

		if (plex->vol_rid == volume && !plex->is_log && plex->kstate == VX__KSTATE__KS_ENABLED &&
		    detach_reaches(node, diskid, detach_policy_disks(config, plex->rid, diskid))) {
			return false;
		}
	}
	return true;
}

bool detach_is_local(uint32_t by, uint64_t plex)
{
	const char *diskid[VX_DISKS_MAX];
	size_t count = detach_policy_disks(configd_config(), plex, diskid);
	const Vx__Plex *failed = config_plex_rid(configd_config(), plex);

	if (failed != NULL && failed->is_log && detach_is_blind(by, plex)) {
		return true;
	}

	for (uint32_t node = 1; node <= dsim.nodes && detach_policy_asks(configd_config(), plex); node++) {
		if (node != by && clustd_is_member(node) &&
		    !detach_policy_failed_here(&lost[node], plex, dsim.now / DSIM_MS) &&
		    detach_reaches(node, diskid, count)) {
			return true;
		}
	}
	return false;
}

void detach_stays(uint32_t node, uint64_t volume)
{
	Vx__IodLocal local = VX__IOD_LOCAL__INIT;
	Vx__Ipc msg = VX__IPC__INIT;

	local.dgid = configd_config()->dg->dgid;
	local.vol_rid = volume;
	msg.body_case = VX__IPC__BODY_IOD_LOCAL;
	msg.iod_local = &local;
	call_send(node, &msg, NULL);
}
