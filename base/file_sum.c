// SPDX-License-Identifier: GPL-2.0-or-later
/* The checksum of a file that vxha writes and later acts on. */
#include "base/file_sum.h"

#include <assert.h>
#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/crc32c.h"
#include "base/errors.h"
#include "base/proto.h"

#define HEAD_BYTES 128 /* The checksum lies in these. */
#define FIRST_LABEL "vxha checksum"
#define SECOND_LABEL "crc32c="
#define LABELS FIRST_LABEL " " SECOND_LABEL
#define DIGITS 8

static const char *head_find(const char *text, size_t length, const char *label)
{
	return memmem(text, MIN(length, HEAD_BYTES), label, strlen(label));
}

/* Returns the offset of the digits, or 0. */
static size_t digits_find(const char *text, size_t length)
{
	const char *labels = head_find(text, length, LABELS);
	const size_t at = labels != NULL ? (size_t)(labels - text) + strlen(LABELS) : 0;

	return at + DIGITS <= length ? at : 0;
}

static uint32_t sum_around(const char *text, size_t length, size_t at)
{
	const uint32_t crc = crc32c(crc32c(0, text, at), "00000000", DIGITS);

	return crc32c(crc, text + at + DIGITS, length - at - DIGITS);
}

static void digits_put(char *out_digits, uint32_t crc)
{
	char digits[DIGITS + 1];

	snprintf(digits, sizeof(digits), "%08" PRIx32, crc);
	memcpy(out_digits, digits, DIGITS);
}

void file_sum_fill(char *text, size_t length)
{
	const size_t at = digits_find(text, length);

	assert(at != 0);
	digits_put(text + at, sum_around(text, length, at));
}

enum file_sum file_sum_check(const char *text, size_t length)
{
	const size_t at = digits_find(text, length);
	char digits[DIGITS];

	if (at != 0) {
		digits_put(digits, sum_around(text, length, at));
		return memcmp(digits, text + at, DIGITS) == 0 ? FILE_SUM_GOOD : FILE_SUM_BAD;
	}
	if (length < strlen(FILE_SUM_LINE) && memcmp(text, FILE_SUM_LINE, length) == 0) {
		return FILE_SUM_BAD;
	}
	return head_find(text, length, FIRST_LABEL) != NULL ||
			       head_find(text, length, SECOND_LABEL) != NULL
		       ? FILE_SUM_BAD
		       : FILE_SUM_NONE;
}

bool file_sum_write(FILE *out, const void *data, size_t length)
{
	char line[] = FILE_SUM_LINE;

	digits_put(line + digits_find(line, strlen(line)),
		   crc32c(crc32c(0, line, strlen(line)), data, length));
	return fputs(line, out) >= 0 && (length == 0 || fwrite(data, 1, length, out) == length);
}

/* Returns the length, -VX_E_CORRUPT if the file fills the buffer, or -errno. It appends a NUL. */
static ssize_t file_read(const char *path, char *out_text, size_t size)
{
	FILE *file = fopen(path, "re");

	if (file == NULL) {
		return errno > 0 ? -errno : -EIO;
	}

	const size_t length = fread(out_text, 1, size - 1, file);
	const int error = ferror(file) ? -EIO : length == size - 1 ? -VX_E_CORRUPT : 0;

	fclose(file);
	out_text[length] = '\0';
	return error != 0 ? error : (ssize_t)length;
}

int file_sum_load(const char *path, size_t limit, char **out_text, size_t *out_length)
{
	char *text = proto_grow(NULL, 0, limit + 2);
	const ssize_t length = file_read(path, text, limit + 2);
	const enum file_sum sum = length > 0 ? file_sum_check(text, (size_t)length) : FILE_SUM_NONE;

	if (length < 0 || sum == FILE_SUM_BAD) {
		free(text);
		return length < 0 ? (int)length : -VX_E_CORRUPT;
	}

	const size_t skipped =
		sum == FILE_SUM_GOOD ? MIN(strlen(FILE_SUM_LINE), (size_t)length) : 0;

	*out_length = (size_t)length - skipped;
	*out_text = memmove(text, text + skipped, *out_length + 1);
	return 0;
}

void file_sum_format_value(const char *value, char out_text[FILE_SUM_VALUE_FILE_SIZE])
{
	snprintf(out_text, FILE_SUM_VALUE_FILE_SIZE, "%.*s\n" FILE_SUM_LINE,
		 FILE_SUM_VALUE_SIZE - 1, value);
	file_sum_fill(out_text, strlen(out_text));
}

/* Each release has ended the value with a newline, so a file without one was cut short. */
int file_sum_load_value(const char *path, char out_value[FILE_SUM_VALUE_SIZE])
{
	char text[2 * FILE_SUM_VALUE_FILE_SIZE] = "";
	const ssize_t length = file_read(path, text, sizeof(text));

	if (length < 0) {
		return (int)length;
	}

	const enum file_sum sum = file_sum_check(text, (size_t)length);
	const size_t used = strcspn(text, "\n");

	if (sum == FILE_SUM_BAD || text[used] != '\n' || used >= FILE_SUM_VALUE_SIZE) {
		return -VX_E_CORRUPT;
	}
	snprintf(out_value, FILE_SUM_VALUE_SIZE, "%.*s", (int)used, text);
	return (int)sum;
}
