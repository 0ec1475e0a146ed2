/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The log file of a daemon, as a target of libqb. After the start only a thread of its own opens
 * and writes it (log_queue.h), so a full, read-only or hung file system holds up no other thread.
 * A file that cannot be opened or written is tried again with each line.
 */
#ifndef VX_BASE_LOG_FILE_H
#define VX_BASE_LOG_FILE_H

/*
 * Returns the target, or -errno. path must live as long as the target. *out_error is 0, or -errno
 * if the file cannot be opened now. A process has one such target.
 */
[[nodiscard]] int log_file_open(const char *path, int *out_error);
/* Makes the writer open the path again before the next line. Any thread may call this. */
void log_file_reopen(void);

#endif
