/* SPDX-License-Identifier: GPL-2.0-or-later */
/* V251: searches data that lies in pieces on several disks for a signature. Main thread only. */
#ifndef VX_VXCONFIGD_DISK_DISK_SEARCH_H
#define VX_VXCONFIGD_DISK_DISK_SEARCH_H

#include "vxconfigd/disk/disk.h"

#define DISK_PIECE_SECTORS_MAX 2048

struct disk_piece {
	char diskid[DISK_ID_SIZE];
	uint64_t disk_sector, data_sector, length_sectors;
};

/* content is valid only if error is 0. */
typedef void disk_search_done(void *ctx, int error, const struct disk_content *content);

/*
 * What the pieces leave out of the data counts as zeroes. There must be at least one, and they are
 * copied. done is called once, from the loop, and after VX_DISK_ANSWER_MS at the latest.
 */
void disk_search(struct disk_set *set, const struct disk_piece *piece, size_t count,
		 uint64_t length_sectors, disk_search_done *done, void *ctx);

#endif
