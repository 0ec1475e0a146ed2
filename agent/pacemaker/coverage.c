// SPDX-License-Identifier: GPL-2.0-or-later
/* Decides whether fencing by SCSI-3 reservations keeps a fenced node off a disk. */
#include "agent/pacemaker/coverage.h"

#include <inttypes.h>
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

static bool method_covers(const struct fence_method *method, const char *identity,
			  const Vx__Reservation *reservation, char *out_reason)
{
	if (method->cut == CUTS_NETWORK) {
		snprintf(out_reason, VX_REASON_MAX,
			 "stays attached to a node whose network fence device %.100s has cut; use "
			 "fencing that ends the node",
			 method->name);
	} else if (method->cut == CUTS_FABRIC) {
		return true;
	} else if (reservation != NULL && !reservation->supported) {
		snprintf(out_reason, VX_REASON_MAX,
			 "has no SCSI-3 reservations, on which fence device %.100s relies; use "
			 "another disk, or fencing that ends the node",
			 method->name);
	} else if (!method_lists(method, identity)) {
		snprintf(out_reason, VX_REASON_MAX,
			 "is not among the devices of fence device %.100s; add it there "
			 "(pcs stonith update-scsi-devices)",
			 method->name);
	}
	return out_reason[0] == '\0';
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
	for (size_t i = 0; i < methods->count; i++) {
		if (!method_covers(&methods->method[i], identity, reservation, out_reason)) {
			return false;
		}
	}
	if (fence_methods_reserve(methods) && reservation != NULL &&
	    (reservation->type < TYPE_REGISTRANTS_FIRST ||
	     reservation->type > TYPE_REGISTRANTS_LAST)) {
		snprintf(out_reason, VX_REASON_MAX,
			 "is not reserved for the registered nodes, so any node can write to it; "
			 "unfence each member (stonith_admin --unfence NODE)");
		return false;
	}
	return true;
}

static bool key_is_of(const struct fence_methods *methods, const struct fence_cluster *cluster,
		      uint64_t key, const char *node)
{
	for (size_t i = 0; i < methods->keys_count; i++) {
		if (fence_key_of(&methods->keys[i], cluster, node) == key) {
			return true;
		}
	}
	return false;
}

static bool key_has_owner(const struct fence_methods *methods, const struct fence_cluster *cluster,
			  uint64_t key)
{
	for (size_t i = 0; i < cluster->node_count; i++) {
		if (key_is_of(methods, cluster, key, cluster->node[i])) {
			return true;
		}
	}
	return false;
}

/* The removal of a node shifts these keys, while the other nodes keep their old ones. */
static bool keys_can_shift(const struct fence_methods *methods)
{
	for (size_t i = 0; i < methods->keys_count; i++) {
		if (methods->keys[i].scheme == KEYS_BY_POSITION) {
			return true;
		}
	}
	return false;
}

bool coverage_keys_hold(const struct fence_methods *methods, const struct fence_cluster *cluster,
			const char *fenced, const Vx__Reservation *reservation, char *out_reason)
{
	for (size_t i = 0; reservation != NULL && i < reservation->n_key; i++) {
		const uint64_t key = reservation->key[i];

		if (fenced != NULL && key_is_of(methods, cluster, key, fenced)) {
			snprintf(out_reason, VX_REASON_MAX,
				 "still has the key %#" PRIx64 " of node %.100s; fence it again",
				 key, fenced);
			return false;
		}
		if (keys_can_shift(methods) && !key_has_owner(methods, cluster, key)) {
			snprintf(out_reason, VX_REASON_MAX,
				 "has the key %#" PRIx64
				 " of no node, so fence_scsi may remove the wrong "
				 "key; set key_value=hash on the fence device",
				 key);
			return false;
		}
	}
	return true;
}
