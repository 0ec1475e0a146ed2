/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The system's log, as a target of libqb that never waits for it (log_queue.h). */
#ifndef VX_BASE_LOG_SYSTEM_H
#define VX_BASE_LOG_SYSTEM_H

/* Replaces libqb's own target for syslog. Returns the new one, or -errno. name must stay. */
[[nodiscard]] int log_system_open(const char *name);

#endif
