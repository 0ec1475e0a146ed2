// SPDX-License-Identifier: GPL-2.0-or-later
/* A utility waits for the synchronization or zeroing of a whole volume, or of its new space. */
#include "vxconfigd/cmd/tools/volume_sync_wait.h"

#include <string.h>

#include "vxconfigd/cmd/cli/complain.h"
#include "vxconfigd/cmd/tools/copy_wait.h"
#include "vxconfigd/cmd/tools/last_words.h"

/* The condition of a volume together with its subvolumes. */
struct condition {
	bool exists, stopped, aborted, zeroing, syncing, recovering;
	size_t detached; /* data plexes */
};

struct sync_wait {
	const struct tool_io *io;
	const Vx__Request *request;
	const char *volume;
	size_t detached_before;
	bool growth;   /* The state of the volume stays ACTIVE, and only vxiod knows of the copy. */
	bool zeroing;  /* It was seen to be zeroed. */
	bool answered; /* vxconfigd has answered up to the end of the wait. */
};

static void condition_add(struct condition *condition, const Vx__GroupInfo *group,
			  const Vx__Vol *vol)
{
	condition->exists = true;
	condition->stopped |= vol->kstate != VX__KSTATE__KS_ENABLED;
	condition->aborted |= vol->state == VX__VOL_STATE__VOL_NEEDSYNC;
	condition->syncing |= vol->state == VX__VOL_STATE__VOL_SYNC;
	condition->zeroing |= vol->zeroing != 0;
	for (size_t i = 0; i < group->config->n_plex; i++) {
		const Vx__Plex *plex = group->config->plex[i];

		condition->detached += plex->vol_rid == vol->rid && !plex->is_log &&
				       plex->kstate == VX__KSTATE__KS_DETACHED;
	}
	for (size_t i = 0; i < group->n_vol; i++) {
		const Vx__VolInfo *info = group->vol[i];

		condition->recovering |= strcmp(info->name, vol->name) == 0 &&
					 (info->recover_regions > 0 || info->suspended);
	}
}

static struct condition condition_read(const Vx__Reply *reply, const char *group_name,
				       const char *name)
{
	struct condition condition = { 0 };

	for (size_t i = 0; i < reply->n_group; i++) {
		const Vx__Config *config = reply->group[i]->config;
		uint64_t rid = 0;

		if (strcmp(config->dg->name, group_name) != 0 && reply->n_group > 1) {
			continue;
		}
		for (size_t k = 0; k < config->n_vol; k++) {
			rid = strcmp(config->vol[k]->name, name) == 0 ? config->vol[k]->rid : rid;
		}
		for (size_t k = 0; rid != 0 && k < config->n_vol; k++) {
			if (config->vol[k]->rid == rid || config->vol[k]->upper_rid == rid) {
				condition_add(&condition, reply->group[i], config->vol[k]);
			}
		}
	}
	return condition;
}

static const char *wait_noun(const struct sync_wait *wait)
{
	return wait->zeroing ? "zeroing" : "synchronization";
}

/* Returns why the copy is over without success, or NULL. */
static const char *wait_failure(const struct sync_wait *wait, const struct condition *now)
{
	if (!now->exists) {
		return "the volume was removed";
	}
	if (now->stopped) {
		return "the volume was stopped (vxvol start resumes it)";
	}
	if (now->aborted) {
		return "the task was aborted (vxrecover starts it again)";
	}
	if (now->detached > wait->detached_before) {
		return "a plex was detached (vxprint -ht shows it, and vxrecover attaches it)";
	}
	return NULL;
}

static int wait_check(void *ctx, struct copy_waiter *waiter, const Vx__Reply *reply)
{
	struct sync_wait *wait = ctx;
	struct condition now = condition_read(reply, wait->request->group, wait->volume);
	const char *failure = wait_failure(wait, &now);

	/* A group of which the node knows only the name has no disks, and proves nothing. */
	if (reply->n_group == 0 || reply->group[0]->config->n_dm == 0) {
		copy_waiter_erase(waiter);
		return complain(wait->io->err, wait->request->tool, MSG_GROUP_UNKNOWN,
				wait->request->group);
	}
	wait->zeroing |= now.zeroing;
	if (failure == NULL && (now.zeroing || now.syncing || (wait->growth && now.recovering))) {
		copy_waiter_follow(waiter, wait->volume);
		return COPY_WAIT_MORE;
	}
	wait->answered = true;
	copy_waiter_erase(waiter);
	return failure == NULL ? 0
			       : complain(wait->io->err, wait->request->tool, SAY_SYNC_ENDED,
					  wait->volume, wait_noun(wait), failure);
}

static int wait_run(struct sync_wait *wait)
{
	FILE *text = last_words_open();

	fflush(wait->io->out);
	complain(text, wait->request->tool, SAY_SYNC_GOES_ON, wait->volume, "task");
	last_words_arm(text);

	int exit_code = copy_wait(wait->io, wait->request, wait_check, wait);

	last_words_disarm();
	if (!wait->answered) {
		complain(wait->io->err, wait->request->tool, SAY_SYNC_GOES_ON, wait->volume,
			 wait_noun(wait));
	}
	return exit_code;
}

int volume_sync_wait(const struct tool_io *io, const Vx__Request *request, const char *volume)
{
	struct sync_wait wait = { .io = io, .request = request, .volume = volume };
	int exit_code = wait_run(&wait);

	/* A volume that was zeroed gets its devices only now. */
	return exit_code != 0 ? exit_code : copy_wait_loaded(io, request);
}

int volume_growth_wait(const struct tool_io *io, const Vx__Request *request, const char *volume,
		       const Vx__Reply *before)
{
	struct sync_wait wait = {
		.io = io,
		.request = request,
		.volume = volume,
		.detached_before = condition_read(before, request->group, volume).detached,
		.growth = true,
	};

	return wait_run(&wait);
}
