/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Reads a plex directly from this node's disks, whether or not its volume is started or activated.
 * The disks are opened read-only, and the page cache is bypassed. The calls block.
 */
#ifndef VX_CMD_PLEX_READER_H
#define VX_CMD_PLEX_READER_H

#include <stdint.h>

#include "base/limits.h"
#include "vxconfigd/metadata/volume/locate.h"

struct plex_reader {
	const Vx__GroupInfo *group;
	int fd[VX_DISKS_MAX];	 /* in the order of the disk records; -1: not opened yet */
	const char *failed_disk; /* the disk of the last error */
};

/* group comes from plex_reader_query(), and must outlive the reader. */
void plex_reader_open(struct plex_reader *reader, const Vx__GroupInfo *group);
void plex_reader_close(struct plex_reader *reader);

struct client;

/*
 * Fetches the records of a group with the paths of its disks, and prints nothing. Returns the group
 * or NULL. The caller frees *out_reply with proto_free() in either case.
 */
const Vx__GroupInfo *plex_reader_query(const struct client *client, const char *group,
				       Vx__Reply **out_reply);
/* The same, but the group may lack the records of other volumes. */
const Vx__GroupInfo *plex_reader_query_volume(const struct client *client, const char *group,
					      const char *volume, Vx__Reply **out_reply);

/*
 * Reads a range of a plex that has subdisks into a buffer that is aligned to VX_BLOCK. Returns 0,
 * or -errno with failed_disk set.
 */
[[nodiscard]] int plex_read(struct plex_reader *reader, const Vx__Plex *plex,
			    uint64_t offset_sectors, uint64_t length_sectors, uint8_t *out);

/* Returns true if failed_disk is still accessible. It reads the disk's label into the buffer. */
bool plex_reader_disk_is_accessible(const struct plex_reader *reader, uint8_t *buffer);

#endif
