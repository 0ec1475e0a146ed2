// SPDX-License-Identifier: GPL-2.0-or-later
/* Plays the faults of a script, and ends them. */
#include "tests/lifesim/faults.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/limits.h"
#include "tests/lifesim/damage.h"
#include "tests/lifesim/host.h"
#include "tests/lifesim/journal.h"
#include "tests/lifesim/local.h"
#include "tests/lifesim/model.h"
#include "tests/lifesim/network.h"
#include "tests/lifesim/owners.h"
#include "tests/lifesim/player.h"
#include "tests/lifesim/san.h"
#include "tests/lifesim/sites.h"
#include "tests/lifesim/write_cache.h"

#define BOOT_US (10 * SECONDS)
#define OUTAGE_WAIT_S 600 /* the default of vxha.conf */
#define ODD_DISKS 0x15
#define EVEN_DISKS 0x2a
#define OWNERSHIP_FAULTS \
	(1u << FAULT_race | 1u << FAULT_seizure | 1u << FAULT_twin | 1u << FAULT_site)

/* What a fault does to one host, disk or path until it ends. */
#define HOST_FAULTS \
	(1u << FAULT_crash | 1u << FAULT_blackout | 1u << FAULT_daemon | 1u << FAULT_rename | \
	 1u << FAULT_link)

struct effect {
	LIST_ENTRY(effect) link;
	enum fault_kind kind;
	struct host *host;	/* NULL: the disk refuses writes */
	struct san_disk *disk;	/* NULL: the host is off, or its data link is cut */
	uint64_t peers, way;	/* of a link */
	struct process *daemon; /* that hangs */
	bool is_timed, has_ended;
};

const struct fault_form fault_forms[FAULT_KIND_COUNT] = {
#define FAULT_KIND_FORM(name, ...) { #name, __VA_ARGS__ },
	FAULT_KINDS(FAULT_KIND_FORM)
#undef FAULT_KIND_FORM
};

struct faults faults;

static LIST_HEAD(, effect) effects;
static uint64_t last_us[FAULT_KIND_COUNT]; /* when a fault of the kind last began or ended */
static uint64_t last_on_disk_us[DISKS_MAX][FAULT_KIND_COUNT];
static uint64_t last_on_host_us[HOSTS_MAX]; /* the same for the HOST_FAULTS */
static uint8_t *saved_bytes[DISKS_MAX];

static void fault_on_end(void *)
{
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

void faults_note(enum fault_kind kind)
{
	faults.happened |= 1u << kind;
	last_us[kind] = world.now_us;
	if (faults.first_us == 0 && (FAULTS_HARMLESS & 1u << kind) == 0) {
		faults.first_us = world.now_us;
	}
}

void faults_note_disks(enum fault_kind kind, unsigned int disks)
{
	for (unsigned int i = 0; i < san.disk_count; i++) {
		last_on_disk_us[i][kind] =
			(disks & 1u << i) != 0 ? world.now_us : last_on_disk_us[i][kind];
	}
	if (faults.first_us == 0 && disks != 0 && (FAULTS_HARMLESS & 1u << kind) == 0) {
		faults.first_us = world.now_us;
	}
}

void faults_note_hosts(enum fault_kind kind, uint64_t hosts)
{
	for (unsigned int i = 0; (HOST_FAULTS & 1u << kind) != 0 && i < world.host_count; i++) {
		last_on_host_us[i] = (hosts >> i & 1) != 0 ? world.now_us : last_on_host_us[i];
	}
}

/* ---- effects that last ---- */

static uint64_t effect_hosts(const struct effect *effect)
{
	return effect->host != NULL ? effect->peers | 1u << effect->host->index : 0;
}

/* The master may give up the disks on either end of a link, unless most hosts are on one. */
static unsigned int effect_disks(const struct effect *effect)
{
	if (effect->disk != NULL) {
		return 1u << (effect->disk - san.disk);
	}

	if (effect->daemon != NULL && strcmp(effect->daemon->name, "vxconfigd") == 0) {
		return 0;
	}

	unsigned int disks = effect->kind != FAULT_cable ? local_disks_of(effect->host) : 0;

	for (unsigned int i = 0; effect->kind == FAULT_link && i < world.host_count; i++) {
		disks |= (effect->peers >> i & 1) != 0 ? local_disks_of(&world.host[i]) : 0;
	}
	return disks;
}

static void links_switch(const struct effect *effect, bool on)
{
	const enum loss loss = effect->way == WAY_LARGE ? LOSS_LARGE : LOSS_ALL;

	for (unsigned int i = 0; i < world.host_count * LINK_COUNT; i++) {
		const struct host *peer = &world.host[i / LINK_COUNT];
		const unsigned int link = i % LINK_COUNT;

		if ((effect->peers >> peer->index & 1) == 0 ||
		    (effect->kind == FAULT_cable && link != DATA_LINK)) {
			continue;
		}
		if (effect->way != WAY_IN && effect->way != WAY_PORT) {
			network_cut(effect->host, peer, link, loss, on);
		}
		if (effect->way != WAY_OUT) {
			network_cut(peer, effect->host, link,
				    effect->way == WAY_PORT ? LOSS_CALLS : loss, on);
		}
	}
}

static void effect_switch(const struct effect *effect, bool on)
{
	struct host *host = effect->host;
	struct san_disk *disk = effect->disk;
	const int change = on ? 1 : -1;

	faults.changed_us = last_us[effect->kind] = world.now_us;
	faults_note_disks(disk != NULL || effect->kind == FAULT_link ? effect->kind : FAULT_disk,
			  effect_disks(effect));
	faults_note_hosts(effect->kind, effect_hosts(effect));
	if (effect->kind == FAULT_link || effect->kind == FAULT_cable) {
		assert(host != NULL);
		world_trace("FAULT %s %s %s", host->node, on ? "loses" : "regains",
			    effect->kind == FAULT_link ? "its data links" : "a data link");
		links_switch(effect, on);
	} else if (effect->daemon != NULL) {
		world_trace("FAULT %s on %s %s", effect->daemon->name, effect->daemon->host->node,
			    on ? "hangs" : "goes on");
		effect->daemon->hangs_since_us = on ? world.now_us : 0;
		world_wake();
	} else if (disk == NULL) {
		assert(host != NULL);
		world_trace("FAULT %s %s its power", host->node, on ? "loses" : "regains");
		host->power_cuts += change;
		if (on) {
			host_crash(host, MS);
		} else {
			fault_end_after(BOOT_US, NULL, NULL);
		}
	} else if (effect->kind == FAULT_pool || effect->kind == FAULT_nospace) {
		world_trace("FAULT the pool of %s %s", disk->name, on ? "is full" : "has room");
		disk->refuses_new_blocks += change;
		disk->overwrites_need_space += effect->kind == FAULT_nospace ? change : 0;
	} else if (effect->kind == FAULT_holes) {
		world_trace("FAULT %s %s holes", disk->name, on ? "rejects" : "takes");
		disk->refuses_holes += change;
	} else if (host == NULL) {
		world_trace("FAULT %s %s", disk->name,
			    on ? "fails its writes" : "takes writes again");
		disk->refuses_writes += change;
	} else if (effect->kind == FAULT_hang) {
		world_trace("FAULT %s %s on %s", disk->name, on ? "hangs" : "answers again",
			    host->node);
		disk->path[host->index].hangs += change;
	} else if (effect->kind == FAULT_slow) {
		world_trace("FAULT %s is %s on %s", disk->name, on ? "slow" : "fast again",
			    host->node);
		disk->path[host->index].slowdowns += change;
	} else {
		world_trace("FAULT %s %s %s", host->node, on ? "loses" : "regains", disk->name);
		disk->path[host->index].cuts += change;
	}
}

static void effect_end(void *ctx)
{
	struct effect *effect = ctx;

	if (!effect->has_ended) {
		effect->has_ended = true;
		faults.pending -= effect->is_timed;
		effect_switch(effect, false);
	}
}

static void effect_add(struct effect wanted, uint64_t for_us)
{
	struct effect *effect = world_alloc(sizeof(*effect));

	*effect = wanted;
	effect->is_timed = for_us != FOREVER;
	LIST_INSERT_HEAD(&effects, effect, link);
	faults_note(effect->kind);
	effect_switch(effect, true);
	if (effect->is_timed) {
		faults.pending++;
		world_later(for_us, NULL, effect_end, effect);
	}
}

static void effect_begin(enum fault_kind kind, struct host *host, struct san_disk *disk,
			 uint64_t for_us)
{
	effect_add((struct effect){ .kind = kind, .host = host, .disk = disk }, for_us);
}

static void fault_link(const struct step *step, struct host *host)
{
	const uint64_t peers = (step->peers ?: UINT64_MAX) & ~(UINT64_C(1) << host->index);

	effect_add(
		(struct effect){
			.kind = step->kind, .host = host, .peers = peers, .way = step->way },
		step->for_us);
}

/* An empty mask selects everything. */
static bool selects(uint64_t mask, ptrdiff_t index)
{
	return mask == 0 || (mask >> index & 1) != 0;
}

static void paths_fail(enum fault_kind kind, uint64_t hosts, uint64_t disks, uint64_t for_us)
{
	for (unsigned int host = 0; host < world.host_count; host++) {
		for (unsigned int disk = 0; selects(hosts, host) && disk < san.disk_count; disk++) {
			if (selects(disks, disk)) {
				effect_begin(kind, &world.host[host], &san.disk[disk], for_us);
			}
		}
	}
}

void faults_cut_disk(const struct san_disk *disk, uint64_t duration_us)
{
	paths_fail(FAULT_disk, 0, 1u << (disk - san.disk), duration_us);
}

static void writes_stall(const struct host *host, uint64_t disks, uint64_t for_us)
{
	for (unsigned int i = 0; i < san.disk_count; i++) {
		struct san_path *path = &san.disk[i].path[host->index];

		if (selects(disks, i)) {
			path->writes_stall_us = MAX(path->writes_stall_us, world.now_us + for_us);
		}
	}
}

/* ---- rivals ---- */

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
	faults.seizures++;
	import_with(ctx, "-C");
	faults.seizures--;
	faults.changed_us = world.now_us;
	return 0;
}

static int race_run(void *ctx)
{
	const struct step *step = ctx;

	for (unsigned int i = 0; i < world.host_count; i++) {
		if (world.host[i].up) {
			shell_run(&world.host[i], "vxdg deport data");
		}
	}
	for (unsigned int i = 0; i < world.host_count; i++) {
		writes_stall(&world.host[i], 0, random_below(FOR_DELAYS, step->lag_us));
		if (world.host[i].up) {
			process_start(NULL, "rival", rival_import, &world.host[i]);
		}
	}
	fault_on_end(NULL);
	return 0;
}

/* ---- sites: host a has the odd disks, and the other hosts have the even ones ---- */

static void site_return(void *)
{
	faults.site_is_lost = false;
}

static void site_fail(void *)
{
	effect_begin(FAULT_site, &world.host[0], NULL, 100 * SECONDS);
	faults.site_is_lost = true;
	fault_end_after(80 * SECONDS, site_return, NULL);
}

static void sites_cut(uint64_t alone_us)
{
	paths_fail(FAULT_site, 1, EVEN_DISKS, alone_us + 90 * SECONDS);
	paths_fail(FAULT_site, ~UINT64_C(1), ODD_DISKS, alone_us + 90 * SECONDS);
	fault_end_after(alone_us, site_fail, NULL);
}

/* ---- faults of one host ---- */

static void fault_of_host(const struct step *step, struct host *host)
{
	effect_begin(step->kind, host, NULL, step->for_us);
}

static void fault_daemon(const struct step *step, struct host *host)
{
	const char *name = script_words(DAEMON_WORDS, 1u << step->daemon);

	world_trace("FAULT %s on %s is killed", name, host->node);
	process_kill(process_find(host, name));
}

static void fault_clock(const struct step *step, struct host *host)
{
	host->clock_offset_ms = -(int64_t)(step->lag_us / MS);
	world_trace("FAULT the clock of %s is off by %d ms", host->node,
		    (int)host->clock_offset_ms);
}

static void fault_rename(const struct step *step, struct host *host)
{
	snprintf(host->name, sizeof(host->name), "%s", step->name);
	world_trace("FAULT %s is called %s", host->node, host->name);
	for (struct host *other = world.host; other < world.host + world.host_count; other++) {
		if (other != host && strcmp(other->name, host->name) == 0) {
			other->had_twin = host->had_twin = true;
		}
	}
	if (step->kind == FAULT_twin) {
		effect_begin(FAULT_twin, host, NULL, SECONDS);
	} else {
		process_kill(process_find(host, "vxconfigd"));
	}
}

static void fault_rival(const struct step *step, struct host *host)
{
	world_trace("FAULT %s tries to import the group", host->node);
	process_start(NULL, "rival", step->kind == FAULT_seizure ? rival_seize : rival_import,
		      host);
}

static void fault_path(const struct step *step, struct host *host)
{
	paths_fail(step->kind, 1u << host->index, step->disks, step->for_us);
}

static void fault_slow(const struct step *step, struct host *host)
{
	for (unsigned int i = 0; i < san.disk_count; i++) {
		if (selects(step->disks, i)) {
			san.disk[i].path[host->index].delay_us = step->lag_us;
		}
	}
	fault_path(step, host);
}

static void fault_stall(const struct step *step, struct host *host)
{
	world_trace("FAULT the writes of %s to %s stall", host->node,
		    script_words(DISK_WORDS, step->disks));
	writes_stall(host, step->disks, step->for_us);
	fault_end_after(step->for_us, NULL, NULL);
}

/* ---- faults of one disk ---- */

static void fault_death(const struct step *, struct san_disk *disk)
{
	world_trace("FAULT %s dies", disk->name);
	disk->dead = true;
}

static void fault_writes(const struct step *step, struct san_disk *disk)
{
	effect_begin(step->kind, NULL, disk, step->for_us);
}

static void fault_sector(const struct step *step, struct san_disk *disk)
{
	world_trace("FAULT %s cannot read byte %llu", disk->name, (unsigned long long)step->offset);
	faults.has_lost_sector = true;
	faults.stamp_at_lost_sector = model.last_stamp;
	disk->bad_offset = step->offset;
}

void faults_decay(struct san_disk *disk, uint64_t offset)
{
	world_trace("FAULT byte %llu of %s decays", (unsigned long long)offset, disk->name);
	faults_note(FAULT_decay);
	write_cache_flush(disk);
	disk->bytes[offset] ^= UINT8_MAX;
	disk->is_used[offset / VX_BLOCK] = true;
}

static void fault_decay(const struct step *step, struct san_disk *disk)
{
	faults_decay(disk, step->offset);
}

void faults_save_disk(const struct san_disk *disk)
{
	uint8_t **saved = &saved_bytes[disk - san.disk];

	*saved = memcpy(*saved ?: world_alloc(DISK_BYTES), disk->bytes, DISK_BYTES);
}

/* The bytes of the disk are about to be replaced, those in its cache too. */
static void replacement_begin(struct san_disk *disk, enum fault_kind kind)
{
	faults.changed_us = world.now_us;
	faults_note(kind);
	faults_note_disks(kind, 1u << (disk - san.disk));
	write_cache_flush(disk);
}

void faults_roll_back(struct san_disk *disk)
{
	world_trace("FAULT %s is rolled back", disk->name);
	replacement_begin(disk, FAULT_rollback);
	memcpy(disk->bytes, saved_bytes[disk - san.disk], DISK_BYTES);
}

static void fault_rollback(const struct step *step, struct san_disk *disk)
{
	if (saved_bytes[disk - san.disk] == NULL) {
		world_fail("SETUP line %u needs an earlier save-disk %s", step->line, disk->name);
	}
	faults_roll_back(disk);
}

/* A vxiod that runs gets the error of its next flush. Without one, the writes are as after a crash.
 */
static bool host_can_notice(const struct host *host)
{
	const struct process *vxiod = process_find(host, "vxiod");

	return vxiod != NULL && vxiod->hangs_since_us == 0;
}

void faults_lose_cache(struct san_disk *disk)
{
	const unsigned int mask = 1u << (disk - san.disk);

	world_trace("FAULT %s loses its cache", disk->name);
	write_cache_lose(disk);
	sites_lose_cache((unsigned int)(disk - san.disk));
	for (size_t i = 0; i < model.count; i++) {
		struct model_volume *volume = model.volume[i];

		if (volume->present && (damage_takes_plexes(volume->records, volume->vol, mask) ||
					damage_takes_store(volume->records, volume->vol, mask))) {
			model_lose_unflushed(volume, NULL);
		}
		for (unsigned int k = 0; volume->present && k < world.host_count; k++) {
			if (!host_can_notice(&world.host[k]) &&
			    (damage_used_disks(volume->records, volume->vol) & mask) != 0) {
				model_lose_unflushed(volume, &world.host[k]);
			}
		}
	}
}

/* No volume manager can notice the loss of a cache under a host that goes on. */
static void fault_caches(void)
{
	for (unsigned int i = 0; i < world.host_count; i++) {
		if (world.host[i].up) {
			return;
		}
	}
	world_trace("FAULT the disks lose their caches");
	for (unsigned int i = 0; i < san.disk_count; i++) {
		write_cache_lose(&san.disk[i]);
	}
	for (size_t i = 0; i < model.count; i++) {
		model_lose_unflushed(model.volume[i], NULL);
	}
	sites_lose_unflushed();
}

/* ---- steps ---- */

static const struct {
	void (*of_host)(const struct step *step, struct host *host);
	void (*of_disk)(const struct step *step, struct san_disk *disk);
} handlers[FAULT_KIND_COUNT] = {
	[FAULT_crash] = { .of_host = fault_of_host },
	[FAULT_blackout] = { .of_host = fault_of_host },
	[FAULT_link] = { .of_host = fault_link },
	[FAULT_cable] = { .of_host = fault_link },
	[FAULT_daemon] = { .of_host = fault_daemon },
	[FAULT_clock] = { .of_host = fault_clock },
	[FAULT_rename] = { .of_host = fault_rename },
	[FAULT_twin] = { .of_host = fault_rename },
	[FAULT_rival] = { .of_host = fault_rival },
	[FAULT_seizure] = { .of_host = fault_rival },
	[FAULT_path] = { .of_host = fault_path },
	[FAULT_disk] = { .of_host = fault_path },
	[FAULT_outage] = { .of_host = fault_path },
	[FAULT_hang] = { .of_host = fault_path },
	[FAULT_slow] = { .of_host = fault_slow },
	[FAULT_stall] = { .of_host = fault_stall },
	[FAULT_death] = { .of_disk = fault_death },
	[FAULT_writes] = { .of_disk = fault_writes },
	[FAULT_pool] = { .of_disk = fault_writes },
	[FAULT_holes] = { .of_disk = fault_writes },
	[FAULT_sector] = { .of_disk = fault_sector },
	[FAULT_nospace] = { .of_disk = fault_writes },
	[FAULT_decay] = { .of_disk = fault_decay },
	[FAULT_rollback] = { .of_disk = fault_rollback },
};

static void fault_begin(void *ctx)
{
	const struct step *step = ctx;
	const enum fault_kind kind = step->kind;

	fault_on_end(NULL);
	faults.begun += kind != FAULT_interrupt && kind != FAULT_clock;
	faults_note(kind);
	faults_note_disks(kind, (unsigned int)step->disks);
	faults_note_hosts(kind, step->hosts ?: UINT64_MAX);

	for (unsigned int i = 0; handlers[kind].of_host != NULL && i < world.host_count; i++) {
		if (selects(step->hosts, i)) {
			handlers[kind].of_host(step, &world.host[i]);
		}
	}
	for (unsigned int i = 0; handlers[kind].of_disk != NULL && i < san.disk_count; i++) {
		if (selects(step->disks, i)) {
			handlers[kind].of_disk(step, &san.disk[i]);
		}
	}
	if (kind == FAULT_interrupt) {
		world_trace("FAULT the utility is killed");
		process_kill(faults.utility);
	} else if (kind == FAULT_race) {
		world_trace("FAULT the group is deported, and all hosts import it");
		faults.pending++;
		process_start(NULL, "race", race_run, ctx);
	} else if (kind == FAULT_site) {
		sites_cut(step->lag_us);
	} else if (kind == FAULT_caches) {
		fault_caches();
	}
	local_on_disk_fault();
}

static void fault_schedule(void *ctx)
{
	const struct step *step = ctx;

	faults.pending++;
	world_later(step->after_us, NULL, fault_begin, ctx);
}

static uint64_t hosts_resolve(const struct step *step)
{
	const uint64_t hosts = step_hosts(step);

	if (hosts == 0 && step->hosts != 0) {
		world_fail("EXPECT no host has the role that the step names");
	}
	return hosts;
}

void faults_play_fault(const struct step *step)
{
	struct step *fault = world_alloc(sizeof(*fault));

	*fault = *step;
	fault->hosts = hosts_resolve(step);
	if (step->on != NULL) {
		journal_arm(fault, fault_schedule);
		return;
	}
	fault_schedule(fault);
	if (step->after_us == 0) {
		thread_sleep(0); /* The fault begins before the next step. */
	}
}

void faults_play_heal(const struct step *step)
{
	const uint64_t hosts = hosts_resolve(step);
	bool has_healed = false;

	for (struct effect *at = LIST_FIRST(&effects); at != NULL; at = LIST_NEXT(at, link)) {
		if (!at->has_ended && (step->kind == FAULT_KIND_COUNT || step->kind == at->kind) &&
		    selects(hosts, at->host != NULL ? at->host->index : HOSTS_MAX) &&
		    selects(step->disks, at->disk != NULL ? at->disk - san.disk : DISKS_MAX)) {
			effect_end(at);
			has_healed = true;
		}
	}
	if (!has_healed && step->result != RESULT_ANY) {
		world_fail("EXPECT there is no such fault to heal");
	}
}

void faults_heal_all(void)
{
	for (struct effect *at = LIST_FIRST(&effects); at != NULL; at = LIST_NEXT(at, link)) {
		effect_end(at);
	}
}

void faults_play_hang_daemon(const struct step *step)
{
	struct host *host = step_host(step);
	struct process *daemon = process_find(host, script_words(DAEMON_WORDS, 1u << step->daemon));

	if (daemon == NULL) {
		world_fail("EXPECT the daemon does not run");
	}
	faults.begun++;
	effect_add((struct effect){ .kind = FAULT_daemon, .host = host, .daemon = daemon },
		   FOREVER);
}

void faults_play_lose_disks(const struct step *step)
{
	const unsigned int disks = local_disks_of(step_host(step));

	for (unsigned int i = 0; i < san.disk_count; i++) {
		if ((disks & 1u << i) != 0) {
			faults_note(FAULT_death);
			faults_note_disks(FAULT_death, 1u << i);
			fault_death(step, &san.disk[i]);
		}
	}
}

void faults_swap_disk(struct san_disk *disk)
{
	world_trace("FAULT %s is swapped for a blank disk", disk->name);
	replacement_begin(disk, FAULT_death);
	san_swap(disk);
	owners_on_wipe(disk);
}

void faults_play_swap(const struct step *step)
{
	for (unsigned int i = 0; i < san.disk_count; i++) {
		if (selects(step->disks, i)) {
			faults_swap_disk(&san.disk[i]);
		}
	}
}

void faults_play_save(const struct step *step)
{
	for (unsigned int i = 0; i < san.disk_count; i++) {
		if (selects(step->disks, i)) {
			faults_save_disk(&san.disk[i]);
		}
	}
}

void faults_play_sign(const struct step *step)
{
	static const char magic[] = { 'X', 'F', 'S', 'B' };

	for (unsigned int i = 0; i < san.disk_count; i++) {
		if (selects(step->disks, i) && step->offset <= DISK_BYTES - sizeof(magic)) {
			write_cache_flush(&san.disk[i]);
			memcpy(san.disk[i].bytes + step->offset, magic, sizeof(magic));
			san.disk[i].is_used[step->offset / VX_BLOCK] = true;
		}
	}
}

void faults_play_lose_cache(const struct step *step)
{
	for (unsigned int i = 0; i < san.disk_count; i++) {
		if (selects(step->disks, i)) {
			faults_lose_cache(&san.disk[i]);
		}
	}
}

/* ---- what has happened ---- */

bool faults_since(uint32_t kinds, uint64_t since_us)
{
	uint32_t seen = 0;

	for (struct effect *at = LIST_FIRST(&effects); at != NULL; at = LIST_NEXT(at, link)) {
		seen |= at->has_ended ? 0 : 1u << at->kind;
	}
	for (unsigned int kind = 0; kind < FAULT_KIND_COUNT; kind++) {
		seen |= last_us[kind] > since_us ? 1u << kind : 0;
	}
	return (seen & kinds) != 0;
}

unsigned int faults_hosts_since(uint64_t since_us)
{
	uint64_t hosts = 0;

	for (struct effect *at = LIST_FIRST(&effects); at != NULL; at = LIST_NEXT(at, link)) {
		hosts |= !at->has_ended && (HOST_FAULTS & 1u << at->kind) != 0 ? effect_hosts(at)
									       : 0;
	}
	for (unsigned int i = 0; i < world.host_count; i++) {
		hosts |= last_on_host_us[i] > since_us ? 1u << i : 0;
	}
	return (unsigned int)hosts;
}

static uint64_t lately_us(void)
{
	return world.now_us - MIN(world.now_us, 2 * CALM_US);
}

bool faults_lately(uint32_t kinds)
{
	return faults_since(kinds, lately_us());
}

unsigned int faults_disks_since(uint32_t kinds, uint64_t since_us)
{
	unsigned int disks = (kinds & 1u << FAULT_disk) != 0 ? local_disks_away() : 0;

	if (faults_since(kinds & OWNERSHIP_FAULTS, since_us)) {
		return (1u << san.disk_count) - 1;
	}
	for (struct effect *at = LIST_FIRST(&effects); at != NULL; at = LIST_NEXT(at, link)) {
		disks |= !at->has_ended && (kinds & 1u << at->kind) != 0 ? effect_disks(at) : 0;
	}
	for (unsigned int i = 0; i < san.disk_count; i++) {
		for (unsigned int kind = 0; kind < FAULT_KIND_COUNT; kind++) {
			if ((kinds & 1u << kind) != 0 && last_on_disk_us[i][kind] > since_us) {
				disks |= 1u << i;
			}
		}
	}
	return disks;
}

unsigned int faults_disks_lately(uint32_t kinds)
{
	return faults_disks_since(kinds, lately_us());
}

bool faults_are_absent_since(uint64_t since_us)
{
	for (unsigned int i = 0; i < san.disk_count; i++) {
		if (san.disk[i].dead || san.disk[i].bad_offset != 0) {
			return false;
		}
	}
	return !faults_since(~(1u << FAULT_interrupt | 1u << FAULT_clock), since_us);
}

void faults_await_calm(void)
{
	while (faults.pending > 0 ||
	       (faults.changed_us != 0 && world.now_us <= faults.changed_us + CALM_US)) {
		thread_sleep(5 * SECONDS);
	}
}

bool faults_are_calm(void)
{
	for (unsigned int i = 0; i < world.host_count; i++) {
		if (!world.host[i].up || world.host[i].has_left) {
			return false;
		}
	}
	return faults.changed_us == 0 || world.now_us > faults.changed_us + CALM_US;
}

bool faults_have_long_outage(void)
{
	const char *setting = player_setting("outage_wait_s");
	const uint64_t wait_us =
		(setting != NULL ? strtoull(setting, NULL, 10) : OUTAGE_WAIT_S) * SECONDS;

	return world.now_us >= last_us[FAULT_outage] + wait_us;
}
