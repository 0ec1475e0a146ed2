// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * R37: follows the links and the key of Corosync. Corosync reports a reload, but not that a link
 * has failed, so a worker thread polls while any node exports a disk.
 */
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/log.h"
#include "base/model/data_link.h"
#include "base/mutant.h"
#include "base/paths.h"
#include "base/proto.h"
#include "cpg/node/node_inner.h"

#define RETRY_MS 200

struct links_poll {
	struct worker_job job;
	struct node *node; /* NULL: it has closed its connections, so the job frees this */
	struct corosync_reader *reader;
	bool is_busy, is_due;
	uint64_t remembered_id;

	/* of the job */
	struct cluster_info info;
	bool reads_key;
	int error;
	struct corosync_links links;
	struct data_key key;
};

/* ---- the key ---- */

static void key_path(char *out_path, const char *suffix)
{
	snprintf(out_path, PATH_MAX, "%s/" PATH_DATA_KEY "%s", path_run_dir(), suffix);
}

static void key_read_file(struct node *node)
{
	uint8_t key[COROSYNC_KEY_MAX];

	data_keys_add(&node->links.keys, key, corosync_cmap_key(key));
	explicit_bzero(key, sizeof(key));
}

/* The key file may be newer than the key in Corosync's memory, and no call reveals that one. */
void node_links_read_key(struct node *node)
{
	uint8_t key[COROSYNC_KEY_MAX];
	char path[PATH_MAX];

	key_path(path, "");
	explicit_bzero(&node->links.keys, sizeof(node->links.keys));

	const int fd = LIFE_MUTANT(R37_REMEMBER) ? -1 : open(path, O_RDONLY | O_CLOEXEC);

	if (fd >= 0) {
		const ssize_t length = read(fd, key, sizeof(key));

		data_keys_add(&node->links.keys, key, length > 0 ? (size_t)length : 0);
		close(fd);
	}
	explicit_bzero(key, sizeof(key));
	key_read_file(node);
}

void node_links_remember_key(const struct node *node)
{
	const struct data_key *key = data_keys_in_use(&node->links.keys);
	struct links_poll *poll = node->links.poll;
	char path[PATH_MAX], draft[PATH_MAX];

	if (key == NULL || poll == NULL || poll->remembered_id == key->id) {
		return;
	}
	poll->remembered_id = key->id;
	key_path(path, "");
	key_path(draft, ".new");

	const int fd = open(draft, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);

	if (fd < 0 || write(fd, key->bytes, key->length) != (ssize_t)key->length ||
	    rename(draft, path) != 0) {
		log_warning("cannot write %s: after a restart this node has only the key file",
			    path);
	}
	if (fd >= 0) {
		close(fd);
	}
}

/* ---- polling ---- */

static void poll_free(struct links_poll *poll)
{
	corosync_reader_destroy(poll->reader);
	explicit_bzero(&poll->key, sizeof(poll->key));
	free(poll);
}

static void poll_run(struct worker_job *job)
{
	struct links_poll *poll = (struct links_poll *)job;

	poll->error = corosync_links_read(poll->reader, &poll->info, &poll->links);
	poll->key.length = poll->reads_key && !poll->links.reload_has_failed
				   ? corosync_reader_key(poll->reader, poll->key.bytes)
				   : 0;
}

static bool links_are_equal(const struct corosync_links *one, const struct corosync_links *other)
{
	/* NOLINTNEXTLINE(bugprone-suspicious-memory-comparison,cert-exp42-c,cert-flp37-c) */
	return memcmp(one, other, sizeof(*one)) == 0;
}

static void poll_begin(void *ctx);

static void poll_done(struct worker_job *job)
{
	struct links_poll *poll = (struct links_poll *)job;
	struct node *node = poll->node;

	poll->is_busy = false;
	if (node == NULL) {
		poll_free(poll);
		return;
	}

	struct node_links *links = &node->links;

	if (job->error != 0 || poll->error != 0) {
		links->is_key_due |= poll->reads_key;
		poll->is_due = true;
	} else if (poll->reads_key || !links_are_equal(&links->known, &poll->links)) {
		memcpy(&links->known, &poll->links, sizeof(poll->links));
		data_keys_add(&links->keys, poll->key.bytes, poll->key.length);
		node_exports_on_links(node, poll->reads_key);
	}
	explicit_bzero(&poll->key, sizeof(poll->key));
	if (poll->is_due || node->exports.is_in_use) {
		loop_timer_set(node->loop, &links->timer,
			       poll->is_due ? RETRY_MS : VX_LINKS_POLL_MS, poll_begin, node);
	}
}

static void poll_begin(void *ctx)
{
	struct node *node = ctx;
	struct links_poll *poll = node->links.poll;

	poll->is_busy = true;
	poll->is_due = false;
	poll->info = node->info;
	poll->reads_key = node->links.is_key_due;
	node->links.is_key_due = false;
	poll->job = (struct worker_job){ .run = poll_run, .done = poll_done };
	worker_submit(node->store.worker, "corosync", &poll->job);
}

void node_links_refresh(struct node *node)
{
	struct node_links *links = &node->links;

	if (links->poll == NULL) {
		return;
	}

	const uint32_t reloads = corosync_timing_reloads(node->timing);

	links->is_key_due |= reloads != links->reloads && !LIFE_MUTANT(R37_RELOAD);
	links->reloads = reloads;
	links->poll->is_due = true;
	if (!links->poll->is_busy) {
		loop_timer_set(node->loop, &links->timer, 0, poll_begin, node);
	}
}

int node_links_open(struct node *node)
{
	struct links_poll *poll = record_alloc(1, sizeof(*poll));
	const int error = corosync_reader_create(&poll->reader);

	if (error != 0) {
		free(poll);
		return error;
	}
	key_read_file(node); /* Corosync may have reloaded since the join began. */
	poll->node = node;
	node->links.poll = poll;
	node->links.reloads = corosync_timing_reloads(node->timing);
	return corosync_links_read(poll->reader, &node->info, &node->links.known);
}

void node_links_close(struct node *node)
{
	struct links_poll *poll = node->links.poll;

	loop_timer_cancel(&node->links.timer);
	node->links.poll = NULL;
	node->links.reloads = 0;
	node->links.trouble[0] = '\0';
	if (poll != NULL && poll->is_busy) {
		poll->node = NULL;
	} else if (poll != NULL) {
		poll_free(poll);
	}
}

void node_links_on_report(struct node *node, const Vx__DataLinks *links)
{
	const Vx__DataLink *link = data_links_find_cut(links, NULL);

	node->links.trouble[0] = '\0';
	if (link != NULL && node->links.poll != NULL) {
		const struct data_link_words words = data_link_explain(link);

		snprintf(node->links.trouble, sizeof(node->links.trouble), "%s %s", words.text,
			 words.remedy);
	}
}
