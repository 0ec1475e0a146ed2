// SPDX-License-Identifier: GPL-2.0-or-later
/* Turns a random action into commands. */
#include "tests/lifesim/draw.h"

#include <fnmatch.h>
#include <stdio.h>
#include <string.h>

#include "base/text.h"
#include "tests/lifesim/player.h"
#include "tests/lifesim/san.h"
#include "vxconfigd/metadata/snapshot/instant.h"
#include "vxconfigd/metadata/record/record.h"

#define VOLUMES_ENOUGH 5
#define WORD_SIZE 40

/* What each letter of a script stands for; "": the group has nothing of that kind. */
struct words {
	char of[128][WORD_SIZE];
};

const char *draw_favours;

/* Chooses one of the candidates that it is offered, each with the same chance. */
struct choice {
	const void *chosen;
	uint64_t offers;
};

static void choice_offer(struct choice *choice, const void *candidate, bool is_fit)
{
	if (is_fit && random_below(FOR_COMMANDS, ++choice->offers) == 0) {
		choice->chosen = candidate;
	}
}

static void word_set(struct words *words, char letter, const char *text)
{
	snprintf(words->of[(int)letter], WORD_SIZE, "%s", text);
}

/* ---- the records ---- */

static const Vx__Plex *plex_any(const Vx__Config *config, char letter)
{
	struct choice choice = { 0 };

	for (size_t i = 0; i < config->n_plex; i++) {
		const Vx__Plex *plex = config->plex[i];
		char kind = plex->vol_rid == 0			      ? 'F'
			    : plex->kstate == VX__KSTATE__KS_DETACHED ? 'Q'
								      : 'P';

		choice_offer(&choice, plex, kind == letter && !plex->is_log);
	}
	return choice.chosen;
}

static const Vx__Sd *subdisk_any(const Vx__Config *config, bool associated)
{
	struct choice choice = { 0 };

	for (size_t i = 0; i < config->n_sd; i++) {
		choice_offer(&choice, config->sd[i], (config->sd[i]->plex_rid != 0) == associated);
	}
	return choice.chosen;
}

static const Vx__Vol *volume_any(const Vx__Config *config, bool snapshot)
{
	struct choice choice = { 0 };

	for (size_t i = 0; i < config->n_vol; i++) {
		const Vx__Vol *vol = config->vol[i];

		choice_offer(&choice, vol,
			     vol->upper_rid == 0 && (!snapshot || vol->snapshot_of != 0));
	}
	return choice.chosen;
}

static const Vx__Vol *volume_any_with(const Vx__Config *config, bool (*is_fit)(const Vx__Vol *vol))
{
	struct choice choice = { 0 };

	for (size_t i = 0; i < config->n_vol; i++) {
		choice_offer(&choice, config->vol[i], is_fit(config->vol[i]));
	}
	return choice.chosen;
}

static void words_of_disks(struct words *words, const Vx__Config *config)
{
	struct choice gone = { 0 }, unused = { 0 };
	unsigned int used = 0;

	word_set(words, 'D', config->dm[random_below(FOR_COMMANDS, config->n_dm)]->name);
	word_set(words, 'd', config->dm[random_below(FOR_COMMANDS, config->n_dm)]->name);
	for (size_t i = 0; i < config->n_dm; i++) {
		const struct san_disk *disk = san_disk_with_id(config->dm[i]->diskid);

		choice_offer(&gone, config->dm[i]->name, disk == NULL || disk->dead);
		used |= disk != NULL ? 1u << (disk - san.disk) : 0;
	}
	for (unsigned int i = 0; i < san.disk_count; i++) {
		choice_offer(&unused, san.disk[i].name, (used & 1u << i) == 0);
	}
	word_set(words, 'X', gone.chosen != NULL ? gone.chosen : "");
	word_set(words, 'E', unused.chosen != NULL ? unused.chosen : "");
}

static void words_of_values(struct words *words)
{
	static unsigned int names;
	struct choice removed = { 0 };

	for (size_t i = 0; i < model.count; i++) {
		choice_offer(&removed, model.volume[i]->vol->name, !model.volume[i]->present);
	}
	word_set(words, 'R', removed.chosen != NULL ? removed.chosen : "");
	snprintf(words->of['N'], WORD_SIZE, "n%u", ++names);
	snprintf(words->of['L'], WORD_SIZE, "%uk",
		 256 * (1 + (unsigned int)random_below(FOR_COMMANDS, 4)));
	snprintf(words->of['o'], WORD_SIZE, "%um", 3 + (unsigned int)random_below(FOR_COMMANDS, 5));
}

static void words_of_hosts(struct words *words)
{
	const uint64_t first = random_below(FOR_COMMANDS, world.host_count);
	const uint64_t second = first + 1 + random_below(FOR_COMMANDS, world.host_count - 1);

	word_set(words, 'H', world.host[first].node);
	word_set(words, 'h', world.host[second % world.host_count].node);
}

/* Returns the volume that the script is about, which may be a subvolume. */
static const Vx__Vol *words_of_records(struct words *words, const Vx__Config *config,
				       struct drawn *drawn)
{
	const Vx__Plex *plex = plex_any(config, strstr(drawn->script, "%Q") != NULL ? 'Q' : 'P');
	const Vx__Plex *spare_plex = plex_any(config, 'F');
	const Vx__Sd *sd = subdisk_any(config, true), *spare_sd = subdisk_any(config, false);
	const Vx__Vol *snapshot = volume_any(config, true);
	const Vx__Vol *instant = volume_any_with(config, snapshot_is_instant);
	const Vx__Vol *cache = volume_any_with(config, volume_is_cache);

	word_set(words, 'F', spare_plex != NULL ? spare_plex->name : "");
	word_set(words, 'u', spare_sd != NULL ? spare_sd->name : "");
	word_set(words, 'C', cache != NULL ? cache->store->cache : "");
	if (strstr(drawn->script, "%I") != NULL && instant != NULL) {
		word_set(words, 'I', instant->name);
		return config_vol_rid(config, instant->snapshot_of);
	}
	if (strstr(drawn->script, "%S") != NULL && snapshot != NULL) {
		word_set(words, 'S', snapshot->name);
		drawn->snapshot = model_find(snapshot->rid);
		return config_vol_rid(config, snapshot->snapshot_of);
	}
	if (strstr(drawn->script, "%U") != NULL && sd != NULL) {
		word_set(words, 'U', sd->name);
		snprintf(words->of['l'], WORD_SIZE, "%llu", (unsigned long long)sd->len);
		return config_vol_rid(config, config_plex_rid(config, sd->plex_rid)->vol_rid);
	}
	if (plex != NULL &&
	    (strstr(drawn->script, "%P") != NULL || strstr(drawn->script, "%Q") != NULL)) {
		word_set(words, strstr(drawn->script, "%Q") != NULL ? 'Q' : 'P', plex->name);
		return config_vol_rid(config, plex->vol_rid);
	}
	return strstr(drawn->script, "%V") != NULL ? volume_any(config, false) : NULL;
}

/* ---- the script ---- */

static void script_choose(const char *from, char *out, size_t size)
{
	size_t used = 0;

	while (*from != '\0') {
		size_t length = strcspn(from, "{");
		const char *text = from;

		if (length == 0) {
			struct choice choice = { .chosen = "" };

			do {
				choice_offer(&choice, ++from, true);
				from += strcspn(from, "|}");
			} while (*from == '|');
			from++;
			text = choice.chosen;
			length = strcspn(text, "|}");
		} else {
			from += length;
		}
		used += (size_t)snprintf(out + used, size - used, "%.*s", (int)length, text);
	}
}

/* Returns false if a letter stands for nothing. */
static bool script_fill(struct drawn *drawn, const struct words *words)
{
	char filled[sizeof(drawn->script)] = "";
	size_t used = 0;

	for (const char *at = drawn->script; *at != '\0'; at++) {
		if (*at != '%') {
			filled[used++] = *at;
			continue;
		}

		const char *word = words->of[(int)*++at];

		if (word[0] == '\0') {
			return false;
		}
		used += (size_t)snprintf(filled + used, sizeof(filled) - used, "%s", word);
	}
	memcpy(drawn->script, filled, sizeof(filled));
	return true;
}

/* Each run favours a few actions, so that they follow each other more often than by chance. */
static unsigned int action_weight(size_t index)
{
	static unsigned int factor[ACTIONS_MAX];

	if ((actions[index].purpose & OF_REPAIRS) != 0 && !player_has(WITH_REPAIRS)) {
		return 0;
	}
	if ((actions[index].purpose & OF_SITES) != 0 && !player_has(WITH_SITES)) {
		return 0;
	}
	if ((actions[index].purpose & OF_RELAYOUT) != 0 && !player_has(WITH_RELAYOUT)) {
		return 0;
	}
	if ((actions[index].purpose & OF_LOCAL) != 0 && !player_has(WITH_LOCAL)) {
		return 0;
	}
	if (factor[index] == 0) {
		factor[index] = random_chance(FOR_COMMANDS, 15) ? 12 : 1;
		if (draw_favours != NULL &&
		    fnmatch(draw_favours, actions[index].script, FNM_EXTMATCH) == 0) {
			factor[index] = 60;
		}
	}
	return actions[index].weight * factor[index];
}

static const struct action *action_any(const char *verb)
{
	const struct action *chosen = actions;
	uint64_t sum = 0;

	for (size_t i = 0; i < action_count; i++) {
		const unsigned int weight =
			verb == NULL || strcmp(actions[i].verbs, verb) == 0 ? action_weight(i) : 0;

		if (random_below(FOR_COMMANDS, sum += weight) < weight) {
			chosen = &actions[i];
		}
	}
	return chosen;
}

/* Gives "-g data" to each command that does not name the group, and drops the spare blanks. */
static void script_name_group(struct drawn *drawn)
{
	char named[sizeof(drawn->script)] = "";

	for (char *rest = drawn->script; rest != NULL;) {
		char *words = strsep(&rest, ";"), *state = NULL;
		const char *group = strstr(words, " data") != NULL ? "" : " -g data";

		text_append(named, sizeof(named), "%s%s", strtok_r(words, " ", &state), group);
		for (const char *word = NULL; (word = strtok_r(NULL, " ", &state)) != NULL;) {
			text_append(named, sizeof(named), " %s", word);
		}
		text_append(named, sizeof(named), "%s", rest != NULL ? "; " : "");
	}
	memcpy(drawn->script, named, sizeof(named));
}

static bool draw_once(const Vx__Config *config, const char *verb, struct drawn *drawn)
{
	struct words words = { 0 };

	*drawn = (struct drawn){ .action = action_any(verb) };
	if (verb == NULL && config->n_vol >= VOLUMES_ENOUGH &&
	    strcmp(drawn->action->verbs, "vxassist make") == 0) {
		return false;
	}
	script_choose(drawn->action->script, drawn->script, sizeof(drawn->script));
	words_of_disks(&words, config);
	words_of_values(&words);
	words_of_hosts(&words);

	const Vx__Vol *vol = words_of_records(&words, config, drawn);

	if (vol != NULL) {
		word_set(&words, 'V', vol->name);
		snprintf(words.of['v'], WORD_SIZE, "%llu", (unsigned long long)vol->len);
		drawn->volume = model_find(vol->upper_rid != 0 ? vol->upper_rid : vol->rid);
	}
	return script_fill(drawn, &words);
}

void draw_action(const Vx__Config *config, const char *verb, struct drawn *out_drawn)
{
	while (!draw_once(config, verb, out_drawn)) {
	}
	script_name_group(out_drawn);
}
