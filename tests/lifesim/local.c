// SPDX-License-Identifier: GPL-2.0-or-later
/* The feature "local". */
#include "tests/lifesim/local.h"

#include <glob.h>
#include <stdlib.h>
#include <string.h>

#include "base/text.h"
#include "tests/lifesim/faults.h"
#include "tests/lifesim/host.h"
#include "tests/lifesim/model.h"
#include "tests/lifesim/wrap.h"
#include "tests/lifesim/write_cache.h"

static uint64_t lost_in_epoch[DISKS_MAX];
static bool is_exported[DISKS_MAX];

void local_assign_disks(unsigned int count)
{
	for (unsigned int i = 0; i < count; i++) {
		san.disk[i].host = &world.host[i % world.host_count];
	}
}

unsigned int local_disks_of(const struct host *host)
{
	unsigned int disks = 0;

	for (unsigned int i = 0; i < san.disk_count; i++) {
		disks |= san.disk[i].host == host ? 1u << i : 0;
	}
	return disks;
}

unsigned int local_hosts_of(unsigned int disks)
{
	unsigned int hosts = 0;

	for (unsigned int i = 0; i < world.host_count; i++) {
		hosts |= (local_disks_of(&world.host[i]) & disks) != 0 ? 1u << i : 0;
	}
	return hosts;
}

unsigned int local_disks_away(void)
{
	unsigned int disks = 0;

	for (const struct host *host = world.host; host < world.host + world.host_count; host++) {
		if (!host->up || (host->stays_out && !host->is_stopping && !host->is_starting)) {
			disks |= local_disks_of(host);
		}
	}
	return disks;
}

/* vxconfigd finds only the disks of its own host. */
WRAP(int, glob, const char *pattern, int flags, int (*on_error)(const char *, int), glob_t *found)
{
	const int result = __real_glob(pattern, flags, on_error, found);
	size_t kept = 0;

	for (size_t i = 0; result == 0 && i < found->gl_pathc; i++) {
		const struct san_disk *disk = san_disk_at_path(found->gl_pathv[i]);

		if (disk == NULL || disk->host == NULL || disk->host == world.running->host) {
			found->gl_pathv[kept++] = found->gl_pathv[i];
		} else {
			free(found->gl_pathv[i]);
		}
	}
	if (result == 0) {
		found->gl_pathc = kept;
		found->gl_pathv[kept] = NULL;
	}
	return result;
}

bool local_set_up(struct host *host, const struct san_disk *disk, const char *options)
{
	host = disk->host ?: host;

	if (shell_run(host, "vxdisk %ssetup %s privlen=%d", options, disk->name,
		      DISK_PRIVATE_SECTORS) != 0) {
		return false;
	}
	is_exported[disk - san.disk] = false;
	return true;
}

void local_export_all(void)
{
	for (unsigned int i = 0; i < san.disk_count; i++) {
		if (san.disk[i].host != NULL && san.disk[i].host->up && !is_exported[i]) {
			is_exported[i] = shell_run(san.disk[i].host, "vxdisk export %s",
						   san.disk[i].name) == 0;
		}
	}
}

void local_translate(const struct host *host, const char *line, char *out_line, size_t size)
{
	out_line[0] = '\0';
	for (const char *at = line; *at != '\0'; at++) {
		for (unsigned int i = 0; i < san.disk_count; i++) {
			const struct san_disk *disk = &san.disk[i];

			if (disk->host != NULL && disk->host != host && at > line &&
			    at[-1] != '_' && strncmp(at, disk->name, strlen(disk->name)) == 0) {
				text_append(out_line, size, "%s_", disk->host->node);
			}
		}
		text_append(out_line, size, "%c", *at);
	}
}

/* Only the writes of that host's own applications may be undone, because those have ended too. */
void local_on_loss(const struct host *host)
{
	if (san.disk[0].host == NULL || (host->has_left && !host->is_starting && host->up)) {
		return;
	}
	faults_note_disks(FAULT_disk, local_disks_of(host));
	for (unsigned int i = 0; i < san.disk_count && !host->up; i++) {
		if (san.disk[i].host == host) {
			write_cache_lose(&san.disk[i]);
			lost_in_epoch[i] = model.config != NULL ? model.config->epoch : 0;
		}
	}
	for (size_t i = 0; i < model.count; i++) {
		model_lose_unflushed(model.volume[i], host);
	}
	local_on_disk_fault();
}

void local_on_shutdown(const struct host *host)
{
	for (unsigned int i = 0; i < san.disk_count; i++) {
		if (san.disk[i].host == host) {
			write_cache_flush(&san.disk[i]);
		}
	}
}

static bool disk_awaits_view(unsigned int index)
{
	return lost_in_epoch[index] != 0 && model.config != NULL &&
	       lost_in_epoch[index] == model.config->epoch;
}

static bool disk_is_failing(const struct san_disk *disk)
{
	if (disk->host == NULL) {
		return !san_is_shared(disk) || disk->refuses_writes > 0;
	}
	return !disk->host->up || !san_is_reachable(disk, disk->host) || disk->refuses_writes > 0 ||
	       disk_awaits_view((unsigned int)(disk - san.disk));
}

void local_on_disk_fault(void)
{
	bool has_lost_both = false;

	for (unsigned int lost = 0; lost < san.disk_count; lost++) {
		for (unsigned int i = 0; disk_awaits_view(lost) && i < san.disk_count; i++) {
			has_lost_both |= san.disk[i].host != san.disk[lost].host &&
					 disk_is_failing(&san.disk[i]);
		}
	}
	for (size_t i = 0; has_lost_both && i < model.count; i++) {
		model_lose_unflushed(model.volume[i], NULL);
	}
}

bool local_awaits_view(const uint8_t *bytes)
{
	for (unsigned int i = 0; i < san.disk_count; i++) {
		if ((uintptr_t)bytes - (uintptr_t)san.disk[i].bytes < DISK_BYTES) {
			return disk_awaits_view(i);
		}
	}
	return false;
}
