/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The requests of vxconfigbackup and vxconfigrestore. Each handler takes the request. */
#ifndef VX_VXCONFIGD_SERVER_SERVER_BACKUP_H
#define VX_VXCONFIGD_SERVER_SERVER_BACKUP_H

#include "vxconfigd/server/server.h"

/*
 * Replies once the backups have caught up, with the record and the version of each imported group.
 * The verb "backup" writes each current version again.
 */
server_answer server_backup;

/* Restores the private regions of a group that is not imported. The reply lists the disks. */
server_answer server_restore;

#endif
