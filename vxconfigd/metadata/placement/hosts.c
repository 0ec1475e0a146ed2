// SPDX-License-Identifier: GPL-2.0-or-later
/* What the records say about the hosts of exported disks. */
#include "vxconfigd/metadata/placement/hosts.h"

#include <string.h>

#include "base/mutant.h"
#include "base/proto.h"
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

static bool host_is_member(const char *host, const Vx__View *view)
{
	for (size_t i = 0; i < view->n_member; i++) {
		if (strcmp(view->member[i]->name, host) == 0) {
			return true;
		}
	}
	return false;
}

void hosts_record_absences(Vx__Config *config, const Vx__View *view)
{
	if (!config->dg->shared) {
		return;
	}
	for_each_disk (dm, config) {
		if (dm->host[0] != '\0' && !host_is_member(dm->host, view)) {
			dm->absence = dm->absence ?: PROTO_NEW(vx__absence, Vx__Absence);
			dm->absence->end = 0;
		} else if (dm->absence != NULL && dm->absence->end == 0 &&
			   !LIFE_MUTANT(D62_RETURNED)) {
			dm->absence->end = config->next_rid++;
		}
	}
}

bool host_was_absent_at(const Vx__Dm *dm, uint64_t next_rid)
{
	return dm->absence != NULL && (dm->absence->end == 0 || dm->absence->end >= next_rid) &&
	       !LIFE_MUTANT(D62_EXCUSED);
}

void host_forget_disk(Vx__Dm *dm)
{
	proto_free(dm->absence);
	proto_free(dm->handover);
	dm->absence = NULL;
	dm->handover = NULL;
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

bool hosts_have_all_disks(const Vx__Config *config)
{
	for_each_disk (dm, config) {
		if (dm->host[0] == '\0' && !dm->removed) {
			return false;
		}
	}
	return true;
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
