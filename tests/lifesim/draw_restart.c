// SPDX-License-Identifier: GPL-2.0-or-later
/* Draws orderly stops and starts: of the whole cluster, of each host in turn, or in any order. */
#include "tests/lifesim/draw_restart.h"

#include "tests/lifesim/model.h"
#include "tests/lifesim/player.h"

struct draft {
	unsigned int all, out;			/* a bit for each host */
	void (*draw_command)(const char *node); /* NULL: it has been called */
};

static unsigned int below(uint64_t limit)
{
	return (unsigned int)random_below(FOR_COMMANDS, limit);
}

static bool chance(unsigned int percent)
{
	return random_chance(FOR_COMMANDS, percent);
}

static unsigned int lag_ms(void)
{
	return chance(50) ? below(20) : below(3000);
}

static void draw_stop(struct draft *draft, unsigned int hosts)
{
	const char *names = script_words(HOST_WORDS, hosts);

	if (__builtin_popcount(hosts) > 1) {
		const unsigned int lag = lag_ms();

		play("stop %s lag=%ums choices=%u", names, lag, below(10000));
	} else {
		play("stop %s", names);
	}
	if (chance(30)) {
		play("reboot %s", names);
	}
	draft->out |= hosts;
}

/* With is_swap the next stop comes while these hosts are still starting. */
static void draw_start(struct draft *draft, unsigned int hosts, bool is_swap)
{
	const char *names = script_words(HOST_WORDS, hosts);

	if (is_swap) {
		play("start %s after=%ums", names, 1 + lag_ms());
	} else if (__builtin_popcount(hosts) > 1) {
		const unsigned int lag = lag_ms();

		play("start %s lag=%ums choices=%u", names, lag, below(10000));
	} else {
		play("start %s", names);
	}
	draft->out &= ~hosts;
}

/* Mostly there is no pause. */
static void draw_meanwhile(struct draft *draft)
{
	const struct model_volume *volume = model_any(FOR_COMMANDS);
	const struct host *host = &world.host[below(world.host_count)];
	const bool can_work = draft->out != 0 && !host->has_left && volume != NULL;
	const unsigned int what = below(100);

	if (what < 30 && can_work && volume->blocks > 0) {
		play("write %s %s first=%u blocks=1 result=any", host->node, volume->vol->name,
		     below(volume->blocks));
	} else if (what >= 30 && what < 50 && can_work && draft->draw_command != NULL) {
		draft->draw_command(host->node);
		draft->draw_command = NULL;
	} else if (what >= 85) {
		play("sleep %ums", below(30000));
	}
}

static void draw_total(struct draft *draft)
{
	draw_stop(draft, draft->all);
	if (world.host_count > 2 && chance(60)) {
		draw_start(draft, draft->all & ~(1u << below(world.host_count)), false);
		play("check-start");
		draw_meanwhile(draft);
	}
}

static void draw_rolling(struct draft *draft)
{
	const unsigned int first = below(world.host_count);

	for (unsigned int i = 0; i < world.host_count; i++) {
		const unsigned int host = 1u << (first + i) % world.host_count;

		draw_stop(draft, host);
		draw_meanwhile(draft);
		draw_start(draft, host, chance(25));
	}
}

static void draw_any_order(struct draft *draft)
{
	for (unsigned int turns = 1 + below(7); turns > 0; turns--) {
		const unsigned int hosts =
			chance(70) ? 1u << below(world.host_count) : 1 + below(draft->all);

		if ((hosts & ~draft->out) != 0) {
			draw_stop(draft, hosts & ~draft->out);
		} else {
			draw_start(draft, hosts, chance(25));
		}
		draw_meanwhile(draft);
	}
}

void draw_restart(void (*draw_command)(const char *node))
{
	struct draft draft = { .all = (1u << world.host_count) - 1, .draw_command = draw_command };
	const unsigned int kind = below(100);

	if (chance(40)) { /* The marks of the last commands' writes are cleared meanwhile. */
		play("sleep %us", 20 + below(20));
	}
	if (kind < 30) {
		draw_total(&draft);
	} else if (kind < 60) {
		draw_rolling(&draft);
	} else {
		draw_any_order(&draft);
	}
	if (draft.out != 0) {
		draw_start(&draft, draft.out, false);
	}
	play("check-start");
}
