/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Translates between the terms of ublk and those of a volume. All functions are pure. */
#ifndef VX_VOLIO_FRONT_UBLK_TRANSLATE_H
#define VX_VOLIO_FRONT_UBLK_TRANSLATE_H

#include <stdint.h>

#include "volio/engine/vio.h"
#include "volio/front/device/block_driver.h"
#include "volio/front/ublk/ublk_abi.h"

/* What is left to do of one request of the kernel. */
struct ublk_work {
	enum io_kind kind;
	bool durable;
	uint64_t offset, length; /* bytes */
};

/*
 * Returns the features to ask for, given those of the kernel, or 0 if they do not suffice. V71:
 * they never include recovery.
 */
uint64_t ublk_choose_features(uint64_t offered);

struct ublk_params ublk_params_of(const struct block_geometry *geometry);

/* Returns 0, -EOPNOTSUPP for an unknown operation, or -EIO for an impossible length. */
[[nodiscard]] int ublk_work_of(const struct ublk_descriptor *descriptor,
			       struct ublk_work *out_work);

/* Removes from work, and returns, the first piece that fits into one request of the volume. */
struct ublk_work ublk_work_take(struct ublk_work *work);

/* Returns the result for the kernel of a request that has moved so many bytes, or has failed. */
int32_t ublk_result_of(int error, uint32_t bytes);

#endif
