/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The simulator: where the models have the safety list looked at (sim_check.c, sim_live.c). */
#ifndef VX_TESTS_SIM_SIM_CHECK_H
#define VX_TESTS_SIM_SIM_CHECK_H

#include "tests/sim/sim.h"

/* The copies of the group could not be claimed for that epoch, or not be read after that. */
void check_blind(struct sim *sim, uint32_t group, uint64_t epoch);
void check_view(struct sim *sim, uint32_t node, const struct view *view);
void check_gate_opens(struct sim *sim, uint32_t node);
void check_applied(struct sim *sim, uint32_t node, uint64_t set);
void check_runs(struct sim *sim, uint32_t node, uint32_t group);
void check_running(struct sim *sim, uint32_t node);
void check_answer(struct sim *sim, uint8_t txn, enum sim_outcome outcome);
void check_lost(struct sim *sim, uint32_t node, uint8_t txn, uint64_t began);
void check_disk_write(struct sim *sim, uint32_t node, uint32_t group, uint64_t epoch);
void check_claim(struct sim *sim, uint32_t node, uint64_t before, uint64_t after);
void check_quiet(struct sim *sim, uint32_t node, const char *word);
void check_stopped(struct sim *sim, uint32_t node);
void check_scope(struct sim *sim, uint32_t node);
void check_no_quorum(struct sim *sim, uint32_t node);
void check_processes(struct sim *sim, uint32_t node, const struct view_node *here, size_t count);
void check_ring(struct sim *sim, uint32_t node, uint32_t members);
void check_has_quorum(struct sim *sim, uint32_t node, bool claims);
void check_stored(struct sim *sim, uint32_t node, uint64_t epoch);
/* What a node says of a transaction: VOTE, PREPARED. */
void check_vote(struct sim *sim, uint32_t node, struct sim_ref ref, enum sim_cfg_kind kind, int error);
void check_write_begins(struct sim *sim, uint32_t node, struct sim_ref ref);
void check_commit(struct sim *sim, uint32_t node, struct sim_ref ref);
/* The node has a proposal: from now on it waits for ACKs. It applies the change in the same view. */
void check_ack_begin(struct sim *sim, uint32_t node);
void check_acks(struct sim *sim, uint32_t node);
void check_rstart(struct sim *sim, uint32_t node);
void check_ask_fence(struct sim *sim, uint32_t node, uint32_t victim);
/* The node does something that a stall which Corosync tolerates must not lead to (R11). */
void check_tolerated(struct sim *sim, uint32_t node, const char *what);
void check_port_send(struct sim *sim, uint32_t node);
void check_takeover(struct sim *sim, uint32_t node, const struct takeover *decision);
void check_alive(struct sim *sim);

#endif
