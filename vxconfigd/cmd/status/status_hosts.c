// SPDX-License-Identifier: GPL-2.0-or-later
/* The nodes that export disks, and whether each can be stopped now (R32). */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/model/hosts.h"
#include "base/model/volume.h"
#include "vxconfigd/cmd/print/json.h"
#include "vxconfigd/cmd/status/status_model.h"

static void host_find_need(const Vx__Config *config, const bool *is_missing, const char *host,
			   char *out_reason)
{
	bool *is_needed = host_needed_volumes(config, is_missing, host);

	for (size_t i = 0; i < config->n_vol && out_reason[0] == '\0'; i++) {
		if (is_needed[i] && config->vol[i]->upper_rid == 0) {
			snprintf(out_reason, VX_REASON_MAX,
				 "it has the last up-to-date mirror of %s", config->vol[i]->name);
		}
	}
	free(is_needed);
	if (out_reason[0] == '\0' && host_has_quorum_copies(config, is_missing, host)) {
		snprintf(out_reason, VX_REASON_MAX, "it has most configuration copies");
	}
}

static void add_host(struct json_object *model, const Vx__Config *config, const bool *is_missing,
		     const char *host)
{
	struct json_object *item = fact_add_item(model, "hosts");
	char reason[VX_REASON_MAX] = "";
	size_t disks = 0, available = 0;

	for (size_t i = 0; i < config->n_dm; i++) {
		if (strcmp(config->dm[i]->host, host) == 0 && !config->dm[i]->removed) {
			disks++;
			available += !is_missing[i];
		}
	}
	host_find_need(config, is_missing, host, reason);
	if (reason[0] == '\0' && fact_flag(status_node(model, host), "needed_for_quorum")) {
		snprintf(reason, sizeof(reason), "the quorum needs its vote");
	}
	json_add_text(item, "group", config->dg->name);
	json_add_text(item, "name", host);
	json_add_number(item, "disks", disks);
	json_add_number(item, "disks_available", available);
	json_add_bool(item, "can_stop", reason[0] == '\0');
	json_add_text(item, "reason", reason);
}

void status_add_hosts(struct json_object *model, const Vx__GroupInfo *info)
{
	const Vx__Config *config = info->config;
	bool *is_missing = status_failed_disks(info);

	for (size_t i = 0; i < config->n_dm; i++) {
		if (host_begins_at(config, i)) {
			add_host(model, config, is_missing, config->dm[i]->host);
		}
	}
	free(is_missing);
}
