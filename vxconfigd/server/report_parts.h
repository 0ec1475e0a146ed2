/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Carries a node's report to another node when it is too large for one cluster message.
 *
 * The asking node requests one part after the other, so a report never fills the send queue of
 * vxclustd. Only a node that sends REPORT_ATTR_ROOM gets parts; the first release does not.
 */
#ifndef VX_VXCONFIGD_SERVER_REPORT_PARTS_H
#define VX_VXCONFIGD_SERVER_REPORT_PARTS_H

#include "vxconfigd/server/server.h"

#define REPORT_ATTR_ROOM "room"	    /* the bytes that the whole report may have */
#define REPORT_ATTR_OFFSET "offset" /* the bytes that have arrived */

/* Returns the size of the largest report that the sender of this request accepts. */
size_t report_parts_room(const Vx__Request *request);

/* Answers another node with the report, or with its first part. Takes the report. */
void report_parts_answer(struct ask *ask, Vx__IodReport *report);

/* Answers the request and returns true if it asks for a later part. */
bool report_parts_continue(struct ask *ask);

/* Appends the part in a reply. Returns false if that would exceed room. */
bool report_parts_append(ProtobufCBinaryData *received, const Vx__Reply *reply, size_t room);

#endif
