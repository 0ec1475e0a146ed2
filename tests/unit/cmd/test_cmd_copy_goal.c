// SPDX-License-Identifier: GPL-2.0-or-later
/* When a utility takes the copies of its request for complete, and when for failed. */
#include "base/limits.h"
#include "tests/unit/lib/suite.h"
#include "vxconfigd/metadata/operation.h"

#define ON VX__KSTATE__KS_ENABLED
#define OFF VX__KSTATE__KS_DISABLED
#define DETACHED VX__KSTATE__KS_DETACHED
#define STALE VX__PLEX_STATE__PLEX_STALE
#define ACTIVE VX__PLEX_STATE__PLEX_ACTIVE

/* The request is about volume v (id 1) and plex p (id 2); its attach gets the number 10. */
static const struct {
	char *tool, *verb;
	uint64_t vol_rid, attach;
	Vx__KState kstate;
	Vx__PlexState state;
	Vx__VolState vol_state;
	enum copy_state expected;
} cases[] = {
	{ "vxplex", "att", 1, 10, ON, STALE, 0, COPY_RUNNING },
	{ "vxplex", "att", 1, 10, ON, ACTIVE, 0, COPY_COMPLETE },
	{ "vxplex", "att", 1, 10, DETACHED, STALE, 0, COPY_PLEX_FAILED },
	{ "vxplex", "att", 1, 10, OFF, STALE, 0, COPY_PLEX_FAILED },
	{ "vxplex", "mv", 0, 0, OFF, STALE, 0, COPY_PLEX_FAILED },
	{ "vxplex", "cp", 0, 10, OFF, STALE, 0, COPY_COMPLETE },
	{ "vxplex", "cp", 0, 0, OFF, STALE, 0, COPY_PLEX_FAILED },
	{ "vxassist", "mirror", 1, 0, ON, ACTIVE, 0, COPY_PLEX_FAILED },
	{ "vxrecover", "recover", 1, 5, ON, STALE, 0, COPY_RUNNING },
	{ "vxrecover", "recover", 1, 10, DETACHED, STALE, 0, COPY_PLEX_FAILED },
	{ "vxrecover", "recover", 1, 5, DETACHED, STALE, 0, COPY_COMPLETE },
	{ "vxrecover", "recover", 1, 0, ON, ACTIVE, VX__VOL_STATE__VOL_SYNC, COPY_RUNNING },
	{ "vxvol", "resync", 1, 0, ON, ACTIVE, VX__VOL_STATE__VOL_NEEDSYNC, COPY_RESYNC_FAILED },
};

START_LOOP_TEST(the_records_decide, 0, VX_COUNT_OF(cases))
{
	char *operand[] = { "v", "p" };
	Vx__Request request = VX__REQUEST__INIT;
	Vx__GroupInfo group = VX__GROUP_INFO__INIT;
	Vx__Reply reply = VX__REPLY__INIT;
	bool was_running[2] = { false };
	Vx__Config config = VX__CONFIG__INIT;
	Vx__Plex plex = VX__PLEX__INIT;
	Vx__Vol vol = VX__VOL__INIT;
	Vx__Plex *plexes[] = { &plex };
	Vx__Vol *volumes[] = { &vol };

	request.tool = cases[_i].tool;
	request.verb = cases[_i].verb;
	request.operand = operand;
	request.n_operand = VX_COUNT_OF(operand);
	vol.name = "v";
	vol.rid = 1;
	vol.kstate = ON;
	plex.name = "p";
	plex.rid = 2;
	config.vol = volumes;
	config.plex = plexes;
	config.n_vol = config.n_plex = 1;
	config.next_rid = 10;
	group.config = &config;
	vol.state = cases[_i].vol_state;
	plex.vol_rid = cases[_i].vol_rid;
	plex.attach = cases[_i].attach;
	plex.kstate = cases[_i].kstate;
	plex.state = cases[_i].state;
	operations_name(&request, &config, &config, &reply);
	ck_assert_int_eq(operations_judge(&reply, 0, was_running, &group).state,
			 cases[_i].expected);
	operations_clear(&reply);
}
END_TEST
