/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Judges a story by what its user sees: RETURNS, ADVICE, TRUE and COST. */
#ifndef VX_TESTS_LIFESIM_VERDICTS_H
#define VX_TESTS_LIFESIM_VERDICTS_H

#include "tests/lifesim/model.h"
#include "volio/engine/vio.h"

/* A request of a service that began at that time has failed on the running host. */
void verdicts_on_error(const struct model_volume *volume, enum io_kind kind, uint64_t began_us);
/* Returns true if the services on other hosts, or their snapshots, need this one. */
bool verdicts_may_keep_host(const struct host *host);

#endif
