/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the administrator does to find the group "data", and to bring it up. */
#ifndef VX_TESTS_LIFESIM_ADMIN_H
#define VX_TESTS_LIFESIM_ADMIN_H

#include "tests/lifesim/model.h"

#define RETURN_LIMIT_US (600 * SECONDS)

/* The result of the last query. It is valid until the next one. */
struct admin {
	struct host *host;
	const Vx__Config *config; /* NULL: the group is not enabled on that host */
};

extern struct admin admin;

/* Returns true if the group is imported and enabled on the host. */
bool admin_query(struct host *host);
/* The same for any host. */
bool admin_find_group(void);
/* Imports, restores or creates the group until it is found, or the limit has passed. */
bool admin_await_group(uint64_t limit_us);

/* Removes the local state of a host that is off, as a new installation does. */
void admin_erase_state(struct host *host);

#endif
