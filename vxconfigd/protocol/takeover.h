/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * What becomes of one group in a new view: from what the members say and the copies hold, the
 * content that counts and the fate of a pending transaction. Rules T8, T9 and T12.
 *
 * Pure. Run by the master of the view only; everybody else is told (T10).
 */
#ifndef VX_VXCONFIGD_TAKEOVER_H
#define VX_VXCONFIGD_TAKEOVER_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/id.h"
#include "base/limits.h"
#include "vxha.pb-c.h"

struct takeover_node {
	uint32_t nodeid;
	bool have; /* has a content in force: epoch, seq, hash; else epoch and seq are what it
		      remembers (T12) */
	bool runs; /* its vxiod has the group */
	bool let_go; /* ... no more: the node leaves (R12) */
	uint64_t epoch, seq, hash;
	bool pending; /* has a transaction that has not ended: txid, kind, seen */
	uint8_t txid[ID_BYTES];
	Vx__TxnKind kind;
	bool seen;
};

struct takeover_disk {
	int error;    /* of reading: not 0 = no majority, or corrupt */
	bool content; /* a majority was read and holds a content: epoch, seq of the newest */
	bool blocking; /* no majority, but no other one without these copies either (D22) */
	bool unproven; /* they name a member that is not proven off (T17) */
	bool unclaimed; /* the epoch of this view is not claimed on them (T17) */
	bool forced;	/* the administrator accepts the members' configuration if the copies are empty (T12) */
	bool chosen;	/* ... and has chosen these copies, whatever the nodes remember (D40) */
	size_t all_nodes; /* D71: so many nodes can have used the group, and all are members; 0: one is not */
	uint64_t epoch, seq;
};

enum takeover_base {
	TAKEOVER_NONE,	  /* no such group any more: drop it */
	TAKEOVER_RUNNING, /* what stateful members run is right: base_epoch, base_seq, base_hash */
	TAKEOVER_DISK,	  /* the newest content on the copies is right */
	TAKEOVER_REFUSE,  /* nothing may be changed: reason */
};

struct takeover {
	enum takeover_base base;
	uint64_t base_epoch, base_seq, base_hash; /* before the pending transaction */
	bool pending;				  /* there was one: txid, kind */
	uint8_t txid[ID_BYTES];
	Vx__TxnKind kind;
	bool shrinks;	  /* half of the copies are enough: the other half is left out (D22, D71) */
	bool complete;	  /* it is part of the result; else it failed */
	bool made;	  /* NONE: nothing says that there was more than its making, so its disks are
			     free again; else the group stays as it was, deported */
	uint64_t max_seq; /* copies: records of base_epoch above this do not count */
	uint64_t seq;	  /* of the checkpoint (T9) */
	int error;
	uint32_t newer_node; /* REFUSE: it remembers a newer configuration; 0: none does */
	char reason[VX_REASON_MAX];
};

/* Adds what a node says; what it said of the group before stays where this says less. False: no room. */
bool takeover_add_node(struct takeover_node list[VX_NODES_MAX], size_t *count,
		       const struct takeover_node *node);
void takeover_decide(const struct takeover_node *node, size_t count,
		     const struct takeover_disk *disk, struct takeover *out);
/* T20: it was refused, or could not be stored. Base and pending transaction become what the members run meanwhile. */
void takeover_disable(const struct takeover_node *node, size_t count, struct takeover *decision);
/* T20: who folds the maps of a disabled group for a master that has none of its volumes. 0: it has them, or nobody has. */
uint32_t takeover_deputy(const struct takeover_node *node, size_t count, uint32_t master);
bool takeover_is_newer(uint64_t epoch_a, uint64_t seq_a, uint64_t epoch_b, uint64_t seq_b);

#endif
