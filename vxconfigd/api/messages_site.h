/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Messages 1950 to 1989 of the catalogue (messages.h): sites. */
#ifndef VX_VXCONFIGD_API_MESSAGES_SITE_H
#define VX_VXCONFIGD_API_MESSAGES_SITE_H

/* clang-format off */
/* X(name, number, exit code, format) */
#define SITE_MESSAGES(X) \
	X(SITE_UNKNOWN, 1950, NOTFOUND, "Site %s: is not registered in disk group %s (vxdg list %s shows the sites)") \
	X(SITE_EXISTS, 1951, EXISTS, "Site %s: is registered in disk group %s already") \
	X(SITE_NO_DISK, 1952, NOTFOUND, "Site %s: no disk of disk group %s is there (vxdisk settag DISK site=%s puts one there)") \
	X(SITE_NO_MIRROR, 1953, INVAL, "Volume %s: needs a mirror at site %s, because it has allsites=on; %s") \
	X(SITE_LAST_MIRROR, 1954, INVAL, \
	  "Volume %s: would lose its up-to-date mirror at site %s; vxdg -g %s detachsite %s detaches all of the site, and -f only this") \
	X(SITE_DETACHED, 1955, BUSY, "Volume %s: site %s is detached, and comes back only as a whole: %s") \
	X(SITE_NEEDED, 1956, INVAL, "Site %s: cannot be detached, because volume %s has no other up-to-date mirror") \
	X(SITE_STATE, 1957, INVAL, "Site %s: is %s; %s") \
	X(SITE_GOES_BACK, 1958, INVAL, \
	  "Site %s: has the data of the moment at which it was detached, so all later writes would be lost; -f accepts that") \
	X(SITE_UNSAVED, 1959, DISKIO, "The site of this node cannot be written to %s: %s")
/* clang-format on */

#endif
