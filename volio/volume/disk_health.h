/* SPDX-License-Identifier: GPL-2.0-or-later */
/* V97: judges the disks by the counters of their I/O, and tells vxconfigd. Main thread only. */
#ifndef VX_VOLIO_VOLUME_DISK_HEALTH_H
#define VX_VOLIO_VOLUME_DISK_HEALTH_H

#include "volio/volume/iod.h"

void disk_health_start(struct iod *iod);
void disk_health_stop(struct iod *iod);
/* A transfer has failed, so the error counters are checked soon. */
void disk_health_on_error(struct iod *iod);
/* Reports as failing a disk that has lost data, which needs no further evidence. */
void disk_health_report_loss(struct iod *iod, const struct iodisk *disk);

#endif
