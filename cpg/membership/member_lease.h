/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * R40: until when this node may use the shared volumes without a further sign of its membership.
 * Pure. All times are those of one clock.
 */
#ifndef VX_CPG_MEMBERSHIP_MEMBER_LEASE_H
#define VX_CPG_MEMBERSHIP_MEMBER_LEASE_H

#include <stdint.h>

/* With all zeroes the node has no lease. */
struct member_lease {
	uint32_t stall_ms, vote_ms; /* as in RingTiming; the caller sets them */
	uint64_t until_ms;
	uint64_t sign_ms; /* when the last round of probes began that has counted */
	uint64_t round_ms;
	unsigned int probes; /* that the round under way still waits for; 0: there is none */
	bool is_round_stale; /* The lease has ended since that round began. */
};

uint32_t member_lease_tick_ms(const struct member_lease *lease);

/* Both return true if the caller is to send a probe through Corosync. */
bool member_lease_on_tick(struct member_lease *lease, uint64_t now_ms);
bool member_lease_on_probe(struct member_lease *lease, uint64_t now_ms, bool is_view_open);

#endif
