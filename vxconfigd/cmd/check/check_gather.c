// SPDX-License-Identifier: GPL-2.0-or-later
/* The probes of `vxdctl check`. They only read. */
#include "vxconfigd/cmd/check/check_gather.h"

#include <errno.h>
#include <fcntl.h>
#include <glob.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <json-c/json_object.h>
#include <json-c/json_tokener.h>
#include <linux/io_uring.h>

#include "base/conf/conf.h"
#include "base/conf/conf_patterns.h"
#include "base/device/disk_paths.h"
#include "base/errors.h"
#include "base/facts.h"
#include "base/ipc/ipc_utility.h"
#include "base/limits.h"
#include "base/model/volume.h"
#include "base/paths.h"
#include "base/process/capture.h"
#include "base/process/child.h"
#include "base/process/daemon.h"
#include "base/proto.h"
#include "base/timeouts.h"
#include "vxconfigd/api/verb.h"
#include "vxconfigd/cmd/disk/print_path.h"
#include "vxconfigd/cmd/print/print_links.h"
#include "vxconfigd/metadata/volume/sharing.h"

#define COMPARE_BYTES 65536

struct probe {
	const char *section;
	void (*gather)(const struct probe *probe, struct json_object *facts);
	const char *argument; /* a daemon's IPC service, the path of vxha.conf, or a verb */
};

/* ---- the kernel ---- */

/* Records why the open failed, or closes fd. */
static void add_open(struct json_object *facts, const char *key, int fd)
{
	fact_set_text(facts, key, "%s", fd < 0 ? strerror(errno) : "");
	if (fd >= 0) {
		close(fd);
	}
}

static void probe_kernel(const struct probe *, struct json_object *facts)
{
	struct io_uring_params params = { 0 };

	add_open(facts, "io_uring", (int)syscall(SYS_io_uring_setup, 1, &params));
	add_open(facts, "fuse", open("/dev/fuse", O_RDWR | O_CLOEXEC));
	add_open(facts, "loop", open("/dev/loop-control", O_RDWR | O_CLOEXEC));
}

/* ---- vxha.conf ---- */

/* Counts the devices that match the patterns, each only once. It does not open them. */
static size_t count_devices(const char *patterns)
{
	glob_t paths = { 0 };
	size_t count = 0;

	conf_patterns_glob(patterns, &paths);

	struct json_object *seen = facts_new();

	for (size_t i = 0; i < paths.gl_pathc; i++) {
		char target[PATH_MAX];
		struct stat file;

		if (realpath(paths.gl_pathv[i], target) != NULL && stat(target, &file) == 0 &&
		    (S_ISBLK(file.st_mode) || S_ISREG(file.st_mode)) && !fact_flag(seen, target)) {
			fact_set_flag(seen, target, true);
			count++;
		}
	}
	json_object_put(seen);
	globfree(&paths);
	return count;
}

static void probe_conf(const struct probe *probe, struct json_object *facts)
{
	const char *path = probe->argument != NULL ? probe->argument : path_conf_file();
	char reason[VX_REASON_MAX] = "out of memory";
	struct conf *conf;
	struct stat file;

	fact_set_text(facts, "file", "%s", path);
	if (conf_read(probe->argument, &conf, reason) != 0) {
		fact_set_text(facts, "error", "%s", reason);
		return;
	}
	fact_set_flag(facts, "missing", conf_is_missing(conf, reason));
	fact_set_number(facts, "changed_s", stat(path, &file) == 0 ? file.st_mtime : 0);
	for (size_t i = 0; conf_warning(conf, i) != NULL; i++) {
		fact_add_word(facts, "warnings", conf_warning(conf, i));
	}
	fact_set_text(facts, "fencing", "%s", conf_get(conf, CONF_fencing));
	fact_set_text(facts, "data_link", "%s", conf_get(conf, CONF_data_link));
	fact_set_text(facts, "io_backend", "%s", conf_get(conf, CONF_io_backend));
	fact_set_number(facts, "io_timeout_s", conf_get_number(conf, CONF_io_timeout_s));
	fact_set_number(facts, "mirror_timeout_s", conf_mirror_timeout_s(conf));
	fact_set_text(facts, "patterns", "%s", conf_get(conf, CONF_disks));
	fact_set_number(facts, "devices", (int64_t)count_devices(conf_get(conf, CONF_disks)));
	conf_free(conf);
}

/* ---- the daemons ---- */

/* Compares the contents, so that installing the same build again does not count. */
static bool files_differ(const char *left_path, const char *right_path)
{
	FILE *left = fopen(left_path, "re"), *right = fopen(right_path, "re");
	char *buffer = record_alloc(2, COMPARE_BYTES);
	bool differ = left != NULL && right == NULL;

	while (left != NULL && right != NULL && !differ && !feof(left) && !ferror(left) &&
	       !feof(right) && !ferror(right)) {
		size_t length = fread(buffer, 1, COMPARE_BYTES, left);

		differ = fread(buffer + COMPARE_BYTES, 1, COMPARE_BYTES, right) != length ||
			 memcmp(buffer, buffer + COMPARE_BYTES, length) != 0;
	}
	free(buffer);
	if (left != NULL) {
		fclose(left);
	}
	if (right != NULL) {
		fclose(right);
	}
	return differ;
}

static void add_membership(const Vx__AdmState *state, struct json_object *facts)
{
	fact_set_text(facts, "state", "%s",
		      state->state == VX__NODE_STATE__NODE_MEMBER    ? "member"
		      : state->state == VX__NODE_STATE__NODE_JOINING ? "joining"
		      : state->state == VX__NODE_STATE__NODE_OUT     ? "out"
								     : "leaving");
	fact_set_text(facts, "reason", "%s", state->reason);
	fact_set_text(facts, "detail", "%s", state->view_open ? "" : state->detail);
	if (state->view == NULL) {
		return;
	}
	fact_set_number(facts, "protocol", state->view->protocol);
	for (size_t i = 0; i < state->view->n_member; i++) {
		struct json_object *member = fact_add_item(facts, "members");

		fact_set_text(member, "name", "%s", state->view->member[i]->name);
		fact_set_number(member, "protocol_max", state->view->member[i]->proto_max);
	}
}

static int ask_membership(struct ipc_call *call, struct json_object *facts)
{
	Vx__AdmQuery query = VX__ADM_QUERY__INIT;
	Vx__Ipc question = VX__IPC__INIT, *answer;

	question.body_case = VX__IPC__BODY_ADM_QUERY;
	question.adm_query = &query;

	int rc = ipc_register_utility(call);

	rc = rc ?: ipc_call_ask(call, &question, VX_ADM_ANSWER_MS, &answer);
	if (rc != 0) {
		return rc;
	}
	if (answer->body_case == VX__IPC__BODY_ADM_STATE) {
		add_membership(answer->adm_state, facts);
	} else {
		rc = -VX_E_PROTO;
	}
	vx__ipc__free_unpacked(answer, NULL);
	return rc;
}

static int ask_block_driver(struct ipc_call *call, struct json_object *facts)
{
	Vx__IodQuery query = VX__IOD_QUERY__INIT;
	Vx__Ipc question = VX__IPC__INIT, *answer;

	query.block_driver = true;
	question.body_case = VX__IPC__BODY_IOD_QUERY;
	question.iod_query = &query;

	int rc = ipc_call_ask(call, &question, VX_ADM_ANSWER_MS, &answer);

	if (rc != 0) {
		return rc;
	}
	if (answer->body_case == VX__IPC__BODY_IOD_REPORT) {
		fact_set_text(facts, "block_driver", "%s", answer->iod_report->block_driver);
		fact_set_text(facts, "block_driver_reason", "%s",
			      answer->iod_report->block_driver_reason);
		fact_set_text(facts, "io_backend", "%s", answer->iod_report->io_backend);
		fact_set_text(facts, "io_uring_error", "%s", answer->iod_report->io_uring_error);
	}
	vx__ipc__free_unpacked(answer, NULL);
	return 0;
}

static void probe_daemon(const struct probe *probe, struct json_object *facts)
{
	pid_t pid = daemon_running(probe->section);
	char path[PATH_MAX], installed[PATH_MAX];
	struct ipc_call *call;
	struct stat file;

	fact_set_flag(facts, "running", pid != 0);
	if (pid == 0) {
		return;
	}
	snprintf(path, sizeof(path), "/proc/%d/exe", (int)pid);
	child_path_beside(probe->section, installed);
	fact_set_flag(facts, "replaced", files_differ(path, installed));
	snprintf(path, sizeof(path), "%s/%s.pid", path_run_dir(), probe->section);
	fact_set_number(facts, "started_s", stat(path, &file) == 0 ? file.st_mtime : 0);

	int rc = ipc_call_open(probe->argument, &call);

	if (rc == 0) {
		if (strcmp(probe->argument, IPC_CLUSTD) == 0) {
			rc = ask_membership(call, facts);
		} else if (strcmp(probe->argument, IPC_IOD) == 0) {
			rc = ask_block_driver(call, facts);
		}
		ipc_call_close(call);
	}
	fact_set_text(facts, "error", "%s", rc != 0 ? vx_strerror(rc) : "");
}

/* vxiod has the key, so it makes the connections. */
static void probe_links(const struct probe *probe, struct json_object *facts)
{
	Vx__IodQuery query = VX__IOD_QUERY__INIT;
	Vx__Ipc question = VX__IPC__INIT, *answer = NULL;
	struct ipc_call *call = NULL;

	query.links = query.probes_links = true;
	question.body_case = VX__IPC__BODY_IOD_QUERY;
	question.iod_query = &query;
	if (ipc_call_open(probe->argument, &call) != 0) {
		return;
	}
	if (ipc_call_ask(call, &question, VX_CHECK_MS / 2, &answer) == 0) {
		print_links_add(facts, answer->body_case == VX__IPC__BODY_IOD_REPORT
					       ? answer->iod_report->links
					       : NULL);
		vx__ipc__free_unpacked(answer, NULL);
	}
	ipc_call_close(call);
}

/* ---- disk groups and disks ---- */

static void add_multipath(const char *device, struct json_object *disk)
{
	struct disk_paths count = disk_paths_count(device);

	if (count.multipath) {
		fact_set_flag(disk, "multipath", true);
		fact_set_number(disk, "paths", count.all);
		fact_set_number(disk, "paths_up", count.up);
		fact_set_flag(disk, "queues", count.queues);
		fact_set_number(disk, "failover_s", count.failover_s);
	}
}

static struct json_object *add_disk(const struct path_row *row, struct json_object *facts)
{
	struct json_object *disk = fact_add_item(facts, "disks");
	const Vx__DiskInfo *info = row->disk;

	if (info == NULL) {
		fact_set_text(disk, "name", "%s", row->diskid);
		return disk;
	}
	fact_set_text(disk, "name", "%s", info->disk[0] != '\0' ? info->disk : info->device);
	fact_set_text(disk, "group", "%s", info->disk[0] != '\0' ? info->group : "");
	add_multipath(info->target[0] != '\0' ? info->target : info->path, disk);
	return disk;
}

static void add_labels(const Vx__Reply *reply, struct json_object *facts)
{
	for (size_t i = 0; i < reply->n_disk; i++) {
		const Vx__DiskInfo *info = reply->disk[i];

		if (info->dgid[0] != '\0' && !info->imported) {
			struct json_object *label = fact_add_item(facts, "labels");

			fact_set_text(label, "name", "%s", info->group);
			fact_set_text(label, "id", "%s", info->dgid);
			/* The labels of a deported group do not show its kind. */
			if (info->cluster[0] != '\0' || info->host[0] != '\0') {
				fact_set_flag(label, "shared", info->cluster[0] != '\0');
			}
		}
	}
}

static void add_paths(const Vx__Reply *reply, struct json_object *facts)
{
	const struct disk_choice all = { .group = "" };
	struct json_object *disk = NULL;
	struct path_row *row;
	size_t count = print_path_collect(reply, &all, &row);

	for (size_t i = 0; i < count; i++) {
		if (i == 0 || strcmp(row[i].diskid, row[i - 1].diskid) != 0) {
			disk = add_disk(&row[i], facts);
		}
		if (strcmp(row[i].state, "DISABLED") == 0) {
			fact_add_word(disk, "missing_on", row[i].node);
		}
	}
	free(row);
	add_labels(reply, facts);
	for (size_t i = 0; i < reply->n_node; i++) {
		fact_add_word(facts, reply->node[i]->io != NULL ? "nodes" : "silent_nodes",
			      reply->node[i]->node);
	}
}

static void add_groups(const Vx__Reply *reply, struct json_object *facts)
{
	for (size_t i = 0; i < reply->n_group; i++) {
		const Vx__GroupInfo *info = reply->group[i];
		struct json_object *group = fact_add_item(facts, "groups");

		fact_set_text(group, "name", "%s", info->config->dg->name);
		fact_set_text(group, "id", "%s", info->config->dg->dgid);
		fact_set_flag(group, "shared", info->config->dg->shared);
		if (strcmp(info->state, "disabled") == 0) {
			fact_set_text(group, "disabled", "%s",
				      info->reason[0] != '\0' ? info->reason
							      : "vxconfigd is disabled");
		}
	}
}

/* A mirror of less than 64 GiB is copied in a few minutes, which is not worth a finding. */
static bool volume_lacks_log(const Vx__Config *config, const Vx__Vol *vol)
{
	for_each_part (part, config, vol) {
		if (part->region_len == 0 && volume_plexes(config, part).data > 1) {
			return vol->upper_rid == 0 && vol->len * VX_SECTOR >> 30 >= 64;
		}
	}
	return false;
}

static void add_volumes(const Vx__Reply *reply, struct json_object *facts)
{
	for (size_t i = 0; i < reply->n_group; i++) {
		const Vx__Config *config = reply->group[i]->config;

		check_gather_hosts(config, facts);
		for_each_volume (vol, config) {
			struct json_object *item = fact_add_item(facts, "volumes");

			fact_set_text(item, "group", "%s", config->dg->name);
			fact_set_text(item, "name", "%s", vol->name);
			fact_set_flag(item, "exclusive", vol->exclusive);
			fact_set_flag(item, "undeclared",
				      config->dg->shared && sharing_is_undeclared(vol));
			if (volume_lacks_log(config, vol)) {
				struct json_object *volume = fact_add_item(facts, "unlogged");

				fact_set_text(volume, "group", "%s", config->dg->name);
				fact_set_text(volume, "name", "%s", vol->name);
			}
		}
	}
}

/* Sends the request of that verb, and has add() turn the reply into facts. */
static void ask_configd(enum verb_id verb,
			void (*add)(const Vx__Reply *reply, struct json_object *facts),
			struct json_object *facts)
{
	Vx__Request request = request_of_verb(verb);
	Vx__Ipc question = VX__IPC__INIT, *answer;
	struct ipc_call *call;
	int rc = ipc_call_open(IPC_CONFIGD, &call);

	request.pid = (uint32_t)getpid();
	question.body_case = VX__IPC__BODY_REQUEST;
	question.request = &request;
	if (rc == 0) {
		rc = ipc_call_ask(call, &question, VX_CHECK_MS, &answer);
		ipc_call_close(call);
	}
	if (rc != 0) {
		fact_set_text(facts, "failure", "%s", vx_strerror(rc));
		return;
	}
	if (answer->body_case != VX__IPC__BODY_REPLY) {
		fact_set_text(facts, "failure", "%s", vx_strerror(-VX_E_PROTO));
	} else if (answer->reply->exit_code != 0 && answer->reply->n_message > 0) {
		fact_set_text(facts, "failure", "%s", answer->reply->message[0]->text);
	} else {
		add(answer->reply, facts);
	}
	vx__ipc__free_unpacked(answer, NULL);
}

static void probe_storage(const struct probe *, struct json_object *facts)
{
	ask_configd(VERB_vxdg_list, add_groups, facts);
	if (fact_is(facts, "failure", "")) {
		ask_configd(VERB_vxinfo_info, add_volumes, facts);
		ask_configd(VERB_vxdisk_path, add_paths, facts);
	}
}

/* ---- running the probes ---- */

/* Runs in the child. A probe without a function runs vxclustadm. */
static int probe_main(const void *ctx)
{
	const struct probe *probe = ctx;

	if (probe->gather == NULL) {
		char path[PATH_MAX];

		child_path_beside("vxclustadm", path);
		execlp(path, path, "--json", probe->argument,
		       strcmp(probe->argument, "settings") == 0 ? probe->section : NULL,
		       (char *)NULL);
		fprintf(stderr, "%s: %s\n", path, strerror(errno));
		return CAPTURE_NOT_RUN;
	}

	struct json_object *facts = facts_new();

	probe->gather(probe, facts);
	puts(json_object_to_json_string(facts));
	json_object_put(facts);
	return 0;
}

static struct json_object *probe_result(const struct capture *job, unsigned int timeout_ms)
{
	struct json_object *section = job->status >= 0 ? json_tokener_parse(job->out) : NULL;

	if (section != NULL) {
		return section;
	}
	section = facts_new();
	if (job->timed_out) {
		fact_set_text(section, "failure", "no answer within %u s", timeout_ms / 1000);
	} else if (job->err[0] != '\0') {
		fact_set_text(section, "failure", "%s", job->err);
	} else {
		fact_set_text(section, "failure", "the probe ended with status %d", job->status);
	}
	fact_set_flag(section, "not_run", job->status == CAPTURE_NOT_RUN);
	return section;
}

static void probes_run(const struct probe *probe, size_t count, unsigned int timeout_ms,
		       struct json_object *facts)
{
	struct capture job[CAPTURE_JOBS_MAX];

	for (size_t i = 0; i < count; i++) {
		job[i] = (struct capture){ .run = probe_main, .ctx = &probe[i] };
	}
	capture_run(job, count, timeout_ms);
	for (size_t i = 0; i < count; i++) {
		json_object_object_add(facts, probe[i].section, probe_result(&job[i], timeout_ms));
	}
	capture_free(job, count);
}

struct json_object *check_gather(void)
{
	static const struct probe probe[] = {
		{ "kernel", probe_kernel, NULL },
		{ "vxclustd", probe_daemon, IPC_CLUSTD },
		{ "vxconfigd", probe_daemon, IPC_CONFIGD },
		{ "vxiod", probe_daemon, IPC_IOD },
		{ "links", probe_links, IPC_IOD },
		{ "storage", probe_storage, NULL },
		{ "corosync", NULL, "settings" },
		{ "pacemaker", NULL, "settings" },
		{ "management", NULL, "settings" },
		{ "sbd", NULL, "settings" },
		{ "coverage", NULL, "coverage" },
	};
	struct probe conf = { "conf", probe_conf, NULL };
	struct json_object *facts = facts_new();

	fact_set_flag(facts, "root", geteuid() == 0);
	if (geteuid() != 0) {
		return facts;
	}
	probes_run(probe, VX_COUNT_OF(probe), VX_CHECK_MS, facts);
	/* The resource may name another file than the standard one. */
	FACT_FOR_EACH (resource, fact_get(facts, "pacemaker"), "resources") {
		if (!fact_is(resource, "config", "") &&
		    !fact_is(resource, "config", path_conf_file())) {
			conf.argument = fact_text(resource, "config");
		}
	}
	struct json_object *corosync = fact_get(facts, "corosync");

	if (!fact_is(corosync, "key_file", "")) {
		fact_set_flag(corosync, "lacks_key",
			      access(fact_text(corosync, "key_file"), F_OK) != 0);
	}
	probes_run(&conf, 1, VX_CHECK_CONF_MS, facts);
	return facts;
}

struct json_object *check_gather_management(unsigned int timeout_s)
{
	const unsigned int timeout_ms = (timeout_s + 1) * 1000;
	char path[PATH_MAX], seconds[16];
	struct capture job = { .argv = (const char *const[]){ path, "--timeout", seconds,
							      "settings", "management", NULL } };

	child_path_beside("vxclustadm", path);
	if (access(path, X_OK) != 0) {
		return NULL;
	}
	snprintf(seconds, sizeof(seconds), "%u", timeout_s);
	capture_run(&job, 1, timeout_ms);

	struct json_object *section = probe_result(&job, timeout_ms);

	capture_free(&job, 1);
	return section;
}
