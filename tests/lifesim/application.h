/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The applications: they write stamped blocks, and compare what they read with the model. */
#ifndef VX_TESTS_LIFESIM_APPLICATION_H
#define VX_TESTS_LIFESIM_APPLICATION_H

#include "tests/lifesim/model.h"

/* From now on the hosts read and write a few blocks of any volume now and then. */
void applications_start(void);
/* They begin nothing new. */
void applications_stop(void);
/*
 * Writes or reads the whole volume on the host, and waits. Returns 0, -ENODEV if the host has no
 * such device, or another error.
 */
int application_pass(struct host *host, struct model_volume *volume, bool write);

/* For a moment, all hosts read and write the same regions of an origin and its snapshots at once.
 */
void applications_collide(void);
/* An application reads and writes the model_volume all the time, until its relayout takes a step.
 */
void applications_burst(void *volume);

#endif
