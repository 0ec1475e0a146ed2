/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The front end through which the simulated applications reach the volumes of a vxiod. */
#ifndef VX_TESTS_LIFESIM_FRONT_H
#define VX_TESTS_LIFESIM_FRONT_H

#include "tests/lifesim/world.h"
#include "volio/engine/vio.h"

struct front_io {
	uint64_t vol_rid;
	const char *name; /* in place of vol_rid, which two groups may both have; or NULL */
	enum io_kind kind;
	bool is_durable, is_probe, is_of_backup;
	uint64_t offset, length; /* bytes; at most VX_IO_BYTES */
	void *data;
};

bool front_has_device(const struct host *host, uint64_t vol_rid);
bool front_has_device_named(const struct host *host, const char *name);
/* The host takes the group by force, so its devices count as new even if it has kept them. */
void front_renew_devices(const struct host *host);
/*
 * Opens the volume on the host of the calling thread, transfers, and closes it. Returns 0, -ENODEV
 * if the volume cannot be opened there or is too short, or the error of the transfer. A discard
 * that has left data returns -EOPNOTSUPP.
 */
int front_transfer(const struct front_io *io);
/* Opens the volume and keeps it open. Returns NULL if that fails, or takes too long. */
struct transfer *front_open(const struct host *host, const char *name, uint64_t limit_us);
/* Both return false if the device has gone. */
bool front_is_open(const struct transfer *transfer);
bool front_close(struct transfer *transfer, uint64_t limit_us);

/* The same with one volume for each host. Returns false if that fails. */
bool front_hold(const struct host *host, const char *name);
/* Closes it. Returns false if its device has gone meanwhile. */
bool front_release(const struct host *host);

#endif
