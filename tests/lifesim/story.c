// SPDX-License-Identifier: GPL-2.0-or-later
/* Draws the story of a seed: an administrator works with a disk group while things go wrong. */
#include "tests/lifesim/story.h"

#include <string.h>

#include "base/format/map_size.h"
#include "base/text.h"
#include "tests/lifesim/admin.h"
#include "tests/lifesim/command.h"
#include "tests/lifesim/draw.h"
#include "tests/lifesim/draw_fault.h"
#include "tests/lifesim/draw_restart.h"
#include "tests/lifesim/estate.h"
#include "tests/lifesim/host.h"
#include "tests/lifesim/moves.h"
#include "tests/lifesim/player.h"
#include "tests/lifesim/restore.h"
#include "tests/lifesim/sites.h"
#include "tests/lifesim/tally.h"
#include "vxconfigd/metadata/record/record.h"
#include "vxconfigd/metadata/placement/sites.h"

#define STEPS 40
#define MOVE_STEPS 10
/* The other kinds need private groups, or a SAN. */
#define LOCAL_FAULTS \
	~(1u << FAULT_rival | 1u << FAULT_race | 1u << FAULT_transfer | 1u << FAULT_seizure | \
	  1u << FAULT_rename | 1u << FAULT_twin | 1u << FAULT_site | 1u << FAULT_wipe)

static struct {
	uint32_t kinds;
	unsigned int fault_percent;
	unsigned int restart_percent;
	bool opens_with_moves, has_backups;
} story;

static unsigned int below(uint64_t limit)
{
	return (unsigned int)random_below(FOR_COMMANDS, limit);
}

static bool chance(unsigned int percent)
{
	return random_chance(FOR_COMMANDS, percent);
}

static unsigned int choices(void)
{
	return below(10000);
}

static const char *node_any(void)
{
	return (host_any(FOR_COMMANDS) ?: world.host)->node;
}

static void maybe_fault(unsigned int percent, uint64_t within_us)
{
	if (random_chance(FOR_FAULTS, percent)) {
		draw_fault(story.kinds, within_us, NULL);
	}
}

/* ---- the opening with several groups ---- */

static void draw_move_faults(const char *trigger)
{
	for (unsigned int i = random_chance(FOR_FAULTS, 25) ? 2 : 1; i > 0; i--) {
		draw_fault(story.kinds & MOVES_FAULTS,
			   random_chance(FOR_FAULTS, 50) ? MOVE_US : MOVE_US / 8, trigger);
	}
}

static void draw_move_command(const struct sight *sight, char *line, size_t size)
{
	static unsigned int names;
	const Vx__Config *source = sight->group[below(sight->count)];
	const Vx__Config *target = sight->group[below(sight->count)];
	const char *volume = estate.volume[below(ESTATE_VOLUMES)].name;
	const char *object =
		config_vol(source, volume) != NULL ? volume : source->dm[below(source->n_dm)]->name;

	if (source == target) {
		snprintf(line, size, "vxdg -o expand split %s g%u %s", source->dg->name, ++names,
			 object);
	} else if (chance(35)) {
		snprintf(line, size, "vxdg -o expand move %s %s %s", source->dg->name,
			 target->dg->name, object);
	} else {
		snprintf(line, size, "vxdg join %s %s", source->dg->name, target->dg->name);
	}
}

static void draw_move(void)
{
	const char *node = player_has(WITH_SHARED) ? node_any() : moves_home()->node;
	const bool is_seized = !player_has(WITH_SHARED) && (story.kinds & 1u << FAULT_crash) != 0 &&
			       random_chance(FOR_FAULTS, 25);
	char line[128];

	draw_move_command(moves_groups(), line, sizeof(line));
	if (is_seized) {
		play("fault crash hosts=%s for=100s after=%uus", node,
		     (unsigned int)random_below(FOR_FAULTS, MOVE_US));
	} else if (random_chance(FOR_FAULTS, 75)) {
		draw_move_faults(NULL);
	}
	play("moves-try %s choices=%u: %s", node, choices(), line);
	if (is_seized) {
		play("moves-seize choices=%u", choices());
	}
}

/* Returns false if the groups have given up a disk, so that the story ends here. */
static bool draw_moves(void)
{
	const char *node = node_any();

	play("moves-begin %s choices=%u", node, choices());
	for (unsigned int step = 0; step <= MOVE_STEPS; step++) {
		const unsigned int what = below(100);

		play("moves-check choices=%u", choices());
		if (step == MOVE_STEPS || what < 10) {
			play("moves-refresh choices=%u", choices());
		} else if (what < 25) {
			play("moves-trip choices=%u", choices());
		} else if (what < 30) {
			play("moves-shrink");
		} else {
			draw_move();
		}
	}
	if ((story.kinds & 1u << FAULT_disk) != 0) {
		play("moves-lose-disk choices=%u", choices());
		return false;
	}
	play("moves-end");
	return true;
}

/* ---- the life of the group ---- */

static void draw_fills(const char *node)
{
	for (size_t i = 0; i < model.count; i++) {
		const struct model_volume *volume = model.volume[i];

		if (volume->present && !volume->forfeits && volume->vol->store == NULL &&
		    volume->vol->kstate == VX__KSTATE__KS_ENABLED &&
		    model_known_blocks(volume, 0) < volume->blocks / 2) {
			if (volume->block[0].may_be_older) {
				play("read %s %s result=any", node, volume->vol->name);
			}
			play("write %s %s result=any", node, volume->vol->name);
		}
	}
}

static void draw_command(const char *node, const char *verb)
{
	struct drawn drawn;
	char keys[256] = "";

	draw_action(admin.config, verb, &drawn);

	const char *purpose = script_words(PURPOSE_WORDS, drawn.action->purpose);

	if (purpose[0] != '\0') {
		text_append(keys, sizeof(keys), " purpose=%s", purpose);
	}
	if (drawn.volume != NULL && (purpose[0] != '\0' || drawn.snapshot != NULL)) {
		text_append(keys, sizeof(keys), " volume=%s", drawn.volume->vol->name);
	}
	if (drawn.snapshot != NULL) {
		text_append(keys, sizeof(keys), " snapshot=%s", drawn.snapshot->vol->name);
	}
	play("try %s%s: %s", node, keys, drawn.script);
	tally_action(drawn.action, command_has_succeeded());
	draw_fills(node);
}

static void draw_collisions(void)
{
	bool has_links = false;

	for (size_t i = 0; i < model.count; i++) {
		has_links |= model.volume[i]->present && model.volume[i]->vol->link != NULL;
	}
	if (has_links) {
		maybe_fault(story.fault_percent, 6 * MS);
	}
	if (has_links && chance(60)) {
		play("collide times=%u", 1 + below(3));
	}
}

static void draw_diff(const char *node)
{
	const struct model_volume *a = model_any(FOR_COMMANDS), *b = NULL;

	for (size_t i = 0; a != NULL && a->vol->snapshot_of != 0 && i < model.count; i++) {
		const struct model_volume *other = model.volume[i];

		if (other != a && other->present &&
		    other->vol->snapshot_of == a->vol->snapshot_of && (b == NULL || chance(50))) {
			b = other;
		}
	}
	if (b != NULL) {
		play("check-diff %s %s %s", node, a->vol->name, b->vol->name);
	}
}

static void draw_visit(const char *node)
{
	play("try %s: vxdg deport data", node);
	if (command_has_succeeded()) {
		const char *guest = node_any();

		maybe_fault(40, random_chance(FOR_FAULTS, 50) ? 40 * MS : 5 * SECONDS);
		play("visit %s choices=%u", guest, choices());
	}
}

static void draw_split(const char *node, const char *volume)
{
	if (random_chance(FOR_FAULTS, 25)) {
		draw_move_faults(NULL);
	}
	play("split-off %s %s", node, volume);
	if (random_chance(FOR_FAULTS, 30)) {
		draw_move_faults("^.# vxdg join");
	}
	play("join-back choices=%u", choices());
	play("disarm");
}

static void draw_features(const char *node)
{
	const struct model_volume *volume = model_any(FOR_COMMANDS);
	const char *site = chance(50) ? "east" : "west";

	if (player_has(WITH_REPAIRS) && volume != NULL && chance(15)) {
		play("return-last-plex %s %s choices=%u", node, volume->vol->name, choices());
	}
	if (player_has(WITH_SITES) && model.config != NULL && faults.pending == 0 &&
	    site_is_detached(model.config, site_find(model.config, site)) && chance(10)) {
		play("use-site %s %s", node, site);
	}
	if (player_has(WITH_REPAIRS) && chance(5)) {
		draw_visit(node);
	}
}

/* The same volume gets most backups, so that much happens between two of them. */
static void draw_backup(const char *node)
{
	const struct model_volume *volume = NULL;

	for (size_t i = 0; i < model.count && (volume == NULL || chance(5)); i++) {
		const struct model_volume *each = model.volume[i];

		if (each->present && each->vol->upper_rid == 0 && each->vol->store == NULL &&
		    each->vol->link == NULL &&
		    (volume_has_maps(each->records, each->vol) || chance(10))) {
			volume = each;
		}
	}
	if (volume == NULL) {
		return;
	}

	char name[VX_NAME_MAX + 1];

	snprintf(name, sizeof(name), "%s", volume->vol->name);
	if (faults.pending == 0 && faults_are_calm() && chance(15)) {
		play("try %s purpose=replaces volume=%s: vxbackup -g data -f restore /backups/%s",
		     node, name, name);
		draw_fills(node);
	} else {
		maybe_fault(story.fault_percent, 100 * MS);
		play("try %s: vxbackup -g data -f make /backups/%s %s cachesize=512k increments=20",
		     node, name, name);
	}
}

static void draw_step(const char *node)
{
	const struct model_volume *volume = model_any(FOR_COMMANDS);
	const unsigned int kind = below(100);

	maybe_fault(story.fault_percent, random_chance(FOR_FAULTS, 70) ? 40 * MS : 3 * SECONDS);
	if (admin.config->n_vol < 2) {
		draw_command(node, "vxassist make");
	} else if (kind < 80 || volume == NULL) {
		draw_command(node, NULL);
	} else if (kind < 88) {
		play("read %s %s result=any", node_any(), volume->vol->name);
	} else if (kind < 92) {
		play("check-status %s %s", node, volume->vol->name);
	} else {
		play("sleep %ums", below(45000));
	}
	if (faults_had(FAULT_wipe) && chance(30)) {
		play("choose-plexes %s", node);
	}
	draw_collisions();
	draw_diff(node);
	if (chance(25)) {
		play("check-copies");
	}
	draw_features(node);
	if (story.has_backups && chance(20)) {
		draw_backup(node_any());
	}
}

/* Each turn begins with a query, so the records are fresh enough for one more command. */
static void draw_restart_command(const char *node)
{
	draw_command(node, NULL);
}

static void draw_cut(void)
{
	const unsigned int host = below(world.host_count);
	const unsigned int peer = (host + 1 + below(world.host_count - 1)) % world.host_count;

	play("cut-link %s %s peers=%s way=%s", chance(45) ? "cable" : "link", world.host[host].node,
	     chance(50) ? world.host[peer].node : "all",
	     script_words(WAY_WORDS, 1u << below(WAY_COUNT)));
}

static void draw_reload(void)
{
	if (chance(50)) {
		play("encrypt %s", chance(70) ? "all" : node_any());
	} else {
		play("new-key all %u", 1 + below(UINT8_MAX));
		play("reload");
	}
}

static void draw_turn(const char *node)
{
	const struct model_volume *volume = model_any(FOR_COMMANDS);
	const bool is_calm = volume != NULL && faults.pending == 0 && faults_are_calm();

	if (faults.pending == 0 && draw_fault_take_due(FAULT_wipe)) {
		play("wipe choices=%u", choices());
	} else if (is_calm && draw_fault_take_due(FAULT_rollback)) {
		play("roll-back %s during=%s choices=%u", node,
		     script_words(DURING_WORDS, 1u << below(DURING_COUNT)), choices());
	} else if (is_calm && draw_fault_take_due(FAULT_decay)) {
		play("decay %s %s choices=%u", node, volume->vol->name, choices());
	} else if (is_calm && player_has(WITH_FENCINGS) && chance(20)) {
		play("lose %s choices=%u", node_any(), choices());
	} else if (is_calm && player_has(WITH_MOVES) && chance(14)) {
		draw_split(node, volume->vol->name);
	} else if (is_calm && player_has(WITH_LOCAL) && (story.kinds & 1u << FAULT_link) != 0 &&
		   chance(10)) {
		draw_cut();
	} else if ((player_has(WITH_LOCAL) || player_has(WITH_IOSHIP)) && chance(1)) {
		draw_reload();
	} else if (volume != NULL && admin.config->dg->shared && chance(story.restart_percent)) {
		maybe_fault(story.fault_percent, 3 * SECONDS);
		draw_restart(draw_restart_command);
	} else {
		draw_step(node);
	}
}

/* Returns true if the group is there. */
static bool draw_await(void)
{
	const bool disturbs_restore = restore_is_due() && random_chance(FOR_FAULTS, 40);

	if (disturbs_restore) {
		draw_fault(story.kinds, 200 * MS, "^.# vxconfigrestore");
	}
	play("await-group choices=%u", choices());
	if (disturbs_restore) {
		play("disarm");
	}
	return admin.config != NULL;
}

void story_draw(void)
{
	if (!story.opens_with_moves) {
		const bool has_spare = !player_has(WITH_LOCAL) || san.disk_count > world.host_count;
		const unsigned int disks = (1u << (san.disk_count - (has_spare && chance(50)))) - 1;

		play("init-group %s disks=%s", node_any(), script_words(DISK_WORDS, disks));
	} else if (!draw_moves()) {
		return;
	}
	play("start-applications");
	for (unsigned int step = story.opens_with_moves ? STEPS / 2 : 0;
	     step < STEPS && draw_await(); step++) {
		draw_turn(admin.host->node);
	}
	play("finish choices=%u", choices());
	if (admin.config != NULL && admin.config->dg->history != NULL) {
		play("try %s: vxdg deport data", admin.host->node);
		if (command_has_succeeded()) {
			play("check-split %s", admin.host->node);
		}
	}
}

/* ---- the head ---- */

/* A run with a few kinds of faults goes deeper into each. */
static uint32_t draw_kinds(uint32_t allowed)
{
	uint32_t kinds = 0;

	while (kinds == 0 && allowed != 0) {
		kinds = allowed;
		for (uint64_t i = 1 + random_below(FOR_FAULTS, 2); i > 0; i--) {
			kinds &= (uint32_t)random_below(FOR_FAULTS, UINT32_MAX);
		}
	}
	return kinds;
}

/* The features of a SAN exclude local disks. */
static uint64_t draw_head_features(uint64_t forced)
{
	const uint64_t of_san = WITH_SITES | WITH_MOVES | WITH_REPAIRS | WITH_IOSHIP;
	uint64_t features = forced | (chance(25) ? WITH_RELAYOUT : 0);

	if ((chance(25) && (forced & of_san) == 0) || (forced & WITH_LOCAL) != 0) {
		return (features & ~of_san) | WITH_LOCAL | WITH_SHARED;
	}
	features |= chance(13) ? WITH_IOSHIP | WITH_SHARED : 0;
	features |= chance(42) || (forced & WITH_FENCINGS) != 0 ? WITH_SHARED : 0;
	features |= chance(27) ? WITH_SITES : 0;
	features |= chance(33) ? WITH_REPAIRS : 0;
	features |= chance(37) ? WITH_MOVES : 0;
	return features;
}

void story_begin(uint64_t seed, const struct story_options *options, struct script *out_script)
{
	struct script_head *head = &out_script->head;

	random_seed(FOR_COMMANDS, seed);
	random_seed(FOR_FAULTS, seed);
	script_init(out_script, "story");
	head->features = draw_head_features(options->features);

	const bool is_local = (head->features & WITH_LOCAL) != 0;
	const uint32_t allowed = is_local ? LOCAL_FAULTS
				 : (head->features & WITH_IOSHIP) != 0
					 ? UINT32_MAX
					 : ~(1u << FAULT_link | 1u << FAULT_cable);

	story.has_backups = seed % 4 == 1;
	story.opens_with_moves = chance(50) && (head->features & WITH_MOVES) != 0;
	story.kinds = draw_kinds(options->kinds & allowed);
	story.restart_percent = is_local || chance(30) ? 3 + below(10) : 0;
	story.fault_percent = 3 + (unsigned int)random_below(FOR_FAULTS, 15);
	head->features |= (story.kinds & 1u << FAULT_rival) != 0 ? WITH_TAKEOVER : 0;
	head->hosts = 2 + below(HOSTS_MAX - 1);
	if (is_local && (head->features & WITH_FENCINGS) != 0) {
		head->hosts = HOSTS_MAX;
	}
	if ((head->features & (WITH_SITES | WITH_RELAYOUT | WITH_MOVES)) != 0) {
		head->disks = DISKS_MAX;
	} else {
		head->disks =
			is_local ? head->hosts + below(head->hosts + 1) : 3 + below(DISKS_MAX - 2);
	}
	head->features |= chance(10) ? WITH_HOLES_IGNORED : 0;
	head->features |= seed % 2 == 0 ? WITH_COORDINATORS : 0;
	head->features |= seed % 3 == 0 ? WITH_AHEAD : 0;
	head->features |= seed % 7 < 2 ? WITH_PARTS : 0;
	head->features |= seed % 5 < 2 ? WITH_USED : 0;
	head->first_delays = head->last_delays = head->applications = seed;
	snprintf(head->conf, sizeof(head->conf), "%s\n",
		 story.opens_with_moves ? "hot_relocation = no" : "relocation_delay_s = 20");
	if (seed % 5 < 2) {
		text_append(head->conf, sizeof(head->conf), "data_encryption = off\n");
	}
	/* On local disks only a majority goes on, and two hosts have none. */
	if (seed % 4 == 3 && (!is_local || head->hosts == HOSTS_MAX) &&
	    (head->features & WITH_SHARED) != 0) {
		head->features |= WITH_FENCINGS;
	}
	if ((head->features & WITH_FENCINGS) != 0) {
		text_append(head->conf, sizeof(head->conf), "io_while_fencing = %s\n",
			    seed % 11 == 0  ? "none"
			    : seed % 3 == 0 ? "exclusive"
					    : "all");
	}
}
