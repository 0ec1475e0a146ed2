// SPDX-License-Identifier: GPL-2.0-or-later
/* Asks the three daemons of this node for their state, each within a time limit. */
#include "vxconfigd/cmd/status/status_source.h"

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <json-c/json_object.h>

#include "base/conf/conf.h"
#include "base/device/disk_paths.h"
#include "base/errors.h"
#include "base/ipc/ipc.h"
#include "base/ipc/ipc_utility.h"
#include "base/paths.h"
#include "base/proto.h"
#include "base/timeouts.h"
#include "vxconfigd/cmd/check/check_gather.h"
#include "vxconfigd/cmd/print/output.h"

static const struct {
	const char *name, *service;
	Vx__Ipc__BodyCase answer;
} daemons[STATUS_DAEMON_COUNT] = {
	[STATUS_CLUSTD] = { "vxclustd", IPC_CLUSTD, VX__IPC__BODY_ADM_STATE },
	[STATUS_CONFIGD] = { "vxconfigd", IPC_CONFIGD, VX__IPC__BODY_REPLY },
	[STATUS_IOD] = { "vxiod", IPC_IOD, VX__IPC__BODY_IOD_REPORT },
};

struct status_source {
	uint32_t answer_ms;
	struct ipc_call *call[STATUS_DAEMON_COUNT];
	Vx__Ipc *answer[STATUS_DAEMON_COUNT];
	struct status_replies replies;
	char *digest; /* of the last brief replies */
	size_t digest_size;
	struct json_object *management;
	uint64_t management_ms, management_view; /* when it was read */
};

const char *status_daemon_name(enum status_daemon daemon)
{
	return daemons[daemon].name;
}

struct status_source *status_source_new(uint32_t answer_ms)
{
	struct status_source *source = record_alloc(1, sizeof(*source));

	source->answer_ms = answer_ms;
	(void)gethostname(source->replies.host, sizeof(source->replies.host) - 1);
	return source;
}

static void source_disconnect(struct status_source *source, enum status_daemon daemon)
{
	if (source->call[daemon] != NULL) {
		ipc_call_close(source->call[daemon]);
		source->call[daemon] = NULL;
	}
}

void status_source_free(struct status_source *source)
{
	for (enum status_daemon daemon = 0; daemon < STATUS_DAEMON_COUNT; daemon++) {
		source_disconnect(source, daemon);
		proto_free(source->answer[daemon]);
	}
	json_object_put(source->management);
	free(source->digest);
	free(source);
}

static int source_connect(struct status_source *source, enum status_daemon daemon)
{
	uint64_t deadline_ms = clock_ms() + source->answer_ms;
	int rc = ipc_call_open_look(daemons[daemon].service, ipc_check_deadline, &deadline_ms,
				    &source->call[daemon]);

	if (rc == 0 && daemon == STATUS_CLUSTD) {
		rc = ipc_register_utility(source->call[daemon]);
	}
	return rc;
}

static int source_try(struct status_source *source, enum status_daemon daemon, Vx__Ipc *question)
{
	int rc = source->call[daemon] == NULL ? source_connect(source, daemon) : 0;
	Vx__Ipc *answer = NULL;

	if (rc == 0) {
		rc = ipc_call_ask(source->call[daemon], question, (int)source->answer_ms, &answer);
	}
	if (rc != 0) {
		/* A late reply must not pass for the reply to the next request. */
		source_disconnect(source, daemon);
		return rc;
	}
	if (answer->body_case != daemons[daemon].answer ||
	    (daemon == STATUS_CONFIGD && answer->reply->exit_code != 0)) {
		proto_free(answer);
		return -VX_E_VERSION;
	}
	source->answer[daemon] = answer;
	return 0;
}

static const Vx__Ipc *source_ask(struct status_source *source, enum status_daemon daemon,
				 Vx__Ipc *question)
{
	bool was_connected = source->call[daemon] != NULL;

	proto_free(source->answer[daemon]);
	source->answer[daemon] = NULL;

	int rc = source_try(source, daemon, question);

	if (was_connected && rc != 0 && rc != -VX_E_TIMEOUT) { /* The daemon may be a new one. */
		rc = source_try(source, daemon, question);
	}
	source->replies.error[daemon] = rc;
	return source->answer[daemon];
}

static void ask_clustd(struct status_source *source)
{
	Vx__AdmQuery query = VX__ADM_QUERY__INIT;
	Vx__Ipc question = VX__IPC__INIT;

	query.verbose = true;
	question.body_case = VX__IPC__BODY_ADM_QUERY;
	question.adm_query = &query;

	const Vx__Ipc *answer = source_ask(source, STATUS_CLUSTD, &question);

	source->replies.cluster = answer != NULL ? answer->adm_state : NULL;
}

static void count_multipath(const Vx__Reply *reply)
{
	for (size_t i = 0; i < reply->n_group; i++) {
		for (size_t k = 0; k < reply->group[i]->n_health; k++) {
			Vx__DiskHealth *health = reply->group[i]->health[k];
			struct disk_paths paths = disk_paths_count(health->target);

			health->multipath = paths.all;
			health->multipath_up = paths.up;
		}
	}
}

static void ask_configd(struct status_source *source, enum status_depth depth)
{
	Vx__Request request = VX__REQUEST__INIT;
	Vx__Ipc question = VX__IPC__INIT;

	request.tool = "vxstatus";
	request.verb = depth >= STATUS_PING ? "ping" : "records";
	if (depth == STATUS_BRIEF) {
		request.verb = "brief";
	}
	question.body_case = VX__IPC__BODY_REQUEST;
	question.request = &request;

	const Vx__Ipc *answer = source_ask(source, STATUS_CONFIGD, &question);

	source->replies.storage = answer != NULL ? answer->reply : NULL;
	if (answer != NULL && depth != STATUS_BRIEF) {
		count_multipath(answer->reply);
	}
}

static void ask_iod(struct status_source *source, enum status_depth depth)
{
	Vx__IodQuery query = VX__IOD_QUERY__INIT;
	Vx__Ipc question = VX__IPC__INIT;

	query.tasks = query.links = true;
	query.volumes = depth != STATUS_BRIEF;
	query.mounts = depth >= STATUS_PING;
	query.stats = depth == STATUS_COUNTERS;
	query.stat_types = "vd";
	question.body_case = VX__IPC__BODY_IOD_QUERY;
	question.iod_query = &query;

	const Vx__Ipc *answer = source_ask(source, STATUS_IOD, &question);

	source->replies.io = answer != NULL ? answer->iod_report : NULL;
}

/* ocf:vxha:vxclust leaves a file of two lines: its instance, and its parameter "config". */
static bool read_resource_mark(char out_config[PATH_MAX])
{
	char path[PATH_MAX];

	snprintf(path, sizeof(path), "%s/resource", path_run_dir());

	FILE *file = fopen(path, "re");

	if (file == NULL) {
		return false;
	}
	if (fscanf(file, "%*[^\n] %4095[^\n]", out_config) != 1) {
		out_config[0] = '\0';
	}
	fclose(file);
	return true;
}

static void read_conf(struct status_conf *out)
{
	struct conf *conf = NULL;

	*out = (struct status_conf){ .is_managed = false };
	out->is_managed = read_resource_mark(out->file);
	if (out->file[0] == '\0') {
		snprintf(out->file, sizeof(out->file), "%s", path_conf_file());
	}

	const bool is_standard = strcmp(out->file, path_conf_file()) == 0;
	const int error = conf_read(is_standard ? NULL : out->file, &conf, out->error);

	if (error == 0) {
		out->is_unsafe_none = strcmp(conf_get(conf, CONF_fencing), "unsafe-none") == 0;
		conf_free(conf);
	}
	if (error == 0 || error == -EACCES) { /* The daemons read it as root. */
		out->error[0] = '\0';
	}
}

/* vxnotify asks after each change of a volume, and must not wait for Pacemaker each time. */
static void ask_pacemaker(struct status_source *source, enum status_depth depth)
{
	const struct status_replies *replies = &source->replies;
	const uint64_t view = replies->cluster != NULL ? replies->cluster->seqnum : 0;

	if (depth == STATUS_RECORDS && source->management != NULL &&
	    view == source->management_view &&
	    clock_ms() - source->management_ms < VX_NOTIFY_REFRESH_MS) {
		return;
	}
	json_object_put(source->management);
	source->management = NULL;
	if (replies->conf.is_managed || (replies->has_corosync_conf && replies->cluster == NULL)) {
		source->management = check_gather_management(2 * source->answer_ms / 1000);
	}
	source->management_ms = clock_ms();
	source->management_view = view;
	source->replies.management = source->management;
}

const struct status_replies *status_source_ask(struct status_source *source,
					       enum status_depth depth)
{
	ask_configd(source, depth);
	ask_iod(source, depth);
	ask_clustd(source);
	source->replies.has_corosync_conf = access(PATH_COROSYNC_CONF, F_OK) == 0;
	source->replies.time_ms = clock_wall_ms();
	if (depth != STATUS_BRIEF) {
		read_conf(&source->replies.conf);
		ask_pacemaker(source, depth);
	}
	return &source->replies;
}

static void digest_tasks(FILE *out, Vx__Task *const *task, size_t count)
{
	for (size_t i = 0; i < count; i++) {
		fprintf(out, "%" PRIu64 "%s%" PRIu64 " ", task[i]->id, task[i]->state,
			task[i]->started_ms);
	}
}

/* Writes all that can cause an event, and nothing that changes merely with time. */
static void digest_write(FILE *out, const struct status_replies *replies)
{
	const Vx__AdmState *cluster = replies->cluster;

	fwrite(replies->error, sizeof(replies->error), 1, out);
	if (cluster != NULL) {
		fprintf(out, "%d %d %d %d %" PRIu64 " ", cluster->state, cluster->quorate,
			cluster->view_open, cluster->fencing_disabled, cluster->seqnum);
		for (size_t i = 0; i < cluster->n_node; i++) {
			fprintf(out, "%d%d", cluster->node[i]->state, cluster->node[i]->master);
		}
	}
	if (replies->storage != NULL) {
		size_t size;
		uint8_t *packed = proto_pack(replies->storage, &size);

		fwrite(packed, 1, size, out);
		free(packed);
	}
	if (replies->io != NULL) {
		digest_tasks(out, replies->io->task, replies->io->n_task);
		digest_tasks(out, replies->io->finished, replies->io->n_finished);
		for (size_t i = 0; replies->io->links != NULL && i < replies->io->links->n_link;
		     i++) {
			fprintf(out, "%d", replies->io->links->link[i]->error != 0);
		}
	}
}

bool status_source_changed(struct status_source *source)
{
	char *digest;
	size_t size;
	FILE *out = memory_stream(&digest, &size);

	digest_write(out, status_source_ask(source, STATUS_BRIEF));
	if (fclose(out) != 0) {
		abort();
	}

	bool changed = size != source->digest_size || memcmp(digest, source->digest, size) != 0;

	free(source->digest);
	source->digest = digest;
	source->digest_size = size;
	return changed;
}
