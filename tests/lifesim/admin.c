// SPDX-License-Identifier: GPL-2.0-or-later
/* What the administrator does to find the group, and to bring it up. */
#include "tests/lifesim/admin.h"

#include <dirent.h>
#include <string.h>
#include <unistd.h>

#include "base/paths.h"
#include "base/proto.h"
#include "tests/lifesim/checks.h"
#include "tests/lifesim/faults.h"
#include "tests/lifesim/host.h"
#include "tests/lifesim/local.h"
#include "tests/lifesim/player.h"
#include "tests/lifesim/restore.h"
#include "tests/lifesim/san.h"
#include "tests/lifesim/sites.h"
#include "tests/lifesim/tally.h"
#include "tests/lifesim/temporary.h"
#include "vxconfigd/format/history.h"

struct admin admin;

static Vx__Ipc *last_answer;
static struct host *last_owner; /* the last host on which the group was private */

/* ---- finding the group ---- */

bool admin_query(struct host *host)
{
	Vx__Request request = VX__REQUEST__INIT;
	Vx__Ipc question = VX__IPC__INIT;

	request.tool = "vxinfo";
	request.verb = "info";
	request.group = "data";
	question.body_case = VX__IPC__BODY_REQUEST;
	question.request = &request;
	proto_free(last_answer);
	admin = (struct admin){ .host = host };
	last_answer = shell_ask(host, IPC_CONFIGD, &question, 10000);

	const Vx__Ipc *answer = last_answer;

	if (answer == NULL || answer->body_case != VX__IPC__BODY_REPLY ||
	    answer->reply->n_group == 0 || restore_is_due() ||
	    strncmp(answer->reply->group[0]->state, "enabled", strlen("enabled")) != 0) {
		return false;
	}
	admin.config = answer->reply->group[0]->config;
	checks_full(answer->reply->group[0]);
	last_owner = admin.config->dg->shared ? NULL : host;
	return true;
}

/* After a forced import two hosts can run a side each. The model follows one of them. */
bool admin_find_group(void)
{
	uint64_t first = random_below(FOR_CHOICES, world.host_count);
	struct host *other_side = NULL;

	for (unsigned int i = 0; i < world.host_count; i++) {
		if (!admin_query(&world.host[(first + i) % world.host_count])) {
			continue;
		}
		if (model.config == NULL || history_id(admin.config->dg->history) ==
						    history_id(model.config->dg->history)) {
			return true;
		}
		other_side = admin.host;
	}
	return other_side != NULL && admin_query(other_side);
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

static bool group_init(struct host *host, const char *kind, uint64_t wanted)
{
	char disks[128] = "";

	for (unsigned int i = 0, used = 0; i < san.disk_count; i++) {
		if ((wanted & 1u << i) != 0 && san_is_shared(&san.disk[i]) &&
		    san.disk[i].refuses_writes == 0) {
			used += (unsigned int)snprintf(disks + used, sizeof(disks) - used,
						       " d%u=%s", i + 1, san.disk[i].name);
		}
	}
	model.starts_over = true;
	if (shell_run(host, "vxdg %s%s init data%s newvolumes=shared", kind,
		      player_has(WITH_LOCAL) ? " -o fss" : "", disks) != 0) {
		return false;
	}
	sites_set_up(host);
	if (player_has(WITH_IOSHIP)) {
		shell_run(host, "vxdg -g data set ioship=on");
	}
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
		(void)local_set_up(host, &san.disk[i], "-f ");
	}
}

/* With force, the administrator gives up all that was written to the disks that are away. */
static bool force_run(struct host *host, const char *line)
{
	model.starts_over = true;

	const bool imported = shell_run(host, "%s", line) == 0;

	thread_sleep(SECONDS);
	/* An import that has failed to write may have reached a copy, and then counts at the next
	 * one. */
	model.starts_over =
		model.config == NULL ||
		(!imported &&
		 faults_lately(1u << FAULT_nospace | 1u << FAULT_writes | 1u << FAULT_pool) &&
		 model.starts_over);
	return imported;
}

static bool group_import_by_force(struct host *host, const struct host *owner, const char *kind)
{
	const char *clear = faults.site_is_lost && (owner == NULL || !owner->up) ? "-C" : "";
	char line[128];

	snprintf(line, sizeof(line), "vxdg %s %s -f import %s", kind, clear,
		 group_exists() && random_chance(FOR_CHOICES, 50) ? model.config->dg->dgid
								  : "data");
	return force_run(host, line);
}

/* A dead disk, or one that refuses writes (D48), may take the majority of the copies with it. */
static bool disks_are_given_up(void)
{
	bool has_dead_disk = false;

	/* With -f the administrator vouches that no other host is taking the missing disks. */
	if (faults.seizures > 0) {
		return false;
	}
	for (unsigned int i = 0; i < san.disk_count; i++) {
		has_dead_disk |= san.disk[i].dead || san.disk[i].refuses_writes > 0;
	}
	return faults.site_is_lost || (has_dead_disk && faults.pending == 0 && faults_are_calm());
}

/* If both sites have run alone, the administrator keeps the one that was imported by force. */
static bool group_import_forced_side(struct host *host, const char *kind)
{
	struct shell_job *job = faults_had(FAULT_site) ? shell_start(host, "vxsplitlines") : NULL;

	if (job == NULL || shell_wait(job, RETURN_LIMIT_US) != 0 ||
	    strstr(job->output, "the side with") == NULL) {
		return false;
	}

	char line[128];

	snprintf(line, sizeof(line), "vxdg %s -o overridessb import data", kind);
	job = shell_start(host, line);
	if (shell_wait(job, RETURN_LIMIT_US) == 0) {
		return true;
	}
	if (strstr(job->output, "(-f imports it with those that can)") != NULL &&
	    disks_are_given_up()) {
		return shell_run(host, "vxdg %s -f -o overridessb import data", kind) == 0;
	}
	/* A disabled group may have the temporary name that the other side has stored. */
	return group_exists() && shell_run(host, "vxdg %s -o overridessb import %s", kind,
					   model.config->dg->dgid) == 0;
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

/* D40. The check needs a moment in which no fault takes a side away. */
static void split_check_refusal(struct host *host)
{
	const uint64_t changed_us = faults.changed_us;

	if (model.config == NULL || history_id(model.config->dg->history) == 0) {
		return;
	}

	struct shell_job *job = shell_start(host, "vxsplitlines");

	if (shell_wait(job, RETURN_LIMIT_US) == 0 &&
	    strstr(job->output, "forced imports:  0") != NULL &&
	    strstr(job->output, "forced imports:  1") != NULL &&
	    strstr(job->output, "forced imports:  2") == NULL && /* That is the choice. */
	    strstr(job->output, "(imported)") == NULL) { /* A host resumes the side that it runs. */
		const int status = shell_run(host, "vxdg -o degraded import data");

		if (evaluates(SPLIT, faults.changed_us == changed_us) && status == 0) {
			world_fail(
				"SPLIT an import that sees both sides succeeds without a choice");
		}
	}
}

/* Does what an administrator would do when the group is nowhere in use. */
static void group_bring_up(void)
{
	const char *kind = random_chance(FOR_CHOICES, player_has(WITH_SHARED) ? 90 : 10) ||
					   player_has(WITH_LOCAL)
				   ? "-s"
				   : "";
	struct host *host = host_any(FOR_CHOICES);

	if (host == NULL) {
		return;
	}
	temporary_end();
	local_export_all();
	if (restore_is_due() && (!all_is_in_reach() || restore_run(host))) {
		return;
	}
	split_check_refusal(host);

	bool takes = player_has(WITH_TAKEOVER) && last_owner != NULL && !last_owner->up;

	if (shell_run(host, "vxdg %s %s -o degraded import data", kind, takes ? "-C" : "") == 0 ||
	    group_import_by_id(host, kind, takes ? "-C" : "") ||
	    (disks_are_given_up() && group_import_by_force(host, last_owner, kind)) ||
	    group_import_forced_side(host, kind)) {
		shell_run(host, "vxvol -g data startall");
	} else if (!group_exists() && (model.config == NULL || all_is_in_reach()) &&
		   !group_init(host, kind,
			       (1u << (san.disk_count - random_below(FOR_CHOICES, 2))) - 1)) {
		disks_clear(host);
	}
}

bool admin_await_group(uint64_t limit_us)
{
	uint64_t until_us = world.now_us + limit_us;

	while (!admin_find_group()) {
		if (world.now_us > until_us) {
			return false;
		}
		group_bring_up();
		/* Chance may never choose the one host that can import a group that a race has made
		 * private. */
		for (unsigned int i = 0;
		     world.now_us + limit_us / 10 > until_us && i < world.host_count; i++) {
			if (world.host[i].up && !player_has(WITH_LOCAL) && !admin_find_group()) {
				(void)shell_run(&world.host[i], "vxdg -o degraded import data");
				(void)shell_run(&world.host[i], "vxvol -g data startall");
			}
		}
		if (!admin_find_group()) {
			thread_sleep(5 * SECONDS);
		}
	}
	return true;
}

/* ---- steps ---- */

void admin_play_init(const struct step *step)
{
	if (!group_init(step_host(step), player_has(WITH_SHARED) ? "-s" : "",
			step->disks ?: UINT64_MAX)) {
		world_fail("SETUP vxdg init has failed");
	}
}

void admin_play_await(const struct step *)
{
	(void)admin_await_group(RETURN_LIMIT_US / 2);
}

void admin_play_force(const struct step *step)
{
	if (!force_run(step_host(step), step->command)) {
		world_fail("EXPECT the forced import has failed");
	}
}

void admin_play_check_split(const struct step *step)
{
	split_check_refusal(step_host(step));
}

void admin_play_sleep(const struct step *step)
{
	thread_sleep(step->for_us);
}

static void hosts_keep_out(uint64_t hosts, bool stays_out)
{
	for (unsigned int i = 0; i < world.host_count; i++) {
		if ((hosts & 1u << i) != 0) {
			world.host[i].stays_out = stays_out;
		}
	}
}

void admin_play_stay_out(const struct step *step)
{
	hosts_keep_out(step_hosts(step), true);
}

void admin_play_erase_runtime_state(const struct step *step)
{
	char path[PATH_MAX + sizeof(PATH_GROUP_NOTES) + 1];

	snprintf(path, sizeof(path), "%s/" PATH_GROUP_NOTES, step_host(step)->run_dir);
	if (unlink(path) != 0) {
		world_fail("SETUP cannot remove %s", path);
	}
}

void admin_erase_state(struct host *host)
{
	DIR *directory = opendir(host->state_dir);

	host->erased_us = world.now_us;
	if (directory == NULL) {
		return;
	}
	for (const struct dirent *entry = NULL; (entry = readdir(directory)) != NULL;) {
		char path[PATH_MAX];

		if (snprintf(path, sizeof(path), "%s/%s", host->state_dir, entry->d_name) > 0) {
			(void)unlink(path);
		}
	}
	closedir(directory);
}

void admin_play_erase_state(const struct step *step)
{
	for (unsigned int i = 0; i < world.host_count; i++) {
		if ((step_hosts(step) & 1u << i) != 0) {
			admin_erase_state(&world.host[i]);
		}
	}
}

void admin_play_let_join(const struct step *step)
{
	hosts_keep_out(step_hosts(step), false);
}
