/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * V96: what the lease of a disk lets vxiod do there. The main thread sets the times, which are
 * those of clock_ms(), and any thread asks.
 */
#ifndef VX_VOLIO_CONFIG_LEASE_GATE_H
#define VX_VOLIO_CONFIG_LEASE_GATE_H

#include <stdatomic.h>
#include <stddef.h>
#include <stdint.h>

struct lease_gate {
	_Atomic uint64_t read_until_ms, write_until_ms;
	_Atomic uint64_t quorum_until_ms; /* Until then another host needs force to import. */
	_Atomic uint64_t failed_ms;	  /* start of the last failed renewal; UINT64_MAX: lost */
	atomic_bool is_awaited;		  /* a transfer waits, so the next renewal is due at once */
};

enum lease_admission { LEASE_GO, LEASE_WAIT, LEASE_FAIL };

/*
 * gate is NULL for a disk without a lease. A transfer that has waited since since_ms fails only
 * after a renewal that began later has failed, so a path that has returned fails nothing.
 */
static inline enum lease_admission lease_gate_ask(struct lease_gate *gate, bool writes,
						  uint64_t since_ms, uint64_t now_ms)
{
	if (gate == NULL || now_ms < (writes ? gate->write_until_ms : gate->read_until_ms)) {
		return LEASE_GO;
	}
	if (gate->failed_ms >= since_ms) {
		return LEASE_FAIL;
	}
	gate->is_awaited = true;
	return LEASE_WAIT;
}

#endif
