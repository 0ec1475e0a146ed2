// SPDX-License-Identifier: GPL-2.0-or-later
/* Finds the commands in printed advice, and types them. */
#include "tests/lifesim/advice.h"

#include <ctype.h>
#include <json-c/json.h>
#include <regex.h>
#include <string.h>

#include "base/facts.h"
#include "base/model/records.h"
#include "base/text.h"
#include "tests/lifesim/cluster.h"
#include "tests/lifesim/copies.h"
#include "tests/lifesim/faults.h"
#include "tests/lifesim/host.h"
#include "tests/lifesim/local.h"
#include "tests/lifesim/san.h"
#include "tests/lifesim/script.h"
#include "tests/lifesim/services.h"
#include "tests/lifesim/truth.h"

#define COMMAND_US (60 * SECONDS)
#define DEPTH_MAX 3 /* A remedy, and the advice of two refusals. */
/* A command ends at a punctuation mark, or at a word with which the sentence goes on. */
#define SENTENCE_WORDS \
	"and or if to then which shows says lists chooses names does gives looks removes for " \
	"with on is"

struct reading {
	struct host *host;
	const char *object; /* of the problem, without its group */
	char printed[4096]; /* all that the administrator has read about the problem */
	unsigned int depth;
};

struct json_object *advice_status(struct host *host)
{
	if (!host->up || host->is_paused) {
		return NULL;
	}

	struct shell_job *job = shell_start(host, "vxstatus --json");
	const bool traces = world.trace;

	process_wait(job->process, COMMAND_US);
	world.trace = false;
	(void)shell_wait(job, 0);
	world.trace = traces;

	struct json_object *status = json_tokener_parse(job->output);

	FACT_FOR_EACH (problem, status, "problems") {
		world_trace("%s %s: %s -> %s", host->node, fact_text(problem, "id"),
			    fact_text(problem, "text"), fact_text(problem, "remedy"));
	}
	return status;
}

const char *advice_first_problem(void)
{
	static char text[FAILURE_SIZE / 2];

	for (unsigned int i = 0; i < world.host_count; i++) {
		const struct json_object *problem =
			fact_item(advice_status(&world.host[i]), "problems", 0);

		if (problem != NULL) {
			snprintf(text, sizeof(text), "%s: %s", fact_text(problem, "id"),
				 fact_text(problem, "text"));
			return text;
		}
	}
	return "the status names no problem";
}

/* ---- what the administrator fills in ---- */

/* The disks are called d1 and so on. One that is dead is replaced by a new one now. */
static const char *device_choose(const struct reading *reading)
{
	if (reading->object[0] != 'd' || !isdigit((unsigned char)reading->object[1])) {
		return NULL;
	}

	struct san_disk *disk = &san.disk[reading->object[1] - '1'];

	if (disk->host != NULL && !disk->host->up) {
		return NULL;
	}
	if (disk->dead) {
		faults_swap_disk(disk);
	}
	return disk->name;
}

static const char *plex_choose(const struct reading *reading)
{
	const struct model_volume *volume = model_named(reading->object);
	const char *name = NULL;

	for (size_t i = 0; volume != NULL && i < volume->records->n_plex; i++) {
		const Vx__Plex *plex = volume->records->plex[i];

		if (plex->vol_rid == volume->vol->rid && !plex->is_log &&
		    plex_is_on(volume->records, plex, san_is_shared) &&
		    (name == NULL || copies_plex_is_complete(volume, plex))) {
			name = plex->name;
		}
	}
	return name;
}

/* Returns false if the word has a placeholder that cannot be filled in. */
static bool word_add(const struct reading *reading, const char *word, char *line)
{
	const char *name = strchr(word, '=') != NULL ? strchr(word, '=') + 1 : word;
	const char *value = name;

	if (strcmp(name, "DEVICE") == 0) {
		value = device_choose(reading);
	} else if (strcmp(name, "PLEX") == 0) {
		value = plex_choose(reading);
	} else if (strcmp(name, "DIRECTORY") == 0) {
		value = "/backups/db";
	} else if (strcmp(name, "SIZE") == 0) {
		value = "1m";
	} else if (isupper((unsigned char)name[0])) {
		value = NULL;
	}
	text_append(line, SCRIPT_LINE_SIZE, "%s%.*s%s", line[0] != '\0' ? " " : "",
		    (int)(name - word), word, value ?: "");
	return value != NULL;
}

/* ---- typing ---- */

static struct host *host_named(const char *name)
{
	const unsigned int index = (unsigned int)(name[0] - 'a');

	return index < world.host_count && !isalnum((unsigned char)name[1]) ? &world.host[index]
									    : NULL;
}

static bool begins(const char *text, const char *beginning)
{
	return strncmp(text, beginning, strlen(beginning)) == 0;
}

/* The simulator has no such programs, so this is what they would do. */
static bool pacemaker_type(struct host *host, const char *line)
{
	struct host *target = begins(line, "pcs stonith confirm ")
				      ? host_named(line + strlen("pcs stonith confirm "))
				      : NULL;

	world_trace("%s# %s", host->node, line);
	if (begins(line, "pcs quorum unblock")) {
		corosync_unblock(host);
	} else if (begins(line, "pcs quorum expected-votes")) {
		corosync_expect_own_ring(host);
	} else if (begins(line, "pcs resource cleanup")) {
		services_clean_up();
	} else if (target != NULL && !target->up) {
		fencer_confirm(target);
	} else if (strcmp(line, "vxconfigd -k") == 0) {
		process_kill(process_find(host, "vxconfigd"));
	}
	return true;
}

static bool text_matches(const char *text, const char *pattern)
{
	regex_t regex;
	const bool matches = regcomp(&regex, pattern, REG_EXTENDED | REG_NOSUB) == 0 &&
			     regexec(&regex, text, 0, NULL, 0) == 0;

	regfree(&regex);
	return matches;
}

/* Returns true if the command gives up acknowledged writes. The advice must have said so. */
static bool command_gives_up(const struct reading *reading, const char *line)
{
	bool gives_up = false;

	for (enum service service = 0; service < SERVICE_COUNT; service++) {
		const struct model_volume *volume = model_named(service_volume[service]);
		const unsigned int hosts = local_hosts_of(truth_disks_with_data(volume));
		char pattern[64] = "(lose|lost|gives? up).* writes|writes .*lost";

		if (truth_copies(volume, truth_disks_readable()) > 0) {
			continue;
		}
		gives_up = true;
		if (!text_matches(reading->printed, pattern)) {
			world_fail("ADVICE \"%s\" gives up writes to %s, and nothing has said so",
				   line, volume->vol->name);
		}
		snprintf(pattern, sizeof(pattern), "(node|host)s? ([a-c], )*%c\\b",
			 'a' + __builtin_ctz(hosts ?: 1));
		if (hosts != 0 && !text_matches(reading->printed, pattern)) {
			world_fail("ADVICE \"%s\" gives up writes, and no message names their node",
				   line);
		}
	}
	return gives_up;
}

static bool text_follow(struct reading *reading, const char *text);

static bool command_type(struct reading *reading, const char *line)
{
	if (!shell_knows(line)) {
		return pacemaker_type(reading->host, line);
	}

	const bool is_forced = text_matches(line, "^vxdg .*(-f |selectcp).*import");
	const bool is_choice = text_matches(line, "^vxmend .*fix clean");
	struct model_volume *volume = model_named(reading->object);

	/* A snapshot may go if it is invalid, or with the writes that are given up. */
	for (size_t i = 0; i < model.count; i++) {
		struct model_volume *other = model.volume[i];

		other->may_vanish |=
			(other->vol->link != NULL || other->vol->store != NULL) &&
			(other == volume || strstr(reading->printed, "give up") != NULL);
	}
	if (is_forced) {
		model.keeps_data = !command_gives_up(reading, line);
		model.starts_over = true;
	} else if (is_choice && command_gives_up(reading, line) && volume != NULL) {
		model_age(volume, faults.first_us);
	}

	char typed[SCRIPT_LINE_SIZE];

	/* The disks are too small for the usual private region. */
	snprintf(typed, sizeof(typed), strstr(line, " setup ") != NULL ? "%s privlen=%d" : "%s",
		 line, DISK_PRIVATE_SECTORS);

	struct shell_job *job = shell_start(reading->host, typed);
	const bool has_succeeded = shell_wait(job, COMMAND_US) == 0;

	thread_sleep(SECONDS);
	model.starts_over = false;
	if (reading->depth < DEPTH_MAX && (!has_succeeded || begins(line, "vxclustadm"))) {
		return text_follow(reading, job->output) || has_succeeded;
	}
	return has_succeeded && !begins(line, "vxdisk scandisks");
}

/* Takes the command with which the text begins. Returns its length there, or 0 if there is none. */
static size_t command_take(const struct reading *reading, const char *text, char *out_line)
{
	const size_t length = strcspn(text, ";,()\n");
	char words[SCRIPT_LINE_SIZE], *rest = words;
	bool is_whole = true;

	snprintf(words, sizeof(words), "%.*s", (int)length, text);
	out_line[0] = '\0';
	if ((!shell_knows(words) && !begins(words, "pcs ") && !begins(words, "vxconfigd -k")) ||
	    text_matches(words, "^[a-z]* (ERROR|WARNING|NOTICE|INFO)")) {
		return 0;
	}
	for (char *word = NULL; (word = strsep(&rest, " ")) != NULL;) {
		const size_t end = strlen(word);

		if (end == 0 || text_list_has(SENTENCE_WORDS, word)) {
			is_whole &= strcmp(word, "removes") != 0; /* Nobody wants that. */
			break;
		}
		if (strchr(".:", word[end - 1]) != NULL) {
			word[end - 1] = '\0';
			rest = NULL;
		}
		is_whole &= word_add(reading, word, out_line);
	}
	/* The name of a utility alone is no advice, and a monitor would never end. */
	if (!is_whole || strchr(out_line, ' ') == NULL || begins(out_line, "vxtask monitor")) {
		out_line[0] = '\0';
	}
	return strcspn(text, " ;,()\n");
}

/* Types the commands of the text. Returns true if one has succeeded. */
static bool text_follow(struct reading *reading, const char *text)
{
	struct host *const first_host = reading->host;
	bool has_helped = false;

	text_append(reading->printed, sizeof(reading->printed), " %s", text);
	reading->depth++;
	for (const char *at = text; *at != '\0'; at++) {
		char line[SCRIPT_LINE_SIZE];

		if (at > text && strchr(" (\n", at[-1]) == NULL) {
			continue;
		}
		if (has_helped && (begins(at, "or ") || begins(at, "or:") || begins(at, "or,") ||
				   begins(at, "If they cannot"))) {
			break;
		}
		if ((begins(at, "On ") || begins(at, "on ")) && host_named(at + 3) != NULL &&
		    at[4] == ':') {
			reading->host = host_named(at + 3);
		}
		if (begins(at, "end the volume's users")) {
			services_interrupt();
		}
		if (command_take(reading, at, line) > 0 && line[0] != '\0' && reading->host->up) {
			has_helped |= command_type(reading, line);
		}
	}
	reading->depth--;
	reading->host = first_host;
	return has_helped;
}

void advice_follow(void)
{
	for (struct host *host = world.host; host < world.host + world.host_count; host++) {
		struct json_object *status = advice_status(host);

		FACT_FOR_EACH (problem, status, "problems") {
			const char *object = fact_text(problem, "object");
			struct reading reading = { .host = host,
						   .object = (strchr(object, '/') ?: "/") + 1 };

			(void)text_follow(&reading, fact_text(problem, "text"));
			(void)text_follow(&reading, fact_text(problem, "remedy"));
		}
		json_object_put(status);
	}
}
