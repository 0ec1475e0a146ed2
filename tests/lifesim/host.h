/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The hosts: their power, their daemons, and what their administrator types. */
#ifndef VX_TESTS_LIFESIM_HOST_H
#define VX_TESTS_LIFESIM_HOST_H

#include "tests/lifesim/world.h"
#include "vxha.pb-c.h"

/* ---- host.c ---- */

/* Makes the hosts, which are off. settings are lines of their vxha.conf. */
void hosts_create(unsigned int count, const char *settings);
/* The host starts its daemons, and keeps them running and in the cluster, as Pacemaker would. */
void host_boot(struct host *host);
/* The host loses its power, and boots again when it is fenced and off_us have passed. */
void host_crash(struct host *host, uint64_t off_us);
/* A host that has left shuts down in order, and boots again. */
void host_reboot(struct host *host);
bool host_is_member(struct host *host);
bool host_is_master(struct host *host);
/* Sees each message that a daemon sends to another daemon of its host. */
void host_observe(const Vx__Ipc *msg);
/* Returns a bit for the master of this host's view, and for each host that was one since then. */
unsigned int host_masters_since(const struct host *host, uint64_t since_us);
/* Returns a host that is up, or NULL. */
struct host *host_any(enum generator generator);

/* ---- daemon.c ---- */

/* Starts vxclustd, vxconfigd or vxiod. */
struct process *daemon_spawn(struct host *host, const char *name);
void daemon_on_end(struct process *process);

/* ---- shell.c ---- */

struct shell_job {
	struct process *process;
	char *output; /* standard output and error */
};

/* Returns true if the line begins with a utility that the simulator can run. */
bool shell_knows(const char *line);
/* Starts a utility. line has its words, separated by blanks. */
struct shell_job *shell_start(struct host *host, const char *line);
/* Waits for its end, and interrupts it after limit_us. Returns its exit code, or minus the signal.
 */
int shell_wait(struct shell_job *job, uint64_t limit_us);
/* Both, with a limit that only a command which hangs reaches. */
__attribute__((format(printf, 2, 3))) int shell_run(struct host *host, const char *format, ...);
/* Returns true if a change may still be the work of that utility, which may be NULL. */
bool shell_may_act(const struct process *utility);
/* Asks a daemon of the host. Returns NULL if it does not answer; proto_free() the answer. */
Vx__Ipc *shell_ask(struct host *host, const char *service, Vx__Ipc *question, int timeout_ms);

#endif
