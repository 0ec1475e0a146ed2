// SPDX-License-Identifier: GPL-2.0-or-later
/* The writes to logs that have timed out. */
#include "volio/volume/late_write.h"

#include "base/mutant.h"
#include "volio/drl/drl_disk.h"
#include "volio/volume/volume.h"

static uint32_t log_bit(const struct volconf *conf, uint64_t rid)
{
	for (uint32_t i = 0; i < conf->logs; i++) {
		if (conf->log[i].rid == rid) {
			return 1U << i;
		}
	}
	return 0;
}

static void late_write_release(struct volume *volume, struct late_write *late)
{
	if (late->holds_stop) {
		late->holds_stop = false;
		iod_job_end(volume->group->iod, volume->group->shared);
	}
}

uint32_t late_write_begin(struct volume *volume, struct late_write *late, struct drl_disk *log,
			  bool is_shared)
{
	const uint32_t hung = drl_disk_give_up(log);

	*late = (struct late_write){
		.log_rid = hung != 0 ? log->conf->log[__builtin_ctz(hung)].rid : 0,
		.is_shared = is_shared,
		.holds_stop = true,
	};
	LIST_INSERT_HEAD(&volume->late_writes, late, entry);
	return hung;
}

void late_write_end(struct volume *volume, struct late_write *late)
{
	LIST_REMOVE(late, entry);
	late_write_release(volume, late);
}

void late_writes_follow(struct volume *volume)
{
	for (struct late_write *late = LIST_FIRST(&volume->late_writes); late != NULL;
	     late = LIST_NEXT(late, entry)) {
		if (!late->is_shared ||
		    (log_bit(volume->conf, late->log_rid) == 0 && !LIFE_MUTANT(V17_DETACHED))) {
			late_write_release(volume, late);
		}
	}
}

void late_writes_avoid(const struct volume *volume, struct drl_disk *log)
{
	for (const struct late_write *late = LIST_FIRST(&volume->late_writes); late != NULL;
	     late = LIST_NEXT(late, entry)) {
		log->hung |= log_bit(log->conf, late->log_rid);
	}
}
