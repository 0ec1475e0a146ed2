// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * vxrivals [SEEDS] - a small simulator of its own for T16: transactions of several groups want the same disks.
 *
 * Real are the core of transactions and the answer to "whose is this disk?" (group_disks.c). The master proposes
 * without looking, as one does that knows less than its members. Everything happens in any order that the stream
 * allows, and members may say no for other reasons. After each event:
 *
 *   ONE   no disk is written to the copies of two groups
 *   LIVE  in the end every transaction is over, and all members have what was written
 *
 * The last pass is of members that do not look at what was proposed: that must be noticed.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/errors.h"
#include "base/proto.h"
#include "tests/sim/chance.h"
#include "vxconfigd/group/group.h"
#include "vxconfigd/metadata/record/record.h"

#define NODES 3 /* ids from 1 on; the first is master */
#define GROUPS 3
#define DISKS 2
#define EVENTS_MAX 256

struct word {
	uint32_t node, group;
	struct txn_event event;
};

struct world {
	uint64_t chance;
	enum group_claim claim; /* what a vote looks at */
	struct configd configd[NODES + 1];
	struct group group[NODES + 1][GROUPS];
	Vx__Propose propose[GROUPS];
	bool written[GROUPS];
	struct word soon[EVENTS_MAX], stream[EVENTS_MAX];
	size_t soon_count, stream_count, heard[NODES + 1];
	const char *failure;
};

static char *diskid[DISKS] = { "one", "two" };

/* A result of the node's own work comes at any time; what it sends keeps its order. */
static void world_add(struct world *world, const struct word *cause, enum txn_event_type type,
		      const struct txn_effect *effect, bool sent)
{
	struct word *word = sent ? &world->stream[world->stream_count++] : &world->soon[world->soon_count++];

	*word = *cause;
	word->event = (struct txn_event){
		.type = type, .ref = effect->ref, .from = cause->node, .error = effect->error
	};
}

static void world_write(struct world *world, uint32_t group)
{
	for (uint32_t i = 0; i < GROUPS; i++) {
		if (world->written[i] && world->propose[i].need_disk == world->propose[group].need_disk) {
			world->failure = "ONE two groups have the same disk";
		}
	}
	world->written[group] = true;
}

static void world_effect(struct world *world, const struct word *cause, struct txn_effect *effect)
{
	static const enum txn_event_type follows[TXN_FX_QUIET + 1] = {
		[TXN_FX_SEND_PROPOSE] = TXN_EV_PROPOSE_MSG, [TXN_FX_SEND_VOTE] = TXN_EV_VOTE_MSG,
		[TXN_FX_SEND_COMMIT] = TXN_EV_COMMIT_MSG,   [TXN_FX_SEND_ACK] = TXN_EV_ACK_MSG,
		[TXN_FX_SEND_ABORT] = TXN_EV_ABORT_MSG,	    [TXN_FX_CHECK] = TXN_EV_CHECKED,
		[TXN_FX_WRITE] = TXN_EV_WRITTEN,	    [TXN_FX_REMEMBER] = TXN_EV_REMEMBERED,
	};
	struct group *group = &world->group[cause->node][cause->group];
	const char *disk = world->propose[cause->group].need_disk[0];

	if (effect->type == TXN_FX_CHECK) {
		bool taken = group_with_disk(group->configd, disk, world->claim, group) != NULL;

		group->pending.propose = &world->propose[cause->group];
		effect->error = taken || chance_below(&world->chance, 10) == 0 ? -VX_E_BUSY : 0;
	} else if (effect->type == TXN_FX_WRITE) {
		world_write(world, cause->group);
	} else if (effect->type == TXN_FX_APPLY) {
		group->config = PROTO_NEW(vx__config, Vx__Config);
		proto_string_set(&config_dm_add(group->config, "d")->diskid, disk);
	}
	if (effect->type == TXN_FX_APPLY || effect->type == TXN_FX_DROP) {
		group->pending.propose = NULL;
	} else if (follows[effect->type] != TXN_EV_OPEN) {
		world_add(world, cause, follows[effect->type], effect, effect->type <= TXN_FX_SEND_ABORT);
	}
}

static void world_step(struct world *world, struct word word)
{
	struct txn_effects effects = { .count = 0 };

	txn_step(&world->group[word.node][word.group].txn, &word.event, &effects);
	for (size_t i = 0; i < effects.count; i++) {
		world_effect(world, &word, &effects.effect[i]);
	}
}

static void world_begin(struct world *world)
{
	for (uint32_t node = 1; node <= NODES; node++) {
		const struct txn_view view = { 1, node, 1, { 1, 2, 3 }, NODES };

		TAILQ_INIT(&world->configd[node].groups);
		for (uint32_t i = 0; i < GROUPS; i++) {
			world->group[node][i].configd = &world->configd[node];
			TAILQ_INSERT_TAIL(&world->configd[node].groups, &world->group[node][i], next);
			txn_init(&world->group[node][i].txn);
			world->propose[i].need_disk = &diskid[chance_below(&world->chance, DISKS)];
			world->propose[i].n_need_disk = 1;
			world_step(world, (struct word){ node, i, { .type = TXN_EV_OPEN, .view = &view } });
		}
	}
}

/* false: nothing is left to happen. */
static bool world_turn(struct world *world)
{
	size_t all = NODES + world->soon_count, first = chance_below(&world->chance, all);

	for (size_t i = 0; i < all; i++) {
		uint32_t which = (uint32_t)((first + i) % all);
		struct word word;

		if (which >= NODES) {
			word = world->soon[which - NODES];
			world->soon[which - NODES] = world->soon[--world->soon_count];
		} else if (world->heard[which + 1] < world->stream_count) {
			word = world->stream[world->heard[which + 1]++];
			word.node = which + 1;
		} else {
			continue;
		}
		world_step(world, word);
		return true;
	}
	return false;
}

static void world_end(struct world *world)
{
	for (uint32_t node = 1; node <= NODES; node++) {
		for (uint32_t i = 0; i < GROUPS; i++) {
			const struct group *group = &world->group[node][i];

			if (group->pending.propose != NULL || (group->config != NULL) != world->written[i]) {
				world->failure = "LIVE a member has not what was written";
			}
			proto_free(group->config);
		}
	}
}

/* true: all seeds kept the promises. */
static bool rivals_run(uint64_t seeds, enum group_claim claim)
{
	static struct world world;

	for (uint64_t seed = 1; seed <= seeds; seed++) {
		memset(&world, 0, sizeof(world));
		world.chance = seed;
		world.claim = claim;
		world_begin(&world);
		for (uint32_t i = 0; i < GROUPS; i++) {
			const struct txn_event begin = { TXN_EV_BEGIN, { { (uint8_t)i }, 1 }, .write = true };
			uint64_t turns = i + 1 < GROUPS ? chance_below(&world.chance, 40) : UINT64_MAX;

			world_step(&world, (struct word){ 1, i, begin });
			while (turns-- > 0 && world_turn(&world)) {
			}
		}
		world_end(&world);
		if (world.failure != NULL) {
			printf("%sseed %llu: %s\n", claim == GROUP_HAS ? "without the rule, " : "",
			       (unsigned long long)seed, world.failure);
			return false;
		}
	}
	return true;
}

int main(int argc, char **argv)
{
	uint64_t seeds = argc > 1 ? strtoull(argv[1], NULL, 10) : 20000;
	int failed = !rivals_run(seeds, GROUP_TAKES);

	failed += rivals_run(seeds, GROUP_HAS);
	printf("%d passed, %d failed, 0 skipped\n", 2 - failed, failed);
	return failed != 0;
}
