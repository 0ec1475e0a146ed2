/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The readable objects of packaging/snmp/VXHA-MIB.txt, served from one object of vxstatus --json.
 * Pure. The rows of each table are sorted once, so a request costs a binary search.
 */
#ifndef VX_AGENT_SNMP_MIB_H
#define VX_AGENT_SNMP_MIB_H

#include <stddef.h>
#include <stdint.h>

#include "agent/snmp/value.h"

#define MIB_OID_MAX 128 /* sub-identifiers; the limit of SNMP */

/* An object identifier below vxhaObjects. */
struct mib_oid {
	size_t length;
	uint32_t id[MIB_OID_MAX];
};

enum mib_data_state { MIB_DATA_NONE = 1, MIB_DATA_FRESH, MIB_DATA_STALE };

/* What the subagent says of itself. */
struct mib_agent {
	enum mib_data_state data_state;
	uint32_t data_age_s;
	bool events_running;
	uint32_t traps_sent;
	uint32_t traps_dropped;
};

enum mib_result { MIB_FOUND, MIB_NO_OBJECT, MIB_NO_INSTANCE };

struct mib;

/* A MIB with empty tables, or NULL without memory. It reads *agent at each request. */
struct mib *mib_create(const struct mib_agent *agent);
void mib_destroy(struct mib *mib);

/*
 * Replaces the data, and keeps a reference to status. After -EPROTO (no status of schema 1) and
 * -ENOMEM the old data stays.
 */
[[nodiscard]] int mib_load(struct mib *mib, struct json_object *status);

enum mib_result mib_get(const struct mib *mib, const struct mib_oid *name, struct mib_value *out);
/* Finds the first instance after `name`. Returns false if there is none. */
bool mib_get_next(const struct mib *mib, const struct mib_oid *name, struct mib_oid *out_name,
		  struct mib_value *out);

#endif
