// SPDX-License-Identifier: GPL-2.0-or-later
/* vxclustadm coverage: compares the fence devices in the CIB with the disks that vxconfigd sees. */
#include "agent/adm/adm_coverage.h"

#include <errno.h>
#include <json-c/json.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "agent/adm/settings.h"
#include "agent/pacemaker/coverage.h"
#include "base/array.h"
#include "base/process/capture.h"
#include "base/errors.h"
#include "base/facts.h"
#include "base/ipc/ipc.h"
#include "base/limits.h"
#include "base/paths.h"
#include "base/proto.h"
#include "base/device/sysfs.h"
#include "base/timeouts.h"
#include "base/device/udid.h"

struct report {
	struct fence_methods methods; /* with identities in place of paths */
	struct fence_cluster cluster; /* Its name is NULL if Corosync does not run. */
	const char *fenced;	      /* the node whose keys must be gone, or NULL */
	const char *private_group;    /* the name or id of the only group to report, or NULL */
	json_object *disks;	      /* NULL: the report is text */
	size_t covered, uncovered;
};

/* A reservation holds for the whole logical unit, by any path and for each partition. */
static void identity_of_path(const char *path, char out[UDID_SIZE])
{
	char dir[PATH_MAX], parent[PATH_MAX];
	struct stat st;

	out[0] = '\0';
	if (stat(path, &st) == 0 && S_ISBLK(st.st_mode) && sysfs_block_dir(st.st_rdev, dir) == 0) {
		udid_of_sysfs(sysfs_parent(dir, parent) ? parent : dir, out);
		out[strcspn(out, "#")] = '\0';
	}
}

static void methods_identify(struct fence_methods *methods)
{
	char identity[UDID_SIZE];

	for (size_t i = 0; i < methods->count; i++) {
		for (size_t k = 0; k < methods->method[i].disk_count; k++) {
			identity_of_path(methods->method[i].disk[k], identity);
			proto_string_set(&methods->method[i].disk[k], identity);
		}
	}
}

/* fence_scsi makes its keys from the output of the same tool. */
static void cluster_load(struct fence_cluster *cluster)
{
	struct capture tool = { .argv = (const char *const[]){ "corosync-cmapctl", NULL } };
	struct json_object *facts = facts_new();

	capture_run(&tool, 1, VX_SETTINGS_TOOL_MS);
	if (tool.status == 0) {
		settings_corosync_cmap(tool.out, facts);
		cluster->name = proto_string(fact_text(facts, "cluster_name"));
	}
	FACT_FOR_EACH (node, facts, "nodes") {
		PROTO_ADD(cluster->node, cluster->node_count,
			  proto_string(fact_text(node, "name")));
	}
	json_object_put(facts);
	capture_free(&tool, 1);
}

static void cluster_free(struct fence_cluster *cluster)
{
	list_free((void **)cluster->node, cluster->node_count);
	free(cluster->name);
}

/* Sends "TOOL list" to vxconfigd. The caller frees the answer. */
static int configd_list(const char *tool, Vx__Ipc **out_answer)
{
	Vx__Request request = VX__REQUEST__INIT;
	Vx__Ipc msg = VX__IPC__INIT;
	Vx__Ipc *answer = NULL;
	struct ipc_call *call;
	int rc = ipc_call_open(IPC_CONFIGD, &call);

	if (rc != 0) {
		return rc;
	}
	request.tool = (char *)tool;
	request.verb = "list";
	msg.body_case = VX__IPC__BODY_REQUEST;
	msg.request = &request;
	rc = ipc_call_ask(call, &msg, VX_COVERAGE_MS, &answer);
	ipc_call_close(call);
	if (rc != 0) {
		return rc;
	}
	if (answer->body_case != VX__IPC__BODY_REPLY || answer->reply->exit_code != 0) {
		proto_free(answer);
		return -VX_E_PROTO;
	}
	*out_answer = answer;
	return 0;
}

static void report_disk(struct report *report, const Vx__DiskInfo *disk)
{
	char identity[UDID_SIZE], reason[VX_REASON_MAX];

	identity_of_path(disk->target, identity);

	bool holds = coverage_holds(&report->methods, identity, disk->reservation, reason) &&
		     (report->cluster.name == NULL ||
		      coverage_keys_hold(&report->methods, &report->cluster, report->fenced,
					 disk->reservation, reason));

	report->covered += holds;
	report->uncovered += !holds;
	if (report->disks != NULL) {
		json_object *entry = json_object_new_object();

		json_object_object_add(entry, "device", json_object_new_string(disk->device));
		json_object_object_add(entry, "disk", json_object_new_string(disk->disk));
		json_object_object_add(entry, "group", json_object_new_string(disk->group));
		json_object_object_add(entry, "covered", json_object_new_boolean(holds));
		json_object_object_add(entry, "reason", json_object_new_string(reason));
		json_object_array_add(report->disks, entry);
	} else if (!holds && disk->group[0] != '\0') {
		printf("device %s (disk %s of group %s) %s\n", disk->device, disk->disk,
		       disk->group, reason);
	} else if (!holds) {
		printf("device %s %s\n", disk->device, reason);
	}
}

/* ocf:vxha:vxdg leaves this mark on the node that runs a private group. */
static bool group_is_resource(const char *group)
{
	char path[PATH_MAX];

	snprintf(path, sizeof(path), "%s/private.%s", path_run_dir(), group);
	return access(path, F_OK) == 0;
}

/* A private group must not hold up a fencing that the shared groups wait for. */
static bool report_wants(const struct report *report, const Vx__DiskInfo *disk, const char *cluster)
{
	if (disk->dgid[0] == '\0') {
		return false;
	}
	if (report->private_group != NULL) {
		return disk->cluster[0] == '\0' &&
		       (strcmp(disk->group, report->private_group) == 0 ||
			strcmp(disk->dgid, report->private_group) == 0);
	}
	if (disk->cluster[0] == '\0') {
		return report->fenced == NULL && disk->imported && group_is_resource(disk->group);
	}
	return cluster[0] == '\0' || strcmp(disk->cluster, cluster) == 0;
}

/* The labels decide, because a cold start fences before any group is imported. */
static int report_groups(struct report *report, const Vx__Reply *list)
{
	Vx__Ipc *answer;
	int rc = configd_list("vxdctl", &answer);

	if (rc != 0) {
		return adm_error(ADM_COVERAGE_DISKS, vx_strerror(rc));
	}

	const char *cluster = answer->reply->mode != NULL ? answer->reply->mode->cluster_name : "";

	for (size_t i = 0; i < list->n_disk; i++) {
		if (report_wants(report, list->disk[i], cluster)) {
			report_disk(report, list->disk[i]);
		}
	}
	proto_free(answer);
	return report->private_group != NULL && report->covered + report->uncovered == 0
		       ? adm_error(ADM_COVERAGE_UNKNOWN, report->private_group)
		       : 0;
}

static const Vx__DiskInfo *disk_find(const Vx__Reply *list, const char *name)
{
	char wanted[UDID_SIZE], identity[UDID_SIZE];

	identity_of_path(name, wanted);
	for (size_t i = 0; i < list->n_disk; i++) {
		const Vx__DiskInfo *disk = list->disk[i];

		identity_of_path(wanted[0] != '\0' ? disk->target : "", identity);
		if (disk->device[0] != '\0' &&
		    (strcmp(disk->device, name) == 0 || strcmp(disk->path, name) == 0 ||
		     strcmp(disk->diskid, name) == 0 ||
		     (wanted[0] != '\0' && strcmp(identity, wanted) == 0))) {
			return disk;
		}
	}
	return NULL;
}

static int report_disks(struct report *report, int count, char **name)
{
	Vx__Ipc *answer;
	int rc = configd_list("vxdisk", &answer);

	if (rc != 0) {
		return adm_error(ADM_COVERAGE_DISKS, vx_strerror(rc));
	}
	methods_identify(&report->methods);
	if (fence_methods_reserve(&report->methods)) {
		cluster_load(&report->cluster);
	}
	if (fence_methods_reserve(&report->methods) && report->fenced != NULL &&
	    report->cluster.name == NULL) {
		proto_free(answer);
		return adm_error(ADM_COVERAGE_COROSYNC);
	}
	if (count == 0) {
		rc = report_groups(report, answer->reply);
	}
	for (int i = 0; i < count && rc == 0; i++) {
		const Vx__DiskInfo *disk = disk_find(answer->reply, name[i]);

		if (disk != NULL) {
			report_disk(report, disk);
		} else {
			rc = adm_error(ADM_COVERAGE_UNKNOWN, name[i]);
		}
	}
	proto_free(answer);
	return rc;
}

static void report_end(const struct report *report)
{
	if (report->disks != NULL) {
		json_object *root = json_object_new_object();

		json_object_object_add(
			root, "reservation_fencing",
			json_object_new_boolean(fence_methods_reserve(&report->methods)));
		json_object_object_add(root, "covered",
				       json_object_new_boolean(report->uncovered == 0));
		json_object_object_add(root, "disks", json_object_get(report->disks));
		puts(json_object_to_json_string_ext(root, JSON_C_TO_STRING_PRETTY |
								  JSON_C_TO_STRING_NOSLASHESCAPE));
		json_object_put(root);
	} else if (report->uncovered == 0 && !fence_methods_reserve(&report->methods)) {
		puts("No fencing relies on SCSI-3 reservations.");
	} else if (report->uncovered == 0) {
		printf("SCSI-3 reservations cover %zu of %zu disks.\n", report->covered,
		       report->covered);
	}
}

int adm_coverage(const struct adm_options *options, int count, char **word)
{
	struct report report = { .fenced = options->fenced,
				 .private_group = options->private_group };

	if (report.private_group != NULL && count > 0) {
		return adm_error(ADM_USAGE, "coverage takes either --private or devices");
	}

	int rc = fence_methods_load(&report.methods);

	if (rc != 0) {
		return adm_error(ADM_COVERAGE_CIB, rc == -ENOENT
							   ? "Pacemaker has never run on this node"
							   : vx_strerror(rc));
	}
	report.disks = options->json ? json_object_new_array() : NULL;
	if (report.methods.count > 0) {
		rc = report_disks(&report, count, word);
	}
	if (rc == 0) {
		report_end(&report);
		rc = report.uncovered > 0 ? VX_EXIT_UNCOVERED : 0;
	}
	json_object_put(report.disks);
	cluster_free(&report.cluster);
	fence_methods_free(&report.methods);
	return rc;
}
