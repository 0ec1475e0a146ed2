/* SPDX-License-Identifier: GPL-2.0-or-later */
/* R21: what each cluster protocol has brought. Below its protocol a feature is not used. Pure. */
#ifndef VX_VXCONFIGD_API_FEATURE_H
#define VX_VXCONFIGD_API_FEATURE_H

#include <stdbool.h>
#include <stdint.h>

#include "base/limits.h"
#include "vxha.pb-c.h"

/*
 * X(name, protocol, message of the refusal, the feature's name in it or NULL for the utility's)
 *
 * A new feature is refused with SPACE_PROTOCOL. The other messages stay for the released features.
 * docs/upgrading.md lists the same features for the administrator.
 */
#define FEATURES(X) \
	X(BUILDING, 24, BUILD_PROTOCOL, NULL) \
	X(CHANGE_MAPS, 25, SPACE_PROTOCOL, "regionsize=") \
	X(CHECKSUMS, 26, SPACE_PROTOCOL, "checksums=on") \
	X(CONCAT_MIRROR, 24, SPACE_PROTOCOL, "layout=concat-mirror") \
	X(DISK_FLAGS, 24, SPACE_PROTOCOL, "a spare, nohotuse or reserve flag") \
	X(DISK_REPORTS, 24, SPACE_PROTOCOL, "a report of missing disks") \
	X(DISK_TAGS, 24, SPACE_PROTOCOL, "a disk tag") \
	X(DISK_VERBS, 24, DISK_PROTOCOL, NULL) \
	X(EXCLUSIVE_BLOCK, 24, USAGE, "exclusive=on and block=on exclude each other") \
	X(EXPORTS, 26, SPACE_PROTOCOL, "a disk that one node serves to another") \
	X(FAILING_DISKS, 25, SPACE_PROTOCOL, "the failing flag") \
	X(FINE_MARKS, VX_PROTOCOL_FINE_MARKS, SPACE_PROTOCOL, "a fine map in a log") \
	X(GROUP_MOVES, 25, SPACE_PROTOCOL, "a move between disk groups") \
	X(HANDOVER, 27, SPACE_PROTOCOL, "the handover of a host that leaves") \
	X(HEALING, 24, REATTACH_PROTOCOL, NULL) \
	X(HOST_ABSENCES, 27, SPACE_PROTOCOL, "a record of a host's absence") \
	X(INSTANT_SNAPSHOTS, 25, SPACE_PROTOCOL, "an instant snapshot") \
	X(MAP_LIMITS, 26, SPACE_PROTOCOL, "a limit to what the change maps vouch for") \
	X(MEND, 24, PROTOCOL_LOW, NULL) \
	X(MIRROR_RULE, 24, SPACE_PROTOCOL, "mirror=") \
	X(MOVE_RENAMES, 27, SPACE_PROTOCOL, "a move that renames plexes or subdisks") \
	X(MOVES, 24, SPACE_PROTOCOL, "a move of subdisks") \
	X(NEW_IDENTITY, 24, IMPORT_PROTOCOL, NULL) \
	X(PASSING_DEPORT, 24, PRIVATE_PROTOCOL, "a deport with -n or -h") \
	X(PERMISSIONS, 24, PROTOCOL_LOW, NULL) \
	X(PRIVATE_IMPORT, 24, PRIVATE_PROTOCOL, "the import of a private group") \
	X(RECLAIM, 25, SPACE_PROTOCOL, "vxdisk reclaim") \
	X(RELAYOUT, 25, SPACE_PROTOCOL, "a relayout") \
	X(REMINOR, 24, BUILD_PROTOCOL, "reminor") \
	X(RENAME, 24, BUILD_PROTOCOL, "vxedit rename") \
	X(RESUME_POINTS, 25, SPACE_PROTOCOL, "a record of progress") \
	X(SCRUB, 25, SPACE_PROTOCOL, "the date of a verification") \
	X(SECTOR_SIZE, 24, SPACE_PROTOCOL, "a recorded sector size") \
	X(SIDES, VX_PROTOCOL_DATA_LINKS, SPACE_PROTOCOL, \
	  "the choice of a side when data links fail") \
	X(SITES, 25, SPACE_PROTOCOL, "a site") \
	X(SNAPSHOTS, 24, PROTOCOL_LOW, NULL) \
	X(STOPPED_REPAIRS, 25, SPACE_PROTOCOL, "this change of a stopped volume") \
	X(TASK_TAGS, 24, TASK_TAG_PROTOCOL, NULL) \
	X(TEMPORARY_NAME, 25, SPACE_PROTOCOL, "a temporary name") \
	X(UNREADABLE, 25, SPACE_PROTOCOL, "a list of unreadable sectors") \
	X(VERIFY_OPTIONS, 26, SPACE_PROTOCOL, "a verification with -o all or source=") \
	X(VOLUME_TAGS, 24, SPACE_PROTOCOL, "a volume tag") \
	X(ZEROING, 24, SPACE_PROTOCOL, "zeroing a volume")

enum feature {
	FEATURE_NONE, /* Every protocol has it. */
#define FEATURE_ENUM(name, ...) FEATURE_##name,
	FEATURES(FEATURE_ENUM)
#undef FEATURE_ENUM
};

/* Returns the protocol that has brought the feature. */
uint32_t feature_protocol(enum feature feature);
bool protocol_has(uint32_t protocol, enum feature feature);

/*
 * Returns 0 if the protocol has the feature, and else the error of the refusal that it adds to the
 * reply. The subject is what that message names first: mostly the disk group.
 */
int feature_check(enum feature feature, uint32_t protocol, const char *tool, const char *subject,
		  Vx__Reply *reply);

#endif
