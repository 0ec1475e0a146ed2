// SPDX-License-Identifier: GPL-2.0-or-later
/* Finds the SCSI-3 key that fence_scsi or fence_mpath gives to a node. */
#include "agent/pacemaker/fence_keys.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include <glib.h>

#include "base/limits.h"

#define NAME_SIZE (VX_NODENAME_MAX + 1)
#define HALF_DIGITS 4 /* fence_scsi joins four digits of the cluster with four of the node */

/* A list is "a b,c", and a map "a:1;b=2". Returns true if it has the node. */
static bool list_find(const char *list, const char *node, char out_value[NAME_SIZE])
{
	const size_t length = strlen(node);

	for (const char *at = list; *at != '\0'; at += strspn(at, " \t,;")) {
		size_t entry = strcspn(at, " \t,;");

		if (strcspn(at, ":= \t,;") == length && strncasecmp(at, node, length) == 0) {
			if (entry > length) {
				snprintf(out_value, NAME_SIZE, "%.*s", (int)(entry - length - 1),
					 at + length + 1);
			}
			return true;
		}
		at += entry;
	}
	return false;
}

static uint64_t key_parse(const char *text)
{
	char *end = NULL;
	uint64_t key = strtoull(text, &end, 16);

	return *end == '\0' ? key : 0;
}

static void half_of_hash(const char *text, char *out)
{
	char *digest = g_compute_checksum_for_string(G_CHECKSUM_MD5, text, -1);

	snprintf(out, HALF_DIGITS + 1, "%s", digest);
	g_free(digest);
}

static uint64_t key_generate(enum key_scheme scheme, const struct fence_cluster *cluster,
			     const char *name)
{
	char text[32] = "";
	size_t position = 0;

	while (position < cluster->node_count && strcmp(cluster->node[position], name) != 0) {
		position++;
	}
	half_of_hash(cluster->name, text);
	if (scheme == KEYS_BY_HASH) {
		half_of_hash(name, text + HALF_DIGITS);
	} else if (position < cluster->node_count) {
		snprintf(text + HALF_DIGITS, sizeof(text) - HALF_DIGITS, "%04zu", position);
	} else {
		return 0;
	}
	return key_parse(text);
}

uint64_t fence_key_of(const struct fence_keys *keys, const struct fence_cluster *cluster,
		      const char *node)
{
	char plug[NAME_SIZE];

	snprintf(plug, sizeof(plug), "%s", node);

	bool is_mapped = list_find(keys->host_map, node, plug);

	if (keys->scheme == KEYS_FIXED) {
		return is_mapped || list_find(keys->host_list, node, plug) ? key_parse(keys->key)
									   : 0;
	}
	if (keys->scheme == KEYS_BY_MAP) {
		return is_mapped ? key_parse(plug) : 0;
	}
	return key_generate(keys->scheme, cluster, plug);
}
