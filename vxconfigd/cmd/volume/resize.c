// SPDX-License-Identifier: GPL-2.0-or-later
/* Resizes a volume together with its file system. The int results are exit codes. */
#include "vxconfigd/cmd/volume/resize.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <unistd.h>

#include <linux/capability.h>

#include "base/errors.h"
#include "base/model/volume.h"
#include "base/proto.h"
#include "base/size.h"
#include "vxconfigd/cmd/cli/complain.h"
#include "vxconfigd/cmd/cli/requests.h"
#include "vxconfigd/cmd/operation/operation.h"
#include "vxconfigd/cmd/print/json.h"
#include "vxconfigd/cmd/volume/file_system.h"

#define TOOL "vxresize"
#define DEVICE_WAIT_MS 30000 /* for the device to show the new length */
#define DEVICE_POLL_MS 50
#define NODES_POLL_MS 500
#define E2FSCK_CORRECTED 1 /* its highest exit status for a consistent file system */

struct resize {
	const struct tool_io *io;
	const struct command *command;
	const Vx__Request *typed;
	const char *name;
	char *group;
	const Vx__Config *config;
	const Vx__Vol *vol;
	const Vx__VolInfo *running;
	uint64_t sectors; /* the new length */
	struct file_system fs;
	const struct file_system_kind *kind; /* NULL: it has no file system */
};

static int refuse(const struct resize *resize, const char *reason)
{
	return complain(resize->io->err, TOOL, SAY_RESIZE_REFUSED, resize->name, reason);
}

static bool is_shrink(const struct resize *resize)
{
	return resize->sectors < resize->vol->len;
}

static bool is_mounted(const struct resize *resize)
{
	return resize->fs.mount_point[0] != '\0';
}

static bool has_file_system(const struct resize *resize)
{
	return resize->fs.type[0] != '\0';
}

/* ---- requests to vxconfigd ---- */

/* Returns a request of another utility for the volume. The audit trail shows what was typed. */
static Vx__Request request_for(const struct resize *resize, enum verb_id verb)
{
	Vx__Request request = *resize->typed;

	request_set_verb(&request, verb);
	request.group = resize->group;
	request.n_operand = 1;
	request.n_flag = 0;
	return request;
}

/* Has vxassist resize the volume. *out_reply may be NULL. */
static int volume_resize(const struct resize *resize, bool dry_run, Vx__Reply **out_reply)
{
	*out_reply = NULL;
	if (resize->sectors == resize->vol->len) {
		return 0;
	}

	Vx__Request request = request_for(resize, is_shrink(resize) ? VERB_vxassist_shrinkto
								    : VERB_vxassist_growto);
	struct client client = resize->io->client;
	char *flag[] = { "f", "dry-run" };
	char length[24];

	snprintf(length, sizeof(length), "%" PRIu64, resize->sectors);
	request.n_operand = resize->typed->n_operand;
	request.operand = record_alloc(request.n_operand, sizeof(*request.operand));
	memcpy(request.operand, resize->typed->operand, request.n_operand * sizeof(char *));
	request.operand[1] = length;
	request.cuts_no_data = is_shrink(resize);

	/* V247: a growth must not zero unasked what vxassist has cut off. */
	const bool is_forced = is_shrink(resize) || command_has(resize->command, "force");

	request.flag = is_forced ? flag : flag + 1;
	request.n_flag = (size_t)is_forced + dry_run;
	request.txid = TXID_NEW();
	client.progress |= command_has(resize->command, "verbose");

	int exit_code = client_call(&client, &request, !dry_run, out_reply);

	free(request.operand);
	return exit_code;
}

/* ---- checks ---- */

static int volume_find(struct resize *resize, const Vx__Reply *info)
{
	for (size_t i = 0; i < info->n_group; i++) {
		const Vx__GroupInfo *group = info->group[i];

		for (size_t k = 0; k < group->config->n_vol && k < group->n_vol; k++) {
			if (strcmp(group->config->vol[k]->name, resize->name) != 0) {
				continue;
			}
			if (resize->vol != NULL) {
				return complain(resize->io->err, TOOL, SAY_VOLUME_WHICH,
						resize->name);
			}
			resize->group = group->config->dg->name;
			resize->config = group->config;
			resize->vol = group->config->vol[k];
			resize->running = group->vol[k];
		}
	}
	return 0;
}

static int length_read(struct resize *resize)
{
	const char *text = resize->typed->operand[1];
	bool more = text[0] == '+';
	bool less = text[0] == '-';
	uint64_t old = resize->vol->len;
	uint64_t sectors = 0;
	int error = size_parse(more || less ? text + 1 : text, &sectors);

	if (error == -VX_E_SYNTAX) {
		return complain(resize->io->err, TOOL, MSG_SIZE_INVALID, text);
	}
	if (error != 0 || sectors == 0 || (less && sectors >= old)) {
		return complain(resize->io->err, TOOL, MSG_SIZE_RANGE, text);
	}
	sectors = more ? old + sectors : less ? old - sectors : sectors;
	resize->sectors = (sectors + ALLOCATE_ALIGN_SECTORS - 1) / ALLOCATE_ALIGN_SECTORS *
			  ALLOCATE_ALIGN_SECTORS;
	if (command_has(resize->command, "expand") && resize->sectors <= old) {
		return refuse(resize, "-x was given, and the new length is not greater");
	}
	if (command_has(resize->command, "shrink") && resize->sectors >= old) {
		return refuse(resize, "-s was given, and the new length is not smaller");
	}
	return 0;
}

/*
 * Reads the type of a file system that is not mounted here, unless the volume is in use. A dry run
 * of vxvol stop finds the users on all nodes. The user of an exclusive volume may be this node's
 * vxiod. The probe decides then, because it fails if another node has the volume (V46).
 */
static int unmounted_probe(struct resize *resize)
{
	Vx__Request request = request_for(resize, VERB_vxvol_stop);
	struct client client = resize->io->client;
	char *flag[] = { "dry-run" };
	Vx__Reply *reply = NULL;

	request.flag = flag;
	request.n_flag = 1;
	client.caller_tells = true;

	int exit_code = client_call(&client, &request, false, &reply);
	bool is_open = exit_code == vx_exit_code(-VX_E_OPEN);
	int error = 0;

	if (exit_code == 0 || (is_open && resize->vol->exclusive)) {
		error = file_system_probe(&resize->fs);
		exit_code = error == 0 ? 0 : exit_code;
	}
	if (exit_code != 0 && reply != NULL && reply->n_message > 0) {
		const char *reason = reply->message[reply->n_message - 1]->text;

		exit_code = is_open ? complain(resize->io->err, TOOL, SAY_RESIZE_IN_USE,
					       resize->name, reason)
				    : refuse(resize, reason);
	} else if (error != 0) {
		exit_code = complain(resize->io->err, TOOL, SAY_RESIZE_DEVICE, resize->name,
				     resize->fs.device, strerror(-error));
	}
	proto_free(reply);
	return exit_code;
}

static int file_system_identify(struct resize *resize)
{
	const char *wanted = command_argument(resize->command, "fstype");
	struct file_system *fs = &resize->fs;

	if (resize->running->trouble[0] != '\0') {
		return refuse(resize, resize->running->trouble);
	}
	if (resize->running->block[0] == '\0') {
		return refuse(resize, "it has no block device on this node (is the group "
				      "activated here?)");
	}
	fs->device = resize->running->block;
	fs->driver_grows_in_use = resize->running->block_grows_in_use;
	file_system_find_mount(fs);

	int exit_code = is_mounted(resize) ? 0 : unmounted_probe(resize);
	const char *found = fs->type[0] != '\0' ? fs->type : "no known file system";

	if (exit_code != 0) {
		return exit_code;
	}
	if (!has_file_system(resize) && wanted == NULL) {
		return 0; /* As in VxVM, only the volume is resized. */
	}
	resize->kind = file_system_kind(fs->type);
	if (resize->kind == NULL) {
		return complain(resize->io->err, TOOL, SAY_RESIZE_CONTENT, resize->name, found,
				"ext4, xfs or gfs2");
	}
	if (wanted != NULL && strcmp(wanted, fs->type) != 0) {
		return complain(resize->io->err, TOOL, SAY_RESIZE_CONTENT, resize->name, found,
				wanted);
	}
	return 0;
}

/* Returns why the file system cannot be resized, or NULL. It may fill text (VX_REASON_MAX). */
static const char *file_system_obstacle(const struct resize *resize, char *text)
{
	const struct file_system_kind *kind = resize->kind;

	if (resize->fs.read_only) {
		return "its file system or device is read-only on this node";
	}
	if (kind->only_grows_mounted && (is_shrink(resize) || !is_mounted(resize))) {
		snprintf(text, VX_REASON_MAX, "%s %s", kind->title,
			 is_shrink(resize) ? "cannot shrink"
					   : "grows only while it is mounted: mount it first");
		return text;
	}
	if (!is_mounted(resize)) {
		return NULL;
	}
	if (is_shrink(resize)) {
		return "ext4 cannot shrink while it is mounted: unmount it first";
	}
	if (!kind->only_grows_mounted && prctl(PR_CAPBSET_READ, CAP_SYS_RESOURCE) == 0) {
		return "a mounted ext4 grows only with the capability CAP_SYS_RESOURCE, which this "
		       "process cannot get: unmount it first";
	}
	if (file_system_device_sectors(&resize->fs) != resize->sectors &&
	    !file_system_device_grows_in_use(&resize->fs)) {
		return "before Linux 6.16 a ublk device shows a new length only after its last "
		       "user has closed it: unmount the file system first (XFS, GFS2: vxresize(8))";
	}
	return NULL;
}

static int tool_check(const struct resize *resize, const char *name)
{
	char path[PATH_MAX];

	if (file_system_find_tool(name, path)) {
		return 0;
	}
	return complain(resize->io->err, TOOL, SAY_RESIZE_TOOL, resize->name, name,
			resize->kind->package);
}

static int file_system_check(const struct resize *resize)
{
	if (!has_file_system(resize)) {
		return is_shrink(resize) && !command_has(resize->command, "force")
			       ? refuse(resize, "it holds no known file system, so the data beyond "
						"the new end would be lost (-f accepts that)")
			       : 0;
	}

	char text[VX_REASON_MAX];
	const char *obstacle = file_system_obstacle(resize, text);

	if (obstacle != NULL) {
		return refuse(resize, obstacle);
	}

	int exit_code = tool_check(resize, resize->kind->tool);

	if (exit_code == 0 && !is_mounted(resize)) {
		exit_code = tool_check(resize, "e2fsck");
	}
	if (exit_code != 0 || !is_shrink(resize)) {
		return exit_code;
	}

	uint64_t minimum = file_system_minimum_sectors(&resize->fs);

	if (resize->sectors < minimum) {
		return complain(resize->io->err, TOOL, SAY_RESIZE_MINIMUM, resize->name,
				size_format_exact(minimum).text);
	}
	return 0;
}

/* ---- changes ---- */

/* state describes the volume for the message that follows a failure of the program. */
static int tool_step(const struct resize *resize, const char *const *argv, int status_max,
		     const char *state)
{
	char output[FILE_SYSTEM_OUTPUT_MAX];

	if (command_has(resize->command, "dry-run")) {
		if (!command_has(resize->command, "json")) {
			fputs("run    ", resize->io->out);
			for (size_t i = 0; argv[i] != NULL; i++) {
				fprintf(resize->io->out, " %s", argv[i]);
			}
			fputc('\n', resize->io->out);
		}
		return 0;
	}

	int status = file_system_run(argv, output);

	if (status >= 0 && status <= status_max) {
		return 0;
	}
	return complain(resize->io->err, TOOL, SAY_RESIZE_TOOL_FAILED, resize->name, argv[0], state,
			output);
}

static int file_system_step(const struct resize *resize)
{
	char length[24];
	const char *const mounted[] = { resize->kind->tool, resize->fs.mount_point, NULL };
	const char *const xfs[] = { resize->kind->tool, "-d", resize->fs.mount_point, NULL };
	const char *const ext4[] = { resize->kind->tool, resize->fs.device, length, NULL };
	const char *const *argv = strcmp(resize->fs.type, "xfs") == 0 ? xfs
				  : resize->kind->only_grows_mounted  ? mounted
								      : ext4;

	snprintf(length, sizeof(length), "%" PRIu64 "s", resize->sectors);
	return tool_step(resize, argv, 0,
			 is_shrink(resize) ? "the volume keeps its length"
					   : "the volume has its new length, so repeat the command "
					     "with that length to grow the file system");
}

/* plan is the reply to the dry run that was part of the checks, or NULL. */
static int volume_step(const struct resize *resize, const Vx__Reply *plan)
{
	Vx__Reply *reply;

	if (command_has(resize->command, "dry-run")) {
		/* The last line says that nothing was changed; result_print() says that. */
		for (size_t i = 0; plan != NULL && i + 1 < plan->n_line; i++) {
			if (!command_has(resize->command, "json")) {
				fprintf(resize->io->out, "%s\n", plan->line[i]);
			}
		}
		return 0;
	}

	int exit_code = volume_resize(resize, false, &reply);

	if (exit_code != 0 && is_shrink(resize) && has_file_system(resize)) {
		complain(resize->io->err, TOOL, SAY_RESIZE_HALF, resize->name,
			 (unsigned long long)resize->sectors);
	}
	proto_free(reply);
	return exit_code;
}

/* Returns true when the device shows the new length. A ublk device may be replaced for that. */
static bool device_wait(const struct resize *resize)
{
	if (command_has(resize->command, "dry-run")) {
		return true;
	}
	for (unsigned int waited_ms = 0; waited_ms < DEVICE_WAIT_MS; waited_ms += DEVICE_POLL_MS) {
		uint64_t shown = file_system_device_sectors(&resize->fs);

		if (is_shrink(resize) ? shown != 0 && shown <= resize->sectors
				      : shown >= resize->sectors) {
			return true;
		}
		usleep(DEVICE_POLL_MS * 1000);
	}
	return false;
}

/* Returns the name of a node whose block device is not known to show the new length, or NULL. */
static const char *node_find_short(const struct resize *resize, const Vx__Reply *reply)
{
	for (size_t i = 0; i < reply->n_node; i++) {
		const Vx__IodReport *report = reply->node[i]->io;

		if (report == NULL) {
			return reply->node[i]->node;
		}
		for (size_t k = 0; k < report->n_vol; k++) {
			const Vx__VolInfo *info = report->vol[k];

			if (strcmp(info->group, resize->group) == 0 &&
			    info->rid == resize->vol->rid && info->block[0] != '\0' &&
			    info->block_len < resize->sectors) {
				return reply->node[i]->node;
			}
		}
	}
	return NULL;
}

/* A node withdraws from a cluster file system that reaches beyond the end of its device. */
static int nodes_wait(const struct resize *resize)
{
	Vx__Request request = request_for(resize, VERB_vxstat_stat);
	Vx__Attr what = VX__ATTR__INIT, *attr[] = { &what };
	char where[VX_REASON_MAX] = "";

	what.key = "what";
	what.value = "volumes";
	request.attr = attr;
	request.n_attr = 1;
	request.n_operand = 0;
	for (unsigned int waited_ms = 0; waited_ms < DEVICE_WAIT_MS; waited_ms += NODES_POLL_MS) {
		Vx__Reply *reply = NULL;
		int exit_code = client_call(&resize->io->client, &request, false, &reply);
		const char *node = exit_code == 0 ? node_find_short(resize, reply) : NULL;

		if (node == NULL) {
			proto_free(reply);
			return exit_code;
		}
		snprintf(where, sizeof(where), "its device on node %s", node);
		proto_free(reply);
		usleep(NODES_POLL_MS * 1000);
	}
	return complain(resize->io->err, TOOL, SAY_RESIZE_NOT_SHOWN, resize->name, where,
			(unsigned long long)resize->sectors);
}

static int steps_run(const struct resize *resize, const Vx__Reply *plan)
{
	const char *const fsck[] = { "e2fsck", "-f", "-p", resize->fs.device, NULL };
	int exit_code = 0;

	if (!has_file_system(resize)) {
		exit_code = volume_step(resize, plan);
		if (exit_code == 0) {
			(void)device_wait(resize); /* only for the program that may follow */
		}
		return exit_code;
	}
	if (!is_mounted(resize)) { /* resize2fs insists on it. */
		exit_code = tool_step(resize, fsck, E2FSCK_CORRECTED, "nothing was resized");
	}
	if (is_shrink(resize)) {
		exit_code = exit_code ?: file_system_step(resize);
		exit_code = exit_code ?: volume_step(resize, plan);
		if (exit_code == 0) {
			(void)device_wait(resize); /* only for the mount that may follow */
		}
		return exit_code;
	}
	exit_code = exit_code ?: volume_step(resize, plan);
	if (exit_code == 0 && !device_wait(resize)) {
		return complain(resize->io->err, TOOL, SAY_RESIZE_NOT_SHOWN, resize->name,
				resize->fs.device, (unsigned long long)resize->sectors);
	}
	if (exit_code == 0 && resize->kind->is_shared && !command_has(resize->command, "dry-run")) {
		exit_code = nodes_wait(resize);
	}
	return exit_code ?: file_system_step(resize);
}

static void result_print(const struct resize *resize)
{
	bool dry_run = command_has(resize->command, "dry-run");

	if (command_has(resize->command, "json")) {
		struct json_object *object = json_object_new_object();

		json_add_text(object, "group", resize->group);
		json_add_text(object, "volume", resize->name);
		json_add_text(object, "fstype", resize->fs.type);
		json_add_text(object, "mount_point", resize->fs.mount_point);
		json_add_number(object, "old_length", resize->vol->len);
		json_add_number(object, "length", resize->sectors);
		json_add_bool(object, "dry_run", dry_run);
		json_print(object, resize->io->out);
	} else if (dry_run) {
		fputs("dry run: nothing was changed\n", resize->io->out);
	}
}

static int resize_volume(struct resize *resize)
{
	Vx__Reply *plan = NULL;

	if (resize->vol == NULL && resize->group[0] == '\0') {
		return complain(resize->io->err, TOOL, MSG_RECORD_UNKNOWN, resize->name);
	}
	if (resize->vol == NULL) {
		return complain(resize->io->err, TOOL, MSG_VOLUME_UNKNOWN, resize->name,
				resize->group);
	}
	if (!volume_is_started(resize->vol)) {
		return complain(resize->io->err, TOOL, MSG_VOLUME_NOT_STARTED, resize->name);
	}

	int exit_code = length_read(resize);

	if (exit_code == 0 && geteuid() != 0) {
		exit_code = refuse(resize, "only root can resize a file system");
	}
	/* vxassist would advise an unmount, also of a file system that cannot shrink at all. */
	if (exit_code == 0 && !is_shrink(resize)) {
		exit_code = volume_resize(resize, true, &plan);
	}
	exit_code = exit_code ?: file_system_identify(resize);
	exit_code = exit_code ?: file_system_check(resize);
	if (exit_code == 0 && is_shrink(resize)) {
		exit_code = volume_resize(resize, true, &plan);
	}
	exit_code = exit_code ?: steps_run(resize, plan);
	if (exit_code == 0) {
		result_print(resize);
	}
	proto_free(plan);
	return exit_code;
}

int resize_run(const struct tool_io *io, const struct command *command)
{
	const Vx__Request *typed = command_request(command);
	struct resize resize = {
		.io = io,
		.command = command,
		.typed = typed,
		.name = typed->operand[0],
		.group = typed->group,
	};
	Vx__Request query = request_for(&resize, VERB_vxinfo_info);
	Vx__Reply *info = NULL;

	query.n_operand = 0;

	int exit_code = client_call(&io->client, &query, false, &info);

	exit_code = exit_code ?: volume_find(&resize, info);
	exit_code = exit_code ?: resize_volume(&resize);
	if (exit_code == 0 && resize.vol != NULL && resize.sectors > resize.vol->len &&
	    command_waits(command)) {
		query = *resize.typed;
		query.group = resize.group;
		exit_code = operation_wait(io, &query, resize.config, NULL);
	}
	proto_free(info);
	return exit_code;
}
