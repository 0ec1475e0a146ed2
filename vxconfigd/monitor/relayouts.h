/* SPDX-License-Identifier: GPL-2.0-or-later */
/* V160: the master takes the steps of each relayout. */
#ifndef VX_VXCONFIGD_MONITOR_RELAYOUTS_H
#define VX_VXCONFIGD_MONITOR_RELAYOUTS_H

struct group;

bool relayouts_are_due(const struct group *group);
/* Requests the next step of each relayout that is due. */
void relayouts_request(const struct group *group);

#endif
