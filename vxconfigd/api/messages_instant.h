/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Messages 1900 to 1949 of the catalogue (messages.h): instant snapshots and caches. */
#ifndef VX_VXCONFIGD_API_MESSAGES_INSTANT_H
#define VX_VXCONFIGD_API_MESSAGES_INSTANT_H

/* clang-format off */
/* X(name, number, exit code, format) */
#define INSTANT_MESSAGES(X) \
	X(CACHE_UNKNOWN, 1900, NOTFOUND, "Cache %s: not found in disk group %s (vxcache -g %s stat lists the caches)") \
	X(CACHE_STARTED, 1901, STARTED, "Cache %s: is started already") \
	X(CACHE_STOPPED, 1902, NOTSTARTED, "Cache %s: is not started (vxcache -g %s start %s)") \
	X(CACHE_IN_USE, 1903, BUSY, "Cache %s: holds snapshot %s; remove that first (vxassist -g %s remove volume %s)") \
	X(INSTANT_UNFIT, 1904, INVAL, "Volume %s: cannot become %s: %s") \
	X(INSTANT_FILLING, 1905, BUSY, \
	  "Volume %s: some of its data still lies in other volumes; try again when it is filled (vxsnap -g %s syncwait %s)") \
	X(INSTANT_INVALID, 1906, INVAL, "Volume %s: is invalid, because %s; %s") \
	X(INSTANT_CACHED, 1907, INVAL, "Volume %s: is a space-optimized snapshot, which %s") \
	X(INSTANT_NEEDED, 1908, BUSY, "Volume %s: the data of volume %s depends on it; %s") \
	X(INSTANT_UNREACHABLE, 1909, NODISK, \
	  "Volume %s: its data is needed, but node %s can access none of its up-to-date plexes; nothing was changed") \
	X(INSTANT_LOSES, 1911, BUSY, "Volume %s: would become invalid, because it shows data that this changes; -f accepts that") \
	X(INSTANT_LENGTH, 1912, INVAL, "Volume %s: must be as long as volume %s (vxassist -g %s %s %s %llu)") \
	X(INSTANT_DIFF, 1913, INVAL, "Volumes %s and %s: cannot be compared: %s") \
	X(INSTANT_UNKNOWN, 1914, SYNTAX, "Snapshot %s: not found in disk group %s") \
	X(VOLUME_AWAITS_IMAGE, 1930, BUSY, "Volume %s: is only partly restored from a backup; repeat that vxbackup restore") \
	X(CACHE_TOO_SMALL, 1915, BUSY, \
	  "Cache %s: the restore would overflow it, because snapshot %s needs up to %llu KiB more than it can hold; " \
	  "grow it (vxcache -g %s growcacheby %s %lluk), or give -f, which may cost all its snapshots") \
	X(INSTANT_PAUSED, 1910, BUSY, "Volume %s: is not being filled: %s")
/* clang-format on */

#endif
