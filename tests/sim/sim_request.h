/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The simulator: requests at the master (sim_request.c), those of slaves, and their outcome. */
#ifndef VX_TESTS_SIM_REQUEST_H
#define VX_TESTS_SIM_REQUEST_H

#include "tests/sim/sim.h"
#include "vxconfigd/protocol/endings.h"

void request_sim_submit(struct sim *sim, uint32_t node, uint8_t txn, uint32_t from,
			uint64_t cookie);
void request_sim_kick(struct sim *sim, uint32_t node);
void request_sim_give_up(struct sim *sim, uint32_t node);
/* The current one and those that share its transaction wait again. */
void request_sim_scatter(struct sim *sim, uint32_t node, bool halve);
/* Put aside, and begun again in the view that comes. */
bool request_sim_waits(const struct sim_configd *configd, uint8_t txn);
uint64_t request_sim_shared(const struct sim_configd *configd);
bool request_sim_known(const struct sim *sim, uint32_t node, uint8_t txn);
/* Is a transaction under way at the master, or waiting? */
bool request_sim_busy(const struct sim *sim, uint32_t node);
/* To whoever asked; outside of an open view another node hears nothing, and asks again in the next one (R17). */
void request_sim_answer(struct sim *sim, uint32_t node, uint32_t to, uint64_t cookie, uint8_t txn,
			enum sim_outcome outcome);

/* ---- sim_relay.c: what became of them (T11) ---- */

/* What is known of it; NONE: nothing. */
enum sim_outcome outcome_sim_known(const struct sim *sim, uint32_t node, uint8_t txn);
void outcome_sim_note(struct sim *sim, uint32_t node, uint64_t set, enum ending ending);
void outcome_sim_part(struct sim *sim, uint32_t node, bool takes);

/* ---- sim_relay.c: requests that a slave forwards ---- */

void relay_sim_submit(struct sim *sim, uint32_t node, uint8_t txn, uint8_t client, bool ask);
void relay_sim_master(struct sim *sim, uint32_t node, const struct sim_cfg_msg *view);
void relay_sim_decided(struct sim *sim, uint32_t node);
void relay_sim_settled(struct sim *sim, uint32_t node);
void relay_sim_give_up(struct sim *sim, uint32_t node);
void relay_sim_message(struct sim *sim, uint32_t node, uint32_t from,
		       const struct sim_cfg_msg *msg);

#endif
