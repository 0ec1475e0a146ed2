/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Connects the directories of vxconfigd with each other. */
#ifndef VX_VXCONFIGD_WIRING_H
#define VX_VXCONFIGD_WIRING_H

#include "vxconfigd/group/configd.h"

/*
 * Fills in the upward calls, and creates the state of each directory. It opens no file or socket,
 * so the unit tests use it too. Returns 0 or -ENOMEM.
 */
[[nodiscard]] int configd_wire(struct configd *configd);

#endif
