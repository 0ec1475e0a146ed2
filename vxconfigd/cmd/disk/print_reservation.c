// SPDX-License-Identifier: GPL-2.0-or-later
/* The SCSI-3 persistent reservation of a disk, as vxdisk shows it. */
#include "vxconfigd/cmd/disk/print_reservation.h"

#include <inttypes.h>

#include "base/limits.h"
#include "vxconfigd/cmd/print/output.h"

#define KEY_TEXT_SIZE sizeof("0x0123456789abcdef")

static const char *type_name(uint32_t type)
{
	static const char *const name[] = {
		[0] = "none",
		[1] = "write-exclusive",
		[3] = "exclusive-access",
		[5] = "write-exclusive-registrants-only",
		[6] = "exclusive-access-registrants-only",
		[7] = "write-exclusive-all-registrants",
		[8] = "exclusive-access-all-registrants",
	};

	return type < VX_COUNT_OF(name) && name[type] != NULL ? name[type] : "unknown";
}

/* Returns how many paths have registered the key at index; 0 if the key came earlier. */
static size_t key_paths(const Vx__Reservation *reservation, size_t index)
{
	size_t paths = 0;

	for (size_t i = 0; i < reservation->n_key; i++) {
		if (reservation->key[i] != reservation->key[index]) {
			continue;
		}
		if (i < index) {
			return 0;
		}
		paths++;
	}
	return paths;
}

void print_reservation(const Vx__Reservation *reservation, FILE *out)
{
	if (reservation == NULL || !reservation->supported) {
		return;
	}
	fprintf(out, "scsi3pr:   type=%s", type_name(reservation->type));
	if (reservation->holder != 0) {
		fprintf(out, " holder=%#" PRIx64, reservation->holder);
	}
	fputc('\n', out);
	for (size_t i = 0; i < reservation->n_key; i++) {
		size_t paths = key_paths(reservation, i);

		if (paths > 0) {
			fprintf(out, "key:       %#" PRIx64 " paths=%zu\n", reservation->key[i],
				paths);
		}
	}
}

/* A key has 64 bits, which not every reader of JSON keeps in a number. */
static void json_add_key(struct json_object *object, const char *name, uint64_t key)
{
	char text[KEY_TEXT_SIZE] = "";

	if (key != 0) {
		snprintf(text, sizeof(text), "%#" PRIx64, key);
	}
	json_add_text(object, name, text);
}

void print_reservation_json(const Vx__Reservation *reservation, struct json_object *disk)
{
	if (reservation == NULL || !reservation->supported) {
		return;
	}

	struct json_object *object = json_add_object(disk, "reservation");

	json_add_text(object, "type", type_name(reservation->type));
	json_add_key(object, "holder", reservation->holder);

	struct json_object *keys = json_list(object, "keys");

	for (size_t i = 0; i < reservation->n_key; i++) {
		size_t paths = key_paths(reservation, i);

		if (paths > 0) {
			struct json_object *entry = json_entry(keys);

			json_add_key(entry, "key", reservation->key[i]);
			json_add_number(entry, "paths", paths);
		}
	}
}
