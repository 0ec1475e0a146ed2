/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Finds in Pacemaker's configuration the ways in which a fencing can succeed while the fenced node
 * keeps running (R26).
 *
 * Such a method is a level of the fencing topology without a device that ends the node, or one
 * other device if some node has no topology. Pacemaker does not say which method it used.
 */
#ifndef VX_AGENT_FENCE_METHODS_H
#define VX_AGENT_FENCE_METHODS_H

#include <stddef.h>

#include "agent/pacemaker/fence_keys.h"

/* What a fencing cuts off. A method has the last of these that one of its devices has. */
enum fence_cut {
	CUTS_NETWORK, /* The node keeps its disks. */
	CUTS_KEY,     /* on the disks that the devices list */
	CUTS_FABRIC,  /* the node's ports on the SAN, and with them every disk */
};

struct fence_method {
	enum fence_cut cut;
	char *name;  /* the ids of its fence devices, separated by commas */
	char **disk; /* the entries of their "devices" parameters */
	size_t disk_count;
};

struct fence_methods {
	struct fence_method *method;
	size_t count;
	struct fence_keys *keys; /* of each reservation device in a method that cuts keys */
	size_t keys_count;
	bool is_disabled; /* Pacemaker does not fence at all. Only fence_methods_load() sets this.
			   */
};

/* Returns true if one of the methods rests on SCSI-3 reservations. */
bool fence_methods_reserve(const struct fence_methods *methods);

/* Parses a CIB or its configuration section. Returns 0, or -VX_E_SYNTAX and no methods. */
[[nodiscard]] int fence_methods_parse(const char *xml, size_t length,
				      struct fence_methods *out_methods);

/*
 * Parses the CIB that Pacemaker runs, or its saved copy if Pacemaker does not answer. Blocks.
 * Returns 0, or an error and no methods; -ENOENT means that the node has no CIB.
 */
[[nodiscard]] int fence_methods_load(struct fence_methods *out_methods);

void fence_methods_free(struct fence_methods *methods);

#endif
