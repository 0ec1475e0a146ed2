// SPDX-License-Identifier: GPL-2.0-or-later
/* Runs the programs of a directory for an event. */
#include "vxconfigd/cmd/status/event_hooks.h"

#include <dirent.h>
#include <errno.h>
#include <limits.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/facts.h"
#include "base/limits.h"
#include "base/process/spawn.h"
#include "vxconfigd/cmd/cli/complain.h"
#include "vxconfigd/cmd/print/json.h"

#define NAME_CHARACTERS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-"
#define SEARCH_PATH "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"

static const struct {
	const char *name, *key;
} variables[] = {
	{ "VXHA_EVENT", "event" }, { "VXHA_SEVERITY", "severity" }, { "VXHA_NODE", "node" },
	{ "VXHA_GROUP", "group" }, { "VXHA_OBJECT", "object" },	    { "VXHA_TEXT", "text" },
	{ "VXHA_ROLE", "role" },
};

/* As with run-parts(8), a name with a dot is no hook: backups and samples have one. */
static int is_hook_name(const struct dirent *entry)
{
	return entry->d_name[strspn(entry->d_name, NAME_CHARACTERS)] == '\0';
}

/* Returns why the file is not run, or NULL. */
static const char *hook_obstacle(const char *path)
{
	struct stat file;

	if (stat(path, &file) != 0 || access(path, X_OK) != 0 || !S_ISREG(file.st_mode)) {
		return "it is no executable file";
	}
	if ((file.st_uid != 0 && file.st_uid != geteuid()) ||
	    (file.st_mode & (S_IWGRP | S_IWOTH)) != 0) {
		return "other users can change it (chown root, chmod go-w)";
	}
	return NULL;
}

/* The event is in a file in memory, so a hook that does not read it cannot block vxnotify. */
static int hook_spawn(const char *path, struct json_object *event, char *const *environment,
		      pid_t *out_pid)
{
	int input = memfd_create("event", MFD_CLOEXEC);
	const struct spawn spawn = { .fd = { input, SPAWN_KEEP, SPAWN_KEEP },
				     .argv = (const char *const[]){ path, NULL },
				     .environment = environment,
				     .has_own_group = true };

	if (input < 0) {
		return errno;
	}
	dprintf(input, "%s\n", json_line(event));
	lseek(input, 0, SEEK_SET);

	int error = -spawn_start(&spawn, out_pid);

	close(input);
	return error;
}

/* Leaves out_failure empty if the hook succeeds. */
static void hook_wait(pid_t pid, int timeout_ms, char *out_failure)
{
	int status = 0;

	if (!spawn_wait(pid, timeout_ms, &status)) {
		kill(-pid, SIGKILL);
		spawn_wait(pid, -1, NULL);
		snprintf(out_failure, VX_REASON_MAX, "it was killed after %d s", timeout_ms / 1000);
	} else if (status < 0) {
		snprintf(out_failure, VX_REASON_MAX, "signal %d ended it", -status);
	} else if (status > 0) {
		snprintf(out_failure, VX_REASON_MAX, "it ended with status %d", status);
	}
}

static void hook_run(const struct event_hooks *hooks, const char *name, struct json_object *event,
		     char *const *environment)
{
	char path[PATH_MAX], failure[VX_REASON_MAX] = "";
	pid_t pid = 0;

	snprintf(path, sizeof(path), "%s/%s", hooks->directory, name);

	const char *obstacle = hook_obstacle(path);
	int error = obstacle == NULL ? hook_spawn(path, event, environment, &pid) : 0;

	if (obstacle != NULL || error != 0) {
		snprintf(failure, sizeof(failure), "%s",
			 obstacle != NULL ? obstacle : strerror(error));
	} else {
		hook_wait(pid, hooks->timeout_ms, failure);
	}
	if (failure[0] != '\0') {
		complain(hooks->err, "vxnotify", SAY_HOOK_FAILED, path, fact_text(event, "event"),
			 failure);
	}
}

void event_hooks_run(const struct event_hooks *hooks, struct json_object *event)
{
	char *environment[VX_COUNT_OF(variables) + 2] = { [VX_COUNT_OF(variables)] = SEARCH_PATH };
	struct dirent **entry;
	int count = scandir(hooks->directory, &entry, is_hook_name, alphasort);

	if (count < 0) {
		complain(hooks->err, "vxnotify", SAY_FILE_UNREADABLE, hooks->directory,
			 strerror(errno));
		return;
	}
	for (size_t i = 0; i < VX_COUNT_OF(variables); i++) {
		if (asprintf(&environment[i], "%s=%s", variables[i].name,
			     fact_text(event, variables[i].key)) < 0) {
			abort();
		}
	}
	for (int i = 0; i < count; i++) {
		hook_run(hooks, entry[i]->d_name, event, environment);
		free(entry[i]);
	}
	for (size_t i = 0; i < VX_COUNT_OF(variables); i++) {
		free(environment[i]);
	}
	free((void *)entry);
}
