// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Corosync's settings as facts. The running configuration and the file are both read into flat
 * keys with the names that cmap uses, and the facts are made from those.
 */
#include "agent/adm/settings.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <json-c/json_object.h>

#include "base/facts.h"
#include "base/paths.h"
#include "base/timeouts.h"

/* The defaults of corosync.conf(5). */
#define TOKEN_DEFAULT_MS 3000
#define TOKEN_COEFFICIENT_DEFAULT_MS 650

#define KEY_SIZE 256
#define NODE_PLACES 128 /* the numbers N in nodelist.node.N that are read */
#define SECTION_DEPTH_MAX 8
#define LINKS_MAX 8

static char *text_trim(char *text)
{
	size_t length = strlen(text);

	while (length > 0 && isspace((unsigned char)text[length - 1])) {
		text[--length] = '\0';
	}
	return text + strspn(text, " \t");
}

static void text_each_line(const char *text, void (*visit)(void *ctx, char *line), void *ctx)
{
	char *copy = strdup(text), *rest = copy, *line;

	while ((line = strsep(&rest, "\n")) != NULL) {
		visit(ctx, text_trim(line));
	}
	free(copy);
}

/* Corosync keeps its numbers in 32 bits. */
static int64_t key_number(const struct json_object *keys, const char *key, int64_t fallback)
{
	return fact_get(keys, key) != NULL ? (uint32_t)fact_number(keys, key) : fallback;
}

static const char *node_key(char out[KEY_SIZE], int place, const char *name)
{
	snprintf(out, KEY_SIZE, "nodelist.node.%d.%s", place, name);
	return out;
}

static void corosync_add_nodes(const struct json_object *keys, struct json_object *facts)
{
	char key[KEY_SIZE];

	for (int place = 0; place < NODE_PLACES; place++) {
		const char *name = fact_text(keys, node_key(key, place, "name"));

		if (name[0] == '\0') {
			name = fact_text(keys, node_key(key, place, "ring0_addr"));
		}
		if (name[0] == '\0') {
			continue;
		}

		struct json_object *node = fact_add_item(facts, "nodes");

		fact_set_text(node, "name", "%s", name);
		fact_set_number(node, "id", key_number(keys, node_key(key, place, "nodeid"), 0));
		fact_set_number(node, "votes",
				key_number(keys, node_key(key, place, "quorum_votes"), 1));
	}
}

static void corosync_add_timing(const struct json_object *keys, struct json_object *facts)
{
	int64_t nodes = (int64_t)fact_count(facts, "nodes");
	int64_t token_ms = key_number(keys, "totem.token", TOKEN_DEFAULT_MS);

	if (nodes > 2) {
		token_ms += (nodes - 2) * key_number(keys, "totem.token_coefficient",
						     TOKEN_COEFFICIENT_DEFAULT_MS);
	}
	token_ms = key_number(keys, "runtime.config.totem.token", token_ms);
	fact_set_number(facts, "token_ms", token_ms);
	fact_set_number(facts, "consensus_ms",
			key_number(keys, "runtime.config.totem.consensus",
				   key_number(keys, "totem.consensus", token_ms * 12 / 10)));
}

static void corosync_add_quorum(const struct json_object *keys, struct json_object *facts)
{
	bool two_node = key_number(keys, "quorum.two_node", 0) != 0;

	fact_set_flag(facts, "votequorum", fact_is(keys, "quorum.provider", "corosync_votequorum"));
	fact_set_flag(facts, "two_node", two_node);
	fact_set_flag(facts, "wait_for_all",
		      key_number(keys, "quorum.wait_for_all", two_node) != 0);
	fact_set_flag(facts, "last_man_standing",
		      key_number(keys, "quorum.last_man_standing", 0) != 0);
	fact_set_flag(facts, "auto_tie_breaker",
		      key_number(keys, "quorum.auto_tie_breaker", 0) != 0);
	fact_set_number(facts, "expected_votes", key_number(keys, "quorum.expected_votes", 0));
	fact_set_flag(facts, "qdevice", !fact_is(keys, "quorum.device.model", ""));
	if (fact_flag(facts, "qdevice")) {
		fact_set_number(facts, "qdevice_sync_timeout_ms",
				key_number(keys, "quorum.device.sync_timeout", VX_QDEVICE_SYNC_MS));
	}
}

static void corosync_add_links(const struct json_object *keys, struct json_object *facts)
{
	char key[KEY_SIZE];
	int64_t links = 0;

	for (int link = 0; link < LINKS_MAX; link++) {
		snprintf(key, sizeof(key), "nodelist.node.0.ring%d_addr", link);
		links += !fact_is(keys, key, "");
	}
	fact_set_number(facts, "links", links);
	if (!fact_is(keys, "totem.keyfile", "")) {
		fact_set_text(facts, "key_file", "%s", fact_text(keys, "totem.keyfile"));
	} else if (fact_is(keys, "totem.key", "")) {
		fact_set_text(facts, "key_file", PATH_COROSYNC_KEY);
	}
}

/* Frees the keys. */
static void corosync_add(struct json_object *keys, struct json_object *facts)
{
	fact_set_flag(facts, "configured", true);
	fact_set_text(facts, "cluster_name", "%s", fact_text(keys, "totem.cluster_name"));
	corosync_add_nodes(keys, facts);
	corosync_add_links(keys, facts);
	corosync_add_timing(keys, facts);
	corosync_add_quorum(keys, facts);
	json_object_put(keys);
}

/* A line is "KEY (TYPE) = VALUE". */
static void cmap_on_line(void *keys, char *line)
{
	const char *value = strstr(line, ") = ");

	if (value != NULL) {
		line[strcspn(line, " ")] = '\0';
		fact_set_text(keys, line, "%s", value + strlen(") = "));
	}
}

void settings_corosync_cmap(const char *text, struct json_object *facts)
{
	struct json_object *keys = facts_new();

	text_each_line(text, cmap_on_line, keys);
	corosync_add(keys, facts);
}

struct file_reader {
	struct json_object *keys;
	char prefix[KEY_SIZE];		 /* of the open sections, such as "quorum.device." */
	size_t outer[SECTION_DEPTH_MAX]; /* its length before each of them */
	size_t depth;
	int nodes;
};

static void file_open_section(struct file_reader *reader, const char *name)
{
	size_t length = strlen(reader->prefix);

	if (reader->depth < SECTION_DEPTH_MAX) {
		reader->outer[reader->depth] = length;
	}
	reader->depth++;
	if (strcmp(reader->prefix, "nodelist.") == 0 && strcmp(name, "node") == 0) {
		snprintf(reader->prefix + length, KEY_SIZE - length, "node.%d.", reader->nodes++);
	} else {
		snprintf(reader->prefix + length, KEY_SIZE - length, "%s.", name);
	}
}

static void file_on_line(void *ctx, char *line)
{
	struct file_reader *reader = ctx;
	char *brace = strchr(line, '{'), *colon = strchr(line, ':');
	char key[2 * KEY_SIZE];

	if (line[0] == '#') {
		return;
	}
	if (brace != NULL) {
		*brace = '\0';
		file_open_section(reader, text_trim(line));
	} else if (colon != NULL) {
		*colon = '\0';
		snprintf(key, sizeof(key), "%s%s", reader->prefix, text_trim(line));
		fact_set_text(reader->keys, key, "%s", text_trim(colon + 1));
	} else if (line[0] == '}' && reader->depth > 0) {
		reader->depth--;
		if (reader->depth < SECTION_DEPTH_MAX) {
			reader->prefix[reader->outer[reader->depth]] = '\0';
		}
	}
}

void settings_corosync_file(const char *text, struct json_object *facts)
{
	struct file_reader reader = { .keys = facts_new() };

	text_each_line(text, file_on_line, &reader);
	corosync_add(reader.keys, facts);
}

/* The quorum device is the member "0 VOTES Qdevice". It has 0 votes while it is unreachable. */
static void quorum_on_line(void *facts, char *line)
{
	if (strncmp(line, "Quorate:", strlen("Quorate:")) == 0) {
		fact_set_flag(facts, "quorate", strstr(line, "Yes") != NULL);
	} else if (strncmp(line, "0 ", 2) == 0) {
		fact_set_number(facts, "qdevice_votes", strtol(line + 2, NULL, 10));
	}
}

void settings_corosync_quorum(const char *text, struct json_object *facts)
{
	text_each_line(text, quorum_on_line, facts);
}
