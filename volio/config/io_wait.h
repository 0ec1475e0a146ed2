/* SPDX-License-Identifier: GPL-2.0-or-later */
/* V61: how long I/O waits in each kind of trouble before vxiod gives up. Pure, for any thread. */
#ifndef VX_VOLIO_CONFIG_IO_WAIT_H
#define VX_VOLIO_CONFIG_IO_WAIT_H

#include <stdint.h>

#define IO_WAIT_FOREVER UINT64_MAX

/* What the I/O waits for. */
enum io_wait {
	WAIT_TRANSFER,	    /* V54: the answer of a disk, while another plex could serve */
	WAIT_DETACH,	    /* V7: the detach of a plex that has failed a write */
	WAIT_ZEROES,	    /* V240: a write to new space, for its zeroing */
	WAIT_SPACE,	    /* V62: space in a full pool, for a mirror or a snapshot's store */
	WAIT_CONFIRMATION,  /* V55: the first word of the nodes that all disks are away */
	WAIT_RETURN,	    /* ... the next such word, or the last disks */
	WAIT_OUTAGE,	    /* ... the end of the outage */
	WAIT_STORE,	    /* V136: the answer of a store with one plex */
	WAIT_LAYERED_STORE, /* ... of a layered store, whose subvolumes detach their own plexes */
	WAIT_GROWTH,	    /* ... the growth of a full cache */
	WAIT_TABLE,	    /* ... a store's table, for a read */
	WAIT_COPY,	    /* ... a copy, which the nodes try in turn */
};

struct wait_terms {
	uint32_t stall_ms;  /* Corosync may deliver nothing for so long. */
	uint32_t io_ms;	    /* io_timeout_s of vxha.conf; 0: never */
	uint32_t outage_ms; /* outage_wait_s */
	bool awaits_view;   /* V207: no transaction and no other node can help at present. */
};

/* Returns IO_WAIT_FOREVER if there is no limit. */
uint64_t io_wait_limit_ms(enum io_wait wait, struct wait_terms terms);

#endif
