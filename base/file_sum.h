/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * D70: the checksum of a file that vxha writes and later acts on. Near its start the file has
 *
 *	vxha checksum crc32c=1234abcd
 *
 * in a comment or a JSON string. The sum covers all bytes, with zeroes for these eight digits.
 * Either of the two labels shows that the file has a checksum, so one damaged byte cannot make it
 * look like a file of an earlier release. Any thread.
 */
#ifndef VX_BASE_FILE_SUM_H
#define VX_BASE_FILE_SUM_H

#include <stddef.h>
#include <stdio.h>

#define FILE_SUM_BLANK "vxha checksum crc32c=00000000"
#define FILE_SUM_LINE "# " FILE_SUM_BLANK "\n"
#define FILE_SUM_VALUE_SIZE 64 /* for a value and its NUL */
#define FILE_SUM_VALUE_FILE_SIZE (FILE_SUM_VALUE_SIZE + sizeof(FILE_SUM_LINE))

enum file_sum {
	FILE_SUM_NONE, /* An earlier release or an administrator has written the file. */
	FILE_SUM_GOOD,
	FILE_SUM_BAD,
};

/* Fills in the digits of FILE_SUM_BLANK, which must lie in the first 128 bytes. */
void file_sum_fill(char *text, size_t length);
/* An empty text, and any other beginning of FILE_SUM_LINE, is one that was cut short. */
enum file_sum file_sum_check(const char *text, size_t length);

/* Writes FILE_SUM_LINE with the checksum, and then the data. Returns false after an error. */
[[nodiscard]] bool file_sum_write(FILE *out, const void *data, size_t length);
/*
 * Reads a file of at most limit bytes, and drops a first line with a checksum. The caller frees
 * *out_text, which ends with a NUL. Returns 0, -VX_E_CORRUPT or -errno. An empty file is valid.
 */
[[nodiscard]] int file_sum_load(const char *path, size_t limit, char **out_text,
				size_t *out_length);

/* Makes the text of a file that has a value in its first line, and the checksum in its second. */
void file_sum_format_value(const char *value, char out_text[FILE_SUM_VALUE_FILE_SIZE]);
/* Reads such a file. Returns FILE_SUM_NONE, FILE_SUM_GOOD, -VX_E_CORRUPT or -errno. */
[[nodiscard]] int file_sum_load_value(const char *path, char out_value[FILE_SUM_VALUE_SIZE]);

#endif
