// SPDX-License-Identifier: GPL-2.0-or-later
/* Reports of failing disks and unreadable sectors. */
#include "vxconfigd/monitor/failing.h"

#include "base/log.h"
#include "base/mutant.h"
#include "vxconfigd/api/failing_reason.h"
#include "vxconfigd/group/group.h"
#include "vxconfigd/metadata/record/record.h"
#include "vxconfigd/monitor/context.h"
#include "vxconfigd/monitor/internal.h"
#include "vxconfigd/plan/disk/plan_health.h"

static bool group_records_health(const struct group *group)
{
	const struct cview *cluster = &group->configd->cluster;

	return !group->gone && group->config != NULL && cluster->view != NULL;
}

void failing_report(struct configd *configd, const char *diskid, Vx__FailingReason reason,
		    bool is_over)
{
	const uint64_t operands[] = { reason, is_over };
	const struct group *group = NULL;

	GROUP_FOREACH_ON_NODE(group, configd)
	{
		const Vx__Dm *dm =
			group_records_health(group) ? config_dm_disk(group->config, diskid) : NULL;

		if (dm == NULL || LIFE_MUTANT(V97_FAILING) || group->state != GROUP_ENABLED ||
		    group->configd->monitor_context->heal == NULL ||
		    !disk_failing_reason_changes(dm, reason, is_over)) {
			continue;
		}
		if (is_over) {
			log_notice("dg=%s disk %s is no longer failing", group->name, dm->name);
		} else {
			log_err("dg=%s disk %s is failing: it %s", group->name, dm->name,
				failing_reason_text(reason));
		}
		internal_for_record(group, INTERNAL_FAILING, dm->rid, dm->name, operands,
				    VX_COUNT_OF(operands));
		return;
	}
}

void failing_report_sectors(struct configd *configd, const Vx__IodUnreadable *event)
{
	const struct group *group = group_find_on_node(configd, event->dgid);
	const Vx__Vol *vol = group != NULL && group_records_health(group)
				     ? config_vol_rid(group->config, event->vol_rid)
				     : NULL;
	const uint64_t operands[] = { event->offset, event->len };

	if (vol != NULL) {
		internal_for_record(group,
				    event->is_rewritten ? INTERNAL_REWRITTEN : INTERNAL_UNREADABLE,
				    vol->rid, vol->name, operands, VX_COUNT_OF(operands));
	}
}
