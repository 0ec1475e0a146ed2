// SPDX-License-Identifier: GPL-2.0-or-later
/* The interpreter of scripts. */
#include "tests/lifesim/player.h"

#include <string.h>

#include "tests/lifesim/host.h"
#include "tests/lifesim/journal.h"
#include "tests/lifesim/local.h"
#include "tests/lifesim/san.h"

#define RUN_LIMIT_US (60000 * SECONDS) /* Several steps may each wait for outage_wait_s. */
#define JOIN_LIMIT_US (60 * SECONDS)

static struct {
	struct script *script;
	void (*draw)(void);
	void (*record)(const char *line);
	unsigned int line;
} player;

bool player_has(enum script_feature feature)
{
	return (player.script->head.features & feature) != 0;
}

const char *player_setting(const char *key)
{
	const char *at = strstr(player.script->head.conf, key);

	return at != NULL ? at + strlen(key) + strspn(at + strlen(key), " =") : NULL;
}

unsigned int player_line(void)
{
	return player.line;
}

uint64_t step_hosts(const struct step *step)
{
	uint64_t roles = step->hosts & (ROLE_MASTER | ROLE_SLAVE), hosts = step->hosts & ~roles;

	for (unsigned int i = 0; roles != 0 && i < world.host_count; i++) {
		const uint64_t role = host_is_master(&world.host[i]) ? ROLE_MASTER : ROLE_SLAVE;

		if ((roles & role) != 0 && host_is_member(&world.host[i])) {
			roles &= ~role;
			hosts |= 1u << i;
		}
	}
	return roles == 0 ? hosts : 0;
}

struct host *step_host(const struct step *step)
{
	const uint64_t hosts = step_hosts(step);

	if (hosts == 0) {
		world_fail("EXPECT no host has the role that the step names");
	}
	return &world.host[__builtin_ctzll(hosts)];
}

static void step_play(const struct step *step)
{
	char text[SCRIPT_LINE_SIZE + 32];

	player.line = step->line;
	snprintf(text, sizeof(text), "STEP %s", step->text);
	world_print(text);
	random_seed(FOR_CHOICES, step->choices);
	step->play(step);
}

void play(const char *format, ...)
{
	char line[SCRIPT_LINE_SIZE], error[SCRIPT_ERROR_SIZE];
	va_list args;

	va_start(args, format);
	vsnprintf(line, sizeof(line), format, args);
	va_end(args);
	player.record(line);
	if (!script_add_line(player.script, line, error)) {
		world_fail("SETUP the story has drawn a wrong line: %s", error);
	}
	step_play(player.script->step[player.script->step_count - 1]);
}

static void cluster_set_up(void)
{
	for (unsigned int i = 0; i < world.host_count; i++) {
		host_boot(&world.host[i]);
	}
	for (unsigned int i = 0; i < world.host_count; i++) {
		while (!host_is_member(&world.host[i])) {
			if (world.now_us > JOIN_LIMIT_US) {
				world_fail(
					"SETUP the hosts do not join; are the conf lines right?");
			}
			thread_sleep(SECONDS);
		}
	}
	for (unsigned int i = 0; i < san.disk_count; i++) {
		if (!local_set_up(&world.host[0], &san.disk[i], "")) {
			world_fail("SETUP vxdisk setup has failed");
		}
	}
	if (player_has(WITH_LOCAL)) {
		local_export_all();
		thread_sleep(100 * MS); /* The other nodes hear of the last export. */
	}
}

static int administrator_main(void *ctx)
{
	const struct script *script = ctx;

	cluster_set_up();
	for (size_t i = 0; i < script->step_count; i++) {
		step_play(script->step[i]);
	}
	if (player.draw != NULL) {
		player.draw();
	}
	journal_check_triggers();
	return 0;
}

void player_run(struct script *script, void (*draw)(void), void (*record)(const char *line))
{
	const struct script_head *head = &script->head;

	player.script = script;
	player.draw = draw;
	player.record = record;
	random_seed(FOR_DELAYS, head->first_delays);
	random_seed(FOR_IDS, head->first_delays);
	random_seed(FOR_APPLICATIONS, head->applications);
	san_create((unsigned int)head->disks);
	if ((head->features & WITH_USED) != 0) {
		san_fill();
	}
	san.disk[1].ignores_holes = (head->features & WITH_HOLES_IGNORED) != 0;
	world.copies_ahead_early = (head->features & WITH_AHEAD) != 0;
	world.has_small_packets = (head->features & WITH_PARTS) != 0;
	world.changes_coordinator_early = (head->features & WITH_COORDINATORS) != 0;
	world.ring_stall_ms = (uint32_t)head->ring_stall_ms;
	hosts_create((unsigned int)head->hosts, head->conf);
	if (player_has(WITH_LOCAL)) {
		local_assign_disks(player_has(WITH_MIXED) ? world.host_count : san.disk_count);
	}
	for (size_t i = 0; i < script->step_count; i++) {
		if (script->step[i]->play == expect_play_log) {
			journal_start();
		}
	}

	const struct process *administrator =
		process_start(NULL, "administrator", administrator_main, script);

	while (administrator->alive) {
		world_step();
		if (world.now_us > RUN_LIMIT_US) {
			world_fail("LIVE the run does not end");
		}
	}
}
