/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The clock and the events of one run, and the processes and threads that live in it. */
#ifndef VX_TESTS_LIFESIM_WORLD_H
#define VX_TESTS_LIFESIM_WORLD_H

#include <limits.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <sys/queue.h>
#include <sys/types.h>

#include "tests/lifesim/random.h"

#define HOSTS_MAX 3
#define FAILURE_SIZE 2000
#define MS UINT64_C(1000) /* The clock counts microseconds. */
#define SECONDS (1000 * MS)

struct thread;

struct host {
	unsigned int index;
	char node[8];  /* its name in the cluster */
	char name[32]; /* what gethostname() returns */
	bool had_twin; /* Another host has had the same name. */
	bool up;
	bool is_paused;		       /* Its processes do not run, but its clock does. */
	bool is_starting, is_stopping; /* Pacemaker is starting or stopping vxha on it. */
	bool stays_out;		       /* Its supervisor does not let it join the cluster. */
	bool has_left;	 /* The step "stop" has taken it out, and it has not joined since. */
	bool is_removed; /* Corosync's node list no longer has it. */
	unsigned int boots;
	uint64_t booted_us;
	uint64_t erased_us;	    /* It has lost its local state then; 0: never. */
	uint64_t apart_us;	    /* It was in a ring of its own until then. */
	struct host *master;	    /* of its last view; NULL: it has had none */
	uint64_t deposed_us;	    /* Another master has last taken its place in a view then. */
	unsigned int power_cuts;    /* the faults that keep it off */
	uint64_t encrypts_since_us; /* Its Corosync does; 0: it does not. */
	int64_t clock_offset_ms;
	char run_dir[PATH_MAX], state_dir[PATH_MAX];
};

struct process {
	LIST_ENTRY(process) link;
	struct host *host;
	const char *name;
	pid_t pid;
	bool alive, is_daemon, is_realtime;
	uint64_t hangs_since_us; /* It does not run, but its host does; 0: it runs. */
	int status;		 /* once it has ended: its exit code, or minus the signal */
	uint64_t began_us, ended_us;
	struct thread *waiter;
	FILE *output;				/* NULL, or its stdout and stderr */
	void (*started)(void *ctx, int status); /* a daemon is ready, or has given up */
	void *started_ctx;
};

struct world {
	uint32_t ring_stall_ms;		/* that Corosync reports; 0: its default */
	bool changes_coordinator_early; /* V183 */
	bool copies_ahead_early;	/* V210 */
	bool has_small_packets;		/* R18 */
	uint64_t now_us;
	bool trace;
	char dir[PATH_MAX / 2]; /* the files of this run */
	unsigned int host_count;
	struct host host[HOSTS_MAX];
	LIST_HEAD(, process) processes; /* those that are alive */
	struct process *running;	/* NULL: the simulator itself */
	void (*process_ended)(struct process *process);
	void (*failed)(const char *text);
	void (*logged)(const char *line); /* NULL, or it gets each line of the log */
};

extern struct world world;

typedef void event_fn(void *ctx);
struct event;

/* ---- world.c ---- */

/* Returns zeroed memory. Most of it is never freed, because each run is a process of its own. */
void *world_alloc(size_t size);
/* The same, but later children of the real process share it. */
void *world_alloc_shared(size_t size);
/* Returns a delay that is mostly near low. */
uint64_t world_delay(uint64_t low, uint64_t high);
/* Calls fn as code of the process, unless that has ended by then. */
struct event *world_later(uint64_t delay_us, struct process *process, event_fn *fn, void *ctx);
/* The event must not have happened yet. */
void world_cancel(struct event *event);
/* The events that a paused host or a hanging process has missed happen now, if it runs again. */
void world_wake(void);
/* Runs the next event. */
void world_step(void);
/* Shows a line under --trace. The next two also make it a line of the log. */
void world_print(const char *text);
__attribute__((format(printf, 2, 0))) void world_log(bool is_debug, const char *format,
						     va_list args);
/* Only with DEBUG=1. */
__attribute__((format(printf, 1, 2))) void world_debug(const char *format, ...);
__attribute__((format(printf, 1, 2))) void world_trace(const char *format, ...);
/* Ends the run. The text begins with the name of the invariant. */
[[noreturn]] __attribute__((format(printf, 1, 2))) void world_fail(const char *format, ...);

/* ---- process.c ---- */

/* Starts a thread that runs fn. The process ends with its result. */
struct process *process_start(struct host *host, const char *name, int (*fn)(void *ctx), void *ctx);
struct process *process_find(const struct host *host, const char *name);
void process_kill(struct process *process);
/* The calling thread waits. Returns false if the process is still alive after limit_us. */
bool process_wait(struct process *process, uint64_t limit_us);

void thread_start(struct process *process, event_fn *fn, void *ctx);
/* Returns NULL in an event loop, which must not block. */
struct thread *thread_self(void);
/* Blocks until thread_wake(), or for limit_us. Returns false if the limit has passed. */
bool thread_wait(uint64_t limit_us);
#define FOREVER UINT64_MAX
/* Does nothing unless the thread is in thread_wait(). */
void thread_wake(struct thread *thread);
void thread_sleep(uint64_t delay_us);

/* ---- loop.c ---- */

/* Descriptors from this number on are simulated eventfds. */
#define EVENTFD_FIRST 100000
int eventfd_make(void);
void eventfd_signal(int fd);
/* Calls fn in the running process whenever the eventfd was signalled. */
void eventfd_watch(int fd, event_fn *fn, void *ctx);

#endif
