/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * How large a dirty region log is: the numbers that the planner (vxconfigd) and the I/O daemon must
 * agree on. The bytes themselves: volio/drl/drl_format.h. Pure, any thread.
 *
 * A log is whole blocks of 4 KiB: a header, the recovery map, then one active map for each of the
 * VX_NODES_MAX slots. A map is as many blocks as its regions need bits.
 */
#ifndef VX_BASE_DRL_SIZE_H
#define VX_BASE_DRL_SIZE_H

#include <stdint.h>

#ifndef VX_SMALL_DATA
#define DRL_REGION_MIN_SECTORS 512 /* 256 KiB */
#define DRL_PART_SHIFT 4	   /* V179: a region has 16 parts, ... */
#define DRL_PARTED_SECTORS 131072  /* ... if it has at least 64 MiB. */
#define DRL_LIST_BYTES_MAX 4032
#else
#define DRL_REGION_MIN_SECTORS 16 /* the simulator of the data path */
#define DRL_PART_SHIFT 1
#define DRL_PARTED_SECTORS 16
#define DRL_LIST_BYTES_MAX 16
#endif
#define DRL_LIST_MARKS 1024 /* V179: so many fine marks, and some more, fit into a block. */
#define DRL_REGIONS_STANDARD 16384 /* of a volume with the standard region length, at most */
#define DRL_REGIONS_MAX 262144	   /* of any volume: bounds memory and the map in one message */
#define DRL_BLOCK_HEAD 64	   /* bytes in front of the bits in each block of a map */
#define DRL_BLOCK_BITS ((4096 - DRL_BLOCK_HEAD) * 8)
#define DRL_WORD_BITS 64	   /* bits and changes are whole words, a word is between them */

/* Standard region length of a volume: at least 256 KiB, a power of two, at most 16384 regions. */
uint64_t drl_region_len(uint64_t volume_sectors);

/* Regions of a volume; 0 if region_sectors is no power of two of 8 or more, or makes too many. */
uint32_t drl_region_count(uint64_t volume_sectors, uint64_t region_sectors);

/* Blocks of 4 KiB of one map with that many regions. */
uint32_t drl_map_blocks(uint32_t regions);

/*
 * FastResync: so many regions share one bit of the changes, which a block of a map keeps behind its
 * bits. 0: the bits leave no room for them, or the map has several blocks.
 */
uint32_t drl_changes_unit(uint32_t regions);

/* Length in sectors that a log plex needs; 0 as drl_region_count(). */
uint64_t drl_log_len(uint64_t volume_sectors, uint64_t region_sectors);

#endif
