// SPDX-License-Identifier: GPL-2.0-or-later
/* Asks `vxclustadm coverage`, because vxconfigd itself does not talk to Pacemaker. */
#include "vxconfigd/disk/disk_coverage.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/errors.h"
#include "base/limits.h"
#include "base/log.h"
#include "base/process/child.h"
#include "base/proto.h"
#include "base/timeouts.h"

struct question {
	void (*done)(void *ctx, const char *refusal);
	void *ctx;
};

static void question_on_end(void *ctx, const struct child_end *end)
{
	struct question *question = ctx;
	char line[VX_REASON_MAX];

	snprintf(line, sizeof(line), "%.*s", (int)strcspn(end->output, "\n"), end->output);
	if (end->status != 0 && end->status != VX_EXIT_UNCOVERED) {
		log_info("whether fencing covers the new disks is not known: %s",
			 end->timed_out ? "vxclustadm did not answer" : line);
	}
	question->done(question->ctx, end->status == VX_EXIT_UNCOVERED ? line : NULL);
	free(question);
}

bool disk_coverage_ask(struct loop *loop, const char *const *diskid, size_t count,
		       void (*done)(void *ctx, const char *refusal), void *ctx)
{
	char path[PATH_MAX];
	const char *argv[VX_DISKS_MAX + 3] = { path, "coverage" };
	const struct child_spec spec = {
		.argv = argv, .socket = -1, .timeout_ms = VX_COVERAGE_MS, .expendable = true
	};
	struct question *question = proto_grow(NULL, 0, sizeof(*question));
	struct child *child;

	*question = (struct question){ .done = done, .ctx = ctx };
	child_path_beside("vxclustadm", path);
	for (size_t i = 0; i < count && i < VX_DISKS_MAX; i++) {
		argv[2 + i] = diskid[i];
	}

	int rc = child_spawn(loop, &spec, question_on_end, question, &child);

	if (rc != 0) {
		log_warning("whether fencing covers the new disks is not known: %s: %s", path,
			    vx_strerror(rc));
		free(question);
	}
	return rc == 0;
}
