/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Hosts stop in order and start again, as Pacemaker makes them. A restart lasts from the first
 * stop until a check finds that all hosts are back.
 */
#ifndef VX_TESTS_LIFESIM_RESTARTS_H
#define VX_TESTS_LIFESIM_RESTARTS_H

#include "tests/lifesim/model.h"

/* Stops the hosts of the mask, each after a delay of up to lag_us. Returns true if all are out. */
bool restarts_stop(uint64_t hosts, uint64_t lag_us);
/* Starts the hosts that are out, and checks START. */
void restarts_end(void);
/* The administrator's command has ended. Unless it is certain, it may still have an effect. */
void restarts_on_command(const char *text, bool is_certain);

/*
 * Returns the time from which the mirrors of a host that leaves in order may count as lacking
 * writes, or FOREVER if the host does not.
 */
uint64_t restarts_missed_since(const struct host *host);
/*
 * Returns the configuration from before the restart, and when that began. Returns NULL if there is
 * no restart, or if a fault or a command has disturbed it.
 */
const Vx__Config *restarts_undisturbed(uint64_t *out_began_us);

#endif
