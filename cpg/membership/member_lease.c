// SPDX-License-Identifier: GPL-2.0-or-later
/* The lease of this node's membership (R40). */
#include "cpg/membership/member_lease.h"

#include <sys/param.h>

#include "base/mutant.h"
#include "base/timeouts.h"

/* A woken Corosync may still hold the token, and deliver the first probe to this node alone. */
#define ROUND_PROBES 2
#define TICKS_PER_LEASE 4

/* The other nodes need nearly the token and consensus time-outs to give this one up. */
static uint32_t length_ms(const struct member_lease *lease)
{
	return MAX((lease->stall_ms - lease->vote_ms) / 4 * 3, VX_MEMBER_PROBE_MS);
}

uint32_t member_lease_tick_ms(const struct member_lease *lease)
{
	return length_ms(lease) / TICKS_PER_LEASE;
}

/* No probe returns while Corosync stalls, and the volumes are to go on meanwhile. */
static void lease_extend(struct member_lease *lease, uint64_t now_ms)
{
	const uint64_t limit_ms = lease->sign_ms + VX_MEMBER_PROBE_MS +
				  member_lease_tick_ms(lease) + lease->stall_ms +
				  VX_MEMBER_SLACK_MS;

	lease->until_ms = MIN(now_ms + length_ms(lease), limit_ms);
}

static void lease_expire(struct member_lease *lease, uint64_t now_ms)
{
	if (lease->until_ms != 0 && now_ms >= lease->until_ms) {
		lease->until_ms = 0;
		lease->is_round_stale = true;
	}
}

static bool round_begin(struct member_lease *lease, uint64_t now_ms)
{
	lease->round_ms = now_ms;
	lease->probes = ROUND_PROBES;
	lease->is_round_stale = false;
	return true;
}

bool member_lease_on_tick(struct member_lease *lease, uint64_t now_ms)
{
	lease_expire(lease, now_ms);
	if (lease->until_ms != 0) {
		lease_extend(lease, now_ms);
	}
	return lease->probes == 0 &&
	       (lease->until_ms == 0 || now_ms >= lease->round_ms + VX_MEMBER_PROBE_MS) &&
	       round_begin(lease, now_ms);
}

bool member_lease_on_probe(struct member_lease *lease, uint64_t now_ms, bool is_view_open)
{
	lease_expire(lease, now_ms);
	if (--lease->probes > 0) {
		return true;
	}
	/* A round that a stall has held up says little about the present. */
	if (lease->is_round_stale ||
	    (lease->until_ms == 0 && now_ms - lease->round_ms >= length_ms(lease))) {
		return round_begin(lease, now_ms);
	}
	if (lease->until_ms != 0 || is_view_open || LIFE_MUTANT(R40_CLOSED)) {
		lease->sign_ms = lease->round_ms;
		lease_extend(lease, now_ms);
	}
	return now_ms - lease->round_ms >= VX_MEMBER_PROBE_MS && round_begin(lease, now_ms);
}
