/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The applications: they write stamped blocks, and compare what they read with the model. */
#ifndef VX_TESTS_LIFESIM_APPLICATION_H
#define VX_TESTS_LIFESIM_APPLICATION_H

#include "tests/lifesim/model.h"
#include "volio/engine/vio.h"

/* The applications in the background begin nothing new. Waits until all I/O has ended. */
void applications_stop(void);
/*
 * Writes or reads the whole volume on the host, and waits. Returns 0, -ENODEV if the host has no
 * such device, or another error.
 */
int application_pass(struct host *host, struct model_volume *volume, bool write);

/* Starts I/O of count blocks, or of the rest if that is 0. Returns NULL without such blocks. */
struct process *application_begin(struct host *host, struct model_volume *volume, enum io_kind kind,
				  uint64_t first, uint64_t count);
/* Returns true if the I/O of an application on the host has not ended for a second. */
bool application_waits_on(const struct host *host);
/* An application reads and writes the model_volume all the time, until its relayout takes a step.
 */
void applications_burst(void *volume);

#endif
