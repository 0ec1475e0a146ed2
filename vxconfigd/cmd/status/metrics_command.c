// SPDX-License-Identifier: GPL-2.0-or-later
/* vxstat --prometheus. */
#include "vxconfigd/cmd/status/metrics_command.h"

#include <errno.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include <json-c/json_object.h>

#include "base/timeouts.h"
#include "vxconfigd/cmd/cli/complain.h"
#include "vxconfigd/cmd/status/status_metrics.h"

static void metrics_write(FILE *out)
{
	struct status_source *source = status_source_new(VX_STATUS_ANSWER_MS);
	const struct status_replies *replies = status_source_ask(source, STATUS_COUNTERS);
	struct json_object *model = status_model(replies);

	status_metrics_print(model, replies->io, out);
	json_object_put(model);
	status_source_free(source);
}

/* node_exporter reads only names that end in .prom, so it never sees half a file. 0 or an errno. */
static int metrics_replace(const char *path)
{
	char temporary[PATH_MAX];

	if (snprintf(temporary, sizeof(temporary), "%s.XXXXXX", path) >= (int)sizeof(temporary)) {
		return ENAMETOOLONG;
	}

	int fd = mkstemp(temporary);
	FILE *file = fd >= 0 ? fdopen(fd, "w") : NULL;

	if (file == NULL) {
		return errno;
	}
	metrics_write(file);

	int error = fchmod(fd, 0644) != 0 || ferror(file) ? EIO : 0;

	if (fclose(file) != 0) {
		error = errno;
	}
	if (error == 0 && rename(temporary, path) != 0) {
		error = errno;
	}
	if (error != 0) {
		unlink(temporary);
	}
	return error;
}

int metrics_command_run(const struct tool_io *io, const struct command *command)
{
	const char *path = command_argument(command, "output"), *tool = command_tool(command)->name;

	for (const struct tool_option *option = command_tool(command)->option; option->name != NULL;
	     option++) {
		if (command_has(command, option->name) && strcmp(option->name, "prometheus") != 0 &&
		    strcmp(option->name, "output") != 0) {
			return complain(io->err, tool, SAY_METRICS_WHOLE);
		}
	}
	if (command_request(command)->n_operand > 0) {
		return complain(io->err, tool, SAY_METRICS_WHOLE);
	}
	if (path == NULL) {
		metrics_write(io->out);
		return 0;
	}

	int error = metrics_replace(path);

	return error != 0 ? complain(io->err, tool, SAY_FILE_UNWRITABLE, path, strerror(error)) : 0;
}
