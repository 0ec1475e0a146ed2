/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Two services under a model of Pacemaker and of the agent vxdg. "db" holds its exclusive volume on
 * one host, and fails over. "web" uses its shared volume on all hosts.
 */
#ifndef VX_TESTS_LIFESIM_SERVICES_H
#define VX_TESTS_LIFESIM_SERVICES_H

#include "tests/lifesim/world.h"

enum service { SERVICE_DB, SERVICE_WEB, SERVICE_COUNT };

extern const char *const service_volume[SERVICE_COUNT];

bool services_run(void);
/* Returns when the last request began that has succeeded on the host, or 0. */
uint64_t services_served_us(enum service service, const struct host *host);
/* pcs resource cleanup: the starts that have failed are tried again. */
void services_clean_up(void);
/* Ends the services for some seconds. */
void services_interrupt(void);
/* Ends the services, and waits for their I/O. */
void services_stop(void);

#endif
