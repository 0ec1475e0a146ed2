/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The configuration file of a node: lines `key = value`, `#` begins a comment.
 * Unknown keys are an error: a typing mistake must not pass silently.
 */
#ifndef VX_BASE_CONF_H
#define VX_BASE_CONF_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#define CONF_YES_NO "yes|no|on|off|1|0"

/* X(key, default, what a value may be: words, "LEAST-MOST" or "" for a list of patterns, meaning) */
#define CONF_KEYS(X) \
	X(compat, "2", "1-2", "only for an upgrade from release 0.5.0 or earlier; 1 is refused") \
	X(block_driver, "auto", "auto|ublk|loop", "what makes the block devices of volumes") \
	X(disks, "/dev/disk/by-id/*", "", "shell patterns of the disks that vxha may see") \
	X(disk_identity, "wwid", "wwid|node", "whether a disk has the same WWID on all nodes") \
	X(fencing, "pacemaker", "pacemaker|unsafe-none", "who proves that a lost node is off") \
	X(io_while_fencing, "exclusive", "exclusive|all|none", "the volumes that go on while a lost node is fenced") \
	X(data_encryption, "on", "on|off|auto", "TLS for exported disks; auto = on") \
	X(data_link, "auto", "auto|0|1|2|3|4|5|6|7", "Corosync's link for exported disks; auto = any that works") \
	X(data_port, "10810", "1-65535", "the TCP port at which this node serves its exported disks") \
	X(debug, "no", CONF_YES_NO, "debug lines in the log file") \
	X(io_backend, "auto", "auto|io_uring|threads", "how vxiod does I/O; auto = io_uring where it is allowed") \
	X(io_threads, "0", "0-8", "I/O threads of vxiod; 0 = one for two CPUs, at most 8") \
	X(io_timeout_s, "60", "0-86400", "then a mirror that does not answer has failed; 0 = never") \
	X(mirror_timeout_s, "10", "0-86400", "the same, counted from the answer of another mirror") \
	X(outage_wait_s, "600", "0-86400", "so long I/O waits when no node sees a disk of its group") \
	X(punch_holes, "yes", CONF_YES_NO, "let the disks free space; no = write zeroes, and ignore discards") \
	X(auto_reattach, "yes", CONF_YES_NO, "attach a failed plex again when its disks are back") \
	X(disk_heartbeat, "yes", CONF_YES_NO, "write the heartbeats that spare a reattach a full copy") \
	X(hot_relocation, "yes", CONF_YES_NO, "rebuild the plexes of a failed disk on other disks") \
	X(relocation_delay_s, "600", "1-604800", "how long a disk must have failed before that") \
	X(resync_slow_ms, "0", "0-60000", "pause between two windows of a resync") \
	X(dirty_max_mib, "32768", "0-1073741824", "of a volume, marked by this node; 0 = no limit") \
	X(realtime, "yes", CONF_YES_NO, "run vxclustd with real-time priority where allowed")

enum conf_key {
#define CONF_ENUM(key, value, form, help) CONF_##key,
	CONF_KEYS(CONF_ENUM)
#undef CONF_ENUM
		CONF_COUNT
};

struct conf;

const char *conf_key_name(enum conf_key key);
/* Several lines with such a key add up; of any other key the last line counts. */
bool conf_key_is_list(enum conf_key key);

/*
 * Reads the file (NULL: the standard one; a missing standard file means all defaults).
 * On a mistake returns -VX_E_SYNTAX and puts "FILE:LINE: what" into out_reason (VX_REASON_MAX).
 */
int conf_read(const char *path, struct conf **out_conf, char *out_reason);
void conf_free(struct conf *conf);
/* Is the standard file missing? Then out_text (VX_REASON_MAX) says so, and all that is used
 * instead. */
bool conf_is_missing(const struct conf *conf, char *out_text);
/* The index-th doubt about a file that was accepted, as "FILE:LINE: what"; NULL after the last. */
const char *conf_warning(const struct conf *conf, size_t index);
/*
 * The value in its clean form. A list is patterns separated by one blank each; a blank within a
 * pattern has a backslash before it (conf_pattern_length()).
 */
const char *conf_get(const struct conf *conf, enum conf_key key);
/* Returns true if the file has the key. */
bool conf_is_set(const struct conf *conf, enum conf_key key);
bool conf_get_bool(const struct conf *conf, enum conf_key key);
unsigned int conf_get_number(const struct conf *conf, enum conf_key key);
/* Returns the value in force: in a file that sets only io_timeout_s, that is the one limit. */
unsigned int conf_mirror_timeout_s(const struct conf *conf);

#endif
