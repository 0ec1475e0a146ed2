// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The steps that move known volumes between groups (T25 to T27, D50 to D53). They begin with one
 * group:
 *
 *   d1 d2: the mirror v    d3: its snapshot s    d4: the plain volume w    d5 d6: the mirror x
 */
#include "tests/lifesim/moves.h"

#include <stdio.h>
#include <string.h>

#include "base/paths.h"
#include "base/proto.h"
#include "tests/lifesim/cluster.h"
#include "tests/lifesim/estate.h"
#include "tests/lifesim/host.h"
#include "tests/lifesim/model.h"
#include "tests/lifesim/player.h"
#include "tests/lifesim/sites.h"
#include "tests/lifesim/tally.h"
#include "vxconfigd/metadata/record/record.h"

#define PATIENCE_US (60 * SECONDS)
#define SETTLE_ROUNDS 40 /* of five seconds */

static const char *kind;  /* "-s", or "" for private groups */
static struct host *home; /* where the administrator keeps the groups */
static bool is_instant;	  /* The snapshot is a full-sized instant one. */
static bool was_forced;	  /* A group has been imported by force. */
static bool has_meddled;  /* A group has left in the middle of a move. */

static struct sight checked_groups;

#define must(...) \
	(shell_run(home, __VA_ARGS__) == 0 ? (void)0 : world_fail("SETUP a command has failed"))

static void require_begin(void)
{
	if (!estate.is_played) {
		world_fail("SETUP the step must stand between moves-begin and moves-end");
	}
}

/* ---- finding the groups ---- */

static struct sight sight_of(struct host *host)
{
	Vx__Request request = VX__REQUEST__INIT;
	Vx__Ipc question = VX__IPC__INIT;
	struct sight sight = { 0 };

	request.tool = "vxdg";
	request.verb = "list";
	question.body_case = VX__IPC__BODY_REQUEST;
	question.request = &request;

	const Vx__Ipc *answer = host->up ? shell_ask(host, IPC_CONFIGD, &question, 10000) : NULL;

	sight.is_complete = answer != NULL && answer->body_case == VX__IPC__BODY_REPLY;
	for (size_t i = 0, count = sight.is_complete ? answer->reply->n_group : 0; i < count; i++) {
		const Vx__GroupInfo *info = answer->reply->group[i];
		bool is_enabled = strncmp(info->state, "enabled", strlen("enabled")) == 0;

		sight.is_complete &= is_enabled && info->config->dg->transit == NULL;
		if (is_enabled) {
			sight.group[sight.count++] = info->config;
		}
	}
	return sight;
}

static const Vx__Config *group_with(const struct sight *sight, const char *name)
{
	for (size_t i = 0; i < sight->count; i++) {
		if (config_name_used(sight->group[i], name)) {
			return sight->group[i];
		}
	}
	return NULL;
}

static bool sight_has(const struct sight *sight, const char *dgid)
{
	for (size_t i = 0; i < sight->count; i++) {
		if (strcmp(sight->group[i]->dg->dgid, dgid) == 0) {
			return true;
		}
	}
	return false;
}

static size_t disks_in(const struct sight *sight)
{
	size_t count = 0;

	for (size_t i = 0; i < sight->count; i++) {
		count += sight->group[i]->n_dm;
	}
	return count;
}

static void groups_bring_home(const struct sight *sight)
{
	for (unsigned int i = 0; kind[0] == '\0' && i < world.host_count; i++) {
		const struct sight other =
			&world.host[i] != home ? sight_of(&world.host[i]) : (struct sight){ 0 };

		for (size_t k = 0; k < other.count; k++) {
			shell_run(&world.host[i], "vxdg -f deport %s", other.group[k]->dg->name);
		}
	}
	for (unsigned int i = 0; i < san.disk_count; i++) {
		const struct disk_label label = estate_label(&san.disk[i]);

		if (!sight_has(sight, label.dgid)) {
			shell_run(home, "vxdg %s import %s", kind[0] != '\0' ? kind : "-C",
				  label.dgid);
		}
	}
}

/* The labels of a move may still have the lock of the host on which it began. */
static void locks_clear(const struct sight *sight)
{
	for (unsigned int i = 0; i < san.disk_count; i++) {
		shell_run(home, "vxdisk clearimport %s", san.disk[i].name);
	}
	for (size_t i = 0; i < sight->count; i++) {
		shell_run(home, "vxdg -f recover %s", sight->group[i]->dg->name);
	}
}

/* T25: once the faults have ended and the groups are together, a move ends without a command. */
static struct sight settle(void)
{
	require_begin();
	while (faults.pending > 0) {
		thread_sleep(SECONDS);
	}
	for (unsigned int round = 0; round < SETTLE_ROUNDS; round++) {
		const struct sight sight = sight_of(home);

		/* A host whose daemons have restarted can rejoin before its fencing ends. */
		if (sight.is_complete && sight.count > 0 && disks_in(&sight) == san.disk_count &&
		    !fencer_is_pending(home)) {
			has_meddled = false;
			return sight;
		}
		if (has_meddled || round >= SETTLE_ROUNDS / 4) {
			groups_bring_home(&sight);
		}
		if (has_meddled && round == SETTLE_ROUNDS / 2) {
			locks_clear(&sight);
		}
		thread_sleep(5 * SECONDS);
	}
	world_fail("LIVE the move does not end, or a group does not come back");
}

/* ---- the volumes ---- */

static void write_and_wait(struct estate_volume *volume, uint32_t cells)
{
	struct process *process = estate_write(volume, cells);

	if (process != NULL) {
		process_wait(process, FOREVER);
	}
}

static void volumes_write(void)
{
	for (size_t i = 0; i < ESTATE_VOLUMES; i++) {
		if (random_chance(FOR_CHOICES, 60)) {
			write_and_wait(&estate.volume[i], 1u << random_below(FOR_CHOICES, CELLS));
		}
	}
}

static void volume_check(const struct sight *sight, struct estate_volume *volume)
{
	const Vx__Config *config = group_with(sight, volume->name);
	uint32_t stamp[CELLS];

	if (config == NULL) {
		world_fail("LOST volume %s is in no group", volume->name);
	}

	const Vx__Vol *vol = config_vol(config, volume->name);

	if (volume->comment[0] != '\0' && strcmp(vol->comment, volume->comment) != 0) {
		world_fail("LOST a change of volume %s is undone", volume->name);
	}
	if (vol->kstate != VX__KSTATE__KS_ENABLED && faults.begun == 0) {
		world_fail("LIVE volume %s is not started again", volume->name);
	}
	for (unsigned int tries = 0; estate_read(volume, stamp) != 0; tries++) {
		if (tries == SETTLE_ROUNDS) {
			world_fail("LIVE volume %s cannot be read", volume->name);
		}
		shell_run(home, "vxrecover -g %s -m %s", config->dg->name, volume->name);
		thread_sleep(5 * SECONDS);
	}
}

static void volumes_check(const struct sight *sight)
{
	for (size_t i = 0; i < ESTATE_VOLUMES; i++) {
		if (!estate.volume[i].is_lost) {
			volume_check(sight, &estate.volume[i]);
		}
	}
}

/* T26: a change that a group has accepted in the middle of a move must not be lost. */
static void comments_change(struct host *host, const struct sight *sight)
{
	for (size_t i = 0; i < ESTATE_VOLUMES; i++) {
		struct estate_volume *volume = &estate.volume[i];
		const Vx__Config *config = group_with(sight, volume->name);

		if (config == NULL) {
			continue;
		}
		snprintf(volume->comment, sizeof(volume->comment), "c%u",
			 (unsigned int)random_below(FOR_CHOICES, 1000000));
		if (shell_run(host, "vxvol -g %s set comment=%s %s", config->dg->name,
			      volume->comment, volume->name) != 0) {
			volume->comment[0] = '\0';
		}
	}
}

/* ---- moves ---- */

/* T27: one group of a pending move leaves, and the administrator decides for the other one. */
static void meddle_alone(struct host *host, const struct sight *sight)
{
	for (size_t i = 0; i < sight->count; i++) {
		const Vx__GroupMove *move = sight->group[i]->dg->transit;
		bool source_leaves = random_chance(FOR_CHOICES, 50);

		if (move == NULL) {
			continue;
		}
		has_meddled = true;
		if (shell_run(host, "vxdg -f deport %s",
			      source_leaves ? move->source : move->target) == 0) {
			shell_run(host, "vxdg -o %s recover %s",
				  random_chance(FOR_CHOICES, 60) ? "clean" : "remove",
				  source_leaves ? move->target : move->source);
		}
		return;
	}
}

static void meddle(struct host *host)
{
	const struct sight sight = sight_of(host);
	uint64_t what = random_below(FOR_CHOICES, 4);

	if (sight.is_complete || sight.count == 0) {
		return;
	}
	if (what == 0) {
		comments_change(host, &sight);
	} else if (what == 1 && faults.pending == 0) {
		meddle_alone(host, &sight);
	} else if (what == 2) {
		shell_run(host, "vxdg %s recover %s",
			  random_chance(FOR_CHOICES, 50) ? "-o clean" : "",
			  sight.group[random_below(FOR_CHOICES, sight.count)]->dg->name);
	}
	volumes_write();
}

/* Another host takes one group from the host that has failed in the middle of a move. */
void moves_play_seize(const struct step *)
{
	require_begin();
	thread_sleep(MOVE_US);

	struct host *host = host_any(FOR_CHOICES);
	const struct disk_label label =
		estate_label(&san.disk[random_below(FOR_CHOICES, san.disk_count)]);

	has_meddled = true;
	if (host != NULL && shell_run(host, "vxdg -C import %s", label.dgid) == 0) {
		shell_run(host, "vxdg -o clean recover %s", label.group);
		volumes_write();
		home = random_chance(FOR_CHOICES, 50) ? host : home;
	}
	thread_sleep(120 * SECONDS);
}

void moves_play_try(const struct step *step)
{
	require_begin();

	struct host *host = step_host(step);
	const char *line = step->command;
	const bool is_calm = faults.pending == 0, is_join = strstr(line, " join ") != NULL;
	struct process *writer =
		!is_calm && random_chance(FOR_CHOICES, 20)
			? estate_write(&estate.volume[random_below(FOR_CHOICES, ESTATE_VOLUMES)],
				       0x0f0)
			: NULL;
	struct shell_job *job = shell_start(host, line);

	faults.utility = job->process;

	int status = shell_wait(job, PATIENCE_US);

	if (writer != NULL) {
		process_wait(writer, FOREVER);
	}
	if (status != 0 && is_calm && faults.begun == 0 && strstr(job->output, "-1852 ") == NULL &&
	    strstr(job->output, "-1853 ") == NULL && !(is_join && strstr(job->output, "-1854 "))) {
		world_fail("LIVE \"%s\" fails without a fault", line);
	}
	if (status != 0) {
		thread_sleep(MOVE_US); /* The request of a utility that was killed may still be
					  under way. */
		meddle(host);
	}
}

/* ---- the snapshot ---- */

/* The group of the snapshot or of its origin visits another host, which writes to it. */
void moves_play_trip(const struct step *)
{
	const struct sight sight = settle();
	const Vx__Config *config = group_with(&sight, random_chance(FOR_CHOICES, 70) ? "s" : "v");
	struct host *host = host_any(FOR_CHOICES);
	bool is_forced = random_chance(FOR_CHOICES, 30);

	if (config == NULL || host == NULL ||
	    shell_run(home, "vxdg deport %s", config->dg->name) != 0) {
		return;
	}

	const int status = shell_run(host, "vxdg %s import %s", is_forced ? "-o overridessb" : "",
				     config->dg->dgid);

	if (status < 0) { /* A host that went down as the owner imports the group when it boots. */
		was_forced |= is_forced;
		faults_await_calm();
		shell_run(host, "vxdg deport %s", config->dg->name);
	} else if (status == 0) {
		volumes_write();
		if (is_forced) { /* V110, V117: the maps have ended, and new ones begin after these
				    writes. */
			estate.changed = (1u << CELLS) - 1;
			was_forced = true;
			thread_sleep(30 * SECONDS);
		}
		shell_run(host, "vxdg deport %s", config->dg->name);
	}
	shell_run(home, "vxdg %s import %s", kind, config->dg->dgid);
}

/* The maps do not show that the end of the origin has become zeroes. */
void moves_play_shrink(const struct step *)
{
	const struct sight sight = settle();
	const char *group = group_with(&sight, "v")->dg->name;

	if (group_with(&sight, "s") == group_with(&sight, "v") ||
	    shell_run(home, "vxassist -g %s -f shrinkto v 1536k", group) != 0) {
		return;
	}
	memset(&estate.volume[ORIGIN].stamp[CELLS * 3 / 4], 0, CELLS / 4 * sizeof(uint32_t));
	estate.changed = (1u << CELLS) - 1;
	for (unsigned int tries = 0;
	     shell_run(home, "vxassist -g %s growto v 2m init=zero d1 d2", group) != 0; tries++) {
		if (tries == SETTLE_ROUNDS) {
			world_fail("SETUP the origin cannot grow again");
		}
		thread_sleep(5 * SECONDS);
	}
}

static void snapshot_refresh(const char *group)
{
	struct estate_volume *origin = &estate.volume[ORIGIN], *snapshot = &estate.volume[SNAPSHOT];
	const unsigned int changed = (unsigned int)__builtin_popcount(estate.changed);
	uint32_t stamp[CELLS], again[CELLS];

	estate.cells_stored = estate.stored = 0;
	snapshot->comment[0] = '\0';
	if (shell_run(home, "vxsnap -g %s refresh s", group) != 0 ||
	    (is_instant && shell_run(home, "vxsnap -g %s syncwait s", group) != 0)) {
		if (faults.begun == 0) {
			world_fail("FINISH the snapshot cannot be refreshed after its return");
		}
		snapshot->is_lost = true;
		return;
	}
	/* A fill repeats the copies that it had not recorded when its store was loaded again. */
	if (is_instant) {
		estate.cells_stored = (unsigned int)__builtin_popcount(estate.stored);
	}
	if (evaluates(FAST, faults.begun == 0) && estate.cells_stored > changed) {
		world_fail("FAST the refresh copies %u cells, although %u have changed",
			   estate.cells_stored, changed);
	}
	/* An instant refresh does not wait for the new maps that a forced import makes necessary.
	 */
	estate.changed = is_instant && was_forced ? (1u << CELLS) - 1 : 0;
	memcpy(snapshot->stamp, origin->stamp, sizeof(snapshot->stamp));
	if (estate_read(origin, stamp) == 0 && estate_read(snapshot, again) == 0 &&
	    memcmp(stamp, again, sizeof(stamp)) != 0) {
		world_fail("READ the snapshot differs from its origin after a refresh");
	}
}

void moves_play_refresh(const struct step *)
{
	const struct sight sight = settle();
	const Vx__Config *of_origin = group_with(&sight, "v"),
			 *of_snapshot = group_with(&sight, "s");

	if (estate.volume[SNAPSHOT].is_lost) {
		return;
	}
	if (random_chance(FOR_CHOICES, 50)) { /* Either one may join the other. */
		of_origin = of_snapshot;
		of_snapshot = group_with(&sight, "v");
	}
	if (of_origin == of_snapshot ||
	    shell_run(home, "vxdg join %s %s", of_snapshot->dg->name, of_origin->dg->name) == 0) {
		snapshot_refresh(of_origin->dg->name);
	}
}

/* T27: d6 goes away in the middle of a move, is given up, and returns with its old label. */
void moves_play_lose_disk(const struct step *)
{
	struct sight sight = settle();
	const Vx__Config *source = group_with(&sight, "x"), *target = group_with(&sight, "v");
	char line[128];

	for (size_t i = 0; i < source->n_plex; i++) { /* d6 must not have the last good plex. */
		if (source->plex[i]->kstate == VX__KSTATE__KS_DETACHED ||
		    plex_is_attaching(source->plex[i])) {
			return;
		}
	}
	if (source != target && random_chance(FOR_CHOICES, 50)) {
		snprintf(line, sizeof(line), "vxdg join %s %s", source->dg->name, target->dg->name);
	} else {
		snprintf(line, sizeof(line), "vxdg -o expand %s %s %s x",
			 source != target ? "move" : "split", source->dg->name,
			 source != target ? target->dg->name : "last");
	}
	volumes_check(&sight);

	struct shell_job *job = shell_start(home, line);

	thread_sleep(random_below(FOR_CHOICES, MOVE_US / 8));
	faults.begun++;
	estate.is_set_up = false; /* The source clears the label of a disk that it does not have. */
	faults_cut_disk(&san.disk[DISKS_MAX - 1], 40 * SECONDS);
	(void)shell_wait(job, PATIENCE_US);
	sight = sight_of(home);
	for (size_t i = 0; i < sight.count; i++) {
		shell_run(home, "vxdg -f recover %s", sight.group[i]->dg->name);
	}
	volumes_write();
	thread_sleep(100 * SECONDS);
	sight = sight_of(home);
	volumes_check(&sight);
}

/* ---- the beginning and the end ---- */

static void snapshot_make(void)
{
	is_instant = random_chance(FOR_CHOICES, 50);
	if (!is_instant) {
		must("vxsnap -g data addmir v d3");
		must("vxsnap -g data make source=v/newvol=s");
		return;
	}
	must("vxassist -g data make s 2m d3");
	must("vxsnap -g data prepare s alloc=d3");
	must("vxsnap -g data make source=v/snapvol=s");
	must("vxsnap -g data syncwait s");
}

void moves_play_begin(const struct step *step)
{
	kind = player_has(WITH_SHARED) ? "-s" : "";
	home = step_host(step);
	estate.is_played = true;
	must("vxdg %s init data d1=%s d2=%s d3=%s d4=%s d5=%s d6=%s newvolumes=shared", kind,
	     san.disk[0].name, san.disk[1].name, san.disk[2].name, san.disk[3].name,
	     san.disk[4].name, san.disk[5].name);
	estate.is_set_up = true;
	must("vxassist -g data make v 2m layout=mirror logtype=drl d1 d2");
	must("vxassist -g data make w 2m d4");
	must("vxassist -g data make x 2m layout=%s logtype=drl d5 d6",
	     random_chance(FOR_CHOICES, 50) ? "mirror" : "concat-mirror");
	thread_sleep(5 * SECONDS);
	for (size_t i = 0; i < ESTATE_VOLUMES; i++) {
		write_and_wait(&estate.volume[i], UINT32_MAX);
	}
	snapshot_make();
	memcpy(estate.volume[SNAPSHOT].stamp, estate.volume[ORIGIN].stamp,
	       sizeof(estate.volume[ORIGIN].stamp));
	estate.changed = 0;
}

void moves_play_check(const struct step *)
{
	checked_groups = settle();
	volumes_check(&checked_groups);
	volumes_write();
}

const struct sight *moves_groups(void)
{
	return &checked_groups;
}

struct host *moves_home(void)
{
	return home;
}

/* Joins all groups into "data", which model.c follows from its import on. */
void moves_play_end(const struct step *)
{
	struct sight sight = settle();

	for (unsigned int round = 0;
	     sight.count > 1 || shell_run(home, "vxdg deport %s", sight.group[0]->dg->name) != 0;
	     round++) {
		if (round == SETTLE_ROUNDS) {
			world_fail("LIVE the groups cannot be joined and deported");
		}
		if (sight.count == 1 || shell_run(home, "vxdg join %s %s", sight.group[1]->dg->name,
						  sight.group[0]->dg->name) != 0) {
			thread_sleep(5 * SECONDS);
		}
		sight = settle();
	}
	thread_sleep(SECONDS);
	estate.is_played = estate.is_set_up = false;
	must("vxdg %s -n data import %s", kind, sight.group[0]->dg->dgid);
	sites_set_up(home);
}
