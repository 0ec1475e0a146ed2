/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Reads the SCSI-3 persistent reservation of a disk (SPC-4, PERSISTENT RESERVE IN). vxha never
 * registers or reserves: fence_scsi and fence_mpath do.
 */
#ifndef VX_VXCONFIGD_DISK_RESERVATION_H
#define VX_VXCONFIGD_DISK_RESERVATION_H

#include <stddef.h>
#include <stdint.h>

#include "vxha.pb-c.h"

/*
 * Asks an open device, and may block. Returns NULL if the device gave no usable answer. The caller
 * frees the result with proto_free().
 */
Vx__Reservation *disk_reservation_read(int fd);

/* Takes the reply to READ KEYS or READ RESERVATION. Returns false if it is cut off. */
bool disk_reservation_parse_keys(const uint8_t *data, size_t length, Vx__Reservation *reservation);
bool disk_reservation_parse_holder(const uint8_t *data, size_t length,
				   Vx__Reservation *reservation);

#endif
