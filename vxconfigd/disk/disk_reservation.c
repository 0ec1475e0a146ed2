// SPDX-License-Identifier: GPL-2.0-or-later
/* Reads the SCSI-3 persistent reservation of a disk by SG_IO. */
#include "vxconfigd/disk/disk_reservation.h"

#include <endian.h>
#include <errno.h>
#include <scsi/scsi.h>
#include <scsi/sg.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/stat.h>
#include <sys/types.h>

#include "base/proto.h"
#include "base/timeouts.h"

#define ACTION_READ_KEYS 0
#define ACTION_READ_RESERVATION 1
#define REPLY_SIZE 8192 /* 1023 keys; a node registers its key once for each path */
#define REPLY_HEADER_SIZE 8
#define KEY_SIZE 8
#define DESCRIPTOR_SIZE 16
#define DESCRIPTOR_TYPE_OFFSET 13
#define STATUS_CHECK_CONDITION 2
#define ATTEMPTS_MAX 5 /* a unit attention, for example after a preemption, takes one */

static int sense_key(const uint8_t *sense, size_t length)
{
	bool has_descriptors = (sense[0] & 0x7f) >= 0x72;

	return length < 3 ? NO_SENSE : sense[has_descriptors ? 1 : 2] & 0x0f;
}

/* Returns the length of the reply; -EOPNOTSUPP; -EAGAIN after a unit attention; or -EIO. */
[[nodiscard]] static ssize_t command_send(int fd, uint8_t action, void *reply)
{
	uint8_t command[10] = { [0] = PERSISTENT_RESERVE_IN, [1] = action, [7] = REPLY_SIZE >> 8 };
	uint8_t sense[32] = { 0 };
	struct sg_io_hdr io = { .interface_id = 'S',
				.dxfer_direction = SG_DXFER_FROM_DEV,
				.cmd_len = sizeof(command),
				.cmdp = command,
				.dxfer_len = REPLY_SIZE,
				.dxferp = reply,
				.mx_sb_len = sizeof(sense),
				.sbp = sense,
				.timeout = VX_DISK_ANSWER_MS };

	if (ioctl(fd, SG_IO, &io) != 0) {
		return errno == ENOTTY || errno == EINVAL || errno == EOPNOTSUPP ? -EOPNOTSUPP
										 : -EIO;
	}
	if (io.status == STATUS_CHECK_CONDITION) {
		int key = sense_key(sense, io.sb_len_wr);

		if (key == ILLEGAL_REQUEST) {
			return -EOPNOTSUPP;
		}
		return key == UNIT_ATTENTION ? -EAGAIN : -EIO;
	}
	if ((io.info & SG_INFO_OK_MASK) != SG_INFO_OK || io.resid < 0 || io.resid > REPLY_SIZE) {
		return -EIO;
	}
	return REPLY_SIZE - io.resid;
}

static ssize_t command_run(int fd, uint8_t action, void *reply)
{
	ssize_t length = -EAGAIN;

	for (int attempt = 0; attempt < ATTEMPTS_MAX && length == -EAGAIN; attempt++) {
		length = command_send(fd, action, reply);
	}
	return length;
}

/* Finds how many bytes follow the header. Returns false if they are not all there. */
static bool reply_body(const uint8_t *data, size_t length, size_t *out_length)
{
	uint32_t body;

	if (length < REPLY_HEADER_SIZE) {
		return false;
	}
	memcpy(&body, data + 4, sizeof(body));
	*out_length = be32toh(body);
	return *out_length <= length - REPLY_HEADER_SIZE;
}

static uint64_t reply_key(const uint8_t *data)
{
	uint64_t key;

	memcpy(&key, data, sizeof(key));
	return be64toh(key);
}

bool disk_reservation_parse_keys(const uint8_t *data, size_t length, Vx__Reservation *reservation)
{
	size_t body;

	if (!reply_body(data, length, &body) || body % KEY_SIZE != 0) {
		return false;
	}
	for (size_t at = 0; at < body; at += KEY_SIZE) {
		PROTO_ADD(reservation->key, reservation->n_key,
			  reply_key(data + REPLY_HEADER_SIZE + at));
	}
	return true;
}

bool disk_reservation_parse_holder(const uint8_t *data, size_t length, Vx__Reservation *reservation)
{
	size_t body;

	if (!reply_body(data, length, &body) || (body > 0 && body < DESCRIPTOR_SIZE)) {
		return false;
	}
	if (body > 0) {
		reservation->holder = reply_key(data + REPLY_HEADER_SIZE);
		reservation->type = data[REPLY_HEADER_SIZE + DESCRIPTOR_TYPE_OFFSET] & 0x0f;
	}
	return true;
}

Vx__Reservation *disk_reservation_read(int fd)
{
	Vx__Reservation *reservation = PROTO_NEW(vx__reservation, Vx__Reservation);
	uint8_t reply[REPLY_SIZE] = { 0 };
	ssize_t length = -EOPNOTSUPP;
	struct stat st;

	if (fstat(fd, &st) != 0 || S_ISBLK(st.st_mode)) {
		length = command_run(fd, ACTION_READ_KEYS, reply);
	}
	if (length == -EOPNOTSUPP) {
		return reservation;
	}
	reservation->supported = true;
	if (length >= 0 && disk_reservation_parse_keys(reply, (size_t)length, reservation)) {
		length = command_run(fd, ACTION_READ_RESERVATION, reply);
		if (length >= 0 &&
		    disk_reservation_parse_holder(reply, (size_t)length, reservation)) {
			return reservation;
		}
	}
	proto_free(reservation);
	return NULL;
}
