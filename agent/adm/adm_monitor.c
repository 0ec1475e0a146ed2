// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The rounds of the monitor's reads. A volume that fails is read again for a while: the master
 * scans the disks because of the error, and a disk may come back.
 */
#include "agent/adm/adm_monitor.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <unistd.h>

#include "agent/adm/volume_read.h"
#include "base/model/backup_tags.h"
#include "base/format/cow_size.h"
#include "base/loop.h"
#include "base/model/volume.h"
#include "base/mutant.h"
#include "base/proto.h"
#include "base/text.h"

#define LEAST_READ_MS 1000
#define LAST_ROUND_MS 15000 /* for a scan on all nodes */

/* V208: a read of it would hold up the first writes of other nodes during a fencing. */
static bool volume_is_instant_snapshot(const struct resource_facts *facts, const char *name)
{
	const Vx__GroupInfo *group = resource_find_group(facts->groups, facts->group);
	const Vx__Vol *vol = group != NULL ? resource_find_volume(group->config, name) : NULL;

	return vol != NULL && vol->link != NULL && vol->link->kind != VX__LINK_KIND__LINK_RESTORE &&
	       !LIFE_MUTANT(V208_MONITOR);
}

static bool volume_is_invalid(const struct resource_facts *facts, const char *name)
{
	const Vx__GroupInfo *group = resource_find_group(facts->groups, facts->group);
	const Vx__Vol *vol = group != NULL ? resource_find_volume(group->config, name) : NULL;

	return vol != NULL && (volume_awaits_image(vol) ||
			       (vol->link != NULL && !link_is_valid(group->config, vol->link)));
}

static void reads_add(const struct monitor_job *job, const struct resource_facts *facts,
		      struct monitor_reads *reads, const char *name, size_t length)
{
	if (reads->count == MONITOR_VOLUMES_MAX) {
		return;
	}

	char *volume = reads->failed[reads->count].volume;

	snprintf(volume, sizeof(reads->failed[0].volume), "%.*s", (int)length, name);
	reads->count += !volume_is_invalid(facts, volume) && !text_list_has(job->except, volume);
}

static int name_order(const void *a, const void *b)
{
	return strcmp(*(const char *const *)a, *(const char *const *)b);
}

static void reads_begin(const struct monitor_job *job, const struct resource_facts *facts,
			struct monitor_reads *reads)
{
	const char *rest = job->volumes + strspn(job->volumes, " \t\n");
	const char **name = NULL;
	size_t count = 0;

	for (size_t i = 0; *rest == '\0' && facts->io != NULL && i < facts->io->n_vol; i++) {
		const Vx__VolInfo *volume = facts->io->vol[i];

		if (strcmp(volume->group, facts->group) == 0 && volume->device[0] != '\0' &&
		    !volume_is_instant_snapshot(facts, volume->name)) {
			PROTO_ADD(name, count, volume->name);
		}
	}
	if (count > 0) {
		qsort((void *)name, count, sizeof(*name), name_order);
	}
	for (size_t i = 0; i < count; i++) {
		reads_add(job, facts, reads, name[i], strlen(name[i]));
	}
	free((void *)name);
	while (*rest != '\0') {
		const size_t length = strcspn(rest, " \t\n");

		reads_add(job, facts, reads, rest, length);
		rest += length + strspn(rest + length, " \t\n");
	}
}

/* A volume that nobody has named may have been stopped, renamed or removed since it was listed. */
static void reads_run(const struct monitor_job *job, const struct resource_facts *facts,
		      struct monitor_reads *reads, uint64_t end_ms)
{
	const bool are_named = job->volumes[strspn(job->volumes, " \t\n")] != '\0';
	size_t kept = 0;
	int error = 0;

	for (size_t i = 0; i < reads->count && error != -ETIMEDOUT; i++) {
		const char *volume = reads->failed[i].volume;
		const uint64_t now_ms = clock_ms();

		error = volume_is_invalid(facts, volume)
				? 0
				: volume_read(facts->group, volume,
					      (unsigned int)(MAX(end_ms, now_ms + LEAST_READ_MS) -
							     now_ms));
		if (error != 0 && (error != -ENOENT || are_named)) {
			reads->failed[kept] = reads->failed[i];
			reads->failed[kept++].error = error;
		}
	}
	reads->count = kept;
}

struct monitor_verdict monitor_run(const struct monitor_job *job)
{
	const uint64_t half_ms = (clock_ms() + job->end_ms) / 2;
	const struct resource_facts *facts = job->ask(job->ctx, false);
	struct monitor_reads reads = { .count = 0 };
	struct monitor_verdict verdict = monitor_judge(facts, &reads);

	reads_begin(job, facts, &reads);
	while (verdict.result == MONITOR_AGAIN) {
		if (reads.round++ > 0) {
			sleep(1);
		}
		reads_run(job, facts, &reads,
			  reads.round == 1 ? half_ms : job->end_ms - LAST_ROUND_MS / 3);
		if (reads.count > 0) {
			reads.round = clock_ms() + LAST_ROUND_MS >= job->end_ms ? MONITOR_ROUNDS_MAX
										: reads.round;
			facts = job->ask(job->ctx,
					 reads.round >= MONITOR_SCAN_ROUND &&
						 reads.failed[reads.count - 1].error != -ETIMEDOUT);
		}
		verdict = monitor_judge(facts, &reads);
	}
	return verdict;
}
