// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The helper process of fence.h: holds a connection to Pacemaker's fencer, connects again when it
 * is lost, says what it hears and what vxclustd asks.
 */
#include "agent/pacemaker/fence_helper.h"

#include <errno.h>
#include <poll.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include "agent/pacemaker/cib_load.h"
#include "agent/pacemaker/fence_methods.h"
#include "agent/pacemaker/fence_text.h"
#include "agent/pacemaker/fencer.h"
#include "base/process/capture.h"
#include "base/process/spawn.h"
#include "base/errors.h"
#include "base/loop.h"
#include "base/timeouts.h"

#define HELPER_AGAIN_MS 1000 /* between two attempts to connect */
#define HELPER_REAP_MS 100   /* between two checks whether a refresh has ended */

struct helper {
	struct fencer *fencer; /* NULL: out of memory */
	int error;	       /* why it is not connected; 0: it is */
	uint64_t connect_ms;   /* when to try again */
	uint64_t look_ms;      /* when to look; 0: nobody asked */
	uint64_t serial;
	bool failed; /* vxclustd cannot be told */
	bool reservations;  /* a fencing can leave the node running, as last read */
	uint64_t cib_stamp; /* ... from this saved configuration */
	bool needs_refresh; /* The configuration or the fencing history has changed. */
	pid_t refresh_pid;  /* 0: no refresh runs */
};

/* T45, T46. A process of its own does it, so that a slow system disk delays no answer to vxclustd. */
static void helper_refresh(struct helper *helper)
{
	static const char *const argv[] = { "vxclustadm", "refresh", NULL };
	const struct spawn spawn = { .fd = { SPAWN_NULL, SPAWN_NULL, SPAWN_NULL },
				     .argv = argv,
				     .path = "/proc/self/exe" };

	if (helper->refresh_pid != 0 && spawn_wait(helper->refresh_pid, 0, NULL)) {
		helper->refresh_pid = 0;
	}
	if (helper->needs_refresh && helper->refresh_pid == 0 && helper->error == 0 &&
	    spawn_start(&spawn, &helper->refresh_pid) == 0) {
		helper->needs_refresh = false;
	}
}

static void helper_say(struct helper *helper, const struct fence_word *word)
{
	char text[VX_FENCE_TEXT_MAX];
	size_t length = fence_text_word(text, word);

	if (length > 0 && send(STDIN_FILENO, text, length, MSG_NOSIGNAL) < 0) {
		helper->failed = true;
	}
}

/* If the configuration cannot be read, what was read last stays in force. */
static void helper_read_methods(struct helper *helper)
{
	struct fence_methods methods;

	helper->cib_stamp = cib_saved_stamp();
	helper->needs_refresh = true;
	if (fence_methods_load(&methods) == 0) {
		helper->reservations = methods.count > 0;
		helper_say(helper, &(const struct fence_word){ .what = FENCE_RESERVATIONS,
							       .is_set = helper->reservations });
		helper_say(helper, &(const struct fence_word){ .what = FENCE_DISABLED, .is_set = methods.is_disabled });
	}
	fence_methods_free(&methods);
}

/* R26. Nothing else is heard or answered meanwhile, so vxclustd learns all in the fencer's order (R6). */
static void helper_on_fenced(void *ctx, const char *node, bool manual)
{
	const char *const argv[] = { "/proc/self/exe", "coverage", "--fenced", node, NULL };
	struct capture coverage = { .argv = argv };
	struct helper *helper = ctx;
	struct fence_word word = { .what = FENCE_FENCED, .node = { node }, .count = 1, .reason = "" };

	helper_read_methods(helper);
	if (helper->reservations && !manual) {
		capture_run(&coverage, 1, VX_COVERAGE_MS);
	}
	if (coverage.status != 0) {
		bool is_verdict = coverage.status == VX_EXIT_UNCOVERED;

		coverage.out[strcspn(coverage.out, "\n")] = '\0';
		word.what = FENCE_UNCOVERED;
		word.error = is_verdict ? 0 : -VX_E_AGAIN;
		word.reason = is_verdict	   ? coverage.out
			      : coverage.timed_out ? vx_strerror(-ETIMEDOUT)
						   : coverage.err;
	}
	helper_say(helper, &word);
	capture_free(&coverage, 1);
}

static void helper_connect(struct helper *helper)
{
	if (helper->fencer != NULL && helper->error != 0 && clock_ms() >= helper->connect_ms) {
		helper->error = fencer_connect(helper->fencer, helper_on_fenced, helper);
		helper->connect_ms = clock_ms() + HELPER_AGAIN_MS;
		if (helper->error == 0) {
			helper->needs_refresh = true;
			helper_say(helper, &(const struct fence_word){ .what = FENCE_CONNECTED });
		}
	}
}

static void helper_lost(struct helper *helper, int error)
{
	const struct fence_word word = { .what = FENCE_LOST };

	fencer_disconnect(helper->fencer);
	helper->error = error;
	helper_say(helper, &word);
}

static void helper_hear(struct helper *helper)
{
	int rc = helper->error == 0 ? fencer_hear(helper->fencer) : 0;

	if (rc != 0) {
		helper_lost(helper, rc);
	}
}

/* ---- looks ---- */

struct helper_pending {
	struct fence_word word;
	char name[VX_COUNT_OF(((struct fence_word *)NULL)->node)][VX_NODENAME_MAX + 1];
};

static void helper_on_entry(void *ctx, const struct fencer_entry *entry)
{
	struct helper_pending *pending = ctx;
	struct fence_word *word = &pending->word;

	if (!entry->pending) {
		return;
	}
	if (word->count == VX_COUNT_OF(word->node) ||
	    strlen(entry->node) >= sizeof(pending->name[0])) {
		word->error = -ENOBUFS;
		return;
	}
	word->node[word->count] = strcpy(pending->name[word->count], entry->node);
	word->count++;
}

/* What the fencer told before it answered is said before the answer. */
static void helper_answer(struct helper *helper)
{
	struct helper_pending pending = {
		.word = { .what = FENCE_LOOKED, .serial = helper->serial, .error = helper->error },
	};

	helper->look_ms = 0;
	if (helper->error == 0) {
		int rc = fencer_history(helper->fencer, NULL, false, helper_on_entry, &pending);

		pending.word.error = rc != 0 ? rc : pending.word.error;
		helper_hear(helper);
		pending.word.error = helper->error != 0 ? helper->error : pending.word.error;
	}
	pending.word.count = pending.word.error != 0 ? 0 : pending.word.count;
	helper_say(helper, &pending.word);
}

/* A fencer that was apart from the others asks them first; nobody says when all have answered. */
static void helper_asked(struct helper *helper)
{
	char text[VX_FENCE_TEXT_MAX];
	ssize_t length = recv(STDIN_FILENO, text, sizeof(text) - 1, 0);
	bool apart;

	if (length < 0 && errno == EINTR) {
		return;
	}
	text[length > 0 ? length : 0] = '\0';
	if (length <= 0 || fence_text_read_look(text, &helper->serial, &apart) != 0) {
		helper->failed = true;
		return;
	}
	helper->look_ms = clock_ms();
	if (apart && helper->error == 0) {
		int rc = fencer_tell_each_other(helper->fencer);

		helper->look_ms += VX_FENCE_APART_MS;
		if (rc != 0) {
			helper_lost(helper, rc);
		}
	}
}

static int helper_wait_ms(const struct helper *helper)
{
	uint64_t now = clock_ms(), at = now + (helper->refresh_pid != 0 ? HELPER_REAP_MS : VX_CIB_WATCH_MS);

	if (helper->fencer != NULL && helper->error != 0) {
		at = helper->connect_ms;
	}
	if (helper->look_ms != 0 && helper->look_ms < at) {
		at = helper->look_ms;
	}
	return at > now ? (int)(at - now) : 0;
}

int fence_helper_serve(void)
{
	struct helper helper = { .error = -ENOTCONN };
	int rc = fencer_open(&helper.fencer);
	int watch_fd = cib_saved_watch();
	char events[4096];

	if (rc != 0) {
		helper.error = rc;
	}
	while (!helper.failed) {
		helper_connect(&helper);
		helper_refresh(&helper);

		struct pollfd fd[] = {
			{ .fd = STDIN_FILENO, .events = POLLIN },
			{ .fd = helper.error == 0 ? fencer_fd(helper.fencer) : -1,
			  .events = POLLIN },
			{ .fd = watch_fd, .events = POLLIN },
		};

		if (poll(fd, VX_COUNT_OF(fd), helper_wait_ms(&helper)) < 0 && errno != EINTR) {
			break;
		}
		while (fd[2].revents != 0 && read(watch_fd, events, sizeof(events)) > 0) {
			/* The event only ends the wait. The stamp shows whether there is a change. */
		}
		if (fd[1].revents != 0) {
			helper_hear(&helper);
		}
		if (fd[0].revents != 0) {
			helper_asked(&helper);
		}
		if (helper.look_ms != 0 && clock_ms() >= helper.look_ms) {
			helper_answer(&helper);
		}
		if (helper.error == 0 && helper.look_ms == 0 && helper.cib_stamp != cib_saved_stamp()) {
			helper_read_methods(&helper);
		}
	}
	fencer_close(helper.fencer);
	return 0;
}
