// SPDX-License-Identifier: GPL-2.0-or-later
/* Decides whether fencing by SCSI-3 reservations keeps a fenced node off a disk. */
#include "agent/pacemaker/coverage.h"

#include <stdio.h>
#include <string.h>

#include "base/limits.h"

/* The types 5 to 8 let every registered node write, and no other node. */
#define TYPE_REGISTRANTS_FIRST 5
#define TYPE_REGISTRANTS_LAST 8

static bool method_lists(const struct fence_method *method, const char *identity)
{
	for (size_t i = 0; i < method->disk_count && identity[0] != '\0'; i++) {
		if (strcmp(method->disk[i], identity) == 0) {
			return true;
		}
	}
	return false;
}

/*
 * The agents verify on each listed disk that the key is gone, and fail if they cannot read it. So a
 * listed disk that this node cannot ask is covered. They do not look for the reservation if the key
 * is gone already, as it is on a disk that has lost all its registrations.
 */
bool coverage_holds(const struct fence_methods *methods, const char *identity,
		    const Vx__Reservation *reservation, char *out_reason)
{
	out_reason[0] = '\0';
	if (methods->count > 0 && reservation != NULL && !reservation->supported) {
		snprintf(out_reason, VX_REASON_MAX,
			 "has no SCSI-3 reservations, on which fence device %.100s relies; use "
			 "another disk, or fencing that ends the node",
			 methods->method[0].name);
		return false;
	}
	for (size_t i = 0; i < methods->count; i++) {
		if (!method_lists(&methods->method[i], identity)) {
			snprintf(out_reason, VX_REASON_MAX,
				 "is not among the devices of fence device %.100s; add it there "
				 "(pcs stonith update-scsi-devices)",
				 methods->method[i].name);
			return false;
		}
	}
	if (methods->count > 0 && reservation != NULL &&
	    (reservation->type < TYPE_REGISTRANTS_FIRST ||
	     reservation->type > TYPE_REGISTRANTS_LAST)) {
		snprintf(out_reason, VX_REASON_MAX,
			 "is not reserved for the registered nodes, so any node can write to it; "
			 "unfence each member (stonith_admin --unfence NODE)");
		return false;
	}
	return true;
}
