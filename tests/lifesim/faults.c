// SPDX-License-Identifier: GPL-2.0-or-later
/* What goes wrong in a run. */
#include "tests/lifesim/faults.h"

#include <stdio.h>
#include <string.h>

#include "base/limits.h"
#include "tests/lifesim/copies.h"
#include "tests/lifesim/host.h"
#include "tests/lifesim/model.h"
#include "tests/lifesim/san.h"

/* The paths that one fault cuts: a bit for each disk, by host. */
struct cut {
	unsigned int disks[HOSTS_MAX];
};

struct faults faults;

static bool has_permanent_damage;

static uint64_t fault_duration(void)
{
	return world_chance(30) ? MS * (1 + world_below(2000)) : SECONDS * (2 + world_below(60));
}

static struct san_disk *disk_any(void)
{
	return &san.disk[world_below(san.disk_count)];
}

static void fault_on_end(void *ctx)
{
	(void)ctx;
	faults.pending--;
	faults.changed_us = world.now_us;
}

/* end, unless it is NULL, undoes the fault. */
static void fault_end_after(uint64_t delay_us, event_fn *end, void *ctx)
{
	faults.pending++;
	if (end != NULL) {
		world_later(delay_us, NULL, end, ctx);
	}
	world_later(delay_us, NULL, fault_on_end, NULL);
}

/* ---- hosts ---- */

static void power_off(struct host *host, uint64_t off_us)
{
	if (host != NULL && host->up) {
		world_trace("FAULT %s loses its power", host->node);
		host_crash(host, off_us);
		fault_end_after(off_us + 10 * SECONDS, NULL, NULL);
	}
}

static void fault_crash(void)
{
	power_off(host_any(), fault_duration());
}

static void fault_blackout(void)
{
	for (unsigned int i = 0; i < world.host_count; i++) {
		power_off(&world.host[i], SECONDS + world_below(10 * SECONDS));
	}
}

static void fault_daemon(void)
{
	static const char *const names[] = { "vxconfigd", "vxconfigd", "vxiod", "vxclustd" };
	const struct host *host = host_any();
	const char *name = names[world_below(VX_COUNT_OF(names))];

	if (host != NULL) {
		world_trace("FAULT %s on %s is killed", name, host->node);
		process_kill(process_find(host, name));
	}
}

static void fault_interrupt(void)
{
	world_trace("FAULT the utility is killed");
	process_kill(faults.utility);
}

static void fault_clock(void)
{
	struct host *host = &world.host[world_below(world.host_count)];

	host->clock_offset_ms = (int64_t)world_below(1200000) - 600000;
	world_trace("FAULT the clock of %s is off by %d ms", host->node,
		    (int)host->clock_offset_ms);
}

static void fault_rename(void)
{
	struct host *host = &world.host[world_below(world.host_count)];

	snprintf(host->name, sizeof(host->name), "%c%u.example.org", host->node[0], faults.begun);
	world_trace("FAULT %s is called %s, and its vxconfigd is restarted", host->node,
		    host->name);
	process_kill(process_find(host, "vxconfigd"));
}

static void fault_twin(void)
{
	struct host *host = host_any(), *other = &world.host[world_below(world.host_count)];

	if (host != NULL && host != other) {
		memcpy(host->name, other->name, sizeof(host->name));
		world_trace("FAULT %s is called %s", host->node, host->name);
		power_off(host, SECONDS);
	}
}

static int import_with(struct host *host, const char *option)
{
	if (shell_run(host, "vxdg %s -o degraded import data", option) == 0) {
		shell_run(host, "vxvol -g data startall");
	}
	return 0;
}

static int rival_import(void *ctx)
{
	return import_with(ctx, "");
}

static int rival_seize(void *ctx)
{
	import_with(ctx, "-C");
	faults.changed_us = world.now_us;
	return 0;
}

static int race_run(void *ctx)
{
	for (unsigned int i = 0; i < world.host_count; i++) {
		if (world.host[i].up) {
			shell_run(&world.host[i], "vxdg deport data");
		}
	}
	for (unsigned int i = 0; i < world.host_count; i++) {
		uint64_t lands_us = world.now_us + world_below(100 * MS);

		for (unsigned int disk = 0; disk < san.disk_count; disk++) {
			uint64_t *stall_us = &san.disk[disk].path[i].writes_stall_us;

			*stall_us = lands_us > *stall_us ? lands_us : *stall_us;
		}
		if (world.host[i].up) {
			process_start(NULL, "rival", rival_import, &world.host[i]);
		}
	}
	fault_on_end(ctx);
	return 0;
}

static void fault_race(void)
{
	world_trace("FAULT the group is deported, and all hosts import it");
	faults.pending++;
	process_start(NULL, "race", race_run, NULL);
}

static void fault_rival(void)
{
	struct host *host = host_any();

	if (host != NULL) {
		world_trace("FAULT %s tries to import the group", host->node);
		process_start(NULL, "rival", rival_import, host);
	}
}

/* ---- paths ---- */

static void cut_apply(const struct cut *cut, int step)
{
	for (unsigned int host = 0; host < world.host_count; host++) {
		for (unsigned int disk = 0; disk < san.disk_count; disk++) {
			if ((cut->disks[host] & 1u << disk) != 0) {
				san.disk[disk].path[host].cuts += step;
				world_trace("FAULT %s %s %s", world.host[host].node,
					    step > 0 ? "loses" : "regains", san.disk[disk].name);
			}
		}
	}
}

static void cut_heal(void *ctx)
{
	cut_apply(ctx, -1);
}

static void cut_for(struct cut cut, uint64_t duration_us)
{
	struct cut *copy = world_alloc(sizeof(*copy));

	*copy = cut;
	cut_apply(copy, 1);
	fault_end_after(duration_us, cut_heal, copy);
}

static void fault_path(void)
{
	struct cut cut = { { 0 } };
	uint64_t host = world_below(world.host_count);

	cut.disks[host] = 1u << world_below(san.disk_count);
	cut_for(cut, fault_duration());
}

void faults_cut_disk(const struct san_disk *disk, uint64_t duration_us)
{
	unsigned int bit = 1u << (disk - san.disk);

	faults.changed_us = world.now_us;
	cut_for((struct cut){ { bit, bit, bit } }, duration_us);
}

static void fault_disk(void)
{
	const struct san_disk *disk = disk_any();

	faults_cut_disk(disk, fault_duration());
}

static void handover_end(void *ctx)
{
	(void)ctx;
	fault_blackout();
}

/* The disk that was away still has the lock of the former owner when the hosts boot. */
static void fault_handover(void)
{
	const struct san_disk *disk = disk_any();
	uint64_t duration_us = world_below(6 * SECONDS);

	faults_cut_disk(disk, duration_us);
	fault_race();
	fault_end_after(duration_us, handover_end, NULL);
}

static void fault_outage(void)
{
	cut_for((struct cut){ { ~0u, ~0u, ~0u } }, fault_duration());
}

static void fault_seizure(void)
{
	struct host *host = host_any();
	struct cut cut = { { 0 } };

	if (host == NULL) {
		return;
	}
	world_trace("FAULT %s takes the group with -C", host->node);

	/* The other hosts may keep one disk that the rival cannot reach. */
	unsigned int kept = world_chance(50) ? 1u << world_below(san.disk_count) : 0;

	for (unsigned int i = 0; i < world.host_count; i++) {
		cut.disks[i] = i == host->index ? kept : world_chance(50) ? ~kept : 0;
	}
	cut_for(cut, fault_duration());
	process_start(NULL, "rival", rival_seize, host);
}

static void fault_stall(void)
{
	struct san_disk *disk = disk_any();
	uint64_t host = world_below(world.host_count);
	uint64_t duration_us = world_below(4 * SECONDS);

	world_trace("FAULT the writes of %s to %s stall", world.host[host].node, disk->name);
	disk->path[host].writes_stall_us = world.now_us + duration_us;
	fault_end_after(duration_us, NULL, NULL);
}

/* ---- sites: host a has the odd disks, and the other hosts have the even ones ---- */

static void site_return(void *ctx)
{
	(void)ctx;
	faults.site_is_lost = false;
}

static void site_fail(void *ctx)
{
	(void)ctx;
	world.host[0].off_until_us = world.now_us + 100 * SECONDS;
	power_off(&world.host[0], 100 * SECONDS);
	faults.site_is_lost = !world.host[0].up;
	fault_end_after(80 * SECONDS, site_return, NULL);
}

static void fault_site(void)
{
	uint64_t alone_us = world_below(20 * SECONDS);

	if (faults.pending == 0) {
		cut_for((struct cut){ { 0x2a, 0x15, 0x15 } }, alone_us + 90 * SECONDS);
		fault_end_after(alone_us, site_fail, NULL);
	}
}

/* ---- disks: at most one is damaged for good ---- */

static void fault_death(void)
{
	struct san_disk *disk = disk_any();

	if (!has_permanent_damage) {
		world_trace("FAULT %s dies", disk->name);
		has_permanent_damage = disk->dead = true;
	}
}

static void writes_heal(void *ctx)
{
	struct san_disk *disk = ctx;

	world_trace("FAULT %s takes writes again", disk->name);
	disk->refuses_writes--;
}

/* Logs are so small that chance alone would hardly ever hit one. */
static struct san_disk *disk_to_damage(uint64_t *out_offset)
{
	*out_offset = DISK_PUBLIC_OFFSET + world_below(2048) * VX_SECTOR;

	struct san_disk *disk = world_chance(40) ? copies_find_only_log(out_offset) : NULL;

	return disk != NULL ? disk : disk_any();
}

static void fault_writes(void)
{
	uint64_t offset = 0;
	struct san_disk *disk = disk_to_damage(&offset);

	world_trace("FAULT %s fails its writes", disk->name);
	disk->refuses_writes++;
	if (has_permanent_damage || world_chance(50)) {
		fault_end_after(fault_duration(), writes_heal, disk);
	} else {
		has_permanent_damage = true;
	}
	if (faults_have(FAULT_blackout) && world_chance(50)) { /* Dirty logs must then be merged. */
		fault_blackout();
	}
}

static void fault_sector(void)
{
	uint64_t offset = 0;
	struct san_disk *disk = disk_to_damage(&offset);

	if (!has_permanent_damage) {
		has_permanent_damage = true;
		faults.has_lost_sector = true;
		faults.stamp_at_lost_sector = model.last_stamp;
		disk->bad_offset = offset;
		world_trace("FAULT %s cannot read byte %llu", disk->name,
			    (unsigned long long)disk->bad_offset);
	}
}

static void fault_wipe(void)
{
	faults.wipe_is_due = true;
}

/* ---- the choice ---- */

static void fault_begin(void *ctx)
{
	static void (*const begin[])(void) = {
#define FAULT_KIND_BEGIN(name, what) fault_##name,
		FAULT_KINDS(FAULT_KIND_BEGIN)
#undef FAULT_KIND_BEGIN
	};
	enum fault_kind kind = FAULT_KIND_COUNT;

	while (kind == FAULT_KIND_COUNT || !faults_have(kind)) {
		kind = (enum fault_kind)world_below(FAULT_KIND_COUNT);
	}
	fault_on_end(ctx);
	faults.begun += kind != FAULT_interrupt && kind != FAULT_clock;
	begin[kind]();
}

void faults_schedule(uint64_t delay_us)
{
	if (faults.kinds != 0) {
		faults.pending++;
		world_later(delay_us, NULL, fault_begin, NULL);
	}
}

bool faults_are_calm(void)
{
	for (unsigned int i = 0; i < world.host_count; i++) {
		if (!world.host[i].up) {
			return false;
		}
	}
	return faults.changed_us == 0 || world.now_us > faults.changed_us + CALM_US;
}
