/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * V69: where the devices of a volume are, below /dev/vx. Only this module knows what the
 * compatibility level means for them.
 *
 *	directory	compat = 1		compat = 2
 *	dsk		the file		the block device
 *	rdsk		a link to the file	the file
 *	blk		the block device, if the volume has block=on
 *	.block		a private node of the block device
 */
#ifndef VX_VOLIO_FRONT_DEVICE_PATHS_H
#define VX_VOLIO_FRONT_DEVICE_PATHS_H

#include <stdbool.h>
#include <stddef.h>

struct iod;

enum device_path {
	DEVICE_PATH_FILE,
	DEVICE_PATH_FILE_LINK,
	DEVICE_PATH_BLOCK_ALWAYS, /* of every volume */
	DEVICE_PATH_BLOCK_ON,	  /* of a volume with block=on */
	DEVICE_PATH_ANCHOR,
};

/* Returns false and an empty string if this level has no such path. */
bool device_path(const struct iod *iod, enum device_path which, const char *group,
		 const char *volume, char *out, size_t size);

#endif
