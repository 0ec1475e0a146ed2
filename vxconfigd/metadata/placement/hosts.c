// SPDX-License-Identifier: GPL-2.0-or-later
/* What the records say about the hosts of exported disks. */
#include "vxconfigd/metadata/placement/hosts.h"

#include <string.h>

#include "vxconfigd/metadata/record/record.h"
#include "vxconfigd/metadata/volume/losses.h"

struct trust {
	const Vx__Config *config;
	const Vx__View *view;
	bool (*is_seen)(void *ctx, const char *diskid);
	void *ctx;
};

void hosts_follow(Vx__Config *config)
{
	for_each_disk (dm, config) {
		config->dg->fss |= dm->host[0] != '\0';
	}
}

static bool disk_is_of_leaver(const Vx__Dm *dm, const Vx__View *view)
{
	for (size_t i = 0; dm->host[0] != '\0' && i < view->n_leaver; i++) {
		if (strcmp(view->leaver[i]->name, dm->host) == 0) {
			return true;
		}
	}
	return false;
}

bool hosts_have_leaver(const Vx__Config *config, const Vx__View *view)
{
	for_each_disk (dm, config) {
		if (disk_is_of_leaver(dm, view)) {
			return true;
		}
	}
	return false;
}

static bool disk_is_trusted(void *ctx, const char *diskid)
{
	const struct trust *trust = ctx;
	const Vx__Dm *dm = config_dm_disk(trust->config, diskid);

	return dm != NULL && !disk_is_of_leaver(dm, trust->view) &&
	       trust->is_seen(trust->ctx, diskid);
}

void hosts_distrust_leavers(Vx__Config *config, const Vx__View *view,
			    bool (*is_seen)(void *ctx, const char *diskid), void *ctx)
{
	struct trust trust = { config, view, is_seen, ctx };

	(void)losses_distrust(config, disk_is_trusted, &trust);
}
