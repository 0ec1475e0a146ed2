// SPDX-License-Identifier: GPL-2.0-or-later
/* Reads a plex directly from this node's disks. */
#include "vxconfigd/cmd/disk/plex_reader.h"

#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <sys/param.h>
#include <unistd.h>

#include "base/format/remote_path.h"
#include "base/model/volume.h"
#include "vxconfigd/cmd/cli/client.h"
#include "vxconfigd/cmd/cli/requests.h"

void plex_reader_open(struct plex_reader *reader, const Vx__GroupInfo *group)
{
	reader->group = group;
	reader->failed_disk = "";
	for (size_t i = 0; i < VX_DISKS_MAX; i++) {
		reader->fd[i] = -1;
	}
}

void plex_reader_close(struct plex_reader *reader)
{
	for (size_t i = 0; i < VX_DISKS_MAX; i++) {
		if (reader->fd[i] >= 0) {
			close(reader->fd[i]);
			reader->fd[i] = -1;
		}
	}
}

const Vx__GroupInfo *plex_reader_query(const struct client *client, const char *group,
				       Vx__Reply **out_reply)
{
	return plex_reader_query_volume(client, group, "", out_reply);
}

const Vx__GroupInfo *plex_reader_query_volume(const struct client *client, const char *group,
					      const char *volume, Vx__Reply **out_reply)
{
	Vx__Request request = request_of_verb(VERB_vxprint_print);

	request.txid = TXID_NEW();
	request.group = (char *)group;
	request.only_volume = (char *)volume;
	*out_reply = NULL;
	if (client_query(client, &request, out_reply) != 0 || (*out_reply)->n_group != 1) {
		return NULL;
	}
	return (*out_reply)->group[0]->config != NULL ? (*out_reply)->group[0] : NULL;
}

/* Returns the descriptor of the disk with that index, or -errno. */
static int disk_open(struct plex_reader *reader, size_t index)
{
	const Vx__GroupInfo *group = reader->group;
	const Vx__Dm *dm = group->config->dm[index];

	for (size_t i = 0; reader->fd[index] < 0 && !dm->removed && i < group->n_path; i++) {
		if (strcmp(group->path[i]->diskid, dm->diskid) == 0) {
			const char *path = group->path[i]->path;

			if (path_is_remote(path)) {
				return -EREMOTE;
			}
			reader->fd[index] = open(path, O_RDONLY | O_DIRECT | O_CLOEXEC);
			if (reader->fd[index] < 0 && errno == EINVAL) {
				/* It is an image on a file system without direct I/O. */
				reader->fd[index] = open(path, O_RDONLY | O_CLOEXEC);
			}
			if (reader->fd[index] < 0) {
				return -errno;
			}
		}
	}
	return reader->fd[index] >= 0 ? reader->fd[index] : -ENODEV;
}

static int subdisk_read(struct plex_reader *reader, const Vx__Sd *sd, uint64_t offset_sectors,
			uint64_t length_sectors, uint8_t *out)
{
	const Vx__Config *config = reader->group->config;
	const size_t index = record_index(config, RECORD_DM, sd->dm_rid);

	if (index >= MIN(config->n_dm, VX_DISKS_MAX)) {
		return -ENODEV;
	}
	uint64_t first = config->dm[index]->pub_offset + sd->disk_offset + offset_sectors;
	int fd = disk_open(reader, index);

	reader->failed_disk = config->dm[index]->name;
	if (fd < 0) {
		return fd;
	}
	ssize_t got = pread(fd, out, length_sectors * VX_SECTOR, (off_t)(first * VX_SECTOR));

	if (got < 0) {
		return -errno;
	}
	return (uint64_t)got == length_sectors * VX_SECTOR ? 0 : -EIO;
}

bool plex_reader_disk_is_accessible(const struct plex_reader *reader, uint8_t *buffer)
{
	const Vx__Config *config = reader->group->config;

	for (size_t i = 0; i < config->n_dm && i < VX_DISKS_MAX; i++) {
		if (strcmp(config->dm[i]->name, reader->failed_disk) == 0) {
			return reader->fd[i] >= 0 &&
			       pread(reader->fd[i], buffer, VX_BLOCK, 0) == VX_BLOCK;
		}
	}
	return false;
}

int plex_read(struct plex_reader *reader, const Vx__Plex *plex, uint64_t offset_sectors,
	      uint64_t length_sectors, uint8_t *out)
{
	for (uint64_t done = 0; done < length_sectors;) {
		const struct subdisk_range range =
			plex_locate(reader->group->config, plex, offset_sectors + done);

		if (range.sd == NULL) {
			reader->failed_disk = "-";
			return -ENXIO;
		}

		uint64_t part = MIN(length_sectors - done, range.length_sectors);
		int error = subdisk_read(reader, range.sd, range.offset_sectors, part,
					 out + done * VX_SECTOR);

		if (error != 0) {
			return error;
		}
		done += part;
	}
	return 0;
}
