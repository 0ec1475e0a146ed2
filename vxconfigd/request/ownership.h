/* SPDX-License-Identifier: GPL-2.0-or-later */
/* How an import takes a disk group from its owner, and how a deport passes it on (T22). */
#ifndef VX_VXCONFIGD_REQUEST_OWNERSHIP_H
#define VX_VXCONFIGD_REQUEST_OWNERSHIP_H

#include "vxconfigd/group/shelf.h"
#include "vxconfigd/request/import_find.h"

/* Returns true if a deport renames the group or locks it for a host. */
bool ownership_is_passed(const Vx__Request *request);

/* These return 0, or an error after a message in the reply. */
[[nodiscard]] int ownership_check_options(struct request *req);
[[nodiscard]] int ownership_check_clones(struct request *req, const char *dgid);
/* Makes the checks that need no watch of the former owner. found->config may be NULL. */
[[nodiscard]] int ownership_check_import(struct request *req, const char *dgid,
					 const struct copies_found *found);
/* Returns -VX_E_AGAIN, and adds no message, until this host has the leases of the group. */
[[nodiscard]] int ownership_acquire(struct request *req, const struct copies_found *found);
/* Adds -n and -h to the proposal. */
[[nodiscard]] int ownership_plan_deport(struct request *req);

#endif
