// SPDX-License-Identifier: GPL-2.0-or-later
/* vxclustadm refresh: stores the groups that have a resource (T45), and the fencings (T46). */
#include "agent/adm/adm_refresh.h"

#include <stddef.h>

#include "agent/pacemaker/cib_groups.h"
#include "agent/pacemaker/fence_store.h"
#include "agent/pacemaker/fencer.h"
#include "base/errors.h"
#include "base/paths.h"

static void refresh_on_entry(void *ctx, const struct fencer_entry *entry)
{
	int *error = ctx;

	if (!entry->pending) {
		*error = fence_store_add(entry->node, entry->when_s) ?: *error;
	}
}

static int refresh_fencings(void)
{
	struct fencer *fencer = NULL;
	int error = 0;

	if (fencer_open(&fencer) != 0) {
		return adm_error(ADM_NO_MEMORY);
	}

	bool has_answered = fencer_connect(fencer, NULL, NULL) == 0 &&
			    fencer_history(fencer, NULL, false, refresh_on_entry, &error) == 0;

	fencer_close(fencer);
	if (!has_answered) {
		return adm_error(ADM_NO_FENCER);
	}
	return error == 0 ? 0
			  : adm_error(ADM_NOT_STORED, "the fencings", path_state_dir(),
				      vx_strerror(error));
}

int adm_refresh(const struct adm_options *options, int count, char **word)
{
	(void)options, (void)count, (void)word;

	int error = cib_groups_refresh();

	if (error != 0) {
		adm_error(ADM_NOT_STORED, "the list of the disk groups that have a resource",
			  path_run_dir(), vx_strerror(error));
	}
	return refresh_fencings() ?: error != 0;
}
