/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Every bound of vxha in one place. Sizes are bytes unless the name says otherwise. */
#ifndef VX_BASE_LIMITS_H
#define VX_BASE_LIMITS_H

#define VX_SECTOR 512
#define ALLOCATE_ALIGN_SECTORS 16 /* 8 KiB, as vxdg list shows ("alignment: 8192 (bytes)") */
#define VX_BLOCK 4096 /* unit of the formats on disk */

/* cluster */
#define VX_NODES_MAX 32 /* members of a view, slots of dirty maps */
#define VX_PAST_MAX 24	/* members that left, remembered by each node: they fit into its state file (cpg/node/store.c) */
#define VX_NAME_MAX 31	/* names of groups, disks, volumes, plexes, subdisks (as VxVM) */
#define VX_NODENAME_MAX 255
#define VX_CLUSTERNAME_MAX 63 /* a label has no more room for its owner */
#define VX_REASON_MAX 512  /* a reason shown to a person */
#define VX_CONFIGD_STARTS_MAX 5 /* of a vxconfigd that dies, within VX_CONFIGD_STARTS_MS */

/*
 * Cluster protocol versions that this build speaks (R21). The cluster runs one of them; what a
 * version brought is not used below it. PROTOCOL_MAX= of make builds a program with another highest one.
 * vxconfigd/api/feature.h lists what the later ones brought.
 */
#define VX_PROTOCOL_MIN 28
#ifndef VX_PROTOCOL_MAX
#define VX_PROTOCOL_MAX 29
#endif
#define VX_PROTOCOL_TOO_OLD \
	"the cluster runs a protocol below 28, which this release does not support: upgrade it " \
	"to release 0.6.0 and run vxdctl upgrade first, or stop all nodes"

/* other versions that vxdctl support shows */
#define VX_CONFIGD_VERSION 1 /* records on disk (DISK-FORMAT.md) */
#define VX_IOD_VERSION 1     /* dirty region log */
#define VX_DG_VERSION_MIN 1  /* disk groups */
#define VX_DG_VERSION_MAX 1

/* threads of a daemon for calls that may block */
#define VX_UNREADABLE_MAX 128 /* ranges of unreadable sectors in a plex; a copy lists half as many */
#define VX_WORKERS_MAX 64	 /* so many disks may hang at one time */
#define VX_WORKER_JOBS_MAX 65536 /* calls given and not yet answered */

/* messages */
#define VX_CPG_MSG_MAX (60 * 1024) /* larger ones make the ring slow (PROTOCOL.md) */
#define VX_PORT_MSG_MAX (6 << 20)  /* of a message between vxconfigds, in several packets (R18) */
#define VX_CPG_QUEUE_MAX 1024	   /* packets waiting for Corosync; the view protocol has as many more */
#define VX_CPG_WINDOW (256 * 1024) /* bytes sent and not yet delivered to ourselves */
#define VX_IPC_MSG_MAX (16 * 1024 * 1024)
#define VX_REPORTS_HELD_MAX (32 << 20) /* bytes of reports that other nodes are still fetching */
#define VX_IPC_QUEUE_MAX 4096 /* packets waiting for one slow client */
#define VX_IPC_PEERS_MAX 256

/* tools of Pacemaker that we start */
#define VX_TOOL_OUTPUT_MAX 16384 /* what is kept of one tool's output */
#define VX_TOOL_QUEUE_MAX 32	 /* requests waiting for a tool to end */
#define VX_FENCE_TEXT_MAX 4096	 /* one packet between vxclustd and its fencing helper */

/* configuration */
#define VX_GROUPS_MAX 64
#define VX_SECTORS_MAX (1ULL << 54) /* of a disk or volume: its byte offsets fit off_t */
#define VX_DISKS_MAX 256	    /* in one group */
#define VX_VOLUMES_MAX 4096	    /* in one group */
#define VX_PLEXES_MAX 32	    /* of one volume */
#define VX_SUBDISKS_MAX 256	    /* of one plex */
#define VX_TAGS_MAX 8		    /* of one disk */
#define VX_TAG_VALUE_MAX 63	    /* bytes of a tag's value; its name is a record name */
#define VX_MOVE_SUBDISKS_MAX 64	    /* new subdisks after which a move or relocation ends its transaction */
#define VX_COPIES_MAX 32	    /* configuration copies of one group */
#define VX_LOOK_MISSING_MAX 64	    /* disks that a joiner does not see, as far as they are told */
#define VX_OPEN_CLAIMS_MAX 16	    /* of a survey that are told */
#define VX_OUTCOMES_MAX 128	    /* outcomes that are remembered */
#define VX_ENDINGS_MAX 4096	    /* committed transactions that each vxconfigd remembers */
#define VX_AUDIT_LINE_MAX 256	    /* bytes of a command line in them, with the NUL */
#define VX_TXN_QUEUE_MAX 256	    /* requests waiting for one group */
#define VX_TXN_QUEUE_NODE_MAX 128   /* of them from one node */
#define VX_TXN_SHARE_MAX 32	    /* requests that share one transaction */
#define VX_OPERANDS_MAX 256	    /* words of one command */
#define VX_WORD_MAX 255		    /* bytes of one of them; shorter than VX_REASON_MAX */

/* description files and backups of the configuration */
#define VX_DESCRIPTION_MAX (64 * 1024 * 1024) /* of one file */
#define VX_DESCRIPTION_RECORDS_MAX 131072
#define VX_BACKUPS_MAX 32	  /* of one group, and as many again from before a removal */
#define VX_BACKUP_GROUPS_MAX 128  /* groups of which a node keeps backups */
#define VX_BACKUP_QUEUE_MAX 8192  /* changes that wait for the writer of backups */
#define VX_BACKUP_RESERVE (4 * 1024 * 1024) /* that backups leave free in their file system */

/* disks of a node */
#define VX_DEVICES_MAX 1024 /* paths that one scan looks at */
#define VX_PRIV_LEN 65536   /* private region, sectors: the default, 32 MiB as in the original */
#define VX_PRIV_LEN_MIN 2048
#define VX_PRIV_LEN_MAX (8 * 1024 * 1024)
#define VX_MEMORY_MAX 1024 /* groups that a node remembers */
#define VX_MEMORY_DISKS_MAX 4096 /* disks whose device a node remembers */
#define VX_STACK_DEPTH_MAX 16 /* block devices on top of each other */

/* vxiod */
#define VX_LANES_MAX 8		 /* I/O threads */
#define VX_IO_BYTES (256 * 1024) /* data of one request inside vxiod; larger ones are cut */
#define VX_VOLUME_REQUESTS 256	 /* of one volume in flight or waiting; then back-pressure */
#define VX_VOLUME_RESERVE 4	 /* of these the volume owns; it borrows the others (V74) */
#define VX_POOL_CHUNKS 32	 /* of the request pool, for all I/O threads together */
#define VX_CHUNK_REQUESTS 24	 /* in one chunk */
#define VX_POOL_IDLE_TICKS 10	 /* after which an unused buffer goes back to the kernel (V76) */
#define VX_HOLE_BYTES (16 * 1024 * 1024) /* V173: the least length of one hole of a long range, */
#define VX_HOLE_DOUBLINGS 6		 /* and how often that may double */
#define VX_LANE_LEGS 2048	 /* transfers to disks in flight in one I/O thread */
#define VX_DISK_THREADS 64	 /* V209: transfers that the pool of one I/O thread makes to one disk at a time, */
#define VX_LANE_THREADS 1024	 /* ... and to all disks, apart from the first of each */
#define VX_EXPORTS_MAX 64	 /* disks that one node exports; they fit one packet */
#define VX_SESSION_DEPTH 32	 /* transfers in flight on one connection to an exported disk */
#define VX_SESSIONS_MAX 4096	 /* connections that one vxiod serves, */
#define VX_HANDSHAKES_MAX 1024	 /* ... and those that have not proved the key yet */
#define VX_LINKS_MAX 8		 /* of Corosync */
#define VX_TOKEN_LINK_BYTES (UINT32_C(64) << 10) /* V198: the send buffer for one disk on the token's link, of all I/O threads; Linux doubles it */
#define VX_TOKEN_LINK_LEAST_BYTES (UINT32_C(16) << 10) /* ... and the least that one connection gets */
#define VX_DISCARD_BYTES (256 * 1024 * 1024) /* the most that one request discards */
#define VX_DRL_MISSES_MANY 32	 /* writes that wait for a mark within a tick; then marks cover more (V122) */
#define VX_COPY_SLOTS 16	 /* pieces of VX_IO_BYTES that one I/O thread copies at a time */
#define VX_WINDOW_BYTES (4 * 1024 * 1024) /* part of a volume that a resync copies at a time */
#define VX_WINDOWS_MAX 4	 /* of the resyncs of one node at a time (V52) */
#define VX_DIRTY_REGIONS_MIN 128 /* that may be marked, however long they are (V51) */
#define VX_CACHE_SLOTS_MAX (1 << 24) /* regions that one cache holds: 1 TiB, for 448 MiB of memory */
#define VX_COW_COPIES_MAX 64	 /* regions that are being copied for one cache or link */
#define VX_COW_FILLS_MAX 8	 /* copies in the background, of one disk group */
#define VX_EXTENT_REGIONS_MAX (1 << 18) /* of one question for changes or holes: 16 GiB */
#define VX_COW_BATCH_MAX 256	 /* copies that one write of a table records */
#define VX_NBD_CLIENTS_MAX 256
#define VX_NBD_TALKS_MAX 64  /* of them that have not chosen their export yet */
#define VX_NBD_SEND_BYTES (4 * 1024 * 1024) /* send buffer: answers that a client has not read */
#define VX_OPENS_MAX 4096    /* processes that have volumes open */
#define VX_TOOK_CLASSES 24   /* of requests by how long they took: less than 1, 2, 4 ... us; the last: 4 s and more */
#define VX_TASKS_FINISHED 32 /* finished tasks that are remembered */
#define VX_PLACES_MAX 1000   /* where a comparison found a difference, as far as they are told */

#define VX_COUNT_OF(array) (sizeof(array) / sizeof((array)[0]))

#ifdef VX_SMALL /* the simulator: so that it is fast, and meets its limits */
#undef VX_NODES_MAX
#undef VX_BLOCK
#undef VX_DISKS_MAX
#undef VX_COPIES_MAX
#undef VX_OPEN_CLAIMS_MAX
#undef VX_ENDINGS_MAX
#define VX_NODES_MAX 16
#define VX_BLOCK 1024
#define VX_DISKS_MAX 5
#define VX_COPIES_MAX 5
#define VX_OPEN_CLAIMS_MAX 2
#define VX_ENDINGS_MAX 256
#endif

#ifdef VX_SMALL_DATA /* the simulator of the data path: the same */
#undef VX_IO_BYTES
#undef VX_VOLUME_REQUESTS
#undef VX_VOLUME_RESERVE
#undef VX_POOL_CHUNKS
#undef VX_CHUNK_REQUESTS
#undef VX_POOL_IDLE_TICKS
#undef VX_HOLE_BYTES
#undef VX_HOLE_DOUBLINGS
#undef VX_LANE_LEGS
#undef VX_COPY_SLOTS
#undef VX_WINDOW_BYTES
#undef VX_DIRTY_REGIONS_MIN
#undef VX_DRL_MISSES_MANY
#define VX_DRL_MISSES_MANY 16
#define VX_DIRTY_REGIONS_MIN 4
#define VX_IO_BYTES (16 * 1024)
#define VX_VOLUME_REQUESTS 12
#define VX_VOLUME_RESERVE 2
#define VX_POOL_CHUNKS 5
#define VX_CHUNK_REQUESTS 2
#define VX_POOL_IDLE_TICKS 1
#define VX_HOLE_BYTES 4096
#define VX_HOLE_DOUBLINGS 2
#define VX_LANE_LEGS 40
#define VX_COPY_SLOTS 2
#define VX_WINDOW_BYTES (32 * 1024)
#endif

#endif
