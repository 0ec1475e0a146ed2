// SPDX-License-Identifier: GPL-2.0-or-later
/* Plans that record the failing disks and the unreadable sectors that vxiod reports. */
#include "vxconfigd/plan/disk/plan_health.h"

#include "base/errors.h"
#include "base/proto.h"
#include "vxconfigd/api/failing_reason.h"
#include "vxconfigd/metadata/record/record.h"
#include "vxconfigd/metadata/volume/unreadable.h"
#include "vxconfigd/plan/work/plan_end.h"
#include "vxconfigd/plan/work/plan_work.h"

bool disk_failing_reason_changes(const Vx__Dm *dm, uint64_t failing_reason, bool is_over)
{
	if (dm->removed || failing_reason == VX__FAILING_REASON__FAILING_NONE ||
	    failing_reason >= VX__FAILING_REASON__FAILING_MARKED) {
		return false;
	}
	return is_over ? failing_reason == failing_reason_of(dm)
		       : failing_reason > failing_reason_of(dm);
}

int plan_disk_failing_reason(const Vx__Config *config, uint64_t dm_rid, uint64_t failing_reason,
			     bool is_over, struct plan **out_plan)
{
	const Vx__Dm *old = config_dm_rid(config, dm_rid);

	if (old == NULL || !disk_failing_reason_changes(old, failing_reason, is_over)) {
		return -VX_E_STALE;
	}

	Vx__Config *after = proto_clone(config);
	Vx__Dm *dm = config_dm_rid(after, dm_rid);

	dm->failing = !is_over;
	proto_string_set(&dm->failing_reason,
			 is_over ? "" : failing_reason_word((Vx__FailingReason)failing_reason));
	*out_plan = plan_of_change(config, after);
	proto_free(after);
	return 0;
}

int plan_unreadable(const Vx__Config *config, uint64_t vol_rid, struct sector_range range,
		    bool lists, struct plan **out_plan)
{
	const Vx__Vol *vol = config_vol_rid(config, vol_rid);

	if (vol == NULL || range.first >= range.end || (lists && range.end > vol->len)) {
		return -VX_E_STALE;
	}

	Vx__Config *after = proto_clone(config);
	int error = unreadable_change(after, vol_rid, range, lists);

	if (error == 0) {
		*out_plan = plan_of_change(config, after);
		plan_add_quiesce(*out_plan, vol_rid);
	}
	proto_free(after);
	return error;
}
