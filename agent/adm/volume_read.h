/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The read with which the monitor tests a volume. */
#ifndef VX_AGENT_ADM_VOLUME_READ_H
#define VX_AGENT_ADM_VOLUME_READ_H

/*
 * Reads the first 4 KiB through a probe open (V46), past the page cache. Returns 0 or -errno, and
 * -ETIMEDOUT if the read has not ended in time.
 */
[[nodiscard]] int volume_read(const char *group, const char *volume, unsigned int timeout_ms);

#endif
