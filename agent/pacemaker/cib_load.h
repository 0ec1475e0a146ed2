/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Reads Pacemaker's whole configuration. The calls block, so a daemon does not make them. */
#ifndef VX_AGENT_CIB_LOAD_H
#define VX_AGENT_CIB_LOAD_H

#include <stddef.h>
#include <stdint.h>

/*
 * Asks Pacemaker, and takes the copy that it saved on this node if it does not answer. The caller
 * frees *out_xml. Returns 0 or -errno; -ENOENT means that the node has no CIB.
 */
[[nodiscard]] int cib_load(char **out_xml, size_t *out_length);
/* The same, but the saved copy counts only if Pacemaker is slow. -ENOTCONN: it does not run. */
[[nodiscard]] int cib_load_live(char **out_xml, size_t *out_length);

/* Returns a number that changes when Pacemaker saves its configuration. */
uint64_t cib_saved_stamp(void);
/* Returns an inotify descriptor that is readable when that number may have changed, or -1. */
[[nodiscard]] int cib_saved_watch(void);

#endif
