/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The part of the kernel's ublk interface (linux/ublk_cmd.h) that vxiod uses. The headers of the
 * build machine may be older than the kernel, so vxiod has its own definitions.
 */
#ifndef VX_VOLIO_FRONT_UBLK_ABI_H
#define VX_VOLIO_FRONT_UBLK_ABI_H

#include <stdint.h>
#include <sys/ioctl.h>

#define UBLK_CONTROL_PATH "/dev/ublk-control"
#define UBLK_SECTOR_SHIFT 9

/* ---- commands of the control device ---- */

struct ublk_command {
	uint32_t id;
	uint16_t queue;
	uint16_t buffer_bytes;
	uint64_t buffer;
	uint64_t argument;
	uint64_t reserved;
};

#define UBLK_ANY_ID UINT32_MAX
#define UBLK_NO_QUEUE UINT16_MAX

#define UBLK_GET_DEV_INFO _IOR('u', 0x02, struct ublk_command)
#define UBLK_ADD_DEV _IOWR('u', 0x04, struct ublk_command)
#define UBLK_DEL_DEV _IOWR('u', 0x05, struct ublk_command)
#define UBLK_START_DEV _IOWR('u', 0x06, struct ublk_command)
#define UBLK_STOP_DEV _IOWR('u', 0x07, struct ublk_command)
#define UBLK_SET_PARAMS _IOWR('u', 0x08, struct ublk_command)
#define UBLK_GET_PARAMS _IOR('u', 0x09, struct ublk_command)
#define UBLK_GET_FEATURES _IOR('u', 0x13, struct ublk_command)
#define UBLK_DEL_DEV_ASYNC _IOR('u', 0x14, struct ublk_command)
#define UBLK_UPDATE_SIZE _IOWR('u', 0x15, struct ublk_command)

#define UBLK_FEATURE_IOCTL_ENCODE (UINT64_C(1) << 6)
#define UBLK_FEATURE_USER_COPY (UINT64_C(1) << 7)
#define UBLK_FEATURE_UPDATE_SIZE (UINT64_C(1) << 10)

struct ublk_info {
	uint16_t queues, depth, state, padding;
	uint32_t request_bytes_max;
	uint32_t id;
	int32_t server_pid;
	uint32_t padding2;
	uint64_t features;
	uint64_t server_mark; /* the kernel stores it for the server */
	uint64_t reserved[3];
};

#define UBLK_PARAMS_BASIC (1U << 0)
#define UBLK_PARAMS_DISCARD (1U << 1)

#define UBLK_ATTRIBUTE_READ_ONLY (1U << 0)
#define UBLK_ATTRIBUTE_WRITE_CACHE (1U << 2)
#define UBLK_ATTRIBUTE_FUA (1U << 3)

struct ublk_params {
	uint32_t bytes, parts;
	/* UBLK_PARAMS_BASIC */
	uint32_t attributes;
	uint8_t logical_shift, physical_shift, optimal_shift, minimum_shift;
	uint32_t request_sectors_max, chunk_sectors;
	uint64_t sectors, boundary_mask;
	/* UBLK_PARAMS_DISCARD */
	uint32_t discard_alignment, discard_granularity;
	uint32_t discard_sectors_max, zeroes_sectors_max;
	uint16_t discard_segments_max, reserved;
	/* The kernel fills in these. */
	uint32_t char_major, char_minor, disk_major, disk_minor;
};

/* ---- commands of a device's character device ---- */

struct ublk_io_command {
	uint16_t queue, tag;
	int32_t result;
	uint64_t buffer;
};

#define UBLK_FETCH _IOWR('u', 0x20, struct ublk_io_command)
#define UBLK_COMMIT_AND_FETCH _IOWR('u', 0x21, struct ublk_io_command)

/* The server maps an array of these, one for each tag. */
struct ublk_descriptor {
	uint32_t operation; /* UBLK_OP_MASK, and flags */
	uint32_t sectors;
	uint64_t first_sector;
	uint64_t buffer;
};

#define UBLK_OP_MASK 0xffU
#define UBLK_OP_READ 0U
#define UBLK_OP_WRITE 1U
#define UBLK_OP_FLUSH 2U
#define UBLK_OP_DISCARD 3U
#define UBLK_OP_WRITE_ZEROES 5U
#define UBLK_FLAG_FUA (1U << 13)
#define UBLK_FLAG_NO_UNMAP (1U << 15)

/* The offset in the character device at which the data of a request of queue 0 are copied. */
#define UBLK_DATA_OFFSET(tag) (INT64_C(0x80000000) + ((int64_t)(tag) << 25))

static_assert(sizeof(struct ublk_command) == 32, "the size is part of each command's number");
static_assert(sizeof(struct ublk_io_command) == 16, "the size is part of each command's number");
static_assert(sizeof(struct ublk_info) == 64, "struct ublksrv_ctrl_dev_info");
static_assert(sizeof(struct ublk_descriptor) == 24, "struct ublksrv_io_desc");
static_assert(__builtin_offsetof(struct ublk_params, char_major) == 60, "struct ublk_params");

#endif
