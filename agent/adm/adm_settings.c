// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * vxclustadm settings. Each daemon is asked by its own tools, which are killed if they hang. If it
 * gives no answer, its configuration file is read instead.
 */
#include "agent/adm/adm_settings.h"

#include <errno.h>
#include <ftw.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>
#include <unistd.h>

#include <crm_config.h>
#include <json-c/json_object.h>

#include "agent/adm/settings.h"
#include "agent/adm/votes.h"
#include "base/process/capture.h"
#include "base/facts.h"
#include "base/limits.h"
#include "base/device/sysfs.h"
#include "base/paths.h"
#include "base/timeouts.h"

#define PACEMAKER_FILE CRM_CONFIG_DIR "/cib.xml"
#define SBD_FILE_DEBIAN "/etc/default/sbd"
#define SBD_FILE_OTHERS "/etc/sysconfig/sbd"
#define SBD_DISKS_MAX 3 /* sbd takes no more */

/* Returns the text of the file, which the caller frees, or NULL. Notes its name either way. */
static char *settings_read(const char *path, struct json_object *facts)
{
	FILE *file = fopen(path, "re");
	char *text = NULL;
	size_t size = 0;

	fact_set_text(facts, "file", "%s", path);
	if (file == NULL) {
		fact_set_text(facts, "file_error", "%s", strerror(errno));
		return NULL;
	}
	if (getdelim(&text, &size, '\0', file) < 0) {
		free(text);
		text = strdup("");
	}
	fclose(file);
	return text;
}

/* Notes what a tool's end says of its daemon. Returns true if the daemon answered. */
static bool settings_add_state(const struct capture *tool, struct json_object *facts)
{
	fact_set_text(facts, "state", "%s",
		      tool->timed_out			? "silent"
		      : tool->status == 0		? "running"
		      : tool->status == CAPTURE_NOT_RUN ? "missing"
							: "stopped");
	return tool->status == 0;
}

static void settings_corosync(struct json_object *facts, unsigned int timeout_ms)
{
	struct capture tool[] = {
		{ .argv = (const char *const[]){ "corosync-cmapctl", NULL } },
		{ .argv = (const char *const[]){ "corosync-quorumtool", "-s", "-i", NULL } },
	};

	capture_run(tool, VX_COUNT_OF(tool), timeout_ms);
	if (settings_add_state(&tool[0], facts)) {
		settings_corosync_cmap(tool[0].out, facts);
		settings_corosync_quorum(tool[1].out, facts);
	} else {
		char *text = settings_read(PATH_COROSYNC_CONF, facts);

		if (text != NULL) {
			settings_corosync_file(text, facts);
		}
		free(text);
	}
	capture_free(tool, VX_COUNT_OF(tool));
}

static void settings_pacemaker(struct json_object *facts, unsigned int timeout_ms)
{
	struct capture tool[] = {
		{ .argv = (const char *const[]){ "cibadmin", "--query", NULL } },
		{ .argv = (const char *const[]){ "cibadmin", "--version", NULL } },
	};

	capture_run(tool, VX_COUNT_OF(tool), timeout_ms);

	const char *version = tool[1].out + strcspn(tool[1].out, "0123456789");

	fact_set_text(facts, "version", "%.*s", (int)strcspn(version, " \n"), version);
	fact_set_text(facts, "built_for", "%s", PACEMAKER_VERSION);
	if (!settings_add_state(&tool[0], facts) || !settings_pacemaker_cib(tool[0].out, facts)) {
		char *text = settings_read(PACEMAKER_FILE, facts);

		if (text != NULL && !settings_pacemaker_cib(text, facts)) {
			fact_set_text(facts, "file_error", "The file holds no CIB");
		}
		free(text);
	}
	capture_free(tool, VX_COUNT_OF(tool));
}

static int settings_remove(const char *path, const struct stat *file, int type, struct FTW *place)
{
	(void)file, (void)type, (void)place;
	return remove(path);
}

/* Returns the transition graph of that CIB with all nodes online, or NULL. The caller frees it. */
static char *settings_simulate(const char *cib, const struct json_object *facts,
			       unsigned int timeout_ms)
{
	char path[64], directory[] = "/dev/shm/vxha-simulate-XXXXXX";
	const char *argv[9 + (4 * VX_NODES_MAX)] = {
		"crm_simulate", "--quiet", "--xml-file",   path,
		"--quorum",	"true",	   "--save-graph", "/dev/stdout",
	};
	struct capture tool = { .argv = argv };
	size_t count = 8;
	int fd = memfd_create("cib", MFD_CLOEXEC);
	char *graph = NULL;

	snprintf(path, sizeof(path), "/proc/%d/fd/%d", (int)getpid(), fd);
	FACT_FOR_EACH (node, facts, "nodes") {
		if (!fact_flag(node, "online") && count + 2 < VX_COUNT_OF(argv)) {
			argv[count++] = "--node-up";
			argv[count++] = fact_text(node, "name");
		}
	}
	/* crm_simulate makes a working copy, by default on disk beside the real CIB. */
	if (fd >= 0 && dprintf(fd, "%s", cib) > 0 && mkdtemp(directory) != NULL) {
		setenv("CIB_shadow_dir", directory, 1);
		capture_run(&tool, 1, timeout_ms);
		graph = tool.status == 0 ? strdup(tool.out) : NULL;
		capture_free(&tool, 1);
		nftw(directory, settings_remove, 1, FTW_DEPTH | FTW_PHYS);
	}
	if (fd >= 0) {
		close(fd);
	}
	return graph;
}

/* R51: the scheduler is needed only if some node does not run vxclust. */
static void settings_add_voters(const char *cib, struct json_object *facts, unsigned int timeout_ms)
{
	bool runs_everywhere = true;

	FACT_FOR_EACH (node, facts, "nodes") {
		runs_everywhere &= fact_flag(node, "runs_vxclust");
	}

	char *undisturbed = runs_everywhere ? NULL : settings_undisturbed_cib(cib, facts);
	char *graph =
		undisturbed != NULL ? settings_simulate(undisturbed, facts, timeout_ms) : NULL;

	if (graph != NULL) {
		settings_voters(graph, facts);
	}
	free(graph);
	free(undisturbed);
}

static void settings_pacemaker_state(struct json_object *facts, unsigned int timeout_ms)
{
	struct capture tool[] = {
		{ .argv = (const char *const[]){ "crm_mon", "--output-as=xml", "--inactive",
						 "--exclude=all",
						 "--include=options,nodes,resources", NULL } },
		{ .argv = (const char *const[]){ "cibadmin", "--query", NULL } },
		{ .argv = (const char *const[]){ "crm_node", "--name", NULL } },
		{ .argv = (const char *const[]){ "corosync-quorumtool", "-s", "-i", NULL } },
	};

	capture_run(tool, VX_COUNT_OF(tool), timeout_ms / 2);
	fact_set_text(facts, "node", "%.*s", (int)strcspn(tool[2].out, "\n"), tool[2].out);
	if (settings_add_state(&tool[0], facts) &&
	    settings_management(tool[0].out, tool[1].out, facts)) {
		const struct votes votes = votes_parse(tool[3].out);

		votes_add_facts(&votes, facts);
		settings_add_voters(tool[1].out, facts, timeout_ms / 2);
	}
	capture_free(tool, VX_COUNT_OF(tool));
}

/* Pacemaker finds sbd by the same file. */
static bool settings_sbd_runs(void)
{
	char pid[16], dir[32], name[32];

	if (!sysfs_read("/run", "sbd.pid", pid, sizeof(pid))) {
		return false;
	}
	snprintf(dir, sizeof(dir), "/proc/%ld", strtol(pid, NULL, 10));
	return sysfs_read(dir, "comm", name, sizeof(name)) && strcmp(name, "sbd") == 0;
}

/* The device is never opened, because that would arm it. */
static void settings_sbd_watchdog(struct json_object *facts)
{
	char dir[64], identity[64];
	struct stat node;

	if (stat(fact_text(facts, "watchdog"), &node) != 0 || !S_ISCHR(node.st_mode)) {
		return;
	}
	snprintf(dir, sizeof(dir), "/sys/dev/char/%u:%u", major(node.st_rdev), minor(node.st_rdev));
	fact_set_flag(facts, "watchdog_exists", !fact_is(facts, "watchdog", "/dev/null"));
	/* /dev/watchdog is another name of the first watchdog, and has no identity of its own. */
	if (fact_is(facts, "watchdog", "/dev/watchdog")) {
		snprintf(dir, sizeof(dir), "/sys/class/watchdog/watchdog0");
	}
	if (sysfs_read(dir, "identity", identity, sizeof(identity))) {
		fact_set_text(facts, "watchdog_identity", "%s", identity);
	}
}

static void settings_sbd_disks(struct json_object *facts, unsigned int timeout_ms)
{
	size_t count = fact_count(facts, "disks");
	struct capture tool[SBD_DISKS_MAX] = { 0 };
	const char *argv[SBD_DISKS_MAX][6];

	count = count < SBD_DISKS_MAX ? count : SBD_DISKS_MAX;
	for (size_t i = 0; i < count; i++) {
		const char *path = fact_text(fact_item(facts, "disks", i), "path");
		/* Without -R, sbd takes real-time priority and holds the other probes up. */
		const char *const words[] = { "sbd", "-R", "-d", path, "dump", NULL };

		tool[i].argv = memcpy(argv[i], words, sizeof(words));
	}
	capture_run(tool, count, timeout_ms);
	for (size_t i = 0; i < count; i++) {
		struct json_object *disk = fact_item(facts, "disks", i);

		if (tool[i].timed_out) {
			fact_set_text(disk, "error", "no answer within %u s", timeout_ms / 1000);
		} else if (tool[i].status != 0 || !settings_sbd_header(tool[i].out, disk)) {
			fact_set_text(disk, "error", "%s",
				      tool[i].err[0] != '\0' ? tool[i].err : "no sbd header");
		}
	}
	capture_free(tool, count);
}

static void settings_sbd(struct json_object *facts, unsigned int timeout_ms)
{
	struct stat file;
	char *text = settings_read(
		stat(SBD_FILE_OTHERS, &file) == 0 ? SBD_FILE_OTHERS : SBD_FILE_DEBIAN, facts);

	fact_set_text(facts, "state", "%s", settings_sbd_runs() ? "running" : "stopped");
	if (text != NULL) {
		settings_sbd_file(text, facts);
		settings_sbd_watchdog(facts);
		settings_sbd_disks(facts, timeout_ms);
	}
	free(text);
}

int adm_settings(const struct adm_options *options, int, char **word)
{
	static const struct {
		const char *name;
		void (*gather)(struct json_object *facts, unsigned int timeout_ms);
	} table[] = {
		{ "corosync", settings_corosync },
		{ "pacemaker", settings_pacemaker },
		{ "management", settings_pacemaker_state },
		{ "sbd", settings_sbd },
	};

	for (size_t i = 0; i < VX_COUNT_OF(table); i++) {
		if (strcmp(word[0], table[i].name) == 0) {
			struct json_object *facts = facts_new();

			table[i].gather(facts, options->timeout_s > 0 ? options->timeout_s * 1000
								      : VX_SETTINGS_TOOL_MS);
			puts(json_object_to_json_string_ext(
				facts, JSON_C_TO_STRING_PRETTY | JSON_C_TO_STRING_NOSLASHESCAPE));
			json_object_put(facts);
			return 0;
		}
	}
	return adm_error(ADM_USAGE, "settings: name corosync, pacemaker, management or sbd");
}
