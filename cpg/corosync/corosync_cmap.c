// SPDX-License-Identifier: GPL-2.0-or-later
/* libcmap: cluster name, node list and running time-outs. */
#include "cpg/corosync/corosync_cmap.h"

#include <errno.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <corosync/cmap.h>

#include "base/errors.h"
#include "base/paths.h"
#include "base/proto.h"
#include "base/timeouts.h"

#define CMAP_PLACES 128 /* numbers in nodelist.node.N that are looked at */

static int cluster_node_order(const void *a, const void *b)
{
	const struct cluster_node *x = a, *y = b;

	return x->nodeid < y->nodeid ? -1 : x->nodeid > y->nodeid;
}

static void cmap_text(cmap_handle_t handle, int place, const char *key, char *out, size_t size)
{
	char name[CMAP_KEYNAME_MAXLEN];
	char *value = NULL;

	snprintf(name, sizeof(name), "nodelist.node.%d.%s", place, key);
	if (cmap_get_string(handle, name, &value) == CS_OK) {
		snprintf(out, size, "%s", value);
		free(value);
	}
}

static int cmap_read_nodes(cmap_handle_t handle, struct cluster_info *out_info, char *out_reason)
{
	for (int place = 0; place < CMAP_PLACES; place++) {
		char name[CMAP_KEYNAME_MAXLEN];
		struct cluster_node node = { 0 };

		snprintf(name, sizeof(name), "nodelist.node.%d.nodeid", place);
		if (cmap_get_uint32(handle, name, &node.nodeid) != CS_OK) {
			continue;
		}
		if (out_info->count == VX_NODES_MAX) {
			return vx_fail(out_reason, -VX_E_INVAL,
				       "corosync.conf names more than %d nodes", VX_NODES_MAX);
		}
		cmap_text(handle, place, "ring0_addr", node.addr, sizeof(node.addr));
		cmap_text(handle, place, "name", node.name, sizeof(node.name));
		if (node.name[0] == '\0') {
			snprintf(node.name, sizeof(node.name), "%s", node.addr);
		}
		out_info->node[out_info->count++] = node;
	}
	if (out_info->count == 0) {
		return vx_fail(out_reason, -VX_E_INVAL, "corosync.conf has no nodelist");
	}
	qsort(out_info->node, out_info->count, sizeof(out_info->node[0]), cluster_node_order);
	return 0;
}

int corosync_cmap_read(struct cluster_info *out_info, char *out_reason)
{
	cmap_handle_t handle;
	cs_error_t error = cmap_initialize(&handle);
	char *name = NULL;

	if (error != CS_OK) {
		snprintf(out_reason, VX_REASON_MAX, "Corosync does not run on this node (pcs cluster start)");
		return error == CS_ERR_TRY_AGAIN ? -VX_E_AGAIN : -VX_E_NODAEMON;
	}
	memset(out_info, 0, sizeof(*out_info));
	(void)cmap_get_string(handle, "totem.cluster_name", &name);

	int rc = cluster_name_check(name != NULL ? name : "", out_reason);

	if (rc == 0) {
		snprintf(out_info->name, sizeof(out_info->name), "%s", name);
		rc = cmap_read_nodes(handle, out_info, out_reason);
	}
	free(name);

	uint8_t two_node = 0;

	if (cmap_get_uint8(handle, "quorum.two_node", &two_node) == CS_OK) {
		out_info->two_node = two_node != 0;
	}

	if (rc == 0 &&
	    cmap_get_uint32(handle, "runtime.votequorum.this_node_id", &out_info->self) != CS_OK) {
		snprintf(out_reason, VX_REASON_MAX,
			 "corosync.conf names no quorum provider (votequorum)");
		rc = -VX_E_INVAL;
	}
	cmap_finalize(handle);
	if (rc == 0 && cluster_node_find(out_info, out_info->self) == NULL) {
		snprintf(out_reason, VX_REASON_MAX, "this node (id %u) is not in corosync.conf",
			 out_info->self);
		rc = -VX_E_INVAL;
	}
	return rc;
}

#define KEY_MIN 128 /* Corosync refuses a shorter one. */

size_t corosync_settings_read_key(const struct corosync_settings *settings, uint8_t out_key[COROSYNC_KEY_MAX])
{
	const cmap_handle_t handle = settings->handle;
	size_t length = COROSYNC_KEY_MAX;
	char *path = NULL;

	if (cmap_get_string(handle, "totem.keyfile", &path) == CS_OK ||
	    cmap_get(handle, "totem.key", out_key, &length, NULL) != CS_OK) {
		FILE *file = fopen(path ?: PATH_COROSYNC_KEY, "re");

		length = file != NULL ? fread(out_key, 1, COROSYNC_KEY_MAX, file) : 0;
		if (file != NULL) {
			fclose(file);
		}
	}
	free(path);
	return length >= KEY_MIN ? length : 0;
}

size_t corosync_cmap_key(uint8_t out_key[COROSYNC_KEY_MAX])
{
	struct corosync_settings settings;

	if (corosync_settings_open(&settings) != 0) {
		return 0;
	}

	const size_t length = corosync_settings_read_key(&settings, out_key);

	corosync_settings_close(&settings);
	return length;
}

int cluster_name_check(const char *name, char *out_reason)
{
	if (name[0] == '\0') {
		return vx_fail(out_reason, -VX_E_INVAL,
			       "corosync.conf gives the cluster no name (totem.cluster_name): labels of disks "
			       "say by it whose they are");
	}
	if (strlen(name) > VX_CLUSTERNAME_MAX) {
		return vx_fail(out_reason, -VX_E_INVAL,
			       "the name of the cluster has %zu bytes (totem.cluster_name in corosync.conf), at "
			       "most %d are possible: it is written into the labels of disks",
			       strlen(name), VX_CLUSTERNAME_MAX);
	}
	return 0;
}

const struct cluster_node *cluster_node_find(const struct cluster_info *info, uint32_t nodeid)
{
	uint32_t place = cluster_node_place(info, nodeid);

	return place < VX_NODES_MAX ? &info->node[place] : NULL;
}

uint32_t cluster_node_place(const struct cluster_info *info, uint32_t nodeid)
{
	for (size_t i = 0; i < info->count; i++) {
		if (info->node[i].nodeid == nodeid) {
			return (uint32_t)i;
		}
	}
	return VX_NODES_MAX;
}

/* ---- the running time-outs ---- */

#define TIMING_PREFIX "runtime.config.totem."
#define TIMING_TOKEN TIMING_PREFIX "token"
#define TIMING_CONSENSUS TIMING_PREFIX "consensus"
#define RELOAD_KEY "config.reload_in_progress"
#define QDEVICE_PREFIX "quorum.device."
#define QDEVICE_MODEL QDEVICE_PREFIX "model"
#define QDEVICE_SYNC QDEVICE_PREFIX "sync_timeout"

struct corosync_timing {
	struct loop *loop;
	cmap_handle_t handle;
	int fd; /* -1: Corosync is gone */
	uint32_t token_ms, consensus_ms;
	bool has_qdevice;
	uint32_t qdevice_sync_ms;
	uint32_t reloads;
	void (*changed)(void *ctx);
	void *ctx;
};

uint32_t corosync_timing_stall_ms(const struct corosync_timing *timing)
{
	uint64_t stall_ms = (uint64_t)timing->token_ms + timing->consensus_ms +
			    (timing->has_qdevice ? timing->qdevice_sync_ms : 0);

	return stall_ms < VX_RING_STALL_MAX_MS ? (uint32_t)stall_ms : VX_RING_STALL_MAX_MS;
}

uint32_t corosync_timing_vote_ms(const struct corosync_timing *timing)
{
	uint64_t ring_ms = (uint64_t)timing->token_ms + timing->consensus_ms;
	uint32_t stall_ms = corosync_timing_stall_ms(timing);

	return stall_ms > ring_ms ? stall_ms - (uint32_t)ring_ms : 0;
}

uint32_t corosync_timing_reloads(const struct corosync_timing *timing)
{
	return timing->reloads;
}

/* The notification carries the value. A query would block while Corosync stalls. */
static void timing_on_key(cmap_handle_t handle, cmap_track_handle_t track, int32_t event,
			  const char *key, struct cmap_notify_value value,
			  struct cmap_notify_value old_value, void *ctx)
{
	struct corosync_timing *timing = ctx;

	(void)handle;
	(void)track;
	(void)old_value;
	if (strcmp(key, RELOAD_KEY) == 0 && value.len == 1) {
		timing->reloads += *(const uint8_t *)value.data == 0;
	}
	if (strcmp(key, QDEVICE_MODEL) == 0) {
		timing->has_qdevice = event != CMAP_TRACK_DELETE;
	}
	if (strcmp(key, QDEVICE_SYNC) == 0 && event == CMAP_TRACK_DELETE) {
		timing->qdevice_sync_ms = VX_QDEVICE_SYNC_MS;
		return;
	}
	if (value.type != CMAP_VALUETYPE_UINT32 || value.len != sizeof(uint32_t)) {
		return;
	}
	if (strcmp(key, TIMING_TOKEN) == 0) {
		memcpy(&timing->token_ms, value.data, sizeof(timing->token_ms));
	} else if (strcmp(key, TIMING_CONSENSUS) == 0) {
		memcpy(&timing->consensus_ms, value.data, sizeof(timing->consensus_ms));
	} else if (strcmp(key, QDEVICE_SYNC) == 0) {
		memcpy(&timing->qdevice_sync_ms, value.data, sizeof(timing->qdevice_sync_ms));
	}
}

/* The CPG connection reports the end of Corosync; this one only stops listening. */
static void timing_on_fd(void *ctx, int revents)
{
	struct corosync_timing *timing = ctx;
	cs_error_t error = cmap_dispatch(timing->handle, CS_DISPATCH_ALL);

	if ((error != CS_OK && error != CS_ERR_TRY_AGAIN) ||
	    (revents & (POLLERR | POLLHUP | POLLNVAL)) != 0) {
		loop_fd_del(timing->loop, timing->fd);
		timing->fd = -1;
		return;
	}
	timing->changed(timing->ctx);
}

/* A reload of corosync.conf can add or remove a quorum device, so its keys may come and go. */
static cs_error_t timing_track_qdevice(struct corosync_timing *timing)
{
	cmap_track_handle_t track;
	cs_error_t error = cmap_track_add(timing->handle, QDEVICE_PREFIX,
					  CMAP_TRACK_ADD | CMAP_TRACK_MODIFY | CMAP_TRACK_DELETE |
						  CMAP_TRACK_PREFIX,
					  timing_on_key, timing, &track);

	timing->qdevice_sync_ms = VX_QDEVICE_SYNC_MS;
	if (error == CS_OK) {
		error = cmap_get(timing->handle, QDEVICE_MODEL, NULL, NULL, NULL);
		timing->has_qdevice = error == CS_OK;
	}
	if (error == CS_OK || error == CS_ERR_NOT_EXIST) {
		error = cmap_get_uint32(timing->handle, QDEVICE_SYNC, &timing->qdevice_sync_ms);
	}
	return error == CS_ERR_NOT_EXIST ? CS_OK : error;
}

/* Tracking begins before the values are read, so that no change is missed. */
static cs_error_t timing_track(struct corosync_timing *timing)
{
	cmap_track_handle_t track;
	cs_error_t error = cmap_track_add(timing->handle, TIMING_PREFIX,
					  CMAP_TRACK_ADD | CMAP_TRACK_MODIFY | CMAP_TRACK_PREFIX,
					  timing_on_key, timing, &track);

	if (error == CS_OK) {
		error = cmap_track_add(timing->handle, RELOAD_KEY, CMAP_TRACK_ADD | CMAP_TRACK_MODIFY,
				       timing_on_key, timing, &track);
	}
	if (error == CS_OK) {
		error = cmap_get_uint32(timing->handle, TIMING_TOKEN, &timing->token_ms);
	}
	if (error == CS_OK) {
		error = cmap_get_uint32(timing->handle, TIMING_CONSENSUS, &timing->consensus_ms);
	}
	if (error == CS_OK) {
		error = timing_track_qdevice(timing);
	}
	return error == CS_OK ? cmap_fd_get(timing->handle, &timing->fd) : error;
}

int corosync_timing_create(struct loop *loop, void (*changed)(void *ctx), void *ctx,
			   struct corosync_timing **out_timing)
{
	struct corosync_timing *timing = record_alloc(1, sizeof(*timing));
	cs_error_t error;

	*timing = (struct corosync_timing){ .loop = loop, .changed = changed, .ctx = ctx };
	error = cmap_initialize(&timing->handle);
	if (error != CS_OK) {
		free(timing);
		return error == CS_ERR_TRY_AGAIN ? -VX_E_AGAIN : -VX_E_NODAEMON;
	}
	error = timing_track(timing);
	if (error != CS_OK || loop_fd_add(loop, timing->fd, POLLIN, timing_on_fd, timing) != 0) {
		cmap_finalize(timing->handle);
		free(timing);
		return error == CS_ERR_TRY_AGAIN ? -VX_E_AGAIN : -EIO;
	}
	*out_timing = timing;
	return 0;
}

void corosync_timing_destroy(struct corosync_timing *timing)
{
	if (timing == NULL) {
		return;
	}
	if (timing->fd >= 0) {
		loop_fd_del(timing->loop, timing->fd);
	}
	cmap_finalize(timing->handle);
	free(timing);
}

/* ---- the settings of the links ---- */

int corosync_settings_open(struct corosync_settings *settings)
{
	cmap_handle_t handle = 0;
	const cs_error_t error = cmap_initialize(&handle);

	*settings = (struct corosync_settings){ .handle = handle };
	return error == CS_OK ? 0 : error == CS_ERR_TRY_AGAIN ? -VX_E_AGAIN : -VX_E_NODAEMON;
}

void corosync_settings_close(struct corosync_settings *settings)
{
	cmap_finalize(settings->handle);
}

/* Returns true if the key has a value. It clears is_known if Corosync has not answered. */
static bool settings_have_got(struct corosync_settings *settings, cs_error_t error)
{
	settings->is_known &= error == CS_OK || error == CS_ERR_NOT_EXIST || error == CS_ERR_INVALID_PARAM;
	return error == CS_OK;
}

static bool setting_is(struct corosync_settings *settings, const char *key, const char *wanted, bool by_default)
{
	char *value = NULL;

	if (!settings_have_got(settings, cmap_get_string(settings->handle, key, &value))) {
		return by_default;
	}

	const bool is_equal = strcmp(value, wanted) == 0;

	free(value);
	return is_equal;
}

/* Corosync takes a priority of 0 for the default, which is 1. */
static void settings_read_reloadable(struct corosync_settings *settings)
{
	for (int number = 0; number < VX_LINKS_MAX; number++) {
		char key[CMAP_KEYNAME_MAXLEN];
		uint8_t priority = 0;

		snprintf(key, sizeof(key), "totem.interface.%d.knet_link_priority", number);
		(void)settings_have_got(settings, cmap_get_uint8(settings->handle, key, &priority));
		settings->priority[number] = priority != 0 ? priority : 1;
	}
}

/* The map also shows what Corosync does not use: a file that it has rejected, and a link_mode from after its start. */
int corosync_settings_read(struct corosync_settings *settings)
{
	struct corosync_settings found = *settings;
	int32_t status = CS_OK;

	found.is_known = true;
	(void)settings_have_got(&found, cmap_get_int32(found.handle, "config.reload_status", &status));
	found.reload_has_failed = status != CS_OK;
	if (!settings->is_known) {
		found.is_knet = setting_is(&found, "totem.transport", "knet", true);
		found.uses_all = !setting_is(&found, "totem.link_mode", "passive", true);
	}
	if (!settings->is_known || !found.reload_has_failed) {
		settings_read_reloadable(&found);
	}
	if (!found.is_known) {
		return -VX_E_AGAIN;
	}
	*settings = found;
	return 0;
}

int corosync_settings_read_hosts(const struct corosync_settings *settings, uint32_t nodeid,
				 char out_host[VX_LINKS_MAX][COROSYNC_HOST_SIZE])
{
	struct corosync_settings asked = { .handle = settings->handle, .is_known = true };
	char key[CMAP_KEYNAME_MAXLEN];
	uint32_t found = 0;
	int place = -1;

	while (found != nodeid && asked.is_known && ++place < CMAP_PLACES) {
		snprintf(key, sizeof(key), "nodelist.node.%d.nodeid", place);
		(void)settings_have_got(&asked, cmap_get_uint32(asked.handle, key, &found));
	}
	for (int number = 0; number < VX_LINKS_MAX; number++) {
		char *value = NULL;

		snprintf(key, sizeof(key), "nodelist.node.%d.ring%d_addr", place, number);
		(void)settings_have_got(&asked, cmap_get_string(asked.handle, key, &value));
		snprintf(out_host[number], COROSYNC_HOST_SIZE, "%s", value ?: "");
		free(value);
	}
	return asked.is_known ? 0 : -VX_E_AGAIN;
}
