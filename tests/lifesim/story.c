// SPDX-License-Identifier: GPL-2.0-or-later
/* One run: the administrator's steps, and what must hold when all faults have ended. */
#include "tests/lifesim/story.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/paths.h"
#include "base/proto.h"
#include "tests/lifesim/application.h"
#include "tests/lifesim/command.h"
#include "tests/lifesim/copies.h"
#include "tests/lifesim/faults.h"
#include "tests/lifesim/front.h"
#include "tests/lifesim/host.h"
#include "tests/lifesim/repairs.h"
#include "tests/lifesim/restore.h"
#include "tests/lifesim/san.h"
#include "vxconfigd/format/history.h"
#include "vxconfigd/metadata/instant.h"
#include "vxconfigd/metadata/record.h"
#include "tests/lifesim/estate.h"
#include "tests/lifesim/moves.h"
#include "tests/lifesim/relayouts.h"
#include "tests/lifesim/sites.h"
#include "tests/lifesim/temporary.h"

#define STEPS 40
#define RUN_LIMIT_US (4000 * SECONDS)
#define RETURN_LIMIT_US (600 * SECONDS)

/* The disk group as one host has imported it. */
struct imported {
	struct host *host;
	Vx__Ipc *answer;
	const Vx__Config *config;
};

struct story {
	struct story_tally *tally;
	bool prefers_shared;
	struct host *owner; /* the last host on which the group was private */
	struct imported group;
};

static bool side_is_chosen;

/* ---- finding the group ---- */

/* Returns true if the group is imported and enabled on the host. */
static bool group_query(struct story *story, struct host *host)
{
	Vx__Request request = VX__REQUEST__INIT;
	Vx__Ipc question = VX__IPC__INIT;

	request.tool = "vxinfo";
	request.verb = "info";
	request.group = "data";
	question.body_case = VX__IPC__BODY_REQUEST;
	question.request = &request;
	proto_free(story->group.answer);
	story->group =
		(struct imported){ host, shell_ask(host, IPC_CONFIGD, &question, 10000), NULL };

	const Vx__Ipc *answer = story->group.answer;

	if (answer == NULL || answer->body_case != VX__IPC__BODY_REPLY ||
	    answer->reply->n_group == 0 || restore_is_due() ||
	    strncmp(answer->reply->group[0]->state, "enabled", strlen("enabled")) != 0) {
		return false;
	}
	story->group.config = answer->reply->group[0]->config;
	story->owner = story->group.config->dg->shared ? NULL : host;
	return true;
}

/* After a forced import two hosts can run a side each. The model follows one of them. */
static bool group_find(struct story *story)
{
	uint64_t first = world_below(world.host_count);
	struct host *other_side = NULL;

	for (unsigned int i = 0; i < world.host_count; i++) {
		if (!group_query(story, &world.host[(first + i) % world.host_count])) {
			continue;
		}
		if (model.config == NULL || history_id(story->group.config->dg->history) ==
						    history_id(model.config->dg->history)) {
			return true;
		}
		other_side = story->group.host;
	}
	return other_side != NULL && group_query(story, other_side);
}

static bool group_exists(void)
{
	for (size_t i = 0; i < model.count; i++) {
		if (model.volume[i]->present && !model.volume[i]->may_vanish) {
			return true;
		}
	}
	return false;
}

static bool group_init(struct host *host, const char *kind)
{
	unsigned int count = san.disk_count - (unsigned int)world_below(2);
	char disks[128] = "";

	for (unsigned int i = 0, used = 0; i < count; i++) {
		if (san_is_shared(&san.disk[i]) && san.disk[i].refuses_writes == 0) {
			used += (unsigned int)snprintf(disks + used, sizeof(disks) - used,
						       " d%u=%s", i + 1, san.disk[i].name);
		}
	}
	model.starts_over = true;
	if (shell_run(host, "vxdg %s init data%s", kind, disks) != 0) {
		return false;
	}
	sites_set_up(host);
	return true;
}

/* An outage during vxdg init leaves labels that name a group without a configuration. */
static void disks_clear(struct host *host)
{
	for (unsigned int i = 0; i < world.host_count; i++) {
		shell_run(&world.host[i], "vxdg -f destroy data");
	}
	for (unsigned int i = 0; i < san.disk_count; i++) {
		shell_run(host, "vxdisk clearimport %s", san.disk[i].name);
		shell_run(host, "vxdisk -f setup %s privlen=%d", san.disk[i].name,
			  DISK_PRIVATE_SECTORS);
	}
}

/* With force, the administrator gives up all that was written to the disks that are away. */
static bool group_import_by_force(struct host *host, const struct host *owner, const char *kind)
{
	model.starts_over = true;

	const char *clear = faults.site_is_lost && (owner == NULL || !owner->up) ? "-C" : "";
	bool imported = shell_run(host, "vxdg %s %s -f import %s", kind, clear,
				  group_exists() && world_chance(50) ? model.config->dg->dgid
								     : "data") == 0;

	thread_sleep(SECONDS);
	model.starts_over = false;
	return imported;
}

/* If both sites have run alone, the administrator keeps the one that was imported by force. */
static bool group_import_forced_side(struct host *host, const char *kind)
{
	struct shell_job *job = faults_have(FAULT_site) ? shell_start(host, "vxsplitlines") : NULL;

	if (job == NULL || shell_wait(job, RETURN_LIMIT_US) != 0 ||
	    strstr(job->output, "the side with") == NULL) {
		return false;
	}
	side_is_chosen = true;
	return shell_run(host, "vxdg %s -o overridessb import data", kind) == 0;
}

/* A dead disk, or one that refuses writes (D48), may take the majority of the copies with it. */
static bool disks_are_given_up(void)
{
	bool has_dead_disk = false;

	for (unsigned int i = 0; i < san.disk_count; i++) {
		has_dead_disk |= san.disk[i].dead || san.disk[i].refuses_writes > 0;
	}
	return faults.site_is_lost || (has_dead_disk && faults.pending == 0 && faults_are_calm());
}

/* A disk that missed the end of an earlier group still carries the name. */
static bool group_import_by_id(struct host *host, const char *kind, const char *clear)
{
	return group_exists() && shell_run(host, "vxdg %s %s -o degraded import %s", kind, clear,
					   model.config->dg->dgid) == 0;
}

/* The model knows one group, so the old one must not live on where the administrator cannot see it.
 */
static bool all_is_in_reach(void)
{
	for (unsigned int host = 0; host < world.host_count; host++) {
		for (unsigned int disk = 0; disk < san.disk_count; disk++) {
			if (san.disk[disk].path[host].cuts > 0 || !world.host[host].up) {
				return false;
			}
		}
	}
	return true;
}

/* D40. The check runs only without other faults, which could take a side away in between. */
static void split_check_refusal(struct host *host)
{
	struct shell_job *job = faults.kinds == 1u << FAULT_site && !side_is_chosen
					? shell_start(host, "vxsplitlines")
					: NULL;

	if (job != NULL && shell_wait(job, RETURN_LIMIT_US) == 0 &&
	    strstr(job->output, "forced imports:  0") != NULL &&
	    strstr(job->output, "forced imports:  1") != NULL &&
	    shell_run(host, "vxdg -o degraded import data") == 0 && faults.pending == 0) {
		world_fail("SPLIT an import that sees both sides succeeds without a choice");
	}
}

/* Does what an administrator would do when the group is nowhere in use. */
static void group_bring_up(struct story *story)
{
	const char *kind = world_chance(story->prefers_shared ? 90 : 10) ? "-s" : "";
	struct host *host = host_any();

	if (host == NULL) {
		return;
	}
	temporary_end();
	if (restore_is_due() && (!all_is_in_reach() || restore_run(host))) {
		return;
	}
	split_check_refusal(host);

	bool takes = faults_have(FAULT_rival) && story->owner != NULL && !story->owner->up;

	if (shell_run(host, "vxdg %s %s -o degraded import data", kind, takes ? "-C" : "") == 0 ||
	    group_import_by_id(host, kind, takes ? "-C" : "") ||
	    (disks_are_given_up() && group_import_by_force(host, story->owner, kind)) ||
	    group_import_forced_side(host, kind)) {
		shell_run(host, "vxvol -g data startall");
	} else if (!group_exists() && (model.config == NULL || all_is_in_reach()) &&
		   !group_init(host, kind)) {
		disks_clear(host);
	}
}

static bool group_wait(struct story *story, uint64_t limit_us)
{
	uint64_t until_us = world.now_us + limit_us;

	while (!group_find(story)) {
		if (world.now_us > until_us) {
			return false;
		}
		group_bring_up(story);
		if (!group_find(story)) {
			thread_sleep(5 * SECONDS);
		}
	}
	return true;
}

/* ---- steps ---- */

static void step_fill_volumes(struct story *story)
{
	for (size_t i = 0; i < model.count; i++) {
		struct model_volume *volume = model.volume[i];

		if (volume->present && !volume->forfeits &&
		    model_known_blocks(volume, 0) < volume->blocks / 2) {
			application_pass(story->group.host, volume, true);
		}
	}
}

static void step_command(struct story *story, const char *verb)
{
	struct drawn drawn;

	draw_action(story->group.config, verb, &drawn);
	story->tally->drawn[drawn.action - actions]++;
	story->tally->succeeded[drawn.action - actions] += command_run(story->group.host, &drawn);
	step_fill_volumes(story);
}

static bool volume_fails_writes(struct host *host, struct model_volume *volume)
{
	return volume->present && application_pass(host, volume, true) == -EIO;
}

static bool group_lacks_disk(const Vx__Config *config)
{
	for (size_t i = 0; i < config->n_dm; i++) {
		const struct san_disk *disk = san_disk_with_id(config->dm[i]->diskid);

		if (disk != NULL && disk->dead) {
			return true;
		}
	}
	return false;
}

/* The status may say OK only if no disk is dead, and no volume has failed writes for a while. */
static void step_status(struct story *story)
{
	const uint64_t changed_us = faults.changed_us;
	struct host *host = story->group.host;
	struct model_volume *volume = model_any();
	bool is_ill = group_lacks_disk(story->group.config);

	if (volume == NULL || !faults_are_calm()) {
		return;
	}
	if (!is_ill && volume_fails_writes(host, volume)) {
		thread_sleep(15 * SECONDS);
		is_ill = volume_fails_writes(host, volume);
	}
	if (shell_run(host, "vxstatus -q") == 0 && is_ill && faults.changed_us == changed_us) {
		world_fail("STATUS vxstatus says OK, although a disk is dead or writes to %s fail",
			   volume->vol->name);
	}
}

static void check_all_copies(void)
{
	for (size_t i = 0; i < model.count; i++) {
		copies_check(model.volume[i]);
	}
	sites_check();
}

static bool output_covers(const char *output, uint64_t offset)
{
	for (char *at = (char *)output; *at != '\0'; at += strspn(at, "\n")) {
		uint64_t first = strtoull(at, &at, 10), length = strtoull(at, &at, 10);

		if (first <= offset && offset < first + length) {
			return true;
		}
		at += strcspn(at, "\n"); /* The line may be a notice. */
	}
	return false;
}

static bool blocks_differ(const struct model_block *a, const struct model_block *b)
{
	return a->known && b->known && a->maybe_count + b->maybe_count == 0 && a->stamp != b->stamp;
}

/* V140: vxsnap diff names every block in which two snapshots differed all the time. */
static void step_diff(struct story *story)
{
	const struct model_volume *a = model_any(), *b = NULL;
	static bool differs[MODEL_BLOCKS_MAX];
	char line[128];

	for (size_t i = 0; a != NULL && a->vol->snapshot_of != 0 && i < model.count; i++) {
		const struct model_volume *other = model.volume[i];

		if (other != a && other->present &&
		    other->vol->snapshot_of == a->vol->snapshot_of &&
		    (b == NULL || world_chance(50))) {
			b = other;
		}
	}
	if (b == NULL) {
		return;
	}
	const uint64_t generations = a->generation + b->generation;

	for (uint32_t i = 0; i < MODEL_BLOCKS_MAX; i++) {
		differs[i] = blocks_differ(&a->block[i], &b->block[i]);
	}
	snprintf(line, sizeof(line), "vxsnap -g data diff %s %s", a->vol->name, b->vol->name);
	struct shell_job *job = shell_start(story->group.host, line);
	bool is_valid = shell_wait(job, RETURN_LIMIT_US) == 0 &&
			generations == a->generation + b->generation;

	for (uint32_t i = 0; is_valid && i < MODEL_BLOCKS_MAX; i++) {
		if (differs[i] && !output_covers(job->output, (uint64_t)i * VX_BLOCK)) {
			world_fail("DIFF \"%s\" leaves out block %u", line, i);
		}
	}
}

static void step_collide(unsigned int fault_percent)
{
	bool has_links = false;

	for (size_t i = 0; i < model.count; i++) {
		has_links |= model.volume[i]->present && model.volume[i]->vol->link != NULL;
	}
	if (has_links && world_chance(fault_percent)) {
		faults_schedule(world_below(6 * MS));
	}
	for (int i = 0; has_links && i < 3 && world_chance(60); i++) {
		applications_collide();
	}
}

static void story_step(struct story *story, unsigned int fault_percent)
{
	uint64_t kind = world_below(100);

	if (faults.wipe_is_due && faults.pending == 0) {
		faults.wipe_is_due = false;
		thread_sleep(CALM_US + SECONDS);
		if (group_find(story)) {
			restore_make_necessary(story->group.host);
		}
		return;
	}
	if (world_chance(30)) {
		restore_choose_plexes(story->group.host, story->group.config);
	}
	if (world_chance(fault_percent)) {
		faults_schedule(world_chance(70) ? world_below(40 * MS) : world_below(3 * SECONDS));
	}
	if (story->group.config->n_vol < 2) {
		step_command(story, "vxassist make");
	} else if (kind < 80) {
		step_command(story, NULL);
	} else if (kind < 88 && model_any() != NULL) {
		application_pass(host_any(), model_any(), false);
	} else if (kind < 92) {
		step_status(story);
	} else {
		thread_sleep(world_below(45 * SECONDS));
	}
	repairs_step(story->group.host, story->group.config);
	sites_step(story->group.host);
	step_collide(fault_percent);
	step_diff(story);
	if (world_chance(25)) {
		check_all_copies();
	}
	temporary_step(story->group.host);
}

/* ---- the end ---- */

/* An import must read one copy and write one, which need not be the same (D48). */
static bool group_has_live_copy(const Vx__Config *config)
{
	bool can_read = false, can_write = false;

	for (size_t i = 0; i < config->n_dm; i++) {
		const struct san_disk *disk = san_disk_with_id(config->dm[i]->diskid);

		if (disk != NULL && !disk->dead) {
			can_read |= config->dm[i]->nconfig;
			can_write |= disk->refuses_writes == 0 && disk_has_history(disk);
		}
	}
	return can_read && can_write;
}

/* Returns false if all configuration copies have died, so that only a backup could help. */
static bool end_wait_for_group(struct story *story)
{
	while (faults.pending > 0 || !faults_are_calm()) {
		thread_sleep(5 * SECONDS);
	}

	bool is_back = group_wait(story, RETURN_LIMIT_US);

	if (!is_back && group_has_live_copy(model.config) && !restore_lacks_disk()) {
		world_fail("LIVE the disk group does not come back");
	}
	return is_back;
}

static bool end_wait_for_redundancy(struct story *story)
{
	uint64_t until_us = world.now_us + RETURN_LIMIT_US;
	const Vx__Plex *plex = NULL;

	while ((plex = copies_find_repairable(story->group.config)) != NULL) {
		if (world.now_us > until_us) {
			world_fail("HEAL plex %s stays out of date, although it could be repaired",
				   plex->name);
		}
		thread_sleep(20 * SECONDS);
		if (!end_wait_for_group(story)) {
			return false;
		}
	}
	return true;
}

static bool volume_is_on_damaged_disk(const struct model_volume *volume)
{
	unsigned int disks = copies_tally(volume).disks;

	for (unsigned int i = 0; i < san.disk_count; i++) {
		if ((disks & 1u << i) != 0 && (san.disk[i].dead || san.disk[i].bad_offset != 0)) {
			return true;
		}
	}
	if (copies_tally(volume).is_on_removed_dead_disk) {
		return true;
	}
	for (size_t i = 0; i < volume->records->n_plex; i++) {
		if (volume->records->plex[i]->unreadable[0] != '\0') {
			return true;
		}
	}
	return false;
}

/*
 * Returns true if the volume shows data of one that cannot be read, or is invalid (V136). A store
 * must also take writes, because the coordinator repairs its table before any node uses it (V132).
 */
static bool link_is_broken(const Vx__Config *config, const Vx__Vol *vol, uint64_t before_id)
{
	const Vx__Link *link = vol->link;

	if (link == NULL || link->id >= before_id) {
		return false;
	}
	const uint64_t needed[] = { link->source_rid, link->store_rid };
	bool is_broken = before_id == UINT64_MAX && !link_is_valid(config, link);

	for (size_t i = 0; i < VX_COUNT_OF(needed) && !is_broken; i++) {
		const struct model_volume other = { .records = config,
						    .vol = config_vol_rid(config, needed[i]) };

		is_broken = other.vol == NULL || other.vol->kstate != VX__KSTATE__KS_ENABLED ||
			    volume_is_on_damaged_disk(&other) ||
			    (other.vol->store != NULL && copies_tally(&other).writable == 0) ||
			    (!volume_is_cached(other.vol) && copies_tally(&other).sources == 0) ||
			    link_is_broken(config, other.vol, link->id);
	}
	return is_broken;
}

/* Starts the volume. Returns true if that is refused because its plexes are on stale disks. */
static bool end_start_needs_choice(struct host *host, const struct model_volume *volume)
{
	char line[128];

	snprintf(line, sizeof(line), "vxvol -g data start %s", volume->vol->name);

	struct shell_job *job = shell_start(host, line);

	if (shell_wait(job, RETURN_LIMIT_US) == 0) {
		return false;
	}

	bool needs_choice = strstr(job->output, "on stale disks") != NULL;

	if (strstr(job->output, "after vxassist remove log") != NULL ||
	    strstr(job->output, "does not see disk") != NULL) {
		restore_missing_labels(host);
		shell_run(host, "vxassist -g data remove log %s nlog=0", volume->vol->name);
		shell_run(host, "%s", line);
	}
	return needs_choice;
}

/* D40: a disk of the side that was given up is not used again until the administrator adds it. */
static bool volume_needs_diverged_disk(const struct model_volume *volume)
{
	const struct copy_count count = copies_tally(volume);

	for (unsigned int i = 0; count.sources == 0 && i < san.disk_count; i++) {
		if ((count.disks & 1u << i) != 0 && !disk_has_history(&san.disk[i])) {
			return true;
		}
	}
	return false;
}

static void end_read_volume(struct story *story, struct model_volume *volume)
{
	bool needs_choice = !front_has_device(story->group.host, volume->vol->rid) &&
			    end_start_needs_choice(story->group.host, volume);

	int error = application_pass(story->group.host, volume, false);

	/* D25: if all plexes were away at a deport, the administrator has to choose one. */
	if (error == -ENODEV && (needs_choice || copies_tally(volume).sources == 0) &&
	    copies_check(volume)) {
		return;
	}
	if (error != 0 && !volume_is_on_damaged_disk(volume) &&
	    !volume_needs_diverged_disk(volume) && !restore_lacks_disk() &&
	    !link_is_broken(volume->records, volume->vol, UINT64_MAX)) {
		world_fail("LIVE volume %s cannot be read in the end: %s", volume->vol->name,
			   strerror(-error));
	}
}

static bool disks_are_sound(void)
{
	for (unsigned int i = 0; i < san.disk_count; i++) {
		if (san.disk[i].dead || san.disk[i].bad_offset != 0 ||
		    san.disk[i].refuses_writes > 0) {
			return false;
		}
	}
	return true;
}

/* A restore is never given up, so a write to its source fails if the target cannot take the data.
 */
static const Vx__Vol *volume_restore_target(const struct model_volume *volume)
{
	const Vx__Vol *user = NULL;

	do {
		user = link_next_user(volume->records, volume->vol, user);
	} while (user != NULL && !volume_is_restoring(user));
	return user;
}

static bool volume_waits_for_stopped_target(const struct model_volume *volume)
{
	const Vx__Vol *target = volume_restore_target(volume);

	return target != NULL && target->kstate != VX__KSTATE__KS_ENABLED;
}

/* V137: on sound disks a fill ends by itself. */
static void end_wait_for_fill(const struct model_volume *volume)
{
	const uint64_t until_us = world.now_us + RETURN_LIMIT_US;

	while (volume->present && volume->vol->link != NULL && !volume_is_cached(volume->vol) &&
	       !volume->vol->link->is_paused && volume->vol->kstate == VX__KSTATE__KS_ENABLED &&
	       !volume_waits_for_stopped_target(volume) && disks_are_sound() &&
	       !link_is_broken(volume->records, volume->vol, UINT64_MAX)) {
		if (world.now_us > until_us) {
			world_fail("FILL volume %s is never filled", volume->vol->name);
		}
		thread_sleep(SECONDS);
	}
}

/* V136: whatever has become of its caches, an origin can be written. */
static void end_write_origin(struct story *story, struct model_volume *volume)
{
	if (volume->present && volume->vol->linked != 0 && volume->vol->link == NULL &&
	    !volume_is_on_damaged_disk(volume) && !restore_lacks_disk() &&
	    volume_restore_target(volume) == NULL &&
	    application_pass(story->group.host, volume, true) == -EIO &&
	    !faults_have(FAULT_writes)) {
		world_fail("ORIGIN a write to %s fails because of its snapshots",
			   volume->vol->name);
	}
}

/* V160: on sound disks a relayout ends by itself, or says what it waits for. */
static bool end_wait_for_relayouts(struct story *story)
{
	const uint64_t until_us = world.now_us + RETURN_LIMIT_US;
	const Vx__Vol *vol = NULL;

	while (disks_are_sound() &&
	       (vol = relayouts_find_unfinished(story->group.config)) != NULL) {
		if (world.now_us > until_us) {
			world_fail("RELAYOUT the relayout of %s never takes its next step",
				   vol->name);
		}
		thread_sleep(5 * SECONDS);
		if (!end_wait_for_group(story) || !end_wait_for_redundancy(story)) {
			return false;
		}
	}
	return true;
}

static void story_end(struct story *story)
{
	if (!end_wait_for_group(story)) {
		return;
	}
	applications_stop();
	restore_choose_plexes(story->group.host, story->group.config);
	if (!end_wait_for_redundancy(story) || !end_wait_for_relayouts(story)) {
		return;
	}
	for (size_t i = 0; i < model.count; i++) {
		end_wait_for_fill(model.volume[i]);
		end_write_origin(story, model.volume[i]);
	}
	step_status(story);
	check_all_copies();
	for (size_t i = 0; i < model.count; i++) {
		if (model.volume[i]->present && model_known_blocks(model.volume[i], 0) > 0) {
			end_read_volume(story, model.volume[i]);
		}
	}
}

/* ---- the run ---- */

static void story_set_up(void)
{
	for (unsigned int i = 0; i < world.host_count; i++) {
		host_boot(&world.host[i]);
	}
	for (unsigned int i = 0; i < world.host_count; i++) {
		while (!host_is_member(&world.host[i])) {
			thread_sleep(SECONDS);
		}
	}
	for (unsigned int i = 0; i < san.disk_count; i++) {
		if (shell_run(&world.host[0], "vxdisk setup %s privlen=%d", san.disk[i].name,
			      DISK_PRIVATE_SECTORS) != 0) {
			world_fail("SETUP vxdisk setup has failed");
		}
	}
}

static int story_main(void *ctx)
{
	struct story *story = ctx;
	unsigned int fault_percent = 3 + (unsigned int)world_below(15);

	story_set_up();
	if (estate.is_played) {
		moves_play();
		return 0;
	}
	if (!group_init(host_any(), story->prefers_shared ? "-s" : "")) {
		world_fail("SETUP vxdg init has failed");
	}
	applications_start();
	for (unsigned int step = 0; step < STEPS && group_wait(story, 300 * SECONDS); step++) {
		story_step(story, fault_percent);
	}
	story_end(story);
	return 0;
}

void story_run(uint32_t kinds, struct story_tally *tally)
{
	struct story story = { .tally = tally, .prefers_shared = world_chance(60) };

	kinds &= estate.is_played ? MOVES_FAULTS : sites_are_played ? SITES_FAULTS : UINT32_MAX;
	/* A run with a few kinds of faults goes deeper into each. */
	while (faults.kinds == 0 && kinds != 0) {
		faults.kinds = kinds & (uint32_t)world_below(UINT32_MAX);
		faults.kinds &= world_chance(50) ? (uint32_t)world_below(UINT32_MAX) : UINT32_MAX;
	}
	san_create(estate.is_played || sites_are_played || relayouts_are_played
			   ? DISKS_MAX
			   : 3 + (unsigned int)world_below(DISKS_MAX - 2));
	hosts_create(2 + (unsigned int)world_below(HOSTS_MAX - 1),
		     estate.is_played ? "hot_relocation = no\n" : "relocation_delay_s = 20\n");

	const struct process *administrator =
		process_start(NULL, "administrator", story_main, &story);

	while (administrator->alive) {
		world_step();
		if (world.now_us > RUN_LIMIT_US) {
			world_fail("LIVE the run does not end");
		}
	}
}
