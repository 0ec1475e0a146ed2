// SPDX-License-Identifier: GPL-2.0-or-later
/* How often this node ended its own membership, by itself. */
#include "cpg/node/aborts.h"

#include <errno.h>
#include <inttypes.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "base/file_sum.h"
#include "base/log.h"
#include "base/loop.h"
#include "base/paths.h"
#include "base/timeouts.h"
#include "cpg/node/restart.h"

#define ABORTS_BYTES_MAX (2 * VX_REASON_MAX)

struct aborts {
	struct restart restart;
	char reason[VX_REASON_MAX]; /* of the last one */
};

static const struct restart_rule aborts_rule = {
	.at_once = VX_ABORTS_AT_ONCE,
	.wait_ms = VX_ABORT_AGAIN_MS,
	.wait_max_ms = VX_ABORT_AGAIN_MAX_MS,
	.forget_ms = VX_ABORT_FORGET_MS,
};

static void aborts_path(char out[PATH_MAX])
{
	snprintf(out, PATH_MAX, "%s/" ABORTS_FILE, path_run_dir());
}

/* One that is missing or not understood says: none. */
static void aborts_read(struct aborts *out)
{
	char path[PATH_MAX];
	struct aborts read = { 0 };
	char *text;
	size_t length;
	int used = 0;

	aborts_path(path);
	*out = read;
	if (file_sum_load(path, ABORTS_BYTES_MAX, &text, &length) != 0) {
		return;
	}
	if (sscanf(text, "%u %" SCNu64 " %" SCNu64 "\n%n", &read.restart.count, &read.restart.first_ms,
		   &read.restart.last_ms, &used) == 3 &&
	    text[used] != '\0') {
		snprintf(read.reason, sizeof(read.reason), "%.*s", (int)strcspn(text + used, "\n"), text + used);
		*out = read;
	}
	free(text);
}

void aborts_note(const char *reason)
{
	char path[PATH_MAX], text[ABORTS_BYTES_MAX];
	struct aborts aborts;
	FILE *file;

	aborts_read(&aborts);
	restart_note(&aborts.restart, &aborts_rule, clock_ms());
	aborts_path(path);
	file = fopen(path, "we");
	if (file != NULL) {
		snprintf(text, sizeof(text), "%u %" PRIu64 " %" PRIu64 "\n%.*s\n", aborts.restart.count, aborts.restart.first_ms,
			 aborts.restart.last_ms, VX_REASON_MAX, reason);
		(void)file_sum_write(file, text, strlen(text));
	}
	if (file == NULL || fclose(file) != 0) {
		log_warning("cannot write %s: %m", path);
	}
}

void aborts_forget(void)
{
	char path[PATH_MAX];
	struct aborts aborts;

	aborts_read(&aborts);
	aborts_path(path);
	if (clock_ms() - aborts.restart.last_ms >= VX_ABORT_AGAIN_MS && unlink(path) != 0 && errno != ENOENT) {
		log_warning("cannot remove %s: %m", path);
	}
}

static const char *aborts_time(uint64_t wall_ms, char out[16])
{
	time_t seconds = (time_t)(wall_ms / 1000u);
	struct tm local;

	out[0] = '\0';
	if (localtime_r(&seconds, &local) != NULL) {
		strftime(out, 16, "%H:%M:%S", &local);
	}
	return out;
}

bool aborts_hold(char out_reason[VX_REASON_MAX])
{
	uint64_t now_ms = clock_ms(), wall_ms = clock_wall_ms();
	char since[16], until[16];
	struct aborts aborts;
	int64_t wait_ms;

	aborts_read(&aborts);
	wait_ms = restart_wait_ms(&aborts.restart, &aborts_rule, now_ms);
	if (wait_ms == 0) {
		return false;
	}
	snprintf(out_reason, VX_REASON_MAX,
		 "this node left the cluster by itself %u times since %s, and joins again at %s or later (mended before that? "
		 "pcs resource cleanup): %.300s",
		 aborts.restart.count, aborts_time(wall_ms - now_ms + aborts.restart.first_ms, since),
		 aborts_time(wall_ms + (uint64_t)wait_ms + 999, until), aborts.reason);
	return true;
}
