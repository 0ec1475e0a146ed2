/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The SCSI-3 persistent reservation of a disk, as vxdisk shows it. */
#ifndef VX_VXCONFIGD_CMD_PRINT_RESERVATION_H
#define VX_VXCONFIGD_CMD_PRINT_RESERVATION_H

#include <json-c/json_object.h>
#include <stdio.h>

#include "vxha.pb-c.h"

/* Both add nothing for NULL, or for a disk that has no persistent reservations. */
void print_reservation(const Vx__Reservation *reservation, FILE *out);
void print_reservation_json(const Vx__Reservation *reservation, struct json_object *disk);

#endif
