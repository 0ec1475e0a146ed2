// SPDX-License-Identifier: GPL-2.0-or-later
/* vxclustadm resourcestate: turns the daemons' answers into key=value lines. */
#include "agent/adm/adm_resource.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>

#include "agent/adm/volume_access.h"
#include "agent/adm/leave_policy.h"
#include "base/model/backup_tags.h"
#include "base/format/cow_size.h"
#include "base/device/sysfs.h"
#include "base/errors.h"
#include "base/model/volume.h"

#define TEXT_SIZE 1024
#define DEGRADED_NAMED_MAX 3

/* No release has a field for this state, only the reason of a disabled group. */
#define REASON_RESTARTED "vxconfigd was started again"

/* A value stays on its line, whatever a process or a device is called. */
__attribute__((format(printf, 2, 3))) static void append(FILE *out, const char *format, ...)
{
	char text[TEXT_SIZE];
	va_list arguments;

	va_start(arguments, format);
	vsnprintf(text, sizeof(text), format, arguments);
	va_end(arguments);
	for (const char *at = text; *at != '\0'; at++) {
		fputc((unsigned char)*at < ' ' ? ' ' : *at, out);
	}
}

#define PRINT_LINE(out, ...) (append(out, __VA_ARGS__), fputc('\n', out))

static const char *yes_no(bool truth)
{
	return truth ? "yes" : "no";
}

static bool begins(const char *text, const char *prefix)
{
	return strncmp(text, prefix, strlen(prefix)) == 0;
}

/* Prints why the daemon has given no answer, or an empty value if it has given all. */
static void print_no_answer(FILE *out, const char *key, const struct resource_facts *facts,
			    enum adm_daemon_index index)
{
	const struct adm_daemon *daemon = &facts->daemon[index];
	const char *why = index == ADM_CONFIGD && facts->node != NULL ? facts->node->configd : "";

	append(out, "%s_text=", key);
	if (daemon->pid == 0) {
		append(out, "%s is not running%s%s", daemon->name, why[0] != '\0' ? ": " : "", why);
	} else if (!daemon->answers) {
		append(out, "%s (process %d) does not answer: it hangs or was paused", daemon->name,
		       (int)daemon->pid);
	} else if (facts->error[index] != 0) {
		append(out, "no answer from %s: %s", daemon->name,
		       vx_strerror(facts->error[index]));
	}
	fputc('\n', out);
}

static void print_unknown(FILE *out, const char *key, const struct resource_facts *facts,
			  enum adm_daemon_index index)
{
	PRINT_LINE(out, "%s=unknown", key);
	print_no_answer(out, key, facts, index);
}

/* ---- the node ---- */

static void print_daemons(FILE *out, const struct resource_facts *facts)
{
	for (enum adm_daemon_index i = 0; i < ADM_DAEMONS; i++) {
		const struct adm_daemon *daemon = &facts->daemon[i];
		const char *state = daemon->answers ? "running" : "hung";

		PRINT_LINE(out, "%s=%s", daemon->name, daemon->pid == 0 ? "stopped" : state);
		print_no_answer(out, daemon->name, facts, i);
	}
}

bool resource_is_reconfiguring(const struct resource_facts *facts)
{
	return facts->node != NULL && facts->node->reconfig[0] != '\0';
}

static void print_node(FILE *out, const struct resource_facts *facts)
{
	static const char *const word[] = {
		[VX__NODE_STATE__NODE_OUT] = "out",
		[VX__NODE_STATE__NODE_JOINING] = "joining",
		[VX__NODE_STATE__NODE_MEMBER] = "member",
		[VX__NODE_STATE__NODE_LEAVING] = "member",
		[VX__NODE_STATE__NODE_ABORTING] = "aborting",
	};
	const Vx__AdmState *node = facts->node;

	if (node != NULL && (size_t)node->state < VX_COUNT_OF(word)) {
		PRINT_LINE(out, "node=%s", word[node->state]);
		PRINT_LINE(out, "node_text=%s",
			   node->state != VX__NODE_STATE__NODE_MEMBER ? node->reason : "");
	} else {
		PRINT_LINE(out, "node=%s", facts->daemon[ADM_CLUSTD].pid == 0 ? "out" : "unknown");
		print_no_answer(out, "node", facts, ADM_CLUSTD);
	}
	PRINT_LINE(out, "reconfiguring=%s", yes_no(resource_is_reconfiguring(facts)));
}

static const Vx__ModeInfo *mode_of(const struct resource_facts *facts)
{
	return facts->mode != NULL ? facts->mode->mode : NULL;
}

static void print_mode(FILE *out, const struct resource_facts *facts)
{
	if (mode_of(facts) == NULL) {
		print_unknown(out, "mode", facts, ADM_CONFIGD);
	} else {
		PRINT_LINE(out, "mode=%s", mode_of(facts)->mode);
	}
}

/* ---- what vxiod serves ---- */

static void print_mapped(FILE *out, const struct resource_facts *facts)
{
	bool mapped = false;

	if (facts->io == NULL && facts->daemon[ADM_IOD].pid != 0) {
		print_unknown(out, "mapped", facts, ADM_IOD);
		return;
	}
	for (size_t i = 0; facts->io != NULL && i < facts->io->n_vol; i++) {
		const Vx__VolInfo *volume = facts->io->vol[i];
		bool meant = facts->group != NULL ? strcmp(volume->group, facts->group) == 0
						  : !volume->is_private;

		mapped |= meant && (volume->device[0] != '\0' || volume->nbd[0] != '\0');
	}
	PRINT_LINE(out, "mapped=%s", yes_no(mapped));
}

/*
 * A hold does no I/O, so it does not count as an open. Nor does a timed-out transfer on a shared
 * volume, for which only the leave of the node waits (V54).
 */
static void print_opens(FILE *out, const struct resource_facts *facts)
{
	const char *separator = "";
	const Vx__OpenBy *user = NULL;
	bool held = false;

	append(out, "opens=");
	for (size_t i = 0; facts->io != NULL && i < facts->io->n_open; i++) {
		const Vx__OpenBy *open = facts->io->open[i];

		if (open->yields || leave_open_is_hang(facts->io, open) ||
		    (facts->group != NULL && strcmp(open->group, facts->group) != 0)) {
			continue;
		}
		if (strcmp(open->how, "hold") == 0) {
			held |= facts->volume != NULL && strcmp(open->volume, facts->volume) == 0;
			continue;
		}
		if (facts->volume != NULL && strcmp(open->volume, facts->volume) == 0 &&
		    (user == NULL || open->pid == 0)) {
			user = open;
		}
		append(out, "%s%s/%s: %s", separator, open->group, open->volume, open->command);
		if (open->pid != 0) {
			append(out, " (pid %" PRIu32 ")", open->pid);
		}
		separator = ", ";
	}
	fputc('\n', out);
	if (facts->volume != NULL) {
		PRINT_LINE(out, "held=%s", yes_no(held));
	}
	if (user != NULL && user->pid != 0) {
		PRINT_LINE(out, "user=process");
		PRINT_LINE(out, "user_text=open by %s (pid %" PRIu32 ")", user->command, user->pid);
	} else if (user != NULL) {
		PRINT_LINE(out, "user=kernel");
		PRINT_LINE(out, "user_text=%s", user->command);
	}
}

/* ---- the disk group ---- */

static const Vx__Dg *dg_of(const Vx__GroupInfo *group)
{
	return group->config != NULL ? group->config->dg : NULL;
}

const Vx__GroupInfo *resource_find_group(const Vx__Reply *reply, const char *name)
{
	for (size_t i = 0; reply != NULL && i < reply->n_group; i++) {
		const Vx__Dg *dg = dg_of(reply->group[i]);

		if (dg != NULL && strcmp(dg->name, name) == 0) {
			return reply->group[i];
		}
	}
	return NULL;
}

const Vx__Vol *resource_find_volume(const Vx__Config *config, const char *name)
{
	for_each_volume (vol, config) {
		if (strcmp(vol->name, name) == 0) {
			return vol;
		}
	}
	return NULL;
}

/* Returns an imported group that has only one of the name and the id, or NULL. */
static const Vx__Dg *find_other(const struct resource_facts *facts)
{
	for (size_t i = 0; facts->dgid != NULL && i < facts->groups->n_group; i++) {
		const Vx__Dg *dg = dg_of(facts->groups->group[i]);

		if (dg != NULL &&
		    (strcmp(dg->name, facts->group) == 0) != (strcmp(dg->dgid, facts->dgid) == 0)) {
			return dg;
		}
	}
	return NULL;
}

static void print_imported(FILE *out, const Vx__GroupInfo *group)
{
	static const char *const word[] = {
		[VX__ACTIVATION__ACT_OFF] = "off", [VX__ACTIVATION__ACT_SR] = "sr",
		[VX__ACTIVATION__ACT_RO] = "ro",   [VX__ACTIVATION__ACT_SW] = "sw",
		[VX__ACTIVATION__ACT_EW] = "ew",
	};
	bool shared = group->config->dg->shared;
	size_t activation = shared ? group->activation : VX__ACTIVATION__ACT_EW;

	PRINT_LINE(out, "group=%s", begins(group->state, "enabled") ? "enabled" : "disabled");
	PRINT_LINE(out, "group_text=%s", group->reason);
	PRINT_LINE(out, "shared=%s", yes_no(shared));
	PRINT_LINE(out, "activation=%s",
		   activation < VX_COUNT_OF(word) ? word[activation] : "unknown");
	PRINT_LINE(out, "awaits_disks=%s", yes_no(group->awaits_disks));
	if (group->cut_off[0] != '\0') {
		PRINT_LINE(out, "cut_off=%s", group->cut_off);
	}
}

static void print_group(FILE *out, const struct resource_facts *facts)
{
	const Vx__GroupInfo *group = resource_find_group(facts->groups, facts->group);
	const Vx__Dg *other = facts->groups != NULL ? find_other(facts) : NULL;
	const Vx__AdmState *node = facts->node;
	bool settling = node != NULL &&
			(node->reconfig[0] != '\0' || node->state == VX__NODE_STATE__NODE_JOINING);

	settling |= mode_of(facts) != NULL && mode_of(facts)->state[0] != '\0';
	settling |= group != NULL && begins(group->reason, REASON_RESTARTED);
	PRINT_LINE(out, "settling=%s", yes_no(settling));
	if (facts->groups == NULL) {
		print_unknown(out, "group", facts, ADM_CONFIGD);
	} else if (other != NULL) {
		PRINT_LINE(out, "group=other");
		PRINT_LINE(out, "group_text=disk group %s has the id %s", other->name, other->dgid);
	} else if (group == NULL) {
		PRINT_LINE(out, "group=absent");
	} else {
		print_imported(out, group);
	}
}

/* ---- its volumes ---- */

/* Returns NULL for a subvolume, which no command names. */
static const Vx__Vol *top_volume(const Vx__Config *config, const Vx__VolInfo *info)
{
	const Vx__Vol *vol = record_find(config, RECORD_VOL, info->rid);

	return vol != NULL && vol->upper_rid == 0 ? vol : NULL;
}

/* V156: the agent does not try to start a volume without a data plex. */
static bool volume_awaits_plex(const Vx__Config *config, const Vx__Vol *vol)
{
	bool awaits = volume_is_empty(vol) && vol->link == NULL;

	for_each_plex_of (plex, config, vol) {
		awaits = awaits && plex->is_log;
	}
	return awaits;
}

static void print_stopped(FILE *out, const Vx__GroupInfo *group)
{
	bool startable = false, started = false;
	const char *separator = "";

	append(out, "stopped_volumes=");
	for (size_t i = 0; i < group->n_vol; i++) {
		const Vx__Vol *vol = top_volume(group->config, group->vol[i]);

		if (vol != NULL && volume_is_stopped(vol) &&
		    !volume_awaits_plex(group->config, vol)) {
			append(out, "%s%s", separator, vol->name);
			separator = " ";
		}
		startable |= vol != NULL && begins(group->vol[i]->condition, "Startable");
		started |= vol != NULL && begins(group->vol[i]->condition, "Started");
	}
	fputc('\n', out);
	PRINT_LINE(out, "idle=%s", yes_no(startable && !started));
}

/* V79: no node can read a volume whose link is invalid, or whose restore is unfinished. */
static void print_invalid(FILE *out, const Vx__Config *config)
{
	const char *separator = "";

	append(out, "invalid_volumes=");
	for_each_volume (vol, config) {
		if ((vol->link != NULL && !link_is_valid(config, vol->link)) ||
		    volume_awaits_image(vol)) {
			append(out, "%s%s", separator, vol->name);
			separator = " ";
		}
	}
	fputc('\n', out);
}

/* V79 */
static void print_degraded(FILE *out, const Vx__GroupInfo *group)
{
	size_t count = 0;

	append(out, "degraded_text=");
	for (size_t i = 0; i < group->n_vol; i++) {
		const Vx__VolInfo *info = group->vol[i];
		bool lacks = strcmp(info->redundancy, "degraded") == 0 ||
			     strcmp(info->redundancy, "rebuilding") == 0;

		if (!lacks || top_volume(group->config, info) == NULL) {
			continue;
		}
		if (++count <= DEGRADED_NAMED_MAX) {
			append(out, "%s%s (%s)", count > 1 ? " " : "", info->name,
			       info->redundancy);
		}
	}
	if (count > DEGRADED_NAMED_MAX) {
		append(out, " and %zu more", count - DEGRADED_NAMED_MAX);
	}
	fputc('\n', out);
	PRINT_LINE(out, "degraded=%s", yes_no(count > 0));
}

/* vxiod makes the block devices one after the other. One with a trouble is not on its way. */
static void print_missing(FILE *out, const Vx__GroupInfo *group)
{
	size_t count = 0;
	struct stat status;

	append(out, "missing_devices=");
	for (size_t i = 0; i < group->n_vol && count < DEGRADED_NAMED_MAX; i++) {
		const Vx__VolInfo *info = group->vol[i];

		if (info->block[0] != '\0' && stat(info->block, &status) != 0) {
			append(out, "%s%s", count++ > 0 ? " " : "", info->name);
		}
	}
	fputc('\n', out);
}

static bool device_is_read_only(dev_t device)
{
	char directory[64], flag[8];

	snprintf(directory, sizeof(directory), "/sys/dev/block/%u:%u", major(device),
		 minor(device));
	return sysfs_read(directory, "ro", flag, sizeof(flag)) && flag[0] == '1';
}

static void print_device(FILE *out, const Vx__VolInfo *info)
{
	bool is_block = info->block[0] != '\0';
	const char *path = is_block ? info->block : info->device;
	struct stat status;
	bool ready = info->trouble[0] == '\0' && stat(path, &status) == 0 &&
		     (!is_block || S_ISBLK(status.st_mode));

	PRINT_LINE(out, "volume=%s", ready ? "ready" : "no_device");
	PRINT_LINE(out, "read_only=%s",
		   yes_no(ready && is_block && device_is_read_only(status.st_rdev)));
	if (ready || info->trouble[0] != '\0') {
		PRINT_LINE(out, "volume_text=%s", info->trouble);
	} else {
		PRINT_LINE(out, "volume_text=%s does not exist",
			   path[0] != '\0' ? path : "its device");
	}
}

static void print_volume(FILE *out, const struct resource_facts *facts, const Vx__GroupInfo *group)
{
	bool imported = resource_find_group(facts->groups, facts->group) != NULL;

	if (facts->groups == NULL || (imported && group == NULL)) {
		print_unknown(out, "volume", facts,
			      facts->groups != NULL && facts->io == NULL ? ADM_IOD : ADM_CONFIGD);
		return;
	}
	for (size_t i = 0; group != NULL && i < group->n_vol; i++) {
		const Vx__Vol *vol = record_find(group->config, RECORD_VOL, group->vol[i]->rid);

		if (vol != NULL && strcmp(group->vol[i]->name, facts->volume) == 0) {
			print_device(out, group->vol[i]);
			PRINT_LINE(out, "exclusive=%s", yes_no(vol->exclusive));
			return;
		}
	}
	PRINT_LINE(out, "volume=absent");
	PRINT_LINE(out, "volume_text=disk group %s %s", facts->group,
		   imported ? "has no volume of that name" : "is not imported");
}

/* ---- its disks ---- */

static void print_with_access(FILE *out, const char *key, const Vx__Config *config,
			      const uint8_t *access, uint8_t wanted)
{
	const char *separator = "";

	append(out, "%s=", key);
	for_each_volume (vol, config) {
		if (volume_access_of(config, vol, access) == wanted && vol->upper_rid == 0) {
			append(out, "%s%s", separator, vol->name);
			separator = " ";
		}
	}
	fputc('\n', out);
}

/* A volume is lost if no node can access one of its disks, and no node is better off than this. */
static void print_access(FILE *out, const Vx__Reply *reply, const Vx__GroupInfo *group)
{
	uint8_t *access = volume_access_collect(reply, group);

	print_with_access(out, "lost_volumes", group->config, access, ACCESS_NO_NODE);
	print_with_access(out, "accessible_volumes", group->config, access, 0);
	free(access);
}

static bool is_locked_by_other(const struct resource_facts *facts, const Vx__DiskInfo *disk)
{
	bool meant = facts->dgid != NULL ? strcmp(disk->dgid, facts->dgid) == 0
					 : strcmp(disk->group, facts->group) == 0;

	return meant && disk->host[0] != '\0' && disk->cluster[0] == '\0' &&
	       (mode_of(facts) == NULL || strcmp(disk->host, mode_of(facts)->host) != 0);
}

/* The labels can name several hosts if a disk has missed an import. */
static void print_lock_hosts(FILE *out, const struct resource_facts *facts)
{
	Vx__DiskInfo *const *disk = facts->disks->disk;
	const char *separator = "";

	append(out, "lock_hosts=");
	for (size_t i = 0; i < facts->disks->n_disk; i++) {
		bool is_new = is_locked_by_other(facts, disk[i]);

		for (size_t k = 0; k < i && is_new; k++) {
			is_new = !is_locked_by_other(facts, disk[k]) ||
				 strcmp(disk[k]->host, disk[i]->host) != 0;
		}
		if (is_new) {
			append(out, "%s%s", separator, disk[i]->host);
			separator = " ";
		}
	}
	fputc('\n', out);
}

void resource_print(FILE *out, const struct resource_facts *facts)
{
	print_daemons(out, facts);
	print_node(out, facts);
	print_mode(out, facts);
	print_mapped(out, facts);
	if (facts->has_opens) {
		print_opens(out, facts);
	}
	if (facts->group == NULL) {
		return;
	}

	const Vx__GroupInfo *listed = resource_find_group(facts->groups, facts->group);
	const Vx__GroupInfo *detailed = resource_find_group(facts->volumes, facts->group);

	print_group(out, facts);
	if (detailed != NULL) {
		print_stopped(out, detailed);
		print_invalid(out, detailed->config);
		print_degraded(out, detailed);
		print_missing(out, detailed);
	}
	if (facts->volume != NULL) {
		print_volume(out, facts, detailed);
	}
	if (facts->disks != NULL && listed != NULL) {
		print_access(out, facts->disks, listed);
	} else if (facts->disks != NULL) {
		print_lock_hosts(out, facts);
	}
}
