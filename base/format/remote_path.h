/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * How vxconfigd and vxiod name a disk that another node exports, and how vxconfigd opens it through
 * the vxiod of its own node. Pure.
 *
 *   the path      nbd://NODE/DEVICE/DISKID
 *
 *   vxconfigd     the path, padded with zeroes to REMOTE_PATH_SIZE
 *   vxiod         0  4    an errno, or 0
 *                 4  4    the sector size in bytes
 *                 8  128  the UDID, padded with zeroes
 *                 and, without an error, NBD's oldstyle handshake
 */
#ifndef VX_BASE_FORMAT_REMOTE_PATH_H
#define VX_BASE_FORMAT_REMOTE_PATH_H

#include <stdint.h>

#include "base/limits.h"

#define REMOTE_PATH_SIZE 512
#define REMOTE_DEVICE_SIZE 128
#define REMOTE_DISKID_SIZE 64
#define REMOTE_UDID_SIZE 128
#define REMOTE_REPLY_BYTES (8 + REMOTE_UDID_SIZE)
/* The longest read or write of one request. It holds the buffer of a request of a volume. */
#define REMOTE_TRANSFER_BYTES (UINT32_C(288) << 10)

struct remote_path {
	char node[VX_NODENAME_MAX + 1];
	char device[REMOTE_DEVICE_SIZE];
	char diskid[REMOTE_DISKID_SIZE];
};

struct remote_reply {
	int error; /* 0 or -errno */
	uint32_t sector_bytes;
	char udid[REMOTE_UDID_SIZE];
};

bool path_is_remote(const char *path);
/* out_path has REMOTE_PATH_SIZE bytes. */
void remote_path_format(const char *node, const char *device, const char *diskid, char *out_path);
/* Returns false if the text is no such path. */
bool remote_path_parse(const char *path, struct remote_path *out_parts);

void remote_reply_encode(const struct remote_reply *reply, uint8_t *out_bytes);
struct remote_reply remote_reply_decode(const uint8_t *bytes);

#endif
