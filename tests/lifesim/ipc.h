/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the simulator needs of the local connections, beside base/ipc/ipc.h. */
#ifndef VX_TESTS_LIFESIM_IPC_H
#define VX_TESTS_LIFESIM_IPC_H

#include "base/ipc/ipc.h"
#include "tests/lifesim/world.h"

/* Closes the connections of a process that has ended. What it has sent still arrives. */
void ipc_drop(const struct process *process);

#endif
