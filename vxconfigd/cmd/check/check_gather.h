/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Gathers the facts (base/facts.h) that `vxdctl check` judges. Each section comes from a process of
 * its own, so that a daemon, disk or file system that hangs costs only that section. A section that
 * could not be gathered has "failure", and "not_run" if its program could not be started.
 *
 *	root		whether the caller is root; if not, there is nothing else
 *	kernel		io_uring, fuse, loop: "" or why it cannot be used
 *	conf		file, error, missing, warnings[], fencing, patterns, devices, changed_s,
 *			io_timeout_s, mirror_timeout_s, io_backend
 *	vxclustd, vxconfigd, vxiod
 *			running, error (it does not answer), replaced, started_s
 *	vxclustd	also state, reason, detail, protocol, members[name, protocol_max]
 *	vxiod		also block_driver, block_driver_reason, io_backend, io_uring_error
 *	storage		groups[name, id, shared, disabled], nodes[], silent_nodes[],
 *			volumes[group, name, exclusive, undeclared], labels[name, id, shared] of the
 * groups that are not imported here, disks[name, group, missing_on[], multipath, paths, paths_up,
 * failover_s] corosync, pacemaker, management, sbd the output of `vxclustadm settings` coverage
 *	the output of `vxclustadm coverage`
 */
#ifndef VX_CMD_CHECK_GATHER_H
#define VX_CMD_CHECK_GATHER_H

#include "vxha.pb-c.h"

struct json_object;

/* Returns within VX_CHECK_MS + VX_CHECK_CONF_MS. The caller frees the facts. */
struct json_object *check_gather(void);
/*
 * Returns only the section "management", within about timeout_s; or NULL if vxclustadm is not
 * installed. The caller frees it.
 */
struct json_object *check_gather_management(unsigned int timeout_s);
/*
 * Adds to the section "storage": hosts[group, name, has_quorum, needed_by[], lacks_log_of[]], and
 * the group's name to shipping[] if it has ioship.
 */
void check_gather_hosts(const Vx__Config *config, struct json_object *facts);

#endif
