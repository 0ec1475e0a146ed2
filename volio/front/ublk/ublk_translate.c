// SPDX-License-Identifier: GPL-2.0-or-later
/* Translates between the terms of ublk and those of a volume. */
#include "volio/front/ublk/ublk_translate.h"

#include <errno.h>

/* The most that the engine zeroes in one request. */
#define UBLK_ZEROES_BYTES_MAX (32U * 1024 * 1024)

/* Linux 7.2 refuses a block or I/O size above 256 MiB. */
#define UBLK_SHIFT_MAX 28

uint64_t ublk_choose_features(uint64_t offered)
{
	const uint64_t needed = UBLK_FEATURE_IOCTL_ENCODE | UBLK_FEATURE_USER_COPY;

	return (offered & needed) == needed ? needed | (offered & UBLK_FEATURE_UPDATE_SIZE) : 0;
}

/* ublk takes only powers of two. The largest one that divides the size keeps I/O aligned. */
static uint8_t shift_of(uint32_t bytes, uint8_t least_shift)
{
	uint8_t shift = bytes != 0 ? (uint8_t)__builtin_ctz(bytes) : 0;

	if (shift > UBLK_SHIFT_MAX) {
		return UBLK_SHIFT_MAX;
	}
	return shift > least_shift ? shift : least_shift;
}

struct ublk_params ublk_params_of(const struct block_geometry *geometry)
{
	struct ublk_params params = {
		.bytes = sizeof(params),
		.parts = UBLK_PARAMS_BASIC | UBLK_PARAMS_DISCARD,
		.attributes = (geometry->read_only ? UBLK_ATTRIBUTE_READ_ONLY : 0) |
			      (geometry->writes_through
				       ? 0
				       : UBLK_ATTRIBUTE_WRITE_CACHE | UBLK_ATTRIBUTE_FUA),
		.logical_shift = shift_of(geometry->logical_block, UBLK_SECTOR_SHIFT),
		.request_sectors_max = VX_IO_BYTES >> UBLK_SECTOR_SHIFT,
		.discard_granularity = VX_BLOCK,
		.discard_sectors_max = VX_DISCARD_BYTES >> UBLK_SECTOR_SHIFT,
		.zeroes_sectors_max = UBLK_ZEROES_BYTES_MAX >> UBLK_SECTOR_SHIFT,
		.discard_segments_max = 1,
	};

	params.physical_shift = shift_of(geometry->physical_block, params.logical_shift);
	params.minimum_shift = shift_of(geometry->minimum_io, params.physical_shift);
	params.optimal_shift = shift_of(geometry->optimal_io, params.minimum_shift);
	params.sectors = geometry->length >> params.logical_shift << params.logical_shift >>
			 UBLK_SECTOR_SHIFT;
	return params;
}

int ublk_work_of(const struct ublk_descriptor *descriptor, struct ublk_work *out_work)
{
	struct ublk_work work = {
		.durable = (descriptor->operation & UBLK_FLAG_FUA) != 0,
		.offset = descriptor->first_sector << UBLK_SECTOR_SHIFT,
		.length = (uint64_t)descriptor->sectors << UBLK_SECTOR_SHIFT,
	};

	switch (descriptor->operation & UBLK_OP_MASK) {
	case UBLK_OP_FLUSH: /* its sector is undefined */
		*out_work = (struct ublk_work){ .kind = IO_FLUSH };
		return 0;
	case UBLK_OP_READ:
		work.kind = IO_READ;
		break;
	case UBLK_OP_WRITE:
		work.kind = IO_WRITE;
		break;
	case UBLK_OP_DISCARD:
		work.kind = IO_DISCARD;
		break;
	case UBLK_OP_WRITE_ZEROES:
		work.kind = (descriptor->operation & UBLK_FLAG_NO_UNMAP) != 0 ? IO_ZERO : IO_HOLE;
		break;
	default:
		return -EOPNOTSUPP;
	}
	if (work.length == 0 ||
	    ((work.kind == IO_READ || work.kind == IO_WRITE) && work.length > VX_IO_BYTES)) {
		return -EIO;
	}
	*out_work = work;
	return 0;
}

struct ublk_work ublk_work_take(struct ublk_work *work)
{
	struct ublk_work piece = *work;

	if (piece.kind == IO_HOLE) {
		piece.kind = io_kind_of_hole(work->offset, work->length);
	}
	piece.length = io_cut(piece.kind, work->offset, work->length);
	work->offset += piece.length;
	work->length -= piece.length;
	return piece;
}

/* The block layer takes some error numbers, such as EAGAIN and EBUSY, as a request to retry. */
int32_t ublk_result_of(int error, uint32_t bytes)
{
	if (error == 0) {
		return (int32_t)bytes;
	}
	return error == -ENOSPC || error == -EOPNOTSUPP ? error : -EIO;
}
