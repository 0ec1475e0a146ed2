/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Messages 2020 to 2039 of the catalogue (messages.h): relayout. */
#ifndef VX_VXCONFIGD_API_MESSAGES_RELAYOUT_H
#define VX_VXCONFIGD_API_MESSAGES_RELAYOUT_H

/* clang-format off */
/* X(name, number, exit code, format) */
#define RELAYOUT_MESSAGES(X) \
	X(RELAYOUT_RUNS, 2020, BUSY, "Volume %s: a relayout is under way (vxrelayout -g %s status %s)") \
	X(RELAYOUT_NONE, 2021, INVAL, "Volume %s: no relayout is under way; vxassist relayout begins one") \
	X(RELAYOUT_PLEX, 2022, INVAL, "Volume %s: its layout cannot change while plex %s %s") \
	X(RELAYOUT_LAYERS, 2023, INVAL, "Volume %s: cannot be converted to or from a layered volume: %s") \
	X(RELAYOUT_COPIES, 2024, INVAL, "Volume %s: that layout needs a copy of the data, which vxassist relayout makes") \
	X(RELAYOUT_ROOM, 2025, NOSPACE, \
	  "Volume %s: plex %s needs a successor of %llu sectors on %u or more disks that no other mirror uses: %s") \
	X(RELAYOUT_HALTED, 2026, ABORTED, "Volume %s: the relayout %s: %s (vxrelayout -g %s start|reverse|cancel %s)") \
	X(RELAYOUT_ENDED, 2027, ABORTED, "Volume %s: the relayout has ended without the new layout: %s")
/* clang-format on */

#endif
