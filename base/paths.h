/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Where things are. The environment variables are for tests of one process without a cluster.
 * Returned strings live as long as the process.
 */
#ifndef VX_BASE_PATHS_H
#define VX_BASE_PATHS_H

const char *path_run_dir(void);	   /* /run/vxha (VXHA_RUN_DIR): pid files, sockets; volatile */
const char *path_state_dir(void);  /* /var/lib/vxha (VXHA_STATE_DIR): durable memory of the node */
const char *path_log_dir(void);	   /* /var/log/vxha (VXHA_LOG_DIR) */
const char *path_conf_file(void);  /* /etc/vxha/vxha.conf (VXHA_CONF) */
const char *path_device_dir(void); /* /dev/vx (VXHA_DEVICE_DIR): dsk/GROUP/VOLUME */

/* Another configuration file, for this process and those that it starts. 0 or -errno. */
int path_conf_file_use(const char *path);

#define PATH_GROUP_NOTES "configd.groups" /* in the run folder: groups that vxconfigd runs */
#define PATH_PRIVATE_NOTES "configd.private" /* the same for private groups; absent if there is none */
#define PATH_LEASE_HOLDER "lease.holder" /* in the run folder: the holder id of this boot (D41) */
#define PATH_MANAGED_GROUPS "managed.groups" /* in the run directory (T45) */
#define PATH_FENCINGS "fenced" /* in the state directory, with a file for each node (T46) */
#define PATH_NODE_STATE "vxclustd.state" /* in the state folder (R7) */
#define PATH_GROUP_MEMORY "groups" /* in the state folder (D19) */
#define PATH_HOST_ID "hostid" /* in the state folder (T24) */
#define PATH_SITE "site" /* in the state folder (V155) */
#define PATH_DATA_KEY "data.key" /* in the run folder: the key of Corosync that the data links use (R37) */
#define PATH_NBD_SOCKET "nbd.sock"	  /* in the run folder; export names are GROUP/VOLUME */
#define PATH_REMOTE_SOCKET "remote.sock"  /* in the run folder: vxconfigd reaches the disks of other nodes */
/* In the device directory, with cID or bID appended: the private nodes of a volume's ublk device. */
#define PATH_UBLK_NODE ".ublk"

/* Names of the IPC services (libqb). */
#define IPC_CLUSTD "vxha-clustd"
#define IPC_IOD "vxha-iod"

#define PATH_CONF_FILE "/etc/vxha/vxha.conf"
#define PATH_COROSYNC_CONF "/etc/corosync/corosync.conf"
#define PATH_COROSYNC_KEY "/etc/corosync/authkey"
#define PATH_HOOK_DIR "/etc/vxha/hooks.d"
#define IPC_CONFIGD "vxha-configd"

/* Makes the run, state and log folders. 0 or -errno of *out_failed. */
int path_make_dirs(const char **out_failed);

#endif
