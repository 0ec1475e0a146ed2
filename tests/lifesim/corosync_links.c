// SPDX-License-Identifier: GPL-2.0-or-later
/* The links, the key and the reloads of Corosync. The token is on link 0, which never fails. */
#include "cpg/corosync/corosync_links.h"

#include <string.h>

#include "base/conf/conf.h"
#include "tests/lifesim/wrap.h"
#include "tests/lifesim/network.h"
#include "tests/lifesim/player.h"
#include "tests/lifesim/tally.h"

#define STALL_MS 2200
#define KEY_BYTES 256
#define SWITCH_US (10 * SECONDS)

struct corosync_timing {
	struct process *process;
	void (*changed)(void *ctx);
	void *ctx;
	uint32_t reloads;
};

static struct corosync_timing *timings[HOSTS_MAX];
static uint8_t key_file[HOSTS_MAX], key_of_all;

int corosync_timing_create(struct loop *, void (*changed)(void *ctx), void *ctx,
			   struct corosync_timing **out_timing)
{
	struct corosync_timing *timing = world_alloc(sizeof(*timing));

	*timing = (struct corosync_timing){ .process = world.running,
					    .changed = changed,
					    .ctx = ctx };
	*out_timing = timings[world.running->host->index] = timing;
	return 0;
}

void corosync_timing_destroy(struct corosync_timing *timing)
{
	if (timing != NULL) {
		timing->changed = NULL;
	}
}

uint32_t corosync_timing_stall_ms(const struct corosync_timing *)
{
	return world.ring_stall_ms ?: STALL_MS;
}

uint32_t corosync_timing_vote_ms(const struct corosync_timing *)
{
	return 0;
}

uint32_t corosync_timing_reloads(const struct corosync_timing *timing)
{
	return timing->reloads;
}

size_t corosync_cmap_key(uint8_t out_key[COROSYNC_KEY_MAX])
{
	memset(out_key, key_file[world.running->host->index], KEY_BYTES);
	return KEY_BYTES;
}

size_t corosync_reader_key(struct corosync_reader *, uint8_t out_key[COROSYNC_KEY_MAX])
{
	return corosync_cmap_key(out_key);
}

int corosync_reader_create(struct corosync_reader **out_reader)
{
	*out_reader = NULL;
	return 0;
}

void corosync_reader_destroy(struct corosync_reader *)
{
}

int corosync_links_read(struct corosync_reader *, const struct cluster_info *info,
			struct corosync_links *out_links)
{
	memset(out_links, 0, sizeof(*out_links));
	out_links->count = info->count;
	for (size_t i = 0; i < info->count; i++) {
		out_links->node[i].nodeid = info->node[i].nodeid;
		for (unsigned int number = 0; number < LINK_COUNT; number++) {
			struct corosync_link *link = &out_links->node[i].link[number];

			network_address(&world.host[info->node[i].nodeid - 1], number,
					link->address);
			link->is_connected = true;
		}
	}
	return 0;
}

/* ---- steps ---- */

static void timing_on_reload(void *ctx)
{
	struct corosync_timing *timing = ctx;

	timing->reloads++;
	if (timing->changed != NULL) {
		timing->changed(timing->ctx);
	}
}

void corosync_play_key(const struct step *step)
{
	for (unsigned int i = 0; i < world.host_count; i++) {
		key_file[i] =
			(step_hosts(step) >> i & 1) != 0 ? (uint8_t)step->choices : key_file[i];
	}
}

void corosync_play_reload(const struct step *)
{
	const uint64_t began_us = world.now_us;
	bool is_replaced = key_file[0] != key_of_all;

	for (unsigned int i = 0; i < world.host_count; i++) {
		is_replaced &= key_file[i] == key_file[0];
		if (timings[i] != NULL) {
			world_later(world_delay(100, 50 * MS), timings[i]->process,
				    timing_on_reload, timings[i]);
		}
	}
	if (!evaluates(KEY, is_replaced)) {
		return;
	}
	key_of_all = key_file[0];
	thread_sleep(SWITCH_US);
	for (unsigned int number = 0; number < LINK_COUNT; number++) {
		if (network_count_connections(number, began_us) > 0) {
			world_fail("KEY a connection that was made with the replaced key goes on");
		}
	}
}

/* All hosts have one vxha.conf, so this stands for a host's own line, and for the restart of its
 * vxclustd. */
WRAP(const char *, conf_get, const struct conf *conf, enum conf_key key)
{
	return key == CONF_data_encryption && world.running->host->encrypts_since_us != 0
		       ? "on"
		       : __real_conf_get(conf, key);
}

void corosync_play_encrypt(const struct step *step)
{
	for (unsigned int i = 0; i < world.host_count; i++) {
		if ((step_hosts(step) >> i & 1) != 0 && world.host[i].encrypts_since_us == 0) {
			world.host[i].encrypts_since_us = world.now_us;
		}
	}
	corosync_play_reload(step);
}
